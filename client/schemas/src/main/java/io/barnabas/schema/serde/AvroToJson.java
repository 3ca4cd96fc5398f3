package io.barnabas.schema.serde;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.avro.Schema;

/**
 * Writes Avro records in Avro's JSON encoding: a value of a union has its type as name, and bytes are characters from 0 to 255.
 * Logical types appear as what they are stored as. The plain form has no names in unions, and its decimals are numbers.
 */
final class AvroToJson {
    private static final JsonFactory JSON = new JsonFactory();
    /** 150 digits. The time to print a number grows faster than its length. */
    private static final int MAX_DECIMAL_BYTES = 64;

    private final BinaryInput input;
    private final JsonGenerator json;
    private final boolean isPlain;

    private AvroToJson(BinaryInput input, JsonGenerator json, boolean isPlain) {
        this.input = input;
        this.json = json;
        this.isPlain = isPlain;
    }

    static String convert(Schema schema, BinaryInput input, boolean isPlain) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            new AvroToJson(input, json, isPlain).write(schema);
        } catch (IOException e) {
            throw new UncheckedIOException("Unexpected I/O error in an in-memory stream", e);
        }
        return text.toString();
    }

    private void write(Schema schema) throws IOException {
        input.countValue();
        switch (schema.getType()) {
            case NULL -> json.writeNull();
            case BOOLEAN -> json.writeBoolean(input.readByte() != 0);
            case INT, LONG -> json.writeNumber(input.readZigZag());
            case FLOAT -> json.writeNumber(Float.intBitsToFloat(input.readFixed32()));
            case DOUBLE -> json.writeNumber(Double.longBitsToDouble(input.readFixed64()));
            case STRING -> json.writeString(input.readText(input.readZigZag()));
            case BYTES -> writeBytes(schema, input.readZigZag());
            case FIXED -> writeBytes(schema, schema.getFixedSize());
            case ENUM -> json.writeString(input.countName(choose(schema.getEnumSymbols())));
            case UNION -> writeUnion(choose(schema.getTypes()));
            case RECORD, ARRAY, MAP -> writeContainer(schema);
        }
    }

    private void writeBytes(Schema schema, long length) throws IOException {
        byte[] bytes = input.readBytes(length);
        if (isPlain && "decimal".equals(schema.getProp("logicalType")) && length > 0 && length <= MAX_DECIMAL_BYTES) {
            int scale = schema.getObjectProp("scale") instanceof Integer digits ? digits : 0;
            json.writeNumber(input.countName(new BigDecimal(new BigInteger(bytes), scale).toString()));
        } else {
            json.writeString(new String(bytes, StandardCharsets.ISO_8859_1));
        }
    }

    private <T> T choose(List<T> choices) {
        long index = input.readZigZag();
        if (index < 0 || index >= choices.size()) {
            throw new RecordFormatException("The record refers to choice " + index + " of " + choices.size()
                    + ". It may not have been written with this schema");
        }
        return choices.get((int) index);
    }

    private void writeUnion(Schema type) throws IOException {
        if (type.getType() == Schema.Type.NULL) {
            json.writeNull();
            return;
        } else if (isPlain) {
            write(type);
            return;
        }
        json.writeStartObject();
        json.writeFieldName(input.countName(type.getFullName()));
        write(type);
        json.writeEndObject();
    }

    private void writeContainer(Schema schema) throws IOException {
        input.enter();
        if (schema.getType() == Schema.Type.ARRAY) {
            json.writeStartArray();
            for (long left = input.readBlockCount(); left > 0; left = left == 1 ? input.readBlockCount() : left - 1) {
                write(schema.getElementType());
            }
            json.writeEndArray();
        } else {
            json.writeStartObject();
            if (schema.getType() == Schema.Type.RECORD) {
                for (Schema.Field field : schema.getFields()) {
                    json.writeFieldName(input.countName(field.name()));
                    write(field.schema());
                }
            } else {
                for (long left = input.readBlockCount();
                        left > 0;
                        left = left == 1 ? input.readBlockCount() : left - 1) {
                    json.writeFieldName(input.readText(input.readZigZag()));
                    write(schema.getValueType());
                }
            }
            json.writeEndObject();
        }
        input.leave();
    }
}
