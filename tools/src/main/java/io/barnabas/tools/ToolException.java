package io.barnabas.tools;

/** A user's mistake, reported in Apache's words: the name of its exception, then the text. */
public final class ToolException extends CommandFailure {
    private static final long serialVersionUID = 1L;

    private static final String INVALID_CONFIGURATION = "org.apache.kafka.common.errors.InvalidConfigurationException";
    private static final String KAFKA_EXCEPTION = "org.apache.kafka.common.KafkaException";

    private final String kafkaClass;

    public ToolException(String kafkaClass, String message) {
        this(kafkaClass, message, null);
    }

    /** @param hint advice for the user, or null */
    public ToolException(String kafkaClass, String message, String hint) {
        super(message, hint, null);
        this.kafkaClass = kafkaClass;
    }

    public static ToolException kafka(String message) {
        return new ToolException(KAFKA_EXCEPTION, message);
    }

    /** A mistake in settings, which Apache's tool reports without a stack trace. */
    public static ToolException invalidConfiguration(String message) {
        return new ToolException(INVALID_CONFIGURATION, message);
    }

    /** Whether Apache's tool reports this without a stack trace. */
    public boolean isInvalidConfiguration() {
        return kafkaClass.equals(INVALID_CONFIGURATION);
    }

    public static ToolException illegal(String message) {
        return new ToolException("java.lang.IllegalArgumentException", message);
    }

    /** The name of the exception that Apache's tool shows here. */
    public String kafkaClass() {
        return kafkaClass;
    }
}
