package io.barnabas.feature.tier.rules;

import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.function.Predicate;

/**
 * A log and the remote segments of its partition at one moment.
 *
 * @param isEnabled whether the topic's settings ask for tiered storage
 * @param wasTiered whether the log itself knows that it has left records to the tier
 * @param truncations how often the log had been truncated before its epochs were read
 */
public record TierView(
        Lineage lineage,
        long localStartOffset,
        boolean isEnabled,
        boolean wasTiered,
        int truncations,
        PartitionSegments segments) {
    public long logStartOffset() {
        return lineage.logStartOffset();
    }

    /** Whether some of the log's records are only in the tier. */
    public boolean hasRemoteRecords() {
        return logStartOffset() < localStartOffset;
    }

    /** Whether the log's leader epochs begin above its start, so that it cannot find its oldest remote segments. */
    public boolean lacksEpochs() {
        return hasRemoteRecords()
                && (lineage.epochs().isEmpty() || lineage.epochs().get(0).startOffset() > logStartOffset());
    }

    /** The first local offset that is not copied, if only these segments count. */
    public long copiedEnd(Predicate<RemoteSegment> counts) {
        return lineage.copiedEnd(segments, localStartOffset, counts);
    }

    /**
     * Returns the latest timestamp that the log's record at an offset can have, if its remote segments are copies of it. The time of a copy
     * counts too, because compaction may have removed the record on the broker that made it.
     */
    public long timestampLimit(long offset) {
        return segments.finishedAt(offset).stream()
                .filter(lineage::contains)
                .mapToLong(each -> Math.max(each.maxTimestampMs(), each.eventTimestampMs()))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the first offset from this one on that the log can read, locally or from the tier. */
    public long nextReadable(long offset) {
        for (RemoteSegment segment : segments.all()) {
            if (segment.endOffset() >= offset && segment.state() == State.COPY_FINISHED && lineage.contains(segment)) {
                return Math.max(offset, Math.min(segment.startOffset(), localStartOffset));
            }
        }
        return Math.max(offset, localStartOffset);
    }
}
