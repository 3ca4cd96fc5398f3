package io.barnabas.schema.serde;

import static io.barnabas.schema.serde.RecordFormatException.mismatch;
import static io.barnabas.schema.serde.RecordFormatException.require;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.internal.Accessor;

/**
 * Encodes values that are written in Avro's JSON encoding, or in the form of {@link PlainAvro}. Unlike Avro's own decoder, it names
 * the place and the expected form of a wrong value, and uses defaults for missing fields.
 */
final class JsonToAvro {
    /** Defaults can repeat and contain each other, so a short text could stand for gigabytes. */
    private static final int MAX_DEFAULT_CHARS = 1 << 20;

    private final Encoder output;
    private final boolean isPlain;
    private int defaultDepth;
    private long defaultChars;

    private JsonToAvro(Encoder output, boolean isPlain) {
        this.output = output;
        this.isPlain = isPlain;
    }

    /** @throws RecordFormatException if it is not a value of the schema */
    static byte[] convert(Schema schema, JsonNode value, boolean isPlain) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            new JsonToAvro(EncoderFactory.get().directBinaryEncoder(bytes, null), isPlain).write(schema, value, "");
        } catch (IOException e) {
            throw new UncheckedIOException("Unexpected I/O error in an in-memory stream", e);
        }
        return bytes.toByteArray();
    }

    /** @param path the place of the value in the record, for errors */
    private void write(Schema schema, JsonNode given, String path) throws IOException {
        // A schema has its defaults in Avro's encoding.
        JsonNode value = isPlain && defaultDepth == 0 && PlainAvro.converts(schema)
                ? PlainAvro.store(schema, given, path)
                : given;
        if (defaultDepth > 0) {
            countDefault(value, path);
        }
        switch (schema.getType()) {
            case NULL -> {
                require(value.isNull(), "null", value, path);
                output.writeNull();
            }
            case BOOLEAN -> {
                require(value.isBoolean(), "true or false", value, path);
                output.writeBoolean(value.booleanValue());
            }
            case INT -> {
                require(value.isIntegralNumber() && value.canConvertToInt(), "a whole number of 32 bits", value, path);
                output.writeInt(value.intValue());
            }
            case LONG -> {
                require(value.isIntegralNumber() && value.canConvertToLong(), "a whole number of 64 bits", value, path);
                output.writeLong(value.longValue());
            }
            case FLOAT ->
                output.writeFloat(
                        number(value, Float.isFinite(value.floatValue()), path).floatValue());
            case DOUBLE ->
                output.writeDouble(number(value, Double.isFinite(value.doubleValue()), path)
                        .doubleValue());
            case STRING -> {
                require(value.isTextual(), "a string", value, path);
                output.writeString(value.textValue());
            }
            case BYTES -> output.writeBytes(bytes(value, path));
            case FIXED -> {
                byte[] bytes = bytes(value, path);
                require(
                        bytes.length == schema.getFixedSize(),
                        schema.getFixedSize() + (isPlain ? " bytes" : " characters"),
                        given,
                        path);
                output.writeFixed(bytes);
            }
            case ENUM -> {
                if (!value.isTextual() || !schema.hasEnumSymbol(value.textValue())) {
                    throw mismatch("one of " + schema.getEnumSymbols(), value, path);
                }
                output.writeEnum(schema.getEnumOrdinal(value.textValue()));
            }
            case UNION -> writeUnion(schema, value, path);
            case ARRAY -> writeArray(schema, value, path);
            case MAP -> writeMap(schema, value, path);
            case RECORD -> {
                boolean isNumber = isPlain && defaultDepth == 0 && VariableScaleDecimal.is(schema);
                writeRecord(schema, isNumber ? VariableScaleDecimal.toFields(value, path) : value, path);
            }
        }
    }

    private void countDefault(JsonNode value, String path) {
        // The path stands for the names of fields and the keys of maps.
        defaultChars += path.length() + value.asText().length();
        if (defaultChars > MAX_DEFAULT_CHARS || defaultDepth > BinaryInput.MAX_DEPTH) {
            throw new RecordFormatException("The defaults of the missing fields are too large");
        }
    }

    private Number number(JsonNode given, boolean isInRange, String path) {
        JsonNode value = isPlain && PlainJson.isRaw(given) ? given.get(PlainJson.RAW) : given;
        boolean isSpecial =
                value.isTextual() && Set.of("NaN", "Infinity", "-Infinity").contains(value.textValue());
        require(given.isNumber() || isSpecial, "a number", given, path);
        require(isSpecial || isInRange || defaultDepth > 0, "a number in the range of its type", value, path);
        return isSpecial ? Double.valueOf(value.textValue()) : value.numberValue();
    }

    private static byte[] bytes(JsonNode value, String path) {
        require(
                value.isTextual() && value.textValue().chars().allMatch(c -> c <= 0xff),
                "a string in which each character from \\u0000 to \\u00ff is a byte",
                value,
                path);
        return value.textValue().getBytes(StandardCharsets.ISO_8859_1);
    }

    private void writeUnion(Schema union, JsonNode value, String path) throws IOException {
        if (defaultDepth > 0) {
            writeDefaultOfUnion(union, value, path);
            return;
        } else if (isPlain && !PlainAvro.isAmbiguous(union)) {
            int branch = PlainAvro.branch(union, value, path);
            output.writeIndex(branch);
            write(union.getTypes().get(branch), value, path);
            return;
        }
        String type = value.isObject() && value.size() == 1 ? value.fieldNames().next() : null;
        Integer index = value.isNull() ? union.getIndexNamed("null") : type == null ? null : union.getIndexNamed(type);
        if (index == null) {
            throw mismatch(forms(union), value, path);
        }
        output.writeIndex(index);
        write(union.getTypes().get(index), value.isNull() ? value : value.get(type), path);
    }

    /** A default does not name its type. It has the first one of its kind. */
    private void writeDefaultOfUnion(Schema union, JsonNode value, String path) throws IOException {
        for (int i = 0; i < union.getTypes().size(); i++) {
            Schema type = union.getTypes().get(i);
            boolean fits =
                    switch (type.getType()) {
                        case RECORD, MAP -> value.isObject();
                        case ARRAY -> value.isArray();
                        default -> type.isValidDefault(value);
                    };
            if (fits) {
                defaultChars += i;
                output.writeIndex(i);
                write(type, value, path);
                return;
            }
        }
        throw mismatch("a default with a type of the union", value, path);
    }

    /** How values of a union look: {@code null or {"string": ...}}. */
    private static String forms(Schema union) {
        return union.getTypes().stream()
                .map(type -> type.getType() == Schema.Type.NULL ? "null" : "{\"" + type.getFullName() + "\": ...}")
                .collect(Collectors.joining(" or "));
    }

    private void writeArray(Schema array, JsonNode value, String path) throws IOException {
        require(value.isArray(), "an array", value, path);
        output.writeArrayStart();
        output.setItemCount(value.size());
        for (int i = 0; i < value.size(); i++) {
            output.startItem();
            write(array.getElementType(), value.get(i), path + "." + i);
        }
        output.writeArrayEnd();
    }

    private void writeMap(Schema map, JsonNode value, String path) throws IOException {
        require(value.isObject(), "an object", value, path);
        output.writeMapStart();
        output.setItemCount(value.size());
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            output.startItem();
            output.writeString(entry.getKey());
            write(map.getValueType(), entry.getValue(), path + "." + entry.getKey());
        }
        output.writeMapEnd();
    }

    private void writeRecord(Schema schema, JsonNode value, String path) throws IOException {
        require(value.isObject(), "an object with the fields of " + schema.getFullName(), value, path);
        int known = 0;
        for (Schema.Field field : schema.getFields()) {
            JsonNode fieldValue = value.get(field.name());
            if (fieldValue != null) {
                known++;
                write(field.schema(), fieldValue, path + "." + field.name());
            } else if (field.hasDefaultValue()) {
                // Avro's own conversion of defaults has no limits.
                defaultDepth++;
                write(field.schema(), Accessor.defaultValue(field), path + "." + field.name());
                defaultDepth--;
            } else {
                throw new RecordFormatException("Field " + (path + "." + field.name()).substring(1) + " is missing");
            }
        }
        if (known < value.size()) {
            Set<String> unknown = new HashSet<>();
            value.fieldNames().forEachRemaining(unknown::add);
            schema.getFields().forEach(field -> unknown.remove(field.name()));
            throw new RecordFormatException(schema.getFullName() + " has no field " + String.join(", ", unknown));
        }
    }
}
