package io.barnabas.partition;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.metadata.RestoredEpochs;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.LeaderAppend;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.log.OffsetQuery;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import io.barnabas.storage.producer.ProducerStateEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One partition on this broker: its role, its log, its high watermark.
 *
 * <p>The methods that change its role or its log assert {@link #isOnOwner}. Any thread may read it, without a lock.
 * Client-visible failures are {@link ApiException}s.
 */
public final class Partition {
    /** acks=all: answered when every in-sync replica has the records. */
    public static final short ACKS_ALL = -1;

    /** How long a former leader may keep producers waiting: their request.timeout.ms. */
    private static final long TAKEOVER_MS = 30_000;

    private static final long NEVER = Long.MIN_VALUE;

    private final TopicPartition topicPartition;
    private final int localBrokerId;
    private final long replicaLagTimeMaxMs;
    private final LongSupplier nowMs;
    private final IntPredicate isAlive;
    private volatile PartitionState state = Offline.UNKNOWN;
    private volatile boolean fenced;
    private volatile boolean withheld;

    @SuppressWarnings("NullAway.Init") // Set with the first role, and every use here needs a role.
    private volatile PartitionLog log;
    /** The time at which this broker took over from another leader; NEVER once that no longer matters. */
    private long takenOverMs = NEVER;

    /** Where the log ended when this process first gave it a role; -1 before. */
    private long firstEndOffset = -1;

    /** The leader epoch of that role. Batches of earlier epochs were written before, also if they are fetched later. */
    private int firstLeaderEpoch;

    /**
     * Whether this process has appended records after ZooKeeper was restored from a backup, and before the restore was noticed. Other logs
     * may have different records under the same leader epochs, so {@link #logEnd} reports {@link RestoredEpochs#FORKED} instead of the last
     * epoch. It is reset when the partition has a leader again.
     */
    private volatile boolean forked;

    private volatile @Nullable EpochEndOffset keptEnd;

    /** The leader that a reassignment is filling this replica from; -1 if there is none, or it is not known. */
    volatile int copySource = -1;

    /** Whether this process has copied all records of the log during the running reassignment, from any leaders. */
    volatile boolean isOwnCopy;

    private BooleanSupplier ownerCheck = () -> true;

    private final InSyncSet inSyncSet = new InSyncSet(this);

    /**
     * @param replicaLagTimeMaxMs replica.lag.time.max.ms
     * @param nowMs milliseconds of any one clock
     * @param isAlive whether the broker with that id is alive according to this broker's metadata
     */
    public Partition(
            TopicPartition topicPartition,
            int localBrokerId,
            long replicaLagTimeMaxMs,
            LongSupplier nowMs,
            IntPredicate isAlive) {
        this.topicPartition = topicPartition;
        this.localBrokerId = localBrokerId;
        this.replicaLagTimeMaxMs = replicaLagTimeMaxMs;
        this.nowMs = nowMs;
        this.isAlive = isAlive;
    }

    /** Sets the source of {@link #isOnOwner}, before other threads know the partition. */
    public void setOwnerCheck(BooleanSupplier check) {
        ownerCheck = check;
    }

    /** Whether the caller runs in an event of the partition's owner. For assertions. True while it has no owner. */
    public boolean isOnOwner() {
        return ownerCheck.getAsBoolean();
    }

    public TopicPartition topicPartition() {
        return topicPartition;
    }

    /** The broker that this replica is on. */
    public int localBrokerId() {
        return localBrokerId;
    }

    public PartitionState state() {
        return state;
    }

    /** Tracks the followers and the in-sync replicas while this broker leads. */
    public InSyncSet inSyncSet() {
        return inSyncSet;
    }

    long nowMs() {
        return nowMs.getAsLong();
    }

    long replicaLagTimeMaxMs() {
        return replicaLagTimeMaxMs;
    }

    boolean isAlive(int brokerId) {
        return isAlive.test(brokerId);
    }

    /** The same leadership, with another in-sync set. */
    void transitionTo(Leader next) {
        state = next;
        maybeAdvanceHighWatermark(next);
    }

    /** The log, null before the first role. */
    public PartitionLog log() {
        return log;
    }

    /** Continues with a copy of the log. Running reads may finish on the old one. */
    public void replaceLog(PartitionLog copy) {
        assert isOnOwner();
        log = copy;
    }

    /**
     * Makes this broker the leader, or updates its state if it leads already.
     *
     * @return false if the epochs are older than the known ones, so that nothing changed
     */
    public boolean makeLeader(LeaderAndIsrState leaderAndIsr, PartitionLog newLog) {
        assert isOnOwner();
        PartitionState current = state;
        if (current.isNewerThan(leaderAndIsr.leaderEpoch(), leaderAndIsr.partitionEpoch())) {
            return false;
        }
        takeLog(newLog, leaderAndIsr);
        Leader next;
        if (current instanceof Leader leader && leader.leaderEpoch() == leaderAndIsr.leaderEpoch()) {
            next = leader.with(leaderAndIsr);
        } else {
            long endOffset = newLog.logEndOffset();
            // Now, not with the first append: followers must learn where the previous epoch ends even if none comes.
            newLog.assignEpochStartOffset(leaderAndIsr.leaderEpoch(), endOffset);
            next = current.toLeader(leaderAndIsr, localBrokerId, endOffset, nowMs.getAsLong());
            if (next.leadingSinceEpoch() == next.leaderEpoch()) {
                takenOverMs = current instanceof Offline ? NEVER : nowMs.getAsLong();
            }
        }
        state = next;
        maybeAdvanceHighWatermark(next);
        return true;
    }

    /**
     * Makes this broker a follower. If the state names no leader, it waits for one.
     *
     * @return false if the epochs are older than the known ones, so that nothing changed
     */
    public boolean makeFollower(LeaderAndIsrState leaderAndIsr, PartitionLog newLog) {
        assert isOnOwner();
        PartitionState current = state;
        if (current.isNewerThan(leaderAndIsr.leaderEpoch(), leaderAndIsr.partitionEpoch())) {
            return false;
        }
        if (fenced && leaderAndIsr.leaderEpoch() != current.leaderEpoch()) {
            // The reassignment may have been cancelled and begun again while this broker had no session.
            copySource = -1;
            isOwnCopy = false;
        }
        takeLog(newLog, leaderAndIsr);
        state = current.toFollower(leaderAndIsr);
        return true;
    }

    private void takeLog(PartitionLog newLog, LeaderAndIsrState next) {
        log = newLog;
        if (firstEndOffset < 0) {
            firstEndOffset = newLog.logEndOffset();
            firstLeaderEpoch = next.leaderEpoch();
        }
        boolean grownBeforeJump = RestoredEpochs.isJump(state.leaderEpoch(), next.leaderEpoch())
                && newLog.logEndOffset() != firstEndOffset
                && newLog.epochForOffset(newLog.logEndOffset() - 1) >= firstLeaderEpoch;
        forked = next.leaderId() < 0 && (forked || grownBeforeJump);
    }

    /**
     * Gives up its role.
     *
     * @param logFailed true when the log directory failed, false when the replica was stopped
     */
    public void makeOffline(boolean logFailed) {
        assert isOnOwner();
        state = state.toOffline(logFailed);
    }

    /**
     * A fenced partition refuses readers and writers with NOT_LEADER_OR_FOLLOWER, because its role may be outdated. It
     * keeps the role: the controller may confirm it, and a pending change of the in-sync set must still count then.
     */
    public void setFenced(boolean isFenced) {
        fenced = isFenced;
    }

    /** A withheld partition has a log that must not be served. It acts as a fenced one, but still tells elections where that log ends. */
    public void setWithheld(boolean isWithheld) {
        assert isOnOwner();
        withheld = isWithheld;
    }

    /** Sets the end of a longer log that would take the present one's place if this replica is elected. Thread-safe. */
    public void setKeptEnd(@Nullable EpochEndOffset end) {
        keptEnd = end;
    }

    public boolean isWithheld() {
        return withheld;
    }

    /** Also true while it is withheld. */
    public boolean isFenced() {
        return fenced || withheld;
    }

    /**
     * Appends a producer's records, and advances the high watermark if the followers allow it.
     *
     * @param requiredAcks acks of the request: with {@link #ACKS_ALL} the in-sync set must be large enough
     */
    public LogAppendInfo appendAsLeader(MemoryRecords records, short requiredAcks) {
        return appendAsLeader(records, requiredAcks, AppendContext.CLIENT);
    }

    /**
     * As {@link #appendAsLeader(MemoryRecords, short)}, for records that need not be a producer's.
     *
     * @param context the origin of the records
     */
    public LogAppendInfo appendAsLeader(MemoryRecords records, short requiredAcks, AppendContext context) {
        LeaderAppend append = new LeaderAppend(records, context, requiredAcks == ACKS_ALL);
        appendAsLeader(List.of(append));
        return append.infoOrThrow();
    }

    /**
     * Appends batches in their order, and advances the high watermark if the followers allow it. Each batch gets an outcome of
     * its own.
     *
     * @throws ApiException NOT_LEADER_OR_FOLLOWER, or KAFKA_STORAGE_ERROR where the log failed; nothing is appended then
     */
    public void appendAsLeader(List<LeaderAppend> appends) {
        assert isOnOwner();
        Leader leader = leaderOrThrow();
        PartitionLog current = log;
        int minimum = leader.effectiveMinInSyncReplicas(current.config().minInSyncReplicas());
        for (LeaderAppend append : appends) {
            if (append.needsAllReplicas() && leader.isr().size() < minimum) {
                append.refuse(new ApiException(
                        Errors.NOT_ENOUGH_REPLICAS,
                        "The size of the current ISR " + leader.isr() + " is insufficient to satisfy the min.isr"
                                + " requirement of " + minimum + " for partition " + topicPartition));
            } else if (takenOverMs != NEVER && append.context().equals(AppendContext.CLIENT) && isTakenOver()) {
                // A producer's first batches may still wait at the former leader.
                // Its later ones must not overtake them.
                append.context(AppendContext.CLIENT_AFTER_TAKEOVER);
            }
        }
        current.appendAsLeader(appends, leader.leaderEpoch());
        maybeAdvanceHighWatermark(leader);
    }

    private boolean isTakenOver() {
        if (nowMs.getAsLong() - takenOverMs >= TAKEOVER_MS) {
            takenOverMs = NEVER;
        }
        return takenOverMs != NEVER;
    }

    /**
     * Checks whether acks=all is satisfied for the records that this broker appended below an offset.
     *
     * <p>The high watermark alone does not prove it. For example, this broker appends offset 100 in epoch 4, follows another leader in
     * epoch 5, and replaces the record with that leader's. When it leads again in epoch 6, its high watermark passes 100, but the
     * producer's record is gone.
     *
     * @param leaderEpoch the epoch in which they were appended. If this broker has been a follower since, they may have been
     *     truncated and replaced
     * @return null while the wait continues, NONE when it is satisfied, or the error that ends the wait
     */
    public @Nullable Errors acknowledgement(long requiredOffset, int leaderEpoch) {
        if (isFenced() || !(state instanceof Leader leader) || leader.leadingSinceEpoch() > leaderEpoch) {
            return Errors.NOT_LEADER_OR_FOLLOWER;
        }
        PartitionLog current = log;
        if (current.highWatermark() < requiredOffset) {
            return null;
        }
        int minimum = leader.effectiveMinInSyncReplicas(current.config().minInSyncReplicas());
        return leader.maximalIsr().size() < minimum ? Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND : Errors.NONE;
    }

    /** Whether this broker serves as the leader, and its log has all records that it had in this leader epoch. */
    public boolean hasLedSince(int leaderEpoch) {
        return !isFenced() && state instanceof Leader leader && leader.leadingSinceEpoch() <= leaderEpoch;
    }

    /** The offsets that a fetch response contains, without reading records. */
    public LogReadInfo offsetSnapshot(int currentLeaderEpoch) {
        PartitionLog current = readableLog(currentLeaderEpoch, false);
        return new LogReadInfo(
                null, null, current.highWatermark(), current.lastStableOffset(), current.logStartOffset());
    }

    /** Reads records; see {@link ReadPosition} for who may see what. Never waits for the writer or the disk. */
    public LogReadInfo read(ReadPosition position, int maxBytes, boolean minOneMessage) {
        PartitionLog current = readableLog(position.currentLeaderEpoch(), position.leaderOnly());
        if (position.replicaId() >= 0) {
            throwIfNoReplica(position);
        }
        long highWatermark = current.highWatermark();
        long lastStableOffset = current.lastStableOffset();
        long logStartOffset = current.logStartOffset();
        if (position.lastFetchedEpoch() >= 0) {
            EpochEndOffset diverging = divergingEpoch(current, position);
            if (diverging != null) {
                return new LogReadInfo(null, diverging, highWatermark, lastStableOffset, logStartOffset);
            }
        }
        if (position.replicaId() >= 0
                && position.fetchOffset() < current.localStartOffset()
                && position.fetchOffset() >= current.logStartOffset()) {
            // Only consumers read remote records. A follower continues where the local log starts (KIP-405).
            throw Errors.OFFSET_MOVED_TO_TIERED_STORAGE.exception();
        }
        FetchDataInfo data = null;
        // An offset above the limit must reach the log too, which tells whether it is out of range.
        if (position.fetchOffset() != current.limit(position.isolation())) {
            data = current.tryRead(
                    position.fetchOffset(), maxBytes, position.isolation(), minOneMessage, position.prepareBytes());
        }
        return new LogReadInfo(data, null, highWatermark, lastStableOffset, logStartOffset);
    }

    /** Whether there are records for a reader at this position, without using the disk. */
    public boolean hasRecordsFor(ReadPosition position) {
        PartitionLog current = log;
        return current != null && current.limit(position.isolation()) > position.fetchOffset();
    }

    /**
     * The newest offset a reader of that isolation may see, exclusive.
     *
     * @throws ApiException when this broker may not answer under that leader epoch
     */
    public TimestampAndOffset latestOffset(FetchIsolation isolation, int currentLeaderEpoch, boolean leaderOnly) {
        PartitionLog current = readableLog(currentLeaderEpoch, leaderOnly);
        long latest = current.limit(isolation);
        throwIfLagging(latest, isolation);
        return new TimestampAndOffset(-1, latest, state.leaderEpoch());
    }

    /** The offset for {@link OffsetQuery#EARLIEST}, {@link OffsetQuery#EARLIEST_LOCAL} or {@link OffsetQuery#LATEST_TIERED}. */
    public TimestampAndOffset boundary(long query, int currentLeaderEpoch, boolean leaderOnly) {
        return readableLog(currentLeaderEpoch, leaderOnly).offsetForTimestamp(query);
    }

    /** The first record at or after a time (ms) that a reader of that isolation may see. See {@link PartitionLog#search}. */
    public CompletableFuture<TimestampAndOffset> offsetForTimestamp(
            long timestamp, FetchIsolation isolation, int currentLeaderEpoch, boolean leaderOnly) {
        PartitionLog current = readableLog(currentLeaderEpoch, leaderOnly);
        return current.search(timestamp).thenApply(found -> visible(current, found, isolation));
    }

    /** As {@link PartitionLog#boundariesBefore}, with the high watermark in place of what a consumer may not see. */
    public List<Long> boundariesBefore(long timestamp, FetchIsolation isolation, boolean leaderOnly) {
        PartitionLog current = readableLog(-1, leaderOnly);
        List<Long> boundaries = current.boundariesBefore(timestamp);
        long end = isolation == FetchIsolation.LOG_END ? Long.MAX_VALUE : current.highWatermark();
        if (boundaries.isEmpty() || boundaries.get(0) <= end) {
            return boundaries;
        }
        List<Long> visible = new ArrayList<>(List.of(end));
        boundaries.stream().filter(offset -> offset <= end).forEach(visible::add);
        return visible;
    }

    /** The local record with the largest time stamp, if a reader of that isolation may see it. */
    public TimestampAndOffset offsetOfMaxTimestamp(
            FetchIsolation isolation, int currentLeaderEpoch, boolean leaderOnly) {
        PartitionLog current = readableLog(currentLeaderEpoch, leaderOnly);
        return visible(current, current.offsetForTimestamp(OffsetQuery.MAX_TIMESTAMP), isolation);
    }

    /** Where a leader epoch ends (OffsetForLeaderEpoch, KIP-320). */
    public EpochEndOffset endOffsetForLeaderEpoch(int currentLeaderEpoch, int leaderEpoch, boolean leaderOnly) {
        return readableLog(currentLeaderEpoch, leaderOnly).endOffsetForEpoch(leaderEpoch);
    }

    /** The leader epoch of the last batch, -1 if there is none, and the log end offset. Followers answer too. */
    public EpochEndOffset logEnd(int currentLeaderEpoch) {
        PartitionLog current = logInRole(currentLeaderEpoch, false);
        long end = current.logEndOffset();
        if (forked) {
            return new EpochEndOffset(RestoredEpochs.FORKED, end);
        }
        EpochEndOffset kept = keptEnd;
        if (kept != null) {
            return kept;
        }
        return new EpochEndOffset(end > current.logStartOffset() ? current.epochForOffset(end - 1) : -1, end);
    }

    /** The producers in this replica's state (DescribeProducers, KIP-664). */
    public List<ProducerStateEntry> activeProducers() {
        return readableLog(-1, false).activeProducers();
    }

    /**
     * Deletes what lies below an offset (DeleteRecords, KIP-107).
     *
     * @param offset -1 for the high watermark
     * @return the log start offset that all replicas must reach
     */
    public long deleteRecords(long offset) {
        assert isOnOwner();
        leaderOrThrow();
        PartitionLog current = log;
        if (!current.config().delete()) {
            throw new ApiException(
                    Errors.POLICY_VIOLATION,
                    "Records of partition " + topicPartition + " can not be deleted due to the configured policy");
        }
        long highWatermark = current.highWatermark();
        long target = offset == -1 ? highWatermark : offset;
        if (target < 0) {
            throw new ApiException(
                    Errors.OFFSET_OUT_OF_RANGE,
                    "The offset " + target + " for partition " + topicPartition + " is not valid");
        }
        if (target > highWatermark) {
            throw new ApiException(
                    Errors.OFFSET_OUT_OF_RANGE,
                    "Cannot increment the log start offset to " + target
                            + " of partition " + topicPartition + " since it is larger than the high watermark "
                            + highWatermark);
        }
        current.maybeIncrementLogStartOffset(target);
        return target;
    }

    /** Returns the lowest log start offset of all replicas on live brokers. DeleteRecords waits for it. Thread-safe. */
    public long lowWatermark() {
        Leader leader = leaderOrThrow();
        long lowest = log.logStartOffset();
        for (Replica follower : leader.followers()) {
            long start = follower.progress().logStartOffset();
            if (start < lowest && isAlive.test(follower.brokerId())) {
                lowest = start;
            }
        }
        return lowest;
    }

    /**
     * The log for a reader.
     *
     * @throws ApiException FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH, NOT_LEADER_OR_FOLLOWER or KAFKA_STORAGE_ERROR
     */
    private PartitionLog readableLog(int currentLeaderEpoch, boolean leaderOnly) {
        PartitionLog current = logInRole(currentLeaderEpoch, leaderOnly);
        throwIfWithheld();
        return current;
    }

    private PartitionLog logInRole(int currentLeaderEpoch, boolean leaderOnly) {
        PartitionState current = state;
        if (currentLeaderEpoch >= 0 && currentLeaderEpoch != current.leaderEpoch()) {
            throw epochMismatch(currentLeaderEpoch, current.leaderEpoch());
        }
        PartitionLog currentLog = log;
        if (current instanceof Offline offline && offline.logFailed()) {
            throw new ApiException(Errors.KAFKA_STORAGE_ERROR, "The log directory of " + topicPartition + " failed");
        }
        if (current instanceof Offline || currentLog == null) {
            throw new ApiException(Errors.NOT_LEADER_OR_FOLLOWER, "This broker has no replica of " + topicPartition);
        }
        throwIfFenced();
        if (leaderOnly && !(current instanceof Leader)) {
            throw new ApiException(
                    Errors.NOT_LEADER_OR_FOLLOWER, "This broker does not lead partition " + topicPartition);
        }
        return currentLog;
    }

    private void throwIfNoReplica(ReadPosition position) {
        if (!(state instanceof Leader leader)) {
            return;
        }
        Replica follower = leader.follower(position.replicaId());
        if (follower == null) {
            // The leader epoch is correct, so this broker does not know the new replica yet. The follower can retry.
            throw new ApiException(
                    position.currentLeaderEpoch() >= 0 ? Errors.UNKNOWN_LEADER_EPOCH : Errors.NOT_LEADER_OR_FOLLOWER,
                    "Replica " + position.replicaId() + " is not recognized as a valid replica of " + topicPartition
                            + " in leader epoch " + leader.leaderEpoch() + " with partition epoch "
                            + leader.partitionEpoch());
        }
        if (follower.progress().isNewerThan(position.replicaEpoch())) {
            throw new ApiException(
                    Errors.NOT_LEADER_OR_FOLLOWER,
                    "Replica " + position.replicaId() + " of " + topicPartition + " fetches with broker epoch "
                            + position.replicaEpoch() + ", but has registered anew since");
        }
    }

    private ApiException epochMismatch(int requested, int current) {
        boolean stale = requested < current;
        return new ApiException(
                stale ? Errors.FENCED_LEADER_EPOCH : Errors.UNKNOWN_LEADER_EPOCH,
                "Partition " + topicPartition + " is in leader epoch " + current + ", the request says " + requested);
    }

    private void throwIfFenced() {
        if (fenced) {
            throw new ApiException(
                    Errors.NOT_LEADER_OR_FOLLOWER,
                    "Broker " + localBrokerId + " waits for its role in " + topicPartition);
        }
    }

    private void throwIfWithheld() {
        if (withheld) {
            throw new ApiException(
                    Errors.NOT_LEADER_OR_FOLLOWER,
                    "The log of " + topicPartition + " on broker " + localBrokerId + " may have erased records");
        }
    }

    private Leader leaderOrThrow() {
        if (state instanceof Leader leader) {
            throwIfFenced();
            throwIfWithheld();
            return leader;
        }
        if (state instanceof Offline offline && offline.logFailed()) {
            throw new ApiException(Errors.KAFKA_STORAGE_ERROR, "The log directory of " + topicPartition + " failed");
        }
        throw new ApiException(
                Errors.NOT_LEADER_OR_FOLLOWER,
                "Leader not local for partition " + topicPartition + " on broker " + localBrokerId);
    }

    boolean maybeAdvanceHighWatermark(Leader leader) {
        PartitionLog current = log;
        long before = current.highWatermark();
        long next = inSyncSet.isUnderMinIsr()
                ? HighWatermark.nextUnderMinIsr(before, leader, current.logEndOffset())
                : nextHighWatermark(leader, current);
        if (next == before) {
            return false;
        }
        current.updateHighWatermark(next);
        return true;
    }

    long nextHighWatermark(Leader leader, PartitionLog of) {
        long now = leader.followers().isEmpty() ? 0 : nowMs.getAsLong();
        return HighWatermark.next(of.highWatermark(), leader, of.logEndOffset(), now, replicaLagTimeMaxMs, isAlive);
    }

    private static @Nullable EpochEndOffset divergingEpoch(PartitionLog log, ReadPosition position) {
        EpochEndOffset end = log.endOffsetForEpoch(position.lastFetchedEpoch());
        if (end.endOffset() < 0 || end.epoch() < 0) {
            throw new ApiException(
                    Errors.OFFSET_OUT_OF_RANGE,
                    "Could not determine the end offset of the last fetched epoch " + position.lastFetchedEpoch());
        }
        boolean diverges = end.epoch() < position.lastFetchedEpoch() || end.endOffset() < position.fetchOffset();
        return diverges ? end : null;
    }

    /** A new leader's high watermark may lag. It must not be reported as the end until it reaches the start of the epoch. */
    private void throwIfLagging(long limit, FetchIsolation isolation) {
        if (isolation != FetchIsolation.LOG_END
                && state instanceof Leader leader
                && log.highWatermark() < leader.leaderEpochStartOffset()
                && limit < leader.leaderEpochStartOffset()) {
            throw new ApiException(
                    Errors.OFFSET_NOT_AVAILABLE,
                    "The high watermark of " + topicPartition + " has not reached the start of leader epoch "
                            + leader.leaderEpoch() + " yet");
        }
    }

    private TimestampAndOffset visible(PartitionLog log, TimestampAndOffset found, FetchIsolation isolation) {
        long limit = log.limit(isolation);
        if (found.offset() >= 0 && found.offset() < limit) {
            return found;
        }
        throwIfLagging(limit, isolation);
        return TimestampAndOffset.NOT_FOUND;
    }
}
