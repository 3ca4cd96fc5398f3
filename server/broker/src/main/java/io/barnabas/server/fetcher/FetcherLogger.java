package io.barnabas.server.fetcher;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.FollowerLog.Truncation;
import io.barnabas.server.link.LinkException;
import io.barnabas.storage.log.DiskFullException;
import java.util.LinkedHashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the log lines of a fetcher with Apache's texts and logger names. An outage is one line at its start and one at
 * its end. Roles that change together are one line.
 */
final class FetcherLogger {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.ReplicaFetcherThread");
    private static final Logger MANAGER_LOG = LoggerFactory.getLogger("kafka.server.ReplicaFetcherManager");

    /**
     * The number of failures at which an unknown topic is logged as a warning. The backoff doubles, so brokers have had a tenth of a second
     * to learn of the topic.
     */
    private static final int FAILURES_THAT_ARE_NOT_TRANSIENT = 3;

    private final String ident;
    private final String managerIdent;
    private final int brokerId;
    private final int leaderId;
    private final Set<String> added = new LinkedHashSet<>();
    private final Set<TopicPartition> removed = new LinkedHashSet<>();

    FetcherLogger(int brokerId, int leaderId, int fetcherId) {
        this.brokerId = brokerId;
        this.leaderId = leaderId;
        this.ident =
                "[ReplicaFetcher replicaId=" + brokerId + ", leaderId=" + leaderId + ", fetcherId=" + fetcherId + "] ";
        this.managerIdent = "[ReplicaFetcherManager on broker " + brokerId + "] ";
        LOG.info("{}Starting", ident);
    }

    void shuttingDown() {
        LOG.info("{}Shutdown completed", ident);
    }

    void added(FollowedPartition partition) {
        removed.remove(partition.topicPartition());
        added.add(partition.topicPartition() + " (leaderEpoch=" + partition.leaderEpoch() + ", offset="
                + partition.position().fetchOffset() + ")");
    }

    void removed(FollowedPartition partition) {
        removed.add(partition.topicPartition());
    }

    /** Logs which partitions were added and removed since the last call. */
    void logChanges() {
        if (!removed.isEmpty()) {
            MANAGER_LOG.info("{}Removed fetcher for partitions {}", managerIdent, removed);
            removed.clear();
        }
        if (!added.isEmpty()) {
            MANAGER_LOG.info("{}Added fetcher to broker {} for partitions {}", managerIdent, leaderId, added);
            added.clear();
        }
    }

    void unreachable(LinkException failure, boolean first, int partitions) {
        if (first) {
            LOG.warn(
                    "{}Error in response for fetch request (type=FetchRequest, replicaId={}, partitions={}): {}. "
                            + "Retrying until the leader answers or another broker leads",
                    ident,
                    brokerId,
                    partitions,
                    failure.getMessage());
        } else {
            LOG.debug("{}Error in response for fetch request: {}", ident, failure.getMessage());
        }
    }

    void reachable() {
        LOG.info("{}The leader responds again", ident);
    }

    void sessionRefused(Errors error) {
        LOG.info("{}Node {} was unable to process the fetch request with its session: {}.", ident, leaderId, error);
    }

    /** Logs which records were truncated, if any. */
    void truncated(FollowedPartition partition, Truncation truncation) {
        if (truncation.isBelowHighWatermark()) {
            LOG.warn(
                    "{}Truncating {} to offset {} below high watermark {}",
                    ident,
                    partition.topicPartition(),
                    truncation.to(),
                    truncation.highWatermark());
        }
        if (truncation.to() != truncation.from()) {
            LOG.info(
                    "{}Truncated partition {} from offset {} to {} to match leader epoch {}{}",
                    ident,
                    partition.topicPartition(),
                    truncation.from(),
                    truncation.to(),
                    partition.leaderEpoch(),
                    truncation.to() > truncation.from()
                            ? ""
                            : ". Records removed: " + (truncation.from() - truncation.to())
                                    + ". Their leader may have acknowledged them with acks=1");
        }
    }

