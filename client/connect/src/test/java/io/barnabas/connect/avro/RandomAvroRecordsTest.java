package io.barnabas.connect.avro;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.connect.converter.RandomValues;
import io.barnabas.schema.serde.BinaryInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.avro.Schema.Type;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericFixed;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;

/**
 * Each record that Avro's own library writes for a random schema arrives equal in a sink. When a source passes that
 * value on, Avro's library reads an equal record. Only one thing may be refused: writing a union whose members get the
 * same type in Avro.
 */
class RandomAvroRecordsTest {
    private static final List<String> SIMPLE_TYPES = List.of(
            """
            'boolean' 'int' 'long' 'float' 'double' 'string' 'bytes' {'type':'int','connect.type':'int8'}
            {'type':'int','connect.type':'int16'} {'type':'int','logicalType':'date'} {'type':'int','logicalType':'time-millis'}
            {'type':'long','logicalType':'timestamp-millis'} {'type':'long','logicalType':'timestamp-micros'}
            {'type':'string','logicalType':'uuid'} {'type':'string','connect.default':'x'} {'type':'int','connect.default':1}
            {'type':'bytes','logicalType':'decimal','precision':30,'scale':4} {'type':'fixed','name':'NAME','size':3}
            {'type':'fixed','name':'NAME','size':9,'logicalType':'decimal','precision':21,'scale':2}
            {'type':'enum','name':'NAME','symbols':['A','B','C']}"""
                    .split("\\s"));
    private static final long MILLIS_PER_DAY = 86_400_000;
    /** The fast reader generates a reader for each schema, which takes longer than it saves here. */
    private static final GenericData MODEL = new GenericData().setFastReaderEnabled(false);

    private final RandomValues random = new RandomValues();

    @Test
    void shouldKeepEachRecordInBothDirections() {
        RandomValues.repeat(300, () -> {
            // Given
            org.apache.avro.Schema avro = parse(record(3));
            for (int i = 0; i < 3; i++) {
                Object datum = datum(avro, 4);

                // When, then
                try {
                    check(avro, datum, random.oneIn(3));
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError(datum + " with the schema " + avro, e);
                }
            }
        });
    }

    private static org.apache.avro.Schema parse(String text) {
        return new org.apache.avro.Schema.Parser().parse(text.replace('\'', '"'));
    }

    private static void check(org.apache.avro.Schema avro, Object datum, boolean isEnhanced) throws IOException {
        ConverterOptions options = ConverterOptions.of(Map.of("enhanced.avro.schema.support", isEnhanced));
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        new GenericDatumWriter<>(avro).write(datum, EncoderFactory.get().directBinaryEncoder(sent, null));
        Schema schema = ConnectSchemas.convert(avro, null, options);
        BinaryInput input = new BinaryInput(sent.toByteArray(), 0);

        Struct value = (Struct) new AvroReader(input).read(avro, schema);

        assertFalse(input.hasMore());
        value.validate();
        assertArrived(avro, datum, value);

        org.apache.avro.Schema derived;
        try {
            derived = parse(AvroSchemas.convert(schema, options).toString());
        } catch (DataException e) {
            // Enums are strings without the setting, and fixed decimals lose their names.
            if (isEnhanced) {
                assertTrue(e.getMessage().contains("Duplicate in union:" + Decimal.LOGICAL_NAME), e::getMessage);
            } else {
                assertTrue(e.getMessage().contains("Duplicate in union:"), e::getMessage);
                check(avro, datum, true);
            }
            return;
        }
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        new AvroWriter(EncoderFactory.get().directBinaryEncoder(written, null), options.keepsNulls())
                .write(schema, derived, value);
        Object again = new GenericDatumReader<>(derived, derived, MODEL)
                .read(null, DecoderFactory.get().binaryDecoder(written.toByteArray(), null));
        assertArrived(derived, again, value);
    }

    private static void assertArrived(org.apache.avro.Schema avro, Object datum, Object value) {
        switch (avro.getType()) {
            case NULL -> assertNull(value);
            case UNION -> assertUnion(avro, datum, value);
            case RECORD ->
                avro.getFields()
                        .forEach(field -> assertArrived(
                                field.schema(),
                                ((GenericRecord) datum).get(field.pos()),
                                ((Struct) value).get(field.name())));
            case ARRAY -> assertItems(avro.getElementType(), (List<?>) datum, value);
            case MAP -> {
                Map<?, ?> map = (Map<?, ?>) value;
                assertEquals(((Map<?, ?>) datum).size(), map.size());
                ((Map<?, ?>) datum)
                        .forEach((key, each) -> assertArrived(avro.getValueType(), each, map.get(key.toString())));
            }
            case STRING, ENUM -> assertEquals(datum.toString(), value);
            case BYTES, FIXED -> {
                byte[] bytes = datum instanceof GenericFixed fixed ? fixed.bytes() : ((ByteBuffer) datum).array();
                assertEquals(
                        avro.getObjectProp("scale") instanceof Integer scale
                                ? new BigDecimal(new BigInteger(bytes), scale)
                                : ByteBuffer.wrap(bytes),
                        value);
            }
            case INT, LONG -> {
                long unit = "date".equals(avro.getProp("logicalType")) ? MILLIS_PER_DAY : 1;
                assertEquals(
                        ((Number) datum).longValue() * unit,
                        value instanceof Date date ? date.getTime() : ((Number) value).longValue());
            }
            default -> assertEquals(datum, value);
        }
    }

