package io.barnabas.tests.integration.console;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.SchemaRegistries;
import io.barnabas.tests.integration.TestSecurity;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses the Messages tab in a real browser: transactions, a busy live tail, and a dead letter. {@code -Dscreenshots=FOLDER} saves
 * pictures of the pages.
 */
@Tag("thorough")
class ConsoleMessagesIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int BUSY_SECONDS = 15;

    /** Remembers the key of each row that a tail adds, the longest task of the page, and the greatest delay of a row. */
    private static final String WATCH =
            """
            Object.assign(window, { keys: [], longestTaskMs: 0, delayMs: 0 });
            new MutationObserver((changes) => changes.flatMap((change) => [...change.addedNodes]).forEach((row) => {
              const key = row.querySelector?.("td.key code")?.textContent;
              if (!key) return;
              keys.push(key);
              delayMs = Math.max(delayMs, Date.now() - key.split("@")[1]);
            })).observe(document.getElementById("rows"), { childList: true });
            new PerformanceObserver((tasks) => tasks.getEntries().forEach((task) => {
              longestTaskMs = Math.max(longestTaskMs, task.duration);
            })).observe({ type: "longtask" });
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private final String console = "127.0.0.1:" + Ports.free();
    private final List<String> faults = new ArrayList<>();
    private BrokerCluster cluster;
    private ClusterAdmin admin;
    private Browser browser;
    private String axe;
    private int sent;

    @Test
    void shouldShowWhatApplicationsSee() throws Exception {
        assumeTrue(Browser.isInstalled(), "not installed: chromium and chromedriver");
        try (InputStream script = getClass().getResourceAsStream("/axe.min.js")) {
            axe = new String(script.readAllBytes(), UTF_8);
        }
        int registryPort = Ports.free();
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster started = logs.of(new BrokerCluster(work, zooKeeper, 1));
                ClusterAdmin client = new ClusterAdmin(started);
                SchemaRegistries registries = new SchemaRegistries(work);
                Browser opened = new Browser(work)) {
            cluster = started;
            admin = client;
            browser = opened;
            start(registryPort);
            registries.start(cluster.bootstrap(), Map.of(), registryPort);
            browser.sendPassword("root", "root-secret");

            followABusyTopic();
            sendADeadLetterToItsAvroTopic();
            findTransactions();

            assertEquals(List.of(), faults);
            assertEquals(List.of(), browser.errors());
            cluster.assertNoErrorsOfOurs();
        }
    }

    private void start(int registryPort) {
        cluster.broker(1)
                .start(
                        Product.BARNABAS,
                        "offsets.topic.replication.factor=1",
                        "offsets.topic.num.partitions=1",
                        "transaction.state.log.num.partitions=1",
                        "transaction.state.log.replication.factor=1",
                        "transaction.state.log.min.isr=1",
                        "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                        "super.users=User:ANONYMOUS;User:root",
                        "listeners=PLAINTEXT://" + cluster.broker(1).address() + ",SASL_PLAINTEXT://127.0.0.1:"
                                + Ports.free(),
                        "sasl.enabled.mechanisms=PLAIN",
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config="
                                + TestSecurity.jaas(
                                        "PLAIN", "root", "user_root=root-secret", "user_alice=alice-secret"),
                        "barnabas.http.listener=SASL_PLAINTEXT://" + console,
                        "barnabas.http.actions=true",
                        "confluent.schema.registry.url=http://127.0.0.1:" + registryPort);
        cluster.broker(1).process().awaitLine("The console is at", LIMIT);
        admin.awaitBrokers(1);
        ResourcePattern payments = new ResourcePattern(ResourceType.TOPIC, "payments", PatternType.LITERAL);
        var read = new AccessControlEntry("User:alice", "*", AclOperation.READ, AclPermissionType.ALLOW);
        get(admin.admin().createAcls(List.of(new AclBinding(payments, read))).all());
    }

    private void followABusyTopic() throws Exception {
        admin.create("clicks", 3, 1, Map.of());
        browser.emulate(1366, 768, "light");
        open("/messages?topic=clicks&tail=0", "Live");
        browser.run(WATCH);
        try (KafkaProducer<String, String> producer = Events.producer(cluster.bootstrap(), "none")) {
            // 1,000 messages a second. The times depend on the machine, so they are only printed.
            long startNs = System.nanoTime();
            for (int tick = 0; tick < BUSY_SECONDS * 100; tick++) {
                LockSupport.parkNanos(startNs + TimeUnit.MILLISECONDS.toNanos(10L * tick) - System.nanoTime());
                click(producer, tick % 3, 10);
            }
            awaitEachMessageOnce();
            System.out.println(browser.run("return `Longest task: ${longestTaskMs} ms, delay: ${delayMs} ms`"));
            assertEquals(
                    1_000,
                    browser.run("return document.getElementById('rows').rows.length")
                            .asInt());

            // An open message stays, and the tail catches up afterwards, also with a new partition.
            browser.run("document.querySelector('#rows td.value summary').click()");
            browser.awaitText("Send again");
            browser.awaitText("Close the message to continue");
            get(admin.admin()
                    .createPartitions(Map.of("clicks", NewPartitions.increaseTo(4)))
                    .all());
            click(producer, 3, 2_000);
            producer.flush();
            look("tail-paused");
            assertEquals(sent - 2_000, browser.run("return keys.length").asInt());
            browser.run("document.querySelector('#rows td.value summary').click()");
            awaitEachMessageOnce();

            // It skips what is too much.
            browser.click("Stop");
            await("the last step ends", "!document.querySelector('.htmx-request')");
            click(producer, 0, 40_000);
            producer.flush();
        }
        browser.click("Resume");
        await("the note", "document.getElementById('gaps').textContent.includes('Skipped')");
        // A step also ends after a second, so a slow machine shows fewer messages before the gap.
        int shown = browser.run("return keys.length").asInt();
        String note = browser.run("return document.getElementById('gaps').textContent")
                .asText();
        assertTrue(note.contains(String.format(Locale.ROOT, "Skipped %,d messages", sent - shown)), note);
        look("tail-skipped");
        browser.open(
                browser.run("return document.querySelector('#gaps a').href").asText());
        browser.awaitText(shown + "@");
        look("skipped");

        // Enter in the search keeps the tail.
        open("/messages?topic=clicks&tail=0", "Live");
        browser.run("document.querySelector('[name=text]').focus()");
        browser.press("nothing\uE007");
        assertTrue(browser.awaitText("0 results").contains("Live tail Live"));
    }

    private void click(KafkaProducer<String, String> producer, int partition, int count) {
        for (int i = 0; i < count; i++) {
            String value = "{\"n\":" + sent + ",\"page\":\"/shop/basket\",\"user\":{\"id\":4711,\"city\":\"Lisbon\"},"
                    + "\"tags\":[\"a\",\"b\"],\"agent\":\"" + "Mozilla ".repeat(12) + "\"}";
            producer.send(new ProducerRecord<>("clicks", partition, sent++ + "@" + System.currentTimeMillis(), value));
        }
    }

    private void awaitEachMessageOnce() throws Exception {
        // The limit is for each step of the tail, because a busy machine needs minutes for all of them.
        int shown = 0;
        while (shown < sent) {
            await("the tail has more than " + shown + " of " + sent + " messages", "keys.length > " + shown);
            shown = browser.run("return keys.length").asInt();
        }
        assertEquals(sent, shown);
        assertEquals(sent, browser.run("return new Set(keys).size").asInt());
    }

    private void sendADeadLetterToItsAvroTopic() throws Exception {
        // Given
        admin.create("orders", 1, 1, Map.of());
        admin.create("dead", 1, 1, Map.of());
        open("/schemas?register=orders-value", "Check and preview");
        browser.run(
                """
                const fields = [{ name: "scale", type: "int" }, { name: "value", type: "bytes" }];
                const type = { type: "record", name: "io.debezium.data.VariableScaleDecimal", fields };
                document.querySelector("[name=schema]").value =
                  JSON.stringify({ type: "record", name: "Order", fields: [{ name: "amount", type }] });
                """);
        browser.click("Check and preview");
        browser.click("Register the schema");
        browser.awaitText("Done.");
        try (KafkaProducer<String, String> producer = Events.producer(cluster.bootstrap(), "none")) {
            producer.send(new ProducerRecord<>("dead", "k", "{\"amount\":\"128,50\"}"));
        }

        // When
        open("/actions/compose?topic=dead&partition=0&offset=0&to=orders", "Edit message");
        browser.run("document.querySelector('[name=value]').value = '{\"amount\": 128.50}'");
        look("edit");
        browser.click("Preview");
        browser.awaitText("converted the value to the schema of orders");
        look("edit-preview");
        browser.click("Send an edited copy of message 0 / 0 of dead to partition 0 of topic orders");
        browser.awaitText("Done.");

        // Then
        open("/messages?topic=orders&filter=value.amount%3E128.4", "{\"amount\":128.50}");
        List<String> values = new ArrayList<>();
        Events.forEach(cluster.bootstrap(), "orders", Map.of(), record -> values.add(record.value()));
        assertEquals(List.of("\0\0\0\0\1\4\4" + "22"), values);
    }

    private void findTransactions() throws Exception {
        admin.create("payments", 1, 1, Map.of());
        try (KafkaProducer<String, String> first = transactional("first");
                KafkaProducer<String, String> second = transactional("second")) {
            // Given
            pay(first, "refused");
            first.abortTransaction();
            pay(first, "paid");
            first.commitTransaction();
            pay(first, "pending");
            pay(second, "cancelled");
            second.abortTransaction();
            pay(second, "waiting");
            second.commitTransaction();

            open("/actions/resend?topic=payments&partition=0&offset=0&to=payments", "Its transaction was aborted");
            look("resend");
            for (String user : List.of("root", "alice")) {
                browser.sendPassword(user, user + "-secret");

                // When
                String text = open("/messages?topic=payments&text=payment", "1 result.");

                // Then
                assertTrue(
                        text.contains("1 message of aborted transactions, and 3 messages in or after an open"), text);
                assertFalse(text.contains("refused") || text.contains("pending"), text);
                look(user + "-committed");
                browser.click("Show them too");
                browser.awaitText("5 results.");
                assertEquals(
                        "behind open,aborted,open,aborted",
                        browser.run(
                                        "return [...document.querySelectorAll('td.value .state')].map((mark) => mark.textContent).join()")
                                .asText());
                browser.run("document.querySelector('form.messages details').open = true");
                look(user + "-uncommitted");
                open("/messages?topic=payments&partition=0&offset=4&single=true", "Its transaction is open");
                look(user + "-open");
            }
            open("/messages?topic=payments&tail=0", "in or after an open transaction");
            look("alice-tail");
            first.commitTransaction();
            assertFalse(browser.awaitText("payment waiting").contains("cancelled"));
        }
        get(admin.admin()
                .deleteRecords(Map.of(new TopicPartition("payments", 0), RecordsToDelete.beforeOffset(2)))
                .all());
        assertFalse(open("/messages?topic=payments&partition=0&offset=0&single=true", "was deleted")
                .contains("paid"));
        look("alice-deleted");
    }

    private KafkaProducer<String, String> transactional(String id) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrap(),
                        "transactional.id",
                        id,
                        "transaction.timeout.ms",
                        600_000),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private static void pay(KafkaProducer<String, String> producer, String state) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("payments", "alice", "payment " + state))
                .get();
    }

    /** Opens the page again until it has the text, and returns all its text. */
    private String open(String path, String text) {
        Await.until(
                path + " shows " + text,
                LIMIT,
                () -> {
                    browser.open("http://" + console + path);
                    return browser.textOrFailure().contains(text);
                },
                browser::textOrFailure);
        return browser.awaitText(text);
    }

    /** Checks the page on a phone and on a laptop, in both themes. axe-core would take minutes for all rows of a tail. */
    private void look(String name) throws Exception {
        for (int width : List.of(390, 1366)) {
            for (String theme : List.of("dark", "light")) {
                browser.emulate(width, 768, theme);
                browser.screenshot(name + "-" + width + "-" + theme);
            }
            if (browser.run("return document.documentElement.scrollWidth > innerWidth")
                    .asBoolean()) {
                faults.add(name + " is wider than " + width + " pixels");
            }
        }
        if (browser.run("return document.querySelectorAll('tr').length < 200").asBoolean()) {
            browser.run(axe + ";\nreturn axe.run({ resultTypes: ['violations'] })"
                            + ".then((result) => result.violations.map((rule) => rule.id))")
                    .forEach(rule -> faults.add(name + ": " + rule.asText()));
        }
    }

    private void await(String what, String condition) {
        Await.until(what, LIMIT, () -> browser.run("return " + condition).asBoolean(), browser::textOrFailure);
    }
}
