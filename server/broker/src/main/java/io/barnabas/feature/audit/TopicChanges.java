package io.barnabas.feature.audit;

import static io.barnabas.feature.audit.Changes.details;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.AlterPartitionReassignmentsRequestData;
import io.barnabas.common.message.AlterPartitionReassignmentsResponseData;
import io.barnabas.common.message.AlterReplicaLogDirsRequestData;
import io.barnabas.common.message.AlterReplicaLogDirsResponseData;
import io.barnabas.common.message.CreatePartitionsRequestData;
import io.barnabas.common.message.CreatePartitionsResponseData;
import io.barnabas.common.message.CreateTopicsRequestData;
import io.barnabas.common.message.CreateTopicsResponseData;
import io.barnabas.common.message.DeleteRecordsRequestData;
import io.barnabas.common.message.DeleteRecordsResponseData;
import io.barnabas.common.message.DeleteTopicsRequestData;
import io.barnabas.common.message.DeleteTopicsResponseData;
import io.barnabas.common.message.ElectLeadersRequestData;
import io.barnabas.common.message.ElectLeadersResponseData;
import io.barnabas.common.message.EraseRecordsRequestData;
import io.barnabas.common.message.EraseRecordsResponseData;
import io.barnabas.common.message.WriteTxnMarkersRequestData;
import io.barnabas.common.message.WriteTxnMarkersResponseData;
import io.barnabas.common.protocol.Errors;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Describes the changes of topics, their partitions and their records. */
final class TopicChanges {
    private static final byte UNCLEAN_ELECTION = 1;

    /** The length of the hash of one key in EraseRecords. */
    private static final int HASH_BYTES = 16;

    private TopicChanges() {}

    static void create(CreateTopicsRequestData request, CreateTopicsResponseData response, Changes changes) {
        if (request.validateOnly()) {
            return;
        }
        var errors = Changes.errors(response.topics(), topic -> topic.name(), topic -> topic.errorCode());
        for (var topic : request.topics()) {
            Short error = errors.get(topic.name());
            var settings = new SettingChanges.Settings(SettingChanges.TOPIC, changes.result(error));
            topic.configs().forEach(config -> settings.set(config.name(), config.value()));
            var details = details("partitions", topic.numPartitions(), "replicationFactor", topic.replicationFactor());
            details.putAll(settings.details());
            if (!topic.assignments().isEmpty()) {
                details.put(
                        "replicas",
                        topic.assignments().stream()
                                .map(each -> each.brokerIds())
                                .toList());
            }
            changes.add(ResourceType.TOPIC, topic.name(), error, details);
        }
    }

    static void delete(DeleteTopicsRequestData request, DeleteTopicsResponseData response, Changes changes) {
        // Only the response has the name of a topic that is deleted by its id.
        response.responses().forEach(topic -> addDeletion(topic.name(), topic.topicId(), topic.errorCode(), changes));
        if (response.responses().isEmpty()) {
            request.topics().forEach(topic -> addDeletion(topic.name(), topic.topicId(), null, changes));
            request.topicNames().forEach(name -> addDeletion(name, Uuid.ZERO_UUID, null, changes));
        }
    }

    private static void addDeletion(@Nullable String name, Uuid id, @Nullable Short error, Changes changes) {
        changes.add(
                ResourceType.TOPIC,
                name == null ? id.toString() : name,
                error,
                id.equals(Uuid.ZERO_UUID) ? Map.of() : details("topicId", id));
    }

    static void addPartitions(
            CreatePartitionsRequestData request, CreatePartitionsResponseData response, Changes changes) {
        if (request.validateOnly()) {
            return;
        }
        var errors = Changes.errors(response.results(), topic -> topic.name(), topic -> topic.errorCode());
        for (var topic : request.topics()) {
            changes.add(
                    ResourceType.TOPIC, topic.name(), errors.get(topic.name()), details("partitions", topic.count()));
        }
    }

    static void deleteRecords(DeleteRecordsRequestData request, DeleteRecordsResponseData response, Changes changes) {
        var errors = new PartitionErrors();
        Map<TopicPartition, Long> starts = new HashMap<>();
        for (var topic : response.topics()) {
            for (var each : topic.partitions()) {
                errors.put(topic.name(), each.partitionIndex(), each.errorCode());
                starts.merge(new TopicPartition(topic.name(), each.partitionIndex()), each.lowWatermark(), Math::min);
            }
        }
        for (var topic : request.topics()) {
            for (var partition : topic.partitions()) {
                int index = partition.partitionIndex();
                long offset = partition.offset();
                // Offsets below the log start delete nothing. They get equal details, so that they are folded.
                var details = offset >= 0 && offset < starts.getOrDefault(new TopicPartition(topic.name(), index), -1L)
                        ? details("effect", false)
                        : details("partition", index, "offset", offset);
                changes.addRecordDeletion(topic.name(), errors.next(topic.name(), index), details);
            }
        }
    }

