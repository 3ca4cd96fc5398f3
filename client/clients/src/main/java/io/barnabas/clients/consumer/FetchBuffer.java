package io.barnabas.clients.consumer;

import io.barnabas.common.TopicPartition;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The fetched records that the consumer has not taken yet, in the order of their arrival. */
final class FetchBuffer {
    /** The response that the consumer works on, and the next one. So a broker costs at most twice {@code fetch.max.bytes}. */
    private static final int RESPONSES_PER_BROKER = 2;

    private record Response(int broker, Deque<CompletedFetch> fetches) {}

    private final Positions positions;
    private final Deque<Response> responses = new ArrayDeque<>();

    FetchBuffer(Positions positions) {
        this.positions = positions;
    }

    boolean hasRoomFor(int broker) {
        int count = 0;
        for (Response response : responses) {
            count += response.broker() == broker ? 1 : 0;
        }
        return count < RESPONSES_PER_BROKER;
    }

    void add(int broker, List<CompletedFetch> fetches) {
        if (!fetches.isEmpty()) {
            responses.addLast(new Response(broker, new ArrayDeque<>(fetches)));
        }
    }

    /**
     * Returns the offsets at which the assigned ones of these partitions need records next: the end of the buffered records that follow
     * the position. Records that a seek has left behind do not count.
     */
    Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (TopicPartition partition : partitions) {
            if (positions.isAssigned(partition)) {
                ends.put(partition, positions.offset(partition));
            }
        }
        for (Response response : responses) {
            for (CompletedFetch fetch : response.fetches()) {
                ends.replace(fetch.partition(), fetch.nextOffset(), fetch.endOffset());
            }
        }
        return ends;
    }

    /** The oldest fetch with records to return, or null. Drops fetches that are no longer needed. */
    CompletedFetch next() {
        while (!responses.isEmpty()) {
            Deque<CompletedFetch> fetches = responses.getFirst().fetches();
            CompletedFetch fetch = fetches.getFirst();
            TopicPartition partition = fetch.partition();
            if (!fetch.isDrained()
                    && positions.isReadable(partition)
                    && positions.offset(partition) == fetch.nextOffset()) {
                return fetch;
            }
            fetches.removeFirst().discard();
            if (fetches.isEmpty()) {
                responses.removeFirst();
            }
        }
        return null;
    }

    void clear() {
        responses.forEach(response -> response.fetches().forEach(CompletedFetch::discard));
        responses.clear();
    }
}
