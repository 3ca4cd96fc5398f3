package io.barnabas.tests.integration.heavy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.FreezableDisk;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.TestSecurity;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** The steps of a heavy day. They are the same for both products and for each heap. Bystanders write during every day. */
enum Day {
    CONNECTIONS {
        @Override
        void happen(Scene scene) {
            scene.start(1, 1);
            holdConnections(
                    scene, 10_000, SocketFactory.getDefault(), scene.broker(1).port());
        }
    },
    TLS_CONNECTIONS {
        @Override
        void happen(Scene scene) throws Exception {
            holdTlsConnections(scene, 10_000);
        }
    },
    /** Apache serves these with the small heap too. */
    FEWER_TLS_CONNECTIONS {
        @Override
        void happen(Scene scene) throws Exception {
            holdTlsConnections(scene, 5_000);
        }
    },
    MILLION_OFFSETS {
        @Override
        void happen(Scene scene) {
            scene.takeOver(PARTITIONS, () -> commit(scene, 5_000));
            scene.startBystanders();
            scene.clients("100 groups have their offsets", 50, (client, i) -> {
                assertEquals(100 * PARTITIONS, client.countOffsets(groups(100 * i, 100), PARTITIONS));
            });
            admitNewcomers(scene);
        }
    },
    /** The broker takes most of the producers' state over in a roll, and then gets the rest. It must forget none. */
    SHORT_LIVED_PRODUCERS {
        @Override
        void happen(Scene scene) {
            AtomicLong oldest = new AtomicLong();
            scene.takeOver(PARTITIONS, () -> {
                commit(scene, 1);
                scene.clients("the first producer writes", 1, (client, i) -> {
                    oldest.set(client.newProducerId(null));
                    client.writeFirstBatch(oldest.get(), PARTITIONS);
                });
                runProducers(scene, "a producer writes before the roll", 2_000);
            });
            scene.startBystanders();
            runProducers(scene, "a producer writes after the roll", 500);
            admitNewcomers(scene);
            scene.clients("a retry of the first producer adds no record", 1, (client, i) -> {
                assertEquals(0, client.writeFirstBatch(oldest.get(), PARTITIONS));
            });
        }
    },
    /** Each request or response takes 10 s. */
    SLOW_PRODUCERS_AND_CONSUMERS {
        @Override
        void happen(Scene scene) {
            int bytes = 1_000_000;
            // The clients connect faster than a broker accepts them.
            scene.start(1, 1, "socket.listen.backlog.size=1024");
            scene.startBystanders();
            scene.clients("a fast producer writes", 1, (client, i) -> client.write(bytes));
            int port = scene.broker(1).port();
            List<Client> slow = Stream.generate(() -> scene.connect(new SlowSocket(), port))
                    .limit(300)
                    .toList();
            Outcome.together(
                    () -> scene.outcome.attempt(
                            "a slow producer writes", 150, 150, i -> slow.get(i).write(bytes)),
                    () -> scene.outcome.attempt("a slow consumer reads", 150, 150, i -> slow.get(150 + i)
                            .read(bytes)));
        }
    },
    /** A lag exporter asks each group for every partition of the cluster, and for the settings of every topic. */
    LAG_EXPORTER {
        @Override
        void happen(Scene scene) {
            List<String> keys = List.of(
                    "cleanup.policy",
                    "compression.type",
                    "delete.retention.ms",
                    "flush.messages",
                    "flush.ms",
                    "max.message.bytes",
                    "min.insync.replicas",
                    "preallocate",
                    "retention.bytes",
                    "retention.ms",
                    "segment.bytes",
                    "segment.ms");
            scene.start(1, 10);
            scene.awaitCoordinators();
            scene.startBystanders();
            scene.clients("a group commits", 100, (client, i) -> client.commit(group(i), 10));
            scene.clients("OffsetFetch of 100 groups with 3,000 partitions", 2, (client, i) -> {
                assertEquals(100 * 10, client.countOffsets(groups(0, 100), 3_000));
            });
            scene.clients("DescribeConfigs of 10,000 topics", 2, (client, i) -> client.describeTopics(10_000, keys));
        }
    },
    /** Each fsync takes 8 s, as on a disk that a backup saturates. The page cache stays quick. */
    SLOW_FSYNC {
        @Override
        void happen(Scene scene) throws IOException {
            Path saturated = scene.work.resolve("saturated");
            scene.setVariable("LD_PRELOAD", compileSlowFsync(scene.work).toString());
            scene.setVariable("SLOW_FSYNC_WHILE", saturated.toString());
            scene.start(1, 1, "log.segment.bytes=1000000");
            scene.admin().create("old", 1, 1, Map.of());
            scene.startBystanders();
            Admin admin = scene.admin().admin();
            Files.createFile(saturated);
            var deletion = admin.deleteTopics(List.of("old")).all();
            var creation = admin.createTopics(List.of(new NewTopic("new", 1, (short) 1)))
                    .all();
            Outcome.together(() -> scene.clients("a segment rolls", 3, (client, i) -> client.write(600_000)), () -> {
                Await.backOff(20_000);
                assertTrue(saturated.toFile().delete());
            });
            scene.outcome.attempt("a topic is deleted", () -> ClusterAdmin.get(deletion));
            scene.outcome.attempt("a topic is created", () -> ClusterAdmin.get(creation));
        }
    },
    /** Every write hangs, as during a snapshot. */
    FROZEN_VOLUME {
        @Override
        void happen(Scene scene) throws IOException {
            FreezableDisk disk = FreezableDisk.mounted(scene.work.resolve("volume"));
            scene.cleanUp(disk::close);
            scene.start(1, 1, "log.dirs=" + disk.resolve("data"));
            scene.startBystanders();
            interrupt(disk::freeze, 25, disk::thaw);
        }
    },
    /** A ZooKeeper session of 18 s survives 12 s, because the last heartbeat may be 6 s old. So no leader changes. */
    SHORT_PAUSES {
        @Override
        void happen(Scene scene) {
            scene.start(3, 1);
            scene.startBystanders();
            interrupt(scene.broker(2)::pause, 5, scene.broker(2)::resume);
            scene.awaitBystanders();
            interrupt(scene.broker(1)::pause, 10, scene.broker(1)::resume);
        }
    },
    /** The leader loses its session. Only acks=all must survive that, and it needs more retries to find the new leader. */
    LONG_PAUSE {
        @Override
        void happen(Scene scene) {
            scene.start(3, 1);
            scene.startBystanders(10, "all");
            interrupt(scene.broker(1)::pause, 25, scene.broker(1)::resume);
            scene.outcome.attempt(
                    "the old leader catches up", () -> scene.admin().awaitInSync("acks-all", 3));
        }
    };

