package io.barnabas.tools.groups;

import io.barnabas.cli.UsageException;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.common.TopicPartition;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Computes the new offsets of {@code --reset-offsets}, for consumer groups and share groups. */
final class ResetPlanner {
    private static final String LOGGER = "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand";

    /** Reads the offsets that a group has now. A partition without one is missing or has the value null. */
    interface CurrentOffsets {
        Map<TopicPartition, OffsetAndMetadata> of(String group) throws InterruptedException;
    }

    private final Cluster cluster;
    private final CurrentOffsets currentOffsets;
    private final ScopeOptions scope;
    private final ResetOptions options;
    private final PrintStream out;
    private final Consumer<String> hints;
    private boolean failed;

    ResetPlanner(
            Cluster cluster,
            CurrentOffsets currentOffsets,
            ScopeOptions scope,
            ResetOptions options,
            PrintStream out,
            Consumer<String> hints) {
        this.cluster = cluster;
        this.currentOffsets = currentOffsets;
        this.scope = scope;
        this.options = options;
        this.out = out;
        this.hints = hints;
    }

    /**
     * The new offsets, sorted by partition. A group fails if the file does not name it, or if {@code --all-topics --execute} finds no
     * such group.
     */
    ResetResult.Group plan(String group, boolean exists) throws InterruptedException {
        failed = false;
        if (!exists && scope.allTopics && options.fromFile == null) {
            hints.accept("there is no group '" + group + "', so --all-topics has found nothing to reset.");
            failed = options.execute;
        }
        Map<TopicPartition, Long> offsets = plan(group, partitions(group));
        return new ResetResult.Group(group, offsets, exists, failed);
    }

    private Collection<TopicPartition> partitions(String group) throws InterruptedException {
        if (scope.allTopics) {
            return new TreeSet<>(currentOffsets.of(group).keySet());
        }
        if (!scope.topics.isEmpty()) {
            return partitions(scope.topics);
        }
        if (options.fromFile == null) {
            throw new UsageException("One of the reset scopes should be defined: --all-topics, --topic.");
        }
        return List.of();
    }

    private List<TopicPartition> partitions(List<String> arguments) throws InterruptedException {
        List<TopicPartition> partitions = new ArrayList<>();
        Set<String> whole = new TreeSet<>();
        for (String argument : arguments) {
            if (argument.indexOf(':') >= 0) {
                partitions.addAll(TopicArguments.partitions(argument));
            } else {
                whole.add(argument);
            }
        }
        cluster.throwIfMissing(partitions);
        for (var asked : cluster.requestTopics(whole).entrySet()) {
            TopicDescription topic = cluster.topic(asked.getKey(), asked.getValue());
            for (TopicPartitionInfo partition : topic.partitions()) {
                partitions.add(new TopicPartition(topic.name(), partition.partition()));
            }
        }
        return partitions;
    }

    private Map<TopicPartition, Long> plan(String group, Collection<TopicPartition> partitions)
            throws InterruptedException {
        if (options.toOffset != null) {
            long offset = options.toOffset;
            throwIfTwice(partitions, Long.toString(offset));
            Map<TopicPartition, Long> wanted = new TreeMap<>();
            partitions.forEach(partition -> wanted.put(partition, offset));
            return withinLog(wanted);
        }
        if (options.toEarliest) {
            throwIfTwice(partitions, "earliest");
            return cluster.offsets(partitions, OffsetSpec.EARLIEST);
        }
        if (options.toLatest) {
            throwIfTwice(partitions, "latest");
            return cluster.offsets(partitions, OffsetSpec.LATEST);
        }
        if (options.shiftBy != null) {
            return withinLog(shifted(currentOffsets.of(group), partitions));
        }
        if (options.toDateTime != null) {
            return atTime(partitions, ResetTimes.ofDateTime(options.toDateTime));
        }
        if (options.byDuration != null) {
            return atTime(partitions, ResetTimes.before(options.byDuration));
        }
        if (options.fromFile != null) {
            return fromFile(group);
        }
        if (options.toCurrent) {
            throwIfTwice(partitions, "current");
            return current(currentOffsets.of(group), partitions);
        }
        throw new UsageException("One of --" + String.join(", --", ResetOptions.TARGETS) + " is required");
    }

    private static void throwIfTwice(Collection<TopicPartition> partitions, String target) {
        Set<TopicPartition> seen = new HashSet<>();
        for (TopicPartition partition : partitions) {
            if (!seen.add(partition)) {
                throw GroupCommandException.plain(
                        "java.lang.IllegalStateException",
                        "Duplicate key " + partition + " (attempted merging values " + target + " and " + target + ")",
                        "partition " + partition + " is named twice in --topic; name it once.");
            }
        }
    }

