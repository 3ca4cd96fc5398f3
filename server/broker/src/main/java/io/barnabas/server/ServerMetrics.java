package io.barnabas.server;

import io.barnabas.common.AppInfo;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Info;
import io.barnabas.common.metrics.Metric;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import io.barnabas.partition.Partition;
import io.barnabas.server.metrics.PartitionMetric;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** The metrics of the broker as a whole, under Apache Kafka's names. */
final class ServerMetrics {
    /** The values of the BrokerState metric. The numbers are Apache's. */
    enum State {
        STARTING(1),
        RECOVERY(2),
        RUNNING(3),
        PENDING_CONTROLLED_SHUTDOWN(6),
        SHUTTING_DOWN(7);

        private final byte number;

        State(int number) {
            this.number = (byte) number;
        }
    }

    private static final String DOMAIN = "kafka.server";
    /** The file in which Linux counts the bytes that the process has read from disks and written to them. */
    private static final Path DISK_BYTES = Path.of("/proc/self/io");

    private final Metrics metrics;
    private volatile State state = State.STARTING;

    ServerMetrics(Metrics metrics) {
        this.metrics = metrics;
        // Agents poll it during the start.
        gauge("BrokerState", () -> state.number);
    }

    void setState(State newState) {
        state = newState;
    }

    /**
     * Registers the metrics.
     *
     * @param partitions visits each partition of this broker
     */
    void register(int brokerId, String clusterId, long startTimeMs, Consumer<Consumer<Partition>> partitions) {
        gauge("ClusterId", () -> clusterId);
        if (Files.isReadable(DISK_BYTES)) {
            gauge("linux-disk-read-bytes", () -> diskBytes("read_bytes: "));
            gauge("linux-disk-write-bytes", () -> diskBytes("write_bytes: "));
        }
        gauge("yammer-metrics-count", () ->
                (int) (count(metric -> metric instanceof Readings ? 0 : 1) + countOfPartitions(partitions)));
        metrics.readings(
                MetricName.of(DOMAIN, "kafka-metrics-count", ""),
                new Readings(Map.of("count", () -> (double) count(metric -> metric instanceof Readings readings
                        ? readings.attributes().size()
                        : 0))));
        registerVersion(brokerId, startTimeMs);
    }

    private void registerVersion(int brokerId, long startTimeMs) {
        String commit = "barnabas-" + AppInfo.barnabasVersion();
        MetricName name = MetricName.of(DOMAIN, "app-info", "");
        metrics.readings(
                name,
                new Readings(Map.of(
                        "version", () -> AppInfo.KAFKA_VERSION,
                        "commit-id", () -> commit,
                        "start-time-ms", () -> startTimeMs)));
        metrics.register(
                name.with("id", Integer.toString(brokerId)),
                new Info(Map.of("Version", AppInfo.KAFKA_VERSION, "CommitId", commit, "StartTimeMs", startTimeMs)));
    }

    private void gauge(String name, Gauge gauge) {
        metrics.gauge(MetricName.of(DOMAIN, "KafkaServer", name), gauge);
    }

    private long count(ToLongFunction<Metric> number) {
        long[] sum = {0};
        metrics.forEach((name, metric) -> sum[0] += number.applyAsLong(metric));
        return sum[0];
    }

    private static long countOfPartitions(Consumer<Consumer<Partition>> partitions) {
        long[] sum = {0};
        partitions.accept(partition -> sum[0] += PartitionMetric.ALL.size());
        return sum[0];
    }

    private static long diskBytes(String key) {
        try {
            List<String> lines = Files.readAllLines(DISK_BYTES);
            return lines.stream()
                    .filter(line -> line.startsWith(key))
                    .mapToLong(line -> Long.parseLong(line.substring(key.length())))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
