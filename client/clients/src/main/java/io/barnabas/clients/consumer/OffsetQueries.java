package io.barnabas.clients.consumer;

import io.barnabas.clients.Metadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Looks up offsets for the application, and waits for them. The partitions need not be assigned, and no position changes. */
final class OffsetQueries {
    private final NetworkClient client;
    private final Metadata metadata;
    private final OffsetLookup lookup;
    private final Waiter waiter;
    private final long retryBackoffMs;

    OffsetQueries(NetworkClient client, Metadata metadata, OffsetLookup lookup, Waiter waiter, long retryBackoffMs) {
        this.client = client;
        this.metadata = metadata;
        this.lookup = lookup;
        this.waiter = waiter;
        this.retryBackoffMs = retryBackoffMs;
    }

    /** The offsets at which a reset with this strategy would continue. */
    Map<TopicPartition, Long> bounds(Collection<TopicPartition> partitions, OffsetResetStrategy end, long timeoutMs) {
        Map<TopicPartition, Long> timestamps = new HashMap<>();
        partitions.forEach(partition -> timestamps.put(partition, end.timestamp()));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        query(timestamps, timeoutMs).forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }

    /** The first record at or after each time; null for a partition that has none. */
    Map<TopicPartition, OffsetAndTimestamp> forTimes(Map<TopicPartition, Long> timestamps, long timeoutMs) {
        timestamps.forEach((partition, timestamp) -> {
            // In a request, negative times mean the beginning, the end and other special offsets.
            if (timestamp < 0) {
                throw new IllegalArgumentException(
                        "The time for partition " + partition + " is negative: " + timestamp);
            }
        });
        Map<TopicPartition, OffsetAndTimestamp> offsets = query(timestamps, timeoutMs);
        offsets.replaceAll((partition, found) -> found.offset() < 0 ? null : found);
        return offsets;
    }

    private Map<TopicPartition, OffsetAndTimestamp> query(Map<TopicPartition, Long> timestamps, long timeoutMs) {
        Query query = new Query(timestamps);
        metadata.setTemporaryTopics(
                timestamps.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet()));
        try {
            waiter.await("all offsets were found", timeoutMs, query::advance);
            return query.found;
        } catch (TimeoutException e) {
            throw new TimeoutException(e.getMessage() + ". " + query.obstacle());
        } finally {
            metadata.setTemporaryTopics(Set.of());
        }
    }

    /** The requests of one call. Each partition is asked for again until its leader has answered. */
    private final class Query implements OffsetLookup.Sink {
        private final Map<TopicPartition, Long> timestamps;
        private final Map<TopicPartition, Long> unsent;
        private final Map<TopicPartition, OffsetAndTimestamp> found = new HashMap<>();
        private long retryMs = Long.MIN_VALUE;

        Query(Map<TopicPartition, Long> timestamps) {
            this.timestamps = Map.copyOf(timestamps);
            this.unsent = new HashMap<>(timestamps);
        }

        /** Sends the requests that are due, and returns whether all offsets are known. */
        boolean advance() {
            if (client.nowMs() >= retryMs) {
                unsent.keySet().removeAll(lookup.sendRequest(unsent, this));
            }
            return found.size() == timestamps.size();
        }

        /** Explains the first partition without an offset. */
        String obstacle() {
            TopicPartition partition = timestamps.keySet().stream()
                    .filter(asked -> !found.containsKey(asked))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
            Node leader = metadata.cluster().leader(partition);
            return leader == null
                    ? "No leader of " + partition + " is known. Check that the partition exists and its brokers run."
                    : "Broker " + leader.id() + " has sent none for " + partition + ". Check that it runs.";
        }

        @Override
        public void found(TopicPartition partition, OffsetAndTimestamp offset) {
            found.put(partition, offset);
        }

        @Override
        public void failed(TopicPartition partition) {
            unsent.put(partition, timestamps.get(partition));
            retryMs = client.nowMs() + retryBackoffMs;
        }
    }
}
