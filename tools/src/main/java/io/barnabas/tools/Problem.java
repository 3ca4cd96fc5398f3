package io.barnabas.tools;

import io.barnabas.common.TopicPartition;
import java.util.Collection;
import java.util.List;

/**
 * A sentence about a problem or a risk, with its subject for programs.
 *
 * @param topic null unless it is about one topic
 * @param partition null unless it is about one partition
 */
public record Problem(String topic, Integer partition, String message) {
    public static Problem of(String message) {
        return new Problem(null, null, message);
    }

    public static Problem of(String topic, String message) {
        return new Problem(topic, null, message);
    }

    public static Problem of(TopicPartition partition, String message) {
        return new Problem(partition.topic(), partition.partition(), message);
    }

    public static List<String> messages(Collection<Problem> problems) {
        return problems.stream().map(Problem::message).toList();
    }

    public JsonObject json() {
        return new JsonObject()
                .with("topic", topic)
                .with("partition", partition)
                .with("message", message);
    }
}
