package io.barnabas.tests.integration.comparison;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ConsumerGroupHeartbeatRequestData;
import io.barnabas.common.message.ConsumerGroupHeartbeatResponseData;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A member that uses the consumer protocol of KIP-848. It gives up a revoked partition with its next heartbeat. */
final class ConsumerMember {
    private static final int REBALANCE_TIMEOUT_MS = 300_000;

    final String id;
    /** Null for a dynamic member. */
    String instanceId;
    /** Null for the broker's default. */
    String assignor;

    List<String> names = List.of();
    String regex = "";
    int epoch;
    Set<TopicPartition> owned = Set.of();

    private final Script script;

    ConsumerMember(Script script, String id) {
        this.script = script;
        this.id = id;
    }

    /** Returns a heartbeat that reports no change. */
    ConsumerGroupHeartbeatRequestData request() {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(script.group)
                .setMemberId(id)
                .setInstanceId(instanceId)
                .setMemberEpoch(epoch);
    }

    ConsumerGroupHeartbeatRequestData owning(Set<TopicPartition> partitions) {
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        partitions.forEach(each -> byTopic.computeIfAbsent(each.topic(), missing -> new ArrayList<>())
                .add(each.partition()));
        return request()
                .setTopicPartitions(byTopic.entrySet().stream()
                        .map(topic -> new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                                .setTopicId(script.topicId(topic.getKey()))
                                .setPartitions(topic.getValue()))
                        .toList());
    }

    /** Returns a heartbeat with all fields, as after a lost response. */
    ConsumerGroupHeartbeatRequestData fullRequest() {
        return owning(owned)
                .setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS)
                .setSubscribedTopicNames(names)
                .setSubscribedTopicRegex(regex)
                .setServerAssignor(assignor);
    }

    ConsumerGroupHeartbeatRequestData joinRequest() {
        return fullRequest().setMemberEpoch(0).setTopicPartitions(List.of());
    }

    void join() {
        ConsumerGroupHeartbeatResponseData response = send(joinRequest());
        script.note(
                this + " joins",
                "as " + response.memberId() + ", has an epoch " + (epoch > 0) + ", has an assignment "
                        + (response.assignment() != null));
    }

    void heartbeat() {
        send(owning(owned));
    }

    /** Sends a heartbeat that must succeed, and adopts the epoch and the assignment of its response. */
    ConsumerGroupHeartbeatResponseData send(ConsumerGroupHeartbeatRequestData request) {
        ConsumerGroupHeartbeatResponseData response = script.send(request, 1, new ConsumerGroupHeartbeatResponseData());
        Script.requireNoError(response.errorCode(), request);
        epoch = response.memberEpoch();
        if (response.assignment() != null) {
            owned = assignment(response);
        }
        return response;
    }

    /** Sends a heartbeat, and notes how its response differs from what this member knows. */
    void probe(String what, ConsumerGroupHeartbeatRequestData request) {
        var response = script.check(id + " " + what, request, 1, new ConsumerGroupHeartbeatResponseData());
        if (response.errorCode() == Errors.NONE.code()) {
            int answered = response.memberEpoch();
            script.note("epoch", answered < 0 ? answered : answered == epoch ? "the same" : "another");
            script.note(
                    "assignment",
                    response.assignment() == null ? null : assignment(response).equals(owned) ? "the same" : "another");
            // We shorten the interval when we match an expression again, which depends on the time since the last
            // match.
            script.note(
                    "interval", regex.isEmpty() ? response.heartbeatIntervalMs() : response.heartbeatIntervalMs() > 0);
        }
    }

    private Set<TopicPartition> assignment(ConsumerGroupHeartbeatResponseData response) {
        return response.assignment().topicPartitions().stream()
                .flatMap(topic -> script.partitionsOf(topic.topicId(), topic.partitions()).stream())
                .collect(Collectors.toSet());
    }

    @Override
    public String toString() {
        return id + " (instance " + instanceId + ", assignor " + assignor + ", " + names + regex + ")";
    }
}
