package io.barnabas.sql.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.client.SchemaRegistryException;
import io.barnabas.schema.serde.SchemaPrefix;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.apache.flink.table.data.DecimalData;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.TimestampData;
import org.junit.jupiter.api.Test;

class FormatDetectorTest {
    private static final Function<SchemaId, SchemaText> NO_REGISTRY = id -> fail("The registry is not needed");
    private static final FormatDetector DETECTOR = new FormatDetector(NO_REGISTRY, Map.of());

    private static TopicFormat detect(String... values) throws IOException {
        return DETECTOR.detect(bytes(values), id -> null);
    }

    private static List<byte[]> bytes(String... values) {
        return Arrays.stream(values)
                .map(value -> value.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void shouldJoinTheTypesOfAllRecords() throws IOException {
        // When
        TopicFormat format = detect(
                "{'a': 1, 'b': true, 'c': [1, 2.5], 'd': {'x': 'y'}, 'f': null}".replace('\'', '"'),
                "{'a': 2.5, 'b': 'no', 'c': [], 'd': {'z': 18446744073709551615}, 'e': 7}".replace('\'', '"'));

        // Then
        assertEquals(
                "ROW<`a` DECIMAL(38, 18), `b` STRING, `c` ARRAY<DECIMAL(38, 18)>, `d` ROW<`x` STRING, `z` DECIMAL(38, 0)>, "
                        + "`f` STRING, `e` BIGINT>",
                format.columns().asSummaryString());
    }

    @Test
    void shouldReadRecordsThatDifferFromTheOthers() throws IOException {
        // Given
        ValueReader reader = detect("{\"count\": 1, \"name\": \"a\"}").newReader(NO_REGISTRY);

        // When
        RowData row =
                reader.read(bytes("{\"name\": {\"first\": \"b\"}, \"new\": 1}").get(0), fields -> {});

        // Then
        assertTrue(row.isNullAt(0));
        assertEquals("{\"first\":\"b\"}", row.getString(1).toString());
        assertThrows(
                UnfitValueException.class,
                () -> reader.read(bytes("{\"count\": \"many\"}").get(0), fields -> {}));
    }

    @Test
    void shouldInferTypesThatKeepAllDigits() throws IOException {
        // When
        TopicFormat format = detect(
                "{'at':'2026-01-01T00:00:00.000001Z','n':%s}"
                        .formatted("9".repeat(39))
                        .replace('\'', '"'),
                "{'at':'2026-01-01T00:00:00Z'}".replace('\'', '"'));

        // Then
        assertEquals("ROW<`at` TIMESTAMP_LTZ(6), `n` STRING>", format.columns().asSummaryString());
    }

    @Test
    void shouldIgnoreSomeInvalidRecords() throws IOException {
        // Given
        TopicFormat format = detect("{\"a\": 1}", "{\"a\":", "{\"a\": 2}");

        // When
        IOException failure = assertThrows(IOException.class, () -> format.newReader(NO_REGISTRY)
                .read(bytes("[1]").get(0), fields -> {}));

        // Then
        assertEquals("ROW<`a` BIGINT>", format.columns().asSummaryString());
        assertEquals("it is not a JSON object", failure.getMessage());
    }

    @Test
    void shouldNotReplaceBytesThatAreNoText() throws IOException {
        // Given
        SampleTopic topic = new SampleTopic();
        byte[] latin = "Müller".getBytes(StandardCharsets.ISO_8859_1);
        topic.values.addAll(List.of(latin, SampleTopic.bytes("Meier")));

        // Then
        assertThrows(IOException.class, () -> topic.read(latin));
        topic.values.add(latin);
        assertEquals("ROW<text BYTES>", topic.columns());
        assertArrayEquals(latin, topic.write(topic.read(latin)));
    }

    @Test
    void shouldShowOtherRecordsAsText() throws IOException {
        assertEquals(
                "ROW<`text` STRING>", detect("GET /", "POST /", "{}").columns().asSummaryString());
    }

    @Test
    void shouldNotBeMisledByTheLastRecords() throws Exception {
        // Given
        SampleTopic topic = new SampleTopic();
        int id = topic.registerRecord("{'name':'a','type':'int'}");
        topic.addAvro(id, "{'a':1}");
        topic.addAvro(id, "{'a':2}");

        // When
        topic.addAvro(topic.register(SchemaType.AVRO, "'int'"), "3");
        topic.add(99, new byte[1]);
        topic.values.addAll(bytes("{}", "stray"));

        // Then
        assertEquals("ROW<a INT>", topic.columns());
    }

    @Test
    void shouldFindASchemaByItsGuid() throws Exception {
        // Given
        SampleTopic topic = new SampleTopic();
        SchemaId guid = SchemaId.of(new UUID(1, 2));
        topic.schemas.put(guid, topic.byId(SchemaId.of(topic.registerRecord("{'name':'a','type':'int'}"))));
        byte[] header = HexFormat.of().parseHex("01" + "0000000000000001" + "0000000000000002");
        byte[] value = SchemaPrefix.join(header, new byte[] {6});
        topic.values.add(value);

        // Then
        assertEquals("{'a':3}", topic.json(value));
        assertArrayEquals(new byte[] {6}, topic.write(topic.read(value)));
        assertArrayEquals(header, new RowWriter(topic.format(), row -> null, topic::byId).schemaHeader());
    }

    @Test
    void shouldNotBlameARecordForAFailureOfTheRegistry() throws Exception {
        // Given
        SampleTopic topic = new SampleTopic();
        topic.addAvro(topic.registerRecord("{'name':'a','type':'int'}"), "{'a':1}");
        byte[] newer = SchemaPrefix.prepend(2, new byte[1]);
        List<Function<SchemaId, SchemaText>> failures = List.of(
                id -> {
                    throw new SchemaRegistryException("No answer", 0, null);
                },
                id -> {
                    throw new SchemaRegistryException("Wrong password", 401, null);
                },
                id -> SchemaText.of(SchemaType.AVRO, ""));

        for (Function<SchemaId, SchemaText> failure : failures) {
            // When
            ValueReader reader = topic.format().newReader(id -> id.id() == 1 ? topic.byId(id) : failure.apply(id));

            // Then
            assertThrows(SchemaRegistryException.class, () -> reader.read(newer, fields -> {}));
            assertThrows(
                    IOException.class, () -> new FormatDetector(failure, Map.of()).detect(topic.values, id -> null));
        }
    }

    @Test
    void shouldRecognizeTheTimeOfAnEvent() throws IOException {
        assertEquals(TimeForm.SECONDS, detect("{\"ts\": 1767225600}").time());
        assertEquals(TimeForm.MILLISECONDS, detect("{\"ts\": 1767225600000}").time());
        assertEquals(
                TimeForm.NANOSECONDS, detect("{\"ts\": 1767225600000000000}").time());
        assertEquals(TimeForm.DECIMAL_SECONDS, detect("{\"ts\": 1767225600.25}").time());
        assertEquals(
                TimeForm.TIMESTAMP, detect("{\"ts\": \"2026-01-01T00:00:00Z\"}").time());
        assertEquals(
                TimeForm.TIMESTAMP, detect("{\"ts\": \"2026-01-01 00:00:00\"}").time());
    }

    @Test
    void shouldKeepAFieldThatIsNotATime() throws IOException {
        // When
        TopicFormat format = detect("{\"ts\": 1767225600}", "{\"ts\": 12}");

        // Then
        assertEquals("ROW<`ts` BIGINT>", format.columns().asSummaryString());
        assertEquals(-1, format.timeIndex());
    }

    @Test
    void shouldReadAndWriteATimeInTheFormOfTheTopic() {
        TimestampData time = TimestampData.fromEpochMillis(1_767_225_600_250L);
        for (TimeForm form : TimeForm.values()) {
            // When
            TimestampData read = TimeForm.read(form.write(time));

            // Then
            long expected = form == TimeForm.SECONDS ? 1_767_225_600_000L : time.getMillisecond();
            assertEquals(expected, read.getMillisecond(), form.name());
        }
    }

    @Test
    void shouldKeepAllDigitsOfTheTimeOfAnEvent() throws IOException {
        Map<String, Integer> digits =
                Map.of("1767225600123456", 6, "1767225600123456789", 9, "\"2026-01-01T00:00:00.123456Z\"", 6);
        for (String time : digits.keySet()) {
            // Given
            SampleTopic topic = new SampleTopic();
            String json = "{\"ts\":" + time + "}";
            topic.values.addAll(bytes(json));

            // When
            RowData value = topic.read(topic.values.get(0));
            Object field = RowData.createFieldGetter(topic.format().row().getTypeAt(0), 0)
                    .getFieldOrNull(value);
            byte[] copy = topic.write(GenericRowData.of(TimeForm.read(field)));

            // Then
            assertEquals("ROW<ts TIMESTAMP_LTZ(" + digits.get(time) + ")>", topic.columns());
            assertEquals(json, new String(copy, StandardCharsets.UTF_8));
        }
    }

    @Test
    void shouldPreferANewerVersionOfTheSameType() throws Exception {
        // Given
        SampleTopic topic = new SampleTopic();
        byte[] value = topic.addAvro(topic.registerRecord("{'name':'a','type':'int'}"), "{'a':1}");
        int version = topic.registerRecord("{'name':'a','type':'int'},{'name':'b','type':'int','default':7}");
        int noTable = topic.registerRecord("{'name':'a','type':['int','string']}");
        int otherType =
                topic.register(SchemaType.AVRO, "{'type':'record','name':'X','fields':[{'name':'x','type':'int'}]}");

        // Then
        topic.newer = SchemaId.of(version);
        assertEquals("{'a':1,'b':7}", topic.json(value));
        topic.newer = SchemaId.of(noTable);
        assertEquals("{'a':1}", topic.json(value));
        topic.newer = SchemaId.of(otherType);
        assertEquals("{'a':1}", topic.json(value));
    }

    @Test
    void shouldShowDecimalsWithoutAnExponent() throws Exception {
        // Given
        SampleTopic topic = new SampleTopic();
        String decimal = "'type':{'type':'bytes','logicalType':'decimal','precision':%d,'scale':%d}";
        int id = topic.registerRecord(
                ("{'name':'a'," + decimal + "},{'name':'b'," + decimal + "},{'name':'c'," + decimal + "}")
                        .formatted(38, 10, 50, 10, 900, 900));

        // Then
        assertEquals(
                "{'a':0.0000000000,'b':'-0.0000000001','c':'1E-900'}",
                topic.json(topic.add(id, new byte[] {2, 0, 2, -1, 2, 1})));
    }

    @Test
    void shouldLetADecimalThatIsTooLargeReachTheWriter() throws Exception {
        // Given
        SampleTopic topic = new SampleTopic();
        topic.add(
                topic.registerRecord(
                        "{'name':'a','type':{'type':'bytes','logicalType':'decimal','precision':4,'scale':2}}"),
                new byte[] {2, 0});
        TopicFormat format = topic.format().withWideDecimals();
        RowWriter writer = new RowWriter(format, row -> SampleTopic.external(format, row), topic::byId);
        RowData row = GenericRowData.of(DecimalData.fromBigDecimal(new BigDecimal("100.00"), 38, 2));

        // Then
        assertEquals("ROW<`a` DECIMAL(38, 2)>", format.columns().asSummaryString());
        assertThrows(IllegalArgumentException.class, () -> writer.write(row));
    }
}
