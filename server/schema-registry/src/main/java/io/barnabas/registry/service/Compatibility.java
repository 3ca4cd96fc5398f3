package io.barnabas.registry.service;

import io.barnabas.registry.model.RegistryState;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.registry.storage.Store;
import io.barnabas.schema.CompatibilityLevel;
import io.barnabas.schema.ParsedSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares a schema with the versions of its subject. */
final class Compatibility {
    private static final int MAX_QUOTED_CHARS = 10_240;

    private final Store store;
    private final SchemaTexts texts;
    private final CompatibilityLevel defaultLevel;

    Compatibility(Store store, SchemaTexts texts, CompatibilityLevel defaultLevel) {
        this.store = store;
        this.texts = texts;
        this.defaultLevel = defaultLevel;
    }

    CompatibilityLevel defaultLevel() {
        return defaultLevel;
    }

    /** The level of this name, in upper or lower case. */
    static Optional<CompatibilityLevel> level(String name) {
        return Arrays.stream(CompatibilityLevel.values())
                .filter(level -> level.name().equals(name.toUpperCase(Locale.ROOT)))
                .findFirst();
    }

    /** The level that applies to a subject. */
    CompatibilityLevel level(Subject subject) {
        return store.read(state -> level(state, subject, defaultLevel));
    }

    /** The level of a subject, or else that of its context. A configuration need not have a level. */
    static CompatibilityLevel level(RegistryState state, Subject subject, CompatibilityLevel defaultLevel) {
        return Stream.of(subject, subject.wholeContext())
                .map(state::config)
                .filter(Objects::nonNull)
                .flatMap(config -> level(config.path("compatibilityLevel").asText()).stream())
                .findFirst()
                .orElse(defaultLevel);
    }

    /**
     * Why a schema is not allowed in its subject.
     *
     * @param previous the versions to compare it with, the oldest first
     * @return the reasons, followed by the version that they are about; empty if it is allowed
     */
    List<String> reasonsAgainst(Subject subject, ParsedSchema candidate, List<SchemaVersion> previous) {
        CompatibilityLevel level = level(subject);
        if (level == CompatibilityLevel.NONE || previous.isEmpty()) {
            return List.of();
        }
        List<SchemaVersion> compared = level.isTransitive() ? previous : List.of(previous.get(previous.size() - 1));
        List<ParsedSchema> schemas = new ArrayList<>();
        for (SchemaVersion version : compared) {
            if (!version.content().type().equals(candidate.type().name())) {
                return explained(List.of("Incompatible because of different schema type"), version, level);
            }
            schemas.add(texts.parse(subject, version.content()));
        }
        List<String> reasons = level.reasonsAgainst(candidate, schemas);
        if (reasons.isEmpty()) {
            return reasons;
        }
        int culprit = compared.size() - 1;
        while (culprit > 0
                && level.reasonsAgainst(candidate, List.of(schemas.get(culprit)))
                        .isEmpty()) {
            culprit--;
        }
        return explained(reasons, compared.get(culprit), level);
    }

    private static List<String> explained(List<String> reasons, SchemaVersion old, CompatibilityLevel level) {
        List<String> explained = new ArrayList<>(reasons);
        String text = old.content().text();
        explained.add("{oldSchemaVersion: " + old.version() + "}");
        explained.add(
                text.length() > MAX_QUOTED_CHARS
                        ? "{oldSchema: <truncated> '" + text.substring(0, MAX_QUOTED_CHARS) + "...'}"
                        : "{oldSchema: '" + text + "'}");
        explained.add("{validateFields: 'false', compatibility: '" + level + "'}");
        return explained;
    }
}
