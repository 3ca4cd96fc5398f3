package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.config.ConfigKey;
import java.util.List;

/** The settings of dead letters of share groups (KIP-1191). */
public final class DeadLetterConfigs {
    /** The group setting that names the dead-letter topic. */
    public static final String TOPIC_NAME = "errors.deadletterqueue.topic.name";

    /** The group setting that copies a record's key and value into its dead letter. */
    public static final String COPY_RECORD = "errors.deadletterqueue.copy.record.enable";

    /** Stored with a group's settings: who has set its dead-letter topic. It is no setting, and clients can neither see nor set it. */
    public static final String GRANT = "barnabas.deadletterqueue.grant";

    /** The topic setting that lets share groups write dead letters to the topic. */
    public static final String GROUP_ENABLE = "errors.deadletterqueue.group.enable";

    public static final ConfigKey<String> TOPIC_NAME_PREFIX = string(
            "errors.deadletterqueue.topic.name.prefix",
            "dlq.",
            MEDIUM,
            "The names of dead-letter topics must begin with this.");
    public static final ConfigKey<Boolean> AUTO_CREATE_TOPICS_ENABLE = bool(
            "errors.deadletterqueue.auto.create.topics.enable",
            false,
            MEDIUM,
            "Must be false: a dead-letter topic must exist when a group names it.");

    /** Settings of topics. */
    public static final ConfigDef TOPIC = ConfigDef.of(List.of(
            bool(GROUP_ENABLE, false, MEDIUM, "Whether share groups may write their dead letters to this topic.")));

    static final List<ConfigKey<?>> KEYS = List.of(AUTO_CREATE_TOPICS_ENABLE, TOPIC_NAME_PREFIX);

    private DeadLetterConfigs() {}
}
