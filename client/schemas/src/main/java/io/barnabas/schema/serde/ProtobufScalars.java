package io.barnabas.schema.serde;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.protobuf.Descriptors.FieldDescriptor.Type;
import java.util.Base64;

/** Protobuf's simple types in JSON. Numbers of 64 bits are strings, because JavaScript would round them. */
final class ProtobufScalars {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private ProtobufScalars() {}

    /** The default value. */
    static JsonNode absent(Type type) {
        return switch (type) {
            case BOOL -> JSON.booleanNode(false);
            case STRING, BYTES -> JSON.textNode("");
            case INT64, UINT64, SINT64, FIXED64, SFIXED64 -> JSON.textNode("0");
            case FLOAT, DOUBLE -> JSON.numberNode(0.0);
            default -> JSON.numberNode(0);
        };
    }

    static JsonNode read(Type type, BinaryInput input) {
        return switch (type) {
            case BOOL -> JSON.booleanNode(input.readVarint() != 0);
            case INT32 -> JSON.numberNode((int) input.readVarint());
            case UINT32 -> JSON.numberNode(input.readVarint() & 0xffff_ffffL);
            case SINT32 -> JSON.numberNode((int) input.readZigZag());
            case FIXED32 -> JSON.numberNode(Integer.toUnsignedLong(input.readFixed32()));
            case SFIXED32 -> JSON.numberNode(input.readFixed32());
            case INT64 -> JSON.textNode(Long.toString(input.readVarint()));
            case UINT64 -> JSON.textNode(Long.toUnsignedString(input.readVarint()));
            case SINT64 -> JSON.textNode(Long.toString(input.readZigZag()));
            case FIXED64 -> JSON.textNode(Long.toUnsignedString(input.readFixed64()));
            case SFIXED64 -> JSON.textNode(Long.toString(input.readFixed64()));
            case FLOAT -> JSON.numberNode(Float.intBitsToFloat(input.readFixed32()));
            case DOUBLE -> JSON.numberNode(Double.longBitsToDouble(input.readFixed64()));
            case STRING -> JSON.textNode(input.readText(input.readVarint()));
            case BYTES -> JSON.textNode(Base64.getEncoder().encodeToString(input.readBytes(input.readVarint())));
            default -> throw new IllegalArgumentException("Not a simple type: " + type);
        };
    }
}
