package io.barnabas.clients.consumer;

import io.barnabas.common.TopicPartition;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The fetched records that the consumer has not taken yet, in the order of their arrival. */
final class FetchBuffer {
    /** The response that the consumer works on, and the next one. So a broker costs at most twice {@code fetch.max.bytes}. */
    private static final int RESPONSES_PER_BROKER = 2;

    private record Response(int broker, Deque<CompletedFetch> fetches) {}

    private final Positions positions;
    private final Deque<Response> responses = new ArrayDeque<>();
    /**
     * The fetches that were due while their partitions were paused. They are older than those in the responses, whose room the other
     * partitions need. Dropping them would make an application that pauses after each poll fetch the same records again and again.
     */
    private final Map<TopicPartition, Deque<CompletedFetch>> held = new LinkedHashMap<>();

    FetchBuffer(Positions positions) {
        this.positions = positions;
    }

    /** A partition with held records gets no further ones, or they could pile up with every pause. */
    boolean hasRoomFor(int broker, TopicPartition partition) {
        if (held.containsKey(partition)) {
            return false;
        }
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
        forEach(fetch -> ends.replace(fetch.partition(), fetch.nextOffset(), fetch.endOffset()));
        return ends;
    }

    /** The oldest fetch with records to return, or null. Drops fetches that are no longer needed. */
    CompletedFetch next() {
        CompletedFetch resumed = nextHeld();
        if (resumed != null) {
            return resumed;
        }
        while (!responses.isEmpty()) {
            Deque<CompletedFetch> fetches = responses.getFirst().fetches();
            CompletedFetch fetch = fetches.getFirst();
            if (isDue(fetch)) {
                return fetch;
            }
            fetches.removeFirst();
            if (positions.isPaused(fetch.partition()) && !fetch.isDrained()) {
                held.computeIfAbsent(fetch.partition(), partition -> new ArrayDeque<>())
                        .addLast(fetch);
            } else {
                fetch.discard();
            }
            if (fetches.isEmpty()) {
                responses.removeFirst();
            }
        }
        return null;
    }

    private CompletedFetch nextHeld() {
        for (Iterator<Deque<CompletedFetch>> all = held.values().iterator(); all.hasNext(); ) {
            Deque<CompletedFetch> fetches = all.next();
            if (positions.isPaused(fetches.getFirst().partition())) {
                continue;
            }
            while (!fetches.isEmpty()) {
                if (isDue(fetches.getFirst())) {
                    return fetches.getFirst();
                }
                fetches.removeFirst().discard();
            }
            all.remove();
        }
        return null;
    }

    private boolean isDue(CompletedFetch fetch) {
        return !fetch.isDrained()
                && positions.isReadable(fetch.partition())
                && positions.offset(fetch.partition()) == fetch.nextOffset();
    }

    /** Visits the fetches of each partition from the oldest to the newest. */
    private void forEach(java.util.function.Consumer<CompletedFetch> action) {
        held.values().forEach(fetches -> fetches.forEach(action));
        responses.forEach(response -> response.fetches().forEach(action));
    }

    void clear() {
        forEach(CompletedFetch::discard);
        held.clear();
        responses.clear();
    }
}
