package io.barnabas.console.action;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.CreateTopicsRequestData;
import io.barnabas.common.message.CreateTopicsRequestData.CreatableTopic;
import io.barnabas.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import io.barnabas.common.message.CreateTopicsResponseData;
import io.barnabas.common.message.CreateTopicsResponseData.CreatableTopicResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.SettingText;
import io.barnabas.http.Request;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.handler.Auditor.Subject;
import io.barnabas.server.link.BrokerClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Creates a topic. */
final class TopicCreation implements Action {
    private static final int MAX_VERSION = 7;
    /** The brokers' default. */
    private static final String DEFAULT = "-1";

    private final Supplier<MetadataImage> metadata;
    private final BrokerClient brokers;

    TopicCreation(Supplier<MetadataImage> metadata, BrokerClient brokers) {
        this.metadata = metadata;
        this.brokers = brokers;
    }

    @Override
    public ActionPlan plan(Request request, User user) {
        CreatableTopic topic = topic(request);
        requirePermission(user, topic.name());
        Checks.notInternal(topic.name());
        CreatableTopicResult result = create(topic, true);
        List<String> notes = new ArrayList<>();
        notes.add("The topic gets " + Format.count(result.numPartitions(), "partition") + " with "
                + Format.count(result.replicationFactor(), "replica") + " each.");
        Map<String, String> effective = new HashMap<>();
        if (result.configs() != null) {
            result.configs().forEach(setting -> effective.put(setting.name(), setting.value()));
        }
        String retention = SettingText.retention(effective);
        if (retention != null && user.maySee(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, topic.name())) {
            notes.add("Retention: " + retention + ".");
        }
        if (result.replicationFactor() == 1) {
            notes.add(
                    "A partition is not available while its broker is stopped, and lost if the disk of this broker fails.");
        }
        return new ActionPlan(
                Subject.of(ApiKeys.CREATE_TOPICS, ResourceType.TOPIC, topic.name()),
                "Create topic " + topic.name(),
                SettingEffect.aboveReplicas(effective, result.replicationFactor()),
                notes,
                topic.configs().isEmpty() ? List.of() : List.of("Setting", "Value"),
                topic.configs().stream()
                        .map(setting -> List.of(setting.name(), SettingText.of(setting.name(), setting.value())))
                        .toList(),
                Address.of("/topic", "name", topic.name()),
                confirming -> {
                    requirePermission(confirming, topic.name());
                    create(topic, false);
                    return List.of();
                });
    }

    private static void requirePermission(User user, String topic) {
        if (!user.maySee(AclOperation.CREATE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)
                && !user.calling(ApiKeys.CREATE_TOPICS).may(AclOperation.CREATE, ResourceType.TOPIC, topic)) {
            throw new ActionException(user.refusal(AclOperation.CREATE, ResourceType.TOPIC, topic));
        }
    }

    private static CreatableTopic topic(Request request) {
        List<CreatableTopicConfig> settings = new ArrayList<>();
        request.parameter("settings")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .forEach(line -> {
                    int separator = line.indexOf('=');
                    if (separator < 1) {
                        throw new ActionException("Enter each setting on a line of its own: retention.ms=7 days");
                    }
                    String name = line.substring(0, separator).strip();
                    if (settings.stream().anyMatch(setting -> setting.name().equals(name))) {
                        throw new ActionException("The setting " + name + " is on two lines. Remove one of them.");
                    }
                    settings.add(new CreatableTopicConfig()
                            .setName(name)
                            .setValue(Amounts.ofSetting(
                                    name, line.substring(separator + 1).strip())));
                });
        return new CreatableTopic()
                .setName(request.parameter("name").strip())
                .setNumPartitions(number(request.parameter("partitions"), Checks.MAX_PARTITIONS))
                .setReplicationFactor((short) number(request.parameter("replicas"), Short.MAX_VALUE))
                .setConfigs(settings);
    }

    private static int number(String text, int max) {
        try {
            int number = Integer.parseInt(text.isBlank() ? DEFAULT : text.strip());
            if (number >= -1 && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // The same advice as for a number that is too large.
        }
        throw new ActionException(text + " is not a possible number of partitions or replicas.");
    }

    private CreatableTopicResult create(CreatableTopic topic, boolean validateOnly) {
        CreateTopicsResponseData response = BrokerClient.await(brokers.send(
                metadata.get().controllerId(),
                new CreateTopicsRequestData()
                        .setTopics(List.of(topic))
                        .setTimeoutMs(Checks.TIMEOUT_MS)
                        .setValidateOnly(validateOnly),
                MAX_VERSION,
                (CreateTopicsResponseData read) -> read));
        if (response == null) {
            throw new UnknownOutcomeException(
                    "The controller does not answer. Look whether the topic exists before you try again.");
        }
        CreatableTopicResult result = response.topics().get(0);
        if (result.errorCode() == Errors.REQUEST_TIMED_OUT.code()) {
            throw new UnknownOutcomeException("The topic exists, but some of its partitions have no leaders yet.");
        }
        // The controller's message names the other topic, which the user may not be allowed to describe.
        if (result.errorCode() == Errors.INVALID_TOPIC_EXCEPTION.code()
                && String.valueOf(result.errorMessage()).contains(" collides with ")) {
            throw new ActionException(
                    "Names of topics must differ in more than dots and underscores. Choose another name.");
        }
        Checks.noError(result.errorCode(), result.errorMessage());
        return result;
    }
}
