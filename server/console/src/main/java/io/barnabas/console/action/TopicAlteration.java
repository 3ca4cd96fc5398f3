package io.barnabas.console.action;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.CreatePartitionsRequestData;
import io.barnabas.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import io.barnabas.common.message.CreatePartitionsResponseData;
import io.barnabas.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.http.Request;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.link.BrokerClient;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Changes a setting of a topic, or adds partitions. */
final class TopicAlteration {
    private static final int MAX_SETTINGS_VERSION = 1;
    private static final int MAX_PARTITIONS_VERSION = 3;
    private static final byte TOPIC = 2;
    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final int MAX_VALUE_IN_TITLE = 100;

    /** The settings that can destroy messages, or expose them. */
    private static final Map<String, String> WARNINGS = Map.of(
            "retention.ms", "A shorter time deletes the older messages for good.",
            "retention.bytes", "A smaller size deletes the oldest messages of each partition for good.",
            "cleanup.policy",
                    "With delete, messages beyond retention.ms and retention.bytes are deleted for good. With compact, all but the newest message of each key are.",
            "delete.retention.ms", "A shorter time deletes tombstones that slow consumers have not read.",
            "min.compaction.lag.ms", "A shorter time lets compaction delete replaced messages sooner.",
            "max.compaction.lag.ms", "A shorter time makes compaction delete replaced messages sooner.",
            "min.insync.replicas", "With fewer replicas, the failure of a broker can lose acknowledged messages.",
            "unclean.leader.election.enable", "With true, an election can lose acknowledged messages.",
            "barnabas.encryption",
                    "With false, the brokers decrypt all messages of the topic on their disks. An empty value does the same, unless the cluster encrypts by default.");

    private final Supplier<MetadataImage> metadata;
    private final BrokerClient brokers;
    private final int brokerId;

    /** @param brokerId this broker. It changes the settings, because Apache's brokers refuse those for schema validation */
    TopicAlteration(Supplier<MetadataImage> metadata, BrokerClient brokers, int brokerId) {
        this.metadata = metadata;
        this.brokers = brokers;
        this.brokerId = brokerId;
    }

    /** An empty value removes the topic's own value. */
    Plan planSetting(Request request, User user) {
        ApiKeys api = ApiKeys.INCREMENTAL_ALTER_CONFIGS;
        TopicImage topic =
                Checks.topic(metadata.get(), user, api, AclOperation.ALTER_CONFIGS, request.parameter("topic"));
        String name = request.parameter("setting");
        String value = request.parameter("value").strip();
        String now = new TopicSettings(brokers, brokerId)
                .ask(topic.name()).join().stream()
                        .filter(setting -> setting.name().equals(name))
                        .map(setting -> String.valueOf(setting.value()))
                        .findFirst()
                        .orElse("unknown");
        AlterableConfig change = new AlterableConfig()
                .setName(name)
                .setConfigOperation(value.isEmpty() ? DELETE : SET)
                .setValue(value.isEmpty() ? null : value);
        alter(topic.name(), change, true);
        String wanted = value.isEmpty() ? "the brokers' default" : value;
        return new Plan(
                "Set " + name + " of topic " + topic.name() + " to " + Format.cut(wanted, MAX_VALUE_IN_TITLE),
                WARNINGS.get(name),
                List.of(),
                List.of("Setting", "Value now", "New value"),
                List.of(List.of(name, now, wanted)),
                Address.of("/topic", "name", topic.name()),
                confirming -> {
                    Checks.sameTopic(metadata.get(), confirming, api, AclOperation.ALTER_CONFIGS, topic);
                    alter(topic.name(), change, false);
                    return List.of();
                });
    }

    private void alter(String topic, AlterableConfig change, boolean validateOnly) {
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData()
                .setResources(List.of(new AlterConfigsResource()
                        .setResourceType(TOPIC)
                        .setResourceName(topic)
                        .setConfigs(List.of(change))))
                .setValidateOnly(validateOnly);
        AlterConfigsResourceResponse result = Checks.answer(
                "This broker",
                brokers.send(
                        brokerId,
                        request,
                        MAX_SETTINGS_VERSION,
                        (IncrementalAlterConfigsResponseData read) ->
                                read.responses().get(0)));
        Checks.noError(result.errorCode(), result.errorMessage());
    }

    Plan planPartitions(Request request, User user) {
        ApiKeys api = ApiKeys.CREATE_PARTITIONS;
        TopicImage topic = Checks.topic(metadata.get(), user, api, AclOperation.ALTER, request.parameter("topic"));
        int count = (int) Checks.number(
                request.parameter("partitions"), "number of partitions in the console", Checks.MAX_PARTITIONS);
        extend(topic.name(), count, true);
        return new Plan(
                "Extend topic " + topic.name() + " to " + Format.count(count, "partition"),
                List.of(
                        "It has " + Format.count(topic.partitionCount(), "partition")
                                + " now. Partitions cannot be removed again.",
                        "Many keys then go to other partitions than before, so consumers can get new messages of a key before old ones."),
                List.of(),
                List.of(),
                Address.of("/topic", "name", topic.name()),
                confirming -> {
                    Checks.sameTopic(metadata.get(), confirming, api, AclOperation.ALTER, topic);
                    extend(topic.name(), count, false);
                    return List.of();
                });
    }

    private void extend(String topic, int count, boolean validateOnly) {
        CreatePartitionsRequestData request = new CreatePartitionsRequestData()
                .setTopics(List.of(new CreatePartitionsTopic()
                        .setName(topic)
                        .setCount(count)
                        .setAssignments(null)))
                .setTimeoutMs(Checks.TIMEOUT_MS)
                .setValidateOnly(validateOnly);
        CreatePartitionsTopicResult result = Checks.answer(
                "The controller",
                brokers.send(
                        metadata.get().controllerId(),
                        request,
                        MAX_PARTITIONS_VERSION,
                        (CreatePartitionsResponseData read) -> read.results().get(0)));
        Checks.noError(result.errorCode(), result.errorMessage());
    }
}
