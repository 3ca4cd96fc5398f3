package io.barnabas.feature.tier;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.feature.tier.rules.Inventory;
import io.barnabas.feature.tier.rules.Lineage;
import io.barnabas.feature.tier.rules.PartitionSegments;
import io.barnabas.feature.tier.rules.StartRepair;
import io.barnabas.feature.tier.rules.TierView;
import io.barnabas.feature.tier.store.TierMetrics;
import io.barnabas.metadata.Tiering;
import io.barnabas.partition.Follower;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Partition;
import io.barnabas.partition.PartitionState;
import io.barnabas.storage.log.LogTier;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A tiered log in one role. Another role or another log gets a new instance, so that work which has begun only has to check {@link
 * #isCurrent}. It belongs to the loop, apart from {@link #status}.
 */
final class TieredReplica {
    private static final Logger LOG = LoggerFactory.getLogger(TieredReplica.class);

    /** The state of one kind of work for a replica. */
    final class Work {
        private final String what;
        boolean isRunning;
        private int failures;
        private volatile @Nullable Failure failure;

        private Work(String what) {
            this.what = what;
        }

        /** The failures in a row. */
        int failures() {
            return failures;
        }

        /** Records the result of an attempt: the reason of its failure, or null. */
        void onResult(@Nullable String reason) {
            Failure before = failure;
            if (reason == null) {
                failures = 0;
                failure = null;
                if (before != null) {
                    LOG.info("Tiered storage can {} of {} again", what, topicPartition());
                }
            } else if (isCurrent()) {
                failures++;
                failure = new Failure(reason, before == null ? context.loop().nowMs() : before.sinceMs());
                if (before == null) {
                    LOG.warn("Tiered storage could not {} of {}: {}. Retrying", what, topicPartition(), reason);
                }
            }
        }

        private @Nullable String problem() {
            Failure last = failure;
            return last == null ? null : "Could not " + what + ": " + last.reason() + ".";
        }
    }

    private record Failure(String reason, long sinceMs) {}

    private record RemoteSummary(long bytes, int segments, int foreignSegments, @Nullable String problem) {}

    final Work copying = new Work("copy a segment");
    final Work moving = new Work("update the log start offset");
    final Work deleting = new Work("delete a remote segment");
    private final Work looking = new Work("check a remote segment");

    private final TierContext context;
    private final Partition partition;
    private final UnifiedLog log;
    private final Uuid topicId;
    private final PartitionState role;
    private final SeenCopies copies;
    private final FormerLog formerLog;

    /** {@link LogTier#enablings} before the metadata was last read to its end for this log; -1 if it never was. */
    private int caughtUpEnablings;

    private boolean isRetired;
    private volatile RemoteSummary survey = new RemoteSummary(0, 0, 0, null);

    /** Returns null unless the broker leads or follows the partition, with a log that has the topic's id. */
    static @Nullable TieredReplica of(TierContext context, TopicPartition name) {
        UnifiedLog log = context.logs().getLog(name).orElse(null);
        Uuid topicId = log == null ? null : log.topicId().orElse(null);
        if (log == null || topicId == null) {
            return null;
        }
        try {
            Partition partition = context.broker().replicaManager().partition(name.topic(), name.partition());
            var replica = new TieredReplica(context, partition, log, topicId);
            return replica.isCurrent() ? replica : null;
        } catch (ApiException notHosted) {
            return null;
        }
    }

    private TieredReplica(TierContext context, Partition partition, UnifiedLog log, Uuid topicId) {
        this.context = context;
        this.partition = partition;
        this.log = log;
        this.topicId = topicId;
        this.role = partition.state();
        this.copies = new SeenCopies(context.store(), context.lookups());
        this.formerLog = new FormerLog(context, topicId, log.topicPartition().partition());
        // A copied end that still counts shows that an earlier role has caught up.
        int enablings = log.tier().enablings();
        this.caughtUpEnablings = log.tier().copiedEnd() > 0 ? enablings : -1;
    }

    UnifiedLog log() {
        return log;
    }

    Executor diskThreads() {
        return partition.log().diskThreads();
    }

    Uuid topicId() {
        return topicId;
    }

    TopicPartition topicPartition() {
        return log.topicPartition();
    }

    boolean leads() {
        return role instanceof Leader;
    }

    /** Whether the topic has given up its remote segments, and this log needs none of them. */
    boolean isPurging() {
        return Tiering.isPurging(log.config().overrides()) && !log.tier().isTiered();
    }

    /** The leader epoch that the broker has now. */
    int leaderEpoch() {
        return partition.state().leaderEpoch();
    }

    /**
     * Whether the broker still serves this log in this role. A log that the cluster does not know under its topic id is left alone: the
     * settings under its name are not its own.
     */
    boolean isCurrent() {
        boolean hasRole = leads()
                ? partition.hasLedSince(role.leaderEpoch())
                : partition.state() instanceof Follower && !partition.isFenced();
        return hasRole
                && !isRetired
                && log.equals(context.logs().getLog(topicPartition()).orElse(null))
                && context.broker().metadataCache().image().hasPartition(topicPartition(), log.topicId());
    }

    void retire() {
        isRetired = true;
        context.metrics().clearLevels(topicPartition());
    }

    /** Returns the log with the metadata that has been read so far; null while that is loading. */
    @Nullable
    TierView view() {
        PartitionSegments segments =
                context.metadata().segments(topicId, topicPartition().partition());
        return segments == null ? null : view(segments);
    }

    /** Returns the log with all metadata that was committed before this call. The result completes on the loop. */
    CompletableFuture<TierView> catchUp() {
        assert context.loop().inLoop();
        int enablings = log.tier().enablings();
        return context.metadata().catchUp(topicId, topicPartition().partition()).thenApply(segments -> {
            caughtUpEnablings = Math.max(caughtUpEnablings, enablings);
            return view(segments);
        });
    }

    /** Whether the view may list copies that were deleted while the tier was off. None counts until the next {@link #catchUp}. */
    boolean mayListPurgedCopies(TierView view) {
        return caughtUpEnablings != log.tier().enablings()
                && !view.segments().all().isEmpty();
    }

    private TierView view(PartitionSegments segments) {
        // The log changes meanwhile. In this order, the epochs cover all offsets from the start to the end.
        int truncations = log.truncations();
        long end = log.logEndOffset();
        List<EpochEntry> epochs = log.tier().epochs();
        long localStart = log.localStartOffset();
        long start = log.logStartOffset();
        return new TierView(
                new Lineage(epochs, start, end),
                Math.max(start, localStart),
                log.tier().isEnabled(),
                log.tier().wasTiered(),
                truncations,
                segments);
    }

    /** Lets local retention delete the copied segments. Returns the first offset that is not copied. */
    long updateCopiedEnd(TierView view) {
        assert context.loop().inLoop();
        long end = view.copiedEnd(copies::mayExist);
        log.tier().copyCheck().setSeenEnd(copies.seenEnd(view));
        log.tier().copyCheck().setLimits(view::timestampLimit);
        log.tier().setCopiedEnd(end > view.logStartOffset() ? end : 0, view.truncations(), caughtUpEnablings);
        return end;
    }

    /** Updates the copied end, the status and the metrics. It visits all remote segments. */
    void survey() {
        TierView view = view();
        if (view != null && isCurrent()) {
            survey(view);
        }
    }

    Inventory survey(TierView view) {
        long copiedEnd = updateCopiedEnd(view);
        long beganNs = context.broker().time().nanoseconds();
        Inventory inventory = inventory(view);
        lookFor(copies.unseen(view, inventory.own()));
        // A follower does not know the epochs beyond its end yet.
        int foreign = leads() && !view.lacksEpochs() && !isPurging()
                ? inventory.foreign().size()
                : 0;
        String problem = problem(view, inventory);
        if (problem == null && leads() && !view.lacksEpochs() && !isPurging()) {
            problem = formerLog.check(leaderEpoch(), view, inventory);
        }
        report(new RemoteSummary(
                Inventory.bytes(inventory.own()), inventory.own().size(), foreign, problem));
        if (leads()) {
            context.metrics()
                    .setLevels(
                            topicPartition(),
                            new TierMetrics.Levels(
                                    log.tier().bytesFrom(copiedEnd),
                                    log.tier().segmentsFrom(copiedEnd),
                                    Inventory.bytes(inventory.obsolete()) + Inventory.bytes(inventory.deleting()),
                                    (long) inventory.obsolete().size()
                                            + inventory.deleting().size(),
                                    survey.bytes(),
                                    view.segments().all().size(),
                                    TimeUnit.NANOSECONDS.toMillis(
                                            context.broker().time().nanoseconds() - beganNs)));
        }
        return inventory;
    }

    /** Returns the remote segments, without the unfinished copies that may replace a lost one. Those must not be deleted. */
    Inventory inventory(TierView view) {
        Inventory inventory = Inventory.of(view);
        for (RemoteSegment lost : copies.lost(view, inventory.own())) {
            inventory
                    .unfinished()
                    .removeIf(each -> each.startOffset() <= lost.endOffset() && each.endOffset() >= lost.startOffset());
        }
        return inventory;
    }

    private void lookFor(List<RemoteSegment> unseen) {
        if (looking.isRunning) {
            return;
        }
        if (unseen.isEmpty()) {
            looking.onResult(null);
            return;
        }
        looking.isRunning = true;
        context.finish(copies.lookFor(unseen, this::isCurrent), (nothing, failure) -> {
            looking.onResult(failure);
            // First, so that it does not look again before the next round.
            survey();
            looking.isRunning = false;
        });
    }

    private void report(RemoteSummary next) {
        if (next.problem() != null && !next.problem().equals(survey.problem())) {
            LOG.warn("Tiered storage of {}: {}", topicPartition(), next.problem());
        }
        if (next.foreignSegments() > 0 && survey.foreignSegments() == 0) {
            LOG.warn(
                    "{} remote segments of {} are not part of its log, for example after an unclean election or the loss"
                            + " of a disk. kafka-tier.sh --salvage can save their records until retention deletes them",
                    next.foreignSegments(),
                    topicPartition());
        }
        survey = next;
    }

    private @Nullable String problem(TierView view, Inventory inventory) {
        String lost = copies.problem(view, inventory.own());
        if (lost != null) {
            return lost;
        }
        if (leads()
                && !view.isEnabled()
                && !isPurging()
                && inventory.foreign().stream().anyMatch(each -> each.endOffset() < view.logStartOffset())) {
            return "It has remote segments below its log start, and tiered storage is switched off. A leader may have taken"
                    + " the topic for a local one. They are kept until retention.ms has passed. Save them with"
                    + " kafka-tier.sh --salvage. Then set remote.storage.enable=true, while no broker of Apache Kafka leads:"
                    + " it would delete them at once.";
        }
        if (!view.hasRemoteRecords()
                || view.lacksEpochs()
                || StartRepair.of(view).isPresent()) {
            return null;
        }
        long missing = view.lineage().copiedEnd(view.segments(), view.logStartOffset());
        // A follower cannot tell: its log may end inside a remote segment, or be about to start from the tier.
        if (leads() && missing < view.localStartOffset()) {
            return "No remote segment is known for offsets " + missing + " to " + (view.nextReadable(missing) - 1)
                    + ", so they cannot be read, and retention stops there. Rebuild __remote_log_metadata with"
                    + " kafka-tier.sh, or give them and all earlier records up with kafka-delete-records.sh.";
        }
        return view.isEnabled()
                ? null
                : "It has remote segments, but the topic's settings have switched tiered storage off, so nothing is"
                        + " copied. Set remote.storage.enable=true and cleanup.policy=delete.";
    }

    /** Any thread may call it. */
    TierStatus.Partition status(@Nullable String readProblem) {
        LogTier tier = log.tier();
        RemoteSummary last = survey;
        Failure stall = tier.isCopying() ? copying.failure : null;
        long copiedEnd = tier.copiedEnd();
        long uncopied = Math.max(copiedEnd, log.localStartOffset());
        String problem = Stream.of(
                        tier.copyCheck().problem(),
                        last.problem(),
                        stall == null ? null : copying.problem(),
                        moving.problem(),
                        deleting.problem(),
                        looking.problem(),
                        readProblem)
                .filter(Objects::nonNull)
                .collect(Collectors.joining(" "));
        return new TierStatus.Partition(
                topicPartition(),
                leads(),
                log.logStartOffset(),
                log.localStartOffset(),
                copiedEnd,
                log.size(),
                last.bytes(),
                last.segments(),
                tier.bytesFrom(uncopied),
                tier.segmentsFrom(uncopied),
                stall == null ? 0 : Math.max(1, context.loop().nowMs() - stall.sinceMs()),
                last.foreignSegments(),
                problem.isEmpty() ? null : problem);
    }
}
