package io.barnabas.server.fetcher;

import io.barnabas.common.Failures;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Records;
import io.barnabas.partition.FollowerLog;
import io.barnabas.server.replica.hosted.OwnedPartition;
import io.barnabas.storage.log.TierStart;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A partition that follows a leader in one epoch. It belongs to its fetcher's loop. While it begins or applies an
 * answer, it belongs to the partition's owner. It is also the event that the owner runs, which saves an allocation per
 * answer.
 *
 * <pre>
 *   TRUNCATING -- the leader said where its epoch ends --&gt; FETCHING &lt;--&gt; SEEKING_END, SEEKING_START (out of range)
 *                                                         FETCHING &lt;--&gt; RESTORING (moved to tiered storage, or copied anew)
 *                                                         FETCHING --&gt; TRUNCATING (the leader may keep no epochs)
 *        any state -- epoch fenced, disk failed, role changed --&gt; STOPPED, until there is a new role
 * </pre>
 */
final class FollowedPartition implements Runnable, ThrottledPartitions.Candidate {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.ReplicaFetcherThread");

    /** The responses that are dropped while the leader does not say whether its log is whole. They take 24 s by default. */
    static final int MAX_LEADER_CHECKS = ReplicaFetcher.FAILURES_UNTIL_STUCK - 1;

    /** The next request that the partition needs. */
    enum Phase {
        /** Requests the leader's end offset of the log's latest leader epoch (OffsetForLeaderEpoch). */
        TRUNCATING,
        /** Fetches records (Fetch). */
        FETCHING,
        /** Requests the leader's log end offset (ListOffsets), because the fetch offset is out of range. */
        SEEKING_END,
        /** Requests the leader's log start offset (ListOffsets), which may be above this log's end. */
        SEEKING_START,
        /** Needs no request while it reads its leader epochs and producers from tiered storage (KIP-405), or empties its log. */
        RESTORING,
        /** Needs no request until there is a new role. */
        STOPPED
    }

    /** What the target of a reassignment does with the records that it has. */
    enum OldLog {
        CONTINUE,
        /** Drops the response, because the leader has not said yet whether it has gaps. */
        WAIT,
        EMPTY
    }

    /** The work of the next event that the partition's owner runs. */
    private enum Task {
        BEGIN,
        APPEND,
        DIVERGENCE,
        LEADER_END,
        LEADER_START,
        RESTART,
        COPY_ANEW,
        RESTORE
    }

    private final TopicPartition topicPartition;
    private final Uuid topicId;
    private final OwnedPartition owned;
    private final FollowerLog log;
    private final ReplicaFetcher fetcher;
    private volatile boolean released;

    /** The current phase. Metrics read it from other threads. */
    private volatile Phase phase = Phase.STOPPED;

    /** The lag behind the leader's high watermark after the last response, in offsets. */
    private volatile long lag;

    private long fetchOffset;
    private long logStartOffset;
    private long firstReadableOffset;
    private int lastFetchedEpoch = -1;
    private volatile boolean caughtUp;

    /** Whether the leader has accepted the log's tail in this role. */
    private boolean matched;

    /** Whether the leader has no epoch to compare the log with. It would refuse every fetch that names one. */
    private boolean leaderLacksEpochs;

    private CompletableFuture<Boolean> leaderCheck;
    private int leaderChecks;
    private boolean leaderIsWhole;

    private Task task = Task.BEGIN;
    private PartitionData response;
    private EpochEndOffset leaderEpochEnd;
    private long leaderOffset;
    private TierStart tierStart;
    private RuntimeException failure;
    private FollowerLog.Truncation truncation;

    /** Whether the partition is fetched. {@link FetchSessionClient} owns this field. */
    boolean wanted;

    /** Whether the leader has it in the session. */
    boolean inSession;

    /** Whether the next request must contain it. */
    boolean changed;

    /** The number of consecutive failures. {@link ReplicaFetcher} owns this field. */
    int failures;

    /** The number of consecutive fetches that were answered with OFFSET_OUT_OF_RANGE. */
    int outOfRange;

    /** The error that has long kept it from making progress, or null. Other threads read it. */
    volatile Errors repeatedError;

    /** @param caughtUp whether it counts as caught up until the first response */
    FollowedPartition(OwnedPartition owned, Uuid topicId, int leaderEpoch, ReplicaFetcher fetcher, boolean caughtUp) {
        this.caughtUp = caughtUp;
        this.topicPartition = owned.partition().topicPartition();
        this.topicId = topicId;
        this.owned = owned;
        this.log = new FollowerLog(owned.partition(), leaderEpoch);
        this.fetcher = fetcher;
    }

