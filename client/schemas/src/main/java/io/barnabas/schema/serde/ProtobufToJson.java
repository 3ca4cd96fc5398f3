package io.barnabas.schema.serde;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.EnumConstant;
import com.squareup.wire.schema.EnumType;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.MessageType;
import com.squareup.wire.schema.ProtoType;
import com.squareup.wire.schema.Schema;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Converts messages to Protobuf's JSON format. Like Confluent's tools, it shows fields that have their default value. */
final class ProtobufToJson {
    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    private static final int LENGTH = 2;
    private static final int FIXED_32 = 5;
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final Schema types;

    ProtobufToJson(Schema types) {
        this.types = types;
    }

    JsonNode convert(MessageType message, BinaryInput input) {
        input.enter();
        Map<Integer, Field> byNumber = new HashMap<>();
        Set<Field> oneOfMembers = new HashSet<>();
        message.getOneOfs().forEach(oneOf -> oneOfMembers.addAll(oneOf.getFields()));
        ObjectNode object = JSON.objectNode();
        for (Field field : message.getFieldsAndOneOfFields()) {
            input.countValue();
            byNumber.put(field.getTag(), field);
            JsonNode absent = oneOfMembers.contains(field) ? null : absent(message, field, input);
            if (absent != null) {
                object.set(input.countName(field.getJsonName()), absent);
            }
        }
        while (input.hasMore()) {
            long tag = input.readVarint();
            Field field = byNumber.get((int) (tag >>> 3));
            int wireType = (int) (tag & 7);
            if (field == null) {
                skip(wireType, input);
            } else {
                read(field, wireType, input, object);
            }
        }
        input.leave();
        return WellKnownTypes.simplify(message.getType(), object);
    }

    /** The value to show for a field that the record lacks, or null to omit the field. */
    private JsonNode absent(MessageType message, Field field, BinaryInput input) {
        ProtoType type = field.getType();
        if (type.isMap()) {
            return JSON.objectNode();
        }
        if (field.isRepeated()) {
            return JSON.arrayNode();
        }
        if (message.getSyntax() == Syntax.PROTO_2 || field.getLabel() == Field.Label.OPTIONAL) {
            return null;
        }
        if (types.getType(type) instanceof EnumType enumeration) {
            return constant(enumeration, 0, input);
        }
        return type.isScalar() ? ProtobufScalars.absent(type) : null;
    }

    private static JsonNode constant(EnumType type, int number, BinaryInput input) {
        EnumConstant constant = type.constant(number);
        return constant == null ? JSON.numberNode(number) : JSON.textNode(input.countName(constant.getName()));
    }

    private void read(Field field, int wireType, BinaryInput input, ObjectNode object) {
        String name = field.getJsonName();
        if (!object.has(name)) {
            input.countName(name);
        }
        ProtoType type = field.getType();
        if (type.isMap()) {
            readEntry(type, input.slice(input.readVarint()), object.withObjectProperty(name));
        } else if (!field.isRepeated()) {
            object.set(name, value(type, wireType, input));
        } else {
            ArrayNode values = object.withArrayProperty(name);
            if (wireType == LENGTH && ProtobufScalars.wireType(encoding(type)) != LENGTH) {
                BinaryInput packed = input.slice(input.readVarint());
                while (packed.hasMore()) {
                    values.add(value(type, ProtobufScalars.wireType(encoding(type)), packed));
                }
            } else {
                values.add(value(type, wireType, input));
            }
        }
    }

    private void readEntry(ProtoType map, BinaryInput entry, ObjectNode object) {
        entry.countValue();
        JsonNode key = ProtobufScalars.absent(map.getKeyType());
        JsonNode value = null;
        while (entry.hasMore()) {
            long tag = entry.readVarint();
            int wireType = (int) (tag & 7);
            switch ((int) (tag >>> 3)) {
                case 1 -> key = value(map.getKeyType(), wireType, entry);
                case 2 -> value = value(map.getValueType(), wireType, entry);
                default -> skip(wireType, entry);
            }
        }
        ProtoType type = map.getValueType();
        if (value == null) {
            value = types.getType(type) instanceof EnumType enumeration
                    ? constant(enumeration, 0, entry)
                    : type.isScalar() ? ProtobufScalars.absent(type) : JSON.objectNode();
        }
        object.set(key.asText(), value);
    }

    /** Enums are encoded as numbers, and messages as bytes. */
    private ProtoType encoding(ProtoType type) {
        if (type.isScalar()) {
            return type;
        }
        return types.getType(type) instanceof EnumType ? ProtoType.INT32 : ProtoType.BYTES;
    }

    private JsonNode value(ProtoType type, int wireType, BinaryInput input) {
        input.countValue();
        ProtoType encoding = encoding(type);
        if (wireType != ProtobufScalars.wireType(encoding)) {
            throw new RecordFormatException(
                    "A value is not encoded as " + type + ". The record may not have been written with this schema");
        }
        if (types.getType(type) instanceof MessageType message) {
            return convert(message, input.slice(input.readVarint()));
        }
        if (types.getType(type) instanceof EnumType enumeration) {
            return constant(enumeration, (int) input.readVarint(), input);
        }
        return ProtobufScalars.read(type, input);
    }

    private static void skip(int wireType, BinaryInput input) {
        switch (wireType) {
            case VARINT -> input.readVarint();
            case FIXED_64 -> input.readFixed64();
            case LENGTH -> input.slice(input.readVarint());
            case FIXED_32 -> input.readFixed32();
            default -> throw new RecordFormatException("The record has the unsupported encoding " + wireType);
        }
    }
}
