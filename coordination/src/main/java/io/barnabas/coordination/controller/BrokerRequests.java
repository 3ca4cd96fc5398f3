package io.barnabas.coordination.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.LeaderAndIsrResponseData;
import io.barnabas.common.message.LeaderAndIsrResponseData.LeaderAndIsrPartitionError;
import io.barnabas.common.message.LeaderAndIsrResponseData.LeaderAndIsrTopicError;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaResponseData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.ControllerEffect;
import io.barnabas.controller.ControllerEvent;
import io.barnabas.coordination.BrokerChannel;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.LeaderAndIsr;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** Sends the controller's requests to brokers, and turns the responses that matter into events. */
final class BrokerRequests {
    private final BrokerChannel channel;
    private final TermContext term;
    private final OutstandingRequests outstanding;
    /** The replicas that each broker has last reported as offline. The controller's state lacks those whose events are still queued. */
    private final Map<Integer, Set<TopicPartition>> reportedOffline = new TreeMap<>();

    /** The same for damaged logs. A restart repairs none, so an entry stays until the broker reports otherwise. */
    private final Map<Integer, Set<TopicPartition>> reportedDamaged = new TreeMap<>();

    BrokerRequests(BrokerChannel channel, TermContext term, OutstandingRequests outstanding) {
        this.outstanding = outstanding;
        this.channel = channel;
        this.term = term;
    }

    void send(ControllerEffect.SendRequest send) {
        outstanding.onSent(send);
        BrokerRegistration broker =
                term.kafka().context().liveOrShuttingDownBrokers().get(send.brokerId());
        long epoch = broker == null ? BrokerRegistration.NO_EPOCH : broker.epoch();
        channel.send(
                send.brokerId(),
                send.request(),
                send.version(),
                response -> term.execute(() -> onResponse(send, epoch, response)));
    }

    void removeBroker(int brokerId) {
        channel.removeBroker(brokerId);
        outstanding.onBrokerRemoved(brokerId);
    }

    private void onResponse(ControllerEffect.SendRequest sent, long epoch, ApiMessage response) {
        outstanding.onResponse(sent);
        if (sent.request() instanceof StopReplicaRequestData request
                && response instanceof StopReplicaResponseData answer) {
            onStopReplicaResponse(sent.brokerId(), epoch, request, answer);
        } else if (response instanceof LeaderAndIsrResponseData answer && answer.errorCode() == Errors.NONE.code()) {
            onLeaderAndIsrResponse(sent.brokerId(), epoch, answer);
        }
        term.wake();
    }

    private void onStopReplicaResponse(
            int brokerId, long epoch, StopReplicaRequestData request, StopReplicaResponseData response) {
        Map<TopicPartition, Errors> outcome = new TreeMap<>();
        Errors whole = Errors.forCode(response.errorCode());
        request.topicStates().forEach(topic -> topic.partitionStates().stream()
                .filter(p -> p.deletePartition())
                .forEach(p -> outcome.put(new TopicPartition(topic.topicName(), p.partitionIndex()), whole)));
        if (request.deletePartitions()) {
            request.topics().forEach(topic -> topic.partitionIndexes()
                    .forEach(p -> outcome.put(new TopicPartition(topic.name(), p), whole)));
        }
        response.partitionErrors()
                .forEach(error -> outcome.computeIfPresent(
                        new TopicPartition(error.topicName(), error.partitionIndex()),
                        (partition, before) -> whole == Errors.NONE ? Errors.forCode(error.errorCode()) : whole));
        if (!outcome.isEmpty()) {
            term.submit(new ControllerEvent.ResponseOf(
                    brokerId, epoch, new ControllerEvent.StopReplicaResponseReceived(brokerId, outcome)));
        }
    }

    /** Submits events if the response shows replicas that are offline (KAFKA_STORAGE_ERROR) or damaged, or that no longer are. */
    private void onLeaderAndIsrResponse(int brokerId, long epoch, LeaderAndIsrResponseData response) {
        // A list, because nearly all responses cause no event.
        List<TopicPartition> online = new ArrayList<>();
        Set<TopicPartition> offline = new TreeSet<>();
        Set<TopicPartition> damagedBefore = reportedDamaged.getOrDefault(brokerId, Set.of());
        Set<TopicPartition> damaged = new TreeSet<>(damagedBefore);
        damaged.removeIf(
                partition -> !term.kafka().context().replicas(partition).contains(brokerId));
        forEachPartition(response, (partition, result) -> {
            if (result.errorCode() == Errors.KAFKA_STORAGE_ERROR.code()) {
                offline.add(partition);
            } else if (result.errorCode() == Errors.NONE.code()) {
                online.add(partition);
            }
            if (result.unknownTaggedFields().stream().anyMatch(field -> field.tag() == LeaderAndIsr.DAMAGED_TAG)) {
                damaged.add(partition);
            } else {
                damaged.remove(partition);
            }
        });
        if (!damaged.equals(damagedBefore)) {
            reportedDamaged.put(brokerId, damaged);
            term.submit(new ControllerEvent.DamageReported(brokerId, damaged));
        }
        Set<TopicPartition> known = reportedOffline.computeIfAbsent(brokerId, id -> new TreeSet<>());
        if (!offline.isEmpty() || !Collections.disjoint(known, online)) {
            online.forEach(known::remove);
            known.addAll(offline);
            term.submit(new ControllerEvent.ResponseOf(
                    brokerId,
                    epoch,
                    new ControllerEvent.LeaderAndIsrResponseReceived(brokerId, new TreeSet<>(online), offline)));
        }
    }

    private void forEachPartition(
            LeaderAndIsrResponseData response, BiConsumer<TopicPartition, LeaderAndIsrPartitionError> action) {
        for (LeaderAndIsrPartitionError result : response.partitionErrors()) {
            action.accept(new TopicPartition(result.topicName(), result.partitionIndex()), result);
        }
        for (LeaderAndIsrTopicError topic : response.topics()) {
            term.kafka().context().topicName(topic.topicId()).ifPresent(name -> topic.partitionErrors()
                    .forEach(result -> action.accept(new TopicPartition(name, result.partitionIndex()), result)));
        }
    }
}
