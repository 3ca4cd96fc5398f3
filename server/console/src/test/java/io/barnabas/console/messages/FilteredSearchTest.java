package io.barnabas.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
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
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@Tag("slow")
class FilteredSearchTest {
    private static final Pattern STEP = Pattern.compile("hx-get=\"/messages\\?topic=orders&amp;([^\"]+)\"");
    private static final Pattern OFFSET = Pattern.compile("single=true\">(\\d+)<");
    /** The prefix of a value with a schema. The fake registry decodes what follows it. */
    private static final String SCHEMA = "\0\0\0\0\7";

    private final FakeCluster cluster = new FakeCluster(1).topic("orders", List.of(1));
    private final FakeLogs logs = new FakeLogs(cluster);
    private final AtomicLong nowMs = new AtomicLong();
    private long decodingMs;
    private final Time time = new Time() {
        @Override
        public long milliseconds() {
            return nowMs.get();
        }

        @Override
        public long nanoseconds() {
            return TimeUnit.MILLISECONDS.toNanos(nowMs.get());
        }
    };
    private final MessagesPage page = new MessagesPage(
            new MessageSearch(cluster.brokers, cluster.metadata::image, cluster.offsets, time),
            new SchemaDecoder(this::decode, time),
            cluster.offsets,
            cluster.metadata::image,
            1,
            new Templates());

    private String decode(String subject, byte[] bytes) {
        nowMs.addAndGet(decodingMs);
        // As in Avro, the bytes do not have the names of fields and the symbols of enums.
        return new String(bytes, UTF_8)
                .substring(SCHEMA.length())
                .replace("#", "{\"state\":\"SHIPPED\",\"sum\":12.50}");
    }

    /** Appends one batch. */
    private void append(int partition, int from, List<String> values, Header... headers) {
        logs.append(
                "orders",
                partition,
                MemoryRecords.withRecords(
                        Compression.NONE,
                        IntStream.range(from, from + values.size())
                                .mapToObj(offset -> new Record(
                                        offset,
                                        offset,
                                        UTF_8.encode("" + offset),
                                        ByteBuffer.wrap(
                                                values.get(offset - from).getBytes(UTF_8)),
                                        headers))
                                .toList()));
    }

    private void appendOneOfEachKind() {
        append(0, 0, List.of("{\"n\":2}", SCHEMA + "{\"n\":2.5}", "{\"n\":1}", "{}", "text", "\1", "{\"n\":\"2\"}"));
    }

    private Response show(String... parameters) {
        String[] all = Stream.concat(Stream.of("topic", "orders"), Stream.of(parameters))
                .toArray(String[]::new);
        return page.show(Html.request(all), FakeUser.without("alice", Set.of()));
    }

    private String html(String... parameters) {
        return Html.of(show(parameters));
    }

    /** Null if the page asks for no more. */
    private String nextStep(String html) {
        Matcher step = STEP.matcher(html);
        return step.find()
                ? html(Arrays.stream(step.group(1).split("&amp;|="))
                        .map(part -> URLDecoder.decode(part, UTF_8))
                        .toArray(String[]::new))
                : null;
    }

    private List<String> allSteps(String... parameters) {
        List<String> steps = new ArrayList<>();
        for (String html = html(parameters); html != null; html = nextStep(html)) {
            steps.add(html);
            assertTrue(steps.size() < 100, html);
        }
        return steps;
    }

    private static List<Integer> offsets(String html) {
        return OFFSET.matcher(html)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .toList();
    }

    private static void assertSays(String text, String html) {
        assertTrue(html.replaceAll("<[^>]*>", "").replaceAll("\\s+", " ").contains(text), html);
    }

    @Test
    void shouldFilterByFieldAndCountWhatItSkips() {
        appendOneOfEachKind();

        String html = html("filter", "value.n > 1");

        assertEquals(List.of(1, 0), offsets(html));
        assertSays(
                "2 results. Searched 7 messages. The search is complete. Skipped: 2 without the field 1 that cannot be decoded"
                        + " 1 with a type",
                html);
    }

    @Test
    void shouldFindATextInTheBytesOrInTheValuesOfDecodedFields() {
        append(0, 0, List.of(SCHEMA + "#", "SHIPPED", SCHEMA + "{}", "\1", "\1SHIPPED", "[\"SHIPP\\u0045D\"]"));

        String html = html("text", "SHIPPED");

        assertEquals(List.of(5, 4, 1, 0), offsets(html));
        assertSays("4 results. Searched 6 messages. The search is complete. Skipped: 1 that cannot be decoded", html);
        assertEquals(List.of(0), offsets(html("text", "12.5")));
        assertEquals(List.of(), offsets(html("text", "state")));
        assertEquals(List.of(4, 3), offsets(html("text", "01", "valueFormat", "hex")));
        assertEquals(List.of(5), offsets(html("text", "35", "keyFormat", "hex")));
        assertEquals(List.of(4), offsets(html("text", "SHIPPED", "filter", "offset in [3, 4]")));
        assertFalse(html("text", "SHIPPED", "filter", "offset != 3").contains("Skipped"));
    }

    @Test
    void shouldFilterByKeyHeadersAndPosition() {
        append(0, 0, List.of("a", "b", "c"), new Header("h", null), new Header("h", "last".getBytes(UTF_8)));

        assertEquals(
                List.of(1),
                offsets(html(
                        "filter",
                        "key == '1' && headers.h == 'last' && partition == 0 && offset == 1"
                                + " && timestamp == timestamp('1970-01-01T00:00:00.001Z')")));
        assertEquals(List.of(2), offsets(html("filter", "offset > 0", "text", "c")));
    }

