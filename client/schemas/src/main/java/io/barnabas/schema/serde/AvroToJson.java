package io.barnabas.schema.serde;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.avro.Schema;

/**
 * Writes Avro records in Avro's JSON encoding: a value of a union has its type as name, and bytes are characters from 0 to 255.
 * Logical types appear as what they are stored as. The console uses the form of {@link PlainAvro} instead.
 */
final class AvroToJson {
    private static final JsonFactory JSON = new JsonFactory();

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
        if (isPlain && PlainAvro.converts(schema)) {
            writePlain(schema);
            return;
        } else if (isPlain && VariableScaleDecimal.is(schema)) {
            int start = input.position();
            writePlain(VariableScaleDecimal.show(input.readZigZag(), input.readBytes(input.readZigZag())), start);
            return;
        }
        switch (schema.getType()) {
            case NULL -> json.writeNull();
            case BOOLEAN -> json.writeBoolean(input.readByte() != 0);
            case INT, LONG -> json.writeNumber(input.readZigZag());
            case FLOAT -> writeFloating(Float.intBitsToFloat(input.readFixed32()));
            case DOUBLE -> writeFloating(Double.longBitsToDouble(input.readFixed64()));
            case STRING -> json.writeString(input.readText(input.readZigZag()));
            case BYTES -> writeBytes(input.readZigZag());
            case FIXED -> writeBytes(schema.getFixedSize());
            case ENUM -> json.writeString(input.countName(choose(schema.getEnumSymbols())));
            case UNION -> writeUnion(schema);
            case RECORD, ARRAY, MAP -> writeContainer(schema);
        }
    }

    private void writePlain(Schema schema) throws IOException {
        int start = input.position();
        JsonNode stored =
                switch (schema.getType()) {
                    case BYTES -> new BinaryNode(input.readBytes(input.readZigZag()));
                    case FIXED -> new BinaryNode(input.readBytes(schema.getFixedSize()));
                    case STRING -> new TextNode(input.readText(input.readZigZag()));
                    default -> new LongNode(input.readZigZag());
                };
        writePlain(PlainAvro.show(schema, stored), start);
    }

    /** @param start the position of the stored value, which has been read */
    private void writePlain(JsonNode plain, int start) throws IOException {
        String text = PlainJson.text(plain);
        input.countChars(Math.max(0, text.length() - (input.position() - start)));
        json.writeRawValue(text);
    }

    private void writeFloating(Number number) throws IOException {
        if (Double.isFinite(number.doubleValue())) {
            json.writeNumber(number.toString());
        } else if (isPlain) {
            // In a union, "NaN" could also be a string.
            json.writeRawValue(input.countName(PlainJson.text(PlainJson.raw(new TextNode(number.toString())))));
        } else {
            json.writeString(number.toString());
        }
    }

    private void writeBytes(long length) throws IOException {
        json.writeString(new String(input.readBytes(length), StandardCharsets.ISO_8859_1));
    }

    private <T> T choose(List<T> choices) {
        long index = input.readZigZag();
        if (index < 0 || index >= choices.size()) {
            throw new RecordFormatException("The record refers to choice " + index + " of " + choices.size()
                    + ". It may not have been written with this schema");
        }
        return choices.get((int) index);
    }

    private void writeUnion(Schema union) throws IOException {
        Schema type = choose(union.getTypes());
        if (type.getType() == Schema.Type.NULL) {
            json.writeNull();
            return;
        } else if (isPlain && !PlainAvro.isAmbiguous(union)) {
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
