package io.barnabas.tools.console;

import io.barnabas.cli.UsageException;
import io.barnabas.clients.ClientLogger;
import io.barnabas.common.record.TimestampType;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;

/** The formatters of the console consumer, under the class names that users know. */
public final class MessageFormatters {
    private static final String PACKAGE = "org.apache.kafka.tools.consumer.";
    private static final String DEFAULT = PACKAGE + "DefaultMessageFormatter";
    private static final String LOGGING = PACKAGE + "LoggingMessageFormatter";

    private static final String NO_OP = PACKAGE + "NoOpMessageFormatter";
    private static final String OFFSETS = PACKAGE + "OffsetsMessageFormatter";
    private static final String GROUPS = PACKAGE + "GroupMetadataMessageFormatter";
    private static final String TRANSACTIONS = PACKAGE + "TransactionLogMessageFormatter";
    private static final String OLD_OFFSETS = "kafka.coordinator.group.GroupMetadataManager$OffsetsMessageFormatter";
    private static final String OLD_GROUPS =
            "kafka.coordinator.group.GroupMetadataManager$GroupMetadataMessageFormatter";
    private static final String OLD_TRANSACTIONS =
            "kafka.coordinator.transaction.TransactionLog$TransactionLogMessageFormatter";

    /** The name in documents and scripts for Confluent's tool. */
    static final String AVRO = "io.confluent.kafka.formatter.AvroMessageFormatter";

    private MessageFormatters() {}

    /**
     * Returns the formatter with this name. Null means the default one.
     *
     * @param notices gets lines for standard error
     * @throws UsageException when there is none of that name
     */
    public static MessageFormatter named(String given, Map<String, String> settings, Consumer<String> notices) {
        String name = given == null ? DEFAULT : current(given, notices);
        return switch (name) {
            case DEFAULT -> new DefaultMessageFormatter(settings);
            case LOGGING -> logging(new DefaultMessageFormatter(settings));
            case AVRO -> AvroMessageFormatter.create(settings, notices);
            case NO_OP -> (record, output) -> {};
            case OFFSETS -> CoordinatorJsonFormatter.offsets();
            case GROUPS -> CoordinatorJsonFormatter.groups();
            case TRANSACTIONS -> CoordinatorJsonFormatter.transactions();
            case OLD_OFFSETS -> CoordinatorTextFormatter.offsets();
            case OLD_GROUPS -> CoordinatorTextFormatter.groups();
            case OLD_TRANSACTIONS -> CoordinatorTextFormatter.transactions();
            default -> throw new UsageException("There is no formatter " + name, "--help lists the formatters.");
        };
    }

    /** Maps an old class name to the current one. The old formatters of internal topics keep their names. */
    private static String current(String name, Consumer<String> notices) {
        String now =
                switch (name) {
                    case "kafka.tools.DefaultMessageFormatter" -> DEFAULT;
                    case "kafka.tools.LoggingMessageFormatter" -> LOGGING;
                    case "kafka.tools.NoOpMessageFormatter" -> NO_OP;
                    case OLD_OFFSETS -> OFFSETS;
                    case OLD_GROUPS -> GROUPS;
                    case OLD_TRANSACTIONS -> TRANSACTIONS;
                    default -> name;
                };
        if (now.equals(name)) {
            return name;
        }
        notices.accept("WARNING: " + name + " is deprecated and will be removed in the next major release. Please use "
                + now + " instead");
        return name.startsWith("kafka.coordinator.") ? name : now;
    }

    private static MessageFormatter logging(MessageFormatter formatter) {
        ClientLogger log = new ClientLogger("");
        return (record, output) -> {
            formatter.write(record, output);
            String time = record.timestampType() == TimestampType.NO_TIMESTAMP_TYPE
                    ? ""
                    : record.timestampType() + ":" + record.timestamp() + ", ";
            log.info(
                    LOGGING,
                    time + "key:" + text(record.key()) + (record.key() == null ? "" : ", ") + "value:"
                            + text(record.value()));
        };
    }

    private static String text(byte[] bytes) {
        return bytes == null ? "null" : new String(bytes, StandardCharsets.UTF_8);
    }
}
