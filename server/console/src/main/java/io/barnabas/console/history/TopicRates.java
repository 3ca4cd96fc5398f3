package io.barnabas.console.history;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Calculates from the ends of partitions how many messages topics get. The leaders have them in memory, so that this costs them
 * less than one request of a consumer. One thread uses it.
 */
final class TopicRates {
    /** The most partitions that one update reads. In a larger cluster, each topic gets a value only every few minutes. */
    static final int MAX_PARTITIONS = 20_000;

    private static final long UNKNOWN = -1;
    private static final Reading NONE = new Reading(new long[0], 0, Double.NaN);

    private final Supplier<MetadataImage> metadata;
    private final Function<Collection<TopicPartition>, Map<TopicPartition, Long>> ends;
    private final Time time;
    private final RoundRobin roundRobin = new RoundRobin(MAX_PARTITIONS);
    private Map<String, Reading> readings = new HashMap<>();

    /**
     * The state of a topic.
     *
     * @param ends the end offset of each partition
     * @param rate messages per second before that; not a number if no partition was read before
     */
    private record Reading(long[] ends, long timeNs, double rate) {}

    /** @param ends asks the leaders of partitions for their ends. Those that do not answer are missing in the result */
    TopicRates(
            Supplier<MetadataImage> metadata,
            Function<Collection<TopicPartition>, Map<TopicPartition, Long>> ends,
            Time time) {
        this.metadata = metadata;
        this.ends = ends;
        this.time = time;
    }

    /**
     * Reads the ends. Returns the messages per second by topic since the last reading, without topics that are new or do not
     * answer.
     */
    Map<String, Double> update() {
        MetadataImage image = metadata.get();
        Map<String, Reading> present = new HashMap<>();
        image.forEachTopic(topic -> present.put(topic.name(), readings.getOrDefault(topic.name(), NONE)));
        readings = present;
        read(image, roundRobin.next(present.keySet(), name -> image.topic(name).partitionCount()));
        Map<String, Double> rates = new HashMap<>();
        readings.forEach((name, reading) -> {
            if (!Double.isNaN(reading.rate())) {
                rates.put(name, reading.rate());
            }
        });
        return rates;
    }

    private void read(MetadataImage image, List<String> topics) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (String name : topics) {
            for (int i = 0; i < image.topic(name).indexLimit(); i++) {
                partitions.add(new TopicPartition(name, i));
            }
        }
        Map<TopicPartition, Long> found = ends.apply(partitions);
        long nowNs = time.nanoseconds();
        for (String name : topics) {
            readings.put(name, next(image.topic(name), readings.get(name), found, nowNs));
        }
    }

    private static Reading next(TopicImage topic, Reading last, Map<TopicPartition, Long> found, long nowNs) {
        long[] now = new long[topic.indexLimit()];
        Arrays.fill(now, UNKNOWN);
        System.arraycopy(last.ends(), 0, now, 0, Math.min(last.ends().length, now.length));
        long messages = 0;
        boolean isKnown = false;
        for (int i = 0; i < now.length; i++) {
            Long end = found.get(new TopicPartition(topic.name(), i));
            if (end != null) {
                if (now[i] != UNKNOWN) {
                    isKnown = true;
                    // The end goes back if messages are lost, or if the topic was deleted and created again.
                    messages += Math.max(0, end - now[i]);
                }
                now[i] = end;
            }
        }
        double seconds = (nowNs - last.timeNs()) / (double) TimeUnit.SECONDS.toNanos(1);
        return new Reading(now, nowNs, isKnown ? messages / seconds : Double.NaN);
    }
}
