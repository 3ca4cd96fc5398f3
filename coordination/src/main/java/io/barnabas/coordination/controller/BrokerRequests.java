package io.barnabas.coordination.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.LeaderAndIsrResponseData;
import io.barnabas.common.message.LeaderAndIsrResponseData.LeaderAndIsrPartitionError;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaResponseData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.ControllerEffect;
import io.barnabas.controller.ControllerEvent;
import io.barnabas.coordination.BrokerChannel;
import io.barnabas.metadata.BrokerRegistration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sends the controller's requests to brokers, and turns the responses that matter into events. */
final class BrokerRequests {
    private final BrokerChannel channel;
    private final TermContext term;
    private final OutstandingRequests outstanding;
    /** The replicas that each broker has last reported as offline. The controller's state lacks those whose events are still queued. */
    private final Map<Integer, Set<TopicPartition>> reportedOffline = new TreeMap<>();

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

    /** Submits an event if the response shows replicas in a failed log directory (KAFKA_STORAGE_ERROR), or ones that are online again. */
    private void onLeaderAndIsrResponse(int brokerId, long epoch, LeaderAndIsrResponseData response) {
        // A list, because nearly all responses cause no event.
        List<TopicPartition> online = new ArrayList<>();
        Set<TopicPartition> offline = new TreeSet<>();
        response.partitionErrors().forEach(error -> sort(error, Optional.of(error.topicName()), online, offline));
        response.topics().forEach(topic -> {
            Optional<String> name = name(topic.topicId());
            topic.partitionErrors().forEach(error -> sort(error, name, online, offline));
        });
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

    private Optional<String> name(Uuid topicId) {
        return term.kafka().context().topicName(topicId);
    }

    private static void sort(
            LeaderAndIsrPartitionError error,
            Optional<String> topic,
            List<TopicPartition> online,
            Set<TopicPartition> offline) {
        topic.map(name -> new TopicPartition(name, error.partitionIndex())).ifPresent(partition -> {
            if (error.errorCode() == Errors.KAFKA_STORAGE_ERROR.code()) {
                offline.add(partition);
            } else if (error.errorCode() == Errors.NONE.code()) {
                online.add(partition);
            }
        });
    }
}
