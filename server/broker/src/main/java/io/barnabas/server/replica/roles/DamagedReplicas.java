package io.barnabas.server.replica.roles;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.LeaderAndIsrState;
import io.barnabas.partition.Partition;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.logs.PartitionLogs;
import io.barnabas.storage.log.LogRepair;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.manager.KeptLog;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which roles a replica takes whose log lacks segments. It refuses to be in sync beside a whole replica, as on a failed disk,
 * so any controller removes it from the ISR. Outside the ISR it sets its log aside and copies a whole leader's. Otherwise it leads or
 * follows with what it has, so that writes go on.
 *
 * <p>A log that lacks only its oldest segments follows as it is. They were probably removed to free the disk, which a second copy would
 * fill. It keeps its gap, because as a leader with a higher log start offset it would make the others delete those records.
 *
 * <p>A log that a coordinator has found corrupt also follows as it is. No load has proved yet that the other copies are better.
 *
 * <p>A leader whose disk is full refuses its role in the same way, but only beside a whole in-sync replica that has room. It then follows.
 *
 * <p>A log that is older than an erasure is copied anew too, but is withheld where a damaged one would be served. As the only in-sync
 * replica it keeps the lead, so that no shorter log is elected. Until its new copy is complete, elections see the end of the old log,
 * which is put back if it wins. A log that was loaded during an erasure is withheld in the same way until it has been rewritten, but is
 * not copied anew. Thread-safe for different partitions.
 */
public final class DamagedReplicas {
    /** The time in which a replica that has the records can join the ISR, before it would learn a higher log start offset. */
    static final long GRACE_MS = 10_000;

    /** The same time for a replica that is stopped, or that has the records and catches up. It covers the restart of a machine. */
    static final long RETURN_MS = 15 * 60_000;

    /** The time in which a follower notices a full disk and tells its leader. Replicas on a shared volume become full together. */
    private static final long FULL_REPORT_MS = 3_000;

    private final int brokerId;
    private final PartitionLogs logs;
    private final ReplicaFetchers fetchers;
    private final LongSupplier nowMs;
    private final Map<LogRepair, Long> aloneSinceMs = Collections.synchronizedMap(new WeakHashMap<>());
    private final Map<LogRepair, QueryResults> surveys = Collections.synchronizedMap(new WeakHashMap<>());

    /** The ends of logs that were set aside, until the new log has its mark. A full disk can delay that. */
    private final Map<Replica, Long> unmarked = new ConcurrentHashMap<>();

    private volatile @Nullable Others others;

    /** Queries the replica on another broker. The futures fail without a response. */
    interface Others {
        CompletableFuture<Boolean> isWhole(int broker, TopicPartition tp);

        CompletableFuture<Boolean> isProvedWhole(int broker, TopicPartition tp);

        CompletableFuture<Boolean> hasOffset(int broker, TopicPartition tp, long offset);
    }

    private record Replica(Uuid topicId, TopicPartition partition) {}

    private enum Response {
        NONE,
        WHOLE,
        /** It is damaged too, or outside the ISR, but a higher log start offset would delete records that it has. */
        STARTS_EARLIER,
        /** It has the offsets of this log's gap, but another gap of its own. The operator gets time to combine the segments. */
        OTHER_GAP,
        DAMAGED
    }

    /** The results of the queries, by broker. They count for {@link #GRACE_MS}. */
    private record QueryResults(long requestedMs, Map<Integer, Response> responses) {
        Response of(int broker) {
            return responses.getOrDefault(broker, Response.NONE);
        }
    }

    public DamagedReplicas(int brokerId, PartitionLogs logs, ReplicaFetchers fetchers, LongSupplier nowMs) {
        this.brokerId = brokerId;
        this.logs = logs;
        this.fetchers = fetchers;
        this.nowMs = nowMs;
    }

    /** Sets the access to the other replicas. Call before the first role. */
    public void setOthers(Others replicas) {
        others = replicas;
    }

