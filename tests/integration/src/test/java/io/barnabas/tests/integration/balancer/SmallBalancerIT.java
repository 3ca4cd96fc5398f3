package io.barnabas.tests.integration.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RecordSink;
import io.barnabas.tests.integration.ReplicaObserver;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.SmallDisk;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests each task of the balancer once. The methods run in order on one cluster. {@link BalancerIT} adds load and faults. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class SmallBalancerIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 12;
    /** The only record of each partition. */
    private static final String VALUE = "x".repeat(400_000);

    private static final int VOLUME_BYTES = 12 << 20;

    private final List<SmallDisk> disks = new ArrayList<>();
    private String obstacle;
    private Path work;
    private ZooKeeperEnsemble zooKeeper;
    private BrokerCluster cluster;
    private ClusterAdmin admin;
    private ReplicaObserver observer;

    @BeforeAll
    void startTwoBrokers(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
        work = folder;
        obstacle = SmallDisk.obstacle(work);
        FileStore shared = Files.getFileStore(work);
        if (!obstacle.isEmpty() && shared.getUsableSpace() < 0.11 * shared.getTotalSpace()) {
            return;
        }
        zooKeeper = ZooKeeperEnsemble.started(work, 1);
        cluster = new BrokerCluster(
                work,
                zooKeeper,
                3,
                "log.segment.delete.delay.ms=1000",
                "barnabas.balancer.interval.ms=2000",
                "barnabas.balancer.restart.grace.ms=10000",
                "barnabas.balancer.min.bytes=1000");
        if (obstacle.isEmpty()) {
            cluster.brokers().forEach(broker -> disks.add(SmallDisk.mounted(broker.dataDir(), VOLUME_BYTES >> 20)));
        }
        cluster.broker(1).launch(Product.BARNABAS);
        cluster.broker(2).start(Product.BARNABAS);
        admin = new ClusterAdmin(cluster);
        observer = new ReplicaObserver(cluster, admin, TOPIC);
        admin.create(TOPIC, PARTITIONS, 2, Map.of());
        try (RecordSink sink = RecordSink.apache(cluster.bootstrap())) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                // Each method finds a record that has failed.
                sink.send(TOPIC, partition, "key", VALUE, (offset, failure) -> {});
            }
        }
        balance("--mode", "on");
    }

    @BeforeEach
    void needRoom() {
        assumeTrue(
                cluster != null, "the balancer copies nothing to a volume that is 90 % full, such as that of " + work);
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {admin, cluster, zooKeeper}) {
            if (each != null) {
                each.close();
            }
        }
        disks.forEach(SmallDisk::close);
    }

    @Test
    @Order(1)
    void shouldFillANewBroker() {
        // When
        cluster.broker(3).start(Product.BARNABAS);

        // Then
        await("each broker has a third of the replicas", () -> replicaCounts().equals(List.of(8, 8, 8)));
        assertRecordsKept();
    }

    @Test
    @Order(2)
    void shouldRelieveAFullVolume() throws IOException {
        assumeTrue(obstacle.isEmpty(), "skipped: no volume can be mounted here (" + obstacle + ")");
        // When
        SmallDisk disk = disks.get(2);
        disk.fillUp((long) (0.15 * VOLUME_BYTES));

        // Then
        await("the volume is below 80 %", () -> disk.usableBytes() > 0.2 * VOLUME_BYTES);
        assertRecordsKept();
    }

    @Test
    @Order(3)
    void shouldEmptyADrainedBroker() {
        // When
        balance("--drain", "3", "--no-wait");

        // Then
        await("the other brokers have all replicas", () -> replicaCounts().equals(List.of(12, 12, 0)));
        assertRecordsKept();
    }

    @Test
    @Order(4)
    void shouldLowerAReplicationFactor() {
        // Given
        ClusterAdmin.get(admin.admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("min.insync.replicas", "1"), AlterConfigOp.OpType.SET))))
                .all());

        // When
        balance("--replication-factor", "1", "--topic", TOPIC, "--execute");

        // Then
        assertEquals(
                Collections.nCopies(PARTITIONS, 1),
                observer.assignment().values().stream().map(List::size).toList());
        assertRecordsKept();
        cluster.assertNoErrorsOfOurs();
    }

    private List<Integer> replicaCounts() {
        return Stream.of(1, 2, 3).map(id -> observer.sizes(id).size()).toList();
    }

    private void await(String what, Await.Condition condition) {
        Await.until(
                what,
                LIMIT,
                () -> condition.holds() && !observer.isMoving(),
                () -> observer.assignment() + "\n" + balance("--plan").transcript());
    }

    private void assertRecordsKept() {
        List<Boolean> intact = new ArrayList<>();
        Events.forEach(cluster.bootstrap(), TOPIC, Map.of(), record -> intact.add(VALUE.equals(record.value())));
        assertEquals(Collections.nCopies(PARTITIONS, true), intact);
    }

    private RunningProcess balance(String... arguments) {
        String[] all = Stream.concat(Stream.of("--bootstrap-server", cluster.bootstrap()), Stream.of(arguments))
                .toArray(String[]::new);
        RunningProcess run = Installation.run(work, "kafka-balance.sh", all);
        assertEquals(0, run.awaitExit(LIMIT), run::transcript);
        return run;
    }
}
