package io.barnabas.console.messages;

import io.barnabas.common.search.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.LongConsumer;

/** A bounded priority queue of the first messages of all partitions, by time. It keeps no more than a page shows. */
final class TopMessages {
    private static final Comparator<Entry> BY_TIME = Comparator.comparingLong(Entry::rank)
            .thenComparingLong(entry -> entry.message().offset())
            .thenComparingInt(entry -> entry.message().partition());

    private final int max;
    /** The head is the message that is evicted next. */
    private final PriorityQueue<Entry> entries;

    private record Entry(Message message, long rank, LongConsumer onRemoved) {}

    TopMessages(int max, boolean newestFirst) {
        this.max = max;
        this.entries = new PriorityQueue<>(newestFirst ? BY_TIME : BY_TIME.reversed());
    }

    int max() {
        return max;
    }

    boolean isFull() {
        return entries.size() == max;
    }

    /**
     * Adds a message, and evicts the last one if there are too many.
     *
     * @param rank the time by which the message is sorted. It must not contradict the order of the offsets of a partition
     * @param onRemoved takes the offset of the message if it goes. The search in its partition should stop there
     */
    void add(Message message, long rank, LongConsumer onRemoved) {
        entries.add(new Entry(message, rank, onRemoved));
        if (entries.size() > max) {
            Entry last = entries.poll();
            last.onRemoved().accept(last.message().offset());
        }
    }

    /** Returns the messages in their order, and empties the selection. */
    List<Message> takeAll() {
        List<Message> messages = new ArrayList<>(entries.size());
        while (!entries.isEmpty()) {
            messages.add(entries.poll().message());
        }
        Collections.reverse(messages);
        return messages;
    }
}