    @Override
    public TopicPartition topicPartition() {
        return topicPartition;
    }

    Uuid topicId() {
        return topicId;
    }

    OwnedPartition owned() {
        return owned;
    }

    int leaderEpoch() {
        return log.leaderEpoch();
    }

    ReplicaFetcher fetcher() {
        return fetcher;
    }

    Phase phase() {
        return phase;
    }

    void phase(Phase next) {
        phase = next;
    }

    long fetchOffset() {
        return fetchOffset;
    }

    long firstReadableOffset() {
        return firstReadableOffset;
    }

    int lastFetchedEpoch() {
        return lastFetchedEpoch;
    }

    /** Whether it had everything up to the leader's high watermark after the last response. Thread-safe. */
    @Override
    public boolean isCaughtUp() {
        return caughtUp;
    }

    /** The lag behind the leader's high watermark after the last response, in offsets. Thread-safe. */
    long lag() {
        return lag;
    }

    /** Whether there is no room for more records. */
    boolean isDiskFull() {
        return log.isFull();
    }

    /** Ends this role, so that responses in flight do not change the log any more. Thread-safe. */
    void release() {
        released = true;
    }

    @Override
    public boolean isReleased() {
        return released;
    }

    /** Reads the log's position in an event of the partition's owner, and adds the partition to its fetcher. */
    void begin() {
        if (log.latestEpoch() < 0 && log.highWatermark() < log.logEndOffset()) {
            // It will be truncated to its high watermark.
            owned.executeOnDiskThread(this);
        } else {
            owned.executeAlways(this);
        }
    }

    /** Hands a response without an error to the partition's owner; {@link ReplicaFetcher#onApplied} follows. */
    void append(PartitionData data) {
        response = data;
        if (isDiverging(data)) {
            hand(Task.DIVERGENCE);
        } else if (mayDivergeUnseen(data)) {
            hand(Task.RESTART);
        } else {
            noteMatch();
            hand(Task.APPEND);
        }
    }

    private void noteMatch() {
        if (!matched) {
            matched = true;
            log.onMatched(isBeingAdded());
        }
    }

    /**
     * Decides whether the response makes a reassignment copy the log anew. It does not if the leader has gaps, because this log may be the
     * last one with their records.
     */
    OldLog checkOldLog(PartitionData data) {
        if (matched || isDiverging(data) || !isBeingAdded()) {
            return OldLog.CONTINUE;
        }
        if (!fetcher.holdsTombstones() || !log.mustCopyAnew(data.highWatermark())) {
            return OldLog.CONTINUE;
        }
        if (leaderCheck == null || leaderCheck.isCompletedExceptionally()) {
            leaderCheck = owned.isWholeOn(owned.partition().state().leaderId());
        }
        if (!leaderCheck.isDone() || leaderCheck.isCompletedExceptionally()) {
            return leaderChecks++ < MAX_LEADER_CHECKS ? OldLog.WAIT : OldLog.EMPTY;
        }
        leaderIsWhole = leaderCheck.join();
        if (leaderIsWhole) {
            return OldLog.EMPTY;
        }
        LOG.warn(
                "The reassignment continues the old log of {}, because the leader's is damaged. Deleted keys may come"
                        + " back: run kafka-replica-verification.sh --compacted afterwards",
                topicPartition);
        return OldLog.CONTINUE;
    }

    /** Empties the log for a reassignment, unless {@link FollowerLog#maybeTruncateToStart} keeps it. {@link ReplicaFetcher#onRestored} follows. */
    void beginCopyAnew() {
        phase = Phase.RESTORING;
        hand(Task.COPY_ANEW);
    }

    private boolean isBeingAdded() {
        return owned.isAdding(owned.partition().localBrokerId());
    }

    /**
     * Whether the log ends with records of an earlier leader, above the high watermark, whose offsets the leader has deleted. The leader
     * has forgotten their epochs and cannot report a divergence. They would stay in the producer state, and be served again if a crash
     * lowered the log start offset.
     */
    private boolean mayDivergeUnseen(PartitionData data) {
        return !matched
                && data.logStartOffset() == fetchOffset
                && lastFetchedEpoch < leaderEpoch()
                && log.highWatermark() < fetchOffset;
    }

