package io.barnabas.tools.topics;

import io.barnabas.clients.admin.ConfigEntry;
import io.barnabas.clients.admin.PartitionReassignment;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * One topic in the result of {@code --describe}.
 *
 * @param overrides the settings that do not have their default values
 * @param partitions those that the filters select
 * @param moving the reassignments in progress, also of other topics
 * @param lines which lines the text has
 */
record DescribedTopic(
        TopicDescription topic,
        List<ConfigEntry> overrides,
        List<TopicPartitionInfo> partitions,
        Map<TopicPartition, PartitionReassignment> moving,
        Lines lines)
        implements Result {
    enum Lines {
        TOPIC,
        PARTITIONS,
        ALL
    }

    /** Returns the replication factor without the replicas that are being added. */
    static int replicationFactor(TopicPartitionInfo partition, PartitionReassignment reassignment) {
        boolean moving = reassignment != null
                && (!reassignment.addingReplicas().isEmpty()
                        || !reassignment.removingReplicas().isEmpty());
        return moving
                ? reassignment.replicas().size() - reassignment.addingReplicas().size()
                : partition.replicas().size();
    }

    private int replicationFactor() {
        TopicPartitionInfo first = topic.partitions().get(0);
        return replicationFactor(first, reassignment(first));
    }

    private PartitionReassignment reassignment(TopicPartitionInfo partition) {
        return moving.get(new TopicPartition(topic.name(), partition.partition()));
    }

    @Override
    public void printText(PrintStream out) {
        if (lines != Lines.PARTITIONS) {
            StringJoiner configs = new StringJoiner(",");
            for (ConfigEntry entry : overrides) {
                configs.add(entry.name() + "=" + entry.value());
            }
            out.println("Topic: " + topic.name()
                    + (topic.topicId().equals(Uuid.ZERO_UUID) ? "" : "\tTopicId: " + topic.topicId())
                    + "\tPartitionCount: " + topic.partitions().size()
                    + "\tReplicationFactor: " + replicationFactor()
                    + "\tConfigs: " + configs);
        }
        if (lines != Lines.TOPIC) {
            for (TopicPartitionInfo partition : partitions) {
                out.println(line(partition));
            }
        }
    }

    private String line(TopicPartitionInfo partition) {
        StringBuilder line = new StringBuilder(128);
        line.append("\tTopic: ").append(topic.name());
        line.append("\tPartition: ").append(partition.partition());
        line.append("\tLeader: ");
        line.append(partition.leader() == null ? "none" : partition.leader().idString());
        line.append("\tReplicas: ").append(joined(ids(partition.replicas())));
        line.append("\tIsr: ").append(joined(ids(partition.isr())));
        PartitionReassignment reassignment = reassignment(partition);
        if (reassignment != null) {
            line.append("\tAdding Replicas: ").append(joined(reassignment.addingReplicas()));
            line.append("\tRemoving Replicas: ").append(joined(reassignment.removingReplicas()));
        }
        // Eligible leader replicas (KIP-966) exist only with KRaft.
        return line.append("\tElr: N/A\tLastKnownElr: N/A").toString();
    }

    private static List<Integer> ids(List<Node> nodes) {
        List<Integer> ids = new ArrayList<>();
        nodes.forEach(node -> ids.add(node.id()));
        return ids;
    }

    private static String joined(List<Integer> brokers) {
        StringJoiner ids = new StringJoiner(",");
        for (int broker : brokers) {
            ids.add(Integer.toString(broker));
        }
        return ids.toString();
    }

    @Override
    public JsonObject json() {
        return new JsonObject()
                .with("topic", topic.name())
                .with(
                        "topicId",
                        topic.topicId().equals(Uuid.ZERO_UUID)
                                ? null
                                : topic.topicId().toString())
                .with("internal", topic.internal())
                .with("partitionCount", topic.partitions().size())
                .with("replicationFactor", replicationFactor())
                .withEach("configs", overrides, entry -> new JsonObject()
                        .with("name", entry.name())
                        .with("value", entry.value())
                        .with("source", entry.source().name()))
                .withEach("partitions", partitions, this::json);
    }

    private JsonObject json(TopicPartitionInfo partition) {
        PartitionReassignment reassignment = reassignment(partition);
        return new JsonObject()
                .with("partition", partition.partition())
                .with(
                        "leader",
                        partition.leader() == null ? null : partition.leader().id())
                .with("replicas", ids(partition.replicas()))
                .with("isr", ids(partition.isr()))
                .with("addingReplicas", reassignment == null ? List.of() : reassignment.addingReplicas())
                .with("removingReplicas", reassignment == null ? List.of() : reassignment.removingReplicas());
    }
}
