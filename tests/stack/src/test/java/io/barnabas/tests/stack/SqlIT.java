package io.barnabas.tests.stack;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.ExampleShell;
import io.barnabas.tests.integration.Help;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.TestSecurity;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SQL on the topics of a running broker. */
@Tag("slow")
class SqlIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final long MINUTE_MS = 60_000;
    private static final String ZONE = "Asia/Kolkata";
    private static final String STILL_WAITING = "Still waiting for the brokers";

    @TempDir
    Path work;

    @BeforeEach
    void installFlink() {
        RunningProcess installed = RunningProcess.start(
                "install-component.sh",
                work,
                Map.of(),
                List.of(Installation.HOME.resolve("bin/install-component.sh").toString(), "sql"));
        assertEquals(0, installed.awaitExit(Duration.ofMinutes(5)), installed::transcript);
    }

    @Test
    @Tag("thorough")
    void shouldRunTheExamplesOfItsHelp() {
        try (LocalStack stack = new LocalStack(work)) {
            // Given
            RunningProcess started = stack.run("start", "schema-registry");
            assertTrue(started.out().contains("schema-registry is [UP]"), () -> started.transcript() + stack.logs());
            Installation.runWithInput(
                    work,
                    "one\ntwo\n",
                    "kafka-console-producer.sh",
                    "--bootstrap-server",
                    stack.bootstrap(),
                    "--topic",
                    "orders");
            String options = " --bootstrap-server " + stack.bootstrap() + " --schema-registry " + stack.registry();
            ExampleShell shell = new ExampleShell(work, Map.of(Help.SQL, Help.SQL + options));

            for (String example : Help.of(work, Help.SQL).get(0).examples()) {
                // When
                RunningProcess query = assertDoesNotThrow(() -> shell.succeed(example), stack::logs);

                // Then
                assertFalse(query.out().isEmpty(), query::transcript);
            }
        }
    }

    @Test
    @Tag("thorough")
    void shouldWaitForASlowBroker() throws IOException {
        try (LocalStack stack = new LocalStack(work)) {
            // Given: the broker holds each fetch for 6 s, and is paused at first
            stack.run("start", "kafka");
            produce(stack.bootstrap(), System.currentTimeMillis());
            Path slow = Files.writeString(
                    work.resolve("slow.properties"), "fetch.min.bytes=100000\nfetch.max.wait.ms=6000");
            RunningProcess.signal(stack.pid("kafka"), "STOP");

            // When
            try (RunningProcess describe = sql(stack, "--command-config", slow.toString(), "DESCRIBE clicks")) {
                try {
                    describe.awaitLine(STILL_WAITING, LIMIT);
                } finally {
                    RunningProcess.signal(stack.pid("kafka"), "CONT");
                }

                // Then: the topic does not count as empty
                assertEquals(0, describe.awaitExit(LIMIT), describe::transcript);
                assertTrue(describe.out().toString().contains("page"), describe::transcript);
            }
        }
    }

    @Test
    @Tag("thorough")
    void shouldFailAtTheTimeLimitIfNoBrokerHasAnswered() {
        try (LocalStack stopped = new LocalStack(work);
                RunningProcess query = sql(stopped, "--time-limit", "5", "SHOW TABLES")) {
            assertEquals(1, query.awaitExit(LIMIT), query::transcript);
            assertEquals(List.of("The time limit has passed before the statement could start."), errors(query));
        }
    }

    @Test
    @Tag("thorough")
    void shouldNameAWrongPasswordAndAMissingPermission() {
        // Given
        String secured = "127.0.0.1:" + Ports.free();
        String login = TestSecurity.jaas("PLAIN", "alice", "user_alice=\"alice-secret\"");
        try (LocalCluster cluster = new LocalCluster(work)) {
            cluster.startZooKeeper();
            cluster.startBroker(
                    "listeners=PLAINTEXT://" + cluster.bootstrap() + ",SASL_PLAINTEXT://" + secured,
                    "sasl.enabled.mechanisms=PLAIN",
                    "listener.name.sasl_plaintext.plain.sasl.jaas.config=" + login,
                    "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                    "super.users=User:ANONYMOUS");
            cluster.tool("kafka-topics.sh", "--create", "--topic", "clicks");
            cluster.tool(
                    "kafka-acls.sh",
                    "--add --allow-principal User:alice --operation Describe --topic clicks".split(" "));
            cluster.toolWithInput("{}\n", "kafka-console-producer.sh", "--topic", "clicks");

            Map.of(login.replace("secret", "guess"), "Invalid username or password", login, "Not authorized")
                    .forEach((jaas, cause) -> {
                        Path settings = Installation.write(
                                work.resolve("client.properties"),
                                "security.protocol=SASL_PLAINTEXT",
                                "sasl.mechanism=PLAIN",
                                "sasl.jaas.config=" + jaas);

                        // When
                        RunningProcess query = Installation.run(
                                work,
                                Help.SQL,
                                "--bootstrap-server=" + secured,
                                "--schema-registry=http://127.0.0.1:" + Ports.free(),
                                "--command-config=" + settings,
                                "SELECT * FROM clicks");

                        // Then
                        assertEquals(1, query.awaitExit(LIMIT), query::transcript);
                        assertTrue(query.said(cause), query::transcript);
                    });
        }
    }

    @Test
    void shouldCountTheRecordsOfWindowsThatAreStillOpen() {
        // Given: a topic that has data in one of its partitions only
        try (LocalStack stack = new LocalStack(work)) {
            RunningProcess started = stack.run("start", "kafka");
            assertTrue(started.out().contains("kafka is [UP]"), () -> started.transcript() + stack.logs());
            RunningProcess created = Installation.run(
                    work,
                    "kafka-topics.sh",
                    "--bootstrap-server",
                    stack.bootstrap(),
                    "--create",
                    "--topic",
                    "clicks",
                    "--partitions",
                    "2");
            assertEquals(List.of("Created topic clicks."), created.out(), created::transcript);
            Instant firstMinute = Instant.now().truncatedTo(ChronoUnit.MINUTES).minusSeconds(120);
            produce(stack.bootstrap(), firstMinute.toEpochMilli());

            // When
            RunningProcess query = sql(
                    stack,
                    "--skip-unfit",
                    "--max-rows",
                    "2",
                    "SELECT window_start, page, COUNT(*) FROM TABLE(TUMBLE(TABLE clicks, DESCRIPTOR(ts), INTERVAL '1' MINUTE))"
                            + " GROUP BY window_start, window_end, page");

            // Then
            assertEquals(0, query.awaitExit(LIMIT), query::transcript);
            assertEquals(
                    List.of(row(firstMinute), row(firstMinute.plusSeconds(60))),
                    query.out().stream().sorted().toList(),
                    query::transcript);
        }
    }

    @Test
    @Tag("thorough")
    void shouldWaitForARegistryThatGoesAwayDuringAnInsert() throws Exception {
        try (LocalStack stack = startWithRegistry();
                KafkaProducer<byte[], byte[]> producer = producer(stack, Map.of())) {
            // Given
            byte[] first = register(stack, "");
            producer.send(order(first, 1)).get();
            try (RunningProcess insert = sql(stack, "INSERT INTO copies SELECT n FROM orders; SELECT n FROM copies");
                    RunningProcess withShortTimeout = sql(stack, "--registry-wait", "1", "SELECT n FROM orders")) {
                insert.awaitLine("{\"n\":1}", LIMIT);
                withShortTimeout.awaitLine("{\"n\":1}", LIMIT);
                // A statement already has the version that is the latest when it starts.
                byte[] second = register(stack, ",{'name':'added','type':'null','default':null}");

                // When
                stack.run("stop", "schema-registry");
                producer.send(order(second, 2)).get();
                producer.send(order(first, 3)).get();
                insert.awaitLine("Retrying for up to 300 s", LIMIT);
                int exitCode = withShortTimeout.awaitExit(LIMIT);
                stack.run("start", "schema-registry");

                // Then
                insert.awaitLine("{\"n\":3}", LIMIT);
                assertEquals(List.of("{\"n\":1}", "{\"n\":2}", "{\"n\":3}"), insert.out());
                assertEquals(1, exitCode);
                assertEquals(2, errors(withShortTimeout).size(), withShortTimeout::transcript);
                assertTrue(
                        errors(withShortTimeout).get(1).startsWith("The schema registry "),
                        withShortTimeout::transcript);
            }
        }
    }

    @Test
    @Tag("thorough")
    void shouldReadOnlyCommittedRecordsAndKeepTimesExact() throws Exception {
        try (LocalStack stack = startWithRegistry();
                KafkaProducer<byte[], byte[]> producer = producer(stack, Map.of("transactional.id", "orders"))) {
            // Given: most records are text, but aborted. Markers and an open transaction are at the end.
            byte[] schema = register(stack, "");
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(order(schema, 1));
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(order(schema, 2));
            for (int i = 0; i < 5; i++) {
                producer.send(new ProducerRecord<>("orders", new byte[] {'x'})).get();
            }
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(order(schema, 3)).get();

            // When
            try (RunningProcess insert = sql(
                    stack,
                    "--until-now",
                    "CREATE TABLE times (n INT, instant TIMESTAMP_LTZ(6), wall TIMESTAMP(6)) WITH ('format' = 'avro');"
                            + " INSERT INTO times SELECT n, made, made FROM orders")) {
                assertEquals(0, insert.awaitExit(LIMIT), insert::transcript);
            }

            // Then
            try (RunningProcess query = sql(stack, "--until-now", "SELECT n, instant, wall FROM times")) {
                assertEquals(0, query.awaitExit(LIMIT), query::transcript);
                assertEquals(
                        List.of("{'n':1,'instant':'1969-12-31T23:59:59.999999Z','wall':'1970-01-01T05:29:59.999999'}"
                                .replace('\'', '"')),
                        query.out());
            }
        }
    }

    @Test
    @Tag("thorough")
    void shouldCopyRecordsExactlyWithTheSchemasOfTheSubjects() throws Exception {
        try (LocalStack stack = startWithRegistry();
                KafkaProducer<byte[], byte[]> producer = producer(stack, Map.of())) {
            // Given: no record has the latest version, and an earlier command has declared the targets
            producer.send(order(register(stack, ""), 1)).get();
            register(stack, ",{'name':'added','type':'int','default':7}");
            String avro = " WITH ('format' = 'avro');";
            succeed(
                    stack,
                    "CREATE TABLE copies (n INT, made TIMESTAMP_LTZ(6), added INT)" + avro
                            + "CREATE TABLE events (ts TIMESTAMP_LTZ(6), price DECIMAL(4, 2))" + avro);

            // When
            succeed(stack, "INSERT INTO copies SELECT * FROM orders; INSERT INTO events SELECT made, 1.5 FROM orders");

            // Then: plain JSON would show the price as 1.5
            assertEquals(
                    List.of("{\"added\":7}", "{\"ts\":\"1969-12-31T23:59:59.999999Z\",\"price\":1.50}"),
                    succeed(stack, "SELECT added FROM copies; SELECT * FROM events"));
            try (RunningProcess insert =
                    sql(stack, "--until-now", "INSERT INTO events SELECT made, 100.00 FROM orders")) {
                assertEquals(1, insert.awaitExit(LIMIT), insert::transcript);
                assertTrue(insert.transcript().contains("100.00 does not fit"), insert::transcript);
            }
        }
    }

    @Test
    @Tag("thorough")
    void shouldFailAtAValueThatDoesNotFitUntilItsTypeIsDeclared() {
        try (LocalStack stack = new LocalStack(work)) {
            // Given: the sample has only the oldest and newest records
            stack.run("start", "kafka");
            try (KafkaProducer<byte[], byte[]> producer = producer(stack, Map.of())) {
                for (int i = 0; i < 5_000; i++) {
                    String json = "{\"ts\":" + (i == 2_400 ? 0 : 1_767_225_600) + ",\"price\":"
                            + (i == 2_500 ? "10.5" : "10") + "}";
                    producer.send(new ProducerRecord<>("prices", 0, null, json.getBytes(StandardCharsets.UTF_8)));
                }
            }
            String sum = "SELECT SUM(price) AS total FROM prices";
            String declare = "CREATE TABLE prices (ts BIGINT, price %s);";

            // Then
            assertFails(
                    stack, sum, "offset 2400 of partition 0 of prices cannot be read. The value 0 in the column ts");
            assertFails(
                    stack,
                    declare.formatted("BIGINT") + sum,
                    "offset 2500 of partition 0 of prices cannot be read. The value 10.5");
            assertEquals(List.of("{\"total\":50000.50}"), succeed(stack, declare.formatted("DECIMAL(10, 2)") + sum));
            assertFails(stack, "CREATE TABLE prices AS SELECT 1 AS price", "already has records");

            // When: the target has another order, and an unknown field and a text are outside the sample
            try (KafkaProducer<byte[], byte[]> producer = producer(stack, Map.of())) {
                String payment = "{'payer':'ann','payee':'bob','geo':{'x':1,'y':2},'amount':1234567890123456.78%s}";
                for (int i = 0; i < 5_000; i++) {
                    producer.send(
                            json("payments", i == 2_500 ? "text" : payment.formatted(i == 2_400 ? ",'tip':1" : "")));
                }
                for (String target : List.of("first", "archive")) {
                    producer.send(json(target, "{'payee':'bob','amount':1,'geo':{'y':2,'x':1},'payer':'ann'}"));
                }
            }
            String copy = "/* all of it */ INSERT INTO %s SELECT * FROM payments";

            // Then
            assertFails(stack, copy.formatted("first"), "offset 2400 of partition 0 of payments has the field tip");
            try (RunningProcess insert = sql(stack, "--until-now", "--skip-unfit", copy.formatted("archive"))) {
                assertEquals(0, insert.awaitExit(LIMIT), insert::transcript);
                assertTrue(insert.said("Skipped records of payments: 1."), insert::transcript);
                assertTrue(insert.said("without an unknown field: 1."), insert::transcript);
            }
            assertEquals(
                    List.of("{\"payer\":\"ann\",\"x\":1,\"total\":6171604882727160444.22}"),
                    succeed(stack, "SELECT payer, geo.x, SUM(amount) AS total FROM archive GROUP BY payer, geo.x"));
        }
    }

    private static ProducerRecord<byte[], byte[]> json(String topic, String value) {
        return new ProducerRecord<>(topic, 0, null, value.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    /** The standard error of a command, without the notice that a busy machine can cause. */
    static List<String> errors(RunningProcess sql) {
        return sql.err().stream()
                .filter(line -> !line.startsWith(STILL_WAITING))
                .toList();
    }

    private void assertFails(LocalStack stack, String statements, String error) {
        try (RunningProcess process = sql(stack, "--until-now", statements)) {
            assertEquals(1, process.awaitExit(LIMIT), process::transcript);
            assertTrue(String.join("\n", process.err()).contains(error), process::transcript);
        }
    }

    private List<String> succeed(LocalStack stack, String statements) {
        try (RunningProcess process = sql(stack, "--until-now", statements)) {
            assertEquals(0, process.awaitExit(LIMIT), process::transcript);
            return process.out();
        }
    }

    private LocalStack startWithRegistry() {
        LocalStack stack = new LocalStack(work);
        stack.run("start", "schema-registry");
        return stack;
    }

    private RunningProcess sql(LocalStack stack, String... arguments) {
        String[] all = Stream.concat(
                        Stream.of("--bootstrap-server", stack.bootstrap(), "--schema-registry", stack.registry()),
                        Stream.of(arguments))
                .toArray(String[]::new);
        return Installation.start(work, Map.of("TZ", ZONE), Help.SQL, all);
    }

    private static KafkaProducer<byte[], byte[]> producer(LocalStack stack, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", stack.bootstrap());
        // A query that waits for an open transaction must fail the test before the broker aborts it.
        settings.put("transaction.timeout.ms", (int) LIMIT.multipliedBy(3).toMillis());
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Registers a version of the orders' schema, and returns the prefix with its id. */
    private static byte[] register(LocalStack stack, String moreFields) throws IOException, InterruptedException {
        String schema = "{'type':'record','name':'Order','fields':[{'name':'n','type':'int'},"
                + "{'name':'made','type':{'type':'long','logicalType':'timestamp-micros'}}" + moreFields + "]}";
        HttpRequest request = HttpRequest.newBuilder(URI.create(stack.registry() + "/subjects/orders-value/versions"))
                .header("Content-Type", "application/json")
                .timeout(LIMIT)
                .POST(HttpRequest.BodyPublishers.ofString("{\"schema\":\"" + schema.replace("'", "\\\"") + "\"}"))
                .build();
        String answer = HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
        Matcher id = Pattern.compile("\"id\":(\\d+)").matcher(answer);
        assertTrue(id.find(), answer);
        return new byte[] {0, 0, 0, 0, Byte.parseByte(id.group(1))};
    }

    /** An order from one microsecond before 1970, with the id of its schema in a header. */
    private static ProducerRecord<byte[], byte[]> order(byte[] schema, int n) {
        ProducerRecord<byte[], byte[]> order = new ProducerRecord<>("orders", new byte[] {(byte) (2 * n), 1});
        order.headers().add("__value_schema_id", schema);
        return order;
    }

    private static String row(Instant minute) {
        String start = LocalDateTime.ofInstant(minute, ZoneId.of(ZONE)).format(DateTimeFormatter.ISO_LOCAL_DATE_TIME);
        return "{\"window_start\":\"" + start + "\",\"page\":\"/home\",\"EXPR$2\":1}";
    }

    private static void produce(String bootstrap, long startMs) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer())) {
            for (long time : new long[] {startMs, startMs + MINUTE_MS}) {
                producer.send(new ProducerRecord<>("clicks", 0, time, null, "{\"page\": \"/home\"}"));
            }
            // A record that is not JSON ends a query without --skip-unfit.
            producer.send(new ProducerRecord<>("clicks", 0, startMs, null, "/home"));
        }
    }
}
