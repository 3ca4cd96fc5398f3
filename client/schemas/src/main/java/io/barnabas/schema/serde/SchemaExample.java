package io.barnabas.schema.serde;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.barnabas.schema.json.JsonSchema;
import java.util.Base64;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.avro.Schema;

/**
 * A simple value of a schema in the {@linkplain PlainJson plain form}, as a start for a user who writes a message. A list gets one
 * element, and a choice its first branch. Rules such as patterns are ignored, so the value may not be valid.
 */
final class SchemaExample {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** Types can repeat each other, so a short schema could stand for millions of values. */
    private static final int MAX_VALUES = 2_000;

    /** Types can also repeat a long name or default, so this many characters count as a further value. */
    private static final int CHARS_PER_VALUE = 20;

    private static final int MAX_DEPTH = 40;
    private static final int MAX_FIXED_BYTES = 100;
    private static final String DATE = "2026-01-31";
    private static final String TIME = "08:15:00";
    private static final String TIMESTAMP = DATE + "T" + TIME + "Z";
    private static final String UUID = "123e4567-e89b-12d3-a456-426614174000";

    /** The types that contain the current value. */
    private final Set<Object> parents = Collections.newSetFromMap(new IdentityHashMap<>());

    private int values;

    private SchemaExample() {}

    /** It lacks the fields with a default, which the encoder adds. */
    static JsonNode of(Schema schema) {
        return orNull(new SchemaExample().avro(schema));
    }

    static JsonNode of(Descriptor message) {
        return orNull(new SchemaExample().message(message));
    }

    static JsonNode of(JsonSchema schema) {
        return orNull(new SchemaExample().json(schema.root(), schema.newReferenceResolver()));
    }

    private static JsonNode orNull(JsonNode value) {
        return value == null ? JSON.nullNode() : value;
    }

    /** Returns null for a type inside itself, and beyond the limits. Its parent then leaves the value out. */
    private JsonNode bounded(Object type, Supplier<JsonNode> value) {
        if (++values > MAX_VALUES || parents.size() >= MAX_DEPTH || !parents.add(type)) {
            return null;
        }
        JsonNode result = value.get();
        parents.remove(type);
        values += result == null ? 0 : result.asText().length() / CHARS_PER_VALUE;
        return result;
    }

    private static ArrayNode list(JsonNode element) {
        return element == null ? JSON.arrayNode() : JSON.arrayNode().add(element);
    }

    private ObjectNode with(ObjectNode object, String name, JsonNode value) {
        values += name.length() / CHARS_PER_VALUE;
        return value == null ? object : object.set(name, value);
    }

    private JsonNode avro(Schema schema) {
        AvroLogicalType logical = AvroLogicalType.of(schema);
        return bounded(
                schema,
                () -> logical != null
                        ? logical(logical)
                        : switch (schema.getType()) {
                            case NULL -> JSON.nullNode();
                            case BOOLEAN -> JSON.booleanNode(false);
                            case INT, LONG, FLOAT, DOUBLE -> JSON.numberNode(0);
                            case STRING -> JSON.textNode("");
                            case BYTES -> zeros(0);
                            case FIXED -> zeros(Math.min(MAX_FIXED_BYTES, schema.getFixedSize()));
                            case ENUM ->
                                JSON.textNode(schema.getEnumSymbols().stream()
                                        .findFirst()
                                        .orElse(""));
                            case ARRAY -> list(avro(schema.getElementType()));
                            case MAP -> with(JSON.objectNode(), "key", avro(schema.getValueType()));
                            case UNION -> union(schema);
                            case RECORD -> VariableScaleDecimal.is(schema) ? JSON.numberNode(0) : record(schema);
                        });
    }

    private static JsonNode zeros(int size) {
        return PlainJson.raw(JSON.textNode(Base64.getEncoder().encodeToString(new byte[size])));
    }

    private static JsonNode logical(AvroLogicalType type) {
        return switch (type) {
            case DATE -> JSON.textNode(DATE);
            case TIME_MILLIS, TIME_MICROS -> JSON.textNode(TIME);
            case TIMESTAMP_MILLIS, TIMESTAMP_MICROS, TIMESTAMP_NANOS -> JSON.textNode(TIMESTAMP);
            case LOCAL_TIMESTAMP_MILLIS, LOCAL_TIMESTAMP_MICROS, LOCAL_TIMESTAMP_NANOS ->
                JSON.textNode(DATE + "T" + TIME);
            case DECIMAL, BIG_DECIMAL -> JSON.numberNode(0);
            case UUID -> JSON.textNode(UUID);
            case DURATION -> JSON.objectNode().put("months", 0).put("days", 0).put("milliseconds", 0);
        };
    }

    private JsonNode union(Schema union) {
        for (Schema branch : union.getTypes()) {
            JsonNode value = branch.isNullable() ? null : avro(branch);
            if (value != null) {
                return PlainAvro.isAmbiguous(union) ? with(JSON.objectNode(), branch.getFullName(), value) : value;
            }
        }
        return JSON.nullNode();
    }