    private static boolean isDiverging(PartitionData data) {
        return data.divergingEpoch().epoch() >= 0;
    }

    /**
     * Whether OFFSET_OUT_OF_RANGE can mean that the leader keeps no epochs, like Apache's with a message format before 0.11. An epoch
     * above the leader's gets that error too, but such a log may be the newer one, and must not be truncated.
     */
    boolean mayLeaderLackEpochs() {
        return fetcher.versions().allowsOldFormats() && lastFetchedEpoch >= 0 && lastFetchedEpoch <= leaderEpoch();
    }

    void onLeaderEpochEnd(int epoch, long endOffset) {
        leaderEpochEnd = new EpochEndOffset(epoch, endOffset);
        hand(Task.DIVERGENCE);
    }

    void onLeaderEnd(long offset) {
        leaderOffset = offset;
        hand(Task.LEADER_END);
    }

    void onLeaderStart(long offset) {
        leaderOffset = offset;
        hand(Task.LEADER_START);
    }

    /**
     * Continues after the remote segment below the leader's local start offset. {@link ReplicaFetcher#onRestored} follows, unless the
     * returned future fails.
     */
    CompletableFuture<Void> restore(long leaderLogStartOffset) {
        phase = Phase.RESTORING;
        leaderOffset = Math.max(0, leaderLogStartOffset);
        return CompletableFuture.completedFuture(log)
                .thenCompose(FollowerLog::findTierStart)
                .thenAccept(start -> {
                    if (start.offset() <= fetchOffset) {
                        // The same request would get the same response.
                        throw new IllegalStateException(
                                "The remote segment for " + this + " ends below offset " + start.offset());
                    }
                    tierStart = start;
                    hand(Task.RESTORE);
                });
    }

    private void startFromTier() {
        TierStart start = tierStart;
        tierStart = null;
        phase = Phase.FETCHING;
        truncation = log.startFromTier(leaderOffset, start);
    }

    private void hand(Task next) {
        task = next;
        if (next == Task.APPEND && !mayStartEarlier()) {
            owned.executeAlways(this);
        } else {
            // A truncation reads segments to rebuild the producer state, and may call fsync.
            owned.executeOnDiskThread(this);
        }
    }

    /** Whether the append may truncate the log, because it is empty and the leader's first batch can begin before it. */
    private boolean mayStartEarlier() {
        return fetchOffset > 0 && fetchOffset == logStartOffset;
    }

    /** Whether the response contains anything new for this partition. */
    boolean isNews(PartitionData data) {
        Records records = data.records();
        return (records != null && records.sizeInBytes() > 0)
                || isDiverging(data)
                || data.highWatermark() > log.highWatermark()
                || data.logStartOffset() > logStartOffset;
    }

    /** Handles a response that changes nothing in the log. */
    void onNoNews(PartitionData data) {
        failures = 0;
        noteMatch();
        noteLag(data, fetchOffset);
    }

    /** Performs the current task, as an event of the partition's owner. */
    @Override
    public void run() {
        Task current = task;
        try {
            if (released || !log.isCurrent()) {
                phase = Phase.STOPPED;
            } else {
                perform(current);
            }
        } catch (RuntimeException | Error e) {
            failure = Failures.triage(e);
        } finally {
            response = null;
            long startBefore = logStartOffset;
            readPosition();
            if (current != Task.APPEND || failure != null || logStartOffset != startBefore) {
                // Consumers may read from this replica, whose log may have lost records at either end.
                owned.onFetchChange();
            }
            if (current == Task.BEGIN) {
                fetcher.add(this);
            } else if (current == Task.RESTORE || current == Task.COPY_ANEW) {
                fetcher.onRestored(this);
            } else {
                fetcher.onApplied();
            }
        }
    }

    /** Reads the log's position again, whatever the result of the task was. */
    private void readPosition() {
        if (phase != Phase.STOPPED) {
            fetchOffset = log.logEndOffset();
            logStartOffset = log.logStartOffset();
            firstReadableOffset = log.firstReadableOffset();
            lastFetchedEpoch = leaderLacksEpochs ? -1 : log.latestEpoch();
        }
    }

    private void perform(Task current) {
        switch (current) {
            case BEGIN -> chooseStart();
            case APPEND -> appendResponse();
            case DIVERGENCE -> truncateToEpochEnd();
            case LEADER_END -> settleLeaderEnd();
            case LEADER_START -> settleLeaderStart();
            case RESTART -> truncation = log.truncateFullyAndStartAt(fetchOffset);
            case COPY_ANEW -> copyAnew();
            case RESTORE -> startFromTier();
        }
    }

