package io.barnabas.registry.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The state of the registry after the records that were applied to it. Not thread-safe. */
public final class RegistryState {
    private static final ContextSchemas NONE = new ContextSchemas();

    private final NavigableMap<String, ContextSchemas> contexts = new TreeMap<>();
    private final Map<Subject, ObjectNode> configs = new HashMap<>();
    private final Map<Subject, Mode> modes = new HashMap<>();
    private final Set<String> declared = new HashSet<>();
    private final Map<UUID, UUID> retired = new HashMap<>();

    public void put(SchemaVersion version) {
        contexts.computeIfAbsent(version.subject().context(), name -> new ContextSchemas())
                .put(version);
    }

    /** Forgets a version. Its id is not given again. */
    public void remove(Subject subject, int version) {
        context(subject).remove(subject.name(), version);
    }

    /** Marks all versions of a subject as deleted, up to one of them. */
    public void markDeleted(Subject subject, int upTo) {
        for (SchemaVersion version :
                List.copyOf(versions(subject).headMap(upTo, true).values())) {
            put(version.deleted());
        }
    }

    /** Forgets the versions that are marked as deleted. */
    public void removeDeleted(Subject scope) {
        for (SchemaVersion version : select(scope, SchemaVersion::isDeleted)) {
            remove(version.subject(), version.version());
        }
    }

    /**
     * Sets the configuration of a subject, a context or the registry.
     *
     * @param config the configuration as in the record; null to remove it
     */
    public void setConfig(Subject scope, ObjectNode config) {
        set(configs, scope, config);
    }

    /**
     * Sets the mode of a subject, a context or the registry.
     *
     * @param mode null to remove it
     */
    public void setMode(Subject scope, Mode mode) {
        set(modes, scope, mode);
    }

    private static <V> void set(Map<Subject, V> settings, Subject scope, V value) {
        if (value == null) {
            settings.remove(scope);
        } else {
            settings.put(scope, value);
        }
    }

    /** The configuration of exactly this scope, or null. */
    public ObjectNode config(Subject scope) {
        return configs.get(scope);
    }

    /** The subject that an alias stands for, or else the subject itself. An alias of an alias is not followed. */
    public Subject resolveAlias(Subject subject) {
        ObjectNode config = configs.get(subject);
        String alias = config == null || subject.isContext()
                ? ""
                : config.path(Config.ALIAS).asText("");
        return alias.isEmpty() ? subject : subject.resolve(alias);
    }

    /** The aliases that fulfil a condition, by the subject that they stand for. */
    public Map<Subject, List<Subject>> aliases(Predicate<Subject> condition) {
        return configs.keySet().stream()
                .filter(alias -> condition.test(alias) && !resolveAlias(alias).equals(alias))
                .sorted()
                .collect(Collectors.groupingBy(this::resolveAlias));
    }

    /** The mode of exactly this scope, or null. */
    public Mode mode(Subject scope) {
        return modes.get(scope);
    }

    /** The mode that applies to a subject. */
    public Mode modeFor(Subject subject) {
        if (modes.get(Subject.GLOBAL) == Mode.READONLY_OVERRIDE) {
            return Mode.READONLY_OVERRIDE;
        }
        Mode own = modes.get(subject);
        return own == null ? modes.getOrDefault(subject.wholeContext(), Mode.READWRITE) : own;
    }

    private ContextSchemas context(Subject subject) {
        return contexts.getOrDefault(subject.context(), NONE);
    }

    /** All versions of a subject, deleted ones included. */
    public NavigableMap<Integer, SchemaVersion> versions(Subject subject) {
        return context(subject).versions(subject.name());
    }

    /** The newest version that is not deleted. */
    public Optional<SchemaVersion> latest(Subject subject) {
        return versions(subject).descendingMap().values().stream()
                .filter(version -> !version.isDeleted())
                .findFirst();
    }

    /** The versions with an id, deleted ones included. All have the same content. */
    public List<SchemaVersion> byId(String context, int id) {
        return contexts.getOrDefault(context, NONE).byId(id);
    }

    /** The id of a content in the context of a subject, or null. */
    public Integer idOf(Subject subject, Content content) {
        return context(subject).idOf(content);
    }

    /** The highest id that the context of a subject has seen; 0 if it has none. */
    public int maxId(Subject subject) {
        return context(subject).maxId();
    }

    /** The versions with a GUID in all contexts, deleted ones included. */
    public List<SchemaVersion> byGuid(UUID guid) {
        return contexts.values().stream()
                .flatMap(context -> context.byGuid(guid).stream())
                .toList();
    }

    /** Notes that the ids of a context have been given out, even if no version has them any more. */
    public void reserveIds(String context, int upTo) {
        contexts.computeIfAbsent(context, name -> new ContextSchemas()).reserveIds(upTo);
    }

    /** Notes that a GUID has named a schema with this fingerprint, even if no version has it any more. */
    public void retire(UUID guid, UUID fingerprint) {
        retired.put(guid, fingerprint);
    }

    /** The fingerprint of the removed schema that had a GUID. */
    public Optional<UUID> retired(UUID guid) {
        return Optional.ofNullable(retired.get(guid));
    }

    /** Notes whether a context has a record of its own. Confluent's registry lists only those that do. */
    public void setDeclared(String context, boolean isDeclared) {
        if (isDeclared) {
            declared.add(context);
        } else {
            declared.remove(context);
        }
    }

    public boolean isDeclared(String context) {
        return declared.contains(context);
    }

    public List<String> contexts() {
        Set<String> names = new TreeSet<>(contexts.keySet());
        names.addAll(declared);
        names.add(Subject.DEFAULT_CONTEXT);
        return List.copyOf(names);
    }

    /** The versions that are not deleted, the oldest first. */
    public List<SchemaVersion> liveVersions(Subject subject) {
        return select(subject, version -> !version.isDeleted());
    }

    /** The versions that use one directly. */
    public List<SchemaVersion> referencing(SchemaVersion target, boolean includeDeleted) {
        return selectAll(version -> (includeDeleted || !version.isDeleted())
                && version.content().references().stream()
                        .anyMatch(reference -> reference.version() == target.version()
                                && version.subject()
                                        .resolve(reference.subject())
                                        .equals(target.subject())));
    }

    /** The versions of all contexts that fulfil a condition, in order. The caller may change the list. */
    public List<SchemaVersion> selectAll(Predicate<SchemaVersion> condition) {
        List<SchemaVersion> found = new ArrayList<>();
        contexts.keySet().forEach(context -> found.addAll(select(new Subject(context, ""), condition)));
        return found;
    }

    /** All versions in a scope that fulfil a condition, in order. The scope is a subject or a whole context. */
    public List<SchemaVersion> select(Subject scope, Predicate<SchemaVersion> condition) {
        List<SchemaVersion> selected = new ArrayList<>();
        if (scope.isContext()) {
            for (NavigableMap<Integer, SchemaVersion> versions :
                    context(scope).subjects().values()) {
                versions.values().stream().filter(condition).forEach(selected::add);
            }
        } else {
            versions(scope).values().stream().filter(condition).forEach(selected::add);
        }
        return selected;
    }
}
