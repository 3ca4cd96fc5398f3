package io.barnabas.sql.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.serde.AvroLogicalType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;

/** Encodes the JSON of {@link RowToJson} as Avro. */
final class AvroEncoder {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final BinaryEncoder out = EncoderFactory.get().directBinaryEncoder(bytes, null);

    private AvroEncoder() {}

    /**
     * @param row a row with the types that {@link AvroTypes} gives to the schema
     * @throws IllegalArgumentException if the schema does not allow a value
     */
    static byte[] encode(Schema record, JsonNode row) {
        AvroEncoder encoder = new AvroEncoder();
        try {
            encoder.write(record, row, "");
        } catch (IOException e) {
            throw new UncheckedIOException("Unexpected I/O error in an in-memory stream", e);
        }
        return encoder.bytes.toByteArray();
    }

    private void write(Schema schema, JsonNode value, String field) throws IOException {
        if (value.isNull() ? !schema.isNullable() : schema.getType() == Schema.Type.NULL) {
            throw refused(schema, value, field);
        }
        JsonNode stored = stored(schema, value, field);
        switch (schema.getType()) {
            case NULL -> out.writeNull();
            case BOOLEAN -> out.writeBoolean(stored.booleanValue());
            case INT, LONG -> out.writeLong(stored.longValue());
            case FLOAT -> out.writeFloat(stored.floatValue());
            case DOUBLE -> out.writeDouble(stored.doubleValue());
            case STRING -> out.writeString(stored.textValue());
            case BYTES -> out.writeBytes(stored.binaryValue());
            case FIXED -> {
                if (stored.binaryValue().length != schema.getFixedSize()) {
                    throw refused(schema, value, field);
                }
                out.writeFixed(stored.binaryValue());
            }
            case ENUM -> {
                if (!schema.hasEnumSymbol(stored.textValue())) {
                    throw refused(schema, value, field);
                }
                out.writeEnum(schema.getEnumOrdinal(stored.textValue()));
            }
            case UNION -> {
                // A table has only unions of one type and null.
                int index = schema.getTypes().get(0).isNullable() == value.isNull() ? 0 : 1;
                out.writeIndex(index);
                write(schema.getTypes().get(index), value, field);
            }
            case RECORD -> {
                for (Schema.Field each : schema.getFields()) {
                    write(each.schema(), value.get(each.name()), each.name());
                }
            }
            case ARRAY, MAP -> writeItems(schema, value, field);
        }
    }

    private void writeItems(Schema schema, JsonNode items, String field) throws IOException {
        out.setItemCount(items.size());
        if (schema.getType() == Schema.Type.ARRAY) {
            for (JsonNode item : items) {
                write(schema.getElementType(), item, field);
            }
        } else {
            for (Map.Entry<String, JsonNode> entry : items.properties()) {
                out.writeString(entry.getKey());
                write(schema.getValueType(), entry.getValue(), field);
            }
        }
        // Maps end in the same way.
        out.writeArrayEnd();
    }

    private static JsonNode stored(Schema schema, JsonNode value, String field) {
        AvroLogicalType logical = AvroLogicalType.of(schema);
        try {
            return logical == null ? value : logical.write(schema, value);
        } catch (RuntimeException e) {
            throw refused(schema, value, field);
        }
    }

    private static IllegalArgumentException refused(Schema schema, JsonNode value, String field) {
        return new IllegalArgumentException(
                "The topic's schema does not allow the value " + value + " in the field " + field + ": " + schema);
    }
}
