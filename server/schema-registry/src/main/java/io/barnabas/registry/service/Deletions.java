package io.barnabas.registry.service;

import io.barnabas.registry.model.RegistryState;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.registry.storage.Change;
import io.barnabas.registry.storage.Store;
import java.util.ArrayList;
import java.util.List;

/** Deletes versions. They are only marked first, so that records with their ids can still be read. */
public final class Deletions {
    private final Store store;

    public Deletions(Store store) {
        this.store = store;
    }

    /**
     * Deletes a version.
     *
     * @param version a number from 1, or {@link Schemas#LATEST}
     * @param permanently only possible after it has been marked
     * @return the version's number
     * @throws RegistryException if the subject is read-only, or the version is missing, referenced, or in the wrong state for this kind of
     *     deletion
     */
    public int deleteVersion(Subject subject, int version, boolean permanently) {
        return store.write(() -> store.read(state -> decideVersion(state, subject, version, permanently)));
    }

    private static Store.Decision<Integer> decideVersion(
            RegistryState state, Subject subject, int number, boolean permanently) {
        Settings.throwIfReadOnly(subject, state.modeFor(subject));
        if (state.versions(subject).isEmpty()) {
            throw RegistryException.subjectNotFound(subject);
        }
        SchemaVersion version = number == Schemas.LATEST
                ? state.latest(subject).orElse(null)
                : state.versions(subject).get(number);
        if (version == null) {
            throw RegistryException.versionNotFound(number);
        }
        String name = "Subject '" + subject + "' Version " + version.version();
        if (permanently && !version.isDeleted()) {
            throw new RegistryException(
                    RegistryError.VERSION_NOT_SOFT_DELETED,
                    name + " was not deleted first before being permanently deleted");
        }
        if (!permanently && version.isDeleted()) {
            throw new RegistryException(
                    RegistryError.VERSION_SOFT_DELETED,
                    name + " was soft deleted.Set permanent=true to delete permanently");
        }
        throwIfReferenced(state, version, permanently);
        List<Change> changes = new ArrayList<>();
        if (permanently) {
            remove(state, List.of(version), changes);
        } else {
            changes.add(Change.put(version.deleted()));
        }
        boolean isLast = state.versions(subject).values().stream()
                .allMatch(other -> other.isDeleted() || other.version() == version.version());
        if (isLast) {
            removeSettings(state, subject, changes);
        }
        return new Store.Decision<>(changes, version.version());
    }

    /**
     * Refuses to delete a version that another one uses. Records can still name a schema that is deleted softly, so what it uses must stay
     * readable.
     */
    private static void throwIfReferenced(RegistryState state, SchemaVersion version, boolean permanently) {
        if (!state.referencing(version, permanently).isEmpty()) {
            throw RegistryException.stillReferenced(version.subject(), version.version());
        }
    }

    private static void remove(RegistryState state, List<SchemaVersion> versions, List<Change> changes) {
        changes.addAll(Change.retireGuids(state, versions));
        versions.forEach(version -> changes.add(Change.remove(version)));
    }

    private static void removeSettings(RegistryState state, Subject subject, List<Change> changes) {
        if (state.config(subject) != null) {
            changes.add(Change.config(subject, null));
        }
        if (state.mode(subject) != null) {
            changes.add(Change.mode(subject, null));
        }
    }

    /**
     * Deletes all versions of a subject, and its settings.
     *
     * @return the numbers of the versions
     * @throws RegistryException if the subject is read-only, missing, referenced, or in the wrong state for this kind of deletion
     */
    public List<Integer> deleteSubject(Subject subject, boolean permanently) {
        return store.write(() -> store.read(state -> decideSubject(state, subject, permanently)));
    }

    private static Store.Decision<List<Integer>> decideSubject(
            RegistryState state, Subject subject, boolean permanently) {
        Settings.throwIfReadOnly(subject, state.modeFor(subject));
        List<SchemaVersion> all = List.copyOf(state.versions(subject).values());
        if (all.isEmpty()) {
            throw RegistryException.subjectNotFound(subject);
        }
        List<SchemaVersion> live =
                all.stream().filter(version -> !version.isDeleted()).toList();
        if (permanently && !live.isEmpty()) {
            throw new RegistryException(
                    RegistryError.SUBJECT_NOT_SOFT_DELETED,
                    "Subject '" + subject + "' was not deleted first before being permanently deleted");
        }
        if (!permanently && live.isEmpty()) {
            throw new RegistryException(
                    RegistryError.SUBJECT_SOFT_DELETED,
                    "Subject '" + subject + "' was soft deleted.Set permanent=true to delete permanently");
        }
        List<SchemaVersion> deleted = permanently ? all : live;
        deleted.forEach(version -> throwIfReferenced(state, version, permanently));
        List<Change> changes = new ArrayList<>();
        if (permanently) {
            remove(state, all, changes);
        } else {
            changes.add(Change.markDeleted(subject, all.get(all.size() - 1).version()));
        }
        removeSettings(state, subject, changes);
        return new Store.Decision<>(
                changes, deleted.stream().map(SchemaVersion::version).toList());
    }
}
