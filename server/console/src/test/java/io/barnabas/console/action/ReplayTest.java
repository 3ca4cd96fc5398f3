package io.barnabas.console.action;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ProduceResponseData.PartitionProduceResponse;
import io.barnabas.common.message.ProduceResponseData.TopicProduceResponse;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.messages.FakeLogs;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Templates;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.handler.Auditor.Subject;
import io.barnabas.server.security.AuthorizableRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends the topic dead to the topic orders. There, the key a belongs to partition 0, and the key d to partition 1. */
class ReplayTest {
    private final FakeCluster cluster =
            new FakeCluster(1).topic("dead", List.of(1), List.of(1)).topic("orders", List.of(1), List.of(1));
    private final FakeTopics topics = new FakeTopics(cluster, 0);
    private final User user = FakeUser.without("alice", Set.of());
    private final List<String> audited = new ArrayList<>();
    private final ActionPages pages = new ActionPages(cluster.time, 1, new Templates(), new Auditor() {
        @Override
        public void onConsoleAction(AuthorizableRequest user, Subject subject, String action, Outcome outcome) {
            audited.add(outcome + " " + action);
        }
    });
    private final Page replay = pages.previews(
                    cluster.brokers,
                    cluster.groups,
                    cluster.offsets,
                    cluster.metadata::image,
                    Map::of,
                    null,
                    new SchemaDecoder(
                            (subject, bytes) -> {
                                throw new UncheckedIOException(new IOException("down"));
                            },
                            cluster.time),
                    null)
            .get(Replay.PATH);
    /** The partition and the value of each acknowledged message. */
    private final List<String> produced = new ArrayList<>();

    private FakeLogs logs = new FakeLogs(cluster);
    private Function<MemoryRecords, Errors> leader = batch -> Errors.NONE;

    @BeforeEach
    void prepare() {
        cluster.sendResponse(ProduceRequestData.class, request -> {
            var data = request.topicData().get(0).partitionData().get(0);
            var batch = (MemoryRecords) data.records();
            Errors error = leader.apply(batch);
            if (error == Errors.NONE) {
                batch.records()
                        .forEach(each -> produced.add(
                                data.index() + ":" + (each.value() == null ? null : UTF_8.decode(each.value()))));
            }
            var result = new PartitionProduceResponse().setErrorCode(error.code());
            return new ProduceResponseData()
                    .setResponses(List.of(new TopicProduceResponse().setPartitionResponses(List.of(result))));
        });
    }

