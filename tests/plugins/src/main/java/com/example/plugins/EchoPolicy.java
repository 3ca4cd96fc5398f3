package com.example.plugins;

import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/**
 * Vetoes the topics whose names contain {@code example.vetoed.word}, and changes that name {@code cleanup.policy} or {@code
 * log.retention.ms}. Its messages repeat what it has got. It never answers for the topic {@code slow-policy}.
 */
public final class EchoPolicy implements CreateTopicPolicy, AlterConfigPolicy {
    private volatile String word;

    @Override
    public void configure(Map<String, ?> configs) {
        word = (String) configs.get("example.vetoed.word");
    }

    @Override
    public void validate(CreateTopicPolicy.RequestMetadata topic) {
        if (topic.topic().equals("slow-policy")) {
            PrefixAuthorizer.hang();
        }
        if (topic.topic().contains(word)) {
            throw new PolicyViolationException(topic.topic() + " " + topic.numPartitions() + " "
                    + topic.replicationFactor() + " " + topic.replicasAssignments() + " " + topic.configs());
        }
    }

    @Override
    public void validate(AlterConfigPolicy.RequestMetadata change) {
        if (change.configs().containsKey("cleanup.policy") || change.configs().containsKey("log.retention.ms")) {
            throw new PolicyViolationException(
                    change.resource().type() + " " + change.resource().name() + " " + new TreeMap<>(change.configs()));
        }
    }

    @Override
    public void close() {}
}
