package io.barnabas.server.replica.roles;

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
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.hosted.PartitionRegistry;
import io.barnabas.server.replica.logs.PartitionLogs;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops replicas and deletes their logs on the controller's request (StopReplica). Also stops replicas that have moved
 * to other brokers according to UpdateMetadata.
 */
public final class ReplicaStopper {
    private static final Logger LOG = LoggerFactory.getLogger("state.change.logger");
    /** The leader epoch of a topic that is being deleted. No epoch can be newer. */
    private static final int EPOCH_DURING_DELETE = -2;
    /** The leader epoch of a request that has none. */
    private static final int NO_EPOCH = -1;

    private record Stop(TopicPartition partition, boolean delete, int leaderEpoch) {}

    private final int brokerId;
    private final PartitionRegistry partitions;
    private final PartitionLogs logs;
    private final WaitingRoles waiting;
    private final DiskSteps steps;
    private final StalledReplicas stalled;
    private final ReplicaFetchers fetchers;

    public ReplicaStopper(
            int brokerId,
            PartitionRegistry partitions,
            PartitionLogs logs,
            DelayedChanges delayed,
            ReplicaFetchers fetchers) {
        this.brokerId = brokerId;
        this.partitions = partitions;
        this.logs = logs;
        this.waiting = delayed.roles();
        this.steps = delayed.steps();
        this.stalled = delayed.stalled();
        this.fetchers = fetchers;
    }

    /** Applies a request whose epochs have been checked. It handles all three formats of StopReplica. */
    public StopReplicaResponseData apply(StopReplicaRequestData request) {
        List<Stop> stops = stopsOf(request);
        stops.forEach(stop -> stalled.onStop(stop.partition()));
        List<Errors> results = steps.run(stops.stream().map(this::stepOf).toList());
        // The controller forgets a deleted topic when it has this response.
        while (!steps.tryRun(null, logs::flushDeletions)) {
            LOG.debug("[Broker id={}] A disk has stalled. Flushing the deletions on the others", brokerId);
        }
        StopReplicaResponseData response = new StopReplicaResponseData();
        for (int i = 0; i < stops.size(); i++) {
            TopicPartition tp = stops.get(i).partition();
            Errors error = stops.get(i).delete() && logs.isDeletionDelayed(tp) ? stalled.report(tp) : results.get(i);
            response.partitionErrors()
                    .add(new StopReplicaPartitionError()
                            .setTopicName(tp.topic())
                            .setPartitionIndex(tp.partition())
                            .setErrorCode(error.code()));
        }
        stalled.reportResumed();
        return response;
    }

    private static List<Stop> stopsOf(StopReplicaRequestData request) {
        List<Stop> stops = new ArrayList<>();
        boolean delete = request.deletePartitions();
        request.ungroupedPartitions()
                .forEach(partition -> stops.add(new Stop(
                        new TopicPartition(partition.topicName(), partition.partitionIndex()), delete, NO_EPOCH)));
        request.topics().forEach(topic -> topic.partitionIndexes()
                .forEach(index -> stops.add(new Stop(new TopicPartition(topic.name(), index), delete, NO_EPOCH))));
        request.topicStates().forEach(topic -> {
            for (StopReplicaPartitionState state : topic.partitionStates()) {
                TopicPartition tp = new TopicPartition(topic.topicName(), state.partitionIndex());
                stops.add(new Stop(tp, state.deletePartition(), state.leaderEpoch()));
            }
        });
        return stops;
    }

    /**
     * Stops, but does not delete, hosted partitions that belong to other brokers according to a change of the metadata. StopReplica does
     * not reach a broker that is not registered, and without this check the broker would continue to lead when it returns.
     */
    public void stopMoved(MetadataImage image, MetadataDelta delta) {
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
        // The epoch of a topic that was created again, or is being deleted, cannot be compared with the replica's.
        int epoch = sameTopic && state.leader() != LeaderAndIsr.LEADER_DURING_DELETE ? state.leaderEpoch() : NO_EPOCH;
        if (steps.run(List.of(stepOf(new Stop(tp, false, epoch)))).get(0) == Errors.NONE) {
            LOG.info(
                    "[Broker id={}] Stopped the replica of {}: it has moved to brokers {}",
                    brokerId,
                    tp,
                    state.replicas());
        }
    }

    /** The step of a stop that was postponed. Its epoch was checked then. */
    public DiskSteps.Step stepOf(TopicPartition tp, boolean delete) {
        return stepOf(new Stop(tp, delete, NO_EPOCH));
    }

    private DiskSteps.Step stepOf(Stop stop) {
        TopicPartition tp = stop.partition();
        return new DiskSteps.Step(
                tp,
                () -> isOutdated(stop) ? Errors.FENCED_LEADER_EPOCH : tryStop(tp, stop.delete()),
                () -> isOutdated(stop) ? Errors.FENCED_LEADER_EPOCH : stalled.postponeStop(tp, stop.delete()));
    }

    private boolean isOutdated(Stop stop) {
        HostedPartition hosted = partitions.get(stop.partition());
        int epoch = stop.leaderEpoch();
        return epoch != EPOCH_DURING_DELETE
                && epoch != NO_EPOCH
                && (epoch < waiting.leaderEpoch(stop.partition())
                        || (hosted != null && epoch < hosted.partition().state().leaderEpoch()));
    }

    private Errors tryStop(TopicPartition tp, boolean delete) {
        try {
            stop(tp, delete);
            return Errors.NONE;
        } catch (ApiException e) {
            LOG.error("[Broker id={}] Could not stop replica {}: {}", brokerId, tp, e.getMessage());
            return e.error();
        }
    }

    private void stop(TopicPartition tp, boolean delete) {
        waiting.take(tp);
        HostedPartition hosted = partitions.get(tp);
        if (hosted != null) {
            Partition partition = hosted.partition();
            // At once, because the event below may wait for a write that must not be acknowledged any more.
            hosted.fence();
            fetchers.unfollow(tp);
            // Remove the partition from the registry first, so that a woken request does not find it again.
            partitions.remove(tp);
            hosted.owner().executeAndWait(() -> {
                partition.makeOffline(false);
                hosted.notifyRole();
            });
            hosted.onRoleChange();
        }
        if (delete) {
            logs.delete(tp);
        }
        LOG.debug("[Broker id={}] partition={} stopped, delete={}", brokerId, tp, delete);
    }
}
