package io.barnabas.connect.avro;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.schema.SchemaType;
import io.barnabas.schema.serde.SchemaPrefix;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.DecoderFactory;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class AvroConverterTest {
    private MemoryRegistry registry;

    @BeforeEach
    void setUp() throws IOException {
        registry = new MemoryRegistry(SchemaType.AVRO);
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
        SchemaAndValue back = converter("ignore.default.for.nullables", "false").toConnectData("t", data);

        assertEquals(schema, back.schema());
        assertEquals(value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value, back.value());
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
                registry.schemas.get(0));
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
        Struct back = (Struct) converter().toConnectData("t", again).value();
        assertEquals(struct.toString(), back.toString());
    }

    @Test
    void shouldKeepANamespaceWithAHyphen() {
        Schema schema =
                SchemaBuilder.struct().name("my-server.public.orders.Value").build();

        assertSurvives(schema, new Struct(schema));
    }

    @Test
    void shouldKeepTombstones() {
        assertNull(converter().fromConnectData("t", Schema.OPTIONAL_STRING_SCHEMA, null));
        assertEquals(SchemaAndValue.NULL, converter().toConnectData("t", null));
    }

    @Test
    void shouldKeepValuesWithoutASchema() {
        assertArrayEquals(
                new byte[] {0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 2, 2, 'x', 0, 0},
                converter().fromConnectData("t", null, "x"));
        assertSurvives(null, "x");
        assertSurvives(null, Map.of("a", Arrays.asList(1, 2L, null, Map.of(true, 1.5))));
        assertThrows(DataException.class, () -> converter().fromConnectData("t", null, BigDecimal.ONE));
    }

    @Test
    void shouldReadAndWriteRecursiveRecords() {
        addRecordSchema("{'name':'i','type':'int'},{'name':'next','type':['null','R']}");
        byte[] list = {2, 2, 4, 2, 6, 0};

        SchemaAndValue record = converter().toConnectData("t", SchemaPrefix.prepend(1, list));

        assertEquals(
                "Struct{i=1,next=Struct{i=2,next=Struct{i=3}}}", record.value().toString());
        assertArrayEquals(
                SchemaPrefix.prepend(2, list), converter().fromConnectData("t", record.schema(), record.value()));
    }

    @Test
    void shouldWriteEnumsAndFixedDecimalsAsTheyWereRead() {
        addRecordSchema("{'name':'e','type':{'type':'enum','name':'E','symbols':['A','B']}},"
                + "{'name':'f','type':{'type':'fixed','name':'F','size':2,'logicalType':'decimal','precision':3}},"
                + "{'name':'g','type':{'type':'fixed','name':'G','size':1,'logicalType':'decimal','precision':2}}");
        byte[] encoded = {2, -1, -2, 7};
        AvroConverter converter = converter("enhanced.avro.schema.support", "true");

        SchemaAndValue record = converter.toConnectData("t", SchemaPrefix.prepend(1, encoded));
        byte[] again = converter.fromConnectData("t", record.schema(), record.value());

        assertArrayEquals(SchemaPrefix.prepend(2, encoded), again);
        assertEquals(
                "Struct{e=B,f=-2,g=7}",
                converter.toConnectData("t", again).value().toString());
    }

    @Test
    void shouldReplaceANullWithTheDefaultOnlyOnRequest() {
        Schema schema = SchemaBuilder.struct()
                .field("a", SchemaBuilder.int32().optional().defaultValue(1).build())
                .build();

        AvroConverter replacing = converter("ignore.default.for.nullables", "false");

        byte[] kept = converter().fromConnectData("t", schema, new Struct(schema));

        assertNull(((Struct) converter().toConnectData("t", kept).value()).get("a"));
        assertArrayEquals(new byte[] {0, 0, 0, 0, 1, 0, 2}, replacing.fromConnectData("t", schema, new Struct(schema)));
    }

    @Test
    void shouldNotWriteAValueThatItWouldHaveToChange() {
        Schema union = SchemaBuilder.struct()
                .name(Properties.UNION)
                .field("int", Schema.OPTIONAL_INT32_SCHEMA)
                .field("string", Schema.OPTIONAL_STRING_SCHEMA)
                .build();
        Struct both = new Struct(union).put("int", 1).put("string", "x");

        assertThrows(DataException.class, () -> converter().fromConnectData("t", union, both));
        assertThrows(DataException.class, () -> converter().fromConnectData("t", Schema.STRING_SCHEMA, "\ud83d"));
        assertThrows(DataException.class, () -> converter().fromConnectData("t", Schema.INT32_SCHEMA, 1L << 32));
    }

    @Test
    void shouldGiveSchemasTheirVersionInTheRegistry() {
        addRecordSchema("");
        registry.version = 7;

        assertEquals(
                7,
                converter()
                        .toConnectData("t", SchemaPrefix.prepend(1, new byte[0]))
                        .schema()
                        .version());
    }

    @Test
    void shouldWriteAndReadTheGuidInAHeader() {
        Headers headers = new RecordHeaders();
        AvroConverter writer = converter(
                "value.schema.id.serializer", "io.confluent.kafka.serializers.schema.id.HeaderSchemaIdSerializer");

        byte[] data = writer.fromConnectData("t", headers, Schema.INT32_SCHEMA, 1);

        assertArrayEquals(new byte[] {2}, data);
        assertEquals(1, converter().toConnectData("t", headers, data).value());
    }

    @Test
    void shouldReadAnIdInAHeaderAndRemoveItFromANewRecord() {
        registry.schemas.add("\"int\"");
        Headers headers = new RecordHeaders().add(SchemaPrefix.VALUE_HEADER, SchemaPrefix.prepend(1, new byte[0]));

        assertEquals(1, converter().toConnectData("t", headers, new byte[] {2}).value());
        byte[] data = converter().fromConnectData("t", headers, Schema.STRING_SCHEMA, "x");
        assertEquals("x", converter().toConnectData("t", headers, data).value());
    }

    @Test
    void shouldWaitForARegistryThatIsAway() {
        registry.failures.addAll(List.of(503, 500));
        byte[] data = converter().fromConnectData("t", Schema.INT32_SCHEMA, 1);
        registry.failures.addAll(List.of(503, 500));

        assertEquals(1, converter().toConnectData("t", data).value());
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403, 404, 503})
    void shouldFailTheTaskIfTheRegistryCannotBeUsed(int status) {
        AvroConverter converter = converter("schema.registry.wait.ms", "0");
        registry.failures.addAll(List.of(status, status));

        // Connect can skip a record after any exception.
        assertThrows(Error.class, () -> converter.fromConnectData("t", Schema.INT32_SCHEMA, 1));
        assertThrows(Error.class, () -> converter.toConnectData("t", SchemaPrefix.prepend(1, new byte[] {2})));
    }

    @Test
    void shouldBlameTheRecordForAnIncompatibleSchema() {
        registry.failures.add(409);

        assertThrows(DataException.class, () -> converter().fromConnectData("t", Schema.INT32_SCHEMA, 1));
    }

    @ParameterizedTest
    @CsvSource({
        "rule.executors._default_.param.secret, key",
        "generalized.sum.type.support, true",
        "context.name.strategy, com.example.Contexts",
        "scrub.invalid.names, yes"
    })
    void shouldRefuseSettingsThatDoNotWork(String name, String value) {
        assertTrue(assertThrows(ConfigException.class, () -> converter(name, value))
                .getMessage()
                .contains(name));
    }

    @Test
    void shouldReadRecordsInTheLatestVersionOnRequest() {
        addRecordSchema("{'name':'a','type':'int'}");
        addRecordSchema("{'name':'added','type':'int','default':3},{'name':'a','type':'long'}");

        SchemaAndValue record =
                converter("use.latest.version", "true").toConnectData("t", SchemaPrefix.prepend(1, new byte[] {2}));

        assertEquals("Struct{added=3,a=1}", record.value().toString());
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
        AvroConverter unreachable = converter("schema.registry.wait.ms", "0");
        registry.close();
        assertThrows(Error.class, () -> unreachable.fromConnectData("t", null, 1));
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
    void shouldFailTheTaskIfTheRegistryRefusesAChangedUnit() {
        registry.reason = " a: the type is a decimal with the scale 4 (MEANING_CHANGED)";
        registry.failures.add(409);

        String message = assertThrows(Error.class, () -> converter().fromConnectData("t", Schema.INT32_SCHEMA, 1))
                .getMessage();

        assertTrue(message.contains("use.latest.version=true") && message.contains("the scale 4"), message);
    }

    @Test
    void shouldWriteAndReadInTheUnitsOfTheLatestVersion() {
        // Given
        Schema schema = SchemaBuilder.struct()
                .name("R")
                .field("price", Decimal.schema(2))
                .field("at", Timestamp.SCHEMA)
                .build();
        Struct value = new Struct(schema)
                .put("price", new BigDecimal("12.50"))
                .put("at", Timestamp.toLogical(Timestamp.SCHEMA, 1_767_225_600_000L));
        byte[] old = converter().fromConnectData("t", schema, value);
        addRecordSchema("{'name':'price','type':{'type':'bytes','logicalType':'decimal','precision':9,'scale':4}},"
                + "{'name':'at','type':{'type':'long','logicalType':'timestamp-micros'}}");
        AvroConverter latest = converter("auto.register.schemas", "false", "use.latest.version", "true");

        // When
        byte[] written = latest.fromConnectData("t", schema, value);

        // Then
        String expected = "Struct{price=12.5000,at=1767225600000000}";
        assertEquals(expected, converter().toConnectData("t", written).value().toString());
        assertEquals(expected, latest.toConnectData("t", old).value().toString());
    }

    @Test
    void shouldFailTheTaskIfTheLatestVersionHasAnotherQuantity() {
        addRecordSchema("{'name':'price','type':'string'}");
        Schema schema = SchemaBuilder.struct()
                .name("R")
                .field("price", Decimal.schema(0))
                .build();
        AvroConverter latest = converter("auto.register.schemas", "false", "use.latest.version", "true");

        assertThrows(
                Error.class,
                () -> latest.fromConnectData("t", schema, new Struct(schema).put("price", BigDecimal.ONE)));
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
                "{'type':'record','name':'I','fields':[{'name':'i','type':'int'}]} | [{'i':1}] | [Struct{i=1}]",
                "['int','string'] | [1] | [Struct{int=1}]",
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

    private Object readField(String type, byte[] encoded, String... settings) {
        addRecordSchema("{'name':'a','type':" + type + "}");
        return ((Struct) converter(settings)
                        .toConnectData("t", SchemaPrefix.prepend(1, encoded))
                        .value())
                .get("a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"'precision':'6','scale':'2'", "'scale':2.5", "'scale':2,'connect.parameters':{'scale':'3'}"})
    void shouldRefuseADecimalWithoutAClearScale(String properties) {
        String type = "{'type':'bytes','logicalType':'decimal'," + properties + "}";

        DataException refused = assertThrows(DataException.class, () -> readField(type, new byte[] {2, 100}));

        assertTrue(refused.getMessage().contains("must be a whole number without quotes"), refused::getMessage);
    }

    @Test
    void shouldFindTheScaleAmongTheParametersOfConnect() {
        String type =
                "{'type':'bytes','connect.name':'" + Decimal.LOGICAL_NAME + "','connect.parameters':{'scale':'2'}}";

        assertEquals(new BigDecimal("1.00"), readField(type, new byte[] {2, 100}, "connect.meta.data", "false"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'bytes','logicalType':'decimal','scale':4,'connect.default':'AA=='",
                "'bytes','logicalType':'decimal','scale':4,'connect.default':'AYag'",
                "'bytes','logicalType':'decimal','scale':4,'connect.default':'0.00'",
                "'int','connect.type':'int8','connect.default':300",
                "'long','connect.default':1.5"
            })
    void shouldNotReplaceANullWithADefaultThatNobodyMeant(String type) {
        assertNull(
                readField("['null',{'type':" + type + "}]", new byte[] {0}, "ignore.default.for.nullables", "false"));
    }

    @Test
    void shouldRefuseANumberThatIsTooLargeForItsType() {
        byte[] number300 = {(byte) 0xd8, 4};

        assertThrows(DataException.class, () -> readField("{'type':'int','connect.type':'int8'}", number300));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'string' | 02ff | in the field a: A string is not in UTF-8",
                "{'type':'map','values':'int'} | 040002000400 | in the field a: A map has a key twice",
                "{'type':'int','logicalType':'time-millis'} | 01 | in the field a: Time values"
            })
    void shouldNameTheFieldThatConnectCannotHold(String type, String hex, String expected) {
        DataException refused = assertThrows(
                DataException.class, () -> readField(type, HexFormat.of().parseHex(hex)));

        assertTrue(refused.getMessage().contains(expected), refused::getMessage);
    }

    @Test
    void shouldBlameTheKeyIfItHasNoSchema() {
        AvroConverter keys = new AvroConverter();
        keys.configure(Map.of("schema.registry.url", registry.url()), true);

        DataException refused = assertThrows(DataException.class, () -> keys.toConnectData("t", new byte[] {'k'}));

        assertEquals(
                "The key of a record of topic t was not written with a schema of the registry. Set key.converter to the"
                        + " converter that fits its format, such as org.apache.kafka.connect.storage.StringConverter for text",
                refused.getMessage());
    }
}
