package io.barnabas.development;

import io.barnabas.coordination.zookeeper.EmbeddedZooKeeper;
import io.barnabas.registry.SchemaRegistry;
import io.barnabas.registry.config.RegistryConfig;
import io.barnabas.server.KafkaServer;
import io.barnabas.server.config.KafkaConfig;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** ZooKeeper, a broker and the schema registry. They start in this order, and stop in the reverse order. */
final class DevelopmentServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DevelopmentServer.class);
    private static final String LISTENER = "PLAINTEXT";

    private final Options options;
    private final Deque<AutoCloseable> started = new ConcurrentLinkedDeque<>();

    DevelopmentServer(Options options) {
        this.options = options;
    }

    /**
     * Returns when clients are served.
     *
     * @return one line for the user with all addresses
     */
    String start() throws IOException {
        Path data = options.data == null ? temporaryFolder() : options.data.toAbsolutePath();
        EmbeddedZooKeeper zooKeeper = startZooKeeper(data.resolve("zookeeper"));
        KafkaServer broker = new KafkaServer(brokerConfig(data.resolve("kafka"), zooKeeper.connectString()));
        started.push(broker::shutdown);
        broker.startup();
        String address = "localhost:" + broker.boundPort(LISTENER);
        SchemaRegistry registry = new SchemaRegistry(registryConfig(address));
        started.push(registry);
        int registryPort = registry.start().get(0).port();
        return "Kafka is ready at " + address + ", the schema registry at http://localhost:" + registryPort
                + ", ZooKeeper at " + zooKeeper.connectString() + ". The data is in " + data
                + (options.data == null ? " until the end" : "") + ". Ctrl-C stops all.";
    }

    private Path temporaryFolder() throws IOException {
        Path folder = Files.createTempDirectory("kafka-dev-");
        started.push(() -> delete(folder));
        return folder;
    }

    private EmbeddedZooKeeper startZooKeeper(Path folder) throws IOException {
        try {
            EmbeddedZooKeeper zooKeeper = EmbeddedZooKeeper.start(folder, options.zooKeeperPort);
            started.push(zooKeeper);
            return zooKeeper;
        } catch (IOException e) {
            throw new IOException(
                    "ZooKeeper cannot start: " + e.getMessage() + ". If another program has port "
                            + options.zooKeeperPort + ", stop it or choose --zookeeper-port",
                    e);
        }
    }

    private KafkaConfig brokerConfig(Path folder, String zooKeeper) {
        Map<String, String> settings = new HashMap<>();
        settings.put("broker.id", "0");
        settings.put("listeners", LISTENER + "://localhost:" + options.port);
        settings.put("log.dirs", folder.toString());
        settings.put("zookeeper.connect", zooKeeper);
        settings.put("offsets.topic.replication.factor", "1");
        settings.put("transaction.state.log.replication.factor", "1");
        settings.put("transaction.state.log.min.isr", "1");
        settings.put("share.coordinator.state.topic.num.partitions", "1");
        // A group starts with its first member.
        settings.put("group.initial.rebalance.delay.ms", "0");
        // Members of consumer groups and share groups learn of their partitions only through heartbeats.
        for (String type : List.of("consumer", "share")) {
            settings.put("group." + type + ".heartbeat.interval.ms", "500");
            settings.put("group." + type + ".min.heartbeat.interval.ms", "500");
            settings.put("group." + type + ".assignment.interval.ms", "0");
        }
        // The computer does other things as well.
        settings.put("barnabas.slow.request.ms", "0");
        for (String override : options.overrides) {
            String[] keyAndValue = override.split("=", 2);
            settings.put(keyAndValue[0], keyAndValue[1]);
        }
        KafkaConfig config = KafkaConfig.of(settings);
        config.throwIfRefused();
        config.warnings().forEach(LOG::warn);
        return config;
    }

    private RegistryConfig registryConfig(String broker) {
        return new RegistryConfig(Map.of(
                "listeners",
                "http://127.0.0.1:" + options.registryPort,
                "kafkastore.bootstrap.servers",
                broker,
                "kafkastore.topic.replication.factor",
                "1"));
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            // Files before the folder that contains them.
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        }
    }

    @Override
    public void close() {
        while (!started.isEmpty()) {
            try {
                started.pop().close();
            } catch (Exception e) {
                LOG.warn("A part could not be stopped", e);
            }
        }
    }
}
