package io.barnabas.metadata;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The names that show which topics and brokers have tiered storage (KIP-405). */
public final class Tiering {
    /** The setting of a topic. It has no default of the brokers. */
    public static final String TOPIC_SETTING = "remote.storage.enable";

    /** The setting of a broker. */
    public static final String BROKER_SETTING = "remote.log.storage.system.enable";

    /** The setting of a topic that stops its copies, and keeps the tier readable (KIP-950). */
    public static final String COPY_DISABLE = "remote.log.copy.disable";

    /** The setting of a topic that gives up its remote segments when {@link #TOPIC_SETTING} is off (KIP-950). */
    public static final String DELETE_ON_DISABLE = "remote.log.delete.on.disable";

    /** The key of the time at which a topic's tiering was last switched off. It is stored beside the settings, but is none. */
    public static final String LEFT_MS = "barnabas.tier.left.ms";

    private Tiering() {}

    /**
     * Whether a topic's overrides turn tiered storage on.
     *
     * @param overrides the settings; those of a request may have null values
     */
    public static boolean isOn(Map<String, String> overrides) {
        return isTrue(overrides, TOPIC_SETTING);
    }

    /** Whether a topic's overrides ask for the deletion of all its remote segments. */
    public static boolean isPurging(Map<String, String> overrides) {
        return !isOn(overrides) && isTrue(overrides, DELETE_ON_DISABLE);
    }

    /** Returns the settings of KIP-950 that are on. With ZooKeeper, Apache's brokers do not start while a topic has one. */
    public static List<String> switchSettings(Map<String, String> overrides) {
        return Stream.of(COPY_DISABLE, DELETE_ON_DISABLE)
                .filter(name -> isTrue(overrides, name))
                .toList();
    }

    private static boolean isTrue(Map<String, String> overrides, String name) {
        String value = overrides.get(name);
        return value != null && Boolean.parseBoolean(value.trim());
    }
}
