package io.barnabas.server.handler.config;

import io.barnabas.server.config.DescribedConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The order in which Apache Kafka 3.9.1 returns the settings of a topic: that of a hash table. Clients put them into one again, so that the
 * order of some of them is what {@code kafka-topics.sh --describe} prints.
 */
public final class TopicConfigOrder {
    private static final List<String> NAMES = List.of(
            "compression.type",
            "remote.log.delete.on.disable",
            "leader.replication.throttled.replicas",
            "remote.storage.enable",
            "message.downconversion.enable",
            "min.insync.replicas",
            "segment.jitter.ms",
            "remote.log.copy.disable",
            "local.retention.ms",
            "cleanup.policy",
            "flush.ms",
            "follower.replication.throttled.replicas",
            "compression.lz4.level",
            "segment.bytes",
            "retention.ms",
            "compression.gzip.level",
            "flush.messages",
            "compression.zstd.level",
            "message.format.version",
            "max.compaction.lag.ms",
            "file.delete.delay.ms",
            "max.message.bytes",
            "min.compaction.lag.ms",
            "message.timestamp.type",
            "local.retention.bytes",
            "preallocate",
            "min.cleanable.dirty.ratio",
            "index.interval.bytes",
            "unclean.leader.election.enable",
            "retention.bytes",
            "delete.retention.ms",
            "message.timestamp.after.max.ms",
            "message.timestamp.before.max.ms",
            "segment.ms",
            "message.timestamp.difference.max.ms",
            "segment.index.bytes");

    private TopicConfigOrder() {}

    /** Returns the same settings in that order. Unknown settings come first. */
    public static List<DescribedConfig> sorted(List<DescribedConfig> configs) {
        List<DescribedConfig> sorted = new ArrayList<>(configs);
        sorted.sort(Comparator.comparingInt(config -> NAMES.indexOf(config.name())));
        return sorted;
    }
}
