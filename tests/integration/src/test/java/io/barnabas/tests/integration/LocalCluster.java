package io.barnabas.tests.integration;

import static io.barnabas.tests.integration.Installation.write;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One ZooKeeper and one broker, started by the classic scripts on free ports of loopback. */
public final class LocalCluster implements AutoCloseable {
    public static final Duration START_LIMIT = Duration.ofMinutes(2);

    public final Path work;
    public final int zooKeeperPort = Ports.free();
    public final int brokerPort = Ports.free();
    private final Map<String, String> brokerEnvironment;
    private RunningProcess zooKeeper;
    private RunningProcess broker;

    public LocalCluster(Path work) {
        this(work, Map.of());
    }

    /** @param brokerEnvironment variables of the broker's process, added to the inherited ones */
    public LocalCluster(Path work, Map<String, String> brokerEnvironment) {
        this.work = work;
        this.brokerEnvironment = new HashMap<>(brokerEnvironment);
        // A test's own options replace those of the pom.
        this.brokerEnvironment.computeIfPresent("KAFKA_OPTS", (name, options) -> options + " -ea:io.barnabas...");
    }

    public static LocalCluster started(Path work, String... overrides) {
        LocalCluster cluster = new LocalCluster(work);
        try {
            cluster.startZooKeeper();
            cluster.startBroker(overrides);
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    public String bootstrap() {
        return "127.0.0.1:" + brokerPort;
    }

    public String zooKeeperAddress() {
        return "127.0.0.1:" + zooKeeperPort;
    }

    public RunningProcess zooKeeper() {
        return zooKeeper;
    }

    public RunningProcess broker() {
        return broker;
    }

    public Path dataDir() {
        return work.resolve("data");
    }

    public RunningProcess startZooKeeper() {
        Path file = write(
                work.resolve("zookeeper.properties"),
                "dataDir=" + work.resolve("zookeeper"),
                "clientPort=" + zooKeeperPort,
                "clientPortAddress=127.0.0.1",
                "maxClientCnxns=0",
                "admin.enableServer=false");
        zooKeeper = Installation.start(work, "zookeeper-server-start.sh", file.toString());
        // Do not probe the port. ZooKeeper opens it before loading its data, and warns if a client disconnects early.
        zooKeeper.awaitLine("PrepRequestProcessor (sid:0) started", START_LIMIT);
        return zooKeeper;
    }

    public Path brokerProperties() {
        return write(
                work.resolve("server.properties"),
                "broker.id=0",
                "listeners=PLAINTEXT://127.0.0.1:" + brokerPort,
                "log.dirs=" + dataDir(),
                "zookeeper.connect=127.0.0.1:" + zooKeeperPort,
                // As in config/server.properties. Without the first, a short session would also limit the start.
                "zookeeper.connection.timeout.ms=18000",
                // The offsets topic cannot have three replicas on one broker.
                "offsets.topic.replication.factor=1",
                "group.initial.rebalance.delay.ms=0");
    }

    public RunningProcess launchBroker(String... overrides) {
        return launchBroker(List.of(), overrides);
    }

    /** @param prefix the words before the command, for example to set a limit */
    public RunningProcess launchBroker(List<String> prefix, String... overrides) {
        List<String> arguments = new ArrayList<>();
        arguments.add(brokerProperties().toString());
        for (String override : overrides) {
            arguments.add("--override");
            arguments.add(override);
        }
        broker = Installation.start(
                work, prefix, brokerEnvironment, "kafka-server-start.sh", arguments.toArray(String[]::new));
        return broker;
    }

    public RunningProcess startBroker(String... overrides) {
        launchBroker(overrides).awaitLine("started (kafka.server.KafkaServer)", START_LIMIT);
        return broker;
    }

    public RunningProcess tool(String script, String... arguments) {
        return toolWithInput("", script, arguments);
    }

    public RunningProcess toolWithInput(String input, String script, String... arguments) {
        List<String> all = new ArrayList<>(List.of("--bootstrap-server", bootstrap()));
        all.addAll(List.of(arguments));
        return Installation.runWithInput(work, input, script, all.toArray(String[]::new));
    }

    @Override
    public void close() {
        if (broker != null) {
            broker.close();
        }
        if (zooKeeper != null) {
            zooKeeper.close();
        }
    }
}
