package io.barnabas.storage.manager;

import io.barnabas.common.TopicPartition;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state of a log directory when the broker started.
 *
 * @param path absolute
 * @param mayHaveLost whether it was not shut down cleanly, is new, or lacks logs or records that it had then
 * @param brokerEpoch the epoch of the broker that shut it down cleanly; -1 if that is unknown
 * @param intact the partitions that it has, if it was shut down cleanly, except those in which the load has found a loss
 * @param found the partitions that it has; null if it is offline
 * @param run the id of this process's use of the directory; null if a kill cannot be told from a power cut here
 * @param killedRun the id of the last use, if it ended with a kill and the page cache has survived; otherwise null
 */
public record LogDirAtStart(
        String path,
        boolean mayHaveLost,
        long brokerEpoch,
        Set<TopicPartition> intact,
        @Nullable Set<TopicPartition> found,
        @Nullable String run,
        @Nullable String killedRun) {
    /** Creates the state of a directory in which a kill cannot be told from a power cut. */
    public LogDirAtStart(
            String path,
            boolean mayHaveLost,
            long brokerEpoch,
            Set<TopicPartition> intact,
            @Nullable Set<TopicPartition> found) {
        this(path, mayHaveLost, brokerEpoch, intact, found, null, null);
    }
}
