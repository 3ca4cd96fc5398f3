package io.barnabas.server.replica.roles;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrPartitionState;
import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Offline;
import io.barnabas.partition.PartitionState;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.hosted.PartitionRegistry;
import io.barnabas.server.replica.logs.PartitionLogs;
import io.barnabas.storage.log.DiskState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what happens to roles and stops of replicas whose disks are stalled. They wait until the disk responds. A replica whose role is
 * outdated meanwhile is fenced, unless it stays the leader.
 *
 * <p>On a hanging disk, a replica refuses to lead beside another in-sync replica. That is the response of a failed disk, so any controller
 * elects the other one. Followers and last in-sync replicas refuse only if their logs have failed. So a partition keeps a leader even if the disks of all its replicas
 * hang, and needs no election when they resume.
 *
 * <p>Used on the thread that applies the controller's requests, and by the postponements of {@link DiskSteps}.
 */
public final class StalledReplicas {
    private static final Logger LOG = LoggerFactory.getLogger("state.change.logger");

    private final int brokerId;
    private final PartitionRegistry partitions;
    private final PartitionLogs logs;
    private final WaitingRoles waiting;
    private final DiskSteps steps;
    private final ReplicaFetchers fetchers;
    /** The postponed stops, and whether they delete the log. A waiting role is always newer. */
    private final Map<TopicPartition, Boolean> stops = new HashMap<>();
    /** The replicas that have refused their roles, until the controller stops them for that. */
    private final Set<TopicPartition> refused = new HashSet<>();
    /** The replicas of which the controller has got an error. */
    private final Set<TopicPartition> reported = new HashSet<>();

    StalledReplicas(
            int brokerId,
            PartitionRegistry partitions,
            PartitionLogs logs,
            WaitingRoles waiting,
            DiskSteps steps,
            ReplicaFetchers fetchers) {
        this.brokerId = brokerId;
        this.partitions = partitions;
        this.logs = logs;
        this.waiting = waiting;
        this.steps = steps;
        this.fetchers = fetchers;
    }

    /** Keeps a role for later, or refuses it. Returns the error for the controller. */
    Errors postponeRole(TopicPartition tp, WaitingRoles.Role role) {
        HostedPartition hosted = partitions.get(tp);
        if (hosted != null && hosted.logFailure() != null) {
            // It has no log to wait for, so the controller must not count on it.
            return refuse(tp);
        }
        PartitionState now =
                hosted == null ? Offline.UNKNOWN : hosted.partition().state();
        LeaderAndIsrPartitionState next = role.state();
        if (next.leader() == brokerId && logs.diskState(tp) == DiskState.HANGING && hasSuccessor(now, next)) {
            LOG.warn("[Broker id={}] Partition {} needs another leader, because its log directory hangs", brokerId, tp);
            return refuse(tp);
        }
        // No other replica has led meanwhile. The controller raises the epoch when it removes a follower, for example.
        boolean staysLeader =
                now instanceof Leader && next.leader() == brokerId && next.leaderEpoch() == now.leaderEpoch() + 1;
        if (next.leaderEpoch() != now.leaderEpoch() && !staysLeader) {
            suspend(tp);
        }
        waiting.put(tp, role);
        return Errors.NONE;
    }

    private Errors refuse(TopicPartition tp) {
        suspend(tp);
        waiting.take(tp);
        refused.add(tp);
        return report(tp);
    }

    /** Whether another replica is in sync, also after a change of the ISR that the controller's request does not have yet. */
    private static boolean hasSuccessor(PartitionState now, LeaderAndIsrPartitionState next) {
        if (now instanceof Leader leader && leader.partitionEpoch() >= next.partitionEpoch()) {
            return leader.isr().size() > 1
                    && (leader.pending() == null || leader.pending().isr().size() > 1);
        }
        return next.isr().size() > 1;
    }

    /** Keeps a stop for later. Returns the error for the controller, which must not forget a log that is still there. */
    Errors postponeStop(TopicPartition tp, boolean delete) {
        suspend(tp);
        waiting.take(tp);
        stops.merge(tp, delete, Boolean::logicalOr);
        return delete ? report(tp) : Errors.NONE;
    }

    /** Returns the error of a stalled disk, and notes that the controller must be notified when it responds. */
    Errors report(TopicPartition tp) {
        reported.add(tp);
        return Errors.KAFKA_STORAGE_ERROR;
    }

    /**
     * Notes a StopReplica. If it follows from a refusal, it may have been sent after the role that the recovered disk has requested. That
     * role is needed again.
     */
    void onStop(TopicPartition tp) {
        if (refused.remove(tp)) {
            reported.add(tp);
        }
    }

    /** Takes the postponed stop of a partition. The result says whether it deletes the log. */
    public Optional<Boolean> takeStop(TopicPartition tp) {
        return Optional.ofNullable(stops.remove(tp));
    }

    /** Notifies the controller if a replica whose error it has got can be used again. */
    public void reportResumed() {
        if (reported.removeIf(tp -> !steps.isPostponed(tp) && !logs.isDeletionDelayed(tp))) {
            logs.requestRoles();
        }
    }

    /** Makes a replica refuse clients, and stop fetching. */
    public void suspend(TopicPartition tp) {
        HostedPartition hosted = partitions.get(tp);
        if (hosted != null) {
            hosted.fenceAndNotify();
            fetchers.unfollow(tp);
        }
    }
}
