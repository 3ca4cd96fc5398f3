package io.barnabas.server.replica;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaRequestData.StopReplicaPartitionState;
import io.barnabas.common.message.StopReplicaResponseData;
import io.barnabas.common.message.StopReplicaResponseData.StopReplicaPartitionError;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.MetadataDelta;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.partition.Partition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops replicas and deletes their logs on the controller's request (StopReplica). Also stops replicas that have moved
 * to other brokers according to UpdateMetadata.
 */
final class ReplicaStopper {
    private static final Logger LOG = LoggerFactory.getLogger("state.change.logger");
    /** The leader epoch of a topic that is being deleted. No epoch can be newer. */
    private static final int EPOCH_DURING_DELETE = -2;
    /** The leader epoch of a request that has none. */
    private static final int NO_EPOCH = -1;

    private final int brokerId;
    private final PartitionRegistry partitions;
    private final PartitionLogs logs;
    private final WaitingRoles waiting;
    private final ReplicaFetchers fetchers;

    ReplicaStopper(
            int brokerId,
            PartitionRegistry partitions,
            PartitionLogs logs,
            WaitingRoles waiting,
            ReplicaFetchers fetchers) {
        this.brokerId = brokerId;
        this.partitions = partitions;
        this.logs = logs;
        this.waiting = waiting;
        this.fetchers = fetchers;
    }

    /** Applies a request whose epochs have been checked. It handles all three formats of StopReplica. */
    StopReplicaResponseData apply(StopReplicaRequestData request) {
        StopReplicaResponseData response = new StopReplicaResponseData();
        boolean delete = request.deletePartitions();
        request.ungroupedPartitions()
                .forEach(partition -> stop(
                        response,
                        new TopicPartition(partition.topicName(), partition.partitionIndex()),
                        delete,
                        NO_EPOCH));
        request.topics().forEach(topic -> topic.partitionIndexes()
                .forEach(index -> stop(response, new TopicPartition(topic.name(), index), delete, NO_EPOCH)));
        request.topicStates().forEach(topic -> {
            for (StopReplicaPartitionState state : topic.partitionStates()) {
                TopicPartition tp = new TopicPartition(topic.topicName(), state.partitionIndex());
                stop(response, tp, state.deletePartition(), state.leaderEpoch());
            }
        });
        // The controller forgets a deleted topic when it has this response.
        logs.flushDeletions();
        return response;
    }

    /**
     * Stops, but does not delete, hosted partitions that belong to other brokers according to a change of the metadata. StopReplica does
     * not reach a broker that is not registered, and without this check the broker would continue to lead when it returns.
     */
    void stopMoved(MetadataImage image, MetadataDelta delta) {
        delta.forEachChangedPartition((topic, state) -> maybeStopMoved(topic, image.topicId(topic), state));
    }

    private void maybeStopMoved(String topic, Uuid topicId, PartitionImage state) {
        if (state.replicas().contains(brokerId)) {
            return;
        }
        TopicPartition tp = new TopicPartition(topic, state.partitionIndex());
        HostedPartition hosted = partitions.get(tp);
        if (hosted == null && !waiting.contains(tp)) {
            return;
        }
        boolean sameTopic = hosted == null || hosted.mayBe(topicId);
        int epoch = sameTopic && state.leader() != LeaderAndIsr.LEADER_DURING_DELETE ? state.leaderEpoch() : NO_EPOCH;
        if (stop(tp, false, epoch) == Errors.NONE) {
            LOG.info(
                    "[Broker id={}] Stopped the replica of {}: it has moved to brokers {}",
                    brokerId,
                    tp,
                    state.replicas());
        }
    }

    private void stop(StopReplicaResponseData response, TopicPartition tp, boolean delete, int leaderEpoch) {
        Errors error;
        try {
            error = stop(tp, delete, leaderEpoch);
        } catch (ApiException e) {
            LOG.error("[Broker id={}] Could not stop replica {}: {}", brokerId, tp, e.getMessage());
            error = e.error();
        }
        response.partitionErrors()
                .add(new StopReplicaPartitionError()
                        .setTopicName(tp.topic())
                        .setPartitionIndex(tp.partition())
                        .setErrorCode(error.code()));
    }

    private Errors stop(TopicPartition tp, boolean delete, int leaderEpoch) {
        HostedPartition hosted = partitions.get(tp);
        boolean epochCounts = leaderEpoch != EPOCH_DURING_DELETE && leaderEpoch != NO_EPOCH;
        if (epochCounts && leaderEpoch < waiting.leaderEpoch(tp)) {
            return Errors.FENCED_LEADER_EPOCH;
        }
        if (hosted != null) {
            Partition partition = hosted.partition();
            if (epochCounts && leaderEpoch < partition.state().leaderEpoch()) {
                return Errors.FENCED_LEADER_EPOCH;
            }
            fetchers.unfollow(tp);
            // Remove the partition from the registry first, so that a woken request does not find it again.
            partitions.remove(tp);
            hosted.owner().executeAndWait(() -> {
                partition.makeOffline(false);
                hosted.notifyRole();
            });
            hosted.onRoleChange();
        }
        waiting.take(tp);
        if (delete) {
            logs.delete(tp);
        }
        LOG.debug("[Broker id={}] partition={} stopped, delete={}", brokerId, tp, delete);
        return Errors.NONE;
    }
}
