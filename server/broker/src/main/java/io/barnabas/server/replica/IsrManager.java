package io.barnabas.server.replica;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.partition.FollowerFetch;
import io.barnabas.partition.InSyncSet;
import io.barnabas.partition.IsrProposal;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Partition;
import io.barnabas.partition.Replica;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.hosted.PartitionRegistry;
import io.barnabas.server.replica.reads.FetchPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the in-sync replicas (ISR) of the partitions that this broker leads. It processes followers' fetches, checks periodically which
 * followers lag, and lets the controller confirm every change (KIP-497).
 */
final class IsrManager {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.cluster.Partition");
    private static final long RETRY_MS = 500;
    /**
     * The interval at which an unchanged position of a follower is processed. A busy follower may report it thousands of times a second,
     * for example without a fetch session.
     */
    private static final long RESOLUTION_MS = 100;

    private final int brokerId;

    private final long resolutionMs;
    private final ReplicaPeers peers;
    private final Meter shrinks;
    private final Meter expands;
    private final Meter failedUpdates;
    private volatile @Nullable ScheduledExecutorService scheduler;

    IsrManager(ReplicaManagerConfig config, ReplicaPeers peers, Metrics metrics) {
        this.brokerId = config.brokerId();
        this.resolutionMs = Math.min(RESOLUTION_MS, config.replicaLagTimeMaxMs() / 20);
        this.peers = peers;
        this.shrinks = meter(metrics, "IsrShrinksPerSec", "shrinks");
        this.expands = meter(metrics, "IsrExpandsPerSec", "expands");
        this.failedUpdates = meter(metrics, "FailedIsrUpdatesPerSec", "failedUpdates");
    }

    private static Meter meter(Metrics metrics, String name, String unit) {
        return metrics.meter(MetricName.of("kafka.server", "ReplicaManager", name), unit);
    }

    /**
     * Checks for lagging followers twice per replica.lag.time.max.ms, until the scheduler is shut down.
     *
     * @param furtherCheck runs for each partition at the same times
     */
    void start(
            ScheduledExecutorService timer,
            PartitionRegistry partitions,
            long lagTimeMaxMs,
            Consumer<HostedPartition> furtherCheck) {
        scheduler = timer;
        long intervalMs = Math.max(1, lagTimeMaxMs / 2);
        timer.scheduleWithFixedDelay(
                () -> checkAll(partitions, furtherCheck.andThen(this::maybeShrink)),
                intervalMs,
                intervalMs,
                TimeUnit.MILLISECONDS);
    }

    private void checkAll(PartitionRegistry partitions, Consumer<HostedPartition> check) {
        partitions.forEach((tp, hosted) -> {
            try {
                check.accept(hosted);
            } catch (RuntimeException | Error e) {
                // A bug in one partition must not end the checks of all others.
                LOG.error("{}Could not check the in-sync replicas", prefix(hosted.partition()), Failures.triage(e));
            }
        });
    }

    private void maybeShrink(HostedPartition hosted) {
        // Followers cannot catch up with a stalled or withheld leader, and one of them may have to take over.
        if (!hosted.isStalled()
                && !hosted.partition().isWithheld()
                && hosted.partition().inSyncSet().needsShrink()) {
            hosted.executeAlways(() -> {
                IsrProposal proposal = hosted.partition().inSyncSet().maybeShrink();
                if (proposal != null) {
                    logShrink(hosted.partition(), proposal);
                    submit(hosted, proposal);
                }
            });
        }
    }

