package io.barnabas.tests.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.ExampleShell;
import io.barnabas.tests.integration.Help;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SQL on the topics of a running broker. */
class SqlIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final long MINUTE_MS = 60_000;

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
            ExampleShell shell = new ExampleShell(work, Map.of(Help.SQL, "BARNABAS_NO_CDS=true " + Help.SQL + options));

            for (String example : Help.of(work, Help.SQL).get(0).examples()) {
                // When
                RunningProcess query = shell.succeed(example);

                // Then
                assertFalse(query.out().isEmpty(), query::transcript);
            }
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
            RunningProcess query = Installation.start(
                    work,
                    Map.of("BARNABAS_NO_CDS", "true"),
                    "kafka-sql.sh",
                    "--bootstrap-server",
                    stack.bootstrap(),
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

    private static String row(Instant minute) {
        String start =
                LocalDateTime.ofInstant(minute, ZoneId.systemDefault()).format(DateTimeFormatter.ISO_LOCAL_DATE_TIME);
        return "{\"window_start\":\"" + start + "\",\"page\":\"/home\",\"EXPR$2\":1}";
    }

    private static void produce(String bootstrap, long startMs) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer())) {
            for (long time : new long[] {startMs, startMs + MINUTE_MS}) {
                producer.send(new ProducerRecord<>("clicks", 0, time, null, "{\"page\": \"/home\"}"));
            }
            // A record that is not JSON does not end the query.
            producer.send(new ProducerRecord<>("clicks", 0, startMs, null, "/home"));
        }
    }
}