    /**
     * Returns the log for a role: the given one, or an empty or a kept one in its place.
     *
     * @throws ApiException KAFKA_STORAGE_ERROR if the replica must not take the role
     */
    PartitionLog logFor(HostedPartition hosted, Uuid topicId, LeaderAndIsrState role, PartitionLog log) {
        TopicPartition tp = hosted.partition().topicPartition();
        hosted.setWholeQuery(broker -> requireNonNull(others).isProvedWhole(broker, tp));
        LogRepair repair = logs.repair(tp).orElse(null);
        if (repair != null) {
            markIfReplaced(tp, topicId, repair);
            logs.withholdIfOutdated(tp);
        }
        if (repair == null || hosted.partition().state().isNewerThan(role.leaderEpoch(), role.partitionEpoch())) {
            return log;
        }
        boolean leadsAlone = role.leaderId() == brokerId && role.isr().size() == 1;
        Optional<KeptLog> kept = role.leaderId() < 0 || leadsAlone ? logs.kept(tp) : Optional.empty();
        hosted.partition().setKeptEnd(kept.map(KeptLog::end).orElse(null));
        if (leadsAlone && kept.isPresent()) {
            stopServing(hosted);
            logs.putBack(kept.get());
            return logFor(hosted, topicId, role, logs.getOrCreate(tp, topicId, false));
        }
        return role.leaderId() < 0 ? log : logUnderLeader(hosted, topicId, role, log, repair);
    }

    private PartitionLog logUnderLeader(
            HostedPartition hosted, Uuid topicId, LeaderAndIsrState role, PartitionLog log, LogRepair repair) {
        TopicPartition tp = hosted.partition().topicPartition();
        if (repair.isIncomplete() && role.leaderId() == brokerId) {
            throw refusal("Its log is being copied anew and is incomplete, so another replica has to lead.");
        }
        if (!repair.hasGaps() && !repair.isWithheld() && !repair.isCorrupt()) {
            throwIfFullBesideSuccessor(hosted.partition(), role, repair);
            return log;
        }
        boolean leads = role.leaderId() == brokerId;
        if (!leads && !repair.isWithheld() && (!repair.hasGaps() || repair.lacksOnlyStart())) {
            // After an election, a new survey makes the broker request its role at once. An old one would not.
            surveys.remove(repair);
            aloneSinceMs.remove(repair);
            return log;
        }
        long now = nowMs.getAsLong();
        QueryResults known = recentResults(repair);
        List<Response> inSync =
                role.isr().stream().filter(id -> id != brokerId).map(known::of).toList();
        if (!role.isr().contains(brokerId)) {
            if (repair.isWithheld() && !repair.isOutdated()) {
                // It follows when it has been rewritten.
                return log;
            }
            if (known.of(role.leaderId()) == Response.WHOLE) {
                return replace(
                        hosted,
                        topicId,
                        role,
                        log,
                        repair.isWithheld() ? "It is older than an erasure" : "It lacks segments");
            }
        } else if (inSync.contains(Response.WHOLE) || (leads && inSync.contains(Response.STARTS_EARLIER))) {
            aloneSinceMs.remove(repair);
            throw refusalToBeInSync(repair);
        }
        if (leads && !repair.isWithheld()) {
            long waitedMs = now - aloneSinceMs.computeIfAbsent(repair, key -> now);
            boolean allLackIt = role.replicas().stream()
                    .filter(id -> id != brokerId)
                    .map(known::of)
                    .allMatch(Response.DAMAGED::equals);
            long limitMs = allLackIt ? GRACE_MS : RETURN_MS;
            if (role.replicas().size() == 1 || (waitedMs >= limitMs && !inSync.contains(Response.NONE))) {
                repair.skipGaps();
            }
        } else {
            aloneSinceMs.remove(repair);
        }
        survey(tp, role, repair, known);
        return log;
    }

    /** The successor must be whole too, because a damaged one would hand the leadership back. */
    private void throwIfFullBesideSuccessor(Partition partition, LeaderAndIsrState role, LogRepair repair) {
        List<Integer> successors = partition.inSyncSet().successorsIfFull();
        // In a new epoch, the followers' progress is not known yet.
        if (successors.isEmpty() || role.leaderEpoch() != partition.state().leaderEpoch()) {
            return;
        }
        QueryResults known = recentResults(repair);
        if (successors.stream().map(known::of).noneMatch(Response.WHOLE::equals)) {
            survey(partition.topicPartition(), role, repair, known);
        } else if (nowMs.getAsLong() - known.requestedMs() >= FULL_REPORT_MS) {
            // It must follow soon, because only then does it learn of deleted records, which free its disk.
            repair.requestRole();
            throw new ApiException(
                    Errors.KAFKA_STORAGE_ERROR,
                    "Its disk is full, so another replica has to lead. See \"Full disks\" in docs/repair/disks.md");
        }
    }

    /** Requests the role of a leader with a full disk again if it can hand over now. Call it periodically. Never blocks. */
    public void checkSuccessors(HostedPartition hosted) {
        if (!hosted.partition().inSyncSet().successorsIfFull().isEmpty()) {
            logs.repair(hosted.partition().topicPartition()).ifPresent(LogRepair::requestRole);
        }
    }

