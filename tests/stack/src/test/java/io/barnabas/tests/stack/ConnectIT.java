package io.barnabas.tests.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connectors in the stack. All tests share one start of it. */
@Tag("slow")
class ConnectIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    static Path work;

    private static LocalStack stack;

    @BeforeAll
    static void startAll() {
        stack = new LocalStack(work);
        RunningProcess started = stack.run("start");
        assertTrue(started.out().contains("connect is [UP]"), () -> started.transcript() + stack.logs());
    }

    @AfterAll
    static void stopAll() {
        stack.close();
    }

    @Test
    void shouldCopyAGrowingFileIntoATopic() throws IOException {
        // Given
        Path file = Files.writeString(work.resolve("test.txt"), "first\nsecond\n");

        // When
        RunningProcess loaded = stack.run("load", "file-source");
        assertEquals(List.of("Loading file-source", "file-source is [RUNNING]"), loaded.out(), loaded::transcript);
        Files.writeString(file, "third\n", StandardOpenOption.APPEND);

        // Then
        RunningProcess consumed = Installation.run(
                work,
                "kafka-avro-console-consumer.sh",
                "--bootstrap-server",
                stack.bootstrap(),
                "--property",
                "schema.registry.url=" + stack.registry(),
                "--topic",
                "connect-test",
                "--from-beginning",
                "--max-messages",
                "3");
        assertEquals(List.of("\"first\"", "\"second\"", "\"third\""), consumed.out(), consumed::transcript);
        assertTrue(stack.run("status").out().contains("file-source is [RUNNING]"));
        assertEquals(
                List.of("file-source is [REMOVED]"),
                stack.run("unload", "file-source").out());
    }

    @Test
    @Tag("thorough")
    void shouldHideTheMessagesOfAValidationOnlyIfItHasAVariable() throws Exception {
        assertTrue(validateTasksMax("many").contains("Invalid value many"));
        String hidden = validateTasksMax("${env:PATH}");
        assertTrue(hidden.contains("The message is hidden") && !hidden.contains("Invalid value"), hidden);
    }

    private static String validateTasksMax(String value) throws Exception {
        String settings = "{\"connector.class\":\"FileStreamSource\",\"tasks.max\":\"" + value + "\"}";
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(stack.connect() + "/connector-plugins/FileStreamSource/config/validate"))
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(settings))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(LIMIT)
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    @Tag("thorough")
    void shouldReadARecordOfTheAvroProducerWithBrokersFromZooKeeper() {
        // Given
        RunningProcess produced = Installation.runWithInput(
                work,
                "{\"id\": 7}\n",
                "kafka-avro-console-producer.sh",
                "--bootstrap-server",
                stack.bootstrap(),
                "--property",
                "schema.registry.url=" + stack.registry(),
                "--property",
                "value.schema={\"type\":\"record\",\"name\":\"Order\",\"fields\":[{\"name\":\"id\",\"type\":\"int\"}]}",
                "--topic",
                "orders");
        assertEquals(0, produced.awaitExit(LIMIT), produced::transcript);

        // When
        RunningProcess consumed = Installation.run(
                work,
                "kafka-avro-console-consumer.sh",
                "--zookeeper",
                stack.zooKeeper(),
                "--property",
                "schema.registry.url=" + stack.registry(),
                "--topic",
                "orders",
                "--from-beginning",
                "--max-messages",
                "1");

        // Then
        assertEquals(List.of("{\"id\":7}"), consumed.out(), consumed::transcript);
    }

    @Test
    @Tag("thorough")
    void shouldCopyATableOfPostgresThroughATopicIntoAnotherTable() {
        // Given
        Optional<PostgresServer> installed = PostgresServer.start();
        assumeTrue(installed.isPresent(), "PostgreSQL is not installed");
        try (PostgresServer postgres = installed.get()) {
            postgres.query("CREATE TABLE customers (id int PRIMARY KEY, name text, credit numeric(10,2))");
            postgres.query("INSERT INTO customers VALUES (1, 'Ada', 12.50), (2, 'Grace', NULL)");

            // When
            load("customers", source(postgres));
            load("customers-copy", sink(postgres));

            // Then
            awaitCopy(postgres, List.of("1|Ada|12.50", "2|Grace|"));
            postgres.query("UPDATE customers SET credit = 7 WHERE id = 2");
            postgres.query("DELETE FROM customers WHERE id = 1");
            postgres.query("INSERT INTO customers VALUES (3, 'Alan', 1)");
            awaitCopy(postgres, List.of("2|Grace|7.00", "3|Alan|1.00"));

            // The source keeps a connection to the database.
            stack.run("unload", "customers");
            stack.run("unload", "customers-copy");
        }
    }

    private static void load(String connector, String... settings) {
        Path file = Installation.write(work.resolve(connector + ".properties"), settings);
        RunningProcess loaded = stack.run("load", connector, "-d", file.toString());
        assertTrue(loaded.out().contains(connector + " is [RUNNING]"), () -> loaded.transcript() + stack.logs());
    }

    private static String[] source(PostgresServer postgres) {
        return new String[] {
            "connector.class=io.debezium.connector.postgresql.PostgresConnector",
            "database.hostname=127.0.0.1",
            "database.port=" + postgres.port,
            "database.user=postgres",
            "database.password=none",
            "database.dbname=postgres",
            "plugin.name=pgoutput",
            "topic.prefix=shop",
            "table.include.list=public.customers"
        };
    }

    private static String[] sink(PostgresServer postgres) {
        return new String[] {
            "connector.class=io.debezium.connector.jdbc.JdbcSinkConnector",
            "connection.url=jdbc:postgresql://127.0.0.1:" + postgres.port + "/postgres",
            "connection.username=postgres",
            "connection.password=none",
            "topics=shop.public.customers",
            "collection.name.format=customers_copy",
            "primary.key.mode=record_key",
            "insert.mode=upsert",
            "delete.enabled=true",
            "schema.evolution=basic"
        };
    }

    private static void awaitCopy(PostgresServer postgres, List<String> rows) {
        Await.until(
                "the copy has " + rows,
                LIMIT,
                () -> postgres.query("SELECT id, name, credit FROM customers_copy ORDER BY id")
                        .equals(rows),
                stack::logs);
    }
}
