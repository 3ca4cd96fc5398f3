package io.barnabas.server.fetcher;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.record.Records;
import io.barnabas.partition.FollowerLog;
import io.barnabas.server.fetcher.LogUpdater.Position;
import io.barnabas.server.fetcher.LogUpdater.Result;
import io.barnabas.server.replica.hosted.OwnedPartition;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import java.util.concurrent.CompletableFuture;

/**
 * A partition that follows a leader in one epoch, as its fetcher sees it. Only the fetcher's loop changes its fields.
 *
 * <p>The log belongs to the partition's owner, which can be another thread. So a method that has to change the log enters UPDATING, and
 * gives the work to the {@link LogUpdater}. The fetcher passes the result to {@link #endUpdate}, which enters the next state.
 *
 * <pre>
 *   a new role, or a response that changes the log --&gt; UPDATING --&gt; FETCHING       normally
 *                                                               --&gt; TRUNCATING     the logs may diverge, and Fetch does not tell
 *                                                               --&gt; SEEKING_START  the leader's log does not end before this one
 *   FETCHING  -- offset out of range --&gt; SEEKING_END, or TRUNCATING if the leader may keep no epochs
 *   any state -- epoch fenced, disk failed, role changed --&gt; STOPPED
 * </pre>
 */
final class FollowedPartition implements ThrottledPartitions.Candidate {
    private final TopicPartition topicPartition;
    private final Uuid topicId;
    private final OwnedPartition owned;
    private final FollowerLog log;
    private final ReplicaFetcher fetcher;
    private final FetchProgress progress;
    private final LogUpdater updater;
    private final OldLogCheck oldLogCheck;

    /** Its place in the fetch session, which {@link FetchSessionClient} maintains. */
    final FetchSessionClient.Entry sessionEntry = new FetchSessionClient.Entry();

    /** Volatile, because metrics read it. */
    private volatile FetchState state = FetchState.UPDATING;

    /** The log's position after the last update. */
    private Position position = Position.UNKNOWN;

    /** Whether the leader has accepted the log's tail in this role. */
    private boolean matched;

    /** The number of consecutive failures. {@link ReplicaFetcher} counts them. */
    int failures;

    /** The number of consecutive fetches that were answered with OFFSET_OUT_OF_RANGE. {@link ReplicaFetcher} counts them. */
    int outOfRange;

    /** @param caughtUp whether it counts as caught up until the first response */
    FollowedPartition(OwnedPartition owned, Uuid topicId, int leaderEpoch, ReplicaFetcher fetcher, boolean caughtUp) {
        this.topicPartition = owned.partition().topicPartition();
        this.topicId = topicId;
        this.owned = owned;
        this.log = new FollowerLog(owned.partition(), leaderEpoch);
        this.fetcher = fetcher;
        this.progress = new FetchProgress(caughtUp);
        this.updater = new LogUpdater(owned, log, fetcher.versions(), progress);
        this.oldLogCheck = new OldLogCheck(owned);
    }

    // ---------------------------------------------------------------- from any thread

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

    FetchState state() {
        return state;
    }

    FetchProgress progress() {
        return progress;
    }

    @Override
    public boolean isCaughtUp() {
        return progress.isCaughtUp();
    }

    /** Whether there is no room for more records. */
    boolean isDiskFull() {
        return log.isFull();
    }

    /** Starts the first update, which reads the log's position. Call it once, before the fetcher knows the partition. */
    CompletableFuture<Result> begin() {
        return updater.begin();
    }

    /** Ends this role, so that responses in flight do not change the log any more. */
    void release() {
        updater.release();
    }

    @Override
    public boolean isReleased() {
        return updater.isReleased();
    }

    @Override
    public String toString() {
        return topicPartition + " in leader epoch " + leaderEpoch();
    }

    // ---------------------------------------------------------------- on the fetcher's loop

    Position position() {
        assert fetcher.inLoop();
        return position;
    }

    /** Changes the state outside an update. */
    void transitionTo(FetchState next) {
        assert fetcher.inLoop();
        assert state != FetchState.UPDATING : this + " is being updated";
        state = next;
    }

    /** Adopts the state and the position that an update has ended with. */
    void endUpdate(Result result) {
        assert fetcher.inLoop();
        assert state == FetchState.UPDATING : this + " is " + state;
        state = result.next();
        position = result.position();
    }