    private void copyAnew() {
        phase = Phase.FETCHING;
        if (log.maybeTruncateToStart(leaderIsWhole)) {
            LOG.info(
                    "The reassignment copies {} from its start, because its log may have missed tombstones",
                    topicPartition);
        } else {
            LOG.warn(
                    "The reassignment continues its copy of {} from another leader, because {}. Deleted keys may come"
                            + " back: run kafka-replica-verification.sh --compacted afterwards",
                    topicPartition,
                    leaderIsWhole
                            ? "too few replicas are in sync to discard the copy"
                            : "that leader does not say whether its log has gaps");
        }
        log.onMatched(isBeingAdded());
    }

    /**
     * Chooses the first phase. A log without a leader epoch cannot be compared with the leader's, so it is truncated to the high watermark.
     */
    private void chooseStart() {
        FetcherVersions versions = fetcher.versions();
        if (log.latestEpoch() < 0) {
            truncation = log.truncateToHighWatermark();
            phase = Phase.FETCHING;
        } else {
            phase = versions.reportsDivergence() ? Phase.FETCHING : Phase.TRUNCATING;
        }
    }

    private void appendResponse() {
        if (fetchOffset != log.logEndOffset()) {
            throw new IllegalStateException("Offset mismatch for partition " + topicPartition + ": fetched offset = "
                    + fetchOffset + ", log end offset = " + log.logEndOffset() + ".");
        }
        MemoryRecords records = response.records() == null ? MemoryRecords.EMPTY : (MemoryRecords) response.records();
        boolean moved = log.append(records, response.highWatermark(), response.logStartOffset());
        noteLag(response, log.logEndOffset());
        owned.onReplicated(records.sizeInBytes());
        if (moved) {
            owned.onHighWatermark();
        }
    }

    private void noteLag(PartitionData data, long endOffset) {
        lag = Math.max(0, data.highWatermark() - endOffset);
        caughtUp = lag == 0;
        repeatedError = null;
    }

    private void truncateToEpochEnd() {
        EpochEndOffset end = leaderEpochEnd;
        if (response != null) {
            end = new EpochEndOffset(
                    response.divergingEpoch().epoch(), response.divergingEpoch().endOffset());
        }
        leaderEpochEnd = null;
        int epochBefore = log.latestEpoch();
        truncation = log.truncateToEpochEnd(end);
        leaderLacksEpochs = response == null && end.endOffset() < 0;
        boolean same = truncation.to() == truncation.from() && log.latestEpoch() == epochBefore;
        if (same && response != null) {
            // The same request would get the same response, in an endless loop without a pause.
            throw new IllegalStateException("The leader of " + topicPartition + " says that the logs part at " + end
                    + ", but there is nothing to truncate");
        }
        // If Fetch reports a divergence, the next fetch continues an incomplete truncation.
        boolean done = truncation.complete() || fetcher.versions().reportsDivergence();
        phase = done ? Phase.FETCHING : Phase.TRUNCATING;
    }

    private void settleLeaderEnd() {
        if (leaderOffset < log.logEndOffset()) {
            truncation = log.truncateTo(leaderOffset);
            phase = Phase.FETCHING;
        } else {
            phase = Phase.SEEKING_START;
        }
    }

    private void settleLeaderStart() {
        if (leaderOffset > log.logEndOffset()) {
            truncation = log.truncateFullyAndStartAt(leaderOffset);
            log.onMatched(isBeingAdded());
        }
        phase = Phase.FETCHING;
    }

    /** Returns and clears the failure of the last task, or null if it succeeded. */
    RuntimeException takeFailure() {
        RuntimeException taken = failure;
        failure = null;
        return taken;
    }

    /** Returns and clears the truncation of the last task, or null if there was none. */
    FollowerLog.Truncation takeTruncation() {
        FollowerLog.Truncation taken = truncation;
        truncation = null;
        return taken;
    }

    /** The error of a failure, UNKNOWN_SERVER_ERROR for a bug. */
    static Errors errorOf(RuntimeException failure) {
        return failure instanceof ApiException known ? known.error() : Errors.UNKNOWN_SERVER_ERROR;
    }

    @Override
    public String toString() {
        return topicPartition + " at offset " + fetchOffset + " in leader epoch " + leaderEpoch();
    }
}