    private static RecordBatchBuilder batch(long offset, String key, String... values) {
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE).baseOffset(offset);
        for (String value : values) {
            batch.append(1, key == null ? null : key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8));
        }
        return batch;
    }

    private void append(int partition, long offset, String key, String... values) {
        logs.append("dead", partition, batch(offset, key, values).build());
    }

    private void inTransaction(long offset, long producer, String value) {
        logs.append(
                "dead",
                0,
                batch(offset, null, value)
                        .producerState(producer, (short) 0, 0)
                        .transactional(true)
                        .build());
    }

    private void end(long offset, long producer, ControlRecordType type) {
        logs.append(
                "dead",
                0,
                MemoryRecords.withEndTransactionMarker(
                        offset, 1, producer, (short) 0, new EndTransactionMarker(type, 0)));
    }

    private String preview(String query) {
        return Html.of(replay.show(Html.request(("topic=dead&to=orders&" + query).split("&amp;|[&=]")), user));
    }

    private String confirm(String preview) {
        return Html.of(pages.confirm(Html.request("token", find("name=\"token\" value=\"(.+?)\"", preview)), user));
    }

    private String follow(String link, String page) {
        return preview(find("/actions/replay[?]([^\"]+)\">" + link, page));
    }

    private static String find(String regex, String page) {
        Matcher matcher = Pattern.compile(regex).matcher(page);
        assertTrue(matcher.find(), page);
        return matcher.group(1);
    }

    private static void assertShows(String page, String... texts) {
        for (String text : texts) {
            assertTrue(page.contains(text), text + " is not in " + page.substring(page.indexOf("<h1>")));
        }
    }

    @Test
    void shouldSendTheMatchesInOrderAlsoFromASlowTier() {
        append(0, 0, "d", "x0", "x1", "other", "x2");
        append(0, 4, "a", "x3");
        append(1, 1, null, "x4", "x5", "x6");
        logs.moveToTier(4, 2);
        String preview = preview("text=x&offset=1");
        append(1, 4, null, "x after the preview");
        logs.moveToTier(4, 2);

        String result = confirm(preview);

        assertEquals(List.of("1:x1", "1:x2", "0:x3", "1:x4", "1:x5", "1:x6"), produced);
        assertShows(result, "Done. Sent 6 of 6 messages");
        assertFalse(result.contains(Replay.PATH), result);
    }

    @Test
    void shouldSkipNothingAfterOneEmptyResponse() {
        append(0, 0, null, "cold");
        logs.makeCold(0);

        String preview = preview("");
        logs.makeCold(0);
        confirm(preview);

        assertEquals(List.of("0:cold"), produced);
    }

    @Test
    void shouldNameTheOffsetsForWhichTheLeaderReturnsNothing() {
        append(0, 5, null, "a", "b");
        var empty = new FetchableTopicResponse()
                .setPartitions(
                        List.of(new PartitionData().setLastStableOffset(7).setRecords(MemoryRecords.EMPTY)));
        cluster.sendResponse(FetchRequestData.class, request -> new FetchResponseData().setResponses(List.of(empty)));

        assertShows(preview(""), "returned nothing for offsets 5 to 6 of partition 0");
    }

    @Test
    void shouldSendNoPartOfASearchWhileTheRegistryIsDown() {
        append(0, 0, "\0\0\0\0\1a", "1");

        assertShows(preview("keyFormat=registry&key=a"), "not possible", "The schema registry does not answer");
    }

    @Test
    void shouldLeaveOutAbortedTransactionsAndStopAtAnOpenOne() {
        // Given
        inTransaction(0, 7, "aborted");
        inTransaction(1, 8, "first");
        end(2, 7, ControlRecordType.ABORT);
        inTransaction(3, 7, "second");
        end(4, 7, ControlRecordType.COMMIT);
        end(5, 8, ControlRecordType.COMMIT);
        inTransaction(6, 7, "open");
        append(0, 7, null, "behind");

        // When
        String preview = preview("");
        String waiting = follow("Preview the rest", confirm(preview));
        end(8, 7, ControlRecordType.ABORT);
        confirm(follow("Search the rest", waiting));

        // Then
        assertShows(preview, "Send 2 messages", "1 message of aborted", "2 messages in or after an open");
        assertEquals(List.of("0:first", "0:second", "0:behind"), produced);
    }

    @Test
    void shouldApplyATimeAfterOldestFirst() {
        logs.append("dead", 0, -1, "early");
        logs.append("dead", 0, -1, "late");

        confirm(preview("offset=0&time=1970-01-01T00:00:00.001"));

        assertEquals(List.of("0:late"), produced);
    }

    @Test
    void shouldNotGuessWhatIsCommittedBehindADamagedMarker() {
        inTransaction(0, 7, "aborted");
        RecordBatchBuilder marker = batch(1, null)
                .producerState(7, (short) 0, 0)
                .transactional(true)
                .control(true)
                .appendControlRecord(1, ControlRecordType.ABORT, ByteBuffer.allocate(0));
        logs.append("dead", 0, marker.build());

        assertShows(preview(""), "not possible", "Partition 0 of dead cannot be read at offset 1");
    }

    @Test
    void shouldContinueAfterTheLimitWithoutFindingItsOwnCopies() {
        List<String> values = IntStream.rangeClosed(0, ReplaySelection.MAX_MESSAGES)
                .mapToObj(Integer::toString)
                .toList();
        append(0, 0, "d", values.toArray(String[]::new));

        String preview = preview("to=dead");
        String result = confirm(preview);
        append(0, values.size(), "d", "a copy");
        confirm(follow("Preview the rest", result));

        assertShows(preview, "Send 10,000 messages", "not complete");
        assertEquals(values.stream().map(value -> "0:" + value).toList(), produced);
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_ENOUGH_REPLICAS, Preview the rest, 0:1 1:2 1:3 0:4",
        "REQUEST_TIMED_OUT, They are missing, 0:1 1:2 1:3 0:4",
        "NOT_LEADER_OR_FOLLOWER, They have arrived, 0:1 0:4"
    })
    void shouldSayWhatWasSentAndContinueAfterAFailure(Errors error, String link, String expected) {
        // Given
        append(0, 0, "a", "1");
        append(0, 1, "d", "2", "3");
        append(1, 0, "a", "4");
        leader = batch -> produced.isEmpty() ? Errors.NONE : error;

        // When
        String result = confirm(preview(""));
        leader = batch -> Errors.NONE;
        confirm(follow(link, result));

        // Then
        assertShows(result, "Sent 1 of 4 messages");
        assertTrue(audited.get(0).startsWith("UNKNOWN Send 4 messages of dead to topic orders. Sent 1 of 4"));
        assertEquals(expected, String.join(" ", produced));
    }

    @Test
    void shouldStopAtTheTimeLimit() {
        topics.overrides.put("max.message.bytes", "70");
        append(0, 0, "a", "1", "2", "3");
        leader = batch -> {
            cluster.time.pass(1, TimeUnit.MINUTES);
            return Errors.NONE;
        };

        String result = confirm(preview(""));
        confirm(follow("Preview the rest", result));

        assertShows(result, "reached the limits", "Sent 2 of 3");
        assertEquals(List.of("0:1", "0:2", "0:3"), produced);
    }

    @Test
    void shouldSendOneSearchAtATime() {
        append(0, 0, "a", "1");
        List<String> others = new ArrayList<>();
        leader = batch -> {
            others.add(confirm(preview("")));
            return Errors.NONE;
        };

        confirm(preview(""));

        assertShows(others.get(0), "another search", "Sent 0 of 1", "Preview the rest");
    }

    @ParameterizedTest
    @ValueSource(strings = {"truncated", "compacted", "replaced", "aborted"})
    void shouldStopIfTheSourceHasChanged(String change) {
        append(0, 0, null, "same");
        String preview = preview("");

        logs = new FakeLogs(cluster);
        switch (change) {
            case "compacted" -> append(0, 1, null, "same");
            case "replaced" -> append(0, 0, null, "other");
            case "aborted" -> {
                inTransaction(0, 7, "same");
                end(1, 7, ControlRecordType.ABORT);
            }
            default -> {}
        }

        assertShows(confirm(preview), "offset 0 of partition 0 was deleted or replaced", "Sent 0 of 1");
        assertEquals(List.of(), produced);
    }

    @Test
    void shouldLeaveOutCutMessagesAndRespectTheTargetsSizeLimit() {
        topics.overrides.put("max.message.bytes", "300");
        leader = batch -> batch.sizeInBytes() > 300 ? Errors.MESSAGE_TOO_LARGE : Errors.NONE;
        append(0, 0, "a", "x".repeat(200), "x".repeat(3 << 20), "x".repeat(200));
        append(1, 0, "a", "x".repeat(300));

        String preview = preview("partition=0");

        assertShows(preview, "1 message that the console cannot copy exactly, the first at offset 1");
        assertShows(confirm(preview), "Done. Sent 2 of 2");
        assertShows(preview(""), "not possible", "offset 0 of partition 1", "max.message.bytes");
    }

    @Test
    void shouldCountTombstonesAndWarnOfCompaction() {
        append(0, 0, "a", "", null);
        append(1, 0, null, "no key");
        String before = preview("key=a");

        topics.overrides.put("cleanup.policy", "compact");
        String after = preview("key=a");

        assertShows(before, "1 tombstone", "not compacted");
        assertShows(confirm(before), "new warning");
        assertShows(preview(""), "not possible", "need a key");
        assertShows(after, "even a newer one", "1 tombstone");
        assertShows(confirm(after), "Done.");
        assertEquals(List.of("0:", "0:null"), produced);
    }

    @Test
    void shouldCheckTheSchemaOfEachMessageInBothSteps() {
        append(0, 0, null, "\0\0\0\0\1x", "plain");
        String preview = preview("");

        logs.append("orders", 0, batch(0, null, "\0\0\0\0\1y").build());

        assertShows(confirm(preview), "offset 1 of partition 0", "It has no schema");
        assertShows(preview(""), "not possible", "It has no schema");
    }
}
