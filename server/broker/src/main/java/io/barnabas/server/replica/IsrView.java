package io.barnabas.server.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.partition.Follower;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Partition;
import io.barnabas.partition.PartitionState;
import io.barnabas.partition.Replica;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.storage.log.cleaner.TombstoneHolds;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * This broker's view of the ISRs, for the log cleaner. A leader knows its ISR. A follower has only the metadata, which stays as it is
 * while the controller cannot reach the broker. So it confirms that with ZooKeeper. Thread-safe.
 */
public final class IsrView implements TombstoneHolds.Replicas {
    private final int brokerId;
    private final ReplicaManager replicas;
    private final MetadataCache metadata;
    private final Function<TopicPartition, CompletableFuture<LeaderAndIsr>> store;
    private final BooleanSupplier isEnabled;

    /** The reads run one at a time, because all logs ask at once after a start. Each log waits for at most one. */
    @GuardedBy("this")
    private CompletableFuture<Boolean> lastRead = CompletableFuture.completedFuture(true);

    /**
     * @param store reads the newest state of a partition from ZooKeeper
     * @param isEnabled barnabas.log.cleaner.hold.enable. Without it, all replicas count as in sync
     */
    public IsrView(
            int brokerId,
            ReplicaManager replicas,
            MetadataCache metadata,
            Function<TopicPartition, CompletableFuture<LeaderAndIsr>> store,
            BooleanSupplier isEnabled) {
        this.brokerId = brokerId;
        this.replicas = replicas;
        this.metadata = metadata;
        this.store = store;
        this.isEnabled = isEnabled;
    }

    @Override
    public List<Integer> outOfSync(TopicPartition partition) {
        if (!isEnabled.getAsBoolean()) {
            return List.of();
        }
        Partition hosted = hosted(partition);
        PartitionState role = hosted == null ? null : hosted.state();
        if (role instanceof Leader leader) {
            return outOfSync(leader);
        }
        PartitionImage known = metadata.image().partition(partition);
        if (role instanceof Follower && known != null && known.leaderEpoch() == role.leaderEpoch()) {
            // Without a leader the ISR does not shrink, although its members may be down, or have lost records.
            return known.replicas().stream()
                    .filter(id -> !known.isr().contains(id) || (known.leader() < 0 && id != brokerId))
                    .toList();
        }
        boolean isStray = role == null && known != null && !known.replicas().contains(brokerId);
        return isStray ? List.of() : List.of(brokerId);
    }

    private static List<Integer> outOfSync(Leader leader) {
        return leader.followers().stream()
                .map(Replica::brokerId)
                .filter(id -> !leader.isInSync(id))
                .toList();
    }

    @Override
    public synchronized CompletableFuture<Boolean> confirmInSync(TopicPartition partition) {
        if (!isEnabled.getAsBoolean()) {
            return CompletableFuture.completedFuture(true);
        }
        Partition hosted = hosted(partition);
        if (hosted != null && hosted.state() instanceof Leader leader) {
            // With min.insync.replicas=1, a follower that has lost records in a power cut can stay in the ISR.
            long committed = hosted.log().highWatermark();
            return CompletableFuture.completedFuture(outOfSync(leader).isEmpty()
                    && leader.followers().stream()
                            .allMatch(follower -> follower.progress().logEndOffset() >= committed));
        }
        lastRead = lastRead.thenCompose(previous -> store.apply(partition)).handle((stored, failure) -> {
            // A new replica raises the leader epoch, so the metadata of the same epoch names all replicas.
            PartitionImage known = metadata.image().partition(partition);
            return failure == null
                    && stored.hasLeader()
                    && known != null
                    && known.leaderEpoch() == stored.leaderEpoch()
                    && stored.isr().containsAll(known.replicas());
        });
        return lastRead;
    }

    /** Null if the broker has no role, or one that may be outdated. */
    private @Nullable Partition hosted(TopicPartition name) {
        try {
            Partition partition = replicas.partition(name.topic(), name.partition());
            return partition.isFenced() ? null : partition;
        } catch (ApiException notHosted) {
            return null;
        }
    }
}