    static void reassign(
            AlterPartitionReassignmentsRequestData request,
            AlterPartitionReassignmentsResponseData response,
            Changes changes) {
        var errors = new PartitionErrors(response.errorCode());
        for (var topic : response.responses()) {
            topic.partitions().forEach(each -> errors.put(topic.name(), each.partitionIndex(), each.errorCode()));
        }
        for (var topic : request.topics()) {
            for (var partition : topic.partitions()) {
                int index = partition.partitionIndex();
                var details = partition.replicas() == null
                        ? details("partition", index, "cancel", true)
                        : details("partition", index, "replicas", partition.replicas());
                changes.add(ResourceType.TOPIC, topic.name(), errors.next(topic.name(), index), details);
            }
        }
    }

    static void moveLogs(
            AlterReplicaLogDirsRequestData request, AlterReplicaLogDirsResponseData response, Changes changes) {
        var errors = new PartitionErrors();
        for (var topic : response.results()) {
            topic.partitions().forEach(each -> errors.put(topic.topicName(), each.partitionIndex(), each.errorCode()));
        }
        for (var dir : request.dirs()) {
            for (var topic : dir.topics()) {
                for (int index : topic.partitions()) {
                    var details = details("partition", index, "logDir", dir.path());
                    changes.add(ResourceType.TOPIC, topic.name(), errors.next(topic.name(), index), details);
                }
            }
        }
    }

    /** Follows the response, because a request may stand for all partitions. */
    static void elect(ElectLeadersRequestData request, ElectLeadersResponseData response, Changes changes) {
        String election = request.electionType() == UNCLEAN_ELECTION ? "unclean" : "preferred";
        for (var topic : response.replicaElectionResults()) {
            for (var partition : topic.partitionResult()) {
                if (partition.errorCode() != Errors.ELECTION_NOT_NEEDED.code()) {
                    var details = details("partition", partition.partitionId(), "election", election);
                    changes.add(ResourceType.TOPIC, topic.topic(), partition.errorCode(), details);
                }
            }
        }
        // Version 0 has no error for the request as a whole, so an empty response may also be a denial.
        if (response.replicaElectionResults().isEmpty()
                && !changes.result(response.errorCode()).equals(Entry.OK)) {
            changes.addOfCluster(response.errorCode(), details("election", election));
        }
    }

    static void endTransactions(
            WriteTxnMarkersRequestData request, WriteTxnMarkersResponseData response, Changes changes) {
        Map<Long, PartitionErrors> byProducer = new HashMap<>();
        for (var marker : response.markers()) {
            var errors = byProducer.computeIfAbsent(marker.producerId(), id -> new PartitionErrors());
            for (var topic : marker.topics()) {
                topic.partitions().forEach(each -> errors.put(topic.name(), each.partitionIndex(), each.errorCode()));
            }
        }
        for (var marker : request.markers()) {
            var errors = byProducer.getOrDefault(marker.producerId(), new PartitionErrors());
            String end = marker.transactionResult() ? "commit" : "abort";
            for (var topic : marker.topics()) {
                for (int index : topic.partitionIndexes()) {
                    var details = details("partition", index, "producerId", marker.producerId(), "marker", end);
                    changes.add(ResourceType.TOPIC, topic.name(), errors.next(topic.name(), index), details);
                }
            }
        }
    }

    /** Leaves out the secret and the hashes, with which the keys could be guessed. */
    static void erase(EraseRecordsRequestData request, EraseRecordsResponseData response, Changes changes) {
        if (request.abandon() && !request.acceptRestored()) {
            changes.add("Erasure", request.id().toString(), response.errorCode(), details("abandon", true));
            return;
        }
        var details = request.acceptRestored()
                ? details("acceptRestored", true)
                : details("erasure", request.id(), "keys", request.hashes().length / HASH_BYTES);
        request.topics().forEach(topic -> changes.add(ResourceType.TOPIC, topic, response.errorCode(), details));
    }
}
