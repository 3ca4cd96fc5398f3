package io.barnabas.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.barnabas.schema.protobuf.ProtobufSchema;
import io.barnabas.schema.serde.BinaryInput;
import io.barnabas.schema.serde.MessageIndexes;
import io.barnabas.schema.serde.ProtobufToJson;
import io.barnabas.schema.serde.RecordFormatException;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.FloatType;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.LocalZonedTimestampType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;

/** Finds the SQL types of Protobuf's messages, and decodes them to the JSON that {@link JsonToRow} reads. */
final class ProtobufRows {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int UNSIGNED_LONG_DIGITS = 20;
    private static final String TIMESTAMP = "google.protobuf.Timestamp";
    /** The other messages that are no object of their fields in Protobuf's JSON format. */
    private static final Set<String> TEXTS = google("Duration", "Struct", "Value", "ListValue");

    private static final Set<String> WRAPPERS = google(
            "BoolValue",
            "Int32Value",
            "UInt32Value",
            "Int64Value",
            "UInt64Value",
            "FloatValue",
            "DoubleValue",
            "StringValue",
            "BytesValue");

    private ProtobufRows() {}

    private static Set<String> google(String... names) {
        return Stream.of(names).map(name -> "google.protobuf." + name).collect(Collectors.toSet());
    }

    /** @throws IOException if SQL has no type for a field */
    static RowType row(Descriptor message) throws IOException {
        return row(message, new FieldPath());
    }

    private static RowType row(Descriptor message, FieldPath path) throws IOException {
        List<RowType.RowField> fields = new ArrayList<>();
        for (FieldDescriptor field : message.getFields()) {
            FieldPath inner = path.enter(message.getFullName(), field.getName());
            LogicalType type;
            if (field.isMapField()) {
                type = new MapType(JsonTypes.TEXT, type(mapValue(field), inner));
            } else {
                type = field.isRepeated() ? new ArrayType(type(field, inner)) : type(field, inner);
            }
            fields.add(new RowType.RowField(field.getName(), type));
        }
        return new RowType(fields);
    }

    private static FieldDescriptor mapValue(FieldDescriptor map) {
        return map.getMessageType().findFieldByNumber(2);
    }

    private static LogicalType type(FieldDescriptor field, FieldPath path) throws IOException {
        return switch (field.getType()) {
            case BOOL -> new BooleanType();
            case INT32, SINT32, SFIXED32 -> new IntType();
            case UINT32, FIXED32, INT64, SINT64, SFIXED64 -> new BigIntType();
            case UINT64, FIXED64 -> new DecimalType(UNSIGNED_LONG_DIGITS, 0);
            case FLOAT -> new FloatType();
            case DOUBLE -> new DoubleType();
            case STRING, ENUM -> JsonTypes.TEXT;
            case BYTES -> JsonTypes.BYTES;
            case MESSAGE, GROUP -> type(field.getMessageType(), path);
        };
    }

    private static LogicalType type(Descriptor message, FieldPath path) throws IOException {
        if (isWrapper(message)) {
            return type(message.getFields().get(0), path.enter(message.getFullName(), "value"));
        } else if (message.getFullName().equals(TIMESTAMP)) {
            return new LocalZonedTimestampType(LocalZonedTimestampType.MAX_PRECISION);
        }
        return isRow(message) ? row(message, path) : JsonTypes.TEXT;
    }

    private static boolean isWrapper(Descriptor message) {
        return WRAPPERS.contains(message.getFullName()) && message.getFields().size() == 1;
    }

    private static boolean isRow(Descriptor message) {
        String name = message.getFullName();
        return !name.equals(TIMESTAMP)
                && !TEXTS.contains(name)
                && !message.getFields().isEmpty();
    }

    /**
     * Decodes a record with the table's version of its message, as every consumer of Protobuf does with its own.
     *
     * @param input begins with the message indexes
     * @throws RecordFormatException if the record is another message, or does not fit
     * @throws UnfitValueException if it is not known whether the record is the table's message
     */
    static JsonNode decode(ProtobufSchema writer, Descriptor table, MessageIndexes messages, BinaryInput input) {
        List<Integer> indexes = MessageIndexes.read(input);
        List<Descriptor> written = messages.candidates(writer, indexes);
        if (written.stream().noneMatch(message -> message.getFullName().equals(table.getFullName()))) {
            throw new RecordFormatException("The record is not of the type " + table.getFullName());
        }
        if (written.size() > 1) {
            throw new UnfitValueException(MessageIndexes.ambiguity(indexes, written));
        }
        ObjectNode row = fields(table, ProtobufToJson.convert(table, written.get(0), input));
        if (input.hasDroppedData()) {
            // The decoder has passed over a field. This one takes its place, so that a copy can notice it.
            row.put(unknownFields(table, written.get(0)), true);
        }
        return row;
    }

    /** Describes the fields that a record can have but the table lacks. No field has this text as its name. */
    private static String unknownFields(Descriptor table, Descriptor writer) {
        String names = writer.getFields().stream()
                .filter(field -> table.findFieldByNumber(field.getNumber()) == null)
                .map(FieldDescriptor::getName)
                .collect(Collectors.joining(" or "));
        return (names.isEmpty() ? "with an unknown number" : names) + " in " + writer.getName();
    }

    /** Converts a message from Protobuf's JSON format, which has other field names than the schema, and large numbers as text. */
    private static ObjectNode fields(Descriptor message, JsonNode json) {
        ObjectNode row = JSON.objectNode();
        for (FieldDescriptor field : message.getFields()) {
            JsonNode value = json.get(field.getJsonName());
            if (value == null) {
                row.set(field.getName(), declaredDefault(field));
            } else if (field.isMapField()) {
                ObjectNode map = row.putObject(field.getName());
                value.forEachEntry((key, item) -> map.set(key, value(mapValue(field), item)));
            } else if (field.isRepeated()) {
                ArrayNode array = row.putArray(field.getName());
                value.forEach(item -> array.add(value(field, item)));
            } else {
                row.set(field.getName(), value(field, value));
            }
        }
        return row;
    }

    private static JsonNode value(FieldDescriptor field, JsonNode json) {
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            Descriptor message = field.getMessageType();
            if (isWrapper(message)) {
                return value(message.getFields().get(0), json);
            }
            return isRow(message) ? fields(message, json) : json;
        }
        // An INT can have been a LONG in the writer's version.
        boolean isWhole = field.getJavaType() == FieldDescriptor.JavaType.LONG
                || field.getJavaType() == FieldDescriptor.JavaType.INT;
        return isWhole && json.isTextual() ? JSON.numberNode(new BigInteger(json.textValue())) : json;
    }

    /** The value of {@code [default = ...]}, or null. */
    private static JsonNode declaredDefault(FieldDescriptor field) {
        if (!field.hasDefaultValue() || field.getContainingOneof() != null) {
            return null;
        }
        Object value = field.getDefaultValue();
        return switch (field.getType()) {
            case UINT32, FIXED32 -> JSON.numberNode(Integer.toUnsignedLong((Integer) value));
            case UINT64, FIXED64 -> JSON.numberNode(new BigInteger(Long.toUnsignedString((Long) value)));
            case BYTES -> JSON.binaryNode(((ByteString) value).toByteArray());
            // The text of an enum's value is its name.
            default -> RowToJson.value(value);
        };
    }
}