    /** Updates a follower's progress from its fetch. Thread-safe. */
    void onFollowerFetch(HostedPartition hosted, FetchPartition position) {
        Partition partition = hosted.partition();
        boolean isFull = position.maxBytes() == FollowerFetch.MAX_BYTES_IF_FULL;
        if (partition.inSyncSet().isKnown(position, position.fetcherLogStartOffset(), isFull, resolutionMs)) {
            return;
        }
        // Old versions carry no leader epoch: assume the current one.
        int leaderEpoch = position.currentLeaderEpoch() >= 0
                ? position.currentLeaderEpoch()
                : partition.state().leaderEpoch();
        FollowerFetch fetch = new FollowerFetch(
                position.replicaId(),
                position.replicaEpoch(),
                leaderEpoch,
                position.lastFetchedEpoch(),
                position.fetcherLogStartOffset(),
                position.fetchOffset(),
                isFull);
        // Only the latest position waits. A busy follower repeats it for each idle partition of a disk that hangs.
        Map<Integer, FollowerFetch> waiting = hosted.waitingFollowerFetches();
        if (waiting.put(fetch.brokerId(), fetch) == null) {
            hosted.executeAlways(() -> note(hosted, waiting.remove(fetch.brokerId())));
        }
    }

    private void note(HostedPartition hosted, FollowerFetch fetch) {
        InSyncSet inSyncSet = hosted.partition().inSyncSet();
        Replica.Progress before = inSyncSet.progressOf(fetch.brokerId());
        InSyncSet.FetchOutcome outcome = inSyncSet.onFollowerFetch(fetch);
        if (before != null
                && !requireNonNull(inSyncSet.progressOf(fetch.brokerId())).continues(before)) {
            // After a late request of an old connection, the follower's session must report its position again. After
            // its first fetch, the follower may become the preferred replica of idle consumers.
            hosted.onFetchChange();
        }
        if (outcome == InSyncSet.FetchOutcome.IGNORED) {
            return;
        }
        IsrProposal proposal = inSyncSet.maybeExpand(fetch.brokerId());
        if (proposal != null) {
            submit(hosted, proposal);
        }
        if (fetch.isFull()) {
            // Writes with acks=all would otherwise wait for the next periodic check.
            maybeShrink(hosted);
        }
        if (outcome == InSyncSet.FetchOutcome.HIGH_WATERMARK_MOVED) {
            hosted.onHighWatermark();
        }
        // A fetch also reports the follower's log start offset, for which DeleteRecords waits.
        hosted.deleteWaits().onChange();
    }

    /** Sends an ISR proposal to the controller. */
    private void submit(HostedPartition hosted, IsrProposal proposal) {
        assert hosted.owner().isCurrent();
        if (!(hosted.partition().state() instanceof Leader leader)) {
            return;
        }
        // Making a proposal may have moved the high watermark.
        hosted.onHighWatermark();
        // Each follower is named with the broker epoch of its last fetch (KIP-903). If it has restarted since, perhaps
        // with an empty disk, the controller refuses the proposal, because that fetch no longer says what its log
        // contains.
        List<Long> brokerEpochs = new ArrayList<>(proposal.isr().size());
        for (int member : proposal.isr()) {
            brokerEpochs.add(brokerEpochOf(leader, member));
        }
        peers.inSyncReplicas()
                .propose(
                        new InSyncReplicas.Proposal(
                                hosted.partition().topicPartition(),
                                hosted.topicId(),
                                proposal.leaderEpoch(),
                                proposal.partitionEpoch(),
                                proposal.isr(),
                                brokerEpochs,
                                LeaderAndIsr.RECOVERED),
                        (error, state) -> hosted.executeAlways(() -> onVerdict(hosted, proposal, error, state)));
    }

    private long brokerEpochOf(Leader leader, int member) {
        if (member == brokerId) {
            return peers.brokerEpoch().getAsLong();
        }
        Replica follower = leader.follower(member);
        return follower == null ? -1 : follower.progress().brokerEpoch();
    }

