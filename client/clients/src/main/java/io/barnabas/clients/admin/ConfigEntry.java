package io.barnabas.clients.admin;

import java.util.List;

/**
 * A setting.
 *
 * @param value null when it is secret or not set
 * @param source where the value is set
 * @param sensitive whether the broker hides the value
 * @param readOnly whether it can only be changed in the broker's file
 * @param synonyms the settings that can define the value, the one in effect first; empty if they were not requested
 * @param type the type of the value; UNKNOWN if the broker is too old to send it
 * @param documentation its description; null if it was not requested
 */
public record ConfigEntry(
        String name,
        String value,
        Source source,
        boolean sensitive,
        boolean readOnly,
        List<Synonym> synonyms,
        Type type,
        String documentation) {

    public ConfigEntry {
        synonyms = List.copyOf(synonyms);
    }

    /** Creates an entry for {@link Admin#alterConfigs}. */
    public ConfigEntry(String name, String value) {
        this(name, value, Source.UNKNOWN, false, false);
    }

    public ConfigEntry(String name, String value, Source source, boolean sensitive, boolean readOnly) {
        this(name, value, source, sensitive, readOnly, List.of(), Type.UNKNOWN, null);
    }

    /** Omits the value, which may be a secret. */
    @Override
    public String toString() {
        return name + " (" + source + ")";
    }

    /** Whether the value is the default. */
    public boolean isDefault() {
        return source == Source.DEFAULT_CONFIG;
    }

    /**
     * A setting that can define the value.
     *
     * @param name the name of this setting, which may differ: a topic's {@code retention.ms} falls back to the broker's
     *     {@code log.retention.ms}
     * @param value null when it is secret
     */
    public record Synonym(String name, String value, Source source) {}

    /** The origin of a value. The ordinal is the number in the protocol. */
    public enum Source {
        UNKNOWN,
        DYNAMIC_TOPIC_CONFIG,
        DYNAMIC_BROKER_CONFIG,
        DYNAMIC_DEFAULT_BROKER_CONFIG,
        STATIC_BROKER_CONFIG,
        DEFAULT_CONFIG,
        DYNAMIC_BROKER_LOGGER_CONFIG,
        DYNAMIC_CLIENT_METRICS_CONFIG,
        DYNAMIC_GROUP_CONFIG;

        private static final Source[] BY_ID = values();

        static Source forId(byte id) {
            return id > 0 && id < BY_ID.length ? BY_ID[id] : UNKNOWN;
        }
    }

    /** The type of a setting's value. The ordinal is the number in the protocol. */
    public enum Type {
        UNKNOWN,
        BOOLEAN,
        STRING,
        INT,
        SHORT,
        LONG,
        DOUBLE,
        LIST,
        CLASS,
        PASSWORD;

        private static final Type[] BY_ID = values();

        static Type forId(byte id) {
            return id > 0 && id < BY_ID.length ? BY_ID[id] : UNKNOWN;
        }
    }
}
