package io.barnabas.schema.serde;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.protobuf.Descriptors.Descriptor;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.protobuf.ProtobufSchema;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Finds the message that a Protobuf record names by its position in the schema. Source: "Wire format" in the documentation of
 * Confluent's serializers.
 *
 * @param settings those such as {@code protobuf.message.0.1=shop.Order.Payment} decide if indexes can mean several messages
 */
public record MessageIndexes(@JsonProperty("settings") Map<String, String> settings) implements Serializable {
    private static final String PREFIX = "protobuf.message.";

    public MessageIndexes {
        // Other settings can hold passwords.
        settings = settings.entrySet().stream()
                .filter(setting -> setting.getKey().startsWith(PREFIX))
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, setting -> setting.getValue().strip()));
    }

    /**
     * Reads the indexes, which follow the {@link SchemaPrefix}.
     *
     * @throws RecordFormatException if the input does not begin with indexes
     */
    public static List<Integer> read(BinaryInput input) {
        List<Integer> indexes = new ArrayList<>();
        for (int left = readNumber(input); left > 0; left--) {
            input.countValue();
            indexes.add(readNumber(input));
        }
        // A single 0 stands for the first message.
        return indexes.isEmpty() ? List.of(0) : indexes;
    }

    private static int readNumber(BinaryInput input) {
        long number = input.readZigZag();
        if (number < 0 || number > Integer.MAX_VALUE) {
            throw new RecordFormatException("The message indexes of the record have the invalid number " + number);
        }
        return (int) number;
    }

    /**
     * The messages that indexes can mean.
     *
     * @throws RecordFormatException if there is none
     */
    public List<Descriptor> candidates(ProtobufSchema schema, List<Integer> indexes) {
        List<Descriptor> messages;
        try {
            messages = schema.messages(indexes);
        } catch (InvalidSchemaException e) {
            throw new RecordFormatException("The schema of the record cannot be used. " + e.getMessage(), e);
        }
        if (messages.isEmpty()) {
            throw new RecordFormatException("The schema has no message at the position " + indexes);
        }
        if (messages.size() > 1) {
            String chosen = settings.get(key(indexes));
            for (Descriptor message : messages) {
                if (message.getFullName().equals(chosen)) {
                    return List.of(message);
                }
            }
        }
        return messages;
    }

    /**
     * The message that indexes mean.
     *
     * @throws RecordFormatException if there is none, or more than one
     */
    public Descriptor message(ProtobufSchema schema, List<Integer> indexes) {
        List<Descriptor> messages = candidates(schema, indexes);
        if (messages.size() > 1) {
            throw new RecordFormatException(ambiguity(indexes, messages));
        }
        return messages.get(0);
    }

    /** The error message for indexes with several candidates. */
    public static String ambiguity(List<Integer> indexes, List<Descriptor> candidates) {
        return "The message can be "
                + candidates.stream().map(Descriptor::getFullName).collect(Collectors.joining(" or "))
                + ", because serializers count the messages beside a map<> differently. Set " + key(indexes)
                + " to the name of the message that the producer wrote";
    }

    private static String key(List<Integer> indexes) {
        return indexes.stream().map(String::valueOf).collect(Collectors.joining(".", PREFIX, ""));
    }
}
