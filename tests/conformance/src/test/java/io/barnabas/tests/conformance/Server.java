package io.barnabas.tests.conformance;

import io.barnabas.tests.integration.ApacheKafka;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A ZooKeeper server and one restartable broker, ours or Apache's, on free ports and in new folders. */
final class Server implements AutoCloseable {
    /** Settings for tests: groups start quickly, and old records are not deleted. */
    private static final List<String> SETTINGS = List.of(
            "num.partitions=3",
            "offsets.topic.replication.factor=1",
            "offsets.topic.num.partitions=8",
            "transaction.state.log.replication.factor=1",
            "transaction.state.log.min.isr=1",
            "group.initial.rebalance.delay.ms=100",
            "group.min.session.timeout.ms=1000",
            "log.retention.ms=-1",
            "zookeeper.connection.timeout.ms=18000",
            "zookeeper.session.timeout.ms=6000");

    /** Apache's broker does not start while ZooKeeper holds the session of the one that was killed. */
    private static final int APACHE_STARTS = 10;

    /** The broker implementation. */
    enum Broker {
        BARNABAS,
        APACHE
    }

    private final Broker kind;
    private final List<String> settings = new ArrayList<>(SETTINGS);
    private final Path work;
    private final Map<String, String> environment;
    private final LocalCluster cluster;
    private RunningProcess broker;

    private Server(Broker kind, Path work, String jvmOptions) {
        this.kind = kind;
        this.work = work;
        this.environment = Map.of("JDK_JAVA_OPTIONS", jvmOptions);
        this.cluster = new LocalCluster(work, environment);
    }

    static Server start(Broker kind, Path work) {
        return start(kind, work, "", cluster -> List.of());
    }

    /**
     * @param jvmOptions more options of the broker's JVM, or empty
     * @param preparation runs after ZooKeeper has started and before the broker starts. It returns more settings
     */
    static Server start(Broker kind, Path work, String jvmOptions, Function<LocalCluster, List<String>> preparation) {
        try {
            Files.createDirectories(work);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Server server = new Server(kind, work, jvmOptions);
        try {
            server.cluster.startZooKeeper();
            server.settings.addAll(preparation.apply(server.cluster));
            server.startBroker();
            return server;
        } catch (AssertionError | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private void startBroker() {
        if (kind == Broker.BARNABAS) {
            broker = cluster.startBroker(settings.toArray(String[]::new));
            return;
        }
        Path properties = cluster.brokerProperties();
        try {
            Files.write(properties, settings, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (int attempt = 1; ; attempt++) {
            try {
                broker = ApacheKafka.startBroker(work, environment, properties);
                return;
            } catch (AssertionError e) {
                if (attempt == APACHE_STARTS || !e.getMessage().contains("NodeExists")) {
                    throw e;
                }
            }
        }
    }

    String bootstrap() {
        return cluster.bootstrap();
    }

    Path data() {
        return cluster.dataDir();
    }

    /** Stops or kills the broker, starts it again, and waits until it serves requests. */
    void restart(boolean kill) {
        if (kill) {
            broker.killHard();
        } else {
            broker.terminate();
        }
        startBroker();
    }

    @Override
    public void close() {
        if (broker != null) {
            broker.close();
        }
        cluster.close();
    }
}