    private static void assertUnion(org.apache.avro.Schema union, Object datum, Object value) {
        org.apache.avro.Schema type = union.getTypes().get(MODEL.resolveUnion(union, datum));
        List<org.apache.avro.Schema> members =
                union.getTypes().stream().filter(each -> !each.isNullable()).toList();
        if (datum == null || members.size() == 1) {
            assertArrived(type, datum, value);
            return;
        }
        Struct struct = (Struct) value;
        for (Field field : struct.schema().fields()) {
            Object member = struct.get(field.name());
            if (members.get(field.index()) == type) {
                assertArrived(type, datum, member);
            } else {
                assertNull(member);
            }
        }
    }

    private static void assertItems(org.apache.avro.Schema items, List<?> sent, Object value) {
        List<?> arrived = value instanceof Map<?, ?> map ? new ArrayList<>(map.entrySet()) : (List<?>) value;
        assertEquals(sent.size(), arrived.size());
        for (int i = 0; i < sent.size(); i++) {
            if (arrived.get(i) instanceof Map.Entry<?, ?> entry) {
                GenericRecord pair = (GenericRecord) sent.get(i);
                assertArrived(items.getField("key").schema(), pair.get("key"), entry.getKey());
                assertArrived(items.getField("value").schema(), pair.get("value"), entry.getValue());
            } else {
                assertArrived(items, sent.get(i), arrived.get(i));
            }
        }
    }

    private String record(int depth) {
        String name = random.name();
        List<String> fields = new ArrayList<>();
        for (int i = random.below(4); i >= 0; i--) {
            String type =
                    switch (random.below(12)) {
                        case 0 -> "['null','" + name + "'],'default':null";
                        case 1 -> "{'type':'array','items':'" + name + "'},'default':[]";
                        case 2 -> "['long','null'],'default':5";
                        case 3 -> "'null'";
                        default -> type(depth);
                    };
            fields.add("{'name':'" + random.name() + "','type':" + type + "}");
        }
        return "{'type':'record','name':'" + name + "','fields':" + fields + "}";
    }

    private String type(int depth) {
        if (!random.oneIn(3)) {
            return member(depth);
        }
        // A union has each type once.
        Map<String, String> members = new LinkedHashMap<>();
        for (int i = random.below(3); i >= 0; i--) {
            String member = member(depth);
            members.put(parse(member).getFullName(), member);
        }
        List<String> types = new ArrayList<>(members.values());
        if (!random.oneIn(3)) {
            types.add(random.below(types.size() + 1), "'null'");
        }
        return types.toString();
    }

    private String member(int depth) {
        return switch (depth == 0 ? -1 : random.below(9)) {
            case 0 -> record(depth - 1);
            case 1 -> "{'type':'array','items':" + type(depth - 1) + "}";
            case 2 -> "{'type':'map','values':" + type(depth - 1) + "}";
            case 3 ->
                "{'type':'array','items':{'type':'record','name':'" + random.name()
                        + "','connect.internal.type':'MapEntry','fields':[{'name':'key','type':'long'},"
                        + "{'name':'value','type':" + type(depth - 1) + "}]}}";
            default -> random.oneOf(SIMPLE_TYPES).replace("NAME", random.name());
        };
    }

    /** @param depth at 0, a recursion ends */
    private Object datum(org.apache.avro.Schema avro, int depth) {
        return switch (avro.getType()) {
            case NULL -> null;
            case BOOLEAN -> random.oneIn(2);
            case INT -> integer(avro);
            case LONG -> random.whole(64);
            case FLOAT -> random.anyFloat();
            case DOUBLE -> random.anyDouble();
            case STRING -> random.text();
            case BYTES -> ByteBuffer.wrap(random.bytes(random.below(8) + (avro.getLogicalType() == null ? 0 : 1)));
            case FIXED -> new GenericData.Fixed(avro, random.bytes(avro.getFixedSize()));
            case ENUM -> new GenericData.EnumSymbol(avro, random.oneOf(avro.getEnumSymbols()));
            case UNION -> depth <= 0 && avro.isNullable() ? null : datum(random.oneOf(avro.getTypes()), depth);
            case ARRAY -> depth <= 0 ? List.of() : items(avro.getElementType(), depth - 1);
            case MAP -> {
                Map<String, Object> map = new LinkedHashMap<>();
                random.some(random::text).forEach(key -> map.put(key, datum(avro.getValueType(), depth - 1)));
                yield map;
            }
            case RECORD -> {
                GenericRecord record = new GenericData.Record(avro);
                avro.getFields().forEach(field -> record.put(field.pos(), datum(field.schema(), depth - 1)));
                yield record;
            }
        };
    }

    private List<Object> items(org.apache.avro.Schema type, int depth) {
        List<Object> items = random.some(() -> datum(type, depth));
        if (type.getType() == Type.RECORD && type.getField("key") != null) {
            // A map has each key once.
            for (int i = 0; i < items.size(); i++) {
                ((GenericRecord) items.get(i)).put("key", random.whole(60) * 4 + i);
            }
        }
        return items;
    }

    private int integer(org.apache.avro.Schema avro) {
        if ("time-millis".equals(avro.getProp("logicalType"))) {
            return random.below((int) MILLIS_PER_DAY);
        }
        String type = Objects.requireNonNullElse(avro.getProp("connect.type"), "int32");
        return (int) random.whole(Integer.parseInt(type.substring("int".length())));
    }
}
