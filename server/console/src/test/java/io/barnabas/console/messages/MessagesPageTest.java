package io.barnabas.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.Time;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.search.Message;
import io.barnabas.common.search.MessageDecoder;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessagesPageTest {
    private static final String SCRIPT = "<script>alert(1)</script>";

    private final User reader = FakeUser.without("alice", Set.of("READ TOPIC secrets", "READ TOPIC "));
    private final FakeCluster cluster =
            new FakeCluster(1).topic("orders", List.of(1)).topic("secrets", List.of(1));
    private final FakeLogs logs = new FakeLogs(cluster);
    private MessagesPage page = page(SchemaDecoder.NONE);

    private MessagesPage page(SchemaDecoder schemas) {
        return new MessagesPage(
                new MessageSearch(cluster.brokers, cluster.metadata::image, cluster.offsets, Time.SYSTEM),
                schemas,
                cluster.offsets,
                cluster.metadata::image,
                1,
                new Templates());
    }

    private void append(long offset, long timestamp, String key, String value, Header... headers) {
        logs.append(
                "orders",
                0,
                MemoryRecords.withRecords(
                        Compression.NONE,
                        List.of(new Record(
                                offset,
                                timestamp,
                                ByteBuffer.wrap(key.getBytes(UTF_8)),
                                value == null ? null : ByteBuffer.wrap(value.getBytes(UTF_8)),
                                headers))));
    }

    private String html(String... parameters) {
        return Html.of(page.show(Html.request(parameters), reader));
    }

    @Test
    void shouldEscapeEverythingThatComesFromProducersAndAddresses() {
        append(0, 1, SCRIPT, SCRIPT + "\n" + SCRIPT, new Header(SCRIPT, SCRIPT.getBytes(UTF_8)));
        for (String parameter : List.of(
                "key", "text", "time", "offset", "partition", "before", "after", "filter", "columns", "keyFormat")) {
            String html = html("topic", "orders", parameter, SCRIPT + "\"'");
            assertFalse(html.contains("<script>alert"), parameter);
            assertFalse(html.contains("\"'\""), parameter);
        }
        String html = html("topic", "orders");
        assertFalse(html.contains("<script>alert"));
        assertEquals(11, html.split("&lt;script", -1).length - 1, html);
    }

    @ParameterizedTest
    @CsvSource({
        "offset, 1, b c, a",
        "time, 1970-01-01T00:00:02, b c, a",
        "key, kb, b, a",
        "text, c, c, a",
        "partition, 0, a b c, none",
    })
    void shouldShowTheMessagesThatTheFormAsksFor(String field, String value, String shown, String hidden) {
        append(0, 1_000, "ka", "value-a");
        append(1, 2_000, "kb", "value-b");
        append(2, 3_000, "kc", "value-c");
        String html = html("topic", "orders", field, value);
        for (String letter : shown.split(" ")) {
            assertTrue(html.contains("value-" + letter), html);
        }
        assertFalse(html.contains("value-" + hidden), html);
    }

    @ParameterizedTest
    @CsvSource({"0, 02, b c", "2, 02, c", "1, 03, c"})
    void shouldApplyBothAnOffsetAndATime(String offset, String second, String shown) {
        append(0, 1_000, "k", "value-a");
        append(1, 2_000, "k", "value-b");
        append(2, 3_000, "k", "value-c");

        String html = html("topic", "orders", "offset", offset, "time", "1970-01-01T00:00:" + second);

        for (String letter : List.of("a", "b", "c")) {
            assertEquals(shown.contains(letter), html.contains("value-" + letter), letter);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "4, '', was deleted. The partition now begins at offset 5",
        "6, '', was deleted by compaction",
        "8, '', does not exist",
        "7, 99, another one has its offset now",
    })
    void shouldShowNoOtherMessageForALinkToADeletedOne(String offset, String written, String reason) {
        append(5, 1, "k", "value-a");
        append(7, 2, "k", "value-b");

        String html = html("topic", "orders", "partition", "0", "offset", offset, "written", written, "single", "true");

        assertTrue(html.contains(reason) && !html.contains("value-"), html);
    }

    @Test
    void shouldMarkTombstones() {
        append(0, 1, "k", null);
        assertTrue(html("topic", "orders").contains("tombstone"));
    }

    @ParameterizedTest
    @CsvSource({
        "partition, 1, There is no partition 1",
        "offset, -1, There is no offset -1",
        "time, tomorrow, The time tomorrow is not like",
        "before, x, damaged",
    })
    void shouldExplainInvalidFields(String field, String value, String expected) {
        String html = html("topic", "orders", field, value);
        assertTrue(html.contains(expected), html);
    }

    @Test
    void shouldContinueWithOlderMessages() {
        for (int i = 0; i < 60; i++) {
            append(i, i, "k", "value-" + i + "-");
        }
        assertFalse(html("topic", "orders").contains("value-9-"));
        assertTrue(html("topic", "orders").contains("before=0-10"));
        assertTrue(html("topic", "orders", "before", "0-10").contains("value-9-"));
    }

    @Test
    void shouldShowTopicsOnlyToThoseWhoMayReadThem() {
        assertEquals(404, page.show(Html.request("topic", "secrets"), reader).status());
        assertEquals(404, page.show(Html.request(), reader).status());
    }

    @Test
    void shouldCutHeadersButSearchAllOfThem() {
        // Given
        Header[] headers = new Header[10_000];
        Arrays.fill(headers, new Header("", null));
        headers[0] = new Header("n".repeat(100_000), null);
        headers[headers.length - 1] = new Header("last", null);
        append(0, 1, "k", "v", headers);

        // When
        String html = html("topic", "orders", "text", "last");

        // Then
        assertTrue(html.length() < 100_000, html.length() + " characters");
        assertTrue(html.contains("Cut after 100 of 10,000 headers"), html);
    }

    @Test
    void shouldKeepOnlyAFewLargeHeaders() {
        Header[] headers = new Header[20];
        Arrays.fill(headers, new Header("h", new byte[5_000]));
        append(0, 1, "k", "v", headers);
        assertTrue(html("topic", "orders").contains("Cut after 2 of 20 headers"));
    }

    @Test
    void shouldLimitTheTextOfAllMessagesTogether() {
        // Given JSON that grows ninefold when it is formatted
        String json = "[".repeat(8) + "1,".repeat(4_000) + "1" + "]".repeat(8);
        for (int i = 0; i < 50; i++) {
            append(i, i, json, json);
        }

        // When
        String html = html("topic", "orders");

        // Then
        assertTrue(html.length() < PageFields.MAX_CHARS + 200_000, html.length() + " characters");
        assertTrue(html.contains("The page was cut") && html.contains("(cut)") && html.contains("</html>"));
    }

    @Test
    void shouldDecodeWithTheSchemaInTheLastHeader() {
        // Given
        String guid = "01" + "00".repeat(15) + "02";
        List<String> decoded = new ArrayList<>();
        page = page(new SchemaDecoder(
                (subject, bytes) -> {
                    decoded.add(subject + " " + HexFormat.of().formatHex(bytes));
                    return "{}";
                },
                Time.SYSTEM));
        append(
                0,
                0,
                "",
                "v",
                new Header("__value_schema_id", new byte[] {0, 0, 0, 0, 9}),
                new Header("__value_schema_id", HexFormat.of().parseHex(guid + "0202")),
                new Header("__key_schema_id", new byte[] {0, 0, 0, 0, 7}));

        // When
        String html = html("topic", "orders");

        // Then
        assertEquals(List.of("orders-key 0000000007", "orders-value " + guid + "020276"), decoded);
        assertTrue(html.contains("schema 00000000-0000-0000-0000-000000000002"), html);
    }

    @Test
    void shouldFindMessagesAndSaySoWhileTheRegistryIsAway() {
        // Given
        page = page(new SchemaDecoder(
                (subject, bytes) -> {
                    throw new UncheckedIOException("the schema registry does not answer", new IOException());
                },
                Time.SYSTEM));
        append(0, 0, "k", "\0\0\0\0\7\6pen");

        // When
        String html = html("topic", "orders", "text", "pen");

        // Then
        assertTrue(html.contains("schema 7: the schema registry does not answer"), html);
        assertTrue(html.contains("1 result."), html);
        assertTrue(html("topic", "orders", "key", "k").contains("compares the key with the stored bytes"));
    }

    @Test
    void shouldStopDecodingWhenItsTimeIsOver() {
        ManualTime time = new ManualTime();
        PageFields fields = new PageFields(MessageDecoder.plain(), 100, new Budget(time));
        time.pass(1, TimeUnit.MINUTES);
        assertEquals(
                "cut",
                fields.text(fields.decoder().key(Message.Field.of(new byte[9]), new byte[0]))
                        .note());
    }

    @Test
    void shouldRefuseToSearchForAVeryLongText() {
        assertTrue(html("topic", "orders", "text", "a".repeat(501)).contains("at most 500 bytes"));
    }
}
