package io.barnabas.feature.tier;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.barnabas.feature.tier.rules.Expiry;
import io.barnabas.feature.tier.rules.Expiry.Extent;
import io.barnabas.feature.tier.rules.Inventory;
import io.barnabas.feature.tier.rules.StartRepair;
import io.barnabas.feature.tier.rules.TierView;
import io.barnabas.feature.tier.store.AsyncSemaphore;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the start of tiered logs right. Every replica applies a {@link StartRepair}, and a leader also an {@link Expiry}. Both are decided
 * again with the latest metadata before they are applied, so an idle partition causes no request. It belongs to the loop.
 */
final class RemoteRetention {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteRetention.class);
    private static final int POLLS_AT_A_TIME = 10;

    private final TierContext context;
    private final RemoteDeleter deleter;
    private final ReplicaPoll poll;
    private final AsyncSemaphore polls;
    private final RetentionClock clock;
    private final Consumer<TieredReplica> repairListener;

    RemoteRetention(
            TierContext context,
            RemoteDeleter deleter,
            ReplicaPoll poll,
            RetentionClock clock,
            Consumer<TieredReplica> repairListener) {
        this.context = context;
        this.deleter = deleter;
        this.poll = poll;
        this.polls = new AsyncSemaphore(context.loop(), POLLS_AT_A_TIME);
        this.clock = clock;
        this.repairListener = repairListener;
    }

    /** Surveys a replica, and starts what is due. A failure is retried by the next call. */
    void check(TieredReplica replica) {
        assert context.loop().inLoop();
        TierView view = replica.view();
        if (view != null && replica.isPurging()) {
            replica.survey(view);
            purge(replica, view);
            return;
        }
        boolean isDue = view == null
                ? replica.log().logStartOffset() < replica.log().localStartOffset()
                : isDue(replica, view, replica.survey(view)) || replica.mayListPurgedCopies(view);
        if (replica.moving.isRunning) {
            return;
        }
        if (!isDue) {
            replica.moving.onResult(null);
            return;
        }
        replica.moving.isRunning = true;
        context.finish(replica.catchUp().thenCompose(latest -> apply(replica, latest)), (nothing, failure) -> {
            replica.moving.isRunning = false;
            replica.moving.onResult(failure);
        });
    }

    /** Deletes all segments of a topic that has left the tier, once every replica has confirmed that it will never rely on them. */
    private void purge(TieredReplica replica, TierView view) {
        List<RemoteSegment> due = view.segments().all().stream()
                .filter(each ->
                        each.state() != State.COPY_STARTED || Expiry.hasFailed(each, context.copyMs(), clock.nowMs()))
                .toList();
        if (!replica.leads() || replica.deleting.isRunning || due.isEmpty()) {
            return;
        }
        CompletableFuture<Void> purged = polls.run(
                        () -> poll.read(replica.topicId(), List.of(replica.topicPartition())))
                .thenCompose(replies -> {
                    for (ReplicaPoll.Reply reply : replies) {
                        if (reply.state().isEnabled()) {
                            return completedFuture(null);
                        } else if (reply.needsTier()) {
                            throw new IllegalStateException(
                                    reply.name() + " has records only in the tier. Set remote.storage.enable=true");
                        }
                    }
                    return deleter.purge(due, view.logStartOffset(), () -> replica.isCurrent() && replica.isPurging());
                });
        track(replica, purged);
    }

    private boolean isDue(TieredReplica replica, TierView view, Inventory inventory) {
        if (StartRepair.of(view).isPresent() || Inventory.toRetain(view).isPresent()) {
            return true;
        }
        if (!replica.leads() || view.lacksEpochs() || view.segments().all().isEmpty()) {
            return false;
        }
        Expiry expiry = expiry(replica.log(), view, inventory);
        if (expiry.deletions().isEmpty()) {
            replica.deleting.onResult(null);
        }
        return expiry.logStartOffset() > view.logStartOffset()
                || (!expiry.deletions().isEmpty() && !replica.deleting.isRunning);
    }

    private CompletableFuture<Void> apply(TieredReplica replica, TierView view) {
        if (!replica.isCurrent()) {
            return completedFuture(null);
        }
        StartRepair repair = StartRepair.of(view).orElse(null);
        if (repair != null) {
            return change(replica, view, () -> repair(replica.log(), view, repair))
                    .thenRun(() -> repairListener.accept(replica));
        }
        RemoteSegment last = Inventory.toRetain(view).orElse(null);
        if (last != null) {
            return context.metadata()
                    .write(last.with(last.state(), last.customMetadata(), Inventory.RETAINED, last.eventTimestampMs()));
        }
        if (!isDue(replica, view, replica.survey(view))) {
            return completedFuture(null);
        }
        // A deposed leader may have old settings, and may take the segments of its successor for foreign ones.
        return deleter.lookUp(replica.topicId(), replica.topicPartition()).thenCompose(stored -> {
            boolean isConfirmed = stored.filter(
                            state -> state.leader() == context.broker().brokerId()
                                    && state.leaderEpoch() == replica.leaderEpoch())
                    .isPresent();
            return isConfirmed ? expire(replica) : completedFuture(null);
        });
    }

    private static void repair(UnifiedLog log, TierView view, StartRepair repair) {
        if (!repair.epochs().isEmpty()) {
            log.tier().restoreEpochs(repair.epochs(), view.truncations());
            LOG.info(
                    "Restored the leader epochs of {} from offset {} on from its remote segments",
                    log.topicPartition(),
                    repair.logStartOffset());
        }
        if (repair.logStartOffset() > view.logStartOffset()) {
            LOG.info(
                    "The tier no longer has offsets {} to {} of {}. Moving the log start offset past them",
                    view.logStartOffset(),
                    repair.logStartOffset() - 1,
                    log.topicPartition());
            log.maybeIncrementLogStartOffset(repair.logStartOffset());
        }
    }

    private CompletableFuture<Void> expire(TieredReplica replica) {
        TierView view = replica.view();
        if (view == null || view.lacksEpochs() || !replica.isCurrent()) {
            return completedFuture(null);
        }
        UnifiedLog log = replica.log();
        Expiry expiry = expiry(log, view, replica.inventory(view));
        replica.updateCopiedEnd(view);
        Runnable move = () -> {
            if (log.tier().copyCheck().passesBelow(expiry.logStartOffset())) {
                log.maybeIncrementLogStartOffset(expiry.logStartOffset());
            }
        };
        // First, so that no consumer is sent to a segment that is gone (KAFKA-15352). It needs no store.
        return change(replica, view, move).thenRun(() -> delete(replica, expiry.deletions(), expiry.logStartOffset()));
    }

    private void delete(TieredReplica replica, List<RemoteSegment> segments, long logStartOffset) {
        if (replica.deleting.isRunning || replica.log().logStartOffset() < logStartOffset) {
            return;
        }
        track(replica, deleter.delete(segments, replica::isCurrent));
    }

    private void track(TieredReplica replica, CompletableFuture<Void> deletion) {
        replica.deleting.isRunning = true;
        context.finish(deletion, (nothing, failure) -> {
            replica.deleting.isRunning = false;
            replica.deleting.onResult(failure);
            replica.survey();
        });
    }

    /** Changes a log on a thread of its disk, unless it was truncated after the view. */
    private CompletableFuture<Void> change(TieredReplica replica, TierView view, Runnable change) {
        UnifiedLog log = replica.log();
        Runnable task = () -> {
            if (log.truncations() == view.truncations() && !log.isClosed()) {
                change.run();
                log.notifyReaders();
            }
        };
        return context.onLoop(CompletableFuture.runAsync(task, replica.diskThreads()));
    }

    private Expiry expiry(UnifiedLog log, TierView view, Inventory inventory) {
        LogConfig config = log.config();
        // An old copy of ZooKeeper's data may have a shorter retention.
        var limits = config.delete() && !context.broker().coordination().isRestored()
                ? new Expiry.Limits(config.retentionMs(), config.retentionBytes(), context.copyMs())
                : new Expiry.Limits(-1, -1, context.copyMs());
        long highWatermark = log.highWatermark();
        List<Extent> local = limits.retentionBytes() < 0
                ? List.of()
                : log.logSegments().stream()
                        .map(segment -> {
                            // Before its end, so that it has no bytes of later offsets.
                            long size = segment.size();
                            return new Extent(segment.baseOffset(), log.segmentEndOffset(segment) - 1, size);
                        })
                        .toList();
        return Expiry.of(view, inventory, local, highWatermark, limits, clock.nowMs());
    }
}
