package io.barnabas.schema.serde;

import static io.barnabas.schema.serde.PlainJson.check;
import static io.barnabas.schema.serde.RecordFormatException.mismatch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.JsonNodeType;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/** The {@linkplain PlainJson plain form} of Avro's logical types, bytes and unions. It never rounds a decimal or a time. */
final class PlainAvro {
    private static final Pattern PRINTABLE = Pattern.compile("[ -~]*");
    private static final Pattern FRACTION = Pattern.compile("\\.(\\d*[1-9])");

    private PlainAvro() {}

    /** Whether values of the schema need {@link #show} and {@link #store}. */
    static boolean converts(Schema schema) {
        return isBinary(schema) || AvroLogicalType.of(schema) != null;
    }

    private static boolean isBinary(Schema schema) {
        return schema.getType() == Schema.Type.BYTES || schema.getType() == Schema.Type.FIXED;
    }

    /** @param stored a long, a text or bytes */
    static JsonNode show(Schema schema, JsonNode stored) {
        try {
            JsonNode plain = toPlain(schema, stored);
            toStored(schema, plain);
            return plain;
        } catch (RuntimeException e) {
            return PlainJson.raw(stored);
        }
    }

    /** Converts a plain or raw value to Avro's JSON encoding. */
    static JsonNode store(Schema schema, JsonNode value, String path) {
        try {
            if (!PlainJson.isRaw(value)) {
                return toStored(schema, value);
            }
            JsonNode raw = value.get(PlainJson.RAW);
            return isBinary(schema) ? characters(Base64.getDecoder().decode(raw.textValue())) : raw;
        } catch (RuntimeException e) {
            throw mismatch(PlainJson.isRaw(value) ? "bytes in Base64" : expected(schema), value, path);
        }
    }

    private static JsonNode characters(byte[] bytes) {
        return new TextNode(new String(bytes, StandardCharsets.ISO_8859_1));
    }

    private static JsonNode toPlain(Schema schema, JsonNode stored) {
        AvroLogicalType logical = AvroLogicalType.of(schema);
        if (logical == null) {
            return characters(((BinaryNode) stored).binaryValue());
        }
        check(!(stored instanceof BinaryNode bytes) || bytes.binaryValue().length <= PlainJson.MAX_DECIMAL_BYTES);
        JsonNode value = logical.read(schema, stored);
        check(!value.isBinary());
        return switch (logical) {
            case TIME_MILLIS, TIME_MICROS ->
                new TextNode(LocalTime.parse(value.asText()).format(DateTimeFormatter.ISO_LOCAL_TIME));
            case LOCAL_TIMESTAMP_MILLIS, LOCAL_TIMESTAMP_MICROS, LOCAL_TIMESTAMP_NANOS ->
                new TextNode(LocalDateTime.parse(value.asText()).format(DateTimeFormatter.ISO_LOCAL_DATE_TIME));
            default -> value;
        };
    }

    private static JsonNode toStored(Schema schema, JsonNode value) {
        AvroLogicalType logical = AvroLogicalType.of(schema);
        if (logical == null) {
            check(canBeText(schema)
                    && value.isTextual()
                    && PRINTABLE.matcher(value.asText()).matches());
            return value;
        }
        switch (logical) {
            case DECIMAL -> {
                BigDecimal number = PlainJson.decimal(value);
                long scale = AvroLogicalType.decimal(schema).getScale();
                check(scale + Math.max(0, number.precision() - number.scale()) <= PlainJson.MAX_DIGITS);
                check(schema.getType() == Schema.Type.BYTES || schema.getFixedSize() <= PlainJson.MAX_DECIMAL_BYTES);
            }
            case BIG_DECIMAL -> PlainJson.decimal(value);
            // The parser also takes 1-2-3-4-5.
            case UUID -> check(UUID.fromString(value.asText()).toString().equalsIgnoreCase(value.asText()));
            case DURATION -> check(value.size() == AvroLogicalType.DURATION_FIELDS.size());
            default -> {
                Matcher fraction = FRACTION.matcher(value.asText());
                check(!fraction.find() || fraction.group(1).length() <= logical.digits());
            }
        }
        // A UUID in a string keeps its capital letters, because it can be a key.
        JsonNode stored = schema.getType() == Schema.Type.STRING ? value : logical.write(schema, value);
        return stored instanceof BinaryNode bytes ? characters(bytes.binaryValue()) : stored;
    }

