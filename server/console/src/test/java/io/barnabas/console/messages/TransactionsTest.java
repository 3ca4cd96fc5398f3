package io.barnabas.console.messages;

import static io.barnabas.common.record.ControlRecordType.ABORT;
import static io.barnabas.common.record.ControlRecordType.COMMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.search.CommitState;
import io.barnabas.common.search.Filter;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares what the console shows with what a consumer with {@code read_committed} gets. */
class TransactionsTest {
    private static final String TOPIC = "payments";
    private static final int NO_TRANSACTION = -1;
    private static final String LEFT_OUT =
            "Left out: 1 message of aborted transactions, and 3 messages in or after an open transaction.";
    private static final Pattern ROW =
            Pattern.compile("<summary>\\s*(?:<mark class=\"state[^>]*>([a-z ]+)</mark>\\s*)?<code>(pay\\d)</code>");

    private final FakeCluster cluster = new FakeCluster(1).topic(TOPIC, List.of(1));
    private final FakeLogs logs = new FakeLogs(cluster);
    private final MessageSearch search =
            new MessageSearch(cluster.brokers, cluster.metadata::image, cluster.offsets, cluster.time);
    private final MessagesPage page =
            new MessagesPage(search, SchemaDecoder.NONE, cluster.offsets, cluster.metadata::image, 1, new Templates());

    private void appendEachKind() {
        logs.append(TOPIC, 0, 7, "pay0");
        logs.append(TOPIC, 0, 8, "pay1");
        logs.endTransaction(TOPIC, 0, 7, ABORT);
        logs.endTransaction(TOPIC, 0, 8, COMMIT);
        logs.append(TOPIC, 0, 7, "pay4");
        logs.append(TOPIC, 0, NO_TRANSACTION, "pay5");
        logs.append(TOPIC, 0, 8, "pay6");
        logs.endTransaction(TOPIC, 0, 8, ABORT);
    }

    private String get(String... parameters) {
        return get(Html.request(
                Stream.concat(Stream.of("topic", TOPIC), Stream.of(parameters)).toArray(String[]::new)));
    }

    private String get(Request request) {
        var response = page.show(request, FakeUser.without("alice", Set.of()));
        String text = Html.of(response);
        response.body().close();
        return text;
    }

