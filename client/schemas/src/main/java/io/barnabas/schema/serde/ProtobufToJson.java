package io.barnabas.schema.serde;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Empty;
import com.google.protobuf.WireFormat;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Converts messages to Protobuf's JSON format. Like Confluent's tools, it shows fields that have their default value. Unlike
 * Protobuf's own decoder, it keeps to the limits of a {@link BinaryInput}.
 */
public final class ProtobufToJson {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    /** No field has this number. */
    private static final int NO_GROUP = -1;

    private static final Set<String> ANY_JSON =
            Set.of("google.protobuf.Struct", "google.protobuf.ListValue", PlainProtobuf.VALUE);

    private final Form form;

    private enum Form {
        STANDARD,
        PLAIN,
        DECLARED
    }

    private ProtobufToJson(Form form) {
        this.form = form;
    }

    /**
     * The fields under the names that the schema declares, also those of well-known types such as {@code Timestamp}. Only the types that
     * hold any JSON, such as {@code Struct}, are that JSON. A field that the schema lacks is an array of its raw
     * values, under its number.
     *
     * @throws RecordFormatException if the input is not such a message
     */
    public static JsonNode asDeclared(Descriptor message, BinaryInput input) {
        return new ProtobufToJson(Form.DECLARED).message(message, message, input.exact());
    }

    /** The text for the console, with the forms of {@link PlainProtobuf}, and with numbers of 64 bits as numbers. */
    static String plain(Descriptor message, BinaryInput input) {
        return PlainJson.text(
                ProtobufScalars.withNumbers(new ProtobufToJson(Form.PLAIN).message(message, message, input)));
    }

    /** @throws RecordFormatException if the input is not such a message */
    public static JsonNode convert(Descriptor message, BinaryInput input) {
        return convert(message, message, input);
    }

    /**
     * Converts another version of a message. Its numbers keep their value and their form in JSON, where Protobuf's own decoder would
     * let them wrap around in a field of another size or sign.
     *
     * @throws RecordFormatException if the input is not such a message
     */
    public static JsonNode convert(Descriptor message, Descriptor writer, BinaryInput input) {
        return new ProtobufToJson(Form.STANDARD).message(message, writer, input);
    }

    private JsonNode message(Descriptor type, Descriptor writer, BinaryInput input) {
        ObjectNode fields = fields(type, writer, input, NO_GROUP);
        String name = type.getFullName();
        return switch (form) {
            case STANDARD -> WellKnownTypes.simplify(name, fields);
            case PLAIN -> PlainProtobuf.show(name, fields, input);
            case DECLARED -> ANY_JSON.contains(name) ? WellKnownTypes.simplify(name, fields) : fields;
        };
    }

    private String name(FieldDescriptor field) {
        // WellKnownTypes knows the fields of a Value by their names in JSON.
        boolean isDeclared = form == Form.DECLARED
                && !field.getContainingType().getFullName().equals(PlainProtobuf.VALUE);
        return isDeclared ? field.getName() : field.getJsonName();
    }

