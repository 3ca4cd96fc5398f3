package io.barnabas.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests formats, columns and decoded downloads through the page. */
@Tag("slow")
class DecodedMessagesTest {
    /** The fake registry decodes what follows this prefix. */
    private static final String SCHEMA = "\0\0\0\0\7";

    private static final String LONG_42 = "\0\0\0\0\0\0\0*";

    private final FakeCluster cluster = new FakeCluster(1).topic("orders", List.of(1));
    private final FakeLogs logs = new FakeLogs(cluster);
    private final ManualTime time = new ManualTime();
    private final MessagesPage page = new MessagesPage(
            new MessageSearch(cluster.brokers, cluster.metadata::image, cluster.offsets, time),
            new SchemaDecoder(this::decode, time),
            cluster.offsets,
            cluster.metadata::image,
            1,
            new Templates());
    private boolean isRegistryDown;
    private long offset;

    private String decode(String subject, byte[] bytes) {
        if (isRegistryDown) {
            throw new UncheckedIOException("refused", new IOException());
        }
        return new String(bytes, UTF_8).substring(SCHEMA.length());
    }

    private void append(String key, String value, Header... headers) {
        Record record = new Record(offset++, 0, UTF_8.encode(key), value == null ? null : UTF_8.encode(value), headers);
        logs.append("orders", 0, MemoryRecords.withRecords(Compression.NONE, List.of(record)));
    }

    private String get(String... parameters) {
        String[] all = Stream.concat(Stream.of("topic", "orders"), Stream.of(parameters))
                .toArray(String[]::new);
        Response response = page.show(Html.request(all), FakeUser.without("alice", Set.of()));
        String text = Html.of(response);
        response.body().close();
        return text;
    }

