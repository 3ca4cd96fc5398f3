package io.barnabas.registry.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.model.Config;
import io.barnabas.registry.model.Mode;
import io.barnabas.registry.model.RegistryState;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.registry.storage.Change;
import io.barnabas.registry.storage.Store;
import io.barnabas.schema.CompatibilityLevel;
import io.barnabas.schema.SchemaReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Configurations and modes: global ones, and those of contexts and subjects. */
public final class Settings {
    private static final String LEVEL_IN_REQUESTS = "compatibility";
    /** Settings of Confluent's registry 8, with the value that says what this registry does. */
    private static final Map<String, String> FIXED = Map.of(
            "compatibilityPolicy",
            "STRICT",
            "validateNewSchemas",
            "false",
            "validateRules",
            "false",
            "aliasForDeks",
            "");

    private final Store store;
    private final Config defaults;
    private final boolean validatesAvroDefaults;
    private final boolean modesCanChange;

    /**
     * Creates the settings with the registry's defaults.
     *
     * @param validatesFields the default of {@link Config#VALIDATE_FIELDS}
     */
    public Settings(
            Store store,
            CompatibilityLevel defaultLevel,
            boolean validatesFields,
            boolean validatesAvroDefaults,
            boolean modesCanChange) {
        this.store = store;
        this.validatesAvroDefaults = validatesAvroDefaults;
        this.modesCanChange = modesCanChange;
        ObjectNode fields = copyOf(null).put(Config.LEVEL, defaultLevel.name());
        this.defaults = new Config(validatesFields ? fields.put(Config.VALIDATE_FIELDS, true) : fields);
    }

    boolean validatesAvroDefaults() {
        return validatesAvroDefaults;
    }

    static void throwIfReadOnly(Subject subject, Mode mode) {
        if (mode.isReadOnly()) {
            throw RegistryException.notPermitted("Subject " + subject + " is in read-only mode");
        }
    }

    /** Each setting of a subject, or else that of its context, or else the default. */
    Config effective(Subject subject) {
        return store.read(state -> effective(state, subject));
    }

    private Config effective(RegistryState state, Subject subject) {
        return defaults.overriddenBy(state.config(subject.wholeContext())).overriddenBy(state.config(subject));
    }

    /** The subject that an alias stands for, or else the subject itself. */
    public Subject resolveAlias(Subject subject) {
        return store.read(state -> state.resolveAlias(subject));
    }

    /**
     * The configuration of a subject, a context or the registry.
     *
     * @param orInherited whether to add the settings that apply where it has none of its own
     * @throws RegistryException COMPATIBILITY_NOT_SET if a subject or context has none of its own, and inherited ones are not requested
     */
    public ObjectNode config(Subject scope, boolean orInherited) {
        if (orInherited || scope.equals(Subject.GLOBAL)) {
            return effective(scope).fields();
        }
        ObjectNode own = store.read(state -> state.config(scope));
        if (own == null) {
            throw new RegistryException(
                    RegistryError.COMPATIBILITY_NOT_SET,
                    "Subject '" + scope + "' does not have subject-level compatibility configured");
        }
        return store.read(state -> withLevel(state, scope, own));
    }

    /** Returns a copy of a configuration with the effective level. Clients expect one in every configuration. */
    private ObjectNode withLevel(RegistryState state, Subject scope, ObjectNode config) {
        return copyOf(config).put(Config.LEVEL, effective(state, scope).level().name());
    }

    private static ObjectNode copyOf(ObjectNode config) {
        return config == null ? JsonNodeFactory.instance.objectNode() : config.deepCopy();
    }

    /**
     * Changes a configuration. Fields that the request does not have stay as they are, and a null removes one.
     *
     * @param request the changes in the format of the REST API
     * @return its fields that are settings. Confluent's registry also drops the others without an error
     * @throws RegistryException if a value is invalid, or the scope is read-only
     */
    public ObjectNode changeConfig(Subject scope, ObjectNode request) {
        ObjectNode accepted = copyOf(null);
        request.forEachEntry((name, value) -> {
            if (isSetting(scope, name, value)) {
                accepted.set(name, value);
            }
        });
        ObjectNode changes = accepted.deepCopy();
        JsonNode level = changes.remove(LEVEL_IN_REQUESTS);
        if (level != null && !level.isNull()) {
            CompatibilityLevel parsed = Config.level(level.asText())
                    .orElseThrow(() -> new RegistryException(
                            RegistryError.INVALID_COMPATIBILITY,
                            "Invalid compatibility level. Valid values are none, backward, forward, full,"
                                    + " backward_transitive, forward_transitive, and full_transitive"));
            changes.put(Config.LEVEL, parsed.name());
        }
        store.write(() -> store.read(state -> {
            throwIfReadOnly(scope, state.modeFor(scope));
            throwIfChained(state, scope, changes.path(Config.ALIAS));
            ObjectNode old = state.config(scope);
            ObjectNode changed = copyOf(old).<ObjectNode>setAll(changes).removeNulls();
            return changed.equals(copyOf(old))
                    ? Store.Decision.unchanged(null)
                    : new Store.Decision<>(List.of(Change.config(scope, changed)), null);
        }));
        return accepted;
    }

