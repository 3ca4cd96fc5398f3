package io.barnabas.tests.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.common.Await;
import io.barnabas.connect.elasticsearch.OpenSearchNode;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private static final String SECRET = "swordfish";
    private static final ObjectMapper EXACT_JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    private static final String ORDER_ROW =
            "9007199254740993|Ada|12345678901234567.00|%s|2026-01-31 08:15:00.25|visa||0|b";
    private static final String ORDER_DOCUMENT =
            """
            {"id": 9007199254740993, "customer": {"name": "Ada"}, "total": 12345678901234567.00, "rate": 0.19,
             "placed": "2026-01-31T08:15:00.250Z", "tags": ["a", "b"], "counts": {"pen": 2}, "pay": {"card": "visa", "cash": null},
             "points": 0}""";

    @TempDir
    static Path work;

    private static LocalStack stack;

    @BeforeAll
    static void startAll() {
        stack = new LocalStack(work);
        Installation.write(work.resolve("secrets"), "password=" + SECRET);
        stack.set(
                "connect-distributed.properties",
                "config.providers=file",
                "config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider");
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
    void shouldShowNoValueOfAConfigProviderInAValidation() throws Exception {
        assertTrue(validate("tasks.max", "many").contains("Invalid value many"));
        for (String setting : List.of("tasks.max", "transforms", "predicates")) {
            String response = validate(setting, "${file:" + work.resolve("secrets") + ":password}");
            assertTrue(response.contains(setting) && !response.contains(SECRET), response);
        }
    }

    private static String validate(String setting, String value) throws Exception {
        return send(
                "PUT",
                "/connector-plugins/FileStreamSource/config/validate",
                Map.of("connector.class", "FileStreamSource", setting, value));
    }

    @Test
    @Tag("thorough")
    void shouldNeitherStoreNorRunAConnectorWithASettingThatConnect4Ignores() throws Exception {
        // Given
        Map<String, String> settings = new HashMap<>(Map.of(
                "connector.class", "FileStreamSink",
                "topics", "accounts",
                "transforms", "drop",
                "transforms.drop.type", "org.apache.kafka.connect.transforms.ReplaceField$Value"));
        Map<String, String> removed = Map.of("transforms.drop.blacklist", "iban");
        String cure = "Rename it to transforms.drop.exclude.";
        send("PUT", "/connectors/old/config", settings);
        settings.putAll(removed);

        // When: only a patch can still store the setting, as a worker of 3.9 did
        String refusal = send("PUT", "/connectors/old/config", settings);
        send("PATCH", "/connectors/old/config", removed);

        // Then
        assertTrue(refusal.contains(cure), refusal);
        Await.until("the connector fails", LIMIT, () -> stack.run("status").said(cure), stack::logs);
        stack.run("unload", "old");
    }

    private static String send(String method, String path, Map<String, String> settings) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(stack.connect() + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(EXACT_JSON.writeValueAsString(settings)))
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

    @Test
    @Tag("thorough")
    void shouldStoreProtobufAndJsonOfConfluentsSerializersInPostgresAndInAnIndex() throws Exception {
        // Given
        Path clients = Installation.HOME.resolve("tests/conformance/target/strangers");
        assumeTrue(
                Files.exists(clients.resolve("installed/confluent-kafka-registry")),
                "scripts/conformance has not installed Python's client");
        Optional<PostgresServer> installed = PostgresServer.start();
        assumeTrue(installed.isPresent(), "PostgreSQL is not installed");
        try (PostgresServer postgres = installed.get();
                OpenSearchNode search = new OpenSearchNode(work.resolve("search"))) {
            String url = search.startAndGetUrl();
            writeOrders(clients.resolve("python/bin/python"));

            for (String converter : List.of("protobuf.ProtobufConverter", "json.JsonSchemaConverter")) {
                // When
                String format = converter.substring(0, converter.indexOf('.'));
                String topic = "orders-" + format;
                String common = String.join(
                        "\n",
                        "topics=" + topic,
                        "value.converter=io.confluent.connect." + converter,
                        "value.converter.schema.registry.url=" + stack.registry(),
                        "value.converter.generate.index.for.unions=false");
                load(format + "-table", common, tableSink(postgres, format));
                load(
                        format + "-index",
                        common,
                        "connector.class=io.barnabas.connect.elasticsearch.ElasticsearchSinkConnector",
                        "connection.url=" + url,
                        "key.ignore=true");

                // Then
                String query =
                        "SELECT id, customer_name, total, rate, placed, pay_card, pay_cash, points, tags[2] FROM "
                                + format + "_orders ORDER BY id";
                Await.until(
                        "the table has the orders",
                        LIMIT,
                        () -> postgres.query(query).size() == 2,
                        stack::logs);
                String rate = format.equals("json") ? "0.19" : "0.190000000000000000";
                assertEquals(List.of("2||||||||", ORDER_ROW.formatted(rate)), postgres.query(query));
                Await.until(
                        "the index has the order",
                        LIMIT,
                        () -> firstDocument(url, topic).has("id"),
                        stack::logs);
                assertEquals(EXACT_JSON.readTree(ORDER_DOCUMENT), firstDocument(url, topic));
                stack.run("unload", format + "-table");
                stack.run("unload", format + "-index");
            }
        }
    }

    private static void writeOrders(Path python) {
        Path script = Installation.HOME.resolve("tests/stack/src/test/resources/write_orders.py");
        List<String> command = List.of(python.toString(), script.toString(), stack.bootstrap(), stack.registry());
        try (RunningProcess writer = RunningProcess.start("write_orders.py", work, Map.of(), command)) {
            assertEquals(0, writer.awaitExit(LIMIT), writer::transcript);
        }
    }

    /** A table has no columns for structs, and the transformation that flattens them refuses maps. */
    private static String tableSink(PostgresServer postgres, String format) {
        return """
                connector.class=io.debezium.connector.jdbc.JdbcSinkConnector
                connection.url=jdbc:postgresql://127.0.0.1:%d/postgres
                connection.username=postgres
                connection.password=none
                collection.name.format=%s_orders
                schema.evolution=basic
                transforms=drop,flatten
                transforms.drop.type=org.apache.kafka.connect.transforms.ReplaceField$Value
                transforms.drop.exclude=counts
                transforms.flatten.type=org.apache.kafka.connect.transforms.Flatten$Value
                transforms.flatten.delimiter=_"""
                .formatted(postgres.port, format);
    }

    private static JsonNode firstDocument(String url, String topic) throws IOException {
        try (InputStream document = URI.create(url + "/" + topic + "/_source/" + topic + "%2B0%2B0")
                .toURL()
                .openStream()) {
            return EXACT_JSON.readTree(document);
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