    private static List<String> all(String regex, String html) {
        return Pattern.compile(regex)
                .matcher(html)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @Test
    void shouldShowAndFindLongs() {
        append(LONG_42, LONG_42);
        append("42", "42");

        assertHas("(perhaps a Long)", get());
        assertHas("2 B, the wrong size for Long", get("valueFormat", "int64"));
        assertEquals(List.of("0"), all("single=true\">(\\d)", get("keyFormat", "int64", "key", "42")));
        assertEquals(List.of("0"), all("single=true\">(\\d)", get("valueFormat", "int64", "filter", "value > 41")));
        assertHas("does not fit the format Long", get("keyFormat", "int64", "key", "x"));
    }

    @Test
    void shouldFindAColumnWhosePlainNameIsInBrackets() {
        append("k", "v", new Header("source", new byte[] {'t'}));

        assertEquals(List.of("t"), all("<td class=\"field\"[^>]*>(.*)</td>", get("columns", "headers[\"source\"]")));
    }

    @Test
    void shouldFindAKeyWithASchema() {
        append(SCHEMA + "{\"id\":1}", "first");
        append(SCHEMA + "\"bob\"", "second");

        assertHas("1 result.", get("keyFormat", "registry", "key", "{ \"id\": 1 }"));
        assertHas("1 result.", get("keyFormat", "registry", "key", "bob"));
    }

    @ParameterizedTest
    @CsvSource({"offset, 0", "tail, 0", "text, v", "single, true"})
    void shouldKeepFormatsAndColumnsInAllLinks(String name, String value) {
        for (int i = 0; i < 60; i++) {
            append("k", "v");
        }

        List<String> links = all(
                "\"(/messages\\?[^\"]*)",
                get("keyFormat", "hex", "valueFormat", "text", "columns", "key.a", name, value)
                        .replaceAll("(?s)<nav class=\"choices chips.*?</nav>", ""));

        assertFalse(links.isEmpty());
        links.forEach(link -> assertHas("keyFormat=hex&amp;valueFormat=text&amp;columns=key.a", link));
    }

    @Test
    void shouldShowEachActiveOptionAsAChipThatRemovesOnlyIt() {
        String html = get("text", "a", "partition", "0", "keyFormat", "hex", "columns", "key.a,key.b", "tail", "0");

        assertEquals(
                List.of("Partition 0", "Keys as Hex", "Column key.a", "Column key.b"),
                all("Remove </span><span[^>]*>([^<]*)", html));
        assertEquals(
                List.of(
                        "text=a&keyFormat=hex&columns=key.a%2Ckey.b&tail=0",
                        "partition=0&text=a&columns=key.a%2Ckey.b&tail=0",
                        "partition=0&text=a&keyFormat=hex&columns=key.b&tail=0",
                        "partition=0&text=a&keyFormat=hex&columns=key.a&tail=0"),
                all("topic=orders&([^\"]*)\" title=\"Remove", html.replace("&amp;", "&")));
    }

    @Test
    void shouldReadHeadersAsNumbersAndAsText() {
        append(
                "k",
                "v",
                new Header("offset", LONG_42.getBytes(UTF_8)),
                new Header("code", "!!".getBytes(UTF_8)),
                new Header("trace", "\7Exception".getBytes(UTF_8)));

        String text = get().replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ");

        assertHas("offset 42 (as a number)", text);
        assertHas("code !! !! As a number 8481 trace", text);
        assertHas("As text \uFFFDException", text);
    }

    @Test
    void shouldOfferFieldsAndShowThemWithAllDigits() {
        append(
                "{\"id\":7}",
                SCHEMA + "{\"a\":{\"b\":12345678901234567890.10}, \"l\":[1, 2e3], \"x,y\":\"<b>\"}",
                new Header("h", new byte[] {'t'}));

        String offered = String.join(",", all("checkbox\" name=\"columns\" value=\"([^\"]*)", get()))
                .replace("&#34;", "\"");
        String html = get("columns", offered + ",value.l[1],value.none");

        assertEquals("value.a.b,value.l[0],value.l,value[\"x\\u002cy\"],key.id,headers.h", offered);
        assertEquals(
                List.of("12345678901234567890.10", "1", "[1,2e3]", "&lt;b&gt;", "7", "t", "2e3", ""),
                all("<td class=\"field\"[^>]*>(.*)</td>", html));
    }

    @Test
    void shouldFillTheColumnsOfLargeMessagesOrSayThatItCannot() {
        for (int size : new int[] {100_000, 20_000}) {
            append("k", "{\"text\":\"" + "x".repeat(size) + "\",\"n\":1}");
        }

        assertEquals(
                List.of("1", "<em>not decoded</em>"),
                all("<td class=\"field\"[^>]*>(.*)</td>", get("columns", "value.n")));
    }

    @Test
    void shouldDownloadOneLineOfDecodedJsonForEachMessage() {
        append(LONG_42, SCHEMA + "{\"n\":\n 0.10, \"s\": \"\\\" \\\\\" }");
        append("k", "{}\n{}");

        assertEquals(
                List.of(
                        "\"key\":42,\"value\":{\"n\":0.10,\"s\":\"\\\" \\\\\"}",
                        "\"keyBase64\":\"aw==\",\"keyError\":\"1 B, the wrong size for Long (64 bits)\",\"value\":\"{}\\n{}\""),
                all("timestamp\":0,(.*),\"headers", get("download", "jsonl", "keyFormat", "int64")));
        assertHas("\"keyBase64\":\"AAAAAAAAACo=\"", get("download", "true", "keyFormat", "int64"));
    }

    @Test
    void shouldDownloadCsv() {
        append("=1+1", SCHEMA + "{\"n\":-0.10}");
        append("\1", null);

        assertEquals(
                List.of(
                        "\uFEFF`partition`,`offset`,`timestamp`,`note`,`key`,`value.n`,`key.a;'=b`,`value`,`headers`",
                        "0,0,`1970-01-01T00:00:00Z`,,`'=1+1`,-0.10,,`{``n``:-0.10}`,",
                        "0,1,`1970-01-01T00:00:00Z`,`The key is in Base64. Tombstone`,`AQ==`,,,,"),
                get("download", "csv", "columns", "value.n,key.a;=b")
                        .replace('"', '`')
                        .lines()
                        .toList());
    }

    @Test
    void shouldBeginNoCellWithAFormula() {
        for (String safe :
                List.of("'+a", "'-1+a", "'@a", "' =a", "\t'=a", "a\r'=b", "a\n'=b", "a;'\"=b", "'\uFF1Da", "a=b")) {
            assertEquals('"' + safe.replace("\"", "\"\"") + '"', Csv.cell(safe.replace("'", "")));
        }
    }

    @Test
    void shouldMarkACsvFileThatLacksAPartition() {
        cluster.topic("orders", List.of(9));

        assertHas("\r\n\"INCOMPLETE\",,,\"Partition 0: Its leader does not answer.\",,,\r\n", get("download", "csv"));
    }

    @ParameterizedTest
    @CsvSource({
        "offset, 0, alert\">",
        "tail, 0, alert\">",
        "download, true, problem\":\"",
        "download, csv, 'INCOMPLETE\",,,\"'"
    })
    void shouldSayThatTheRegistryIsDown(String name, String value, String before) {
        append("k", SCHEMA + "{\"n\":1}");
        isRegistryDown = true;

        String result = get("filter", "value.n == 1", name, value);

        assertHas(before + "The schema registry does not answer", result);
        assertFalse(result.contains("The search is complete"), result);
    }
}
