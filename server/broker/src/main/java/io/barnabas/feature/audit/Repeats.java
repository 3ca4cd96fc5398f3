package io.barnabas.feature.audit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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
        /** @param timeMs the time of the last of the {@code count} events */
        void accept(Entry entry, long timeMs, long count);
    }

    /** The events of one key since its last entry. */
    private static final class Repeat {
        private final String key;
        private final Map<String, Long> offsets = new TreeMap<>();
        private @Nullable Entry last;
        private long timeMs;
        private long count;

        Repeat(String key) {
            this.key = key;
        }
    }

    private final Sink sink;

    @GuardedBy("this")
    private final Map<String, Repeat> byScope = new LinkedHashMap<>();

    @GuardedBy("this")
    private long bytes;

    Repeats(Sink sink) {
        this.sink = sink;
    }

    /**
     * Passes on an event, or counts it.
     *
     * @param resource keeps the events that share it in order, so only consecutive ones are folded; null if the order does not matter
     * @param offsets the event's offsets by partition. The entry that is passed on has the latest offset of each
     *     partition as its details
     */
    synchronized void add(Entry entry, @Nullable String resource, Map<String, Long> offsets, long timeMs) {
        String key = entry.key();
        String scope = Objects.requireNonNullElse(resource, key);
        Repeat previous = byScope.get(scope);
        if (previous != null && !previous.key.equals(key)) {
            passOn(previous);
            byScope.remove(scope);
            bytes -= bytesOf(previous.key);
        }
        Repeat repeat = byScope.get(scope);
        if (repeat == null) {
            if (reserve(bytesOf(key))) {
                byScope.put(scope, new Repeat(key));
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
        byScope.values().removeIf(repeat -> repeat.count == 0);
        bytes = byScope.values().stream().mapToLong(each -> bytesOf(each.key)).sum();
        byScope.values().forEach(this::passOn);
        byScope.replaceAll((scope, repeat) -> new Repeat(repeat.key));
    }

    private void passOn(Repeat repeat) {
        if (repeat.last != null) {
            sink.accept(withOffsets(repeat.last, repeat.offsets), repeat.timeMs, repeat.count);
        }
    }

    @GuardedBy("this")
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
