package io.barnabas.metadata;

import io.barnabas.common.TopicPartition;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The mark of a broker that has started and may have lost records. The mark stays in the store until a controller has acted on it.
 *
 * @param name the name of the mark's znode
 * @param brokerEpoch the epoch of the registration that the mark came with
 * @param lastMinIsr min.insync.replicas in the server.properties of the previous process. A new machine may lack it
 * @param intact the replicas that it does not concern. The broker cannot list the others, because their disk may be gone
 * @param found the other replicas whose logs it has found; null stands for all: a log directory is offline and may have any, or they are
 *     too many to list
 * @param killed whether the last process was only killed, so that the logs that were found are expected to have all their records
 */
public record UncleanStart(
        String name,
        int brokerId,
        long brokerEpoch,
        int lastMinIsr,
        Set<TopicPartition> intact,
        @Nullable Set<TopicPartition> found,
        boolean killed) {
    /** The name of the mark that ZooKeeper was restored from a backup. It concerns the replicas of all brokers. */
    public static final String RESTORE = "restore";

    /** Creates the mark of a start that may follow a power cut. */
    public UncleanStart(
            String name,
            int brokerId,
            long brokerEpoch,
            int lastMinIsr,
            Set<TopicPartition> intact,
            @Nullable Set<TopicPartition> found) {
        this(name, brokerId, brokerEpoch, lastMinIsr, intact, found, false);
    }

    public boolean isRestore() {
        return name.equals(RESTORE);
    }

    /** Whether a replica that is not intact begins empty, or with an old copy of its log. */
    public boolean lacksLog(TopicPartition partition) {
        return found != null && !found.contains(partition);
    }
}
