package io.barnabas.server.config;

/** The source of a value, strongest first within a resource. The id is the one of DescribeConfigs (KIP-226). */
public enum ConfigSource {
    /** Override of one topic. */
    DYNAMIC_TOPIC_CONFIG(1),
    /** Override of one broker. */
    DYNAMIC_BROKER_CONFIG(2),
    /** Override of all brokers. */
    DYNAMIC_DEFAULT_BROKER_CONFIG(3),
    /** server.properties. */
    STATIC_BROKER_CONFIG(4),
    /** The built-in default. */
    DEFAULT_CONFIG(5),
    /** Level of a logger (KIP-412). */
    DYNAMIC_BROKER_LOGGER_CONFIG(6),
    /** Override of one group (KIP-848). */
    DYNAMIC_GROUP_CONFIG(8);

    private final byte id;

    ConfigSource(int id) {
        this.id = (byte) id;
    }

    public byte id() {
        return id;
    }
}