    /** Whether a Fetch response without an error contains anything new for this partition. */
    boolean isNews(PartitionData data) {
        Records records = data.records();
        return (records != null && records.sizeInBytes() > 0)
                || isDiverging(data)
                || data.highWatermark() > log.highWatermark()
                || data.logStartOffset() > position().logStartOffset();
    }

    /** Handles a Fetch response that changes nothing in the log. */
    void onNoNews(PartitionData data) {
        failures = 0;
        noteMatch();
        progress.onResponse(data.highWatermark(), position.fetchOffset());
    }

    /** Decides whether the target of a reassignment may apply a Fetch response to the log that it has. */
    OldLogCheck.Verdict checkOldLog(PartitionData data) {
        assert fetcher.inLoop();
        boolean mayHaveMissedTombstones = !matched
                && !isDiverging(data)
                && owned.isBeingAdded()
                && fetcher.holdsTombstones()
                && log.mustCopyAnew(data.highWatermark());
        return mayHaveMissedTombstones ? oldLogCheck.askLeader() : OldLogCheck.Verdict.CONTINUE;
    }

    /** Starts the update for a Fetch response that {@link #isNews}. */
    CompletableFuture<Result> onNews(PartitionData data) {
        transitionTo(FetchState.UPDATING);
        if (isDiverging(data)) {
            return updater.truncateToDivergence(new EpochEndOffset(
                    data.divergingEpoch().epoch(), data.divergingEpoch().endOffset()));
        }
        if (mayDivergeUnseen(data)) {
            return updater.restartAt(position.fetchOffset());
        }
        noteMatch();
        return updater.append(data, position);
    }

    /**
     * Starts the update for the offset that the leader has returned in the state TRUNCATING, SEEKING_END or SEEKING_START.
     *
     * @param epoch the leader epoch that ends at the offset. Only TRUNCATING uses it
     */
    CompletableFuture<Result> onLeaderOffset(int epoch, long offset) {
        FetchState asking = state;
        transitionTo(FetchState.UPDATING);
        return switch (asking) {
            case TRUNCATING -> updater.truncateToEpochEnd(new EpochEndOffset(epoch, offset));
            case SEEKING_END -> updater.truncateToLeaderEnd(offset);
            case SEEKING_START -> updater.skipToLeaderStart(offset);
            default -> throw new IllegalStateException("No offset is requested in the state " + asking);
        };
    }

    /** Starts the update that {@link #checkOldLog} has demanded. */
    CompletableFuture<Result> copyAnew(boolean leaderIsWhole) {
        transitionTo(FetchState.UPDATING);
        return updater.copyAnew(leaderIsWhole);
    }

    /** Starts the update for the error OFFSET_MOVED_TO_TIERED_STORAGE. If the future fails, call {@link #abortRestore}. */
    CompletableFuture<Result> restore(long leaderLogStartOffset) {
        transitionTo(FetchState.UPDATING);
        return updater.startFromTier(Math.max(0, leaderLogStartOffset), position.fetchOffset());
    }

    /** Ends a {@link #restore} that has not reached the log, because tiered storage could not be read. */
    void abortRestore() {
        endUpdate(new Result(FetchState.FETCHING, position, null, null));
    }

    /**
     * Whether OFFSET_OUT_OF_RANGE can mean that the leader keeps no epochs, like Apache's with a message format before 0.11. An epoch
     * above the leader's gets that error too, but such a log may be the newer one, and must not be truncated.
     */
    boolean mayLeaderLackEpochs() {
        int epoch = position().lastFetchedEpoch();
        return fetcher.versions().allowsOldFormats() && epoch >= 0 && epoch <= leaderEpoch();
    }

    /**
     * Whether the log ends with records of an earlier leader, above the high watermark, whose offsets the leader has deleted. The leader
     * has forgotten their epochs and cannot report a divergence. They would stay in the producer state, and be served again if a crash
     * lowered the log start offset.
     */
    private boolean mayDivergeUnseen(PartitionData data) {
        return !matched
                && data.logStartOffset() == position.fetchOffset()
                && position.lastFetchedEpoch() < leaderEpoch()
                && log.highWatermark() < position.fetchOffset();
    }

    private static boolean isDiverging(PartitionData data) {
        return data.divergingEpoch().epoch() >= 0;
    }

    private void noteMatch() {
        assert fetcher.inLoop();
        if (!matched) {
            matched = true;
            log.onMatched(owned.isBeingAdded());
        }
    }
}
