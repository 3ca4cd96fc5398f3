package io.barnabas.registry.model;

import java.util.Locale;
import java.util.Optional;

/** The mode of a subject, a context or the registry, which decides what clients may change. */
public enum Mode {
    READWRITE,
    READONLY,
    /** Read-only. As the global mode, it overrides those of all subjects and contexts. */
    READONLY_OVERRIDE,
    /** Schemas are copied from another registry, with their ids and versions. */
    IMPORT;

    public boolean isReadOnly() {
        return this == READONLY || this == READONLY_OVERRIDE;
    }

    /** The mode of this name, in upper or lower case. */
    public static Optional<Mode> forName(String name) {
        try {
            return Optional.of(valueOf(name.toUpperCase(Locale.ROOT)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
