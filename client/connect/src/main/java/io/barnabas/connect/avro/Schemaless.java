package io.barnabas.connect.avro;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;

/** Stores values without a schema as Confluent's converter does: in a recursive record with one optional field for each type. */
final class Schemaless {
    static final org.apache.avro.Schema AVRO = org.apache.avro.SchemaBuilder.record(Properties.ANYTHING)
            .fields()
            .optionalBoolean("boolean")
            .optionalBytes("bytes")
            .optionalDouble("double")
            .optionalFloat("float")
            .optionalInt("int")
            .optionalLong("long")
            .optionalString("string")
            .name("array")
            .type()
            .optional()
            .array()
            .items()
            .type(Properties.ANYTHING)
            .name("map")
            .type()
            .optional()
            .array()
            .items()
            .record(Properties.MAP_ENTRY)
            .fields()
            .name("key")
            .type(Properties.ANYTHING)
            .noDefault()
            .name("value")
            .type(Properties.ANYTHING)
            .noDefault()
            .endRecord()
            .endRecord();
    static final Schema SCHEMA = ConnectSchemas.convert(AVRO, null, ConverterOptions.of(Map.of()));

    private Schemaless() {}

    /** @param schema {@link #SCHEMA}, or one of its references to itself */
    static Struct wrap(Schema schema, Object value) {
        Struct struct = new Struct(schema);
        if (value instanceof Collection<?> items) {
            Schema array = schema.field("array").schema();
            return struct.put("array", mapped(items, item -> wrap(array.valueSchema(), item)));
        }
        if (value instanceof Map<?, ?> entries) {
            Schema map = schema.field("map").schema();
            return struct.put(
                    "map", mapped(entries, key -> wrap(map.keySchema(), key), each -> wrap(map.valueSchema(), each)));
        }
        if (value == null) {
            return struct;
        }
        Object stored = value instanceof Byte || value instanceof Short ? (Object) ((Number) value).intValue() : value;
        Field field = schema.fields().stream()
                .filter(each -> each.schema().type() == ConnectSchema.schemaType(stored.getClass()))
                .findFirst()
                .orElseThrow(
                        () -> new DataException("A value of " + value.getClass().getName()
                                + " needs a schema in Avro. Use a connector or a transformation that sets one"));
        return struct.put(field, stored);
    }

    static Object unwrap(Object wrapped) {
        Struct struct = (Struct) wrapped;
        for (Field field : struct.schema().fields()) {
            Object value = struct.get(field);
            if (value instanceof Collection<?> items) {
                return mapped(items, Schemaless::unwrap);
            } else if (value instanceof Map<?, ?> entries) {
                return mapped(entries, Schemaless::unwrap, Schemaless::unwrap);
            } else if (value != null) {
                return value;
            }
        }
        return null;
    }

    private static List<Object> mapped(Collection<?> items, UnaryOperator<Object> function) {
        List<Object> result = new ArrayList<>();
        items.forEach(item -> result.add(function.apply(item)));
        return result;
    }

    private static Map<Object, Object> mapped(Map<?, ?> map, UnaryOperator<Object> keys, UnaryOperator<Object> values) {
        Map<Object, Object> result = new LinkedHashMap<>();
        map.forEach((key, value) -> result.put(keys.apply(key), values.apply(value)));
        return result;
    }
}