    private Map<TopicPartition, Long> shifted(
            Map<TopicPartition, OffsetAndMetadata> committed, Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> wanted = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            OffsetAndMetadata now = committed.get(partition);
            if (now == null) {
                throw new UsageException("Cannot shift offset for partition " + partition
                        + " since there is no current committed offset");
            }
            long target = shifted(now.offset(), options.shiftBy);
            throwIfTwice(
                    wanted.containsKey(partition) ? List.of(partition, partition) : List.of(), Long.toString(target));
            wanted.put(partition, target);
        }
        return wanted;
    }

    /** Adds the shift. An overflow gives the largest long, so that a huge shift does not lead to the start of the log. */
    static long shifted(long offset, long shift) {
        return shift > Long.MAX_VALUE - offset ? Long.MAX_VALUE : offset + shift;
    }

    /**
     * Returns the offsets. Those outside the log are replaced by the nearest valid ones, with a message to the user.
     */
    private Map<TopicPartition, Long> withinLog(Map<TopicPartition, Long> wanted) throws InterruptedException {
        if (wanted.isEmpty()) {
            return wanted;
        }
        Map<TopicPartition, Long> starts = cluster.offsets(wanted.keySet(), OffsetSpec.EARLIEST);
        Map<TopicPartition, Long> ends = cluster.offsets(wanted.keySet(), OffsetSpec.LATEST);
        Map<TopicPartition, Long> within = new TreeMap<>();
        for (TopicPartition partition : wanted.keySet()) {
            long offset = wanted.get(partition);
            long start = starts.get(partition);
            long end = ends.get(partition);
            if (offset > end) {
                warn("New offset (" + offset + ") is higher than latest offset for topic partition " + partition
                        + ". Value will be set to " + end);
                within.put(partition, end);
            } else if (offset < start) {
                warn("New offset (" + offset + ") is lower than earliest offset for topic partition " + partition
                        + ". Value will be set to " + start);
                within.put(partition, start);
            } else {
                within.put(partition, offset);
            }
        }
        return within;
    }

    private static void warn(String text) {
        new ClientLogger("").warn(LOGGER, text);
    }

    /** The first offsets at or after a time; the end of the log where there is none. */
    private Map<TopicPartition, Long> atTime(Collection<TopicPartition> partitions, long timestampMs)
            throws InterruptedException {
        throwIfTwice(partitions, Long.toString(timestampMs));
        Map<TopicPartition, Long> offsets = cluster.offsets(partitions, OffsetSpec.forTimestamp(timestampMs));
        List<TopicPartition> later = new ArrayList<>();
        for (TopicPartition partition : offsets.keySet()) {
            if (offsets.get(partition) < 0) {
                later.add(partition);
                out.println("\nWarn: Partition " + partition.partition() + " from topic " + partition.topic()
                        + " is empty. Falling back to latest known offset.");
            }
        }
        if (!later.isEmpty()) {
            hints.accept("\"empty\" means that the partition has no record from that time or later.");
            offsets.putAll(cluster.offsets(later, OffsetSpec.LATEST));
        }
        return offsets;
    }

    private Map<TopicPartition, Long> current(
            Map<TopicPartition, OffsetAndMetadata> committed, Collection<TopicPartition> partitions)
            throws InterruptedException {
        Map<TopicPartition, Long> offsets = new TreeMap<>();
        List<TopicPartition> uncommitted = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            if (committed.get(partition) == null) {
                uncommitted.add(partition);
            } else {
                offsets.put(partition, committed.get(partition).offset());
            }
        }
        if (!uncommitted.isEmpty()) {
            offsets.putAll(cluster.offsets(uncommitted, OffsetSpec.LATEST));
        }
        return offsets;
    }

    private Map<TopicPartition, Long> fromFile(String group) throws InterruptedException {
        String file = options.fromFile;
        List<String> groups = scope.groups;
        Map<TopicPartition, Long> wanted = ResetPlanFile.read(file, groups).get(group);
        if (wanted == null) {
            out.println("\nError: No reset plan for group " + group + " found");
            hints.accept(
                    groups.size() == 1
                            ? "each line of " + file + " is topic,partition,offset or group,topic,partition,offset."
                            : "for several groups each line of " + file + " is group,topic,partition,offset.");
            failed = true;
            return Map.of();
        }
        cluster.throwIfMissing(wanted.keySet());
        return withinLog(wanted);
    }
}
