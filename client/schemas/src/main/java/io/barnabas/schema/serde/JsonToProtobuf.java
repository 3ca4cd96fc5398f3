package io.barnabas.schema.serde;

import static io.barnabas.schema.serde.PlainJson.check;
import static io.barnabas.schema.serde.RecordFormatException.mismatch;
import static io.barnabas.schema.serde.RecordFormatException.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Encodes messages that are written in the {@linkplain PlainProtobuf plain form}. Protobuf's own parser of JSON does not name the
 * field of a wrong value, and cannot write raw values.
 */
final class JsonToProtobuf {
    /** Even an empty message takes memory and time for each field of its type. */
    private static final int MAX_FIELDS = 10_000_000;

    private int fieldsLeft = MAX_FIELDS;
    private int depth;

    private JsonToProtobuf() {}

    /** @throws RecordFormatException if the value is not such a message */
    static byte[] convert(Descriptor type, JsonNode value) {
        return new JsonToProtobuf().message(type, value, "").toByteArray();
    }

    private DynamicMessage.Builder builder(Descriptor type) {
        fieldsLeft -= type.getFields().size();
        if (fieldsLeft < 0) {
            throw new RecordFormatException("It has too many objects for a schema with so many fields");
        }
        return DynamicMessage.newBuilder(type);
    }

    private DynamicMessage message(Descriptor type, JsonNode given, String path) {
        require(++depth <= BinaryInput.MAX_DEPTH, "fewer levels", given, path);
        JsonNode object = PlainProtobuf.fields(type.getFullName(), given, path);
        require(object.isObject(), "an object", given, path);
        DynamicMessage.Builder message = builder(type);
        Set<String> unknown = new LinkedHashSet<>();
        object.fieldNames().forEachRemaining(unknown::add);
        for (FieldDescriptor field : type.getFields()) {
            String name = object.has(field.getJsonName()) ? field.getJsonName() : field.getName();
            if (unknown.remove(name) && (object.hasNonNull(name) || takesNull(field))) {
                set(message, field, object.get(name), path + "." + name);
            } else if (field.isRequired()) {
                throw new RecordFormatException("Field " + (path + "." + name).substring(1) + " is missing");
            }
        }
        if (!unknown.isEmpty()) {
            throw new RecordFormatException(
                    "Cannot find field " + String.join(", ", unknown) + " in " + type.getFullName());
        }
        depth--;
        return message.buildPartial();
    }

    /** For other fields, null means that they are not set. */
    private static boolean takesNull(FieldDescriptor field) {
        return !field.isRepeated()
                && field.getType() == FieldDescriptor.Type.MESSAGE
                && field.getMessageType().getFullName().equals(PlainProtobuf.VALUE);
    }

    private void set(DynamicMessage.Builder message, FieldDescriptor field, JsonNode value, String path) {
        if (ProtobufToJson.isMap(field)) {
            require(value.isObject(), "an object", value, path);
            Descriptor type = field.getMessageType();
            for (Map.Entry<String, JsonNode> member : value.properties()) {
                DynamicMessage.Builder entry = builder(type);
                set(entry, type.findFieldByNumber(1), new TextNode(member.getKey()), path);
                set(entry, type.findFieldByNumber(2), member.getValue(), path + "." + member.getKey());
                message.addRepeatedField(field, entry.buildPartial());
            }
        } else if (field.isRepeated()) {
            require(value.isArray(), "an array", value, path);
            for (int i = 0; i < value.size(); i++) {
                message.addRepeatedField(field, value(field, value.get(i), path + "." + i));
            }
        } else {
            boolean isFree = field.getContainingOneof() == null || !message.hasOneof(field.getContainingOneof());
            require(isFree, "no second field of its oneof", value, path);
            message.setField(field, value(field, value, path));
        }
    }

    private Object value(FieldDescriptor field, JsonNode value, String path) {
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            return message(field.getMessageType(), value, path);
        }
        try {
            return scalar(field, value);
        } catch (IllegalArgumentException | ArithmeticException e) {
            String expected =
                    switch (field.getType()) {
                        case ENUM -> "one of " + field.getEnumType().getValues();
                        case BYTES -> "bytes in Base64";
                        default ->
                            "a value of the type " + field.getType().name().toLowerCase(Locale.ROOT);
                    };
            throw mismatch(expected, value, path);
        }
    }

    /** Numbers and booleans may have quotes, as they have in the keys of a map. */
    private static Object scalar(FieldDescriptor field, JsonNode value) {
        String text = value.asText();
        return switch (field.getType()) {
            case INT32, SINT32, SFIXED32 -> Integer.parseInt(digits(value));
            case UINT32, FIXED32 -> Integer.parseUnsignedInt(digits(value));
            case INT64, SINT64, SFIXED64 -> Long.parseLong(digits(value));
            case UINT64, FIXED64 -> Long.parseUnsignedLong(digits(value));
            case FLOAT -> inRange(Float.valueOf(text), text);
            case DOUBLE -> inRange(Double.valueOf(text), text);
            case BOOL -> {
                check(text.equals("true") || text.equals("false"));
                yield Boolean.valueOf(text);
            }
            case STRING -> string(value);
            case BYTES -> ByteString.copyFrom(Base64.getDecoder().decode(string(value)));
            case ENUM -> constant(field.getEnumType(), value);
            case MESSAGE, GROUP -> throw new IllegalStateException("Not a simple type: " + field.getType());
        };
    }

    private static String digits(JsonNode value) {
        return PlainJson.decimal(value).toBigIntegerExact().toString();
    }

    private static Number inRange(Number number, String text) {
        check(Double.isFinite(number.doubleValue()) || text.equals(number.toString()));
        return number;
    }

    private static String string(JsonNode value) {
        check(value.isTextual());
        return value.textValue();
    }

    private static EnumValueDescriptor constant(EnumDescriptor type, JsonNode value) {
        EnumValueDescriptor named = type.findValueByName(value.asText());
        if (named != null) {
            return named;
        }
        int number = Integer.parseInt(digits(value));
        check(!type.isClosed() || type.findValueByNumber(number) != null);
        return type.findValueByNumberCreatingIfUnknown(number);
    }
}
