package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.common.InternalTopics;
import io.barnabas.common.ShellWord;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.controller.ElectionAdvice;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.zookeeper.ZooKeeperElections;
import io.barnabas.diagnosis.LeaderlessPartition;
import io.barnabas.metadata.LogEnd;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Asks ZooKeeper and the replicas why the first partitions without a leader have none.
 *
 * @param topic null for all topics
 * @param zooKeeper the connect string as in zookeeper.connect; null if it is not known
 * @param commandConfig the file with the client's settings, or null
 */
record LeaderlessAdvice(String topic, String zooKeeper, String commandConfig) {
    private static final String INDENT = "  ";

    List<String> lines(Examination examination) {
        List<LeaderlessPartition> partitions = first(examination.metadata());
        List<String> lines = new ArrayList<>();
        if (partitions.isEmpty()) {
            return lines;
        }
        Map<LeaderlessPartition, LeaderlessPartition.Stored> stored = stored(examination, partitions, lines);
        Map<Integer, Map<TopicPartition, LogEnd>> ends = new HashMap<>();
        for (MetadataResponseBroker broker : examination.metadata().brokers()) {
            ends.put(broker.nodeId(), logEnds(examination, broker, partitions));
        }
        for (LeaderlessPartition partition : partitions) {
            ElectionAdvice advice = ElectionAdvice.of(
                    partition,
                    stored.get(partition),
                    partition.online().stream()
                            .map(id -> ends.get(id).get(partition.name()))
                            .filter(Objects::nonNull)
                            .toList());
            lines.add(advice.title() + ":");
            advice.lines().forEach(line -> lines.add(INDENT + line));
            if (advice.offersUncleanElection()) {
                lines.add(INDENT + "kafka-leader-election.sh --bootstrap-server "
                        + ShellWord.quote(examination.speaking())
                        + (commandConfig == null ? " " : " --command-config " + ShellWord.quote(commandConfig) + " ")
                        + ElectionAdvice.uncleanArguments(partition));
            }
        }
        return lines;
    }

    private List<LeaderlessPartition> first(MetadataResponseData cluster) {
        Set<Integer> live =
                cluster.brokers().stream().map(MetadataResponseBroker::nodeId).collect(Collectors.toSet());
        return cluster.topics().stream()
                .filter(each -> topic == null || topic.equals(each.name()) || InternalTopics.contains(each.name()))
                // The chosen topic comes first.
                .sorted(Comparator.comparing(each -> !each.name().equals(topic)))
                .flatMap(each -> each.partitions().stream()
                        .filter(partition -> partition.leaderId() < 0)
                        .map(partition -> new LeaderlessPartition(
                                new TopicPartition(each.name(), partition.partitionIndex()),
                                partition.leaderEpoch(),
                                partition.replicaNodes(),
                                partition.isrNodes(),
                                partition.replicaNodes().stream()
                                        .filter(id -> live.contains(id)
                                                && !partition.offlineReplicas().contains(id))
                                        .toList(),
                                cluster.controllerId())))
                .limit(ElectionAdvice.MAX_PARTITIONS)
                .toList();
    }

    private Map<LeaderlessPartition, LeaderlessPartition.Stored> stored(
            Examination examination, List<LeaderlessPartition> partitions, List<String> lines) {
        if (zooKeeper == null) {
            lines.add(
                    "Add --zookeeper with the brokers' zookeeper.connect to see which brokers a partition waits for.");
            return Map.of();
        }
        try {
            return ZooKeeperElections.read(
                    zooKeeper, examination.timeoutMs(), examination.metadata().clusterId(), partitions);
        } catch (CoordinationException e) {
            lines.add(e.getMessage());
            return Map.of();
        }
    }

    /** Empty if the broker has none of these replicas online, or does not tell. */
    private static Map<TopicPartition, LogEnd> logEnds(
            Examination examination, MetadataResponseBroker broker, List<LeaderlessPartition> partitions) {
        Map<TopicPartition, Integer> leaderEpochs = partitions.stream()
                .filter(partition -> partition.online().contains(broker.nodeId()))
                .collect(Collectors.toMap(LeaderlessPartition::name, LeaderlessPartition::leaderEpoch));
        if (leaderEpochs.isEmpty()) {
            return Map.of();
        }
        try (DirectConnection connection = examination.connect(broker)) {
            return LogEnd.fromResponse(
                    broker.nodeId(),
                    connection.sendRequest(
                            ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                            LogEnd.query(leaderEpochs),
                            new OffsetForLeaderEpochResponseData()));
        } catch (IOException | SchemaException | ApiException e) {
            // The next steps say why a broker cannot be reached.
            return Map.of();
        }
    }
}
