package io.barnabas.feature.audit;

import static io.barnabas.feature.audit.Changes.details;

import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.AlterShareGroupOffsetsRequestData;
import io.barnabas.common.message.AlterShareGroupOffsetsResponseData;
import io.barnabas.common.message.DeleteGroupsRequestData;
import io.barnabas.common.message.DeleteGroupsResponseData;
import io.barnabas.common.message.DeleteShareGroupOffsetsRequestData;
import io.barnabas.common.message.DeleteShareGroupOffsetsResponseData;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitResponseData;
import io.barnabas.common.message.OffsetDeleteRequestData;
import io.barnabas.common.message.OffsetDeleteResponseData;
import io.barnabas.common.message.TxnOffsetCommitRequestData;
import io.barnabas.common.message.TxnOffsetCommitResponseData;
import io.barnabas.server.security.ClientText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Describes the changes of groups and their offsets. */
final class GroupChanges {
    private GroupChanges() {}

    static void delete(DeleteGroupsRequestData request, DeleteGroupsResponseData response, Changes changes) {
        var errors = Changes.errors(response.results(), group -> group.groupId(), group -> group.errorCode());
        request.groupsNames().forEach(group -> changes.add(ResourceType.GROUP, group, errors.get(group), Map.of()));
    }

    static void deleteOffsets(OffsetDeleteRequestData request, OffsetDeleteResponseData response, Changes changes) {
        // The handler removes the partitions that it refuses from the request, so only the response has all.
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                var details = details("topic", topic.name(), "partition", partition.partitionIndex());
                changes.add(ResourceType.GROUP, request.groupId(), partition.errorCode(), details);
            }
        }
        if (response.topics().isEmpty()) {
            var topics = request.topics().stream().map(topic -> topic.name()).toList();
            changes.add(ResourceType.GROUP, request.groupId(), response.errorCode(), details("topics", topics));
        }
    }

    static void commit(OffsetCommitRequestData request, OffsetCommitResponseData response, Changes changes) {
        Commit commit = new Commit(changes);
        for (var topic : response.topics()) {
            topic.partitions().forEach(each -> commit.onResult(topic.name(), each.partitionIndex(), each.errorCode()));
        }
        for (var topic : request.topics()) {
            topic.partitions()
                    .forEach(each -> commit.onOffset(topic.name(), each.partitionIndex(), each.committedOffset()));
        }
        commit.end(request.groupId());
    }

    static void commitInTransaction(
            TxnOffsetCommitRequestData request, TxnOffsetCommitResponseData response, Changes changes) {
        Commit commit = new Commit(changes);
        for (var topic : response.topics()) {
            topic.partitions().forEach(each -> commit.onResult(topic.name(), each.partitionIndex(), each.errorCode()));
        }
        for (var topic : request.topics()) {
            topic.partitions()
                    .forEach(each -> commit.onOffset(topic.name(), each.partitionIndex(), each.committedOffset()));
        }
        commit.end(request.groupId());
    }

    static void alterShareOffsets(
            AlterShareGroupOffsetsRequestData request, AlterShareGroupOffsetsResponseData response, Changes changes) {
        var errors = new PartitionErrors(response.errorCode());
        for (var topic : response.responses()) {
            topic.partitions().forEach(each -> errors.put(topic.topicName(), each.partitionIndex(), each.errorCode()));
        }
        for (var topic : request.topics()) {
            for (var partition : topic.partitions()) {
                int index = partition.partitionIndex();
                var details =
                        details("topic", topic.topicName(), "partition", index, "offset", partition.startOffset());
                changes.add(ResourceType.GROUP, request.groupId(), errors.next(topic.topicName(), index), details);
            }
        }
    }

    static void deleteShareOffsets(
            DeleteShareGroupOffsetsRequestData request, DeleteShareGroupOffsetsResponseData response, Changes changes) {
        var errors = Changes.errors(response.responses(), topic -> topic.topicName(), topic -> topic.errorCode());
        for (var topic : request.topics()) {
            short error = errors.getOrDefault(topic.topicName(), response.errorCode());
            changes.add(ResourceType.GROUP, request.groupId(), error, details("topic", topic.topicName()));
        }
    }

    /** The offsets of one commit by their result. It leaves out their metadata, which is the application's data. */
    private static final class Commit {
        private final Changes changes;
        private final PartitionErrors errors = new PartitionErrors();
        private final Map<String, Map<String, Long>> byResult = new TreeMap<>();

        Commit(Changes changes) {
            this.changes = changes;
        }

        /** A result may have no offsets, because the handlers remove the partitions that they refuse from the request. */
        void onResult(String topic, int partition, short error) {
            errors.put(topic, partition, error);
            offsetsWith(error);
        }

        void onOffset(String topic, int partition, long offset) {
            offsetsWith(errors.next(topic, partition)).put(ClientText.shorten(topic) + "-" + partition, offset);
        }

        private Map<String, Long> offsetsWith(@Nullable Short error) {
            return byResult.computeIfAbsent(changes.result(error), first -> new LinkedHashMap<>());
        }

        void end(String group) {
            byResult.forEach((result, offsets) -> changes.addCommit(group, result, offsets));
        }
    }
}
