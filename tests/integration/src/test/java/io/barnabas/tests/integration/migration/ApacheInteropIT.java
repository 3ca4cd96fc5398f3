package io.barnabas.tests.integration.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.ApacheKafka;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Apache Kafka and Barnabas alternately on one log directory and one ZooKeeper, with clean stops and with kills. */
@Tag("thorough")
class ApacheInteropIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final int ROUND = 200;
    /** A short session for brokers that are killed, because the next broker waits until it has expired. */
    private static final String SHORT_SESSION = "zookeeper.session.timeout.ms=6000";

    @TempDir
    Path work;

    private int written;

    @Test
    void shouldServeOneLogDirectoryInTurns() throws Exception {
        try (LocalCluster cluster = new LocalCluster(work)) {
            cluster.startZooKeeper();
            Path properties = cluster.brokerProperties();

            try (RunningProcess apache = ApacheKafka.startBroker(work, properties)) {
                cluster.tool("kafka-topics.sh", "--create", "--topic", "orders", "--partitions", "3");
                writeWithEveryCodec(cluster);
                apache.terminate();
            }
            cluster.startBroker();
            Events.assertHolds(cluster.bootstrap(), "orders", written);
            writeWithEveryCodec(cluster);
            cluster.broker().terminate();

            try (RunningProcess apache = ApacheKafka.startBroker(work, properties, SHORT_SESSION)) {
                Events.assertHolds(cluster.bootstrap(), "orders", written);
                writeWithEveryCodec(cluster);
                apache.killHard();
            }
            cluster.startBroker(SHORT_SESSION);
            Events.assertHolds(cluster.bootstrap(), "orders", written);
            writeWithEveryCodec(cluster);
            cluster.broker().killHard();

            // Apache's broker does not take over a registration. The old session must expire first.
            awaitNoBroker(cluster);
            try (RunningProcess apache = ApacheKafka.startBroker(work, properties)) {
                Events.assertHolds(cluster.bootstrap(), "orders", written);
                apache.terminate();
            }
            assertDumpsClean(cluster);
        }
    }

    private void writeWithEveryCodec(LocalCluster cluster) {
        for (String codec : CODECS) {
            Events.write(cluster.bootstrap(), "orders", written, written + ROUND, codec);
            written += ROUND;
        }
    }

    private static void awaitNoBroker(LocalCluster cluster) throws Exception {
        try (ZooKeeper client = new ZooKeeper(cluster.zooKeeperAddress(), (int) LIMIT.toMillis(), event -> {})) {
            Await.until(
                    "the killed broker's session ends", LIMIT, () -> client.exists("/brokers/ids/0", false) == null);
        }
    }

    /** Checks that Apache's DumpLogSegments accepts every log and index file. */
    private void assertDumpsClean(LocalCluster cluster) throws IOException {
        try (Stream<Path> files = Files.walk(cluster.dataDir())) {
            String logs = String.join(
                    ",",
                    files.filter(path -> path.toString().matches(".*orders-\\d/\\d+\\.(log|index|timeindex)"))
                            .map(Path::toString)
                            .toList());
            try (RunningProcess dump = ApacheKafka.java(
                    "dump", work, "kafka.tools.DumpLogSegments", "--deep-iteration", "--files", logs)) {
                assertEquals(0, dump.awaitExit(LIMIT), dump.transcript());
                assertTrue(dump.said("baseOffset: 0"), dump.transcript());
                for (String complaint : List.of("isvalid: false", "Mismatches", "mismatch", "Exception", "not found")) {
                    assertFalse(dump.said(complaint), () -> complaint + "\n" + dump.transcript());
                }
            }
        }
    }
}
