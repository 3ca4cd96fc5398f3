package io.barnabas.registry.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;

/** The schemas of one context, by subject, id and GUID. */
final class ContextSchemas {
    private final NavigableMap<String, NavigableMap<Integer, SchemaVersion>> subjects = new TreeMap<>();
    private final Map<Integer, List<SchemaVersion>> byId = new HashMap<>();
    private final Map<Content, Integer> ids = new HashMap<>();
    private final Map<UUID, List<SchemaVersion>> byGuid = new HashMap<>();
    private int maxId;

    void put(SchemaVersion version) {
        NavigableMap<Integer, SchemaVersion> versions =
                subjects.computeIfAbsent(version.subject().name(), name -> new TreeMap<>());
        SchemaVersion old = versions.get(version.version());
        if (old != null) {
            unlink(old);
        }
        List<SchemaVersion> same = byId.computeIfAbsent(version.id(), id -> new ArrayList<>(1));
        // Subjects with the same schema share its text.
        SchemaVersion added = !same.isEmpty() && same.get(0).content().equals(version.content())
                ? version.withContent(same.get(0).content())
                : version;
        same.add(added);
        for (UUID guid : added.guids().all()) {
            byGuid.computeIfAbsent(guid, key -> new ArrayList<>(1)).add(added);
        }
        versions.put(version.version(), added);
        ids.putIfAbsent(added.content(), added.id());
        reserveIds(added.id());
    }

    void reserveIds(int upTo) {
        maxId = Math.max(maxId, upTo);
    }

    void remove(String subject, int version) {
        NavigableMap<Integer, SchemaVersion> versions = subjects.get(subject);
        SchemaVersion removed = versions == null ? null : versions.remove(version);
        if (removed != null) {
            unlink(removed);
            if (versions.isEmpty()) {
                subjects.remove(subject);
            }
        }
    }

    private void unlink(SchemaVersion version) {
        for (UUID guid : version.guids().all()) {
            byGuid.get(guid).remove(version);
            byGuid.remove(guid, List.of());
        }
        List<SchemaVersion> same = byId.get(version.id());
        same.remove(version);
        if (same.isEmpty()) {
            byId.remove(version.id());
            ids.remove(version.content(), version.id());
        }
    }

    NavigableMap<String, NavigableMap<Integer, SchemaVersion>> subjects() {
        return subjects;
    }

    NavigableMap<Integer, SchemaVersion> versions(String subject) {
        return subjects.getOrDefault(subject, Collections.emptyNavigableMap());
    }

    List<SchemaVersion> byId(int id) {
        return byId.getOrDefault(id, List.of());
    }

    List<SchemaVersion> byGuid(UUID guid) {
        return byGuid.getOrDefault(guid, List.of());
    }

    /** The id of this content, or null if no version has it. */
    Integer idOf(Content content) {
        return ids.get(content);
    }

    int maxId() {
        return maxId;
    }
}
