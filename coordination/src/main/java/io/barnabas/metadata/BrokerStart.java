package io.barnabas.metadata;

import io.barnabas.common.TopicPartition;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The data that a Barnabas broker publishes together with its registration.
 *
 * @param minIsr min.insync.replicas in its server.properties
 * @param logDirs all of them, offline ones included
 * @param features the names of the cluster features that it can serve
 */
public record BrokerStart(int minIsr, List<LogDir> logDirs, List<String> features) {
    /**
     * A log directory as the broker has found it at its start.
     *
     * @param path absolute
     * @param mayHaveLost whether it may have lost records or whole logs
     * @param brokerEpoch the epoch of the broker that shut it down cleanly; -1 if that is unknown
     * @param intact the partitions whose logs are as that broker has left them
     * @param found all partitions that have a log there; null if it is offline
     * @param run the id of this process's use of the directory; null if a kill cannot be told from a power cut there
     * @param killedRun the id of the last use, if it ended with a kill and the page cache has survived; otherwise null
     */
    public record LogDir(
            String path,
            boolean mayHaveLost,
            long brokerEpoch,
            Set<TopicPartition> intact,
            @Nullable Set<TopicPartition> found,
            @Nullable String run,
            @Nullable String killedRun) {
        /** Creates a directory in which a kill cannot be told from a power cut. */
        public LogDir(
                String path,
                boolean mayHaveLost,
                long brokerEpoch,
                Set<TopicPartition> intact,
                @Nullable Set<TopicPartition> found) {
            this(path, mayHaveLost, brokerEpoch, intact, found, null, null);
        }
    }

    public List<String> paths() {
        return logDirs.stream().map(LogDir::path).toList();
    }
}
