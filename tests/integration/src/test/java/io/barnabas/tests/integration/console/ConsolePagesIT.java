package io.barnabas.tests.integration.console;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.SchemaRegistries;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens every page of the console in a real browser, on a phone and on a large screen, with hostile names and values. axe-core checks
 * their accessibility. {@code -Dscreenshots=FOLDER} saves a picture of each.
 */
@Tag("thorough")
class ConsolePagesIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String ENTER = "\uE007";
    private static final String DOWN = "\uE015";
    private static final String ESCAPE = "\uE00C";

    /** A browser changes such line breaks in a form, and drops the first one. */
    private static final String TRACE = "\nFailure\r\n" + "\tat a.long.Name.of(Method.java:1)\r\n".repeat(100);

    /** Markup, quotes, and a word that is wider than a phone. */
    private static final String HOSTILE = "'\"><i id=injected>&amp;" + "W".repeat(80);

    /** Returns the faults of the page. It stops the live parts, which would change the page under axe-core. */
    static final String CHECK =
            """
            document.addEventListener("htmx:beforeSwap", (event) => event.preventDefault());
            const faults = [];
            if (document.getElementById("injected")) faults.push("a name became markup");
            if (document.documentElement.scrollWidth > innerWidth) faults.push("it is wider than the screen");
            return axe.run({ resultTypes: ["violations"] })
              .then((result) => [...faults, ...result.violations.map((rule) => `${rule.id}: ${rule.nodes[0].html}`)]);
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private final String console = "127.0.0.1:" + Ports.free();
    private final List<String> faults = new ArrayList<>();
    private Browser browser;
    private String axe;

    @Test
    void shouldShowEveryPageToEveryUser() throws Exception {
        assumeTrue(Browser.isInstalled(), "not installed: chromium and chromedriver");
        try (InputStream script = getClass().getResourceAsStream("/axe.min.js")) {
            axe = new String(script.readAllBytes(), UTF_8);
        }
        int registryPort = Ports.free();
        HttpServer connect = connectWithAFailedTask();
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, 1));
                ClusterAdmin admin = new ClusterAdmin(cluster);
                SchemaRegistries registries = new SchemaRegistries(work);
                Browser opened = new Browser(work)) {
            browser = opened;
            start(cluster, registryPort, connect.getAddress().getPort());
            admin.awaitBrokers(1);
            check("/", "Get started");
            registries.start(cluster.bootstrap(), Map.of(), registryPort);
            fill(admin, cluster.bootstrap());

            searchWithTheKeyboard(cluster.bootstrap());
            repairADeadLetter(admin, cluster.bootstrap());
            registerASchema();
            checkAllPages();

            assertEquals(List.of(), faults);
            assertEquals(List.of(), browser.errors());
            cluster.assertNoErrorsOfOurs();
        } finally {
            connect.stop(0);
        }
    }

    /** Stands in for Kafka Connect, which would add a minute to the test. */
    private static HttpServer connectWithAFailedTask() throws IOException {
        Map<String, ?> task = Map.of("id", 0, "state", "FAILED", "trace", HOSTILE);
        Map<String, ?> status = Map.of("type", "sink", "connector", Map.of("state", "RUNNING"), "tasks", List.of(task));
        byte[] json = new ObjectMapper().writeValueAsBytes(Map.of(HOSTILE, Map.of("status", status)));
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, json.length);
            exchange.getResponseBody().write(json);
            exchange.close();
        });
        server.start();
        return server;
    }

    private void start(BrokerCluster cluster, int registryPort, int connectPort) {
        cluster.broker(1)
                .start(
                        Product.BARNABAS,
                        "offsets.topic.replication.factor=1",
                        "offsets.topic.num.partitions=1",
                        "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                        "super.users=User:ANONYMOUS",
                        "barnabas.audit.log.dir=" + work.resolve("audit"),
                        "barnabas.cluster.name=" + HOSTILE,
                        "barnabas.http.listener=" + console,
                        "barnabas.http.actions=true",
                        "barnabas.connect.url=http://127.0.0.1:" + connectPort,
                        "confluent.schema.registry.url=http://127.0.0.1:" + registryPort);
        cluster.broker(1).process().awaitLine("The console is at", LIMIT);
    }

    private static void fill(ClusterAdmin admin, String bootstrap) throws IOException {
        admin.create("orders", 2, 1, Map.of());
        admin.create("W".repeat(249), 1, 1, Map.of());
        produce(bootstrap, 99, "Lisbon");
        produce(bootstrap, 101, "Lisbon");
        produce(bootstrap, 102, HOSTILE);
        var offsets = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0));
        get(admin.admin().alterConsumerGroupOffsets(HOSTILE, offsets).all());
        var acl = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry("User:" + HOSTILE, "*", AclOperation.READ, AclPermissionType.ALLOW));
        get(admin.admin().createAcls(List.of(acl)).all());
        var user = new UserScramCredentialUpsertion(
                HOSTILE, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "password");
        get(admin.admin().alterUserScramCredentials(List.of(user)).all());
        var quota = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of("client-id", HOSTILE)),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6)));
        get(admin.admin().alterClientQuotas(List.of(quota)).all());
    }

    private static void produce(String bootstrap, int amount, String city) throws IOException {
        String value = new ObjectMapper().writeValueAsString(Map.of("amount", amount, "address", Map.of("city", city)));
        var record = new ProducerRecord<>("orders", 0, city + " " + amount, value);
        record.headers().add(HOSTILE, HOSTILE.getBytes(UTF_8));
        try (KafkaProducer<String, String> producer = Events.producer(bootstrap, "none")) {
            producer.send(record);
        }
    }

    /** Goes to a topic by the search box, and filters its messages, also in the live tail. */
    private void searchWithTheKeyboard(String bootstrap) throws Exception {
        browser.open("http://" + console + "/brokers");
        browser.press("/rder");
        await("the suggestion", "document.querySelector('#suggestions a')?.textContent.includes('orders')");
        browser.press(DOWN + ENTER);
        browser.awaitText("Lisbon 99");

        browser.run("document.querySelector('[name=filter]').focus()");
        browser.press("value.amount > 100 && value.address.city == \"Lisbon\"" + ENTER);
        browser.awaitText("1 result. Searched 3 messages. The search is complete.");
        await("the colours", "document.querySelector('#rows .json-number')?.textContent === '101'");

        browser.click("Live tail");
        browser.awaitText("The newest 1,000 rows stay");
        produce(bootstrap, 1, "Lisbon");
        produce(bootstrap, 103, "Lisbon");
        assertFalse(browser.awaitText("Lisbon 103").contains("Lisbon 1 "));
    }

    /** Reads dead letters on a small laptop, and sends an edited copy of one. */
    private void repairADeadLetter(ClusterAdmin admin, String bootstrap) throws Exception {
        // Given
        admin.create("dead", 1, 1, Map.of());
        try (KafkaProducer<String, String> producer = Events.producer(bootstrap, "none")) {
            for (int i = 0; i < 12; i++) {
                var record = new ProducerRecord<>("dead", "a\rb\n" + HOSTILE, "{\"n\":" + i + ",\"sum\":1.50}");
                record.headers()
                        .add("trace", TRACE.getBytes(UTF_8))
                        .add("offset", new byte[] {0, 0, 0, 42})
                        .add("h", null)
                        .add("h", new byte[0]);
                producer.send(record);
            }
        }
        browser.emulate(1366, 657, "light");
        show("/messages?topic=dead&partition=0&columns=value.n,value.sum", "Partition 0");
        await(
                "eight messages in sight",
                "document.querySelectorAll('#rows td.value')[7].getBoundingClientRect().bottom < innerHeight");

        // When
        browser.press("j" + ENTER + DOWN);

        // Then: only the second message is open.
        assertFalse(browser.awaitText("\"n\": 10,").contains("\"n\": 11,"));
        browser.awaitText("42 (as a number)");
        browser.run("document.querySelectorAll('.opened .long')[1].open = true");
        await(
                "the stack trace has the full width",
                "document.querySelectorAll('.opened .headers')[1].offsetWidth > 1000");
        findFaults("an opened dead letter");
        browser.press(ESCAPE);
        await("it is closed", "!document.querySelector('#rows td.value > [open]')");

        // When
        show("/messages?topic=dead&partition=0&offset=10&single=true", "Edit and send");
        browser.click("Edit and send");
        browser.awaitText("Edit message 0 / 10 of dead");
        browser.run("const area = document.querySelector('[name=value]'); area.value = area.value.replace('10', '99')");
        browser.click("Preview");
        browser.awaitText("You have edited the value. All other parts have their stored bytes.");
        browser.click("Send an edited copy of message 0 / 10 of dead to partition 0 of topic dead");
        browser.awaitText("Done.");

        // Then
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Events.forEach(bootstrap, "dead", Map.of(), records::add);
        assertEquals("{\"n\":99,\"sum\":1.50}", records.get(12).value());
        assertEquals(records.get(10).key(), records.get(12).key());
        assertArrayEquals(
                records.get(10).headers().toArray(), records.get(12).headers().toArray());
    }

    private void registerASchema() throws Exception {
        for (String fields : List.of("", "{\"name\": \"id\", \"type\": \"int\", \"default\": 0}")) {
            String schema = "{\"type\": \"record\", \"name\": \"Order\", \"doc\": %s, \"fields\": [%s]}"
                    .formatted(quoted(HOSTILE), fields);
            show("/schemas?register=orders-value", "Check and preview");
            browser.run("document.querySelector('[name=schema]').value = " + quoted(schema));
            browser.click("Check and preview");
            browser.awaitText(fields.isEmpty() ? "The first version" : "Changes since version 1");
            findFaults("the preview of a schema");
            browser.click("Register the schema");
            browser.awaitText("Done.");
        }
    }

    private void checkAllPages() throws Exception {
        String name = URLEncoder.encode(HOSTILE, UTF_8);
        check("/", HOSTILE);
        check("/graphs", HOSTILE);
        check("/topics", "orders");
        check("/topic?name=" + "W".repeat(249), "Partitions on each broker");
        check("/topic/consumers?name=orders", HOSTILE);
        check("/topic/settings?name=orders", "retention.ms");
        check("/topic/schema?name=orders", "version 2");
        check("/topic/permissions?name=orders", HOSTILE);
        check("/messages?topic=orders", "Lisbon 103");
        check("/messages?topic=orders&partition=0&offset=2&single=true", HOSTILE);
        check("/messages?topic=orders&filter=" + name, "At character");
        check("/messages?topic=dead&columns=value.n&key=" + name, "Column value.n");
        check("/messages?topic=dead&partition=0&offset=0&single=true", "Method.java");
        check("/actions/compose?topic=orders", "example from the topic's schema");
        check("/actions/compose?topic=orders&partition=0&offset=2", HOSTILE);
        check("/actions/compose?topic=dead&partition=0&offset=0", "A browser would change");
        check("/groups", HOSTILE);
        check("/group?name=" + name, HOSTILE);
        check("/schemas", "orders-value");
        check("/schema?subject=orders-value", "Changes since version 1");
        check("/connectors", HOSTILE);
        check("/brokers", "controller");
        check("/clients", "Rates cover");
        check("/balance?plan=true", "Planned moves");
        check("/settings?search=barnabas.", HOSTILE);
        check("/acls?add=custom", HOSTILE);
        check("/users?user=" + name, HOSTILE);
        check("/quotas?key=producer_byte_rate", HOSTILE);
        check("/audit", HOSTILE);
        check("/erasures", "There is no erasure");
        check("/search?q=W", HOSTILE);
        check("/actions/delete-group?group=" + name, HOSTILE);
    }

    private void check(String path, String text) throws Exception {
        browser.emulate(390, "dark");
        show(path, text);
        findFaults(path + " on a phone");
        browser.emulate(1920, "light");
        show(path, text);
        findFaults(path);
    }

    /** Opens the page again until it has the text, because not every page refreshes itself. */
    private void show(String path, String text) {
        Await.until(
                path + " shows " + text,
                LIMIT,
                () -> {
                    browser.open("http://" + console + path);
                    return browser.run("return document.querySelector('main').textContent")
                            .asText()
                            .contains(text);
                },
                browser::textOrFailure);
    }

    private void findFaults(String page) throws Exception {
        browser.screenshot(page.replaceAll("%\\S*|WW+", "").replaceAll("\\W+", "-"));
        browser.run(axe + ";\n" + CHECK).forEach(fault -> faults.add(page + ": " + fault.asText()));
    }

    private void await(String what, String condition) {
        Await.until(what, LIMIT, () -> browser.run("return " + condition).asBoolean(), browser::textOrFailure);
    }

    private static String quoted(String text) throws IOException {
        return new ObjectMapper().writeValueAsString(text);
    }
}
