package io.barnabas.metadata;

import java.util.Map;

/** The names that show which topics and brokers have tiered storage (KIP-405). */
public final class Tiering {
    /** The setting of a topic. It has no default of the brokers. */
    public static final String TOPIC_SETTING = "remote.storage.enable";

    /** The setting of a broker. */
    public static final String BROKER_SETTING = "remote.log.storage.system.enable";

    private Tiering() {}

    /**
     * Whether a topic's overrides turn tiered storage on.
     *
     * @param overrides those of a request may have null values
     */
    public static boolean isOn(Map<String, String> overrides) {
        String value = overrides.get(TOPIC_SETTING);
        return value != null && Boolean.parseBoolean(value.trim());
    }
}