    @Test
    void shouldFilterTheTailAndTheDownload() {
        // Given
        appendOneOfEachKind();
        String first = html("filter", "value.n > 1", "tail", "0");
        append(0, 7, List.of("{\"n\":0}", "{\"n\":9}", "{}"));

        // When
        String second = nextStep(first);
        List<String> lines =
                html("filter", "value.n > 2", "download", "true").lines().toList();

        // Then
        assertEquals(List.of(8), offsets(second));
        assertSays("3 results. Searched 10 messages. Skipped: 3 without the field", second);
        assertEquals(3, lines.size(), lines::toString);
        assertTrue(lines.get(2).startsWith("{\"note\":\"The filter skipped 3 without the field"), lines::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0"})
    void shouldSearchEachMessageOnceInSeveralSteps(String start) {
        // Given one batch that takes longer than two steps
        append(
                0,
                0,
                IntStream.range(0, 1_000)
                        .mapToObj(i -> SCHEMA + (i % 100 == 0 ? "{\"n\":1}" : "{}"))
                        .toList());
        decodingMs = 10;

        // When
        List<String> steps = allSteps("filter", "value.n == 1", "offset", start);

        // Then
        assertTrue(steps.size() > 2 && steps.get(0).contains("max=\"1000\"></progress>"), steps.get(0));
        assertEquals(
                IntStream.range(0, 10).map(i -> 100 * i).boxed().toList(),
                offsets(String.join("", steps)).stream().sorted().toList());
        assertSays(
                "10 results. Searched 1,000 messages. The search is complete. Skipped: 990 without",
                steps.get(steps.size() - 1));
    }

    @Test
    void shouldWaitForTheUserWhenThePageIsFull() {
        append(0, 0, Collections.nCopies(60, "a"));

        String html = html("filter", "value == 'a'");

        assertNull(nextStep(html));
        assertTrue(html.contains("filter=value+%3D%3D+%27a%27&amp;before=0-10\">Search older messages"), html);
    }

    @ParameterizedTest
    @CsvSource({"'', 148", "0, 150"})
    void shouldCountNoMessageAsBothSearchedAndLeft(String start, int searched) {
        // Given three partitions in which every third message matches
        cluster.topic("orders", List.of(1), List.of(1), List.of(1));
        List<String> values = IntStream.range(0, 1_000)
                .mapToObj(i -> i % 3 == 0 ? "{\"n\":1}" : "{}")
                .toList();
        IntStream.range(0, 3).forEach(partition -> append(partition, 0, values));

        // When
        String html = html("filter", "value.n == 1", "offset", start);

        // Then
        assertSays(
                "50 results. Searched " + searched + " messages. Up to 2," + (1_000 - searched)
                        + " more are left. Skipped: " + (searched - 50) + " without",
                html);
    }

    @Test
    void shouldNotRepeatAStepThatIsTooSlowToAdvance() {
        append(0, 0, Collections.nCopies(60, SCHEMA + "{}"));
        decodingMs = 1_000;

        List<String> steps = allSteps("filter", "value.n == 1");

        assertSays("The search does not advance", steps.get(steps.size() - 1));
    }

    @Test
    @SuppressWarnings({"unchecked", "rawtypes"})
    void shouldSearchMorePartitionsThanAnAddressHasRoomFor() {
        cluster.topic("orders", Collections.nCopies(401, List.of(1)).toArray(new List[0]));
        List.of(199, 200, 400).forEach(partition -> append(partition, partition, List.of("a")));

        assertEquals(List.of(199, 200, 400), offsets(String.join("", allSteps("filter", "value == 'a'"))));
    }

    @Test
    void shouldComeBackToAPartitionWhoseLeaderDidNotAnswer() {
        append(0, 0, List.of("a"));
        cluster.silent.add(1);

        String html = html("text", "a", "before", "0-1");

        assertSays("Partition 0: Its leader does not answer.", html);
        assertTrue(html.contains("before=0-1\">Search older messages"), html);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "true"})
    void shouldNotTakeAPartitionForEmptyIfItsLeaderDoesNotFindTheTime(String download) {
        append(0, 0, List.of("a"));
        logs.failSearchesByTime();

        assertSays("Partition 0: Its leader", html("text", "a", "time", "1970-01-01T00:00", "download", download));
    }

    @Test
    void shouldMarkTheMistakeAlsoForADownload() {
        String html = html("filter", "key == '<b>' && amount > 1", "download", "true");

        assertTrue(html.contains("&amp;&amp; <mark>a</mark>mount"), html);
        assertFalse(html.contains("<b>"), html);
    }

    @Test
    void shouldRefuseRegularExpressionsThatCannotBeCompiledInTime() {
        assertSays("is refused", html("filter", "key.matches('((a{999}){999}){999}')"));
        assertSays("is refused", html("filter", "key.matches('(?i)\u1c80')"));
    }

    @Test
    void shouldLeaveThreadsForOtherPages() {
        // Given
        append(0, 0, List.of("a"));
        Semaphore waiting = new Semaphore(0);
        CompletableFuture<FetchResponseData> response = new CompletableFuture<>();
        cluster.sendResponse(FetchRequestData.class, request -> {
            waiting.release();
            return response.join();
        });
        try {
            for (int i = 0; i < MessagesPage.MAX_SEARCHES; i++) {
                new Thread(() -> show("text", "a")).start();
                waiting.acquireUninterruptibly();
            }

            // When
            String html = html("text", "a", "before", "0-1", "searched", "0.9");

            // Then
            assertSays("0 results. Searched 9 messages. Waiting for the searches of other users.", html);
            assertTrue(html.contains("before=0-1&amp;searched=0.9."), html);
        } finally {
            response.complete(new FetchResponseData());
        }
    }
}
