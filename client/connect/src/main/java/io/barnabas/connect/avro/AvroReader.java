package io.barnabas.connect.avro;

import io.barnabas.schema.serde.BinaryInput;
import io.barnabas.schema.serde.RecordFormatException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema.Type;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;

/** Decodes Avro records into values of the schemas that {@link ConnectSchemas} made for them. */
final class AvroReader {
    private final BinaryInput input;

    AvroReader(BinaryInput input) {
        this.input = input.exact();
    }

    Object read(org.apache.avro.Schema avro, Schema schema) {
        input.countValue();
        if (!avro.isUnion()) {
            Object raw = readRaw(avro, schema);
            return raw == null ? null : LogicalValues.fromRaw(schema, raw);
        }
        List<org.apache.avro.Schema> types = avro.getTypes();
        int index = readIndex(types.size());
        org.apache.avro.Schema type = types.get(index);
        if (type.getType() == Type.NULL) {
            return null;
        }
        if (!Properties.UNION.equals(schema.name())) {
            return read(type, schema);
        }
        Integer nullIndex = avro.getIndexNamed("null");
        Field member = schema.fields().get(nullIndex != null && nullIndex < index ? index - 1 : index);
        return new Struct(schema).put(member, read(type, member.schema()));
    }

    private int readIndex(int size) {
        long index = input.readZigZag();
        if (index < 0 || index >= size) {
            throw new RecordFormatException("The record refers to choice " + index + " of " + size);
        }
        return (int) index;
    }

    private Object readRaw(org.apache.avro.Schema avro, Schema schema) {
        return switch (avro.getType()) {
            case NULL -> null;
            case BOOLEAN -> input.readByte() != 0;
            case INT -> narrow(input.readZigZag(), schema.type());
            case LONG -> input.readZigZag();
            case FLOAT -> Float.intBitsToFloat(input.readFixed32());
            case DOUBLE -> Double.longBitsToDouble(input.readFixed64());
            case STRING -> input.readText(input.readZigZag());
            case BYTES -> ByteBuffer.wrap(input.readBytes(input.readZigZag()));
            case FIXED -> ByteBuffer.wrap(input.readBytes(avro.getFixedSize()));
            case ENUM ->
                avro.getEnumSymbols().get(readIndex(avro.getEnumSymbols().size()));
            case ARRAY, MAP, RECORD -> readContainer(avro, schema);
            case UNION -> throw new IllegalArgumentException("A union in a union");
        };
    }

    private static Number narrow(long number, Schema.Type type) {
        Number narrowed =
                switch (type) {
                    case INT8 -> Byte.valueOf((byte) number);
                    case INT16 -> Short.valueOf((short) number);
                    default -> Integer.valueOf((int) number);
                };
        if (narrowed.longValue() != number) {
            throw new RecordFormatException("A number does not fit its type " + type.getName());
        }
        return narrowed;
    }

    private Object readContainer(org.apache.avro.Schema avro, Schema schema) {
        input.enter();
        Object value;
        if (schema.type() == Schema.Type.STRUCT) {
            Struct struct = new Struct(schema);
            for (Field field : schema.fields()) {
                try {
                    struct.put(field, read(avro.getFields().get(field.index()).schema(), field.schema()));
                } catch (DataException | NumberFormatException | RecordFormatException e) {
                    throw new RecordFormatException("in the field " + field.name() + ": " + e.getMessage(), e);
                }
            }
            value = struct;
        } else if (schema.type() == Schema.Type.ARRAY) {
            List<Object> items = new ArrayList<>();
            for (long left = input.readBlockCount(); left > 0; left = left == 1 ? input.readBlockCount() : left - 1) {
                items.add(read(avro.getElementType(), schema.valueSchema()));
            }
            value = items;
        } else {
            Map<Object, Object> entries = new LinkedHashMap<>();
            for (long left = input.readBlockCount(); left > 0; left = left == 1 ? input.readBlockCount() : left - 1) {
                readEntry(avro, schema, entries);
            }
            value = entries;
        }
        input.leave();
        return value;
    }

    private void readEntry(org.apache.avro.Schema avro, Schema schema, Map<Object, Object> entries) {
        int size = entries.size();
        if (avro.getType() == Type.MAP) {
            String key = input.readText(input.readZigZag());
            entries.put(key, read(avro.getValueType(), schema.valueSchema()));
        } else {
            List<org.apache.avro.Schema.Field> fields = avro.getElementType().getFields();
            Object key = read(fields.get(0).schema(), schema.keySchema());
            entries.put(key, read(fields.get(1).schema(), schema.valueSchema()));
        }
        if (entries.size() == size) {
            throw new RecordFormatException("A map has a key twice");
        }
    }
}