    private static final int PARTITIONS = 200;

    abstract void happen(Scene scene) throws Exception;

    /** Each client writes when it has connected, and again when all have. */
    private static void holdConnections(Scene scene, int count, SocketFactory sockets, int port) {
        scene.startBystanders();
        List<Client> clients = Collections.synchronizedList(new ArrayList<>());
        scene.outcome.attempt("a client connects and writes", count, 32, i -> {
            try {
                Client client = scene.connect(sockets.createSocket(), port);
                client.write(100);
                clients.add(client);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        scene.outcome.attempt(
                "a client writes again", clients.size(), 4, i -> clients.get(i).write(100));
    }

    private static void holdTlsConnections(Scene scene, int count) throws IOException, GeneralSecurityException {
        TestSecurity security = new TestSecurity(scene.work);
        int port = Ports.free();
        scene.addListener("SSL://127.0.0.1:" + port);
        scene.start(1, 1, security.brokerTls().toArray(String[]::new));
        File trustStore = new File(security.tlsClient().get("ssl.truststore.location"));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(trustStore, TestCertificates.PASSWORD.toCharArray()));
        // With this version, a resumed session needs no key exchange. That saves minutes.
        SSLContext context = SSLContext.getInstance("TLSv1.2");
        context.init(null, trust.getTrustManagers(), null);
        holdConnections(scene, count, context.getSocketFactory(), port);
    }

    private static void commit(Scene scene, int groups) {
        scene.clients(
                "a group commits " + PARTITIONS + " offsets",
                groups,
                (client, i) -> client.commit(group(i), PARTITIONS));
    }

    private static String group(int number) {
        return "job-" + number;
    }

    private static List<String> groups(int first, int count) {
        return IntStream.range(first, first + count).mapToObj(Day::group).toList();
    }

    private static void runProducers(Scene scene, String what, int count) {
        scene.clients(what, count, (client, i) -> client.writeFirstBatch(client.newProducerId(null), PARTITIONS));
    }

    /** Does what needs more of a broker's memory. */
    private static void admitNewcomers(Scene scene) {
        scene.clients("a consumer joins a known group", 1, (client, i) -> client.join(group(0)));
        scene.clients("a consumer joins a new group", 20, (client, i) -> client.join("joined-" + i));
        scene.clients("a new group commits", 20, (client, i) -> client.commit("committed-" + i, PARTITIONS));
        scene.clients("a new transactional id starts", 20, (client, i) -> client.newProducerId("id-" + i));
        runProducers(scene, "a new producer writes", 20);
    }

    private static void interrupt(Runnable begin, int seconds, Runnable end) {
        begin.run();
        Await.backOff(seconds * 1_000);
        end.run();
    }

    /** Returns the library that slows fsync down, or skips the test if this machine has no compiler. */
    private static Path compileSlowFsync(Path work) {
        String source = Installation.HOME
                .resolve("tests/integration/src/test/resources/slow-fsync.c")
                .toString();
        List<String> command = List.of("env", "gcc", "-shared", "-fPIC", "-o", "slow-fsync.so", source, "-ldl");
        try (RunningProcess gcc = RunningProcess.start("gcc", work, Map.of(), command)) {
            assumeTrue(gcc.awaitExit(Duration.ofMinutes(1)) == 0, gcc::transcript);
        }
        return work.resolve("slow-fsync.so");
    }
}
