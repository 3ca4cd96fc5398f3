package io.barnabas.feature.group.rules;

import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.coordinator.common.CoordinatorTimer;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;

/** Timers that the test fires. */
public final class ManualTimer implements CoordinatorTimer {
    record Entry(String key, long dueMs, long sequence, LongFunction<CoordinatorResult> event) {}

    public final Map<String, Entry> entries = new TreeMap<>();
    public long nowMs = 1_000_000L;
    private final NavigableSet<Entry> byDueTime =
            new TreeSet<>(Comparator.comparingLong(Entry::dueMs).thenComparingLong(Entry::sequence));
    private long sequence;

    @Override
    public void schedule(String key, long delayMs, LongFunction<CoordinatorResult> event) {
        cancel(key);
        Entry entry = new Entry(key, nowMs + delayMs, sequence++, event);
        entries.put(key, entry);
        byDueTime.add(entry);
    }

    @Override
    public void cancel(String key) {
        Optional.ofNullable(entries.remove(key)).ifPresent(byDueTime::remove);
    }

    /** Takes the timer that is due first, up to that time. */
    Optional<Entry> takeDue(long untilMs) {
        Optional<Entry> first = byDueTime.stream().findFirst().filter(entry -> entry.dueMs <= untilMs);
        first.ifPresent(entry -> {
            cancel(entry.key);
            nowMs = Math.max(nowMs, entry.dueMs);
        });
        return first;
    }
}
