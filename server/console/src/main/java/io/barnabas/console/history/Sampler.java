package io.barnabas.console.history;

import io.barnabas.common.Failures;
import io.barnabas.common.Time;
import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.common.metrics.Distribution;
import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.groups.ClusterGroups;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.BrokerView;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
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
    /** Rates need two readings. Users who have just started the broker do not wait a minute for them. */
    private static final long FIRST_DELAY_MS = 5_000;

    private static final double SLOWEST_PERCENT = 0.99;

    private final History history;
    private final Supplier<MetadataImage> metadata;
    private final TopicRates topics;
    private final GroupLags groups;
    private final ResponseTimes responseTimes;
    private final Metrics metrics;
    private final Time time;
    private final CountDownLatch closed = new CountDownLatch(1);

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
        this.groups = new GroupLags(
                () -> clusterGroups.list().groups().stream()
                        .map(ListedGroup::groupId)
                        .toList(),
                clusterGroups::committed);
        this.responseTimes = new ResponseTimes(brokers, metadata, time);
    }

    /** Starts the thread. Call once. */
    public void start() {
        Thread thread = new Thread(this::run, "console-history");
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try {
            boolean hasValues;
            do {
                hasValues = sample();
            } while (!closed.await(hasValues ? INTERVAL_MS : FIRST_DELAY_MS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false if there are no topics that were there at the last reading. */
    private boolean sample() {
        try {
            Map<String, Double> rates = topics.update();
            if (rates.isEmpty()) {
                return false;
            }
            Map<Measure, Map<String, Double>> values = new EnumMap<>(Measure.class);
            PartitionSurvey partitions = PartitionSurvey.of(metadata.get());
            values.put(
                    Measure.PARTITIONS,
                    Map.of(
                            "Without a leader",
                            (double) partitions.withoutLeader().count(),
                            "Replicas missing",
                            (double) partitions.incomplete().count()));
            values.put(Measure.RESPONSE_TIME, responseTimes.measure());
            values.put(Measure.TOPIC_MESSAGES, rates);
            values.put(Measure.MESSAGES, Map.of("Messages", sum(rates)));
            Map<String, Double> lags = groups.update(topics::end);
            values.put(Measure.GROUP_LAG, lags);
            values.put(Measure.LAG, Map.of("Lag", sum(lags)));
            values.put(Measure.TRAFFIC, Map.of("Received", rate("BytesInPerSec"), "Sent", rate("BytesOutPerSec")));
            values.put(Measure.PRODUCE_TIME, produceTimes());
            history.add(time.milliseconds(), values);
        } catch (RuntimeException | Error e) {
            LOG.warn("The history of the console has no values for this minute", Failures.triage(e));
        }
        return true;
    }

    private static double sum(Map<String, Double> values) {
        return values.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    private double rate(String name) {
        return metrics.get(MetricName.of("kafka.server", "BrokerTopicMetrics", name)) instanceof Meter meter
                ? meter.rate(1)
                : 0;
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
