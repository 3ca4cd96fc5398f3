package io.barnabas.console.action;

import io.barnabas.common.Time;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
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
import io.barnabas.console.page.Format;
import io.barnabas.console.page.SettingText;
import io.barnabas.console.page.TopicTab;
import io.barnabas.http.Request;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.handler.Auditor.Subject;
import io.barnabas.server.link.BrokerClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Changes a setting of a topic, or adds partitions. */
final class TopicAlteration {
    private static final int MAX_SETTINGS_VERSION = 1;
    private static final int MAX_PARTITIONS_VERSION = 3;
    private static final byte TOPIC = 2;
    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final int MAX_VALUE_IN_TITLE = 100;

    private final Supplier<MetadataImage> metadata;
    private final BrokerClient brokers;
    private final BiFunction<TopicImage, User, StoredMessages> stored;
    private final Supplier<Map<String, String>> defaults;
    private final int brokerId;
    private final Time time;

    /**
     * @param defaults returns the default settings of topics on this broker
     * @param brokerId this broker. It changes the settings, because Apache's brokers refuse those for schema validation
     */
    TopicAlteration(
            Supplier<MetadataImage> metadata,
            BrokerClient brokers,
            BiFunction<TopicImage, User, StoredMessages> stored,
            Supplier<Map<String, String>> defaults,
            int brokerId,
            Time time) {
        this.metadata = metadata;
        this.brokers = brokers;
        this.stored = stored;
        this.defaults = defaults;
        this.brokerId = brokerId;
        this.time = time;
    }

    /** An empty value removes the topic's own value. */
    ActionPlan planSetting(Request request, User user) {
        ApiKeys api = ApiKeys.INCREMENTAL_ALTER_CONFIGS;
        TopicImage topic =
                Checks.topic(metadata.get(), user, api, AclOperation.ALTER_CONFIGS, request.parameter("topic"));
        // The preview shows settings, and counts messages by their offsets and times.
        Checks.permission(
                user, ApiKeys.DESCRIBE_CONFIGS, AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, topic.name());
        Checks.permission(user, ApiKeys.LIST_OFFSETS, AclOperation.DESCRIBE, ResourceType.TOPIC, topic.name());
        String name = request.parameter("setting");
        // Brokers trim values, which also removes control characters.
        String value =
                Amounts.ofSetting(name, request.parameter("value").strip().trim());
        AlterableConfig change = new AlterableConfig()
                .setName(name)
                .setConfigOperation(value.isEmpty() ? DELETE : SET)
                .setValue(value.isEmpty() ? null : value);
        alter(topic.name(), change, true);
        TopicSettings settings = new TopicSettings(brokers, brokerId);
        Map<String, String> before = Checks.settings(settings, topic.name());
        if (!before.containsKey(name) && !TopicSettings.KEYS.containsKey(name)) {
            throw new ActionException("There is no setting " + name + ".");
        }
        String byDefault = defaultOf(name);
        Map<String, String> after = new HashMap<>(before);
        after.put(name, value.isEmpty() ? byDefault : value);
        SettingEffect effect =
                SettingEffect.of(topic, name, before, after, () -> stored.apply(topic, user), time.milliseconds());
        String wanted = SettingText.of(name, after.get(name));
        return new ActionPlan(
                Subject.of(api, ResourceType.TOPIC, topic.name()),
                "Set " + name + " of topic " + topic.name() + " to " + (value.isEmpty() ? "the default, " : "")
                        + Format.cut(wanted, MAX_VALUE_IN_TITLE),
                effect.warning(),
                effect.notes(),
                List.of("Setting", "Value now", "New value", "Default of the brokers"),
                List.of(List.of(
                        name,
                        SettingText.of(name, before.getOrDefault(name, byDefault)),
                        wanted,
                        SettingText.of(name, byDefault))),
                TopicTab.SETTINGS.address(topic.name()),
                confirming -> {
                    Checks.sameTopic(metadata.get(), confirming, api, AclOperation.ALTER_CONFIGS, topic);
                    if (!Checks.settings(settings, topic.name()).equals(before)
                            || !defaultOf(name).equals(byDefault)) {
                        throw new ActionException("The settings have changed since the preview. Start again to see"
                                + " what this change would do now.");
                    }
                    alter(topic.name(), change, false);
                    return List.of();
                });
    }

    private String defaultOf(String name) {
        return TopicSettings.defaultOf(name, defaults.get());
    }

    private void alter(String topic, AlterableConfig change, boolean validateOnly) {
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData()
                .setResources(List.of(new AlterConfigsResource()
                        .setResourceType(TOPIC)
                        .setResourceName(topic)
                        .setConfigs(List.of(change))))
                .setValidateOnly(validateOnly);
        AlterConfigsResourceResponse result = Checks.await(
                "This broker",
                brokers.send(
                        brokerId,
                        request,
                        MAX_SETTINGS_VERSION,
                        (IncrementalAlterConfigsResponseData read) ->
                                read.responses().get(0)));
        Checks.noError(result.errorCode(), result.errorMessage());
    }

    ActionPlan planPartitions(Request request, User user) {
        ApiKeys api = ApiKeys.CREATE_PARTITIONS;
        TopicImage topic = Checks.topic(metadata.get(), user, api, AclOperation.ALTER, request.parameter("topic"));
        int count = (int) Checks.number(
                request.parameter("partitions"), "number of partitions in the console", Checks.MAX_PARTITIONS);
        extend(topic.name(), count, true);
        return new ActionPlan(
                Subject.of(api, ResourceType.TOPIC, topic.name()),
                "Extend topic " + topic.name() + " to " + Format.count(count, "partition"),
                List.of(
                        "It has " + Format.count(topic.partitionCount(), "partition")
                                + " now. Partitions cannot be removed again.",
                        "Many keys then go to other partitions than before, so consumers can get new messages of a key before old ones."),
                List.of(),
                List.of(),
                TopicTab.PARTITIONS.address(topic.name()),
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
        CreatePartitionsTopicResult result = Checks.await(
                "The controller",
                brokers.send(
                        metadata.get().controllerId(),
                        request,
                        MAX_PARTITIONS_VERSION,
                        (CreatePartitionsResponseData read) -> read.results().get(0)));
        Checks.noError(result.errorCode(), result.errorMessage());
    }
}
