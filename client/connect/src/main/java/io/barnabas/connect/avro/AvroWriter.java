package io.barnabas.connect.avro;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema.Type;
import org.apache.avro.io.Encoder;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;

/** Encodes values of Connect with the schemas that {@link AvroSchemas} made for them. */
final class AvroWriter {
    private final Encoder output;
    private final boolean keepsNulls;

    AvroWriter(Encoder output, boolean keepsNulls) {
        this.output = output;
        this.keepsNulls = keepsNulls;
    }

    void write(Schema schema, org.apache.avro.Schema avro, Object value) throws IOException {
        if (Properties.UNION.equals(schema.name())) {
            writeUnion(schema, avro, (Struct) value);
        } else if (schema.isOptional()) {
            int nullIndex = avro.getIndexNamed("null");
            output.writeIndex(value == null ? nullIndex : 1 - nullIndex);
            if (value != null) {
                writePresent(schema, avro.getTypes().get(1 - nullIndex), value);
            }
        } else {
            Object present = value == null ? schema.defaultValue() : value;
            if (present == null) {
                throw new DataException("A value of the type " + schema.type() + " is missing, but it is not optional");
            }
            writePresent(schema, avro, present);
        }
    }

    private void writeUnion(Schema schema, org.apache.avro.Schema avro, Struct value) throws IOException {
        Integer nullIndex = avro.getIndexNamed("null");
        if (value == null && nullIndex != null) {
            output.writeIndex(nullIndex);
            return;
        }
        List<Field> chosen = schema.fields().stream()
                .filter(field -> value != null && value.getWithoutDefault(field.name()) != null)
                .toList();
        if (chosen.size() != 1) {
            throw new DataException("A union must have one value, but has " + chosen.size());
        }
        Field field = chosen.get(0);
        int index = field.index() + (nullIndex != null && nullIndex == 0 ? 1 : 0);
        output.writeIndex(index);
        writePresent(field.schema(), avro.getTypes().get(index), value.get(field.name()));
    }

    private void writePresent(Schema schema, org.apache.avro.Schema avro, Object value) throws IOException {
        Object raw = LogicalValues.toRaw(schema, value);
        switch (schema.type()) {
            case INT8, INT16, INT32 ->
                output.writeInt(
                        raw instanceof Byte || raw instanceof Short ? ((Number) raw).intValue() : (Integer) raw);
            case INT64 -> output.writeLong((Long) raw);
            case FLOAT32 -> output.writeFloat((Float) raw);
            case FLOAT64 -> output.writeDouble((Double) raw);
            case BOOLEAN -> output.writeBoolean((Boolean) raw);
            case STRING -> {
                if (avro.getType() == Type.ENUM) {
                    output.writeEnum(avro.getEnumOrdinal((String) raw));
                } else {
                    writeText((String) raw);
                }
            }
            case BYTES -> {
                if (avro.getType() == Type.FIXED) {
                    writeFixed(bytes(raw), avro.getFixedSize(), value instanceof BigDecimal);
                } else {
                    output.writeBytes(bytes(raw));
                }
            }
            case ARRAY -> writeItems(schema, avro, (List<?>) raw);
            case MAP -> writeEntries(schema, avro, (Map<?, ?>) raw);
            case STRUCT -> writeFields(schema, avro, (Struct) raw);
        }
    }

    private void writeFields(Schema schema, org.apache.avro.Schema avro, Struct struct) throws IOException {
        for (Field field : schema.fields()) {
            Object member = keepsNulls ? struct.getWithoutDefault(field.name()) : struct.get(field.name());
            try {
                write(field.schema(), avro.getFields().get(field.index()).schema(), member);
            } catch (DataException e) {
                throw new DataException("In the field " + field.name() + ": " + e.getMessage(), e);
            }
        }
    }

    /** Java would write a question mark for half of a surrogate pair. */
    private void writeText(String text) throws IOException {
        for (int i = 0; i < text.length(); ) {
            int character = text.codePointAt(i);
            if (character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE) {
                throw new DataException("A string has half of a surrogate pair, which UTF-8 cannot represent");
            }
            i += Character.charCount(character);
        }
        output.writeString(text);
    }

    private void writeFixed(byte[] bytes, int size, boolean isDecimal) throws IOException {
        if (isDecimal ? bytes.length > size : bytes.length != size) {
            throw new DataException("A value has " + bytes.length + " bytes, but its type has " + size);
        }
        // A short decimal is extended with its sign.
        byte[] sign = new byte[size - bytes.length];
        Arrays.fill(sign, (byte) (isDecimal && bytes[0] < 0 ? -1 : 0));
        output.writeFixed(sign);
        output.writeFixed(bytes);
    }

    static byte[] bytes(Object value) {
        if (value instanceof byte[] bytes) {
            return bytes;
        }
        ByteBuffer buffer = ((ByteBuffer) value).duplicate();
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    private void writeItems(Schema schema, org.apache.avro.Schema avro, Collection<?> items) throws IOException {
        output.writeArrayStart();
        output.setItemCount(items.size());
        for (Object item : items) {
            output.startItem();
            write(schema.valueSchema(), avro.getElementType(), item);
        }
        output.writeArrayEnd();
    }

    private void writeEntries(Schema schema, org.apache.avro.Schema avro, Map<?, ?> map) throws IOException {
        boolean isMap = avro.getType() == Type.MAP;
        // Arrays and maps have the same encoding, and so have the entries.
        output.writeMapStart();
        output.setItemCount(map.size());
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            output.startItem();
            if (isMap) {
                writeText((String) entry.getKey());
                write(schema.valueSchema(), avro.getValueType(), entry.getValue());
            } else {
                List<org.apache.avro.Schema.Field> fields =
                        avro.getElementType().getFields();
                write(schema.keySchema(), fields.get(0).schema(), entry.getKey());
                write(schema.valueSchema(), fields.get(1).schema(), entry.getValue());
            }
        }
        output.writeMapEnd();
    }
}
