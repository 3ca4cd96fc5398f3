package io.barnabas.tests.transactions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.ApacheKafka;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Apache's Java client with both versions of transactions. It reaches one broker through an {@link EndTxnProxy}. */
@Tag("thorough")
class TransactionVersionsIT {
    private static final int END_TXN_OF_VERSION_1 = 4;
    private static final int END_TXN_OF_VERSION_2 = 5;

    @TempDir
    static Path work;

    private static EndTxnProxy proxy;
    private static ZooKeeperEnsemble zooKeeper;
    private static BrokerCluster cluster;
    private static ClusterAdmin admin;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @BeforeAll
    static void start() throws IOException {
        int behindProxy = Ports.free();
        proxy = new EndTxnProxy(behindProxy);
        zooKeeper = ZooKeeperEnsemble.started(work, 1);
        cluster = new BrokerCluster(
                work,
                zooKeeper,
                1,
                "min.insync.replicas=1",
                "offsets.topic.replication.factor=1",
                "offsets.topic.num.partitions=1",
                "transaction.state.log.replication.factor=1",
                "transaction.state.log.min.isr=1",
                "transaction.state.log.num.partitions=1",
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,PROXIED:PLAINTEXT");
        String direct = "PLAINTEXT://" + cluster.bootstrap();
        List<String> listeners = List.of(
                "listeners=" + direct + ",PROXIED://127.0.0.1:" + behindProxy,
                "advertised.listeners=" + direct + ",PROXIED://" + proxy.address());
        Files.write(cluster.broker(1).properties(), listeners, StandardOpenOption.APPEND);
        admin = new ClusterAdmin(cluster.start(Product.BARNABAS));
        admin.awaitBrokers(1);
    }

    @BeforeEach
    void showLogsOnFailure() {
        logs.of(cluster);
    }

    @AfterAll
    static void stop() throws IOException {
        try (EndTxnProxy first = proxy;
                ZooKeeperEnsemble second = zooKeeper;
                BrokerCluster third = cluster;
                ClusterAdmin fourth = admin) {
            cluster.assertNoErrorsOfOurs();
        }
    }

    /** Shows what remains of the hole in the old protocol, a delayed request on a new connection, and so that the next test can fail. */
    @Test
    void shouldCommitHalfOfTheNextTransactionWithVersion1() throws Exception {
        // Given
        admin.setTransactionVersion2(false);
        try (Writer writer = writer("torn")) {
            proxy.holdNext();
            writer.write("first").commit();
            writer.write("half");

            // When
            assertEquals(Errors.NONE, proxy.release());

            // Then
            Writer.assertVisible(cluster.bootstrap(), "torn", List.of("first", "half"));
            assertThrows(InvalidTxnStateException.class, writer::abort);
        }
    }

    @Test
    void shouldRefuseADelayedEndTxnWithVersion2() throws Exception {
        // Given
        admin.setTransactionVersion2(true);
        try (Writer writer = writer("whole")) {
            proxy.holdNext();
            writer.write("first").commit();
            writer.write("half");

            // When
            Errors answer = proxy.release();
            writer.write("other half").abort();
            writer.write("last").commit();

            // Then
            writer.assertExact(admin.admin());
            assertEquals(Errors.PRODUCER_FENCED, answer);
        }
    }

    @Test
    void shouldKeepAProducerRunningWhileTheFeatureIsSwitched() {
        // Given
        admin.setTransactionVersion2(false);
        try (Writer writer = writer("switched")) {
            for (boolean on : List.of(true, false, true)) {
                // When
                writer.write("before the switch");
                admin.setTransactionVersion2(on);
                writer.write("after the switch").commit();
                Await.until("the producer changes its version", () -> {
                    writer.write("aborted").abort();
                    writer.write("committed").commit();
                    return proxy.lastVersion() == (on ? END_TXN_OF_VERSION_2 : END_TXN_OF_VERSION_1);
                });
            }

            // Then
            writer.write("last").commit();
            writer.assertExact(admin.admin());
        }
    }

    @Test
    void shouldPassATransactionalIdBetweenOldAndNewClients() {
        // Given
        admin.setTransactionVersion2(true);
        try (Writer writer = writer("shared")) {
            writer.write("new").commit();
            writer.write("fenced");

            // When
            commitWithOldClient("shared", "old");

            // Then
            assertEquals(END_TXN_OF_VERSION_1, proxy.lastVersion());
            assertThrows(KafkaException.class, writer::commit);
        }
        try (Writer writer = new Writer(proxy.address(), "shared")) {
            writer.write("new again").commit();
        }
        assertEquals(END_TXN_OF_VERSION_2, proxy.lastVersion());
        Writer.assertVisible(cluster.bootstrap(), "shared", List.of("new", "old", "new again"));
    }

    private static Writer writer(String name) {
        admin.create(name, 1, 1, Map.of());
        return new Writer(proxy.address(), name);
    }

    private static void commitWithOldClient(String name, String value) {
        Installation.write(work.resolve("payload"), value);
        String[] arguments = ("--topic " + name + " --transactional-id " + name + " --transaction-duration-ms 60000"
                        + " --num-records 1 --throughput -1 --payload-file payload --producer-props bootstrap.servers="
                        + proxy.address())
                .split(" ");
        try (RunningProcess tool =
                ApacheKafka.java("old", work, "org.apache.kafka.tools.ProducerPerformance", arguments)) {
            assertEquals(0, tool.awaitExit(Writer.LIMIT), tool::transcript);
        }
    }
}
