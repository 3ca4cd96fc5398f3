package io.barnabas.tools.console;

import static io.barnabas.common.record.ControlRecordType.ABORT;
import static io.barnabas.common.record.ControlRecordType.COMMIT;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Header;
import io.barnabas.tools.console.ScriptedLogs.Log;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches with the console consumer, and copies with both console commands. */
@Tag("slow")
@Timeout(60)
class SearchTest {
    private static final long T = 1_700_000_000_000L;

    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private final PrintStream err = new PrintStream(errors, true, UTF_8);
    private ScriptedLogs logs;
    private List<Log> orders;
    private long maxStallMs = Long.MAX_VALUE;

    @BeforeEach
    void start() throws IOException {
        logs = new ScriptedLogs();
        orders = logs.create("orders", 3);
    }

    @AfterEach
    void stop() throws IOException {
        logs.close();
    }

    /** Returns the printed lines in alphabetical order, because the partitions come in any order. */
    private List<String> consume(int exitCode, String options) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        String topic = options.contains("--topic") || options.contains("--include") ? "" : " --topic orders";
        String[] words = ("--bootstrap-server " + logs.address() + topic + " " + options).split(" ");
        ConsoleConsumer command = new ConsoleConsumer(printed, err, err);
        command.options.search.transactionWaitMs = 100;
        command.options.search.maxStallMs = maxStallMs;
        assertEquals(exitCode, command.run(words), errors::toString);
        return printed.toString(UTF_8).lines().sorted().toList();
    }

    private void produce(int exitCode, byte[] input, String options) {
        String[] words = ("--bootstrap-server " + logs.address() + " --exact-bytes " + options).split(" ");
        assertEquals(
                exitCode,
                new ConsoleProducer(new ByteArrayInputStream(input), false, err, err).run(words),
                errors::toString);
    }

    private void assertSaid(String text) {
        assertTrue(errors.toString(UTF_8).contains(text), errors::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "--until-end --consumer-property group.id=g,          a b c d e f late",
        "--until-end --isolation-level read_uncommitted,      a aborted aborted b c d e f late",
        "--since 1700000000003 --until-end,                   c d e f",
        "--since 1700000000002 --until 2023-11-14T22:13:20.004, b c late",
        "--since 1h --until-end,                              ''",
        "--last 3 --until-end,                                d e f",
        "--last 99 --until-end,                               a b c d e f late",
        "--last 1 --until-end --key k,                        b",
        "--last 1 --until 1700000000002,                      a",
        "--last 2 --partition 0 --until-end,                  e late",
        "--partition 0 --offset 2 --until-end,                c e late",
        "--from-beginning --text t --max-messages 1,          late"
    })
    void shouldFindRecordsAmongGapsMarkersAndTimesOutOfOrder(String options, String expected) {
        orders.get(0)
                .add(T + 1, "k", "a")
                .add(T + 2, "k", "b")
                .gap(500)
                .add(T + 3, "kk", "c")
                .add(T + 2, null, "late")
                .transaction(T + 5, "e", COMMIT)
                .transaction(T + 8, "aborted", ABORT);
        orders.get(1)
                .add(T + 4, null, "d")
                .gap(50)
                .transaction(T + 6, "f", COMMIT)
                .transaction(T + 9, "aborted", ABORT);

        assertEquals(expected, String.join(" ", consume(0, options)));
    }

    @Test
    void shouldFilterByFieldAndCountWhatItCannotJudge() {
        logs.create("other", 1).get(0).add(T, null, "{\"amount\":500}");
        orders.get(2)
                .add(T, "a", "{\"amount\": 120.50}")
                .add(T, "b", "{\"amount\":7}")
                .add(T, "c", "{}")
                .addBytes(T, null, new byte[] {-1});

        assertEquals(
                List.of("{\"topic\":\"orders\",\"partition\":2,\"offset\":0,\"timestamp\":1700000000000,\"key\":\"a\","
                        + "\"value\":{\"amount\":120.50},\"headers\":[]}"),
                consume(0, "--include ord.* --until-end --filter value.amount>100 --json"));
        assertSaid("Searched 4 records. The filter skipped 1 without the field, 1 that cannot be decoded.");
    }

    @ParameterizedTest
    @CsvSource({
        "200, 0, 1, Searched 1 record.",
        "404, 0, 0, 1 that cannot be decoded",
        "401, 1, 0, result is incomplete"
    })
    void shouldFindAKeyWithASchemaOrSayWhyNot(int status, int exitCode, int found, String said) throws IOException {
        orders.get(0).addBytes(T, new byte[] {0, 0, 0, 0, 7, 2, 'k'}, new byte[] {0, 0, 0, 0, 7, 2, 'v'});
        HttpServer registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext("/", exchange -> {
            byte[] answer = (status == 200 ? "{\"schema\":\"\\\"string\\\"\"}" : "{\"error_code\":" + status + "03}")
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(status, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        registry.start();
        try {
            List<String> lines = consume(
                    exitCode,
                    "--until-end --key k --json --property schema.registry.url=http://127.0.0.1:"
                            + registry.getAddress().getPort());

            assertEquals(found, lines.size());
            lines.forEach(line -> assertTrue(line.contains("\"key\":\"k\",\"value\":\"v\""), line));
            assertSaid(said);
        } finally {
            registry.stop(0);
        }
    }

    @Test
    void shouldReportWhatAnOpenTransactionAndRetentionHaveHidden() {
        orders.get(0).add(T, null, "a").add(T, null, "open").add(T, null, "behind").stable = 1;
        orders.get(1).add(T, null, "old").add(T, null, "old").add(T, null, "b").onFetch = log -> log.first = 2;

        assertEquals(List.of("a", "b"), consume(2, "--until-end"));

        assertSaid("the offsets 1 to 2 of orders-0 are in or after an open transaction");
        assertSaid("the offsets 0 to 1 of orders-1 were deleted");
    }

    @Test
    void shouldStopAtTheEndThatItFoundOrElseFollow() {
        orders.get(0).add(T, null, "old").onFetch = log -> log.add(T, null, "new");

        assertEquals(List.of("old"), consume(0, "--until-end"));
        assertEquals(List.of("new"), consume(0, "--text e --max-messages 1"));
        assertEquals(50, consume(0, "--last 1 --max-messages 50").size());
    }

    @Test
    void shouldWaitForATimeInTheFuture() {
        long untilMs = System.currentTimeMillis() + 250;
        orders.get(0).add(T, null, "before").add(untilMs, null, "after");

        assertEquals(List.of("before"), consume(0, "--until " + untilMs));
        assertTrue(System.currentTimeMillis() >= untilMs);
    }

    @Test
    void shouldFailIfAPartitionCannotBeReadToItsEnd() {
        orders.get(0).add(T, null, "a").add(T, null, "b").onFetch = log -> log.stable = 1;
        orders.get(1).add(T, null, "a").add(T, null, "b").onFetch = log -> log.end = 0;

        consume(1, "--partition 1 --offset 1 --until-end");
        assertSaid("orders-1 ends before offset 1 now");
        maxStallMs = 100;
        consume(1, "--partition 0 --offset 1 --until-end");
        assertSaid("Nothing has come from orders-0 at offset 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--until-end", "--text e --max-messages 1"})
    void shouldFailIfTheTopicIsCreatedAgain(String options) {
        orders.get(0).add(T, null, "old").add(T, null, "hidden").onFetch = log -> {
            log.stable = 1;
            logs.create("orders", 3)
                    .get(0)
                    .add(T, null, "new")
                    .add(T, null, "new")
                    .add(T, null, "new");
        };

        assertFalse(consume(1, "--partition 0 " + options).contains("new"));

        assertSaid("The topic 'orders' was deleted and created again");
    }

    @ParameterizedTest
    @CsvSource({
        "--topic ordres --until-end,                 did you mean 'orders'?",
        "--include x.* --json,                       No topic matches",
        "--partition 3 --json,                       has the partitions 0 to 2",
        "--partition 0 --offset 9 --until-end,       There is no offset 9",
        "--json --group g,                           --json cannot be used with --group",
        "--since 1700000000,                         --since needs an age or a time",
        "--since 1h --until 2h,                      must be earlier",
        "--last 1 --from-beginning,                  can't be used with",
        "--key=,                                     cannot be empty",
        "--key x --key-format int64,                 does not fit the format",
        "--filter amount>1,                          'at character 1: ''amount'' is unknown'"
    })
    void shouldExplainAMistake(String options, String said) {
        assertEquals(List.of(), consume(1, options));

        assertSaid(said);
        assertFalse(logs.has("ordres"));
    }

    @Test
    void shouldCopyRecordsWithoutLoss() {
        byte[] binary = {0, -1};
        orders.get(0).addBytes(0, null, new byte[0]).addBytes(T, new byte[0], null);
        orders.get(2)
                .addBytes(
                        T,
                        binary,
                        "{ \"ä😀\": 1.0 }\r\n".getBytes(UTF_8),
                        new Header("h", null),
                        new Header("h", binary),
                        new Header("", new byte[0]));
        logs.create("copy", 3);
        List<String> lines = List.of(
                "{\"partition\":0,\"offset\":0,\"timestamp\":0,\"key\":null,\"value\":\"\",\"headers\":[]}",
                "{\"partition\":0,\"offset\":1,\"timestamp\":1700000000000,\"key\":\"\",\"value\":null,\"headers\":[]}",
                "{\"partition\":2,\"offset\":0,\"timestamp\":1700000000000,\"keyBase64\":\"AP8=\","
                        + "\"value\":\"{ \\\"ä😀\\\": 1.0 }\\r\\n\",\"headers\":[{\"name\":\"h\",\"value\":null},"
                        + "{\"name\":\"h\",\"valueBase64\":\"AP8=\"},{\"name\":\"\",\"value\":\"\"}]}");

        assertEquals(lines, consume(0, "--until-end --exact-bytes"));
        produce(0, (String.join("\r\n", lines) + "\r\n\r\n{\"note\":\"Skipped.\"}").getBytes(UTF_16), "--topic copy");

        assertEquals(lines, consume(0, "--topic copy --until-end --exact-bytes"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            delete  | 604800000 | CreateTime    | 1 | --topic orders --alter --add-config retention.ms=-1
            delete  | -1        | LogAppendTime | 1 | --alter --add-config message.timestamp.type=CreateTime
            delete  | -1        | CreateTime    | 0 | ''
            compact | 604800000 | CreateTime    | 0 | ''
            """)
    void shouldRefuseATimestampThatTheTopicWouldNotKeep(
            String policy, String retentionMs, String type, int exitCode, String said) {
        logs.settings.putAll(
                Map.of("cleanup.policy", policy, "retention.ms", retentionMs, "message.timestamp.type", type));
        byte[] line = ("{\"partition\":0,\"timestamp\":" + T + ",\"key\":\"k\",\"value\":\"v\"}").getBytes(UTF_8);

        produce(exitCode, line, "--topic orders");

        assertEquals(1 - exitCode, orders.get(0).end);
        if (exitCode == 1) {
            assertSaid(said);
            produce(0, line, "--topic orders --new-timestamps");
            assertEquals(List.of("v"), consume(0, "--since 1h --until-end"));
        }
    }

    @Test
    void shouldSayOnceThatItCannotCheckTheTopicAndThatItMergesTopics() {
        logs.ofDescribeConfigs = Errors.TOPIC_AUTHORIZATION_FAILED;
        String line = "{\"topic\":\"%s\",\"timestamp\":1,\"value\":\"v\"}\n";

        produce(0, line.repeat(4).formatted("a", "a", "b", "c").getBytes(UTF_8), "--topic orders");

        assertLinesMatch(
                List.of(
                        "Could not check whether the topic 'orders' .* DescribeConfigs on it.",
                        ".* several topics, such as 'a' and 'b'. They are all merged into 'orders'."),
                errors.toString(UTF_8).lines().toList());
        assertEquals(4, orders.stream().mapToLong(log -> log.end).sum());
    }

    @Test
    void shouldNotCreateTheTargetOfACopy() {
        produce(1, "{\"partition\":1,\"value\":\"v\"}".getBytes(UTF_8), "--topic ordres");

        assertSaid("The topic 'ordres' does not exist.");
        assertSaid("did you mean 'orders'?");
        assertSaid("--topic ordres --create --partitions N");
        assertFalse(logs.has("ordres"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            max.message.bytes | 5       | 1 | Line 3 is the first that was not stored. No later line was sent.
            max.message.bytes | 999     | 2 | Line 3 is the first that was not stored. Later lines, up to line 5, were sent
            cleanup.policy    | compact | 1 | Line 3 has no key
            """)
    void shouldNameTheFirstLineThatTheTopicRejects(String setting, String value, int stored, String said) {
        logs.settings.put(setting, value);
        orders.get(1).ofProduce = Errors.MESSAGE_TOO_LARGE;
        orders.get(2).ofProduce = Errors.MESSAGE_TOO_LARGE;
        String good = "{\"partition\":0,\"key\":\"k\",\"value\":\"v\"}\n";
        String bad = "{\"partition\":%d,\"value\":\"too large\"}\n";

        produce(1, (good + "\n" + bad + bad + good).formatted(2, 1).getBytes(UTF_8), "--topic orders --timeout 60000");

        assertSaid(said);
        assertEquals(stored, orders.get(0).end);
    }

    @Test
    void shouldChoosePartitionsByKeyOnlyOnRequest() {
        byte[] line = "{\"partition\":0,\"key\":\"a\",\"value\":\"v\"}".getBytes(UTF_8);

        produce(0, line, "--topic orders");
        assertSaid("--repartition chooses partitions by key");
        produce(0, line, "--topic orders --repartition");

        assertEquals(List.of(1L, 1L, 0L), orders.stream().map(log -> log.end).toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            {"value":"cut off                           | is not valid JSON
            {"value":"a"}{"value":"b"}                  | has more text
            {"key":"k"}                                 | has neither value
            {"vaule":"a"}                               | has the unknown field "vaule"
            {"value":"a","valueBase64":"YQ=="}          | has both
            {"valueBase64":"a b"}                       | has a valueBase64 that is not Base64
            {"value":"\\ud83d"}                         | has a value with half of
            {"value":{"amount":1}}                      | has a value that is no string
            {"value":"a","headers":[{"name":"h"}]}      | has headers that are not like
            {"value":"a","timestamp":1.5}               | has a timestamp that is not
            {"value":"a","partition":3}                 | has a record of partition 3
            {"value":"a","cut":true}                    | has a record that is marked as cut
            {"transaction":"aborted","value":"a"}       | has a record that is marked as "aborted"
            {"problem":"It was cut.","nextOffsets":{}}  | says that the download is incomplete
            """)
    void shouldStopAtALineThatCannotBeCopied(String line, String said) {
        String good = "{\"partition\":0,\"value\":\"v\"}\n";

        produce(1, (good + line + "\n" + good).getBytes(UTF_8), "--topic orders");

        assertSaid("Line 2 " + said);
        assertEquals(1, orders.stream().mapToLong(log -> log.end).sum());
    }
}
