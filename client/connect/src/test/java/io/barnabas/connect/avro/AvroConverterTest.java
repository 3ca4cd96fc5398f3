package io.barnabas.connect.avro;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.schema.serde.SchemaPrefix;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.DecoderFactory;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroConverterTest {
    private MemoryRegistry registry;

    @BeforeEach
    void setUp() throws IOException {
        registry = new MemoryRegistry();
    }

    @AfterEach
    void tearDown() {
        registry.close();
    }

    private AvroConverter converter(String... settings) {
        Map<String, String> map = new LinkedHashMap<>(Map.of("schema.registry.url", registry.url()));
        for (int i = 0; i < settings.length; i += 2) {
            map.put(settings[i], settings[i + 1]);
        }
        AvroConverter converter = new AvroConverter();
        converter.configure(map, false);
        return converter;
    }

    private void addRecordSchema(String fields) {
        registry.schemas.add(("{'type':'record','name':'R','fields':[" + fields + "]}").replace('\'', '"'));
    }

    private void assertSurvives(Schema schema, Object value) {
        byte[] data = converter().fromConnectData("t", schema, value);
        SchemaAndValue back = converter().toConnectData("t", data);

        assertEquals(schema, back.schema());
        if (value instanceof byte[] bytes) {
            assertArrayEquals(bytes, (byte[]) back.value());
        } else {
            assertEquals(value, back.value());
        }
    }

    @Test
    void shouldKeepAllSimpleTypes() {
        assertSurvives(Schema.INT8_SCHEMA, (byte) -1);
        assertSurvives(Schema.INT16_SCHEMA, (short) -1);
        assertSurvives(Schema.INT32_SCHEMA, -1);
        assertSurvives(Schema.INT64_SCHEMA, -1L);
        assertSurvives(Schema.FLOAT32_SCHEMA, 1.5f);
        assertSurvives(Schema.FLOAT64_SCHEMA, 1.5);
        assertSurvives(Schema.BOOLEAN_SCHEMA, true);
        assertSurvives(Schema.STRING_SCHEMA, "ä");
        assertSurvives(Schema.BYTES_SCHEMA, new byte[] {0, -1});
        assertSurvives(Schema.OPTIONAL_INT16_SCHEMA, (short) 3);
    }

    @Test
    void shouldKeepLogicalTypes() {
        assertSurvives(Decimal.schema(2), new BigDecimal("-12.34"));
        assertSurvives(Date.SCHEMA, new java.util.Date(86_400_000L));
        assertSurvives(Time.SCHEMA, new java.util.Date(1234));
        assertSurvives(Timestamp.builder().optional().build(), new java.util.Date(1_700_000_000_123L));
        assertEquals(
                "{\"type\":\"bytes\",\"scale\":2,\"precision\":64,\"connect.version\":1,\"connect.parameters\":{\"scale\":\"2\"},"
                        + "\"connect.name\":\"org.apache.kafka.connect.data.Decimal\",\"logicalType\":\"decimal\"}",
                sorted(registry.schemas.get(0)));
    }

    /** The order of properties has no meaning. Here it is the one in Confluent's documentation. */
    private static String sorted(String schema) {
        return schema.replace("\"logicalType\":\"decimal\",", "")
                .replace("}", ",\"logicalType\":\"decimal\"}")
                .replace("{\"scale\":\"2\",\"logicalType\":\"decimal\"}", "{\"scale\":\"2\"}");
    }

    @Test
    void shouldKeepNestedStructsWithTheirNamesDocsAndDefaults() {
        Schema inner = SchemaBuilder.struct()
                .name("n.Inner")
                .version(3)
                .optional()
                .parameter("p", "q")
                .field("a", SchemaBuilder.int32().defaultValue(5).build())
                .field(
                        "b",
                        SchemaBuilder.string()
                                .optional()
                                .defaultValue("x")
                                .doc("about b")
                                .build())
                .field("small", SchemaBuilder.int8().defaultValue((byte) 7).build())
                .field(
                        "price",
                        Decimal.builder(1).defaultValue(new BigDecimal("0.5")).build())
                .build();
        Schema outer = SchemaBuilder.struct()
                .name("n.Outer")
                .field("before", inner)
                .field("after", inner)
                .field("list", SchemaBuilder.array(inner).build())
                .field(
                        "map",
                        SchemaBuilder.map(Schema.STRING_SCHEMA, Schema.OPTIONAL_INT64_SCHEMA)
                                .optional()
                                .build())
                .field(
                        "byNumber",
                        SchemaBuilder.map(Schema.INT32_SCHEMA, Schema.STRING_SCHEMA)
                                .build())
                .field(
                        "byOther",
                        SchemaBuilder.map(Schema.INT64_SCHEMA, Schema.STRING_SCHEMA)
                                .build())
                .field(
                        "unnamed",
                        SchemaBuilder.struct().field("x", Schema.INT32_SCHEMA).build())
                .field(
                        "unnamed2",
                        SchemaBuilder.struct().field("y", Schema.INT32_SCHEMA).build())
                .build();
        Struct value = new Struct(inner)
                .put("a", 1)
                .put("b", null)
                .put("small", (byte) 1)
                .put("price", new BigDecimal("1.5"));
        Map<String, Long> map = new LinkedHashMap<>();
        map.put("k", null);

        assertSurvives(
                outer,
                new Struct(outer)
                        .put("before", null)
                        .put("after", value)
                        .put("list", List.of(value))
                        .put("map", map)
                        .put("byNumber", Map.of(1, "a"))
                        .put("byOther", Map.of(2L, "b"))
                        .put("unnamed", new Struct(outer.field("unnamed").schema()).put("x", 1))
                        .put("unnamed2", new Struct(outer.field("unnamed2").schema()).put("y", 2)));
    }

    @Test
    void shouldWriteTheSchemasOfDebeziumLikeConfluentsConverter() {
        Schema value = SchemaBuilder.struct()
                .name("s.t.Value")
                .optional()
                .field("id", SchemaBuilder.int32().defaultValue(0).build())
                .build();
        Schema envelope = SchemaBuilder.struct()
                .name("s.t.Envelope")
                .version(2)
                .field("before", value)
                .field("after", value)
                .field(
                        "snapshot",
                        SchemaBuilder.string()
                                .name("io.debezium.data.Enum")
                                .version(1)
                                .parameter("allowed", "true,last,false")
                                .optional()
                                .defaultValue("false")
                                .build())
                .build();

        converter().fromConnectData("t", envelope, new Struct(envelope).put("after", new Struct(value).put("id", 1)));

        assertEquals(
                "{\"type\":\"record\",\"name\":\"Envelope\",\"namespace\":\"s.t\",\"fields\":["
                        + "{\"name\":\"before\",\"type\":[\"null\",{\"type\":\"record\",\"name\":\"Value\",\"fields\":["
                        + "{\"name\":\"id\",\"type\":{\"type\":\"int\",\"connect.default\":0},\"default\":0}],"
                        + "\"connect.name\":\"s.t.Value\"}],\"default\":null},"
                        + "{\"name\":\"after\",\"type\":[\"null\",\"Value\"],\"default\":null},"
                        + "{\"name\":\"snapshot\",\"type\":[{\"type\":\"string\",\"connect.version\":1,"
                        + "\"connect.parameters\":{\"allowed\":\"true,last,false\"},\"connect.default\":\"false\","
                        + "\"connect.name\":\"io.debezium.data.Enum\"},\"null\"],\"default\":\"false\"}],"
                        + "\"connect.version\":2,\"connect.name\":\"s.t.Envelope\"}",
                registry.schemas.get(0));
        assertEquals(List.of("t-value"), registry.subjects);
    }

    @Test
    void shouldWriteRecordsThatAvroReads() throws IOException {
        Schema schema = SchemaBuilder.struct()
                .name("R")
                .field("a", Schema.OPTIONAL_STRING_SCHEMA)
                .field(
                        "m",
                        SchemaBuilder.map(Schema.INT32_SCHEMA, Schema.INT32_SCHEMA)
                                .build())
                .field("b", Schema.BYTES_SCHEMA)
                .build();

        byte[] data = converter()
                .fromConnectData(
                        "t",
                        schema,
                        new Struct(schema).put("a", "x").put("m", Map.of(1, 2)).put("b", ByteBuffer.wrap(new byte[] {65
                        })));

        org.apache.avro.Schema avro = new org.apache.avro.Schema.Parser().parse(registry.schemas.get(0));
        Object record = new GenericDatumReader<>(avro)
                .read(
                        null,
                        DecoderFactory.get()
                                .binaryDecoder(
                                        data, SchemaPrefix.size(data), data.length - SchemaPrefix.size(data), null));
        assertEquals("{\"a\": \"x\", \"m\": [{\"key\": 1, \"value\": 2}], \"b\": \"A\"}", record.toString());
    }

    @Test
    void shouldReadForeignUnionsEnumsAndFixed() {
        registry.schemas.add("{\"type\":\"record\",\"name\":\"R\",\"fields\":["
                + "{\"name\":\"u\",\"type\":[\"null\",\"int\",\"string\"]},"
                + "{\"name\":\"e\",\"type\":{\"type\":\"enum\",\"name\":\"E\",\"symbols\":[\"A\",\"B\"]}},"
                + "{\"name\":\"f\",\"type\":{\"type\":\"fixed\",\"name\":\"F\",\"size\":1}}]}");

        SchemaAndValue record = converter().toConnectData("t", SchemaPrefix.prepend(1, new byte[] {4, 2, 'x', 2, 9}));

        Struct struct = (Struct) record.value();
        assertEquals("x", struct.getStruct("u").getString("string"));
        assertNull(struct.getStruct("u").get("int"));
        assertEquals("B", struct.getString("e"));
        assertArrayEquals(new byte[] {9}, struct.getBytes("f"));
        byte[] again = converter().fromConnectData("t", record.schema(), struct);
        assertEquals(
                struct.getStruct("u"),
                ((Struct) converter().toConnectData("t", again).value()).getStruct("u"));
    }

    @Test
    void shouldKeepTombstonesAndInferSimpleSchemas() {
        assertNull(converter().fromConnectData("t", Schema.OPTIONAL_STRING_SCHEMA, null));
        assertEquals(SchemaAndValue.NULL, converter().toConnectData("t", null));
        assertEquals(
                "x",
                converter()
                        .toConnectData("t", converter().fromConnectData("t", null, "x"))
                        .value());
        assertThrows(DataException.class, () -> converter().fromConnectData("t", null, Map.of("a", 1)));
    }

    @Test
    void shouldExplainWhatIsWrong() {
        Schema dash = SchemaBuilder.struct()
                .name("my-server.R")
                .field("a-b", Schema.INT32_SCHEMA)
                .build();
        Struct value = new Struct(dash).put("a-b", 1);

        assertTrue(assertThrows(DataException.class, () -> converter().fromConnectData("t", dash, value))
                .getMessage()
                .contains("scrub.invalid.names=true"));
        converter("scrub.invalid.names", "true").fromConnectData("t", dash, value);
        assertTrue(registry.schemas.get(0).contains("\"connect.name\":\"my-server.R\""));
        assertThrows(
                DataException.class, () -> converter().toConnectData("t", "plain".getBytes(StandardCharsets.UTF_8)));
        assertThrows(DataException.class, () -> converter().toConnectData("t", SchemaPrefix.prepend(99, new byte[0])));
        assertThrows(DataException.class, () -> converter().toConnectData("t", SchemaPrefix.prepend(1, new byte[0])));
        assertThrows(ConfigException.class, () -> converter("schema.registry.url", ""));
        AvroConverter unreachable = converter();
        registry.close();
        assertThrows(RetriableException.class, () -> unreachable.fromConnectData("t", null, 1));
    }

    @Test
    void shouldStorePlainBytesWithoutTheirLength() {
        assertArrayEquals(
                new byte[] {0, 0, 0, 0, 1, 9}, converter().fromConnectData("t", Schema.BYTES_SCHEMA, new byte[] {9}));
        assertSurvives(Schema.BYTES_SCHEMA, new byte[0]);
        assertSurvives(Schema.BYTES_SCHEMA, new byte[200]);
        assertSurvives(Schema.OPTIONAL_BYTES_SCHEMA, new byte[] {9});
    }

    @Test
    void shouldConvertValuesToTheLatestVersion() {
        addRecordSchema("{'name':'added','type':'int','default':3},{'name':'a','type':'long'}");
        Schema schema =
                SchemaBuilder.struct().name("R").field("a", Schema.INT32_SCHEMA).build();
        AvroConverter converter = converter("auto.register.schemas", "false", "use.latest.version", "true");

        byte[] data = converter.fromConnectData("t", schema, new Struct(schema).put("a", 1));

        assertArrayEquals(new byte[] {0, 0, 0, 0, 1, 6, 2}, data);
    }

    @Test
    void shouldUseAnIncompatibleLatestVersionOnlyOnRequest() {
        addRecordSchema("{'name':'a','type':'int'}");
        Schema schema =
                SchemaBuilder.struct().field("a", Schema.OPTIONAL_INT32_SCHEMA).build();
        Struct value = new Struct(schema).put("a", 1);
        AvroConverter strict = converter("auto.register.schemas", "false", "use.latest.version", "true");
        AvroConverter lenient = converter(
                "auto.register.schemas", "false", "use.latest.version", "true", "latest.compatibility.strict", "false");

        assertThrows(DataException.class, () -> strict.fromConnectData("t", schema, value));
        assertArrayEquals(new byte[] {0, 0, 0, 0, 1, 2}, lenient.fromConnectData("t", schema, value));
        assertThrows(DataException.class, () -> lenient.fromConnectData("t", schema, new Struct(schema)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "['null','int'] | [null] | [null]",
                "{'type':'bytes','logicalType':'decimal','precision':3,'scale':1} | ['A'] | [6.5]",
                "{'type':'record','name':'I','fields':[{'name':'i','type':'int'}]} | [{'i':1}] | null",
                "['int','string'] | [1] | null",
                "'int' | true | null"
            })
    void shouldReadRecordsWithAnyDefault(String items, String avroDefault, String connectDefault) {
        String field = "{'name':'a','type':{'type':'array','items':" + items + "},'default':" + avroDefault + "}";
        addRecordSchema(field);

        SchemaAndValue record = converter().toConnectData("t", SchemaPrefix.prepend(1, new byte[] {0}));

        assertEquals(List.of(), ((Struct) record.value()).get("a"));
        assertEquals(
                connectDefault,
                String.valueOf(record.schema().field("a").schema().defaultValue()));
    }
}
