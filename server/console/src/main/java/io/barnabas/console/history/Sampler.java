package io.barnabas.console.history;

import io.barnabas.common.Failures;
import io.barnabas.common.Time;
import io.barnabas.common.message.DescribeClientsRequestData;
import io.barnabas.common.message.DescribeClientsResponseData;
import io.barnabas.common.metrics.Distribution;
import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.groups.ClusterGroups;
import io.barnabas.console.page.Measure;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.BrokerView;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
import io.barnabas.server.link.PrivateApis;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds a sample of the cluster to the {@link History} every minute, on a thread of its own. */
public final class Sampler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Sampler.class);
    private static final long INTERVAL_MS = 60_000;
    /** The interval of the first samples. It is shorter, so that a new user sees a graph soon. */
    private static final long QUICK_INTERVAL_MS = 10_000;

    private static final int QUICK_READINGS = 30;
    /** With more partitions, the short interval ends as soon as the first rates are known. */
    private static final int MAX_QUICK_PARTITIONS = 2_000;

    private static final double SLOWEST_PERCENT = 0.99;

    private final History history;
    private final Supplier<MetadataImage> metadata;
    private final TopicRates topics;
    private final GroupLags groups;
    private final ResponseTimes responseTimes;
    private final BrokerTraffic traffic;
    private final Metrics metrics;
    private final Time time;
    private final CountDownLatch closed = new CountDownLatch(1);
    private int readings;

    public Sampler(
            BrokerView broker,
            BrokerClient brokers,
            PartitionOffsets offsets,
            ClusterGroups clusterGroups,
            History history) {
        this.metadata = broker.broker().metadataCache()::image;
        this.history = history;
        this.metrics = broker.metrics();
        this.time = broker.time();
        this.topics = new TopicRates(metadata, partitions -> offsets.find(partitions, PartitionOffsets.LATEST), time);
        this.groups = new GroupLags(clusterGroups, offsets);
        this.responseTimes = new ResponseTimes(brokers, metadata, time);
        // Each broker asks all others, so the response must not grow with the number of clients.
        var totals = new DescribeClientsRequestData().setOnlyTotals(true);
        this.traffic = new BrokerTraffic(
                () -> PrivateApis.<DescribeClientsResponseData>sendToAll(
                                brokers, metadata.get().brokers().keySet(), totals)
                        .join(),
                time);
    }

    /** Starts the thread. Call once. */
    public void start() {
        Thread thread = new Thread(this::run, "console-history");
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try {
            long delayMs;
            do {
                delayMs = sample();
            } while (!closed.await(delayMs, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the time until the next sample. */
    private long sample() {
        try {
            if (readings == 0 && metadata.get().topicCount() == 0) {
                return delayMs(readings, 0, false);
            }
            Map<String, Double> rates = topics.update();
            BrokerTraffic.Rates bytes = traffic.update();
            PartitionSurvey partitions = PartitionSurvey.of(metadata.get());
            // Rates need two readings.
            if (++readings > 1) {
                Map<Measure, Map<String, Double>> values = values(rates, bytes, partitions);
                GroupLags.Sample lags = groups.update(time.milliseconds());
                history.add(time.milliseconds(), values, bytes.missing(), lags);
            }
            return delayMs(readings, partitions.partitions(), !rates.isEmpty());
        } catch (RuntimeException | Error e) {
            LOG.warn("The history of the console has no values for this minute", Failures.triage(e));
            return INTERVAL_MS;
        }
    }

    static long delayMs(int readings, int partitions, boolean hasRates) {
        if (readings < 2) {
            return QUICK_INTERVAL_MS / 2;
        }
        boolean isQuick = readings < QUICK_READINGS && (partitions <= MAX_QUICK_PARTITIONS || !hasRates);
        return isQuick ? QUICK_INTERVAL_MS : INTERVAL_MS;
    }

    private Map<Measure, Map<String, Double>> values(
            Map<String, Double> rates, BrokerTraffic.Rates bytes, PartitionSurvey partitions) {
        Map<Measure, Map<String, Double>> values = new EnumMap<>(Measure.class);
        values.put(
                Measure.PARTITIONS,
                Map.of("Without a leader", (double) partitions.withoutLeader().size(), "Replicas missing", (double)
                        partitions.incomplete().size()));
        values.put(Measure.RESPONSE_TIME, responseTimes.measure());
        values.put(Measure.TOPIC_MESSAGES, rates);
        if (!rates.isEmpty()) {
            values.put(Measure.MESSAGES, Map.of("Messages", sum(rates)));
        }
        values.put(Measure.PRODUCED, bytes.produced());
        values.put(Measure.CONSUMED, bytes.consumed());
        if (!bytes.produced().isEmpty()) {
            values.put(Measure.TRAFFIC, Map.of("Produced", sum(bytes.produced()), "Consumed", sum(bytes.consumed())));
        }
        values.put(Measure.PRODUCE_TIME, produceTimes());
        return values;
    }

    private static double sum(Map<String, Double> values) {
        return values.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    private Map<String, Double> produceTimes() {
        MetricName name =
                MetricName.of("kafka.network", "RequestMetrics", "TotalTimeMs").with("request", "Produce");
        if (metrics.get(name) instanceof Histogram histogram) {
            Distribution times = histogram.distribution();
            return Map.of("Median", times.quantile(0.5), "Slowest 1 %", times.quantile(SLOWEST_PERCENT));
        }
        return Map.of();
    }

    /** Ends the thread. */
    @Override
    public void close() {
        closed.countDown();
    }
}
