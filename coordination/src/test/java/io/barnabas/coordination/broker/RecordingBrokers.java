package io.barnabas.coordination.broker;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrResponseData;
import io.barnabas.common.message.LeaderAndIsrResponseData.LeaderAndIsrPartitionError;
import io.barnabas.common.message.LeaderAndIsrResponseData.LeaderAndIsrTopicError;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaResponseData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataResponseData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.RawTaggedField;
import io.barnabas.controller.PartitionAndReplica;
import io.barnabas.coordination.BrokerChannel;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EncodedUpdateMetadata;
import io.barnabas.metadata.LogEnd;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Brokers that note what the controller tells them, and do at once what it asks. */
final class RecordingBrokers implements BrokerChannel {
    private static final byte FULL = 2;

    final Map<Integer, Long> reachable = new ConcurrentHashMap<>();
    /** What to call when a broker has not answered for too many requests. */
    final Map<Integer, Runnable> overflows = new ConcurrentHashMap<>();
    /** Leader by partition as last told to each broker by UpdateMetadata. */
    final Map<Integer, Map<TopicPartition, Integer>> metadata = new ConcurrentHashMap<>();
    /** Leader by partition as last told to each broker by LeaderAndIsr. */
    final Map<Integer, Map<TopicPartition, Integer>> leaders = new ConcurrentHashMap<>();

    /** Replicas on failed directories. */
    final Set<PartitionAndReplica> failed = ConcurrentHashMap.newKeySet();

    /** What each broker says about its logs. One without an entry does not answer. */
    final Map<Integer, LogEnd> logEnds = new ConcurrentHashMap<>();

    /** The brokers that answer a query for log ends only after its time-out, when they get the next one. */
    final Set<Integer> slow = ConcurrentHashMap.newKeySet();

    /** Thrown by the next request, if it is set. */
    final AtomicReference<Error> nextError = new AtomicReference<>();

    private final Map<Integer, Integer> controllerEpochs = new ConcurrentHashMap<>();
    private final Map<Integer, Runnable> heldResponses = new ConcurrentHashMap<>();
    private final List<ApiMessage> sent = new ArrayList<>();

    synchronized List<ApiMessage> sent() {
        return new ArrayList<>(sent);
    }

    synchronized void clear() {
        sent.clear();
    }

    @Override
    public void addBroker(BrokerRegistration broker, Runnable onOverflow) {
        overflows.put(broker.id(), onOverflow);
        reachable.put(broker.id(), broker.epoch());
    }

    @Override
    public void removeBroker(int brokerId) {
        reachable.remove(brokerId);
    }

    @Override
    public void send(int brokerId, ApiMessage message, short version, Consumer<ApiMessage> onResponse) {
        ApiMessage request = message instanceof EncodedUpdateMetadata encoded ? encoded.decode() : message;
        Error error = nextError.getAndSet(null);
        if (error != null) {
            throw error;
        }
        if (request instanceof OffsetForLeaderEpochRequestData query) {
            LogEnd end = logEnds.get(brokerId);
            if (end != null) {
                Runnable response = () -> onResponse.accept(responseTo(end, query));
                Runnable due = slow.contains(brokerId) ? heldResponses.put(brokerId, response) : response;
                Optional.ofNullable(due).ifPresent(Runnable::run);
            }
            return;
        }
        synchronized (this) {
            // Like real brokers, ignore the requests of a former controller.
            if (epoch(request) < controllerEpochs.getOrDefault(brokerId, 0)) {
                return;
            }
            controllerEpochs.put(brokerId, epoch(request));
            sent.add(request);
        }
        if (request instanceof UpdateMetadataRequestData update) {
            Map<TopicPartition, Integer> known = metadata.computeIfAbsent(brokerId, id -> new ConcurrentHashMap<>());
            if (update.type() == FULL) {
                known.clear();
            }
            update.topicStates().forEach(topic -> topic.partitionStates().forEach(p -> {
                TopicPartition partition = new TopicPartition(topic.topicName(), p.partitionIndex());
                if (p.leader() == -2) {
                    known.remove(partition);
                } else {
                    known.put(partition, p.leader());
                }
            }));
            onResponse.accept(new UpdateMetadataResponseData());
        } else if (request instanceof LeaderAndIsrRequestData leaderAndIsr) {
            Map<TopicPartition, Integer> known = leaders.computeIfAbsent(brokerId, id -> new ConcurrentHashMap<>());
            leaderAndIsr.topicStates().forEach(topic -> topic.partitionStates()
                    .forEach(p -> known.put(new TopicPartition(topic.topicName(), p.partitionIndex()), p.leader())));
            onResponse.accept(responseTo(brokerId, leaderAndIsr));
        } else if (request instanceof StopReplicaRequestData) {
            onResponse.accept(new StopReplicaResponseData());
        }
    }

    private static OffsetForLeaderEpochResponseData responseTo(LogEnd end, OffsetForLeaderEpochRequestData query) {
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        query.topics().forEach(topic -> response.topics()
                .add(new OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult()
                        .setTopic(topic.topic())
                        .setPartitions(topic.partitions().stream()
                                .map(asked -> new OffsetForLeaderEpochResponseData.EpochEndOffset()
                                        .setPartition(asked.partition())
                                        .setLeaderEpoch(end.lastEpoch())
                                        .setEndOffset(end.endOffset()))
                                .toList())));
        if (end.intact()) {
            var tag = new RawTaggedField(LogEnd.INTACT_TAG, new byte[0]);
            response.topics().forEach(topic -> topic.partitions()
                    .forEach(answer -> answer.unknownTaggedFields().add(tag)));
        }
        return response;
    }

    /** Reports errors for the replicas in a failed directory of that broker. */
    private LeaderAndIsrResponseData responseTo(int brokerId, LeaderAndIsrRequestData request) {
        LeaderAndIsrResponseData response = new LeaderAndIsrResponseData();
        request.topicStates().forEach(topic -> {
            LeaderAndIsrTopicError errors = new LeaderAndIsrTopicError().setTopicId(topic.topicId());
            topic.partitionStates().forEach(p -> {
                boolean lost = failed.contains(
                        new PartitionAndReplica(new TopicPartition(topic.topicName(), p.partitionIndex()), brokerId));
                errors.partitionErrors()
                        .add(new LeaderAndIsrPartitionError()
                                .setPartitionIndex(p.partitionIndex())
                                .setErrorCode((lost ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE).code()));
            });
            response.topics().add(errors);
        });
        return response;
    }

    private static int epoch(ApiMessage request) {
        if (request instanceof UpdateMetadataRequestData update) {
            return update.controllerEpoch();
        }
        return request instanceof LeaderAndIsrRequestData leaderAndIsr
                ? leaderAndIsr.controllerEpoch()
                : ((StopReplicaRequestData) request).controllerEpoch();
    }

    boolean knows(int brokerId, String topic, int partitions) {
        Map<TopicPartition, Integer> known = metadata.getOrDefault(brokerId, Map.of());
        return known.keySet().stream().filter(p -> p.topic().equals(topic)).count() == partitions;
    }

    Integer leader(int brokerId, String topic, int partition) {
        return metadata.getOrDefault(brokerId, Map.of()).get(new TopicPartition(topic, partition));
    }
}