    /** @param group the number of the field whose end tag ends the message */
    private ObjectNode fields(Descriptor message, Descriptor writer, BinaryInput input, int group) {
        input.enter();
        ObjectNode object = JSON.objectNode();
        for (FieldDescriptor field : message.getFields()) {
            input.countValue();
            if (field.isRepeated() || !field.hasPresence()) {
                object.set(input.countName(name(field)), absent(field, input));
            }
        }
        Map<OneofDescriptor, FieldDescriptor> chosen = new HashMap<>();
        for (int tag = nextTag(input, group); tag != 0; tag = nextTag(input, group)) {
            FieldDescriptor field = message.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field == null) {
                input.markDroppedData();
                JsonNode value = unknown(tag, input);
                if (form == Form.DECLARED && !ANY_JSON.contains(message.getFullName())) {
                    object.withArrayProperty(Integer.toString(WireFormat.getTagFieldNumber(tag)))
                            .add(value);
                }
            } else {
                OneofDescriptor oneof = field.getRealContainingOneof();
                FieldDescriptor earlier = oneof == null ? null : chosen.put(oneof, field);
                if (earlier != null && !earlier.equals(field)) {
                    // Of the members of a oneof, the last one in the record counts.
                    object.remove(name(earlier));
                }
                read(field, written(field, writer), WireFormat.getTagWireType(tag), input, object);
            }
        }
        input.leave();
        return object;
    }

    /** The writer's version of a field if both are messages or both are whole numbers of one encoding, or else the field itself. */
    private static FieldDescriptor written(FieldDescriptor field, Descriptor writer) {
        FieldDescriptor written = writer.findFieldByNumber(field.getNumber());
        boolean isAlike = written != null
                && written.getLiteType().getWireType() == field.getLiteType().getWireType()
                && (isWhole(field) ? isWhole(written) : written.getType() == field.getType());
        return isAlike ? written : field;
    }

    private static boolean isWhole(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.INT
                || field.getJavaType() == FieldDescriptor.JavaType.LONG;
    }

    /** 0 at the end of the message or group. */
    private static int nextTag(BinaryInput input, int group) {
        if (group == NO_GROUP && !input.hasMore()) {
            return 0;
        }
        int tag = (int) input.readVarint();
        if (tag == 0) {
            throw new RecordFormatException(
                    "A field has the number 0. The record may not have been written with this schema");
        }
        boolean isEnd = WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_END_GROUP
                && WireFormat.getTagFieldNumber(tag) == group;
        return isEnd ? 0 : tag;
    }

    /** The value of a field that the record lacks. */
    private JsonNode absent(FieldDescriptor field, BinaryInput input) {
        if (field.isRepeated()) {
            return isMap(field) ? JSON.objectNode() : JSON.arrayNode();
        }
        return switch (field.getJavaType()) {
            case MESSAGE -> message(field.getMessageType(), field.getMessageType(), input.slice(0));
            case ENUM -> constant(field, 0, input);
            default -> ProtobufScalars.absent(field.getType());
        };
    }

    /** A text can call any message an entry of a map. */
    public static boolean isMap(FieldDescriptor field) {
        return field.isMapField()
                && field.getMessageType().findFieldByNumber(1) != null
                && field.getMessageType().findFieldByNumber(2) != null;
    }

    private static JsonNode constant(FieldDescriptor field, int number, BinaryInput input) {
        EnumValueDescriptor constant = field.getEnumType().findValueByNumber(number);
        return constant == null ? JSON.numberNode(number) : JSON.textNode(input.countName(constant.getName()));
    }

    private void read(
            FieldDescriptor field, FieldDescriptor written, int wireType, BinaryInput input, ObjectNode object) {
        String name = name(field);
        if (!object.has(name)) {
            input.countName(name);
        } else if (!field.isRepeated() && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            // Protobuf merges the parts. Serializers write only one.
            throw new RecordFormatException(
                    "The message in the field " + field.getName() + " has several parts, which is not supported");
        }
        if (!field.isRepeated()) {
            object.set(name, value(field, written, wireType, input));
        } else if (isMap(field)) {
            checkEncoding(field, wireType);
            readEntry(
                    field.getMessageType(),
                    written.getMessageType(),
                    input.slice(input.readVarint()),
                    object.get(name) instanceof ObjectNode map ? map : object.putObject(name));
        } else {
            // Two fields can have the same name in JSON, and different types.
            ArrayNode values = object.get(name) instanceof ArrayNode array ? array : object.putArray(name);
            if (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED && field.isPackable()) {
                BinaryInput packed = input.slice(input.readVarint());
                while (packed.hasMore()) {
                    values.add(value(field, written, field.getLiteType().getWireType(), packed));
                }
            } else {
                values.add(value(field, written, wireType, input));
            }
        }
    }

    private void readEntry(Descriptor type, Descriptor writer, BinaryInput input, ObjectNode map) {
        ObjectNode entry = fields(type, writer, input, NO_GROUP);
        FieldDescriptor key = type.findFieldByNumber(1);
        FieldDescriptor value = type.findFieldByNumber(2);
        map.set(valueOrDefault(entry, key, input).asText(), valueOrDefault(entry, value, input));
    }

    private JsonNode valueOrDefault(ObjectNode entry, FieldDescriptor field, BinaryInput input) {
        return entry.has(name(field)) ? entry.get(name(field)) : absent(field, input);
    }

    private JsonNode value(FieldDescriptor field, FieldDescriptor written, int wireType, BinaryInput input) {
        input.countValue();
        checkEncoding(field, wireType);
        return switch (field.getType()) {
            case MESSAGE -> message(field.getMessageType(), written.getMessageType(), input.slice(input.readVarint()));
            case GROUP -> fields(field.getMessageType(), written.getMessageType(), input, field.getNumber());
            case ENUM -> constant(field, (int) input.readVarint(Integer.MIN_VALUE, Integer.MAX_VALUE), input);
            default -> ProtobufScalars.read(written.getType(), input);
        };
    }

    private static void checkEncoding(FieldDescriptor field, int wireType) {
        if (wireType != field.getLiteType().getWireType()) {
            throw new RecordFormatException("The field " + field.getName() + " is not encoded as " + field.getType()
                    + ". The record may not have been written with this schema");
        }
    }

    private JsonNode unknown(int tag, BinaryInput input) {
        int wireType = WireFormat.getTagWireType(tag);
        return switch (wireType) {
            case WireFormat.WIRETYPE_VARINT -> JSON.numberNode(input.readVarint());
            case WireFormat.WIRETYPE_FIXED64 -> JSON.numberNode(input.readFixed64());
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> JSON.binaryNode(input.readBytes(input.readVarint()));
            case WireFormat.WIRETYPE_FIXED32 -> JSON.numberNode(input.readFixed32());
            case WireFormat.WIRETYPE_START_GROUP ->
                fields(Empty.getDescriptor(), Empty.getDescriptor(), input, WireFormat.getTagFieldNumber(tag));
            default -> throw new RecordFormatException("The record has the unsupported encoding " + wireType);
        };
    }
}
