package io.barnabas.tests.integration.console;

import static io.barnabas.tests.integration.ClusterAdmin.get;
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
import io.barnabas.tests.integration.RecordSink;
import io.barnabas.tests.integration.ReplicaObserver;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clicks through the balancer's actions and the time zones in a real browser. Broker 1 runs the balancer and has all replicas at first, and the console
 * is that of broker 2. {@code -Dscreenshots=FOLDER} saves a picture of each page.
 */
@Tag("thorough")
class ConsoleBrowserIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 12;
    /** A partition has three of them. A broker copies only four such partitions at a time, and each takes several fetches. */
    private static final String VALUE = "x".repeat(600_000);

    private static final int RECORDS = 3 * PARTITIONS;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private final int httpPort = Ports.free();
    private BrokerCluster cluster;
    private ClusterAdmin admin;
    private ReplicaObserver observer;
    private Browser browser;

    @Test
    void shouldExecutePauseAndDrain() throws Exception {
        assumeTrue(Browser.isInstalled(), "not installed: chromium and chromedriver");
        FileStore volume = Files.getFileStore(work);
        assumeTrue(
                volume.getUsableSpace() > 0.11 * volume.getTotalSpace(),
                "the balancer copies nothing to a volume that is 90 % full, such as that of " + work);
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster started = logs.of(new BrokerCluster(
                        work,
                        zooKeeper,
                        2,
                        // A throttled follower fetches at least once in eleven such windows.
                        "replication.quota.window.size.seconds=60",
                        "barnabas.balancer.min.bytes=1000",
                        "barnabas.balancer.restart.grace.ms=1000"));
                ClusterAdmin client = new ClusterAdmin(started);
                Browser opened = new Browser(work)) {
            cluster = started;
            admin = client;
            browser = opened;
            start();

            execute();
            pause();
            resume();
            drain();
            refuseToDrainTheLastBroker();
            undrain();
            switchZone();

            List<Boolean> intact = new ArrayList<>();
            Events.forEach(cluster.bootstrap(), TOPIC, Map.of(), record -> intact.add(VALUE.equals(record.value())));
            assertEquals(Collections.nCopies(RECORDS, true), intact);
            assertEquals(List.of(), browser.errors());
            cluster.broker(2).process().awaitLine("started a change in the console: Start draining broker 2", LIMIT);
            cluster.assertNoErrorsOfOurs();
        }
    }

    private void start() throws Exception {
        cluster.broker(1).start(Product.BARNABAS);
        cluster.broker(1).process().awaitLine("This broker runs the balancer", LIMIT);
        cluster.broker(2)
                .start(Product.BARNABAS, "barnabas.http.listener=127.0.0.1:" + httpPort, "barnabas.http.actions=true");
        admin.awaitBrokers(1, 2);
        admin.create(TOPIC, Collections.nCopies(PARTITIONS, List.of(1)));
        observer = new ReplicaObserver(cluster, admin, TOPIC);
        try (RecordSink sink = RecordSink.apache(cluster.bootstrap())) {
            for (int i = 0; i < RECORDS; i++) {
                // The test finds a record that has failed at its end.
                sink.send(TOPIC, i % PARTITIONS, "key", VALUE, (offset, failure) -> {});
            }
        }
        // No move ends at this rate, so the test can pause them in the middle.
        alterRate(OpType.SET);
    }

    private void execute() throws Exception {
        // When
        browser.open("http://127.0.0.1:" + httpPort + "/balance");
        browser.awaitText("6 moves with 11 MB to copy");
        browser.screenshot("balance");
        browser.click("Execute");

        // Then
        preview(
                "execute",
                "The plan has 6 moves with 11 MB to copy",
                "copies at 1 kB/s",
                "Copies to broker 2 are limited to 1 kB/s");
        assertFalse(observer.isMoving());
        confirm("Start balancing the cluster");
        await("four moves run", () -> replicaCounts().equals(List.of(12L, 4L)));
        browser.awaitText("Running moves");
        browser.screenshot("balance-running");
    }

    private void pause() throws Exception {
        // When
        browser.click("Pause");
        preview("pause", "holds back 2 planned moves", "finishes 4 running moves");
        confirm("Pause the balancer");
        alterRate(OpType.DELETE);

        // Then: the balancer has seen the moves end, and has started no others.
        await(
                "the running moves end and lose their throttles",
                () -> !observer.isMoving()
                        && observer.throttles(List.of(1, 2)).isEmpty()
                        && replicaCounts().equals(List.of(8L, 4L)));
        browser.awaitText("suggest paused");
    }

    private void resume() throws Exception {
        // When
        browser.click("Resume");
        assertFalse(preview("resume", "The plan has 2 moves", "Each broker copies at 20 MB/s")
                .contains("It is paused"));
        assertEquals(List.of(8L, 4L), replicaCounts());
        confirm("Resume the balancer");

        // Then
        awaitEndOfTask(6, 6);
    }

    private void drain() throws Exception {
        // When
        browser.click("Drain broker 2");
        preview("drain", "The plan has 6 moves with 11 MB to copy");
        assertEquals(List.of(6L, 6L), replicaCounts());
        confirm("Start draining broker 2");

        // Then
        awaitEndOfTask(12, 0);
        browser.awaitText("Broker 2 has no replicas left. It can be stopped now.");
        browser.awaitText("The balancer plans no moves.");
        browser.screenshot("balance-drained");
    }

    private void refuseToDrainTheLastBroker() throws Exception {
        browser.click("Drain broker 1");

        browser.awaitText("This is not possible Broker 1 cannot be drained. No broker would be left.");
        browser.screenshot("drain-refused");
    }

    private void undrain() throws Exception {
        // When
        browser.open("http://127.0.0.1:" + httpPort + "/balance");
        browser.click("Undrain broker 2");
        preview("undrain", "No move starts now.");
        confirm("Undrain broker 2");

        // Then: the balancer only suggests to fill it again.
        assertFalse(browser.awaitText("6 moves with 11 MB to copy").contains("drained"));
        assertEquals(List.of(12L, 0L), replicaCounts());
    }

    private void switchZone() throws Exception {
        // Given: the second 02:30 of the night in which Berlin's summer time ends.
        browser.emulateZone("Europe/Berlin");
        browser.open("http://127.0.0.1:" + httpPort + "/messages?topic=orders&partition=0&time=2020-10-25T01:30");
        browser.awaitText("Messages since 2020-10-25 01:30 UTC");
        browser.awaitText("xxx");
        String cell = "return document.querySelector('#rows td').textContent.replace(' ', 'T')";
        Instant written = Instant.parse(browser.run(cell).asText() + "Z");

        // When
        browser.run("document.getElementById('zone').focus()");
        browser.press("E");

        // Then
        assertFalse(browser.awaitText("Messages since 2020-10-25 02:30 Europe/Berlin")
                .contains("UTC"));
        assertEquals(
                LocalDateTime.ofInstant(written, ZoneId.of("Europe/Berlin")),
                LocalDateTime.parse(browser.run(cell).asText()));
        String field = "document.querySelector('[type=datetime-local]')";
        assertEquals(
                "2020-10-25T02:30", browser.run("return " + field + ".value").asText());
        assertEquals(
                "2020-10-25T01:30",
                browser.run("return new FormData(" + field + ".form).get('time')")
                        .asText());

        // When
        browser.run(field + ".value = '2020-07-01T12:00'");
        browser.click("Search");

        // Then: the address has UTC, and other pages keep the zone.
        browser.awaitText("Messages since 2020-07-01 12:00:00 Europe/Berlin");
        assertTrue(browser.run("return location.search").asText().contains("time=2020-07-01T10%3A00"));
        browser.open("http://127.0.0.1:" + httpPort + "/graphs");
        browser.awaitText("Europe/Berlin");
    }

    private String preview(String name, String... parts) throws Exception {
        String text = browser.awaitText(parts[0]);
        browser.screenshot("preview-" + name);
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " is not in: " + text));
        return text;
    }

    private void confirm(String title) {
        browser.click(title);
        browser.awaitText(title + " Done.");
        browser.click("Show the result");
    }

    private void alterRate(OpType type) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry("follower.replication.throttled.rate", "1000"), type);
        get(admin.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "2"), List.of(change)))
                .all());
    }

    private List<Long> replicaCounts() {
        Map<Integer, List<Integer>> assignment = observer.assignment();
        return Stream.of(1, 2)
                .map(id -> assignment.values().stream()
                        .filter(replicas -> replicas.contains(id))
                        .count())
                .toList();
    }

    private void awaitEndOfTask(long first, long second) {
        await("the moves end", () -> !observer.isMoving() && replicaCounts().equals(List.of(first, second)));
        browser.awaitText("Task none");
    }

    private void await(String what, Await.Condition condition) {
        Await.until(what, LIMIT, condition, () -> observer.assignment().toString());
    }
}
