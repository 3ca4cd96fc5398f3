package io.barnabas.feature.audit;

import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.Auditor.Subject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects the entries of one request, one for each resource. */
final class Changes {
    private final AuditLog log;
    private final Actor actor;
    private final ApiKeys api;
    private final boolean hasResponse;

    /** @param hasResponse false if the outcome is not known. The results are ignored then */
    Changes(AuditLog log, Actor actor, ApiKeys api, boolean hasResponse) {
        this.log = log;
        this.actor = actor;
        this.api = api;
        this.hasResponse = hasResponse;
    }

    /** Details in this order, from names and values in turns. */
    static Map<String, @Nullable Object> details(@Nullable Object... namesAndValues) {
        Map<String, @Nullable Object> details = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            details.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return details;
    }

    /** The error at an index of results that have the order of the request; null if there is none. */
    static <T> @Nullable Short errorAt(List<T> results, int index, Function<T, Short> error) {
        return index < results.size() ? error.apply(results.get(index)) : null;
    }

    /** The errors by name. */
    static <T> Map<String, Short> errors(List<T> results, Function<T, String> name, Function<T, Short> error) {
        return results.stream().collect(Collectors.toMap(name, error, Changes::successFirst));
    }

    /** Merges two results of one resource. A client must not be able to hide a change by naming its resource twice. */
    private static Short successFirst(Short first, Short second) {
        return first == Errors.NONE.code() ? first : second;
    }

    /** @param error null if the response does not mention the resource */
    String result(@Nullable Short error) {
        return hasResponse && error != null ? Entry.resultOf(Errors.forCode(error)) : Entry.UNKNOWN;
    }

    void add(ResourceType type, String name, @Nullable Short error, Map<String, ?> details) {
        add(type.title(), name, error, details);
    }

    void add(String type, String name, @Nullable Short error, Map<String, ?> details) {
        log.add(new Entry(Entry.CHANGE, actor, new Subject(api.name, type, name), result(error), details));
    }

    void addOfCluster(short error, Map<String, ?> details) {
        add(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME, error, details);
    }

    /** Adds a deletion of records. The partitions of a topic take turns, so it is folded although others come in between. */
    void addRecordDeletion(String topic, @Nullable Short error, Map<String, ?> details) {
        Subject subject = Subject.of(api, ResourceType.TOPIC, topic);
        log.addRoutine(new Entry(Entry.CHANGE, actor, subject, result(error), details), Map.of());
    }

    /** Adds a commit of offsets by partition. */
    void addCommit(String group, String result, Map<String, Long> offsets) {
        log.addRoutine(
                new Entry(Entry.CHANGE, actor, Subject.of(api, ResourceType.GROUP, group), result, Map.of()), offsets);
    }
}
