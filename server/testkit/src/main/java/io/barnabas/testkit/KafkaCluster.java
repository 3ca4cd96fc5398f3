package io.barnabas.testkit;

import io.barnabas.testkit.isolation.BrokerClassLoader;
import io.barnabas.testkit.isolation.ClusterRuntime;
import java.util.HashMap;
import java.util.Map;

/**
 * A Kafka cluster inside this JVM, for tests: ZooKeeper and one or more brokers on free ports, with their data in a
 * temporary directory.
 *
 * <pre>{@code
 * try (KafkaCluster kafka = KafkaCluster.start()) {
 *     kafka.createTopic("orders", 3);
 *     runApplication(kafka.getBootstrapServers());
 * }
 * }</pre>
 *
 * <p>With JUnit, {@link WithKafka} does this. All methods are thread-safe.
 */
public final class KafkaCluster implements AutoCloseable {
    private static final int BROKERS_DEFAULT = -1;

    private final ClusterRuntime runtime;

    private KafkaCluster(ClusterRuntime runtime) {
        this.runtime = runtime;
    }

    /** Starts a cluster of one broker. */
    public static KafkaCluster start() {
        return start(1, Map.of());
    }

    /**
     * Starts a cluster. Internal topics and new topics have a replica on each broker, but at most three.
     *
     * @param brokers their number
     * @param brokerProperties settings as in server.properties, for all brokers
     * @throws IllegalArgumentException if a setting is invalid
     */
    public static KafkaCluster start(int brokers, Map<String, String> brokerProperties) {
        ClusterRuntime runtime = BrokerClassLoader.newCluster();
        runtime.start(brokers, brokerProperties);
        return new KafkaCluster(runtime);
    }

    /** The value for {@code bootstrap.servers}: the addresses of all brokers. */
    public String getBootstrapServers() {
        return runtime.bootstrapServers();
    }

    /** Properties for any client: {@code bootstrap.servers}. You can add others to the map. */
    public Map<String, Object> clientProperties() {
        Map<String, Object> properties = new HashMap<>();
        properties.put("bootstrap.servers", getBootstrapServers());
        return properties;
    }

    /** Properties for a consumer that reads topics from their beginning. You can add others to the map. */
    public Map<String, Object> consumerProperties(String groupId) {
        Map<String, Object> properties = clientProperties();
        properties.put("group.id", groupId);
        properties.put("auto.offset.reset", "earliest");
        return properties;
    }

    /** Creates a topic, unless it exists. */
    public void createTopic(String name, int partitions) {
        createTopic(name, partitions, Map.of());
    }

    /**
     * Creates a topic, unless it exists. All brokers know it when the method returns.
     *
     * @param config settings of the topic, such as {@code cleanup.policy}
     * @throws IllegalArgumentException if the name or a setting is invalid
     */
    public void createTopic(String name, int partitions, Map<String, String> config) {
        runtime.createTopic(name, partitions, BROKERS_DEFAULT, config);
    }

    /**
     * Stops a broker in order: the others take over its partitions. Returns when they have done so.
     *
     * @param id the broker's id, from 0
     */
    public void stopBroker(int id) {
        runtime.stopBroker(id);
    }

    /** Starts a stopped broker again, on its port and with its data. Returns when its replicas are in sync. */
    public void startBroker(int id) {
        runtime.startBroker(id);
    }

    /** Keeps the cluster until the JVM ends. */
    void keep() {
        Runtime.getRuntime().addShutdownHook(new Thread(runtime::deleteAtExit, "shared-kafka-cluster"));
    }

    /** Stops the cluster and deletes its data. */
    @Override
    public void close() {
        runtime.close();
    }
}
