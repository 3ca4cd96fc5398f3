package io.barnabas.tests.integration.comparison;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopicCollection;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicCollection;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfigCollection;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;

/**
 * Creates, expands, configures and deletes topics, with valid and invalid requests. A request has at most one mistake, because a
 * broker may report either of two.
 */
final class AdminArea implements Area {
    private static final int NAMES = 6;
    private static final byte TOPIC = 2;
    private static final int TIMEOUT_MS = 30_000;
    private static final Map<String, List<String>> SETTINGS = Map.ofEntries(
            Map.entry("retention.ms", List.of("-1", "100000", "-2", "x", "")),
            Map.entry("retention.bytes", List.of("-1", "5000", "1e6")),
            Map.entry("segment.bytes", List.of("14", "13", "5000000")),
            Map.entry("cleanup.policy", List.of("compact", "delete", "compact,delete", "both", "")),
            Map.entry("compression.type", List.of("zstd", "producer", "brotli")),
            Map.entry("compression.zstd.level", List.of("5", "100")),
            Map.entry("min.insync.replicas", List.of("1", "0", "3")),
            Map.entry("max.message.bytes", List.of("0", "1000", "-1")),
            Map.entry("message.timestamp.type", List.of("LogAppendTime", "Now")),
            Map.entry("unclean.leader.election.enable", List.of("true", "maybe")),
            Map.entry("leader.replication.throttled.replicas", List.of("*", "0:1,1:1", "0-1", "none")),
            Map.entry("local.retention.ms", List.of("-2", "50", "200000000000")));
    private static final List<String> KEYS = SETTINGS.keySet().stream().sorted().toList();

    private final Choices choices;
    private final Set<String> existing = new HashSet<>();

    AdminArea(World world) {
        this.choices = world.choices();
    }

    @Override
    public Step next() {
        String topic = "topic-admin-" + choices.between(1, NAMES);
        return switch (choices.between(0, 9)) {
            case 0, 1, 2 -> create(topic);
            case 3 -> delete(topic);
            case 4 -> extend(topic);
            case 5, 6 -> changeSome(topic);
            case 7 -> changeAll(topic);
            case 8 -> describe(topic);
            default -> metadata(topic);
        };
    }

    private Step create(String topic) {
        int kind = existing.contains(topic) ? 0 : choices.between(0, 9);
        CreatableTopicConfigCollection configs = new CreatableTopicConfigCollection();
        someSettings(kind > 3)
                .forEach((key, value) ->
                        configs.add(new CreatableTopicConfig().setName(key).setValue(value)));
        CreateTopicsRequestData request = new CreateTopicsRequestData()
                .setTimeoutMs(TIMEOUT_MS)
                .setValidateOnly(choices.percent(20))
                .setTopics(new CreatableTopicCollection(List.of(new CreatableTopic()
                                .setName(kind == 1 ? choices.oneOf("", ".", "a b") : topic)
                                .setNumPartitions(kind == 2 ? choices.oneOf(0, -2) : choices.oneOf(-1, 1, 3))
                                .setReplicationFactor(choices.<Integer>oneOf(kind == 3 ? List.of(0, 2) : List.of(-1, 1))
                                        .shortValue())
                                .setConfigs(configs))
                        .iterator()));
        int version = choices.between(4, 7);
        return Step.send(request, version, response -> {
            CreateTopicsResponseData created = (CreateTopicsResponseData) response;
            if (created.topics().iterator().next().errorCode() == 0 && !request.validateOnly()) {
                existing.add(topic);
            }
        });
    }

    private Step delete(String topic) {
        existing.remove(topic);
        DeleteTopicsRequestData request =
                new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MS).setTopicNames(List.of(topic));
        int version = choices.between(1, 5);
        return side -> side.send(request, version);
    }

    private Step extend(String topic) {
        CreatePartitionsTopic wanted = new CreatePartitionsTopic()
                .setName(topic)
                .setCount(choices.between(-1, 5))
                .setAssignments(null);
        CreatePartitionsRequestData request = new CreatePartitionsRequestData()
                .setTimeoutMs(TIMEOUT_MS)
                .setValidateOnly(choices.percent(20))
                .setTopics(new CreatePartitionsTopicCollection(List.of(wanted).iterator()));
        int version = choices.between(0, 3);
        return side -> side.send(request, version);
    }

    private Step changeSome(String topic) {
        var configs = new IncrementalAlterConfigsRequestData.AlterableConfigCollection();
        // The operations are set, delete, append, subtract, and an invalid one.
        byte operation = (byte) (!existing.contains(topic) || choices.percent(70) ? 0 : choices.between(0, 4));
        someSettings(existing.contains(topic) && operation == 0)
                .forEach((key, value) -> configs.add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(key)
                        .setConfigOperation(operation)
                        .setValue(value)));
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(TOPIC)
                .setResourceName(topic)
                .setConfigs(configs);
        var request = new IncrementalAlterConfigsRequestData()
                .setValidateOnly(choices.percent(20))
                .setResources(new IncrementalAlterConfigsRequestData.AlterConfigsResourceCollection(
                        List.of(resource).iterator()));
        return side -> side.send(request, 1);
    }

    private Step changeAll(String topic) {
        var configs = new AlterConfigsRequestData.AlterableConfigCollection();
        someSettings(existing.contains(topic))
                .forEach((key, value) -> configs.add(new AlterConfigsRequestData.AlterableConfig()
                        .setName(key)
                        .setValue(value)));
        var resource = new AlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(TOPIC)
                .setResourceName(topic)
                .setConfigs(configs);
        var request = new AlterConfigsRequestData()
                .setValidateOnly(choices.percent(20))
                .setResources(new AlterConfigsRequestData.AlterConfigsResourceCollection(
                        List.of(resource).iterator()));
        int version = choices.between(0, 2);
        return side -> side.send(request, version);
    }

    private Step describe(String topic) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setIncludeSynonyms(choices.percent(50))
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(TOPIC)
                        .setResourceName(topic)
                        .setConfigurationKeys(choices.percent(50) ? null : KEYS)));
        int version = choices.between(1, 4);
        return side -> side.send(request, version);
    }

    private Step metadata(String topic) {
        MetadataRequestData request =
                new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(topic)));
        int version = choices.between(1, 12);
        return side -> side.send(request, version);
    }

    /** @param anyValue whether one value may be a bad one */
    private Map<String, String> someSettings(boolean anyValue) {
        Map<String, String> settings = new TreeMap<>();
        for (int i = choices.between(0, 2); i > 0; i--) {
            String key = choices.oneOf(KEYS);
            settings.put(key, SETTINGS.get(key).get(0));
        }
        if (anyValue && choices.percent(40)) {
            String key = choices.oneOf(KEYS);
            settings.put(key, choices.oneOf(SETTINGS.get(key)));
        }
        return settings;
    }
}
