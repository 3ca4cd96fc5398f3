package io.barnabas.coordination.zookeeper;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Serves the metrics of a ZooKeeper server by HTTP. It is found as a service, so that this module needs no HTTP server. */
public interface MetricsEndpoint extends AutoCloseable {
    /**
     * All samples of one name.
     *
     * @param type {@code counter}, {@code gauge} or {@code summary}
     */
    record Metric(String name, String type, List<Sample> samples) {}

    /**
     * One value.
     *
     * @param suffix follows the name of the metric: empty, {@code _sum} or {@code _count}
     */
    record Sample(String suffix, Map<String, String> labels, double value) {}

    /**
     * Opens the port. Call once.
     *
     * @param withJvm whether to add the metrics of the JVM and its process
     * @param metrics does not block
     * @throws IOException if the port cannot be opened; the message names the address
     */
    void start(String host, int port, boolean withJvm, Supplier<CompletableFuture<List<Metric>>> metrics)
            throws IOException;

    /** Closes the port and all connections. */
    @Override
    void close();
}
