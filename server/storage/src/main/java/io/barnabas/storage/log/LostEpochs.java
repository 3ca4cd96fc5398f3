package io.barnabas.storage.log;

import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.epoch.LeaderEpochFileCache;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.LogSegments;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the leader epochs of a log in its batches. The checkpoint file is replaced without an fsync, so that elections are
 * quick. XFS may leave it empty after a power cut, even if the broker was stopped before.
 *
 * <p>The file also forgets the oldest epochs at once when the log start moves, and a crash can take that move back. Without those
 * epochs, a leader would not see that a follower's log diverges there.
 */
final class LostEpochs {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogLoader");

    private LostEpochs() {}

    /**
     * Reads the headers of the batches that the file does not cover. If it is empty, those are all below the recovery point; the
     * recovery reads the others.
     */
    static void restore(
            LogSegments segments, long logStartOffset, long recoveryPoint, LeaderEpochFileCache epochs, String ident)
            throws IOException {
        List<EpochEntry> known = epochs.epochEntries();
        long end = known.isEmpty() ? recoveryPoint : known.get(0).startOffset();
        if (!known.isEmpty() && end <= logStartOffset) {
            return;
        }
        List<EpochEntry> found = new ArrayList<>();
        for (LogSegment segment : segments.all()) {
            if (segment.baseOffset() < end) {
                find(segment, end, found);
            }
        }
        found.removeIf(entry -> !known.isEmpty() && entry.epoch() > known.get(0).epoch());
        if (!found.isEmpty()) {
            int last = found.get(found.size() - 1).epoch();
            known.stream().filter(entry -> entry.epoch() > last).forEach(found::add);
            // An epoch below the log start would contradict the checkpoint at the next start.
            LeaderEpochFileCache.raiseStart(found, logStartOffset);
            // With one write: after a crash, a file with only some of them would not be restored again.
            epochs.restore(found);
            LOG.warn("{} The leader epochs below offset {} were lost. Restored them from the log", ident, end);
        }
    }

    /**
     * Collects the starts of the segment's leader epochs below {@code end}. Damaged data ends the search. Readers of the log will report
     * it.
     */
    private static void find(LogSegment segment, long end, List<EpochEntry> found) throws IOException {
        FileBatchCursor batches = segment.batches(0);
        long next = segment.baseOffset();
        try {
            while (batches.next()) {
                RecordBatch header = batches.header();
                boolean follows = header.headerOffset() >= next && header.nextOffset() > header.headerOffset();
                // The old formats have no epochs.
                if (!follows || header.headerOffset() >= end || header.partitionLeaderEpoch() < 0) {
                    return;
                }
                if (found.isEmpty()
                        || header.partitionLeaderEpoch()
                                > found.get(found.size() - 1).epoch()) {
                    found.add(new EpochEntry(header.partitionLeaderEpoch(), header.baseOffset()));
                }
                next = header.nextOffset();
            }
        } catch (CorruptRecordException e) {
            LOG.debug("The search for leader epochs in {} ends", segment, e);
        }
    }
}
