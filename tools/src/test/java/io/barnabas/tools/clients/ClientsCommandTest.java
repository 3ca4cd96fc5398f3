package io.barnabas.tools.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Json;
import io.barnabas.common.message.DescribeClientsRequestData;
import io.barnabas.common.message.DescribeClientsResponseData;
import io.barnabas.common.message.DescribeClientsResponseData.ClientTopic;
import io.barnabas.common.message.DescribeClientsResponseData.DescribedClient;
import io.barnabas.common.message.DescribeClientsResponseData.OutdatedApi;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.ScriptedCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Brokers 1 and 2 are ours, 3 is Apache's, and 4 is not running. */
@Timeout(30)
class ClientsCommandTest {
    private static final String HOSTILE = "\033[2J\u009b1m\u202e\n";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final ScriptedCluster cluster = new ScriptedCluster();
    private final List<DescribedClient> onFirst = new CopyOnWriteArrayList<>();
    private final List<DescribedClient> onSecond = new CopyOnWriteArrayList<>();

    ClientsCommandTest() throws IOException {
        cluster.addPartition("orders", 1, 4);
        cluster.serve(ApiKeys.DESCRIBE_CLIENTS, (id, request) -> new DescribeClientsResponseData()
                .setUptimeMs(id * 60_000L)
                .setClients((id == 1 ? onFirst : onSecond)
                        .stream()
                                .filter(client -> ((DescribeClientsRequestData) request).outdated()
                                        != client.outdatedApis().isEmpty())
                                .toList()));
        onFirst.add(client("alice", "writer", 5)
                .setBytesInRate(2_000_000)
                .setLastThrottleMs(20)
                .setTopics(List.of(new ClientTopic().setName("orders").setByteRate(1_900_000))));
        onSecond.add(client("alice", "writer", 4).setLastThrottleMs(30));
        onSecond.add(client("bob", "reader", 7)
                .setAddress("10.0.0.12")
                .setBytesOutRate(3_000)
                .setErrorRate(2)
                .setLastError(Errors.OFFSET_OUT_OF_RANGE.code()));
        onSecond.add(client("kafka", "fetcher", 1).setIsBroker(true));
    }

    private static DescribedClient client(String user, String clientId, double rate) {
        return new DescribedClient()
                .setUser(user)
                .setClientId(clientId)
                .setAddress("10.0.0.1")
                .setSoftware("sarama 1.0")
                .setProcessingMsRate(rate)
                .setRequestRate(10 * rate);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private int run(String words) {
        out.reset();
        return new ClientsCommand(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), false)
                .run(("--bootstrap-server " + cluster.bootstrap() + " " + words).split(" "));
    }

    private String out() {
        return out.toString(UTF_8).replace(System.lineSeparator(), "\n");
    }

    private List<?> valuesInJson(String name) {
        List<?> clients = (List<?>) Json.object(out.toByteArray(), "the output").get("clients");
        return clients.stream().map(client -> ((Map<?, ?>) client).get(name)).toList();
    }

    @Test
    void shouldAddUpTheBrokersAndNameThoseThatItCannotSee() {
        assertEquals(0, run("--limit 2"));

        assertEquals(
                """
                3 clients on 2 brokers. Requests: 170/s, in: 2 MB/s, out: 3 kB/s.
                The clients of broker 3 are not shown: it runs Apache Kafka.
                The clients of broker 4 are not shown: it is not running.

                USER   CLIENT-ID  ADDRESS    SOFTWARE    TIME      REQUESTS  IN      OUT     ERRORS  THROTTLE  SEEN  TOPICS           CAUSE
                alice  writer     10.0.0.1   sarama 1.0  9.0 ms/s  90/s      2 MB/s  -       -       30 ms     now   orders 1.9 MB/s
                bob    reader     10.0.0.12  sarama 1.0  7.0 ms/s  70/s      -       3 kB/s  2/s     -         now                    OFFSET_OUT_OF_RANGE
                1 more row. --limit 0 prints all.
                """,
                out());
    }

