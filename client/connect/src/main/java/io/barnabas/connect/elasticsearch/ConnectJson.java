package io.barnabas.connect.elasticsearch;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Date;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.errors.DataException;

/**
 * Writes Connect's values as JSON, with or without a schema.
 *
 * <p>Decimals stay exact. Bytes become Base64. Dates and times become ISO 8601 text, which the server recognises without a
 * mapping.
 */
final class ConnectJson {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    private ConnectJson() {}

    /**
     * Writes a value.
     *
     * @param schema the value's schema, or null
     * @throws DataException if JSON cannot represent the value
     */
    static void write(JsonGenerator out, Schema schema, Object value) throws IOException {
        if (value == null) {
            out.writeNull();
        } else if (value instanceof Struct struct) {
            out.writeStartObject();
            for (Field field : struct.schema().fields()) {
                out.writeFieldName(field.name());
                // A null of an optional field stays a null, even if the field has a default.
                Object member =
                        field.schema().isOptional() ? struct.getWithoutDefault(field.name()) : struct.get(field);
                write(out, field.schema(), member);
            }
            out.writeEndObject();
        } else if (value instanceof Map<?, ?> map) {
            writeMap(out, schema, map);
        } else if (value instanceof Collection<?> elements) {
            out.writeStartArray();
            for (Object element : elements) {
                write(out, schema == null ? null : schema.valueSchema(), element);
            }
            out.writeEndArray();
        } else if (value instanceof Date date) {
            out.writeString(text(schema, date.toInstant()));
        } else {
            writePrimitive(out, value);
        }
    }

    private static void writeMap(JsonGenerator out, Schema schema, Map<?, ?> map) throws IOException {
        out.writeStartObject();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            out.writeFieldName(name(schema == null ? null : schema.keySchema(), entry.getKey()));
            write(out, schema == null ? null : schema.valueSchema(), entry.getValue());
        }
        out.writeEndObject();
    }

    private static String name(Schema schema, Object key) {
        if (key instanceof Date date) {
            return text(schema, date.toInstant());
        }
        if (key instanceof String || key instanceof Number || key instanceof Boolean) {
            return key.toString();
        }
        throw new DataException("A map has a key that is " + (key == null ? "null" : "not a text, number or time")
                + ", which JSON cannot represent. Drop the map with the transformation ReplaceField.");
    }

    private static String text(Schema schema, Instant instant) {
        String type = schema == null ? null : schema.name();
        if (org.apache.kafka.connect.data.Date.LOGICAL_NAME.equals(type)) {
            return instant.atZone(ZoneOffset.UTC).toLocalDate().toString();
        }
        return Time.LOGICAL_NAME.equals(type) ? TIME.format(instant) : instant.toString();
    }

    private static void writePrimitive(JsonGenerator out, Object value) throws IOException {
        if (value instanceof String text) {
            out.writeString(text);
        } else if (value instanceof Boolean truth) {
            out.writeBoolean(truth);
        } else if (value instanceof byte[] bytes) {
            out.writeBinary(bytes);
        } else if (value instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            out.writeBinary(bytes);
        } else if (value instanceof BigDecimal number) {
            out.writeNumber(number);
        } else if (value instanceof BigInteger number) {
            out.writeNumber(number);
        } else if (value instanceof Float || value instanceof Double) {
            writeFloatingPoint(out, (Number) value);
        } else if (value instanceof Number number) {
            out.writeNumber(number.longValue());
        } else {
            throw new DataException("Values of type " + value.getClass().getName() + " are not supported.");
        }
    }

    private static void writeFloatingPoint(JsonGenerator out, Number number) throws IOException {
        if (!Double.isFinite(number.doubleValue())) {
            throw new DataException("A field contains " + number + ", which JSON cannot represent.");
        }
        if (number instanceof Float single) {
            out.writeNumber(single);
        } else {
            out.writeNumber(number.doubleValue());
        }
    }
}
