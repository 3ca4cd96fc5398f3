package io.barnabas.tests.integration.comparison;

import io.barnabas.common.Await;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ConsumerProtocolAssignment;
import io.barnabas.common.message.ConsumerProtocolSubscription;
import io.barnabas.common.message.HeartbeatRequestData;
import io.barnabas.common.message.HeartbeatResponseData;
import io.barnabas.common.message.JoinGroupRequestData;
import io.barnabas.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import io.barnabas.common.message.JoinGroupResponseData;
import io.barnabas.common.message.LeaveGroupRequestData;
import io.barnabas.common.message.LeaveGroupRequestData.MemberIdentity;
import io.barnabas.common.message.SyncGroupRequestData;
import io.barnabas.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import io.barnabas.common.message.SyncGroupResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.Message;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The only member of a group that uses the classic protocol. It gives up all partitions before it joins again. */
final class ClassicMember {
    private static final int TIMEOUT_MS = 300_000;
    private static final short PAYLOAD_VERSION = 3;

    final List<String> topics;
    String id = "";
    int generation;
    Set<TopicPartition> owned = Set.of();

    private final Script script;
    private final int joinVersion;

    ClassicMember(Script script, List<String> topics) {
        this.script = script;
        this.topics = topics;
        this.joinVersion = script.choices.between(1, 9);
    }

    JoinGroupRequestData joinRequest() {
        return new JoinGroupRequestData()
                .setGroupId(script.group)
                .setMemberId(id)
                .setSessionTimeoutMs(TIMEOUT_MS)
                .setRebalanceTimeoutMs(TIMEOUT_MS)
                .setProtocolType("consumer")
                .setProtocols(List.of(new JoinGroupRequestProtocol()
                        .setName("range")
                        .setMetadata(payload(new ConsumerProtocolSubscription().setTopics(topics)))));
    }

    void join() {
        id = script.check(
                        "JoinGroup " + joinVersion + " " + topics,
                        joinRequest(),
                        joinVersion,
                        new JoinGroupResponseData())
                .memberId();
        rejoin();
    }

    HeartbeatRequestData heartbeatRequest() {
        return new HeartbeatRequestData()
                .setGroupId(script.group)
                .setMemberId(id)
                .setGenerationId(generation);
    }

    SyncGroupRequestData syncRequest() {
        return new SyncGroupRequestData()
                .setGroupId(script.group)
                .setMemberId(id)
                .setGenerationId(generation);
    }

    LeaveGroupRequestData leaveRequest() {
        return new LeaveGroupRequestData()
                .setGroupId(script.group)
                .setMembers(List.of(new MemberIdentity().setMemberId(id)));
    }

    /** Returns whether the member could keep its assignment. Otherwise it has joined again. */
    boolean heartbeat() {
        short error =
                script.send(heartbeatRequest(), 4, new HeartbeatResponseData()).errorCode();
        if (error == Errors.REBALANCE_IN_PROGRESS.code()) {
            rejoin();
            return false;
        }
        Script.requireNoError(error, heartbeatRequest());
        return true;
    }

    private void rejoin() {
        owned = Set.of();
        Await.until("the classic member gets an assignment", Script.LIMIT, this::joinAndSync);
    }

    private boolean joinAndSync() {
        JoinGroupResponseData joined = script.send(joinRequest(), joinVersion, new JoinGroupResponseData());
        Script.requireNoError(joined.errorCode(), joinRequest());
        generation = joined.generationId();
        SyncGroupRequestData sync = syncRequest();
        if (joined.leader().equals(id)) {
            sync.setAssignments(
                    List.of(new SyncGroupRequestAssignment().setMemberId(id).setAssignment(payload(everything()))));
        }
        SyncGroupResponseData synced = script.send(sync, 3, new SyncGroupResponseData());
        if (synced.errorCode() == Errors.REBALANCE_IN_PROGRESS.code()) {
            return false;
        }
        Script.requireNoError(synced.errorCode(), sync);
        MessageReader reader = new MessageReader(ByteBuffer.wrap(synced.assignment()));
        owned = new ConsumerProtocolAssignment(reader, reader.readShort("version"))
                .assignedPartitions().stream()
                        .flatMap(topic ->
                                topic.partitions().stream().map(index -> new TopicPartition(topic.topic(), index)))
                        .collect(Collectors.toSet());
        return true;
    }

    private ConsumerProtocolAssignment everything() {
        return new ConsumerProtocolAssignment()
                .setAssignedPartitions(topics.stream()
                        .map(topic -> new ConsumerProtocolAssignment.TopicPartition()
                                .setTopic(topic)
                                .setPartitions(script.partitionsOf(List.of(topic)).stream()
                                        .map(TopicPartition::partition)
                                        .toList()))
                        .toList());
    }

    private static byte[] payload(Message message) {
        return MessageWriter.toBytes(writer -> {
            writer.writeShort(PAYLOAD_VERSION);
            message.write(writer, PAYLOAD_VERSION);
        });
    }
}
