package io.barnabas.tests.integration;

import io.barnabas.common.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One ZooKeeper server and one broker of either product, for tests that must pass with both. The broker keeps its port and its
 * data across restarts.
 */
public final class BrokerOfProduct implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    /** Settings for a single broker, without the initial rebalance delay. */
    private static final List<String> SETTINGS = List.of(
            "offsets.topic.replication.factor=1",
            "offsets.topic.num.partitions=4",
            "transaction.state.log.replication.factor=1",
            "transaction.state.log.min.isr=1",
            "transaction.state.log.num.partitions=4",
            "transaction.abort.timed.out.transaction.cleanup.interval.ms=500",
            "group.initial.rebalance.delay.ms=0",
            "auto.create.topics.enable=false");

    private final Product product;
    private final Map<String, String> environment;
    private final LocalCluster cluster;
    private final String[] settings;
    private boolean isKRaft;
    private RunningProcess broker;

    private BrokerOfProduct(Product product, Path work, Map<String, String> environment, String... further) {
        this.product = product;
        this.environment = environment;
        this.cluster = new LocalCluster(work, environment);
        this.settings = Stream.concat(SETTINGS.stream(), Stream.of(further)).toArray(String[]::new);
    }

    /** @param further broker settings as {@code key=value}, which override the defaults */
    public static BrokerOfProduct start(Product product, Path work, String... further) {
        return start(product, work, Map.of(), further);
    }

    /** Starts the broker with additional environment variables. */
    public static BrokerOfProduct start(
            Product product, Path work, Map<String, String> environment, String... further) {
        BrokerOfProduct started = new BrokerOfProduct(product, work, environment, further);
        try {
            started.cluster.startZooKeeper();
            started.startBroker();
            return started;
        } catch (RuntimeException | Error e) {
            started.close();
            throw e;
        }
    }

    /** Starts Apache Kafka 4 with the same settings, and without ZooKeeper. */
    public static BrokerOfProduct startKRaftNode(Path work, String... further) {
        BrokerOfProduct started = new BrokerOfProduct(Product.APACHE, work, Map.of(), further);
        started.isKRaft = true;
        started.startBroker();
        return started;
    }

    public String bootstrap() {
        return cluster.bootstrap();
    }

    public int port() {
        return cluster.brokerPort;
    }

    public RunningProcess process() {
        return broker;
    }

    public long pid() {
        return broker.pid();
    }

    public Path dataDir() {
        return cluster.dataDir();
    }

    /** Stops the broker cleanly. It is unreachable until {@link #startBroker}. */
    public void stopBroker() {
        broker.terminate();
    }

    /** Kills the broker. */
    public void killBroker() {
        broker.killHard();
        if (product == Product.BARNABAS) {
            // Barnabas takes over its old registration at the next start.
            return;
        }
        Await.until("the killed broker's session ends", LIMIT, () -> {
            RunningProcess shell = Installation.run(
                    cluster.work, "zookeeper-shell.sh", "127.0.0.1:" + cluster.zooKeeperPort, "ls", "/brokers/ids");
            return shell.out().contains("[]");
        });
    }

    public void startBroker() {
        if (isKRaft) {
            broker = ApacheKafka.startKRaftNode(cluster.work, port(), dataDir(), settings);
            return;
        }
        broker = product == Product.BARNABAS
                ? cluster.startBroker(settings)
                : ApacheKafka.startBroker(cluster.work, environment, cluster.brokerProperties(), settings);
    }

    @Override
    public void close() {
        if (broker != null) {
            broker.close();
        }
        cluster.close();
    }
}
