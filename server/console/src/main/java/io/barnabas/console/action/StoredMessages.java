package io.barnabas.console.action;

import io.barnabas.common.TopicPartition;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.ReplicaSizes;
import io.barnabas.console.page.Format;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.link.PartitionOffsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** The messages that a topic has now, to say how many of them a change would delete. */
final class StoredMessages {
    private final PartitionOffsets offsets;
    private final List<TopicPartition> partitions;
    /** Without the partitions whose leaders do not respond. */
    private final Map<TopicPartition, Log> logs = new TreeMap<>();

    private final Map<TopicPartition, Long> bytesOfReplicas = new HashMap<>();

    /**
     * @param bytes the size of its largest replica; 0 if no replica reports its size, or if some messages are only in
     *     tiered storage
     */
    record Log(TopicPartition partition, long start, long end, long bytes) {
        /** An upper limit: compaction and transactions leave gaps between offsets. */
        long messages() {
            return Math.max(0, end - start);
        }
    }

    /**
     * A part of the messages.
     *
     * @param bytes an estimate, for all replicas, like the size of a topic
     * @param unknownPartitions the partitions whose messages could not be counted
     */
    record Amount(long messages, long bytes, int unknownPartitions) {
        boolean isNothing() {
            return messages == 0 && unknownPartitions == 0;
        }

        /** For example {@code up to 1,200 messages (about 3 MB)}. */
        String words() {
            String known = "up to " + Format.count(messages, "message")
                    + (bytes > 0 ? " (about " + Format.bytes(bytes) + ")" : "");
            String unknown = "an unknown number of messages in " + Format.count(unknownPartitions, "partition");
            return unknownPartitions == 0 ? known : messages == 0 ? unknown : known + " and " + unknown;
        }
    }

    /** Blocks for some seconds if a broker does not respond. */
    StoredMessages(TopicImage topic, PartitionOffsets offsets, ReplicaSizes sizes, User user) {
        this.offsets = offsets;
        partitions = topic.partitions().stream()
                .map(partition -> new TopicPartition(topic.name(), partition.partitionIndex()))
                .toList();
        var replicas = sizes.request(partitions);
        var starts = offsets.send(partitions, PartitionOffsets.EARLIEST);
        var localStarts = offsets.send(partitions, PartitionOffsets.EARLIEST_LOCAL);
        Map<TopicPartition, Long> ends = offsets.find(partitions, PartitionOffsets.LATEST);
        Map<TopicPartition, Long> bytes = new HashMap<>();
        replicas.join().forEach(replica -> bytes.merge(replica.partition(), replica.bytes(), Math::max));
        if (user.mayDescribeCluster()) {
            replicas.join().forEach(replica -> bytesOfReplicas.merge(replica.partition(), replica.bytes(), Long::sum));
        }
        starts.join().forEach((tp, start) -> {
            if (ends.containsKey(tp)) {
                boolean isLocal = localStarts.join().getOrDefault(tp, start) <= start;
                logs.put(tp, new Log(tp, start, ends.get(tp), isLocal ? bytes.getOrDefault(tp, 0L) : 0));
            }
        });
    }

    Map<TopicPartition, Long> ends() {
        Map<TopicPartition, Long> ends = new TreeMap<>();
        logs.forEach((tp, log) -> ends.put(tp, log.end()));
        return ends;
    }

    /** The number of messages of each partition. */
    List<List<String>> rows() {
        return partitions.stream()
                .map(tp -> List.of(
                        Integer.toString(tp.partition()),
                        logs.containsKey(tp) ? Format.count(logs.get(tp).messages()) : "unknown"))
                .toList();
    }

    Amount all() {
        return sum(Log::messages);
    }

    /**
     * The messages that retention deletes at once, or as soon as the rest of their segment is beyond it too.
     *
     * @param oldestMs the timestamp of the oldest message to keep; 0 keeps all
     * @param maxBytes the size limit of each partition
     */
    Amount beyond(long oldestMs, long maxBytes) {
        Map<TopicPartition, Long> kept = oldestMs == 0 ? null : offsets.find(logs.keySet(), oldestMs);
        return sum(log -> {
            Long first = kept == null ? Long.valueOf(log.start()) : kept.get(log.partition());
            boolean lacksSize = maxBytes != Long.MAX_VALUE && log.bytes() == 0 && log.messages() > 0;
            if (first == null || lacksSize) {
                return -1;
            }
            long old = first == PartitionOffsets.NONE ? log.messages() : first - log.start();
            double excess = log.bytes() > maxBytes ? (double) (log.bytes() - maxBytes) / log.bytes() : 0;
            return Math.max(old, (long) Math.ceil(excess * log.messages()));
        });
    }

    /** @param part the number of messages of a partition; -1 if it is unknown */
    private Amount sum(ToLongFunction<Log> part) {
        long messages = 0;
        long bytes = 0;
        int unknown = partitions.size() - logs.size();
        for (Log log : logs.values()) {
            long count = Math.min(part.applyAsLong(log), log.messages());
            if (count < 0) {
                unknown++;
            } else if (count > 0) {
                messages += count;
                long size = log.bytes() == 0 ? 0 : bytesOfReplicas.getOrDefault(log.partition(), 0L);
                bytes += Math.round((double) size * count / log.messages());
            }
        }
        return new Amount(messages, bytes, unknown);
    }
}
