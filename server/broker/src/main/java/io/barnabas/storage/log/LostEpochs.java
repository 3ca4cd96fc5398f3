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
 */
final class LostEpochs {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogLoader");

    private LostEpochs() {}

    /**
     * Reads the headers of all batches below the recovery point if the log has leader epochs but their file is empty.
     * The recovery reads the others.
     */
    static void restore(LogSegments segments, long recoveryPoint, LeaderEpochFileCache epochs, String ident)
            throws IOException {
        if (epochs.latestEpoch().isPresent()) {
            return;
        }
        List<EpochEntry> found = new ArrayList<>();
        for (LogSegment segment : segments.all()) {
            find(segment, recoveryPoint, found);
        }
        if (!found.isEmpty()) {
            // With one write: after a crash, a file with only some of them would not be restored again.
            epochs.restore(found);
            LOG.warn("{} The leader epochs were lost. Restored them from the log: {}", ident, found);
        }
    }

    /** Damaged data ends the search. Readers of the log will report it. */
    private static void find(LogSegment segment, long recoveryPoint, List<EpochEntry> found) throws IOException {
        FileBatchCursor batches = segment.batches(0);
        long next = segment.baseOffset();
        try {
            while (batches.next()) {
                RecordBatch header = batches.header();
                boolean follows = header.headerOffset() >= next && header.nextOffset() > header.headerOffset();
                // The old formats have no epochs.
                if (!follows || header.lastOffset() >= recoveryPoint || header.partitionLeaderEpoch() < 0) {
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
