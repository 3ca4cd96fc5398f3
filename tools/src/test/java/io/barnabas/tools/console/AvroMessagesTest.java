package io.barnabas.tools.console;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.barnabas.clients.consumer.ConsumerRecord;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.clients.serialization.SerializationException;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.TimestampType;
import io.barnabas.tools.KeyValues;
import io.barnabas.tools.ToolException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AvroMessagesTest {
    private static final String FORMATTER = "io.confluent.kafka.formatter.AvroMessageFormatter";
    private static final UUID GUID = new UUID(1, 2);

    private final List<String> requests = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    /** The errors with which the next requests are answered. */
    private final Queue<Integer> errors = new ConcurrentLinkedQueue<>();

    private List<Header> headers = List.of();
    private HttpServer registry;

    /** A registry with one schema. */
    @BeforeEach
    void setUp() throws IOException {
        registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext("/", exchange -> {
            requests.add(exchange.getRequestURI().toString());
            Integer error = errors.poll();
            byte[] answer = (error == null
                            ? "{\"id\":7,\"guid\":\"" + GUID + "\",\"schema\":\"\\\"string\\\"\"}"
                            : "{\"error_code\":" + error + ",\"message\":\"Failed.\"}")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(error == null ? 200 : error / 100, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        registry.start();
    }

    @AfterEach
    void tearDown() {
        registry.stop(0);
    }

    private Map<String, String> settings(String... pairs) {
        Map<String, String> settings = new LinkedHashMap<>(Map.of(
                "schema.registry.url",
                "http://127.0.0.1:" + registry.getAddress().getPort()));
        settings.putAll(KeyValues.parse(List.of(pairs)));
        return settings;
    }

    private MessageReader reader(String input, String... pairs) throws IOException {
        Map<String, String> settings = settings(pairs);
        return new AvroMessageReader(
                "t",
                new LineMessageReader(
                        "t", settings, new ByteArrayInputStream(input.getBytes(StandardCharsets.ISO_8859_1)), null),
                settings,
                notices::add);
    }

    private String formatted(byte[] key, byte[] value, String... pairs) throws IOException {
        output.reset();
        MessageFormatters.named(FORMATTER, settings(pairs), notices::add)
                .write(
                        new ConsumerRecord<>("t", 0, 0, 0, TimestampType.CREATE_TIME, 0, 0, key, value, headers, 0, 0),
                        output);
        return output.toString(StandardCharsets.UTF_8);
    }

    @Test
    void shouldEncodeLinesWithTheirSchemas() throws IOException {
        MessageReader reader = reader(
                "k\t\"a\"\nk\tNULL\n",
                "parse.key=true",
                "key.serializer=org.apache.kafka.common.serialization.StringSerializer",
                "value.schema=\"string\"",
                "null.marker=NULL");

        ProducerRecord<byte[], byte[]> record = reader.read();

        assertArrayEquals(new byte[] {'k'}, record.key());
        assertArrayEquals(new byte[] {0, 0, 0, 0, 7, 2, 'a'}, record.value());
        assertNull(reader.read().value());
        assertNull(reader.read());
        assertEquals(List.of("/subjects/t-value/versions"), requests);
    }

    @Test
    void shouldUseARegisteredSchema() throws IOException {
        assertArrayEquals(
                new byte[] {0, 0, 0, 0, 7, 2, 'a'},
                reader("\"a\"", "value.schema.id=7").read().value());
        assertEquals(List.of("/schemas/ids/7?subject=t-value"), requests);
    }

    @Test
    void shouldNameTheLineWithAMistake() throws IOException {
        MessageReader reader = reader("\"a\"\n5\n", "value.schema=\"string\"");
        reader.read();

        assertEquals(
                "The value in line 2 does not fit its schema. Expected a string, but found 5",
                assertThrows(ToolException.class, reader::read).getMessage());
        assertTrue(assertThrows(ToolException.class, () -> reader(""))
                .getMessage()
                .startsWith("The schema is missing. Set one of --property value.schema="));
        assertThrows(ToolException.class, () -> reader("", "value.schema={}"));
        assertThrows(ToolException.class, () -> reader("", "value.schema.file=/nowhere"));
    }

    @Test
    void shouldShowRecordsLikeConfluentsFormatter() throws IOException {
        byte[] data = {0, 0, 0, 0, 7, 2, 'a'};

        assertEquals("\"a\"\n", formatted(null, data));
        assertEquals("\"a\"\t7\t\"a\"\t7\n", formatted(data, data, "print.key=true", "print.schema.ids=true"));
        assertEquals("null\tnull\n", formatted(null, null, "print.key=true"));
        assertEquals(
                "k|\"a\"\n",
                formatted(
                        new byte[] {'k'},
                        data,
                        "print.key=true",
                        "key.separator=|",
                        "key.deserializer=org.apache.kafka.common.serialization.StringDeserializer"));
        assertTrue(assertThrows(SerializationException.class, () -> formatted(null, new byte[] {'k'}))
                .getMessage()
                .contains("set --property key.deserializer="));
    }

    @Test
    void shouldWriteAndReadGuidsInHeaders() throws IOException {
        // Given
        String inHeader = ".schema.id.serializer=io.confluent.kafka.serializers.schema.id.HeaderSchemaIdSerializer";

        // When
        ProducerRecord<byte[], byte[]> record = reader(
                        "__value_schema_id:old\t\"k\"\t\"a\"",
                        "parse.headers=true",
                        "parse.key=true",
                        "key.schema.id=7",
                        "value.schema=\"string\"",
                        "key" + inHeader,
                        "value" + inHeader)
                .read();

        // Then
        headers = record.headers();
        assertEquals(
                List.of("__key_schema_id", "__value_schema_id"),
                headers.stream().map(Header::key).toList());
        assertArrayEquals(new byte[] {2, 'a'}, record.value());
        assertEquals(
                "\"k\"\t" + GUID + "\t\"a\"\t" + GUID + "\n",
                formatted(record.key(), record.value(), "print.key=true", "print.schema.ids=true"));
    }

    @Test
    void shouldWaitForTheRegistry() throws IOException {
        errors.add(50_003);
        byte[] value = reader("\"a\"", "value.schema=\"string\"").read().value();
        errors.add(50_003);

        assertEquals("\"a\"\n", formatted(null, value));
        assertEquals(
                2,
                notices.stream()
                        .filter("Failed. Retrying for up to 120 s."::equals)
                        .count());
    }

    @Test
    void shouldBlameTheRecordOnlyIfItsSchemaIsUnknown() {
        byte[] data = {0, 0, 0, 0, 7, 2, 'a'};
        errors.addAll(List.of(40_403, 40_403, 40_301, 50_003));

        assertThrows(SerializationException.class, () -> formatted(null, data));
        assertThrows(FormatterUnavailableException.class, () -> formatted(null, data));
        assertThrows(FormatterUnavailableException.class, () -> formatted(null, data, "schema.registry.wait.ms=0"));
    }

    @Test
    void shouldRefuseJsonThatIsNotUtf8() throws IOException {
        MessageReader reader = reader("\"M\u00fcller\"", "value.schema=\"string\"");

        assertEquals(
                "Line 1 is not valid UTF-8, as JSON must be. Save the input as UTF-8.",
                assertThrows(ToolException.class, reader::read).getMessage());
    }

    @Test
    void shouldWritePlainBytesWithoutTheirLength() throws IOException {
        assertArrayEquals(
                new byte[] {0, 0, 0, 0, 7, 'a'},
                reader("\"a\"", "value.schema=\"bytes\"").read().value());
    }

    @Test
    void shouldOnlyLookUpTheSchemaIfRegistrationIsOff() throws IOException {
        reader("\"a\"", "value.schema=\"string\"", "auto.register.schemas=false")
                .read();

        assertEquals(List.of("/subjects/t-value"), requests);
    }

    @Test
    void shouldAskForTheLatestVersionOnce() throws IOException {
        MessageReader reader =
                reader("\"a\"\n\"b\"", "value.schema=\"string\"", "auto.register=false", "use.latest.version=true");
        reader.read();

        assertArrayEquals(new byte[] {0, 0, 0, 0, 7, 2, 'b'}, reader.read().value());
        assertEquals(List.of("/subjects/t-value/versions/latest"), requests);
    }

    @Test
    void shouldLookUpIdsWithTheSubjectsOfTheTopic() throws IOException {
        byte[] data = {0, 0, 0, 0, 7, 2, 'a'};

        formatted(data, data, "print.key=true");
        formatted(null, data, "value.subject.name.strategy=RecordNameStrategy");

        assertEquals(
                List.of("/schemas/ids/7?subject=t-key", "/schemas/ids/7?subject=t-value", "/schemas/ids/7"), requests);
    }
}