    /** Avro ignores an unknown or invalid logical type. But "12.50" must not become the bytes of a decimal without a precision. */
    private static boolean canBeText(Schema bytes) {
        return bytes.getProp("logicalType") == null;
    }

    private static String expected(Schema schema) {
        AvroLogicalType logical = AvroLogicalType.of(schema);
        if (logical == null) {
            return (canBeText(schema) ? "printable ASCII or " : "") + "{\"$raw\": \"bytes in Base64\"}";
        }
        String fraction = " with up to " + logical.digits() + " digits after the point";
        return switch (logical) {
            case DATE -> PlainJson.DATE;
            case TIME_MILLIS, TIME_MICROS -> PlainJson.TIME + fraction;
            case TIMESTAMP_MILLIS, TIMESTAMP_MICROS, TIMESTAMP_NANOS -> PlainJson.TIMESTAMP + fraction;
            case LOCAL_TIMESTAMP_MILLIS, LOCAL_TIMESTAMP_MICROS, LOCAL_TIMESTAMP_NANOS ->
                "a time such as \"2026-01-31T08:15:00\"" + fraction;
            case DECIMAL -> {
                LogicalTypes.Decimal type = AvroLogicalType.decimal(schema);
                yield "a number with up to " + (type.getPrecision() - type.getScale()) + " digits before the point and "
                        + type.getScale() + " after it"
                        + (type.getPrecision() > PlainJson.MAX_DIGITS
                                ? ", and " + PlainJson.MAX_DIGITS + " in all"
                                : "");
            }
            case BIG_DECIMAL -> PlainJson.DECIMAL;
            case UUID -> "a UUID";
            case DURATION -> "an object with the whole numbers " + AvroLogicalType.DURATION_FIELDS;
        };
    }

    /** Whether values of two branches can have the same type in JSON. Only such a union names its branch. */
    static boolean isAmbiguous(Schema union) {
        Set<JsonNodeType> seen = EnumSet.noneOf(JsonNodeType.class);
        for (Schema branch : union.getTypes()) {
            for (JsonNodeType type : jsonTypes(branch)) {
                if (!seen.add(type)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The index of a value's branch in a union that is not ambiguous. */
    static int branch(Schema union, JsonNode value, String path) {
        List<Schema> branches = union.getTypes();
        // The only branch of an optional field knows best what it accepts, such as a decimal in quotes.
        boolean hasOneType = branches.size() == (union.isNullable() ? 2 : 1);
        for (int i = 0; i < branches.size(); i++) {
            Schema branch = branches.get(i);
            if (hasOneType && !value.isNull()
                    ? !branch.isNullable()
                    : jsonTypes(branch).contains(value.getNodeType())) {
                return i;
            }
        }
        throw mismatch(
                "one of the types " + branches.stream().map(Schema::getName).toList(), value, path);
    }

    /** A type that has raw values can also be an object. */
    private static Set<JsonNodeType> jsonTypes(Schema schema) {
        if (VariableScaleDecimal.is(schema)) {
            return Set.of(JsonNodeType.NUMBER, JsonNodeType.OBJECT);
        }
        AvroLogicalType logical = AvroLogicalType.of(schema);
        if (logical != null) {
            return switch (logical) {
                case DECIMAL, BIG_DECIMAL -> Set.of(JsonNodeType.NUMBER, JsonNodeType.OBJECT);
                case DURATION -> Set.of(JsonNodeType.OBJECT);
                default -> Set.of(JsonNodeType.STRING, JsonNodeType.OBJECT);
            };
        }
        return switch (schema.getType()) {
            case NULL -> Set.of(JsonNodeType.NULL);
            case BOOLEAN -> Set.of(JsonNodeType.BOOLEAN);
            case INT, LONG -> Set.of(JsonNodeType.NUMBER);
            case FLOAT, DOUBLE -> Set.of(JsonNodeType.NUMBER, JsonNodeType.OBJECT);
            case STRING, ENUM -> Set.of(JsonNodeType.STRING);
            case BYTES, FIXED -> Set.of(JsonNodeType.STRING, JsonNodeType.OBJECT);
            case ARRAY -> Set.of(JsonNodeType.ARRAY);
            case RECORD, MAP, UNION -> Set.of(JsonNodeType.OBJECT);
        };
    }
}
