package io.barnabas.registry.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.SchemaReference;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Decides which schema a GUID names. A derived GUID covers neither the type of a schema nor the texts that its
 * references lead to, so different schemas can have the same one, for example equal texts in two contexts. Their
 * fingerprints, which cover both, tell them apart.
 */
public record GuidOwners(RegistryState state) {
    /** The versions with one id have the same content, and their references lead to the same versions. */
    private record Id(String context, int id) {
        static Id of(SchemaVersion version) {
            return new Id(version.subject().context(), version.id());
        }
    }

    /**
     * The versions that a GUID names. Empty if there are none, or if it is unknown which of several schemas is meant.
     */
    public List<SchemaVersion> ownersOf(UUID guid) {
        List<SchemaVersion> all = state.byGuid(guid);
        if (all.stream().map(Id::of).distinct().count() <= 1) {
            return all;
        }
        Map<Id, UUID> fingerprints = fingerprints(all);
        // Format version 1 gave each GUID to one schema only, and messages with that GUID must stay readable.
        List<SchemaVersion> former = all.stream()
                .filter(version -> version.guids().former().equals(guid))
                .toList();
        List<UUID> meant = (former.isEmpty() ? all : former)
                .stream().map(Id::of).map(fingerprints::get).distinct().toList();
        return all.stream()
                .filter(version -> meant.equals(List.of(fingerprints.get(Id.of(version)))))
                .toList();
    }

    /** The GUID that clients get for a version: Confluent's, unless that one can also name another schema. */
    public UUID guidOf(SchemaVersion version) {
        Guids guids = version.guids();
        return guids.current().equals(guids.former()) || owns(version, guids.current())
                ? guids.current()
                : guids.former();
    }

    private boolean owns(SchemaVersion version, UUID guid) {
        return ownersOf(guid).stream().map(Id::of).anyMatch(Id.of(version)::equals);
    }

    /** The GUID for a new schema: Confluent's, unless that one names or has named another schema. */
    public Guids forNew(Subject subject, Content content) {
        UUID derived = Guids.derive(subject, content).current();
        UUID fingerprint = fingerprint(subject, content);
        Set<UUID> users = new HashSet<>(fingerprints(state.byGuid(derived)).values());
        state.retired(derived).ifPresent(users::add);
        UUID guid = Set.of(fingerprint).containsAll(users) ? derived : fingerprint;
        return new Guids(guid, guid);
    }

    /**
     * The GUIDs that must stay reserved when versions are removed, each with the fingerprint of its schema. Otherwise
     * the same text would get its GUID again after the versions that it uses have been replaced too.
     */
    public Map<UUID, UUID> toRetire(List<SchemaVersion> removed) {
        Map<UUID, UUID> retired = new TreeMap<>();
        for (SchemaVersion version : removed) {
            for (UUID guid : version.guids().all()) {
                if (!version.content().references().isEmpty() && owns(version, guid)) {
                    retired.put(guid, fingerprint(version.subject(), version.content()));
                }
            }
        }
        return retired;
    }

    private Map<Id, UUID> fingerprints(List<SchemaVersion> versions) {
        Map<Id, UUID> fingerprints = new HashMap<>();
        versions.forEach(version ->
                fingerprints.computeIfAbsent(Id.of(version), id -> fingerprint(version.subject(), version.content())));
        return fingerprints;
    }

    /** A hash of a schema and of all texts that it uses. The topic stores fingerprints, so this must never change. */
    private UUID fingerprint(Subject subject, Content content) {
        MessageDigest hash = Guids.digest("SHA-256");
        Map<String, JsonNode> rules = new TreeMap<>();
        if (content.contract().ruleSet() != null) {
            content.contract().ruleSet().forEachEntry(rules::put);
        }
        add(hash, content.type() + " " + content.contract().metadata() + rules);
        Map<Id, Integer> positions = new HashMap<>();
        Queue<Map.Entry<Subject, Content>> waiting = new ArrayDeque<>(List.of(Map.entry(subject, content)));
        while (!waiting.isEmpty()) {
            Map.Entry<Subject, Content> next = waiting.remove();
            add(hash, next.getValue().text());
            for (SchemaReference reference : next.getValue().references()) {
                SchemaVersion used = state.versions(next.getKey().resolve(reference.subject()))
                        .get(reference.version());
                if (used != null && positions.putIfAbsent(Id.of(used), positions.size()) == null) {
                    waiting.add(Map.entry(used.subject(), used.content()));
                }
                add(hash, reference.name() + " " + (used == null ? null : positions.get(Id.of(used))));
            }
        }
        return Guids.ofHash(hash.digest());
    }

    private static void add(MessageDigest hash, String text) {
        hash.update((text.length() + ":" + text).getBytes(UTF_8));
    }
}