    private static List<String> rows(String html) {
        return ROW.matcher(html)
                .results()
                .map(row -> row.group(2) + (row.group(1) == null ? "" : " " + row.group(1)))
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"text, ''", "text, pay", "offset, 0", "tail, 0"})
    void shouldShowCommittedMessagesAndLeadToTheOthers(String name, String value) {
        appendEachKind();

        String html = get(name, value);

        assertEquals(List.of("pay1"), rows(html));
        assertTrue(html.contains(LEFT_OUT), html);
        assertEquals(
                List.of("pay0 aborted", "pay1", "pay4 open", "pay5 behind open", "pay6 aborted"),
                rows(get(Html.link("href=\"([^\"]+)\">Show them too", html))));
    }

    @Test
    void shouldCountOnlyMatchesAsLeftOut() {
        appendEachKind();

        assertTrue(get("text", "pay5").contains("Left out: 1 message in or after an open transaction."));
    }

    @ParameterizedTest
    @CsvSource({"0, pay0 aborted", "1, pay1", "4, pay4 open", "6, pay6 aborted"})
    void shouldMarkAMessageOnItsOwnPage(String offset, String row) {
        appendEachKind();

        assertEquals(List.of(row), rows(get("partition", "0", "offset", offset, "single", "true")));
    }

    @ParameterizedTest
    @CsvSource({"true", "jsonl", "csv"})
    void shouldDownloadUncommittedMessagesOnlyWithAMark(String format) {
        appendEachKind();

        String committed = get("download", format);
        String all = get("download", format, "uncommitted", "true");

        assertEquals(1, committed.lines().filter(line -> line.contains("pay")).count());
        assertTrue(committed.contains("pay1") && committed.contains(LEFT_OUT), committed);
        Map.of("pay0", "aborted", "pay4", "open", "pay5", "behind open", "pay6", "aborted")
                .forEach((value, mark) -> assertTrue(
                        all.lines().anyMatch(line -> line.contains(value) && line.contains('"' + mark + '"')), all));
    }

    @Test
    void shouldShowATransactionInATailWhenItCommits() {
        appendEachKind();
        String step = "id=\"step\" hx-get=\"([^\"]+)\"";
        String waiting = get(Html.link(step, get("tail", "0")));
        assertEquals(List.of(), rows(waiting));
        assertTrue(waiting.contains(LEFT_OUT), waiting);

        logs.endTransaction(TOPIC, 0, 7, COMMIT);

        String html = get(Html.link(step, waiting));
        assertEquals(List.of("pay4", "pay5"), rows(html));
        assertTrue(html.contains("Left out: 2 messages of aborted transactions."), html);
    }

    @Test
    void shouldNotGuessTheEndOfATransactionThatIsFarAhead() {
        logs.append(TOPIC, 0, 7, "open");
        logs.append(TOPIC, 0, 8, "ended");
        for (int i = 0; i < 20; i++) {
            logs.append(TOPIC, 0, NO_TRANSACTION, "x".repeat(200_000));
        }
        logs.endTransaction(TOPIC, 0, 8, ABORT);

        assertEquals(CommitState.OPEN, search.read(TOPIC, 0, 0).state());
        assertEquals(CommitState.UNKNOWN, search.read(TOPIC, 0, 1).state());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void shouldFindEachMessageOfInterleavedTransactionsOnOnePage(boolean newestFirst, boolean uncommitted) {
        for (int seed = 0; seed < 10; seed++) {
            // Given
            TransactionsTest run = new TransactionsTest();
            Map<Long, CommitState> expected = run.appendRandomly(new Random(seed));
            expected.values().removeIf(state -> !uncommitted && state != CommitState.COMMITTED);

            // When
            Map<Long, CommitState> found = new TreeMap<>();
            Filter filter = uncommitted ? Filter.everything() : new Filter("", "");
            Map<Integer, Long> next = Map.of(0, newestFirst ? Long.MAX_VALUE : 0);
            while (!next.isEmpty()) {
                var result = run.search.search(new MessageSearch.Query(TOPIC, next, newestFirst, filter, 7, 10));
                result.messages().stream()
                        .filter(message -> message.value() != null)
                        .forEach(message -> assertEquals(null, found.put(message.offset(), message.state())));
                next = result.next();
            }

            // Then
            assertEquals(expected, found, "seed " + seed);
        }
    }

    /** Returns the state of each message by its offset. Producer 9 never ends its transaction. */
    private Map<Long, CommitState> appendRandomly(Random random) {
        Map<Long, CommitState> states = new TreeMap<>();
        Map<Integer, List<Long>> open = new HashMap<>();
        for (long offset = 0; offset < 120; offset++) {
            int producer = offset == 70 ? 9 : random.nextInt(4) - 1;
            if (open.containsKey(producer) && random.nextInt(3) == 0) {
                ControlRecordType type = random.nextBoolean() ? ABORT : COMMIT;
                logs.endTransaction(TOPIC, 0, producer, type);
                open.remove(producer)
                        .forEach(each -> states.put(each, type == ABORT ? CommitState.ABORTED : CommitState.COMMITTED));
            } else {
                logs.append(TOPIC, 0, producer, "x".repeat(random.nextInt(30_000)));
                states.put(offset, producer == NO_TRANSACTION ? CommitState.COMMITTED : CommitState.OPEN);
                if (producer != NO_TRANSACTION) {
                    open.computeIfAbsent(producer, id -> new ArrayList<>()).add(offset);
                }
            }
        }
        long stable = open.values().stream()
                .mapToLong(offsets -> offsets.get(0))
                .min()
                .orElseThrow();
        states.replaceAll(
                (offset, state) -> offset > stable && state == CommitState.COMMITTED ? CommitState.BEHIND_OPEN : state);
        return states;
    }
}
