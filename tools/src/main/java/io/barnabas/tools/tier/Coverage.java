package io.barnabas.tools.tier;

import io.barnabas.storage.tier.RemoteSegment;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The union of the offset ranges of some segments. */
final class Coverage {
    /** From the first offset of each unbroken run to the offset after it. */
    private final NavigableMap<Long, Long> runs = new TreeMap<>();

    Coverage(Stream<RemoteSegment> segments) {
        segments.sorted(Comparator.comparingLong(RemoteSegment::startOffset)).forEach(segment -> {
            boolean continues = !runs.isEmpty() && runs.lastEntry().getValue() >= segment.startOffset();
            runs.merge(continues ? runs.lastKey() : segment.startOffset(), segment.endOffset() + 1, Math::max);
        });
    }

    /** Returns the first offset from this one on that no segment has. */
    long nextMissing(long offset) {
        Map.Entry<Long, Long> run = runs.floorEntry(offset);
        return run == null ? offset : Math.max(offset, run.getValue());
    }

    /** Returns the first offset after a missing one that a segment has; the highest number if there is none. */
    long nextPresent(long missing) {
        Long start = runs.higherKey(missing);
        return start == null ? Long.MAX_VALUE : start;
    }

    /** Whether it has all offsets of the segment from the log start on. */
    boolean includes(RemoteSegment segment, long logStart) {
        return nextMissing(Math.max(segment.startOffset(), logStart)) > segment.endOffset();
    }
}
