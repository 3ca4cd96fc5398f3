package io.barnabas.schema.serde;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.util.RawValue;
import com.google.protobuf.Descriptors.FieldDescriptor.Type;
import java.util.Base64;

/** Protobuf's simple types in JSON. Numbers of 64 bits are strings, because JavaScript would round them. */
final class ProtobufScalars {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final long MAX_UINT32 = 0xffff_ffffL;

    /** A number of 64 bits. */
    private static final class Digits extends TextNode {
        private static final long serialVersionUID = 1;

        Digits(String digits) {
            super(digits);
        }
    }

    private ProtobufScalars() {}

    /** Replaces the strings that stand for numbers of 64 bits by numbers. It changes its argument. */
    static JsonNode withNumbers(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(member -> member.setValue(withNumbers(member.getValue())));
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, withNumbers(array.get(i)));
            }
        }
        return node instanceof Digits ? JSON.rawValueNode(new RawValue(node.textValue())) : node;
    }

    /** The default value. */
    static JsonNode absent(Type type) {
        return switch (type) {
            case BOOL -> JSON.booleanNode(false);
            case STRING, BYTES -> JSON.textNode("");
            case INT64, UINT64, SINT64, FIXED64, SFIXED64 -> new Digits("0");
            case FLOAT, DOUBLE -> JSON.numberNode(0.0);
            default -> JSON.numberNode(0);
        };
    }

    static JsonNode read(Type type, BinaryInput input) {
        return switch (type) {
            case BOOL -> JSON.booleanNode(input.readVarint(0, 1) != 0);
            case INT32 -> JSON.numberNode((int) input.readVarint(Integer.MIN_VALUE, Integer.MAX_VALUE));
            case UINT32 -> JSON.numberNode(input.readVarint(0, MAX_UINT32) & MAX_UINT32);
            case SINT32 -> JSON.numberNode((int) BinaryInput.decodeZigZag(input.readVarint(0, MAX_UINT32)));
            case FIXED32 -> JSON.numberNode(Integer.toUnsignedLong(input.readFixed32()));
            case SFIXED32 -> JSON.numberNode(input.readFixed32());
            case INT64 -> new Digits(Long.toString(input.readVarint()));
            case UINT64 -> new Digits(Long.toUnsignedString(input.readVarint()));
            case SINT64 -> new Digits(Long.toString(input.readZigZag()));
            case FIXED64 -> new Digits(Long.toUnsignedString(input.readFixed64()));
            case SFIXED64 -> new Digits(Long.toString(input.readFixed64()));
            case FLOAT -> JSON.numberNode(Float.intBitsToFloat(input.readFixed32()));
            case DOUBLE -> JSON.numberNode(Double.longBitsToDouble(input.readFixed64()));
            case STRING -> JSON.textNode(input.readText(input.readVarint()));
            case BYTES -> JSON.textNode(Base64.getEncoder().encodeToString(input.readBytes(input.readVarint())));
            default -> throw new IllegalArgumentException("Not a simple type: " + type);
        };
    }
}
