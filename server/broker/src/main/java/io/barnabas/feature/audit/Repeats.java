package io.barnabas.feature.audit;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Folds repeated events. The first one is passed on at once. Its repetitions are counted, and become one entry with each {@link #flush}.
 * Without memory left, further events are passed on singly. Thread-safe.
 */
final class Repeats {
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    // Upper estimates of the heap.
    private static final int ENTRY_BYTES = 1_024;
    private static final int BYTES_PER_KEY_CHAR = 8;
    private static final int OFFSET_BYTES = 128;

    /** Takes the folded entries. */
    @FunctionalInterface
    interface Sink {
        /** @param timeMs of the last of the {@code count} events */
        void accept(Entry entry, long timeMs, long count);
    }

    /** The events of one key since its last entry. */
    private static final class Repeat {
        private final Map<String, Long> offsets = new TreeMap<>();
        private @Nullable Entry last;
        private long timeMs;
        private long count;
    }

    private final Sink sink;
    private final Map<String, Repeat> byKey = new LinkedHashMap<>();
    private long bytes;

    Repeats(Sink sink) {
        this.sink = sink;
    }

    /** @param offsets by partition. The entry that is passed on has the latest offset of each partition as its details */
    synchronized void add(Entry entry, Map<String, Long> offsets, long timeMs) {
        String key = entry.key();
        Repeat repeat = byKey.get(key);
        if (repeat == null) {
            if (reserve(bytesOf(key))) {
                byKey.put(key, new Repeat());
            }
        } else if (reserve(offsets.keySet().stream()
                .filter(partition -> !repeat.offsets.containsKey(partition))
                .mapToLong(partition -> OFFSET_BYTES + 2L * partition.length())
                .sum())) {
            repeat.offsets.putAll(offsets);
            repeat.last = entry;
            repeat.timeMs = timeMs;
            repeat.count++;
            return;
        }
        sink.accept(withOffsets(entry, offsets), timeMs, 1);
    }

    /** Passes on the counted repetitions, and forgets the events that had none. */
    synchronized void flush() {
        byKey.values().removeIf(repeat -> repeat.count == 0);
        bytes = byKey.keySet().stream().mapToLong(Repeats::bytesOf).sum();
        byKey.replaceAll((key, repeat) -> {
            sink.accept(withOffsets(Objects.requireNonNull(repeat.last), repeat.offsets), repeat.timeMs, repeat.count);
            return new Repeat();
        });
    }

    private boolean reserve(long more) {
        boolean fits = bytes + more <= MAX_BYTES;
        bytes += fits ? more : 0;
        return fits;
    }

    private static long bytesOf(String key) {
        return ENTRY_BYTES + (long) BYTES_PER_KEY_CHAR * key.length();
    }

    private static Entry withOffsets(Entry entry, Map<String, Long> offsets) {
        return offsets.isEmpty()
                ? entry
                : new Entry(entry.type(), entry.actor(), entry.subject(), entry.result(), Map.of("offsets", offsets));
    }
}
