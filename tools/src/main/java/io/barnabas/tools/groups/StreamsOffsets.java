package io.barnabas.tools.groups;

import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.common.TopicPartition;
import java.io.PrintStream;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Computes the offsets at which an application starts again. */
final class StreamsOffsets {

    private final Cluster cluster;
    private final String group;
    private final PrintStream out;
    private final PrintStream err;

    StreamsOffsets(Cluster cluster, String group, PrintStream out, PrintStream err) {
        this.cluster = cluster;
        this.group = group;
        this.out = out;
        this.err = err;
    }

    /** The offset of each partition for the options of the command; the earliest one by default. */
    Map<TopicPartition, Long> of(Collection<TopicPartition> partitions, StreamsResetterOptions options)
            throws InterruptedException {
        if (options.toOffset != null) {
            Map<TopicPartition, Long> wanted = new HashMap<>();
            partitions.forEach(partition -> wanted.put(partition, options.toOffset));
            return withinLog(partitions, wanted);
        }
        if (options.toLatest) {
            return cluster.offsets(partitions, OffsetSpec.LATEST);
        }
        if (options.shiftBy != null) {
            Map<TopicPartition, Long> wanted = current(partitions);
            wanted.replaceAll((partition, offset) -> ResetPlanner.shifted(offset, options.shiftBy));
            return withinLog(partitions, wanted);
        }
        if (options.toDateTime != null) {
            return atTime(partitions, explained(() -> ResetTimes.ofDateTime(options.toDateTime)));
        }
        if (options.byDuration != null) {
            return atTime(partitions, ResetTimes.before(options.byDuration));
        }
        if (options.fromFile != null) {
            // Partitions that the file does not name stay where they are.
            Map<TopicPartition, Long> wanted = current(partitions);
            explained(() -> ResetPlanFile.read(options.fromFile)).forEach(wanted::replace);
            return withinLog(partitions, wanted);
        }
        return cluster.offsets(partitions, OffsetSpec.EARLIEST);
    }

    /** Apache's command announces some failures with a line of their own. */
    private <T> T explained(Supplier<T> value) {
        try {
            return value.get();
        } catch (GroupCommandException e) {
            out.flush();
            err.println("ERROR: Resetting offsets failed.");
            throw e;
        }
    }

    /** The committed offsets. A partition without one starts at its end. */
    private Map<TopicPartition, Long> current(Collection<TopicPartition> partitions) throws InterruptedException {
        Map<TopicPartition, Long> offsets = cluster.offsets(partitions, OffsetSpec.LATEST);
        for (Map.Entry<TopicPartition, OffsetAndMetadata> each :
                cluster.committed(group).entrySet()) {
            offsets.replace(each.getKey(), each.getValue().offset());
        }
        return offsets;
    }

    private Map<TopicPartition, Long> atTime(Collection<TopicPartition> partitions, long timestampMs)
            throws InterruptedException {
        Map<TopicPartition, Long> offsets = cluster.offsets(partitions, OffsetSpec.forTimestamp(timestampMs));
        Map<TopicPartition, Long> ends = cluster.offsets(partitions, OffsetSpec.LATEST);
        for (TopicPartition partition : partitions) {
            if (offsets.get(partition) < 0) {
                out.println("Partition " + partition.partition() + " from topic " + partition.topic()
                        + " is empty, without a committed record. Falling back to latest known offset.");
                offsets.put(partition, ends.get(partition));
            }
        }
        return offsets;
    }

    /** Apache's command also reports offsets that are equal to the start or the end. */
    private Map<TopicPartition, Long> withinLog(Collection<TopicPartition> partitions, Map<TopicPartition, Long> wanted)
            throws InterruptedException {
        Map<TopicPartition, Long> starts = cluster.offsets(partitions, OffsetSpec.EARLIEST);
        Map<TopicPartition, Long> ends = cluster.offsets(partitions, OffsetSpec.LATEST);
        for (TopicPartition partition : partitions) {
            long offset = wanted.get(partition);
            if (offset >= ends.get(partition)) {
                out.println("New offset (" + offset + ") is higher than latest offset. Value will be set to "
                        + ends.get(partition));
                wanted.put(partition, ends.get(partition));
            } else if (offset <= starts.get(partition)) {
                out.println("New offset (" + offset + ") is lower than earliest offset. Value will be set to "
                        + starts.get(partition));
                wanted.put(partition, starts.get(partition));
            }
        }
        return wanted;
    }
}
