package io.barnabas.feature.share.rules.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A value for each offset from a start on, without an end. Neighbours with equal values are stored once, so neither a large batch
 * nor a gap of a compacted topic takes more time or memory than one record.
 */
final class OffsetRuns<T> {
    record Run<T>(long from, long to, T value) {
        long length() {
            return to - from;
        }
    }

    /** The value of each run, by its first offset. Never empty. */
    private final TreeMap<Long, T> values = new TreeMap<>();

    OffsetRuns(long start, T value) {
        values.put(start, value);
    }

    long start() {
        return values.firstKey();
    }

    T first() {
        return values.firstEntry().getValue();
    }

    long startOfLastRun() {
        return values.lastKey();
    }

    /** Returns a copy of the runs in a range, cut to fit. Offsets below the start are left out. */
    List<Run<T>> between(long from, long to) {
        List<Run<T>> runs = new ArrayList<>();
        long offset = Math.max(from, start());
        if (offset < to) {
            T value = values.floorEntry(offset).getValue();
            for (Map.Entry<Long, T> next :
                    values.subMap(offset, false, to, false).entrySet()) {
                runs.add(new Run<>(offset, next.getKey(), value));
                offset = next.getKey();
                value = next.getValue();
            }
            runs.add(new Run<>(offset, to, value));
        }
        return runs;
    }

    /** Sets the value of a range that is not empty and not below the start. */
    void set(long from, long to, T value) {
        Map.Entry<Long, T> before = values.lowerEntry(from);
        T after = values.floorEntry(to).getValue();
        values.subMap(from, true, to, true).clear();
        if (before == null || !before.getValue().equals(value)) {
            values.put(from, value);
        }
        if (!after.equals(value)) {
            values.put(to, after);
        }
    }

    /** Moves the start to the first value that does not match. There must be one. */
    void dropWhile(Predicate<T> test) {
        while (test.test(first())) {
            values.pollFirstEntry();
        }
    }
}
