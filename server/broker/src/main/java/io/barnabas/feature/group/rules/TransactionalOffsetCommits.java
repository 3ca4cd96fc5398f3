package io.barnabas.feature.group.rules;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.common.message.TxnOffsetCommitRequestData;
import io.barnabas.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import io.barnabas.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import io.barnabas.common.message.TxnOffsetCommitResponseData;
import io.barnabas.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import io.barnabas.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.coordinator.common.TransactionalProducer;
import io.barnabas.feature.group.rules.common.AppendErrors;
import io.barnabas.feature.group.rules.common.GroupConfig;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.common.StoredGroups;
import io.barnabas.feature.group.rules.offsets.OffsetAndMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Handles TxnOffsetCommit. A producer commits for a member of the group's current generation (KIP-447). Producers
 * before version 3 name no member, and only their transactional ids fence them.
 */
final class TransactionalOffsetCommits {
    private final GroupConfig config;
    private final StoredGroups stored;
    private final Groups groups;
    private final Predicate<String> topicExists;

    TransactionalOffsetCommits(GroupConfig config, StoredGroups stored, Groups groups, Predicate<String> topicExists) {
        this.config = config;
        this.stored = stored;
        this.groups = groups;
        this.topicExists = topicExists;
    }

    CoordinatorResult commit(
            GroupRequest from,
            TransactionalProducer producer,
            TxnOffsetCommitRequestData request,
            Consumer<TxnOffsetCommitResponseData> reply) {
        Errors groupError = groups.checkCommit(request);
        TxnOffsetCommitResponseData response = new TxnOffsetCommitResponseData();
        // The size of a batch limits how far one request can exceed the memory.
        boolean hasRoom = stored.memory().hasRoom();
        List<CoordinatorRecord> records = new ArrayList<>();
        List<TxnOffsetCommitResponsePartition> written = new ArrayList<>();
        for (TxnOffsetCommitRequestTopic topic : request.topics()) {
            Errors topicError = topicExists.test(topic.name()) ? groupError : Errors.UNKNOWN_TOPIC_OR_PARTITION;
            TxnOffsetCommitResponseTopic responses = new TxnOffsetCommitResponseTopic().setName(topic.name());
            for (TxnOffsetCommitRequestPartition partition : topic.partitions()) {
                Errors error = topicError == Errors.NONE ? checkMetadata(partition) : topicError;
                if (error == Errors.NONE
                        && !hasRoom
                        && !mayGrow(from, request.groupId(), topic.name(), partition, records.size())) {
                    error = Errors.INVALID_COMMIT_OFFSET_SIZE;
                }
                TxnOffsetCommitResponsePartition answer = new TxnOffsetCommitResponsePartition()
                        .setPartitionIndex(partition.partitionIndex())
                        .setErrorCode(error.code());
                responses.partitions().add(answer);
                if (error == Errors.NONE) {
                    records.add(record(from.nowMs(), request.groupId(), topic.name(), partition));
                    written.add(answer);
                }
            }
            response.topics().add(responses);
        }
        if (records.isEmpty()) {
            reply.accept(response);
            return CoordinatorResult.nothing();
        }
        return CoordinatorResult.writeTransactional(producer, records, () -> reply.accept(response), error -> {
            short code = AppendErrors.ofOffsets(error).code();
            written.forEach(answer -> answer.setErrorCode(code));
            reply.accept(response);
        });
    }

    private boolean mayGrow(
            GroupRequest from, String groupId, String topic, TxnOffsetCommitRequestPartition partition, int accepted) {
        if (!stored.offsets().fitPendingReserve(groupId, accepted + 1)) {
            stored.memory().onRefusal(groupId, from.nowMs());
            return false;
        }
        TopicPartition key = new TopicPartition(topic, partition.partitionIndex());
        long more = stored.offsets().growthOf(groupId, key, partition.committedMetadata());
        return stored.memory().mayGrow(groupId, groups.find(groupId) != null, from.user(), more, from.nowMs());
    }

    private Errors checkMetadata(TxnOffsetCommitRequestPartition partition) {
        String metadata = partition.committedMetadata();
        return metadata == null || metadata.length() <= config.offsetMetadataMaxBytes()
                ? Errors.NONE
                : Errors.OFFSET_METADATA_TOO_LARGE;
    }

    private static CoordinatorRecord record(
            long nowMs, String groupId, String topic, TxnOffsetCommitRequestPartition partition) {
        OffsetCommitValue value = new OffsetCommitValue()
                .setOffset(partition.committedOffset())
                .setLeaderEpoch(partition.committedLeaderEpoch())
                .setMetadata(partition.committedMetadata() == null ? "" : partition.committedMetadata())
                .setCommitTimestamp(nowMs)
                .setExpireTimestamp(OffsetAndMetadata.NO_TIMESTAMP);
        return GroupRecords.offsetCommit(groupId, new TopicPartition(topic, partition.partitionIndex()), value);
    }
}