    void resetToLeaderEnd(FollowedPartition partition, long leaderEnd) {
        LOG.warn(
                "{}Reset fetch offset for partition {} from {} to current leader's latest offset {}",
                ident,
                partition.topicPartition(),
                partition.position().fetchOffset(),
                leaderEnd);
    }

    void resetToLeaderStart(FollowedPartition partition, long leaderStart) {
        LOG.warn(
                "{}Reset fetch offset for partition {} from {} to current leader's start offset {}",
                ident,
                partition.topicPartition(),
                partition.position().fetchOffset(),
                leaderStart);
    }

    /** Warns of the first failure, and then of one in 64. */
    void restoreFailed(FollowedPartition partition, Throwable failure) {
        if (partition.failures % 64 == 0) {
            LOG.warn(
                    "{}The leader has offset {} of {} only in tiered storage, and this replica could not start from there. It tries again: {}",
                    ident,
                    partition.position().fetchOffset(),
                    partition.topicPartition(),
                    failure.getMessage());
        }
    }

    void applyFailed(FollowedPartition partition, Errors error, RuntimeException failure) {
        if (failure instanceof DiskFullException) {
            // The log or its directory logs this failure itself.
            LOG.debug("{}Partition {} pauses: {}", ident, partition.topicPartition(), failure.getMessage());
        } else if (error == Errors.CORRUPT_MESSAGE) {
            LOG.error(
                    "{}Found invalid messages during fetch for partition {} offset {}: {}",
                    ident,
                    partition.topicPartition(),
                    partition.position().fetchOffset(),
                    failure.getMessage());
        } else if (error == Errors.KAFKA_STORAGE_ERROR) {
            LOG.error(
                    "{}Error while processing data for partition {} at offset {}; it is marked as failed: {}",
                    ident,
                    partition.topicPartition(),
                    partition.position().fetchOffset(),
                    failure.getMessage());
        } else {
            LOG.error(
                    "{}Unexpected error occurred while processing data for partition {} at offset {}",
                    ident,
                    partition.topicPartition(),
                    partition.position().fetchOffset(),
                    failure);
        }
    }

    /** Logs the leader's error for a partition. Errors that are normal during a change of leader are logged at DEBUG or INFO. */
    void refused(FollowedPartition partition, Errors error) {
        TopicPartition tp = partition.topicPartition();
        switch (error) {
            case FENCED_LEADER_EPOCH ->
                LOG.info(
                        "{}Partition {} has an older epoch ({}) than the current leader. Fetching pauses until the"
                                + " controller sends the new epoch.",
                        ident,
                        tp,
                        partition.leaderEpoch());
            case UNKNOWN_LEADER_EPOCH ->
                LOG.debug(
                        "{}Remote broker has a smaller leader epoch for partition {} than this replica's current leader"
                                + " epoch of {}.",
                        ident,
                        tp,
                        partition.leaderEpoch());
            case NOT_LEADER_OR_FOLLOWER ->
                LOG.debug(
                        "{}Remote broker is not the leader for partition {}, which could indicate that leadership is"
                                + " moving",
                        ident,
                        tp);
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, INCONSISTENT_TOPIC_ID -> topicUnknown(partition, error);
            default ->
                LOG.error(
                        "{}Error for partition {} at offset {}: {}",
                        ident,
                        tp,
                        partition.position().fetchOffset(),
                        error);
        }
    }

    private void topicUnknown(FollowedPartition partition, Errors error) {
        if (partition.failures == FAILURES_THAT_ARE_NOT_TRANSIENT) {
            LOG.warn(
                    "{}Received {} from the leader for partition {}. The fetcher keeps trying. Unless the topic was"
                            + " just created or deleted, check the leader's log.",
                    ident,
                    error,
                    partition.topicPartition());
        } else {
            LOG.debug("{}Received {} for partition {}", ident, error, partition.topicPartition());
        }
    }
}
