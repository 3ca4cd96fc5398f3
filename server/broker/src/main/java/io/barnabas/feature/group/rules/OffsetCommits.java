package io.barnabas.feature.group.rules;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.barnabas.common.message.OffsetCommitResponseData;
import io.barnabas.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import io.barnabas.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.common.AppendErrors;
import io.barnabas.feature.group.rules.common.GroupConfig;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.common.StoredGroups;
import io.barnabas.feature.group.rules.offsets.OffsetAndMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Handles OffsetCommit. Members of the group's generation may commit, and so may any client if the group has no members. */
final class OffsetCommits {
    /** The value of a time that the request does not set, so that the broker chooses it. */
    private static final long DEFAULT = -1L;

    private final GroupConfig config;
    private final StoredGroups stored;
    private final Groups groups;
    private final Predicate<String> topicExists;

    OffsetCommits(GroupConfig config, StoredGroups stored, Groups groups, Predicate<String> topicExists) {
        this.config = config;
        this.stored = stored;
        this.groups = groups;
        this.topicExists = topicExists;
    }

    void commit(
            GroupDecision decision,
            GroupRequest from,
            OffsetCommitRequestData request,
            Consumer<OffsetCommitResponseData> reply) {
        boolean anyTopic = request.topics().stream().anyMatch(topic -> topicExists.test(topic.name()));
        Errors groupError = anyTopic ? groups.checkCommit(request, from.apiVersion()) : Errors.NONE;
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        // The size of a batch limits how far one request can exceed the memory.
        boolean hasRoom = stored.memory().hasRoom();
        List<CoordinatorRecord> records = new ArrayList<>();
        List<OffsetCommitResponsePartition> written = new ArrayList<>();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            Errors topicError = topicExists.test(topic.name()) ? groupError : Errors.UNKNOWN_TOPIC_OR_PARTITION;
            List<OffsetCommitResponsePartition> partitions =
                    new ArrayList<>(topic.partitions().size());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                Errors error = topicError == Errors.NONE ? checkMetadata(partition) : topicError;
                if (error == Errors.NONE && !hasRoom && !mayGrow(from, request.groupId(), topic.name(), partition)) {
                    error = Errors.INVALID_COMMIT_OFFSET_SIZE;
                }
                OffsetCommitResponsePartition answer = new OffsetCommitResponsePartition()
                        .setPartitionIndex(partition.partitionIndex())
                        .setErrorCode(error.code());
                partitions.add(answer);
                if (error == Errors.NONE) {
                    records.add(record(decision.nowMs(), request, topic.name(), partition));
                    written.add(answer);
                }
            }
            response.topics()
                    .add(new OffsetCommitResponseTopic().setName(topic.name()).setPartitions(partitions));
        }
        if (records.isEmpty()) {
            reply.accept(response);
            return;
        }
        decision.write(records, () -> reply.accept(response), error -> {
            written.forEach(
                    answer -> answer.setErrorCode(AppendErrors.ofOffsets(error).code()));
            reply.accept(response);
        });
    }

    /** Whether the request would lower one of these offsets. */
    static boolean rewinds(OffsetCommitRequestData request, Map<TopicPartition, OffsetAndMetadata> offsets) {
        for (OffsetCommitRequestTopic topic : request.topics()) {
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                OffsetAndMetadata known = offsets.get(new TopicPartition(topic.name(), partition.partitionIndex()));
                if (known != null && partition.committedOffset() < known.offset()) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean mayGrow(GroupRequest from, String groupId, String topic, OffsetCommitRequestPartition partition) {
        TopicPartition key = new TopicPartition(topic, partition.partitionIndex());
        long more = stored.offsets().growthOf(groupId, key, partition.committedMetadata());
        return stored.memory().mayGrow(groupId, groups.find(groupId) != null, from.user(), more, from.nowMs());
    }

    private Errors checkMetadata(OffsetCommitRequestPartition partition) {
        String metadata = partition.committedMetadata();
        return metadata == null || metadata.length() <= config.offsetMetadataMaxBytes()
                ? Errors.NONE
                : Errors.OFFSET_METADATA_TOO_LARGE;
    }

    private static CoordinatorRecord record(
            long nowMs, OffsetCommitRequestData request, String topic, OffsetCommitRequestPartition partition) {
        OffsetCommitValue value = new OffsetCommitValue()
                .setOffset(partition.committedOffset())
                .setLeaderEpoch(partition.committedLeaderEpoch())
                .setMetadata(partition.committedMetadata() == null ? "" : partition.committedMetadata())
                .setCommitTimestamp(partition.commitTimestamp() == DEFAULT ? nowMs : partition.commitTimestamp())
                .setExpireTimestamp(
                        request.retentionTimeMs() == DEFAULT
                                ? OffsetAndMetadata.NO_TIMESTAMP
                                : expiry(nowMs, request.retentionTimeMs()));
        return GroupRecords.offsetCommit(
                request.groupId(), new TopicPartition(topic, partition.partitionIndex()), value);
    }

    private static long expiry(long nowMs, long retentionMs) {
        return retentionMs > Long.MAX_VALUE - nowMs ? Long.MAX_VALUE : nowMs + retentionMs;
    }
}
