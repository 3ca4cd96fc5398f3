package io.barnabas.feature.share.delivery;

import io.barnabas.common.Time;
import io.barnabas.common.logging.LogText;
import io.barnabas.feature.group.rules.modern.ShareKey;
import io.barnabas.feature.share.rules.state.ShareState;
import io.barnabas.feature.share.rules.state.ShareStateStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the stored state of a share partition for a leader, and makes it fit the log. */
final class StateLoader {
    private static final Logger LOG = LoggerFactory.getLogger(StateLoader.class);

    private final ShareKey key;
    private final ShareLog log;
    private final ShareStateStore store;
    private final Time time;

    StateLoader(ShareKey key, ShareLog log, DeliveryServices services) {
        this.key = key;
        this.log = log;
        this.store = services.store();
        this.time = services.time();
    }

    /** Returns a state with a start offset that is stored. */
    CompletableFuture<ShareState> load() {
        return store.summary(key)
                .thenCompose(this::read)
                .thenCompose(this::dropLostBatches)
                .thenCompose(this::start);
    }

    /**
     * Reads the state, and resets it if its start offset was lost from the log. After an unclean election, new records get offsets that the
     * group has passed. It goes back to where the logs differ. An operator can set a start offset beyond the end too, which stays unless
     * the leader has changed.
     */
    private CompletableFuture<ShareState> read(ShareState summary) {
        long commonEnd = summary.startOffset() > log.endOffset() ? log.endOfEarlierEpoch(summary.leaderEpoch()) : -1;
        return commonEnd < 0 ? store.read(key, log.leaderEpoch()) : restartAt(commonEnd);
    }

    private CompletableFuture<ShareState> dropLostBatches(ShareState state) {
        long endOffset = log.endOffset();
        boolean hasLostBatches = state.batches().stream().anyMatch(batch -> batch.lastOffset() >= endOffset);
        return hasLostBatches
                ? restartAt(Math.min(state.startOffset(), endOffset))
                : CompletableFuture.completedFuture(state);
    }

    private CompletableFuture<ShareState> restartAt(long offset) {
        int leaderEpoch = log.leaderEpoch();
        LOG.warn(
                "Share group {} is beyond the end of {}, which has probably lost records in an unclean election. It continues at offset {}",
                LogText.escape(key.groupId()),
                log.topicPartition(),
                offset);
        return store.reset(key, offset).thenCompose(nothing -> store.read(key, leaderEpoch));
    }

    /**
     * Chooses and stores a start offset if the state has none. If the start offset were not stored first, the next leader would choose a
     * later one and skip records.
     */
    private CompletableFuture<ShareState> start(ShareState state) {
        if (state.startOffset() != ShareState.NOT_STARTED) {
            return CompletableFuture.completedFuture(state);
        }
        return log.initialOffset(time.milliseconds()).thenCompose(offset -> startAt(offset, state));
    }

    private CompletableFuture<ShareState> startAt(long offset, ShareState state) {
        ShareState started = new ShareState(state.stateEpoch(), log.leaderEpoch(), offset, 0, List.of());
        return store.write(key, started).thenApply(nothing -> started);
    }
}