    @ParameterizedTest
    @CsvSource({
        "--sort out, requestsPerSec, '[70, 90, 10]'",
        "--user bob, requestsPerSec, [70]",
        "--client-id .*ter, requestsPerSec, [90]",
        "--address 10.0.0.1, requestsPerSec, '[90, 10]'",
        "--software librdkafka.*, requestsPerSec, []",
        "--topic orders, requestsPerSec, [90]",
        "--no-brokers, requestsPerSec, '[90, 70]'",
        "--broker 1, requestsPerSec, [50]",
        "--group-by address, requestsPerSec, '[100, 70]'",
        "'--group-by client-id,user --limit 1', throttleMs, [30]"
    })
    void shouldSortFilterAndGroup(String options, String name, String expected) {
        assertEquals(0, run("--json " + options), err::toString);

        assertEquals(
                expected,
                valuesInJson(name).stream()
                        .map(value -> ((Number) value).longValue())
                        .toList()
                        .toString());
    }

    @Test
    void shouldPrintNoControlCharactersOfANameAndKeepItInJson() {
        // Given
        onFirst.add(client(HOSTILE, HOSTILE, 100));

        // When, then
        run("--limit 1");
        assertTrue(out().contains("\\u001b[2J\\u009b1m\\u202e\\u000a"), this::out);
        assertTrue(out().matches("[ -~\n]*"), this::out);

        // When, then
        run("--limit 1 --json");
        assertTrue(out().matches("[ -~]*\n"), this::out);
        assertEquals(List.of(HOSTILE), valuesInJson("clientId"));
    }

    @Test
    void shouldSucceedWithOutdatedOnlyIfNoClientCanBe() {
        assertEquals(0, run("--outdated --broker 1 --broker 2"));
        assertEquals(2, run("--outdated"));

        // When
        onSecond.add(client("carol", "nightly", 0)
                .setSoftware("")
                .setIdleMs(90_000)
                .setOutdatedApis(List.of(new OutdatedApi().setName("Produce").setVersion((short) 2))));

        // Then
        assertEquals(2, run("--outdated --broker 1 --broker 2"));
        assertEquals(
                """
                Kafka 4 would refuse requests of 1 client on 2 brokers.
                A broker knows only the requests since its start. The last start was 1 min ago.

                USER   CLIENT-ID  ADDRESS   SOFTWARE   REQUESTS  SEEN       REFUSED     TOPICS
                carol  nightly    10.0.0.1  (unknown)  -         1 min ago  Produce v2
                """,
                out());
    }

    @Test
    void shouldListTheClientsWhoseLastTransactionHadVersion1() {
        assertEquals(0, run("--exposed --broker 1 --broker 2"));

        // When
        onFirst.add(client("carol", "rdkafka", 2).setEndTxnVersion((short) 1));
        onFirst.add(client("dave", "java", 1)
                .setEndTxnVersion((short) 4)
                .setErrorRate(2)
                .setLastError(Errors.CONCURRENT_TRANSACTIONS.code()));
        onFirst.add(client("erin", "switched", 1).setEndTxnVersion((short) 5));
        onSecond.add(client("erin", "switched", 1).setEndTxnVersion((short) 4).setEndTxnAgeMs(9));

        // Then
        assertEquals(2, run("--exposed --broker 1 --broker 2"));
        assertEquals(
                """
                A delayed request can tear transactions of 2 clients on 2 brokers. Clients that are idle for 10 minutes are not known.
                The feature transaction.version is off. See docs/develop/transactions.md.

                USER   CLIENT-ID  ADDRESS   SOFTWARE    REQUESTS  SEEN  REASON       TOPICS
                carol  rdkafka    10.0.0.1  sarama 1.0  20/s      now   old client
                dave   java       10.0.0.1  sarama 1.0  10/s      now   feature off
                """,
                out());
    }

    @Test
    void shouldFailIfNoBrokerCanBeSeen() {
        assertEquals(1, run("--broker 3"));

        assertTrue(err.toString(UTF_8).contains("broker 3 are not shown: it runs Apache Kafka"), err::toString);
    }
}
