package io.barnabas.tests.integration.storage;

import static io.barnabas.tests.integration.BrokerCluster.FOUR_NETWORK_THREADS;
import static io.barnabas.tests.integration.BrokerCluster.ONE_NETWORK_THREAD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.FreezableDisk;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests brokers whose volume hangs. With one volume and one network thread, the first write blocks all connections of a broker. With four
 * threads, the others go on, and meet the partition that it holds.
 */
@Tag("thorough")
class HangingDiskIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String HANGS = " hangs: its disk has made no progress";
    private static final String CLEAN_SHUTDOWN = ".kafka_cleanshutdown";
    private static final int RECORDS = 200;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private FreezableDisk disk;
    private ZooKeeperEnsemble zooKeeper;
    private BrokerCluster cluster;
    private ClusterAdmin admin;

    private void prepare(int brokers, String threads) throws IOException {
        disk = closing(FreezableDisk.mounted(work.resolve("volume")));
        zooKeeper = closing(ZooKeeperEnsemble.started(work, 1));
        cluster = closing(new BrokerCluster(
                work,
                zooKeeper,
                brokers,
                threads,
                "min.insync.replicas=1",
                "unclean.leader.election.enable=true",
                "auto.leader.rebalance.enable=false",
                "replica.lag.time.max.ms=10000",
                "barnabas.log.dir.timeout.ms=6000"));
        admin = closing(new ClusterAdmin(cluster));
    }

    private <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    @AfterEach
    void close() throws Exception {
        if (disk != null) {
            // A process cannot end while one of its threads waits in the kernel.
            disk.thaw();
        }
        for (AutoCloseable resource : open) {
            resource.close();
        }
    }

    /** Starts broker 1. Its new logs go to the volume and to a healthy directory in turn. */
    private ClusterBroker startWithTwoDirectories() {
        ClusterBroker broker = cluster.broker(1);
        broker.start(Product.BARNABAS, "log.dirs=" + disk.resolve("1") + "," + broker.dataDir());
        return broker;
    }

    private NumberedWriter create(String topic, Path directory, Integer... replicas) {
        admin.create(topic, List.of(List.of(replicas)));
        assertTrue(Files.exists(directory.resolve(topic + "-0")), topic + " is in " + directory);
        NumberedWriter writer = closing(new NumberedWriter(cluster.bootstrap(), topic, 1, "value"));
        write(writer);
        return writer;
    }

    private void write(NumberedWriter writer) {
        writer.send(RECORDS);
        writer.assertAllAcknowledged(cluster.broker(1).process());
    }

    private void assertHoldsEachRecordOnce(String topic, NumberedWriter writer) {
        writer.assertAllAcknowledged(cluster.broker(1).process());
        assertEquals(
                IntStream.range(0, writer.sent()).mapToObj(Integer::toString).toList(),
                Events.read(cluster.bootstrap(), topic).get(0).stream()
                        .map(ConsumerRecord::key)
                        .toList());
    }

    /** With our controller, the broker with the hanging disk is the controller too. */
    @ParameterizedTest
    @CsvSource({"APACHE," + ONE_NETWORK_THREAD, "BARNABAS," + ONE_NETWORK_THREAD, "BARNABAS," + FOUR_NETWORK_THREADS})
    void shouldMoveOnlyTheLeadersOfTheHangingDirectoryAndResume(Product controller, String threads) throws Exception {
        // Given
        prepare(2, threads);
        if (controller == Product.APACHE) {
            cluster.broker(2).start(controller);
        }
        ClusterBroker broker = startWithTwoDirectories();
        if (controller == Product.BARNABAS) {
            cluster.broker(2).start(controller);
        }
        assertEquals(controller == Product.APACHE ? 2 : 1, admin.controller());
        NumberedWriter moving = create("moving", disk.resolve("1"), 1, 2);
        NumberedWriter led = create("led", broker.dataDir(), 1, 2);
        NumberedWriter alone = create("alone", disk.resolve("1"), 1);
        NumberedWriter followed = create("followed", broker.dataDir(), 2, 1);
        NumberedWriter lagging = create("lagging", disk.resolve("1"), 2, 1);
        admin.create("deleted", List.of(List.of(1), List.of(1), List.of(1)));

        // When
        disk.freeze();
        List.of(lagging, moving, alone).forEach(writer -> writer.send(RECORDS));

        // Then
        admin.awaitLeader("moving", 0, 2);
        List.of(moving, led, followed, lagging).forEach(this::write);
        create("new", broker.dataDir(), 1, 2);
        admin.awaitInSync("led", 2);
        admin.awaitInSync("followed", 2);
        assertEquals(List.of(1, 1), List.of(admin.leader("led", 0), admin.leader("alone", 0)));
        assertEquals(RECORDS, alone.outcomes());
        admin.admin().deleteTopics(List.of("deleted"));
        Await.until(
                "the healthy directory deletes",
                LIMIT,
                () -> !Files.exists(broker.dataDir().resolve("deleted-0")));

        // When
        disk.thaw();

        // Then
        admin.awaitInSync("moving", 2);
        admin.awaitInSync("lagging", 2);
        admin.electPreferred("moving");
        assertHoldsEachRecordOnce("moving", moving);
        assertHoldsEachRecordOnce("alone", alone);
        Await.until("the volume deletes", LIMIT, () -> !Files.exists(disk.resolve("1/deleted-1")));
        if (controller == Product.BARNABAS) {
            Await.until("the deletion ends", LIMIT, () -> !zooKeeper
                    .children("/brokers/topics")
                    .contains("deleted"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ONE_NETWORK_THREAD, FOUR_NETWORK_THREADS})
    void shouldSurviveAStallOfTheOnlyDirectoryOfAllBrokers(String threads) throws Exception {
        // Given
        prepare(3, threads);
        cluster.brokers().forEach(each -> each.launch(Product.BARNABAS, "log.dirs=" + disk.resolve("" + each.id())));
        cluster.brokers().forEach(ClusterBroker::awaitStarted);
        NumberedWriter writer = create("orders", disk.resolve("1"), 1, 2, 3);

        // When
        disk.freeze();
        writer.send(RECORDS);
        cluster.brokers().forEach(each -> each.process().awaitLine(HANGS, LIMIT));
        admin.awaitLeader("orders", 0, 3);
        assertEquals(RECORDS, writer.outcomes());
        disk.thaw();

        // Then
        admin.awaitInSync("orders", 3);
        assertHoldsEachRecordOnce("orders", writer);
        assertEquals(3, admin.leader("orders", 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {ONE_NETWORK_THREAD, FOUR_NETWORK_THREADS})
    void shouldStopWithoutTheHangingDirectory(String threads) throws Exception {
        // Given
        prepare(1, threads);
        ClusterBroker broker = startWithTwoDirectories();
        NumberedWriter hanging = create("hanging", disk.resolve("1"), 1);
        create("healthy", broker.dataDir(), 1);

        // When
        disk.freeze();
        hanging.send(RECORDS);
        broker.process().requestEnd();
        broker.process().awaitLine("shut down completed", LIMIT);
        disk.thaw();
        broker.process().awaitExit(LIMIT);

        // Then
        assertTrue(Files.exists(broker.dataDir().resolve(CLEAN_SHUTDOWN)));
        assertFalse(Files.exists(disk.resolve("1").resolve(CLEAN_SHUTDOWN)));
        startWithTwoDirectories();
        assertHoldsEachRecordOnce("hanging", hanging);
    }
}
