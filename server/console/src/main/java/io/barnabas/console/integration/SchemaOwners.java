package io.barnabas.console.integration;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.record.SchemaId;
import io.barnabas.console.access.User;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Finds the schemas that belong to other teams. Anybody can write any schema id into a record, and the broker asks the
 * registry with its own credentials. So decoding would reveal the fields of any schema. An object serves one request of
 * one user. Thread-safe.
 */
final class SchemaOwners {
    static final String FOREIGN = "the schema belongs to a topic that you may not read";

    private static final int MAX_REMEMBERED = 1_000;

    private final JsonSource registry;
    private final Predicate<String> topicExists;
    private final User user;
    private final Map<SchemaId, Boolean> foreign = new ConcurrentHashMap<>();

    SchemaOwners(JsonSource registry, Predicate<String> topicExists, User user) {
        this.registry = registry;
        this.topicExists = topicExists;
        this.user = user;
    }

    /**
     * Whether all subjects of the schema belong to existing topics that the user may not read.
     *
     * @param subject that of the key or value. Its topic counts as the user's, because a user with only Write on it can
     *     send messages with its schemas
     */
    boolean isForeign(SchemaId id, String subject) throws IOException {
        Boolean known = foreign.get(id.in(subject));
        if (known != null) {
            return known;
        }
        List<String> subjects = subjects(id, subject);
        if (subjects.isEmpty()) {
            // This is not remembered, because another team can get this id at any time.
            return false;
        }
        boolean isForeign = subjects.stream()
                .map(SchemaOwners::topicOf)
                .allMatch(topic -> !topic.equals(topicOf(subject))
                        && topicExists.test(topic)
                        && !user.maySee(AclOperation.READ, ResourceType.TOPIC, topic));
        if (foreign.size() < MAX_REMEMBERED) {
            foreign.put(id.in(subject), isForeign);
        }
        return isForeign;
    }

    /** The topic in {@code :.CONTEXT:TOPIC-value}, {@code TOPIC-key} or {@code TOPIC-RECORD}; otherwise empty. */
    private static String topicOf(String subject) {
        String name = subject.substring(subject.lastIndexOf(':') + 1);
        return name.substring(0, Math.max(0, name.lastIndexOf('-')));
    }

    /** Looks where the decoder looks: in the subject's context, and then in the default one. */
    private List<String> subjects(SchemaId id, String subject) throws IOException {
        if (id.guid() == null) {
            List<String> subjects = subjects(id.toString(), subject);
            return subjects.isEmpty() ? subjects(id.toString(), "") : subjects;
        }
        List<String> subjects = new ArrayList<>();
        for (Map<String, Object> place : list("/schemas/guids/" + id + "/ids")) {
            subjects.addAll(subjects(JsonValues.text(place, "id"), ":" + JsonValues.text(place, "context") + ":"));
        }
        return subjects;
    }

    private List<String> subjects(String id, String subject) throws IOException {
        String context = subject.isEmpty() ? "" : "&subject=" + JsonSource.segment(subject);
        return list("/schemas/ids/" + id + "/versions?deleted=true" + context).stream()
                .map(version -> JsonValues.text(version, "subject"))
                .toList();
    }

    private List<Map<String, Object>> list(String path) throws IOException {
        try {
            return JsonValues.list(registry.get(path)).stream()
                    .map(JsonValues::object)
                    .toList();
        } catch (JsonSource.NotFoundException e) {
            return List.of();
        }
    }
}