    /** Refuses a chain of aliases. Only one alias is followed, so a write at the start of a chain would skip the checks of its end. */
    private static void throwIfChained(RegistryState state, Subject alias, JsonNode name) {
        if (!name.asText().isEmpty()) {
            Subject target = alias.resolve(name.asText());
            require(
                    !target.equals(alias)
                            && state.resolveAlias(target).equals(target)
                            && !state.aliases(any -> true).containsKey(alias),
                    Config.ALIAS,
                    name,
                    "an alias cannot stand for an alias");
        }
    }

    /**
     * Checks a field of a request, and returns whether it is a known setting.
     *
     * @throws RegistryException if the value could not have its effect
     */
    private static boolean isSetting(Subject scope, String name, JsonNode value) {
        switch (name) {
            case LEVEL_IN_REQUESTS -> {}
            case Config.NORMALIZE, Config.VALIDATE_FIELDS ->
                require(value.asText().matches("true|false"), name, value, "it is true or false");
            case Config.GROUP -> require(value.isTextual(), name, value, "it is the name of a property");
            case Config.ALIAS ->
                require(
                        value.isTextual()
                                && (value.asText().isEmpty()
                                        || !scope.isContext()
                                                && !scope.resolve(value.asText())
                                                        .isContext()),
                        name,
                        value,
                        "only a subject can be an alias, and only of a subject");
            case Config.DEFAULT_METADATA, Config.OVERRIDE_METADATA ->
                Contracts.checked(value, MissingNode.getInstance());
            case Config.DEFAULT_RULES, Config.OVERRIDE_RULES -> Contracts.checked(MissingNode.getInstance(), value);
            default -> {
                String fixed = FIXED.get(name);
                require(fixed == null || fixed.equalsIgnoreCase(value.asText()), name, value, "it is not supported");
                return fixed != null;
            }
        }
        return true;
    }

    private static void require(boolean isValid, String name, JsonNode value, String rule) {
        if (!isValid && !value.isNull()) {
            throw new RegistryException(
                    RegistryError.UNPROCESSABLE_CONTENT, "The setting " + name + " cannot be " + value + ": " + rule);
        }
    }

    /**
     * Removes a configuration and returns it.
     *
     * @throws RegistryException if a subject or context has none, or the scope is read-only
     */
    public ObjectNode deleteConfig(Subject scope) {
        return store.write(() -> store.read(state -> {
            ObjectNode old = state.config(scope);
            if (old == null) {
                if (scope.equals(Subject.GLOBAL)) {
                    return Store.Decision.unchanged(defaults.fields());
                }
                throw RegistryException.subjectNotFound(scope);
            }
            throwIfReadOnly(scope, state.modeFor(scope));
            return new Store.Decision<>(List.of(Change.config(scope, null)), withLevel(state, scope, old));
        }));
    }

    /**
     * Returns the mode of a subject, a context or the registry.
     *
     * @param orInherited whether to return the mode that applies if it has none of its own
     * @throws RegistryException MODE_NOT_SET if a subject or context has none of its own, and the inherited one is not requested
     */
    public Mode mode(Subject scope, boolean orInherited) {
        Mode own = store.read(state -> orInherited || state.mode(Subject.GLOBAL) == Mode.READONLY_OVERRIDE
                ? state.modeFor(scope)
                : state.mode(scope));
        if (own == null && !scope.equals(Subject.GLOBAL)) {
            throw new RegistryException(
                    RegistryError.MODE_NOT_SET, "Subject '" + scope + "' does not have subject-level mode configured");
        }
        return own == null ? Mode.READWRITE : own;
    }

    /**
     * Sets the mode of a subject, a context or the registry.
     *
     * @param name null to remove the mode
     * @param force whether to import schemas although there are some already
     * @throws RegistryException if the name is invalid, modes cannot change, or existing schemas prevent an import
     */
    public void changeMode(Subject scope, String name, boolean force) {
        Mode mode = name == null
                ? null
                : Mode.forName(name)
                        .orElseThrow(() -> new RegistryException(
                                RegistryError.INVALID_MODE,
                                "Invalid mode. Valid values are READWRITE, READONLY, READONLY_OVERRIDE, and IMPORT."));
        throwIfFixed();
        store.write(() -> store.read(state -> decideMode(state, scope, mode, force)));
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
                throwIfReferencedFromOutside(state, scope);
                changes.addAll(Change.retireGuids(state, state.select(scope, SchemaVersion::isDeleted)));
                changes.add(Change.removeDeleted(scope));
            }
        }
        changes.add(Change.mode(scope, mode));
        return new Store.Decision<>(changes, null);
    }

    /** Checks that all versions of a subject or context can be removed together. */
    private static void throwIfReferencedFromOutside(RegistryState state, Subject scope) {
        Predicate<Subject> isInside =
                subject -> subject.equals(scope) || subject.wholeContext().equals(scope);
        for (SchemaVersion user : state.selectAll(other -> !isInside.test(other.subject()))) {
            for (SchemaReference reference : user.content().references()) {
                Subject used = user.subject().resolve(reference.subject());
                if (isInside.test(used) && state.versions(used).containsKey(reference.version())) {
                    throw RegistryException.stillReferenced(used, reference.version());
                }
            }
        }
    }

    /**
     * Removes the mode of a subject or context, and returns it.
     *
     * @throws RegistryException if modes cannot change, or a subject or context has none
     */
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
