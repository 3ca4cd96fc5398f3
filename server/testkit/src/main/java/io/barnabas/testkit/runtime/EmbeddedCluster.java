package io.barnabas.testkit.runtime;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.TopicAdmin.CreatedTopic;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.coordination.zookeeper.EmbeddedZooKeeper;
import io.barnabas.server.KafkaServer;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.testkit.isolation.ClusterRuntime;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** ZooKeeper and brokers in this JVM, with their data in a temporary directory. */
public final class EmbeddedCluster implements ClusterRuntime {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedCluster.class);
    private static final int MOST_REPLICAS = 3;

    private final List<EmbeddedBroker> brokers = new ArrayList<>();
    private final MetadataMonitor metadata = new MetadataMonitor(this::running);
    private Path directory;
    private EmbeddedZooKeeper zooKeeper;

    @Override
    public void start(int count, Map<String, String> settings) {
        try {
            directory = Files.createTempDirectory("barnabas-cluster-");
            zooKeeper = EmbeddedZooKeeper.startInMemory(directory.resolve("zookeeper"));
        } catch (IOException e) {
            close();
            throw new UncheckedIOException("ZooKeeper cannot start", e);
        }
        for (int id = 0; id < count; id++) {
            Map<String, String> all = defaults(id, count);
            all.putAll(settings);
            brokers.add(new EmbeddedBroker(all, metadata::onChange));
        }
        try {
            BrokerThreads.runAll(brokers, EmbeddedBroker::start);
            metadata.awaitBrokers();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private Map<String, String> defaults(int id, int count) {
        String replicas = Integer.toString(Math.min(count, MOST_REPLICAS));
        Map<String, String> settings = new HashMap<>();
        settings.put("broker.id", Integer.toString(id));
        settings.put("listeners", "PLAINTEXT://127.0.0.1:0");
        settings.put("log.dirs", directory.resolve("broker-" + id).toString());
        settings.put("zookeeper.connect", zooKeeper.connectString());
        settings.put("default.replication.factor", replicas);
        settings.put("offsets.topic.num.partitions", "1");
        settings.put("offsets.topic.replication.factor", replicas);
        settings.put("transaction.state.log.num.partitions", "1");
        settings.put("transaction.state.log.replication.factor", replicas);
        settings.put("transaction.state.log.min.isr", count > 1 ? "2" : "1");
        settings.put("share.coordinator.state.topic.num.partitions", "1");
        // Brokers only stop in order here.
        settings.put(BarnabasConfigs.FAILURE_DETECTION_ENABLE.name(), "false");
        // Machines that run tests are often busy.
        settings.put(BarnabasConfigs.SLOW_REQUEST_MS.name(), "0");
        // A group starts with its first member.
        settings.put("group.initial.rebalance.delay.ms", "0");
        // Members of consumer groups and share groups learn of their partitions only through heartbeats.
        for (String type : List.of("consumer", "share")) {
            settings.put("group." + type + ".heartbeat.interval.ms", "500");
            settings.put("group." + type + ".min.heartbeat.interval.ms", "500");
            settings.put("group." + type + ".assignment.interval.ms", "0");
        }
        return settings;
    }

    @Override
    public String bootstrapServers() {
        return brokers.stream().map(EmbeddedBroker::address).collect(Collectors.joining(","));
    }

    @Override
    public boolean createTopic(String name, int partitions, int replicas, Map<String, String> settings) {
        NewTopic wanted = new NewTopic(name, partitions, (short) replicas, Map.of(), settings);
        CreatedTopic created;
        try {
            created = running()
                    .get(0)
                    .topicAdmin()
                    .createTopics(List.of(wanted), false)
                    .get(name)
                    .join();
        } catch (CompletionException e) {
            if (Errors.forException(e) == Errors.TOPIC_ALREADY_EXISTS) {
                return false;
            }
            if (e.getCause() instanceof ApiException) {
                throw new IllegalArgumentException(
                        "Topic " + name + ": " + e.getCause().getMessage(), e);
            }
            throw e;
        }
        metadata.awaitLeaders(name, created.numPartitions());
        return true;
    }

    private List<KafkaServer> running() {
        return brokers.stream()
                .map(EmbeddedBroker::server)
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public void stopBroker(int id) {
        BrokerThreads.runAll(List.of(broker(id)), EmbeddedBroker::stop);
        metadata.awaitBrokers();
    }

    @Override
    public void startBroker(int id) {
        BrokerThreads.runAll(List.of(broker(id)), EmbeddedBroker::start);
        metadata.awaitBrokers();
        metadata.awaitInSync(id);
    }

    private EmbeddedBroker broker(int id) {
        if (id < 0 || id >= brokers.size()) {
            throw new IllegalArgumentException("There is no broker " + id + ", only 0 to " + (brokers.size() - 1));
        }
        return brokers.get(id);
    }

    @Override
    public void close() {
        BrokerThreads.runAll(brokers, EmbeddedBroker::stopWithCluster);
        if (zooKeeper != null) {
            zooKeeper.close();
        }
        if (directory != null) {
            delete(directory);
        }
    }

    @Override
    public void deleteAtExit() {
        try (Stream<Path> files = Files.walk(directory)) {
            files.map(Path::toFile).forEach(File::deleteOnExit);
        } catch (IOException e) {
            LOG.warn("Cannot delete {}", directory, e);
        }
    }

    private static void delete(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            // Files before the directory that contains them.
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException e) {
            LOG.warn("Cannot delete {}", directory, e);
        }
    }
}
