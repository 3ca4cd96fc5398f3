package io.barnabas.common.record;

/** The origin of a batch's time stamps: bit 3 of its attributes (KIP-32). */
public enum TimestampType {
    NO_TIMESTAMP_TYPE("NoTimestampType"),
    CREATE_TIME("CreateTime"),
    LOG_APPEND_TIME("LogAppendTime");

    private final String label;

    TimestampType(String label) {
        this.label = label;
    }

    /**
     * The type named by the topic key {@code message.timestamp.type}.
     *
     * @throws IllegalArgumentException when there is no such type
     */
    public static TimestampType forName(String name) {
        for (TimestampType type : values()) {
            if (type.label.equals(name)) {
                return type;
            }
        }
        throw new IllegalArgumentException("Invalid timestamp type " + name);
    }

    /** The name used in configurations and by the tools, such as {@code CreateTime}. */
    @Override
    public String toString() {
        return label;
    }
}
