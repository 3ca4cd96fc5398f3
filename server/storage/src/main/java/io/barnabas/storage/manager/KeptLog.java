package io.barnabas.storage.manager;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.StrayDir;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpointFile;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import io.barnabas.storage.log.epoch.LeaderEpochFileCache;
import java.io.IOException;
import java.util.Optional;

/** A stray directory with a {@link ReplacedLog} whose new copy has not reached its end. It stands for the replica in elections. */
public record KeptLog(TopicPartition partition, StrayDir stray, ReplacedLog note) {
    /** Reads the kept log in a stray directory. Returns empty if the directory is no such log for this copy. */
    static Optional<KeptLog> read(StrayDir stray, UnifiedLog copy) throws IOException {
        return ReplacedLog.read(stray.path(), copy.topicId().orElse(Uuid.ZERO_UUID))
                .filter(note -> note.endOffset() >= copy.repair().incompleteBelow())
                .map(note -> new KeptLog(copy.topicPartition(), stray, note));
    }

    public EpochEndOffset end() {
        return new EpochEndOffset(note.lastEpoch(), note.endOffset());
    }

    /** Whether the copy ends with another record than this log has there. A follower would have truncated the rest of this log then. */
    boolean divergesFrom(UnifiedLog copy) throws IOException {
        long last = copy.logEndOffset() - 1;
        int epochOfCopy = copy.epochForOffset(last);
        return last >= copy.logStartOffset()
                && new LeaderEpochFileCache(partition, new LeaderEpochCheckpointFile(stray.path()))
                                .epochForOffset(last)
                                .orElse(epochOfCopy)
                        != epochOfCopy;
    }
}
