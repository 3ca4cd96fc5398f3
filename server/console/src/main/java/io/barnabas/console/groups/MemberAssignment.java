package io.barnabas.console.groups;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ConsumerProtocolAssignment;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.SchemaException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads and writes which partitions a member of a group consumes. */
public final class MemberAssignment {
    private static final int MAX_TOPICS = 5;
    private static final int MAX_RANGES = 10;

    private MemberAssignment() {}

    /**
     * Reads the assignment that members exchange: an int16 version, then the struct of that version. Later versions only add
     * fields. Other clients can send anything here, and what is no assignment counts as none.
     */
    public static List<TopicPartition> read(byte[] bytes) {
        if (bytes.length == 0) {
            return List.of();
        }
        try {
            MessageReader reader = new MessageReader(ByteBuffer.wrap(bytes));
            short version = reader.readShort("version");
            if (version < 0) {
                return List.of();
            }
            List<TopicPartition> partitions = new ArrayList<>();
            new ConsumerProtocolAssignment(
                            reader, (short) Math.min(version, ConsumerProtocolAssignment.HIGHEST_SUPPORTED_VERSION))
                    .assignedPartitions()
                    .forEach(topic -> topic.partitions()
                            .forEach(partition -> partitions.add(new TopicPartition(topic.topic(), partition))));
            return partitions;
        } catch (SchemaException e) {
            return List.of();
        }
    }

    /** Formats partitions: {@code orders 0-3, 7; payments 1}. A long text is cut. */
    public static String describe(List<TopicPartition> partitions) {
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        partitions.stream().sorted().forEach(tp -> byTopic.computeIfAbsent(tp.topic(), topic -> new ArrayList<>())
                .add(tp.partition()));
        StringBuilder text = new StringBuilder();
        int topics = 0;
        for (Map.Entry<String, List<Integer>> topic : byTopic.entrySet()) {
            if (topics == MAX_TOPICS) {
                return text.append(" and ")
                        .append(byTopic.size() - topics)
                        .append(" more topics")
                        .toString();
            }
            text.append(topics++ == 0 ? "" : "; ").append(topic.getKey()).append(' ');
            appendRanges(topic.getValue(), text);
        }
        return text.toString();
    }

    private static void appendRanges(List<Integer> numbers, StringBuilder text) {
        int ranges = 0;
        int first = 0;
        for (int i = 1; i <= numbers.size(); i++) {
            if (i < numbers.size() && numbers.get(i) == numbers.get(i - 1) + 1) {
                continue;
            }
            if (ranges == MAX_RANGES) {
                text.append(" and ").append(numbers.size() - first).append(" more");
                return;
            }
            text.append(ranges++ == 0 ? "" : ", ").append(numbers.get(first));
            if (i - first > 1) {
                text.append('-').append(numbers.get(i - 1));
            }
            first = i;
        }
    }
}
