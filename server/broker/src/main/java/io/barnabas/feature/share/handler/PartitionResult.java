package io.barnabas.feature.share.handler;

import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.share.delivery.Delivery;
import io.barnabas.feature.share.delivery.SharePartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The progress of one partition in a ShareFetch or ShareAcknowledge. One thread at a time uses it. */
final class PartitionResult {
    /** An error code with its message, which may be null. */
    record Outcome(Errors error, String message) {
        static final Outcome OK = new Outcome(Errors.NONE, null);

        static Outcome of(Throwable failure) {
            return Futures.cause(failure) instanceof ApiException known
                    ? new Outcome(known.error(), known.getMessage())
                    : new Outcome(Errors.UNKNOWN_SERVER_ERROR, null);
        }
    }

    final PartitionId id;
    final List<AcknowledgementBatch> acknowledgements = new ArrayList<>(0);

    /** The topic's name; null if its id is unknown. */
    String topic;

    Outcome fetchError = Outcome.OK;
    Outcome acknowledgeError = Outcome.OK;

    /** The share partition; null unless the request fetches from it. */
    SharePartition partition;

    Delivery delivery = Delivery.NOTHING;

    PartitionResult(PartitionId id) {
        this.id = id;
    }

    /** Returns the entry of a partition, which a request may name more than once. */
    static PartitionResult in(Map<PartitionId, PartitionResult> results, PartitionId id) {
        return results.computeIfAbsent(id, PartitionResult::new);
    }

    /** Converts results to the structs of a response, one for each topic. */
    static <P, T> List<T> toTopics(
            Collection<PartitionResult> results,
            Function<PartitionResult, P> partition,
            BiFunction<Uuid, List<P>, T> topic) {
        Map<Uuid, List<P>> byTopic = new LinkedHashMap<>();
        for (PartitionResult result : results) {
            byTopic.computeIfAbsent(result.id.topicId(), id -> new ArrayList<>())
                    .add(partition.apply(result));
        }
        List<T> topics = new ArrayList<>(byTopic.size());
        byTopic.forEach((id, partitions) -> topics.add(topic.apply(id, partitions)));
        return topics;
    }

    boolean hasFetchError() {
        return fetchError.error() != Errors.NONE;
    }

    boolean hasRecords() {
        return !delivery.acquired().isEmpty();
    }

    boolean isLedElsewhere() {
        return fetchError.error() == Errors.NOT_LEADER_OR_FOLLOWER
                || acknowledgeError.error() == Errors.NOT_LEADER_OR_FOLLOWER;
    }
}
