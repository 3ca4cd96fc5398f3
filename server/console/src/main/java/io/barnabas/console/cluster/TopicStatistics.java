package io.barnabas.console.cluster;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.console.cluster.ReplicaSizes.ReplicaSize;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.link.PartitionOffsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Reads how much topics hold, how fast they grow, and whether they are encrypted or tiered. It keeps nothing between two calls: the rate is
 * the distance from the first record of the last minute to the end. Thread-safe.
 */
public final class TopicStatistics {
    private static final int WINDOW_S = 60;

    private final PartitionOffsets offsets;
    private final ReplicaSizes sizes;
    private final EncryptionClient encryption;
    private final TierClient tier;
    private final Time time;

    public TopicStatistics(
            PartitionOffsets offsets, ReplicaSizes sizes, EncryptionClient encryption, TierClient tier, Time time) {
        this.offsets = offsets;
        this.sizes = sizes;
        this.encryption = encryption;
        this.tier = tier;
        this.time = time;
    }

    /**
     * The content of a partition, or the sum of several ones.
     *
     * @param bytes the size of the largest replica, without its remote segments
     * @param bytesOfReplicas the size of all replicas together. Pages call only this "Size"
     * @param start offset of the first record
     * @param end offset after the last record
     * @param recordsPerSecond the rate in the last minute, by the time stamps of the records
     */
    public record Content(long bytes, long bytesOfReplicas, long start, long end, double recordsPerSecond) {
        /** An upper limit: compaction and transactions leave gaps between offsets. */
        public long records() {
            return end - start;
        }

        /** Both together. Offsets are added, too. */
        public Content plus(Content other) {
            return new Content(
                    bytes + other.bytes,
                    bytesOfReplicas + other.bytesOfReplicas,
                    start + other.start,
                    end + other.end,
                    recordsPerSecond + other.recordsPerSecond);
        }
    }

    /** Blocks for some seconds if a broker does not answer. Partitions without an answer are missing. */
    public Map<TopicPartition, Content> read(Collection<TopicImage> topics) {
        List<TopicPartition> partitions = partitions(topics);
        CompletableFuture<Map<TopicPartition, Long>> starts = offsets.send(partitions, PartitionOffsets.EARLIEST);
        CompletableFuture<Map<TopicPartition, Long>> recent = offsets.send(partitions, windowStartMs());
        CompletableFuture<Map<TopicPartition, Long>> ends = offsets.send(partitions, PartitionOffsets.LATEST);
        Map<TopicPartition, long[]> bytes = bytes(sizes.request(partitions).join());
        return join(bytes, starts.join(), recent.join(), ends.join());
    }

    private static List<TopicPartition> partitions(Collection<TopicImage> topics) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (TopicImage topic : topics) {
            for (PartitionImage state : topic.partitions()) {
                partitions.add(new TopicPartition(topic.name(), state.partitionIndex()));
            }
        }
        return partitions;
    }

    private long windowStartMs() {
        return time.milliseconds() - TimeUnit.SECONDS.toMillis(WINDOW_S);
    }

    private static Map<TopicPartition, Content> join(
            Map<TopicPartition, long[]> bytes,
            Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> recent,
            Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Content> contents = new HashMap<>();
        bytes.forEach((partition, size) -> {
            Long start = starts.get(partition);
            Long end = ends.get(partition);
            if (start != null && end != null) {
                long first = recent.getOrDefault(partition, PartitionOffsets.NONE);
                double rate = first == PartitionOffsets.NONE ? 0 : Math.max(0, end - first) / (double) WINDOW_S;
                contents.put(partition, new Content(size[0], size[1], start, end, rate));
            }
        });
        return contents;
    }

    /** The size of the largest replica, and that of all. */
    private static Map<TopicPartition, long[]> bytes(Collection<ReplicaSize> sizes) {
        Map<TopicPartition, long[]> bytes = new HashMap<>();
        for (ReplicaSize size : sizes) {
            long[] sum = bytes.computeIfAbsent(size.partition(), partition -> new long[2]);
            sum[0] = Math.max(sum[0], size.bytes());
            sum[1] += size.bytes();
        }
        return bytes;
    }

    /** The same with one sum per topic, by name. Topics without any answer are missing. */
    public Map<String, Content> readSums(Collection<TopicImage> topics) {
        Map<String, Content> sums = new HashMap<>();
        read(topics).forEach((partition, content) -> sums.merge(partition.topic(), content, Content::plus));
        return sums;
    }

    /** Only {@link Content#bytesOfReplicas} of {@link #readSums}, for all topics of the cluster. */
    public Map<String, Long> readAllSizes() {
        Map<String, Long> bytes = new HashMap<>();
        sizes.requestAll().join().forEach(size -> bytes.merge(size.partition().topic(), size.bytes(), Long::sum));
        return bytes;
    }

    /** Only {@link Content#records} of {@link #readSums}. */
    public Map<String, Long> countAll(Collection<TopicImage> topics) {
        return countSince(topics, PartitionOffsets.EARLIEST);
    }

    /** Only the number of records from which {@link #readSums} calculates the rate. */
    public Map<String, Long> countRecent(Collection<TopicImage> topics) {
        return countSince(topics, windowStartMs());
    }

    private Map<String, Long> countSince(Collection<TopicImage> topics, long timeMs) {
        Map<TopicPartition, Long> firsts = offsets.find(partitions(topics), timeMs);
        Map<String, Long> counts = new HashMap<>();
        firsts.keySet().forEach(partition -> counts.put(partition.topic(), 0L));
        // Most partitions of a large cluster have no recent records. Their ends are not needed.
        firsts.values().removeIf(first -> first == PartitionOffsets.NONE);
        offsets.find(firsts.keySet(), PartitionOffsets.LATEST)
                .forEach((partition, end) ->
                        counts.merge(partition.topic(), Math.max(0, end - firsts.get(partition)), Long::sum));
        return counts;
    }

    /** Begins to read the state of tiered storage. See {@link TierClient#request}. */
    public CompletableFuture<SortedMap<Integer, DescribeTierResponseData>> requestTier(Collection<TopicImage> topics) {
        return tier.request(topics.stream().map(TopicImage::name).toList());
    }

    /** By the name of the topic. It blocks like {@link #read}. */
    public Map<String, TopicEncryption> readEncryption(Collection<TopicImage> topics) {
        return TopicEncryption.of(
                topics, encryption.read(topics.stream().map(TopicImage::name).toList()));
    }
}
