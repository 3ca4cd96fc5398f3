package io.barnabas.tools.console;

import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.console.RangeReader.Range;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Finds the offsets at which the last N matching records of all partitions begin. Offsets cannot be counted, because markers, aborted
 * records and compaction leave gaps. So the caller reads growing windows, from the ends backwards. Of the last records of the partitions,
 * the one with the newest timestamp is chosen, until there are N.
 */
final class LastRecords {
    /** The matches that all partitions together keep in memory. A window that has more is read again in parts. */
    private static final int MAX_KEPT = 1_000_000;

    private record Match(long offset, long timestampMs) {}

    private static final class Cursor {
        /** The matches from {@code from} on that are not chosen yet, in the order of their offsets. */
        final Deque<Match> matches = new ArrayDeque<>();

        long first;
        long from;
        /** The lowest offset of all windows before the present one. */
        long readFrom;

        long windowFrom;
        long windowSize;
        long start;
    }

    private final Map<TopicPartition, Cursor> cursors = new HashMap<>();
    private final int maxKept;
    private int missing;

    /** @param stored the offsets that the partitions have */
    LastRecords(int count, Map<TopicPartition, Range> stored) {
        missing = count;
        maxKept = Math.max(1, Math.min(count, MAX_KEPT / stored.size()));
        stored.forEach((partition, range) -> {
            Cursor cursor = new Cursor();
            cursor.first = range.from();
            cursor.from = range.to();
            cursor.readFrom = range.to();
            cursor.windowFrom = range.to();
            cursor.start = range.to();
            // There is room for a marker after each record.
            cursor.windowSize = 2L * maxKept;
            cursors.put(partition, cursor);
        });
    }

    /** The windows whose matches {@link #add} needs next. There are none when {@link #start} is known. */
    Map<TopicPartition, Range> nextWindows() {
        choose();
        Map<TopicPartition, Range> windows = new HashMap<>();
        cursors.forEach((partition, cursor) -> {
            if (missing > 0 && needsWindow(cursor)) {
                cursor.readFrom = Math.min(cursor.readFrom, cursor.windowFrom);
                cursor.windowFrom = Math.max(cursor.first, cursor.from - cursor.windowSize);
                windows.put(partition, new Range(cursor.windowFrom, cursor.from));
                cursor.from = cursor.windowFrom;
                cursor.windowSize = 4 * Math.min(cursor.windowSize, Long.MAX_VALUE / 8);
            }
        });
        return windows;
    }

    private static boolean needsWindow(Cursor cursor) {
        return cursor.matches.isEmpty() && cursor.from > cursor.first;
    }

    /** Chooses matches for as long as the last one of every partition is known. */
    private void choose() {
        if (cursors.values().stream().anyMatch(LastRecords::needsWindow)) {
            return;
        }
        PriorityQueue<Cursor> newest = new PriorityQueue<>(Comparator.comparingLong(
                        (Cursor cursor) -> cursor.matches.getLast().timestampMs())
                .reversed());
        cursors.values().stream().filter(cursor -> !cursor.matches.isEmpty()).forEach(newest::add);
        while (missing > 0 && !newest.isEmpty()) {
            Cursor cursor = newest.remove();
            cursor.start = cursor.matches.removeLast().offset();
            missing--;
            if (needsWindow(cursor)) {
                return;
            } else if (!cursor.matches.isEmpty()) {
                newest.add(cursor);
            }
        }
    }

    /** Whether no earlier window had this record. */
    boolean isNew(ConsumerRecord<?, ?> record) {
        return record.offset() < cursorOf(record).readFrom;
    }

    /** Takes the next match of a window. */
    void add(ConsumerRecord<?, ?> record) {
        Cursor cursor = cursorOf(record);
        cursor.matches.addLast(new Match(record.offset(), record.timestamp()));
        if (cursor.matches.size() > maxKept) {
            cursor.from = cursor.matches.removeFirst().offset() + 1;
            cursor.windowSize = 2 * (record.offset() + 1 - cursor.from);
        }
    }

    private Cursor cursorOf(ConsumerRecord<?, ?> record) {
        return cursors.get(new TopicPartition(record.topic(), record.partition()));
    }

    /** The offset of the oldest chosen record, or else the end. */
    long start(TopicPartition partition) {
        return cursors.get(partition).start;
    }
}
