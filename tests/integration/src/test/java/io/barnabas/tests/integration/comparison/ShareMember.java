package io.barnabas.tests.integration.comparison;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.ShareAcknowledgeRequestData;
import io.barnabas.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import io.barnabas.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import io.barnabas.common.message.ShareAcknowledgeResponseData;
import io.barnabas.common.message.ShareFetchRequestData;
import io.barnabas.common.message.ShareFetchRequestData.FetchPartition;
import io.barnabas.common.message.ShareFetchRequestData.FetchTopic;
import io.barnabas.common.message.ShareFetchResponseData;
import io.barnabas.common.message.ShareFetchResponseData.AcquiredRecords;
import io.barnabas.common.message.ShareGroupHeartbeatRequestData;
import io.barnabas.common.message.ShareGroupHeartbeatResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A member of a share group, with a share session for one partition on its own connection. */
final class ShareMember {
    private static final int MAX_WAIT_MS = 100;

    final String id;
    /** The delivery count of each record that this member has acquired, by offset. */
    final NavigableMap<Long, Integer> locked = new TreeMap<>();

    List<String> names;
    int epoch;
    Set<TopicPartition> assigned = Set.of();
    /** The epoch of the next request. It is 0 without a session. */
    int sessionEpoch;

    private final Script script;
    private final Uuid topicId;
    private final int version;

    /** @param version of ShareFetch and ShareAcknowledge, 1 or 2 */
    ShareMember(Script script, String id, Uuid topicId, int version) {
        this.script = script;
        this.id = id;
        this.topicId = topicId;
        this.version = version;
    }

    /** Whether the member's version has renewals and {@code record_limit}. */
    boolean hasVersion2() {
        return version == 2;
    }

    ShareGroupHeartbeatRequestData heartbeatRequest() {
        return new ShareGroupHeartbeatRequestData()
                .setGroupId(script.group)
                .setMemberId(id)
                .setMemberEpoch(epoch);
    }

    ShareGroupHeartbeatRequestData joinRequest() {
        return heartbeatRequest().setMemberEpoch(0).setSubscribedTopicNames(names);
    }

    /** Sends a heartbeat that must succeed, and adopts the epoch and the assignment of its response. */
    void send(ShareGroupHeartbeatRequestData request) {
        ShareGroupHeartbeatResponseData response = script.send(request, 1, new ShareGroupHeartbeatResponseData());
        Script.requireNoError(response.errorCode(), request);
        epoch = response.memberEpoch();
        if (response.assignment() != null) {
            assigned = response.assignment().topicPartitions().stream()
                    .flatMap(topic -> script.partitionsOf(topic.topicId(), topic.partitions()).stream())
                    .collect(Collectors.toSet());
        }
    }

    /** Sends a heartbeat, and notes its response without adopting it. */
    void probe(String what, ShareGroupHeartbeatRequestData request) {
        var response = script.check(id + " " + what, request, 1, new ShareGroupHeartbeatResponseData());
        if (response.errorCode() == Errors.NONE.code()) {
            int answered = response.memberEpoch();
            script.note("epoch", answered < 0 ? answered : answered == epoch ? "the same" : "another");
            script.note(
                    "has an assignment, interval",
                    List.of(response.assignment() != null, response.heartbeatIntervalMs()));
        }
    }

    ShareFetchRequestData fetchRequest(List<Acknowledgement> acknowledgements) {
        FetchPartition partition = new FetchPartition()
                .setAcknowledgementBatches(acknowledgements.stream()
                        .map(each -> new ShareFetchRequestData.AcknowledgementBatch()
                                .setFirstOffset(each.first())
                                .setLastOffset(each.last())
                                .setAcknowledgeTypes(each.types()))
                        .toList());
        ShareFetchRequestData request = new ShareFetchRequestData()
                .setGroupId(script.group)
                .setMemberId(id)
                .setShareSessionEpoch(sessionEpoch)
                .setMaxWaitMs(MAX_WAIT_MS)
                .setMinBytes(1)
                .setMaxRecords(500)
                .setBatchSize(500);
        // The session remembers the partition.
        return sessionEpoch > 0 && acknowledgements.isEmpty()
                ? request
                : request.setTopics(List.of(new FetchTopic().setTopicId(topicId).setPartitions(List.of(partition))));
    }

    ShareAcknowledgeRequestData acknowledgeRequest(List<Acknowledgement> acknowledgements) {
        AcknowledgePartition partition = new AcknowledgePartition()
                .setAcknowledgementBatches(acknowledgements.stream()
                        .map(each -> new ShareAcknowledgeRequestData.AcknowledgementBatch()
                                .setFirstOffset(each.first())
                                .setLastOffset(each.last())
                                .setAcknowledgeTypes(each.types()))
                        .toList());
        return new ShareAcknowledgeRequestData()
                .setGroupId(script.group)
                .setMemberId(id)
                .setShareSessionEpoch(sessionEpoch)
                .setTopics(
                        acknowledgements.isEmpty()
                                ? List.of()
                                : List.of(new AcknowledgeTopic()
                                        .setTopicId(topicId)
                                        .setPartitions(List.of(partition))));
    }

    ShareFetchResponseData send(ShareFetchRequestData request) {
        ShareFetchResponseData response =
                script.side.connection(id).sendRequest(request, version, new ShareFetchResponseData());
        advance(request.shareSessionEpoch(), response.errorCode());
        return response;
    }

    ShareAcknowledgeResponseData send(ShareAcknowledgeRequestData request) {
        var response = script.side.connection(id).sendRequest(request, version, new ShareAcknowledgeResponseData());
        advance(request.shareSessionEpoch(), response.errorCode());
        return response;
    }

    private void advance(int sentEpoch, short errorCode) {
        if (errorCode == Errors.NONE.code()) {
            sessionEpoch = sentEpoch + 1;
        }
    }

    /** Returns the delivery count of each acquired offset. Fails if the response lacks the record of such an offset. */
    static NavigableMap<Long, Integer> acquired(ShareFetchResponseData response) {
        Script.requireNoError(response.errorCode(), "a ShareFetch");
        NavigableMap<Long, Integer> acquired = new TreeMap<>();
        response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .forEach(partition -> {
                    Script.requireNoError(partition.errorCode(), "the partition of a ShareFetch");
                    Set<Long> sent = new HashSet<>();
                    ((MemoryRecords) partition.records()).records().forEach(record -> sent.add(record.offset()));
                    for (AcquiredRecords range : partition.acquiredRecords()) {
                        for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                            if (!sent.contains(offset) || acquired.put(offset, (int) range.deliveryCount()) != null) {
                                throw new AssertionError("offset " + offset + " is missing or repeated in " + response);
                            }
                        }
                    }
                });
        return acquired;
    }
}
