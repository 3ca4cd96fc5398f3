package io.barnabas.registry.service;

import io.barnabas.registry.model.GuidOwners;
import io.barnabas.registry.model.RegistryState;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.registry.storage.Store;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Finds registered schemas by subject, id and GUID. */
public final class Schemas {
    /** Stands for the newest version in requests. */
    public static final int LATEST = -1;

    private final Store store;

    public Schemas(Store store) {
        this.store = store;
    }

    public List<SchemaVersion> liveVersions(Subject subject) {
        return store.read(state -> state.liveVersions(subject));
    }

    /**
     * A version of a subject.
     *
     * @param version a number from 1, or {@link #LATEST}
     * @throws RegistryException if there is none
     */
    public SchemaVersion version(Subject subject, int version, boolean includeDeleted) {
        return orElseCaughtUp(() -> store.read(state -> version == LATEST
                        ? latest(state, subject, includeDeleted)
                        : Optional.ofNullable(state.versions(subject).get(version))
                                .filter(found -> includeDeleted || !found.isDeleted())))
                .orElseThrow(() -> isKnown(subject, includeDeleted)
                        ? RegistryException.versionNotFound(version)
                        : RegistryException.subjectNotFound(subject));
    }

    private static Optional<SchemaVersion> latest(RegistryState state, Subject subject, boolean includeDeleted) {
        return includeDeleted
                ? Optional.ofNullable(state.versions(subject).lastEntry()).map(Map.Entry::getValue)
                : state.latest(subject);
    }

    private boolean isKnown(Subject subject, boolean includeDeleted) {
        return store.read(state ->
                state.versions(subject).values().stream().anyMatch(version -> includeDeleted || !version.isDeleted()));
    }

    /**
     * Runs a lookup, and repeats it after catching up with the topic if it finds nothing. Another registry may have written a moment ago.
     */
    public <T> Optional<T> orElseCaughtUp(Supplier<Optional<T>> question) {
        Optional<T> answer = question.get();
        if (answer.isEmpty()) {
            store.catchUp();
            answer = question.get();
        }
        return answer;
    }

    /**
     * The versions with an id.
     *
     * @param subject one that uses the id, or the context in which to look
     * @throws RegistryException if there are none
     */
    public List<SchemaVersion> byId(int id, Subject subject) {
        return orElseCaughtUp(() -> Optional.of(store.read(state -> byId(state, id, subject)))
                        .filter(found -> !found.isEmpty()))
                .orElseThrow(() -> RegistryException.schemaNotFound(id));
    }

    /**
     * Finds the versions with an id. A consumer knows only the subject of its topic. The schema may be in another context, copied there
     * with its id.
     */
    private static List<SchemaVersion> byId(RegistryState state, int id, Subject subject) {
        if (subject.isInDefaultContext() && !subject.isContext()) {
            for (String context : state.contexts()) {
                List<SchemaVersion> found = state.byId(context, id);
                if (found.stream().anyMatch(version -> version.subject().name().equals(subject.name()))) {
                    return List.copyOf(found);
                }
            }
        }
        List<SchemaVersion> found = state.byId(subject.context(), id);
        boolean isMeant = subject.isInDefaultContext()
                || subject.isContext()
                || found.stream().anyMatch(version -> version.subject().equals(subject));
        return isMeant ? List.copyOf(found) : List.of();
    }

    /**
     * The versions that a GUID names, in all contexts.
     *
     * @param scope the context of the request, which decides if the GUID has been given to different schemas
     * @throws RegistryException if there are none, or if it is unknown which schema is meant
     */
    public List<SchemaVersion> byGuid(UUID guid, Subject scope) {
        List<SchemaVersion> all = orElseCaughtUp(() ->
                        Optional.of(store.read(state -> state.byGuid(guid))).filter(found -> !found.isEmpty()))
                .orElseThrow(() -> RegistryException.schemaNotFound(guid));
        List<SchemaVersion> owners = store.read(state -> new GuidOwners(state).ownersOf(guid));
        if (owners.isEmpty()) {
            owners = all.stream()
                    .filter(version -> !scope.isInDefaultContext()
                            && version.subject().wholeContext().equals(scope))
                    .toList();
        }
        if (owners.isEmpty()) {
            throw new RegistryException(
                    RegistryError.UNPROCESSABLE_CONTENT,
                    "The GUID " + guid + " has been given to different schemas, in the subjects "
                            + all.stream().map(SchemaVersion::subject).toList()
                            + ". To choose a context, append /contexts/NAME to the address of the schema registry");
        }
        return owners;
    }

    /** The GUID that clients get for a version. */
    public UUID guidOf(SchemaVersion version) {
        return store.read(state -> new GuidOwners(state).guidOf(version));
    }

    /**
     * The newest version whose metadata has all of these properties.
     *
     * @throws RegistryException if there is none
     */
    public SchemaVersion latestWith(Subject subject, Map<String, String> properties, boolean includeDeleted) {
        Predicate<SchemaVersion> fits = version -> (includeDeleted || !version.isDeleted())
                && properties.entrySet().stream().allMatch(property -> property.getValue()
                        .equals(version.content().contract().property(property.getKey())));
        return orElseCaughtUp(() -> store.read(state -> state.versions(subject).descendingMap().values().stream()
                        .filter(fits)
                        .findFirst()))
                .orElseThrow(() -> notFoundIn(subject, includeDeleted));
    }

    /** The error for a subject that lacks a schema, or does not exist. */
    public RegistryException notFoundIn(Subject subject, boolean includeDeleted) {
        return isKnown(subject, includeDeleted)
                ? new RegistryException(RegistryError.SCHEMA_NOT_FOUND, "Schema not found")
                : RegistryException.subjectNotFound(subject);
    }

    /** The highest id in the context of a subject. */
    public int maxId(Subject subject) {
        return store.read(state -> state.maxId(subject));
    }

    /** The ids of the schemas that use a version directly. */
    public List<Integer> referencedBy(SchemaVersion version) {
        return store.read(state -> state.referencing(version, false).stream()
                .map(SchemaVersion::id)
                .distinct()
                .sorted()
                .toList());
    }
}
