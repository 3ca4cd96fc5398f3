package io.barnabas.console.page;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.console.access.User;
import java.util.List;
import java.util.stream.Stream;

/** The pages of one topic, in the order of their tabs. The template {@code topictabs} shows them. */
public enum TopicTab {
    MESSAGES("Messages", "/messages", Section.TOPICS),
    PARTITIONS("Partitions", "/topic", Section.TOPICS),
    CONSUMERS("Consumers", "/topic/consumers", Section.TOPICS),
    SETTINGS("Settings", "/topic/settings", Section.TOPICS),
    SCHEMA("Schema", "/topic/schema", Section.SCHEMAS),
    PERMISSIONS("Permissions", "/topic/permissions", Section.ACLS);

    private final String title;
    private final String path;
    private final Section feature;

    TopicTab(String title, String path, Section feature) {
        this.title = title;
        this.path = path;
        this.feature = feature;
    }

    /** The address for a link to a topic: its messages, or its partitions if the user may not read it. */
    public static String home(String topic, User user) {
        return (MESSAGES.refusal(topic, user) == null ? MESSAGES : PARTITIONS).address(topic);
    }

    /** The tabs whose feature is on, and which the user may open. */
    public static List<TopicTab> shown(String topic, Frame frame, TopicTab current) {
        return Stream.of(values())
                .filter(tab -> tab == current
                        || (!frame.off().contains(tab.feature) && tab.refusal(topic, frame.user()) == null))
                .toList();
    }

    public String title() {
        return title;
    }

    public String path() {
        return path;
    }

    /** The name of the parameter with the topic. */
    public String parameter() {
        return this == MESSAGES ? "topic" : "name";
    }

    /** The address of this tab, with further parameters as for {@link Address#of}. */
    public String address(String topic, String... parameters) {
        return Address.of(
                path,
                Stream.concat(Stream.of(parameter(), topic), Stream.of(parameters))
                        .toArray(String[]::new));
    }

    /** Names the permission that a user who may describe the topic lacks for this tab. Null if the user may open it. */
    public String refusal(String topic, User user) {
        return refusal(topic, user, false);
    }

    /** The same when the user opens the tab, so that a denial is logged. */
    public String refusalToOpen(String topic, User user) {
        return refusal(topic, user, true);
    }

    private String refusal(String topic, User user, boolean logs) {
        return switch (this) {
            case PARTITIONS, CONSUMERS -> null;
            case MESSAGES -> refusal(user.calling(ApiKeys.FETCH), logs, AclOperation.READ, ResourceType.TOPIC, topic);
            case SETTINGS ->
                refusal(
                        user.calling(ApiKeys.DESCRIBE_CONFIGS),
                        logs,
                        AclOperation.DESCRIBE_CONFIGS,
                        ResourceType.TOPIC,
                        topic);
            case SCHEMA -> user.isAdministrator() ? null : MESSAGES.refusal(topic, user, logs);
            case PERMISSIONS ->
                refusal(user, logs, AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
        };
    }

    private static String refusal(User user, boolean logs, AclOperation operation, ResourceType type, String name) {
        boolean isAllowed = logs ? user.may(operation, type, name) : user.maySee(operation, type, name);
        return isAllowed ? null : user.refusal(operation, type, name);
    }
}
