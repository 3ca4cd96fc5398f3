package io.barnabas.feature.audit;

import io.barnabas.server.handler.Auditor.Subject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The summaries of the changes that go to {@code overflow.log}, where a flood can rotate them away. Each user, operation, resource and
 * result gets a line for its first change at once, and one for all others with {@link #flush}. Not thread-safe.
 *
 * <p>A summary has no details, so that large ones cannot use up the space.
 */
final class Summaries {
    /** The resource of the changes for which no space is left. */
    private static final String FURTHER = "*";

    /** Limits the heap, and is far more than one flood can take. */
    private static final int MAX_SUMMARIES = 20_000;

    private static final int MAX_BYTES_PER_FLOOD = 256 * 1024;

    /** The changes after the first one. */
    private record Later(long count, long lastMs) {}

    private final AuditFile file;
    private final long bytesPerFlood;
    private final Map<Entry, Later> summaries = new LinkedHashMap<>();
    private final Map<String, Long> usedBytes = new HashMap<>();

    /** @param bytesPerFlood limits the first lines of one quota and result */
    Summaries(AuditFile file, long bytesPerFlood) {
        this.file = file;
        this.bytesPerFlood = Math.min(bytesPerFlood, MAX_BYTES_PER_FLOOD);
    }

    /** @param quota the name of the quota that the change has exceeded */
    void add(String quota, Entry change, long timeMs, long count) {
        // A request without a response can name any resource, also one that its user may not change.
        String flood = change.result() + " " + quota;
        boolean isFull = summaries.size() >= MAX_SUMMARIES;
        Entry summary = summaryOf(change, change.subject().resource());
        if (!summaries.containsKey(summary) && (isFull || usedBytes.getOrDefault(flood, 0L) >= bytesPerFlood)) {
            summary = summaryOf(change, FURTHER);
        }
        Later later = summaries.get(summary);
        if (later != null) {
            summaries.put(summary, new Later(later.count() + count, Math.max(later.lastMs(), timeMs)));
        } else if (summaries.size() < 2 * MAX_SUMMARIES) {
            summaries.put(summary, new Later(0, timeMs));
            usedBytes.merge(flood, (long) file.add(summary, timeMs, count), Long::sum);
        }
    }

    /** Writes the counts, and forgets everything. */
    void flush() {
        summaries.forEach((summary, later) -> {
            if (later.count() > 0) {
                file.add(summary, later.lastMs(), later.count());
            }
        });
        summaries.clear();
        usedBytes.clear();
    }

    private static Entry summaryOf(Entry change, String resource) {
        Subject subject =
                new Subject(change.subject().operation(), change.subject().resourceType(), resource);
        return new Entry(
                Entry.SUMMARY, new Actor(change.actor().user(), null, null, null), subject, change.result(), Map.of());
    }
}
