package io.barnabas.tools.reassign;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.clients.admin.TopicPartitionReplica;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.DecodedJson;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.ToolException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads and writes the file with the target replicas of partitions.
 *
 * @param moves the brokers of each partition, in the order of the file
 * @param folders the target log directories of those replicas that name one
 */
public record ReassignmentFile(List<Move> moves, Map<TopicPartitionReplica, String> folders) {
    private static final String OPERATION = "org.apache.kafka.server.common.AdminOperationException";
    private static final String FAILED = "org.apache.kafka.server.common.AdminCommandFailedException";
    private static final String ANY = "any";
    private static final int VERSION = 1;

    /** One entry of the reassignment file. */
    public record Move(TopicPartition partition, List<Integer> replicas) {}

    /** @throws ToolException when the text is not such a file */
    static ReassignmentFile parse(String text) {
        JsonNode root;
        try {
            root = DecodedJson.parse(text);
        } catch (JsonProcessingException e) {
            throw new ToolException(OPERATION, e.getMessage(), DecodedJson.reason(e));
        }
        throwIfOtherVersion(DecodedJson.object(root));
        ReassignmentFile file = new ReassignmentFile(new ArrayList<>(), new LinkedHashMap<>());
        JsonNode partitions = root.get("partitions");
        if (partitions != null) {
            for (JsonNode each : DecodedJson.array(partitions)) {
                file.add(DecodedJson.object(each));
            }
        }
        return file;
    }

    private static void throwIfOtherVersion(JsonNode root) {
        JsonNode version = root.get("version");
        if (version != null && DecodedJson.integer(version) != VERSION) {
            throw new ToolException(OPERATION, "Not supported version field value " + version.intValue());
        }
    }

    private void add(JsonNode move) {
        TopicPartition partition = new TopicPartition(
                DecodedJson.string(DecodedJson.field(move, "topic")),
                DecodedJson.integer(DecodedJson.field(move, "partition")));
        List<Integer> replicas = DecodedJson.integers(DecodedJson.field(move, "replicas"));
        JsonNode given = move.get("log_dirs");
        List<String> dirs = given == null ? Collections.nCopies(replicas.size(), ANY) : DecodedJson.strings(given);
        if (dirs.size() != replicas.size()) {
            throw new ToolException(
                    FAILED,
                    "Size of replicas list " + replicas + " is different from size of log dirs list " + dirs
                            + " for partition " + partition);
        }
        moves.add(new Move(partition, replicas));
        for (int i = 0; i < dirs.size(); i++) {
            if (!dirs.get(i).equals(ANY)) {
                folders.put(
                        new TopicPartitionReplica(partition.topic(), partition.partition(), replicas.get(i)),
                        dirs.get(i));
            }
        }
    }

    /** Reads the names from the file with the topics to move. */
    static List<String> topics(String text) {
        JsonNode root;
        try {
            root = DecodedJson.parse(text);
        } catch (JsonProcessingException e) {
            throw new ToolException(OPERATION, "The input string is not a valid JSON", DecodedJson.reason(e));
        }
        throwIfOtherVersion(DecodedJson.object(root));
        List<String> topics = new ArrayList<>();
        JsonNode listed = root.get("topics");
        if (listed != null) {
            for (JsonNode each : DecodedJson.array(listed)) {
                topics.add(DecodedJson.string(DecodedJson.field(DecodedJson.object(each), "topic")));
            }
        }
        return topics;
    }

    /**
     * Returns such a file for an assignment, sorted by topic and partition. Brokers may choose the log directory of
     * every replica.
     */
    static String format(Map<TopicPartition, List<Integer>> assignment) {
        return format(assignment, Map.of());
    }

    /** Returns such a file with the log directories of some replicas. Brokers may choose those of the others. */
    public static String format(
            Map<TopicPartition, List<Integer>> assignment, Map<TopicPartitionReplica, String> folders) {
        List<JsonObject> partitions = new ArrayList<>();
        new TreeMap<>(assignment)
                .forEach((partition, replicas) -> partitions.add(new JsonObject()
                        .with("topic", partition.topic())
                        .with("partition", partition.partition())
                        .with("replicas", replicas)
                        .with(
                                "log_dirs",
                                replicas.stream()
                                        .map(broker -> new TopicPartitionReplica(
                                                partition.topic(), partition.partition(), broker))
                                        .map(replica -> folders.getOrDefault(replica, ANY))
                                        .toList())));
        return new JsonObject()
                .with("version", VERSION)
                .with("partitions", partitions)
                .toString();
    }
}
