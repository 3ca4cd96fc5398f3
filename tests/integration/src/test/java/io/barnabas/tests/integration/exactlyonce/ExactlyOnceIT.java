package io.barnabas.tests.integration.exactlyonce;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.LogFiles;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.Seeds;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests exactly-once processing on three broker processes while brokers and applications are killed and paused. The applications
 * read, transform and write in transactions. They use Apache's clients 3.9 and 4.x and ours. At the end, the input is compared
 * with the output.
 *
 * <p>Where {@code transaction.version} is on, the client 4.x uses version 2 beside the other two, which use version 1.
 *
 * <p>{@code -Deos.product=APACHE} runs the test on Apache's brokers. {@code -Deos.seed=N} or {@code random} selects the targets
 * of the faults.
 */
@Tag("slow")
class ExactlyOnceIT {
    private static final Product PRODUCT = Product.valueOf(System.getProperty("eos.product", "BARNABAS"));
    private static final boolean VERSION_1 = false;
    /** Apache Kafka 3.9 has only version 1. */
    private static final boolean VERSION_2 = PRODUCT == Product.BARNABAS;

    private static final int PER_SECOND = 80;
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration SOAK = Duration.ofMinutes(Long.getLong("soak.minutes", 15));
    /** With these, a short pause counts as a failure. So does a stall of a busy machine. */
    private static final List<String> SHORT_TIMEOUTS = List.of(
            "zookeeper.session.timeout.ms=2000",
            "replica.lag.time.max.ms=3000",
            "replica.socket.timeout.ms=3000",
            "controller.socket.timeout.ms=3000");

    private static final String[] SETTINGS = {
        BrokerCluster.FOUR_NETWORK_THREADS,
        // Compact the coordinators' logs continuously, so that a new coordinator loads a compacted log.
        "offsets.topic.segment.bytes=4096",
        "transaction.state.log.segment.bytes=4096",
        "log.cleaner.backoff.ms=1000",
        "log.cleaner.min.cleanable.ratio=0.2",
        // The interval of the check for timed-out transactions.
        "transaction.abort.timed.out.transaction.cleanup.interval.ms=500"
    };

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    /** The faults to inject into a pipeline. */
    @FunctionalInterface
    private interface Story {
        void tell(ExactlyOnceFaults faults, Random random);
    }

    @Test
    void shouldKeepExactlyOnceWhenAnApplicationDiesWithItsCoordinator() {
        play(List.of(), VERSION_1, (faults, random) -> faults.killApplicationWithItsCoordinator());
    }

    @Test
    @Tag("thorough")
    void shouldKeepExactlyOnceWhateverDies() {
        play(SHORT_TIMEOUTS, VERSION_2, (faults, random) -> {
            faults.killTransactionCoordinator();
            faults.pauseApplication();
            faults.killLeader();
            faults.leaveOpen();
        });
    }

    @Test
    @Tag("thorough")
    void shouldKeepExactlyOnceWhenApplicationsDie() {
        play(SHORT_TIMEOUTS, VERSION_1, (faults, random) -> {
            faults.killApplication();
            faults.killGroupCoordinator();
            faults.killApplicationWithItsCoordinator();
        });
    }

    @Test
    @Tag("soak")
    void shouldKeepExactlyOnceInALongSoak() {
        long end = System.nanoTime() + SOAK.toNanos();
        play(SHORT_TIMEOUTS, VERSION_2, (faults, random) -> {
            List<Runnable> all = List.of(
                    faults::killApplication,
                    faults::killTransactionCoordinator,
                    faults::pauseApplication,
                    faults::killLeader,
                    faults::leaveOpen,
                    faults::killGroupCoordinator,
                    faults::killApplicationWithItsCoordinator,
                    faults::pauseMember,
                    faults::killCoordinatorBetweenMarkers,
                    faults::pauseLeader,
                    faults::killEveryBroker);
            while (System.nanoTime() < end) {
                all.get(random.nextInt(all.size())).run();
            }
        });
    }

    /** Waits until the cleaner checkpoints list partitions of both internal topics. */
    private static void awaitCompacted(BrokerCluster cluster, Pipeline pipeline) {
        Await.until("the logs of both coordinators are compacted", LIMIT, () -> {
            pipeline.awaitMore(1);
            StringBuilder cleaned = new StringBuilder();
            for (ClusterBroker broker : cluster.brokers()) {
                Path checkpoint = broker.dataDir().resolve("cleaner-offset-checkpoint");
                cleaned.append(Files.exists(checkpoint) ? Files.readString(checkpoint) : "");
            }
            return cleaned.indexOf("__consumer_offsets") >= 0 && cleaned.indexOf("__transaction_state") >= 0;
        });
    }

    private void play(List<String> timeouts, boolean version2, Story story) {
        String[] settings =
                Stream.concat(Stream.of(SETTINGS), timeouts.stream()).toArray(String[]::new);
        Random random = new Random(Seeds.of("eos.seed"));
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, 3, settings));
                ClusterAdmin admin = new ClusterAdmin(cluster.start(PRODUCT))) {
            admin.awaitBrokers(1, 2, 3);
            // A new cluster has version 2.
            if (PRODUCT == Product.BARNABAS && !version2) {
                admin.setTransactionVersion2(false);
            }
            List<String> topics;
            try (Pipeline pipeline = Pipeline.ofAllLibraries(work, cluster, admin, PER_SECOND)) {
                pipeline.awaitMore(PER_SECOND);
                awaitCompacted(cluster, pipeline);
                pipeline.awaitInSync();
                story.tell(new ExactlyOnceFaults(cluster, admin, pipeline, random), random);
                pipeline.finish(version2);
                pipeline.awaitInSync();
                topics = pipeline.ownTopics();
            }
            cluster.terminate();
            cluster.assertNoErrorsOfOurs();
            LogFiles.assertDumpsClean(work, cluster);
            LogFiles.assertReplicasAlike(cluster, topics.toArray(String[]::new));
        }
    }
}