    /**
     * Handles the controller's response to a proposal. An error does not always mean that nothing was stored. For example, the controller
     * stores [1, 2, 3] instead of [1, 2], and the response times out. If the leader went back to [1, 2], it would commit records without
     * broker 3, which the controller can now elect. So in doubt the proposal stays pending, until a retry or a new state from the
     * controller settles it.
     */
    private void onVerdict(
            HostedPartition hosted, IsrProposal proposal, Errors error, @Nullable LeaderAndIsr confirmed) {
        Partition partition = hosted.partition();
        if (!partition.inSyncSet().isPending(proposal)) {
            LOG.debug("{}The answer to {} came too late to matter: {}", prefix(partition), proposal, error);
            return;
        }
        if (error != Errors.NONE) {
            failedUpdates.mark();
        }
        switch (error) {
            case NONE -> {
                if (partition.inSyncSet().onConfirmed(proposal, requireNonNull(confirmed))) {
                    (proposal.expands() ? expands : shrinks).mark();
                    logUpdate(partition, confirmed);
                    hosted.onIsrChange();
                }
            }
            // Only these errors withdraw the proposal. After others it may be stored, so its replicas must still count.
            case OPERATION_NOT_ATTEMPTED, INELIGIBLE_REPLICA -> {
                partition.inSyncSet().onRefused(proposal);
                LOG.info(
                        "{}Failed to alter partition to {} since the controller rejected the request with {}. The"
                                + " leader goes on with {}.",
                        prefix(partition),
                        proposal,
                        error,
                        partition.state());
                hosted.onIsrChange();
            }
            // The controller has a newer state and will send it. Until then nothing more is proposed.
            case UNKNOWN_TOPIC_OR_PARTITION,
                    UNKNOWN_TOPIC_ID,
                    FENCED_LEADER_EPOCH,
                    INVALID_UPDATE_VERSION,
                    INVALID_REQUEST,
                    NEW_LEADER_ELECTED ->
                LOG.info(
                        "{}Failed to alter partition to {} since the controller answered {}. Waiting for its "
                                + "latest state",
                        prefix(partition),
                        proposal,
                        error);
            default -> retryLater(hosted, proposal, error);
        }
    }

    private void retryLater(HostedPartition hosted, IsrProposal proposal, Errors error) {
        LOG.warn(
                "{}Failed to update ISR to {} due to unexpected {}. Retrying.",
                prefix(hosted.partition()),
                proposal,
                error);
        Runnable retry = () -> hosted.executeAlways(() -> {
            if (hosted.partition().inSyncSet().isPending(proposal)) {
                submit(hosted, proposal);
            }
        });
        if (scheduler != null) {
            Loop.trySchedule(scheduler, retry, RETRY_MS);
        }
    }

    private void logShrink(Partition partition, IsrProposal proposal) {
        if (!LOG.isInfoEnabled() || !(partition.state() instanceof Leader leader)) {
            return;
        }
        StringBuilder lagging = new StringBuilder();
        for (int member : leader.isr()) {
            Replica follower = proposal.isr().contains(member) ? null : leader.follower(member);
            if (follower != null) {
                lagging.append(lagging.isEmpty() ? "" : " ")
                        .append("(brokerId: ")
                        .append(member)
                        .append(", endOffset: ")
                        .append(follower.progress().logEndOffset())
                        .append(", lastCaughtUpTimeMs: ")
                        .append(follower.progress().lastCaughtUpTimeMs())
                        .append(')');
            }
        }
        LOG.info(
                "{}Shrinking ISR from {} to {}. Leader: (highWatermark: {}, endOffset: {}). Out of sync replicas: {}.",
                prefix(partition),
                joined(leader.isr()),
                joined(proposal.isr()),
                partition.log().highWatermark(),
                partition.log().logEndOffset(),
                lagging);
    }

    private void logUpdate(Partition partition, LeaderAndIsr confirmed) {
        LOG.info(
                "{}ISR updated to {} {} and version updated to {}",
                prefix(partition),
                joined(confirmed.isr()),
                partition.inSyncSet().isUnderMinIsr() ? "(under-min-isr)" : "",
                confirmed.partitionEpoch());
    }

    private String prefix(Partition partition) {
        return "[Partition " + partition.topicPartition() + " broker=" + brokerId + "] ";
    }

    private static String joined(List<Integer> ids) {
        StringBuilder joined = new StringBuilder();
        for (int id : ids) {
            joined.append(joined.isEmpty() ? "" : ",").append(id);
        }
        return joined.toString();
    }
}
