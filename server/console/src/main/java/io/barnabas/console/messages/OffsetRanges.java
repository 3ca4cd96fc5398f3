package io.barnabas.console.messages;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A range of offsets in each of some partitions. As a URL parameter, it has the partition, the first offset and the number of offsets:
 * {@code 0-1234-50.1-987-20}.
 *
 * @param ends the offset after the last one, for the same partitions as {@code starts}
 */
record OffsetRanges(Map<Integer, Long> starts, Map<Integer, Long> ends) {
    /** Has no ranges yet. */
    OffsetRanges() {
        this(new TreeMap<>(), new TreeMap<>());
    }

    /** @throws IllegalArgumentException if the text is neither empty nor from {@link #text} */
    static OffsetRanges parse(String text) {
        OffsetRanges ranges = new OffsetRanges();
        for (String range : text.isEmpty() ? new String[0] : text.split("[.]", -1)) {
            String[] numbers = range.split("-", -1);
            if (numbers.length != 3) {
                throw new IllegalArgumentException("No range: " + range);
            }
            long start = Long.parseLong(numbers[1]);
            if (!ranges.add(Integer.parseInt(numbers[0]), start, start + Long.parseLong(numbers[2]))) {
                throw new IllegalArgumentException("Empty range: " + range);
            }
        }
        return ranges;
    }

    /** Adds a range unless it is empty, and returns whether it did. */
    boolean add(int partition, long start, long end) {
        if (start < end) {
            starts.put(partition, start);
            ends.put(partition, end);
        }
        return start < end;
    }

    boolean isEmpty() {
        return starts.isEmpty();
    }

    /** The number of offsets in all ranges. */
    long size() {
        return starts.keySet().stream().mapToLong(this::size).sum();
    }

    private long size(int partition) {
        return ends.get(partition) - starts.get(partition);
    }

    String text() {
        return starts.keySet().stream()
                .map(partition -> partition + "-" + starts.get(partition) + "-" + size(partition))
                .collect(Collectors.joining("."));
    }
}
