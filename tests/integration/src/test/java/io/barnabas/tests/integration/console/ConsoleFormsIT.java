package io.barnabas.tests.integration.console;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.SteadyGroup;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Fills in forms in a real browser, for the behaviour that depends on its scripts and its history. */
@Tag("thorough")
class ConsoleFormsIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    /** WebDriver's character for this key. */
    private static final String ENTER = "\uE007";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private final String listener = "127.0.0.1:" + Ports.free();
    private Browser browser;

    @Test
    void shouldLoseAndIgnoreNoInput() throws Exception {
        assumeTrue(Browser.isInstalled(), "not installed: chromium and chromedriver");
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, 1));
                ClusterAdmin admin = new ClusterAdmin(cluster);
                Browser opened = new Browser(work)) {
            browser = opened;
            cluster.broker(1)
                    .start(
                            Product.BARNABAS,
                            "offsets.topic.replication.factor=1",
                            "offsets.topic.num.partitions=1",
                            "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                            "super.users=User:ANONYMOUS",
                            "barnabas.http.listener=" + listener,
                            "barnabas.http.actions=true");
            admin.awaitBrokers(1);

            resetToALocalTime(cluster, admin);
            switchTheKindOfAcl();
            goBackFromTheResult();

            assertEquals(List.of(), browser.errors());
            cluster.assertNoErrorsOfOurs();
        }
    }

    private void resetToALocalTime(BrokerCluster cluster, ClusterAdmin admin) throws Exception {
        // Given: a message at 9, 11 and 13 o'clock UTC in partition 0, and none in partition 1.
        admin.create("orders", 2, 1, Map.of("retention.ms", "-1"));
        try (KafkaProducer<String, String> producer = Events.producer(cluster.bootstrap(), "none")) {
            for (String hour : List.of("09", "11", "13")) {
                long ms = Instant.parse("2020-07-01T" + hour + ":00:00Z").toEpochMilli();
                producer.send(new ProducerRecord<>("orders", 0, ms, hour, hour)).get();
            }
        }
        browser.emulateZone("Europe/Berlin");
        try (SteadyGroup group = new SteadyGroup(cluster.bootstrap(), "billing", "orders", 1)) {
            Await.until("the group has read all", LIMIT, () -> offsets(admin).equals(Map.of(0, 3L)), group::toString);
            open("/group?name=billing");
            browser.run("document.getElementById('zone').focus()");
            browser.press("E");
            assertFalse(browser.awaitText("Stable").contains("Reset offsets"));
        }

        // When: a refresh has brought the form.
        browser.awaitText("Reset offsets");
        browser.run("document.querySelector('details.form').open = true");
        browser.awaitText("Time (Europe/Berlin)");
        browser.run("document.querySelector('[name=time]').value = '2020-07-01T12:00'");
        browser.click("Preview");
        browser.click("Reset 2 offsets of group billing");
        browser.awaitText("Done.");

        // Then: noon in Berlin is 10 o'clock UTC.
        assertEquals(Map.of(0, 1L, 1, 0L), offsets(admin));
    }

    private static Map<Integer, Long> offsets(ClusterAdmin admin) {
        Map<Integer, Long> offsets = new HashMap<>();
        get(admin.admin().listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata())
                .forEach((tp, committed) -> offsets.put(tp.partition(), committed.offset()));
        return offsets;
    }

    private void switchTheKindOfAcl() throws Exception {
        // Given
        open("/acls?add=custom");
        type("principal", "user:dave ");
        type("name", "orders");
        browser.run("document.querySelector('[name=permission]').value = 'Deny'");

        // When
        browser.click("Consumer");
        browser.awaitText("Consumer group");
        browser.click("Custom");
        browser.awaitText("Name (none for the cluster)");
        type("host", "10.0.0.1" + ENTER);

        // Then
        browser.awaitText("Deny User:dave from 10.0.0.1 Read on Topic orders");
        browser.awaitText("There is no SCRAM user \"dave\".");
    }

    /** Both the preview and the result of this action answer a POST. */
    private void goBackFromTheResult() throws Exception {
        // Given
        open("/users");
        browser.run("document.querySelector('details.form').open = true");
        type("user", "dave");
        type("password", "secret");
        type("repeated", "secret" + ENTER);
        browser.click("Create user dave");
        browser.click("Show the result");
        browser.awaitText("Create a user");

        for (int i = 0; i < 2; i++) {
            // When
            browser.back();

            // Then
            browser.awaitText("Create a user");
        }
    }

    private void open(String path) throws Exception {
        browser.open("http://" + listener + path);
    }

    private void type(String field, String keys) throws Exception {
        browser.run("document.querySelector('details.form [name=" + field + "]').focus()");
        browser.press(keys);
    }
}
