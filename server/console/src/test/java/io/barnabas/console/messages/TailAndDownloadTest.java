package io.barnabas.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Json;
import io.barnabas.common.Time;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.search.Message;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Body;
import io.barnabas.http.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TailAndDownloadTest {
    private static final Pattern ROW = Pattern.compile("(?s)<summary>\\s*<code>([a-z]+-\\d+)</code>");

    private final Set<String> denied = new HashSet<>();
    private final FakeCluster cluster = new FakeCluster(1, 2).topic("orders", List.of(1), List.of(2));
    private final FakeLogs logs = new FakeLogs(cluster);
    private final AtomicLong nowMs = new AtomicLong();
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
            SchemaDecoder.NONE,
            cluster.offsets,
            cluster.metadata::image,
            1,
            new Templates());

    /** Appends one batch. Each value is its offset after the text. */
    private void append(int partition, long from, long to, String text) {
        logs.append(
                "orders",
                partition,
                MemoryRecords.withRecords(
                        Compression.NONE,
                        LongStream.range(from, to)
                                .mapToObj(offset -> new Record(
                                        offset,
                                        offset,
                                        null,
                                        ByteBuffer.wrap((text + offset).getBytes(UTF_8)),
                                        new Header[0]))
                                .toList()));
    }

    private Response show(String... parameters) {
        List<String> all = new ArrayList<>(List.of("topic", "orders"));
        all.addAll(List.of(parameters));
        return page.show(Html.request(all.toArray(String[]::new)), FakeUser.without("alice", denied));
    }

    private static List<Map<String, Object>> lines(Response download) {
        String text = Html.of(download);
        download.body().close();
        return text.lines()
                .map(line -> Json.object(line.getBytes(UTF_8), "line"))
                .toList();
    }

    private String nextStep(String html) {
        return follow("id=\"step\" hx-get=\"([^\"]+)\"", html);
    }

    private String follow(String link, String html) {
        return Html.of(page.show(Html.link(link, html), FakeUser.without("alice", denied)));
    }

    private static List<String> values(String html) {
        return ROW.matcher(html).results().map(row -> row.group(1)).toList();
    }

    @Test
    void shouldDownloadEachMessageOnceInSeveralParts() {
        append(0, 0, 3_000, "x".repeat(1_000));
        append(1, 5, 7, "other ");

        List<Map<String, Object>> lines = lines(show("download", "true"));

        assertEquals(
                LongStream.concat(LongStream.range(0, 3_000), LongStream.of(5, 6))
                        .boxed()
                        .toList(),
                lines.stream().map(line -> line.get("offset")).toList());
        assertEquals(
                1,
                lines(show("download", "true", "text", "other", "offset", "6")).size());
    }

    @Test
    void shouldDownloadFromASlowRemoteStore() {
        append(0, 0, 2, "x");
        logs.moveToTier(2, 3);

        assertEquals(2, lines(show("download", "true")).size());
    }

    @Test
    void shouldDownloadStoredBytesAndMarkCutOnes() {
        Header[] headers = {new Header("a", null), new Header("a", new byte[] {0})};
        logs.append(
                "orders",
                0,
                MemoryRecords.withRecords(
                        Compression.NONE,
                        List.of(new Record(0, 7, ByteBuffer.wrap(new byte[] {-1, 0}), null, headers))));
        append(1, 0, 1, "x".repeat(Message.MAX_WHOLE_FIELD_BYTES));

        List<Map<String, Object>> lines = lines(show("download", "true"));

        assertEquals(
                "{\"partition\":0,\"offset\":0,\"timestamp\":7,\"keyBase64\":\"/wA=\",\"value\":null,\"headers\":"
                        + "[{\"name\":\"a\",\"value\":null},{\"name\":\"a\",\"valueBase64\":\"AA==\"}]}",
                Json.text(lines.get(0)));
        assertEquals(true, lines.get(1).get("cut"));
    }

    @Test
    void shouldSayWhatADownloadLacks() {
        append(0, 0, 2, "a");
        cluster.silent.add(2);
        Response download = show("download", "true");

        nowMs.addAndGet(Download.MAX_MS);

        assertEquals(
                List.of(
                        "{\"problem\":\"Partition 1: Its leader does not answer.\",\"nextOffsets\":{}}",
                        "{\"problem\":\"The download was cut, because it may take only 512 MB and 45 s.\",\"nextOffsets\":{\"0\":0}}"),
                lines(download).stream().map(Json::text).toList());
    }

    @Test
    void shouldFailADownloadWhenItsTokenExpires() throws IOException {
        // Given
        append(0, 0, 3_000, "x".repeat(1_000));
        AtomicBoolean expired = new AtomicBoolean();
        Body download = page.show(
                        Html.request("topic", "orders", "download", "true"),
                        FakeUser.expiring("alice", denied, expired::get))
                .body();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        while (file.size() == 0) {
            assertTrue(download.writePart(file));
        }
        file.reset();

        // When
        expired.set(true);

        // Then
        assertThrows(IOException.class, () -> download.writePart(file));
        assertEquals(0, file.size());
    }

    @Test
    void shouldAllowTwoDownloadsAtOnce() {
        Response first = show("download", "true");
        assertEquals(200, show("download", "true").status());
        assertEquals(503, show("download", "true").status());

        lines(first);

        assertEquals(200, show("download", "true").status());
    }

    @Test
    void shouldCatchUpAndShowEachNewMessageOnce() {
        // Given
        append(0, 0, 1, "old-");
        String html = Html.of(show("tail", "0"));
        assertEquals(List.of("old-0"), values(html));
        append(0, 1, 1_001, "a-");
        append(1, 0, 400, "b-");

        // When
        List<String> shown = new ArrayList<>();
        for (int step = 0; step < 3; step++) {
            html = nextStep(html);
            shown.addAll(values(html));
            assertEquals(step < 2, html.contains("load delay"), "whether the next step follows at once");
        }

        // Then
        assertEquals(1_400, shown.size());
        assertEquals(1_400, new HashSet<>(shown).size());
        assertEquals(List.of(), values(nextStep(html)));
    }

    @Test
    void shouldCountAndLinkTheMessagesThatATailSkips() {
        // Given
        String first = Html.of(show("tail", "0"));
        append(0, 0, 40_000, "flood-");

        // When
        String skipping = nextStep(first);
        append(0, 40_000, 40_001, "later-");

        // Then
        assertTrue(skipping.contains("Skipped 39,500 messages"), skipping);
        assertEquals(List.of("later-40000"), values(nextStep(skipping)));
        assertTrue(nextStep(skipping).contains("39,500 skipped in all"));
        assertEquals(
                "flood-500",
                values(follow("href=\"([^\"]+)\" target", skipping)).get(0));
        String end = Html.of(show("range", "0-500-39500", "offset", "39999"));
        assertEquals(List.of("flood-39999"), values(end));
        assertEquals(2, lines(show("range", "0-39998-2", "download", "true")).size());
    }

    @Test
    void shouldFollowANewPartitionFromItsFirstMessage() {
        String first = Html.of(show("tail", "0"));

        cluster.topic("orders", List.of(1), List.of(2), List.of(1));
        append(2, 0, 2, "new-");

        assertEquals(List.of("new-1", "new-0"), values(nextStep(first)));
    }

    @Test
    void shouldSayWhatWasDeletedDuringAPause() {
        String first = Html.of(show("tail", "0"));
        append(0, 7, 8, "kept-");

        assertTrue(nextStep(first).contains("Deleted before the tail could show them: up to 7 messages"));
        assertEquals(List.of("kept-7"), values(Html.of(show("tail", "1", "after", "0-100", "id", "another"))));
    }

    @Test
    void shouldOfferToContinueATailThatHasEnded() {
        String last = Html.of(show("after", "0-0", "tail", "" + MessagesPage.MAX_TICKS));
        append(0, 0, 1, "new-");

        assertFalse(last.contains("hx-get=\"/messages"));
        assertEquals(List.of("new-0"), values(follow("href=\"([^\"]+)\">Continue", last)));
    }

    @Test
    void shouldLeaveThreadsForOtherPages() {
        // Given
        append(0, 0, 1, "a");
        Semaphore waiting = new Semaphore(0);
        CompletableFuture<FetchResponseData> response = new CompletableFuture<>();
        cluster.sendResponse(FetchRequestData.class, request -> {
            waiting.release();
            return response.join();
        });
        try {
            for (int i = 0; i < Tail.MAX_CONCURRENT_STEPS; i++) {
                new Thread(() -> show("after", "0-0", "tail", "1")).start();
                waiting.acquireUninterruptibly();
            }

            // When
            String html = Html.of(show("after", "1-0", "tail", "1"));

            // Then
            assertTrue(html.contains("New messages appear later") && html.contains("after=0-0.1-0&amp;tail=5"), html);
        } finally {
            response.complete(new FetchResponseData());
        }
    }

    @Test
    void shouldNeedThePermissionToReadInEachRequest() {
        denied.add("READ TOPIC orders");

        assertEquals(404, show("download", "true").status());
        assertEquals(404, show("after", "0-0", "tail", "5").status());
    }
}
