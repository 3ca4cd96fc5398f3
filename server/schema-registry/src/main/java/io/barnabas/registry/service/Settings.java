package io.barnabas.registry.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.model.Mode;
import io.barnabas.registry.model.RegistryState;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.registry.storage.Change;
import io.barnabas.registry.storage.Store;
import io.barnabas.schema.CompatibilityLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compatibility levels and modes: global ones, and those of contexts and subjects. */
public final class Settings {
    private static final String LEVEL = "compatibilityLevel";
    private static final String LEVEL_IN_REQUESTS = "compatibility";

    private final Store store;
    private final CompatibilityLevel defaultLevel;
    private final boolean modesCanChange;

    public Settings(Store store, CompatibilityLevel defaultLevel, boolean modesCanChange) {
        this.store = store;
        this.defaultLevel = defaultLevel;
        this.modesCanChange = modesCanChange;
    }

    static void throwIfReadOnly(Subject subject, Mode mode) {
        if (mode.isReadOnly()) {
            throw RegistryException.notPermitted("Subject " + subject + " is in read-only mode");
        }
    }

    /**
     * The configuration of a subject, a context or the registry.
     *
     * @param orInherited whether to return the one that applies if it has none of its own
     */
    public ObjectNode config(Subject scope, boolean orInherited) {
        ObjectNode own = store.read(state -> orInherited ? state.configFor(scope) : state.config(scope));
        if (own == null && !orInherited && !scope.equals(Subject.GLOBAL)) {
            throw new RegistryException(
                    40408, "Subject '" + scope + "' does not have subject-level compatibility configured");
        }
        return store.read(state -> withLevel(state, scope, own));
    }

    /** Clients expect a level in every configuration, also if it is inherited. */
    private ObjectNode withLevel(RegistryState state, Subject scope, ObjectNode config) {
        return copyOf(config)
                .put(LEVEL, Compatibility.level(state, scope, defaultLevel).name());
    }

    private static ObjectNode copyOf(ObjectNode config) {
        return config == null ? JsonNodeFactory.instance.objectNode() : config.deepCopy();
    }

    /**
     * Changes a configuration. Fields that the request does not have stay as they are.
     *
     * @param request in the format of the REST API
     */
    public void changeConfig(Subject scope, ObjectNode request) {
        ObjectNode changes = request.deepCopy();
        JsonNode level = changes.remove(LEVEL_IN_REQUESTS);
        changes.remove(LEVEL);
        if (level != null && !level.isNull()) {
            CompatibilityLevel parsed = Compatibility.level(level.asText())
                    .orElseThrow(() -> new RegistryException(
                            42203,
                            "Invalid compatibility level. Valid values are none, backward, forward, full,"
                                    + " backward_transitive, forward_transitive, and full_transitive"));
            changes.put(LEVEL, parsed.name());
        }
        store.write(() -> store.read(state -> {
            throwIfReadOnly(scope, state.modeFor(scope));
            ObjectNode old = state.config(scope);
            ObjectNode changed = copyOf(old);
            changed.setAll(changes);
            return changed.equals(old)
                    ? Store.Decision.unchanged(null)
                    : new Store.Decision<>(List.of(Change.config(scope, changed)), null);
        }));
    }

    /** Removes a configuration and returns it. */
    public ObjectNode deleteConfig(Subject scope) {
        return store.write(() -> store.read(state -> {
            ObjectNode old = state.config(scope);
            if (old == null) {
                if (scope.equals(Subject.GLOBAL)) {
                    return Store.Decision.unchanged(
                            JsonNodeFactory.instance.objectNode().put(LEVEL, defaultLevel.name()));
                }
                throw RegistryException.subjectNotFound(scope);
            }
            throwIfReadOnly(scope, state.modeFor(scope));
            return new Store.Decision<>(List.of(Change.config(scope, null)), withLevel(state, scope, old));
        }));
    }

    /** @param orInherited whether to return the mode that applies if it has none of its own */
    public Mode mode(Subject scope, boolean orInherited) {
        Mode own = store.read(state -> orInherited ? state.modeFor(scope) : state.mode(scope));
        if (own == null && !scope.equals(Subject.GLOBAL)) {
            throw new RegistryException(40409, "Subject '" + scope + "' does not have subject-level mode configured");
        }
        return own == null ? Mode.READWRITE : own;
    }

    /** @param force whether to import schemas although there are some already */
    public void changeMode(Subject scope, String name, boolean force) {
        Optional<Mode> mode = Mode.forName(name);
        if (mode.isEmpty()) {
            throw new RegistryException(
                    42204, "Invalid mode. Valid values are READWRITE, READONLY, READONLY_OVERRIDE, and IMPORT.");
        }
        throwIfFixed();
        store.write(() -> store.read(state -> decideMode(state, scope, mode.get(), force)));
    }

    private void throwIfFixed() {
        if (!modesCanChange) {
            throw RegistryException.notPermitted("Mode changes are not allowed, because mode.mutability is false");
        }
    }

    private static Store.Decision<Void> decideMode(RegistryState state, Subject scope, Mode mode, boolean force) {
        List<Change> changes = new ArrayList<>();
        if (mode == Mode.IMPORT && state.modeFor(scope) != Mode.IMPORT && !force) {
            if (!state.select(scope, version -> !version.isDeleted()).isEmpty()) {
                throw RegistryException.notPermitted("Cannot import since found existing subjects");
            }
            if (!state.select(scope, SchemaVersion::isDeleted).isEmpty()) {
                changes.add(Change.removeDeleted(scope));
            }
        }
        changes.add(Change.mode(scope, mode));
        return new Store.Decision<>(changes, null);
    }

    /** Removes the mode of a subject or context, and returns it. */
    public Mode deleteMode(Subject scope) {
        throwIfFixed();
        return store.write(() -> store.read(state -> {
            Mode old = state.mode(scope);
            if (old == null && !scope.equals(Subject.GLOBAL)) {
                throw RegistryException.subjectNotFound(scope);
            }
            return old == null
                    ? Store.Decision.unchanged(Mode.READWRITE)
                    : new Store.Decision<>(List.of(Change.mode(scope, null)), old);
        }));
    }
}