    private QueryResults recentResults(LogRepair repair) {
        long now = nowMs.getAsLong();
        QueryResults known = surveys.get(repair);
        return known == null || now - known.requestedMs() >= GRACE_MS ? new QueryResults(now, Map.of()) : known;
    }

    /** Queries the other replicas. A new result makes the broker request its role again soon. */
    private void survey(TopicPartition tp, LeaderAndIsrState role, LogRepair repair, QueryResults known) {
        QueryResults next = new QueryResults(nowMs.getAsLong(), new ConcurrentHashMap<>());
        surveys.put(repair, next);
        for (int broker : role.replicas()) {
            if (broker != brokerId) {
                var unused = query(broker, tp, repair, role).thenAccept(answer -> {
                    next.responses().put(broker, answer);
                    boolean matters = answer != Response.DAMAGED || repair.lastOffsetOfSkippableGap() >= 0;
                    if (matters && answer != known.of(broker)) {
                        repair.requestRole();
                    }
                });
            }
        }
    }

    private CompletableFuture<Response> query(int broker, TopicPartition tp, LogRepair repair, LeaderAndIsrState role) {
        long missingOffset = repair.lastOffsetOfSkippableGap();
        boolean isStart = repair.lastOffsetOfMissingStart() >= 0;
        Others replicas = requireNonNull(others);
        return replicas.isWhole(broker, tp).thenCompose(whole -> {
            // Outside the ISR, a log without gaps may be empty.
            if (missingOffset < 0 || (whole && role.isr().contains(broker))) {
                return CompletableFuture.completedFuture(whole ? Response.WHOLE : Response.DAMAGED);
            }
            // Only the starts of logs have an order. Two replicas with different later gaps would pass the lead back
            // and forth.
            Response better = isStart ? Response.STARTS_EARLIER : whole ? Response.WHOLE : Response.OTHER_GAP;
            return replicas.hasOffset(broker, tp, missingOffset).thenApply(has -> has ? better : Response.DAMAGED);
        });
    }

    private PartitionLog replace(
            HostedPartition hosted, Uuid topicId, LeaderAndIsrState role, PartitionLog damaged, String problem) {
        TopicPartition tp = hosted.partition().topicPartition();
        stopServing(hosted);
        logs.setAside(tp, problem + ", and is copied anew from broker " + role.leaderId() + ".");
        unmarked.put(new Replica(topicId, tp), damaged.logEndOffset());
        updateCleanShutdown();
        PartitionLog empty = logs.getOrCreate(tp, topicId, true);
        logs.repair(tp).ifPresent(repair -> markIfReplaced(tp, topicId, repair));
        logs.withholdIfOutdated(tp);
        return empty;
    }

    private void stopServing(HostedPartition hosted) {
        fetchers.unfollow(hosted.partition().topicPartition());
        hosted.owner().executeAndWait(() -> {
            hosted.partition().makeOffline(false);
            hosted.notifyRole();
        });
    }

    /**
     * Marks a new log as incomplete if it replaces one that was set aside. The controller may count this replica as eligible, or be adding
     * it to the ISR, because of the old log.
     */
    private void markIfReplaced(TopicPartition tp, Uuid topicId, LogRepair repair) {
        Replica replica = new Replica(topicId, tp);
        Long oldEnd = unmarked.get(replica);
        if (oldEnd != null) {
            repair.markIncomplete(oldEnd);
            unmarked.remove(replica);
            updateCleanShutdown();
        }
    }

    private synchronized void updateCleanShutdown() {
        logs.allowCleanShutdown(unmarked.isEmpty());
    }

    private static ApiException refusalToBeInSync(LogRepair repair) {
        if (repair.isWithheld()) {
            return new ApiException(
                    Errors.KAFKA_STORAGE_ERROR,
                    repair.isOutdated()
                            ? "Its log is older than an erasure, so it leaves the ISR and is copied anew."
                            : "It has yet to erase records, so it leaves the ISR until it has.");
        }
        return repair.hasGaps()
                ? refusal("Its log lacks segments that another replica has, so it leaves the ISR.")
                : new ApiException(
                        Errors.KAFKA_STORAGE_ERROR,
                        "Its log is corrupt, so another replica has to lead. See \"Damaged files\" in docs/repair/disks.md");
    }

    private static ApiException refusal(String reason) {
        return new ApiException(Errors.KAFKA_STORAGE_ERROR, reason + " See \"Missing files\" in docs/repair/disks.md");
    }
}
