package io.barnabas.testkit.isolation;

import java.util.Map;

/** A cluster on the other side of the class loader. Only types of the JDK cross it. */
public interface ClusterRuntime extends AutoCloseable {
    /**
     * Starts ZooKeeper and all brokers.
     *
     * @param brokers their number; the ids begin at 0
     * @param settings the settings of every broker, as in server.properties
     * @throws IllegalArgumentException if a setting is invalid
     * @throws IllegalStateException if a broker does not start
     */
    void start(int brokers, Map<String, String> settings);

    /** The addresses of all brokers, also of stopped ones. */
    String bootstrapServers();

    /**
     * Creates a topic and waits until all running brokers know its leaders.
     *
     * @param partitions -1 for the default of the brokers
     * @param replicas -1 for the default of the brokers
     * @return false if the topic exists already
     */
    boolean createTopic(String name, int partitions, int replicas, Map<String, String> settings);

    /** Stops a broker in order. Its port stays reserved for it, its data stays. */
    void stopBroker(int id);

    /** Starts a stopped broker again. */
    void startBroker(int id);

    /**
     * Deletes the data when the JVM has ended all its tasks. Call it when the JVM ends. The brokers serve the clients that
     * stop at the same time.
     */
    void deleteAtExit();

    /** Stops everything and deletes the data. */
    @Override
    void close();
}
