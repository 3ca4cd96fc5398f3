package io.barnabas.server.replica;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.LeaderAndIsrState;
import io.barnabas.storage.log.LogRepair;
import io.barnabas.storage.log.PartitionLog;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.LongSupplier;

/**
 * Decides which roles a replica takes whose log lacks segments. It refuses to be in sync beside another replica, as on a failed disk,
 * so any controller removes it from the ISR. Outside the ISR it sets its log aside and copies the leader's. As the last in-sync
 * replica it leads with what it has. Used on the thread that applies the controller's requests.
 */
final class DamagedReplicas {
    /** The time in which a replica that has the records can join the ISR, before it would learn a higher log start offset. */
    static final long GRACE_MS = 10_000;

    private final int brokerId;
    private final PartitionLogs logs;
    private final ReplicaFetchers fetchers;
    private final LongSupplier nowMs;
    private final Map<LogRepair, Long> aloneSinceMs = new WeakHashMap<>();

    DamagedReplicas(int brokerId, PartitionLogs logs, ReplicaFetchers fetchers, LongSupplier nowMs) {
        this.brokerId = brokerId;
        this.logs = logs;
        this.fetchers = fetchers;
        this.nowMs = nowMs;
    }

    /**
     * Returns the log for a role: the given one, or an empty one in its place.
     *
     * @throws ApiException KAFKA_STORAGE_ERROR if the replica must not take the role
     */
    PartitionLog logFor(HostedPartition hosted, Uuid topicId, LeaderAndIsrState role, PartitionLog log) {
        TopicPartition tp = hosted.partition().topicPartition();
        LogRepair repair = logs.repair(tp).orElse(null);
        if (repair == null
                || role.leaderId() < 0
                || hosted.partition().state().isNewerThan(role.leaderEpoch(), role.partitionEpoch())) {
            return log;
        }
        if (repair.isIncomplete() && role.leaderId() == brokerId) {
            throw refusal("Its log is being copied anew and is incomplete, so another replica has to lead.");
        }
        if (!repair.hasGaps()) {
            return log;
        }
        if (!role.isr().contains(brokerId)) {
            return replace(hosted, topicId, role, log);
        }
        if (role.isr().size() > 1) {
            aloneSinceMs.remove(repair);
            throw refusal("Its log lacks segments, so it leaves the ISR and is copied anew.");
        }
        long now = nowMs.getAsLong();
        if (role.replicas().size() == 1 || now - aloneSinceMs.computeIfAbsent(repair, key -> now) >= GRACE_MS) {
            repair.skipMissingStart();
        }
        return log;
    }

    private PartitionLog replace(HostedPartition hosted, Uuid topicId, LeaderAndIsrState role, PartitionLog damaged) {
        TopicPartition tp = hosted.partition().topicPartition();
        fetchers.unfollow(tp);
        hosted.owner().executeAndWait(() -> {
            hosted.partition().makeOffline(false);
            hosted.tellRole();
        });
        logs.setAside(tp, "It lacks segments, and is copied anew from broker " + role.leaderId() + ".");
        PartitionLog empty = logs.getOrCreate(tp, topicId, true);
        // The controller may count this replica as eligible, or be adding it to the ISR, because of the old log.
        logs.repair(tp).ifPresent(repair -> repair.markIncomplete(damaged.logEndOffset()));
        return empty;
    }

    private static ApiException refusal(String reason) {
        return new ApiException(Errors.KAFKA_STORAGE_ERROR, reason + " See \"Missing files\" in docs/storage.md");
    }
}