    private JsonNode record(Schema record) {
        ObjectNode object = JSON.objectNode();
        record.getFields().stream()
                .filter(field -> !field.hasDefaultValue())
                .forEach(field -> with(object, field.name(), avro(field.schema())));
        return object;
    }

    private JsonNode message(Descriptor type) {
        return bounded(type, () -> switch (type.getFullName()) {
            case "google.protobuf.Timestamp" -> JSON.textNode(TIMESTAMP);
            case "google.protobuf.Duration" -> JSON.textNode("0s");
            case "google.protobuf.Struct" -> JSON.objectNode();
            case "google.protobuf.ListValue", "google.protobuf.FieldMask" -> JSON.arrayNode();
            case PlainProtobuf.VALUE -> JSON.textNode("");
            case "google.type.Date" -> JSON.textNode(DATE);
            case "google.type.TimeOfDay" -> JSON.textNode(TIME);
            case "google.type.Money" ->
                JSON.objectNode().put("currencyCode", "EUR").put("amount", 0);
            case "google.type.Decimal", "confluent.type.Decimal" -> JSON.numberNode(0);
            default ->
                type.getFullName().matches("google[.]protobuf[.]\\w+Value")
                                && type.getFields().size() == 1
                        ? single(type.getFields().get(0))
                        : fields(type);
        });
    }

    private JsonNode fields(Descriptor type) {
        ObjectNode object = JSON.objectNode();
        for (FieldDescriptor field : type.getFields()) {
            if (ProtobufToJson.isMap(field)) {
                JsonNode key = single(field.getMessageType().findFieldByNumber(1));
                JsonNode value = single(field.getMessageType().findFieldByNumber(2));
                String name = key == null || key.asText().isEmpty() ? "key" : key.asText();
                with(object, field.getJsonName(), with(JSON.objectNode(), name, value));
            } else if (field.getContainingOneof() == null
                    || field.getContainingOneof().getField(0).equals(field)) {
                with(object, field.getJsonName(), field.isRepeated() ? list(single(field)) : single(field));
            }
        }
        return object;
    }

    private JsonNode single(FieldDescriptor field) {
        return bounded(field, () -> switch (field.getJavaType()) {
            case MESSAGE -> message(field.getMessageType());
            case ENUM ->
                JSON.textNode(
                        field.hasDefaultValue()
                                ? field.getDefaultValue().toString()
                                : field.getEnumType().getValues().get(0).getName());
            case BYTE_STRING -> JSON.textNode("");
            // The encoder takes numbers and booleans in quotes.
            default ->
                field.hasDefaultValue()
                        ? JSON.textNode(field.getDefaultValue().toString())
                        : ProtobufScalars.absent(field.getType());
        });
    }

    private JsonNode json(JsonNode schema, UnaryOperator<JsonNode> references) {
        return bounded(schema, () -> {
            for (String place : List.of("/const", "/default", "/examples/0", "/enum/0")) {
                JsonNode given = schema.at(place);
                if (!given.isMissingNode()) {
                    // References could repeat a large default, so each part of it counts.
                    values += given.toString().length() / CHARS_PER_VALUE;
                    return given;
                }
            }
            return schema.has("$ref") ? json(references.apply(schema), references) : byType(schema, references);
        });
    }

    private JsonNode byType(JsonNode schema, UnaryOperator<JsonNode> references) {
        String type = schema.has("properties") || schema.has("allOf") ? "object" : "";
        for (JsonNode name : schema.path("type").isArray() ? schema.path("type") : list(schema.get("type"))) {
            type = type.isEmpty() || type.equals("null") ? name.asText() : type;
        }
        return switch (type) {
            case "object" -> object(schema, references);
            case "array" -> list(schema.has("items") ? json(schema.get("items"), references) : null);
            case "boolean" -> JSON.booleanNode(false);
            case "integer", "number" -> schema.path("minimum").isNumber() ? schema.get("minimum") : JSON.numberNode(0);
            case "string" ->
                JSON.textNode(
                        switch (schema.path("format").asText()) {
                            case "date" -> DATE;
                            case "time" -> TIME + "Z";
                            case "date-time" -> TIMESTAMP;
                            case "uuid" -> UUID;
                            case "email" -> "name@example.com";
                            default -> "";
                        });
            default -> firstChoice(schema, references);
        };
    }

    private JsonNode object(JsonNode schema, UnaryOperator<JsonNode> references) {
        ObjectNode object = JSON.objectNode();
        for (JsonNode part : schema.path("allOf")) {
            if (json(part, references) instanceof ObjectNode members) {
                object.setAll(members);
            }
        }
        schema.path("properties")
                .properties()
                .forEach(member -> with(object, member.getKey(), json(member.getValue(), references)));
        return object;
    }

    private JsonNode firstChoice(JsonNode schema, UnaryOperator<JsonNode> references) {
        for (JsonNode choice : schema.path(schema.has("oneOf") ? "oneOf" : "anyOf")) {
            JsonNode value = json(choice, references);
            if (value != null && !value.isNull()) {
                return value;
            }
        }
        return JSON.nullNode();
    }
}
