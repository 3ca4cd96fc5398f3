package io.barnabas.tests.contract.config;

import java.util.Map;
import java.util.Set;

/** The broker keys that differ from Apache Kafka 3.9.2 on purpose, because they belong to Kafka 4's groups. */
final class Kafka4Keys {
    /** The type, default and importance of each new or changed key, and whether it is internal. */
    static final Map<String, String> DEFINITIONS = Map.ofEntries(
            Map.entry("errors.deadletterqueue.auto.create.topics.enable", "BOOLEAN false MEDIUM false"),
            Map.entry("errors.deadletterqueue.topic.name.prefix", "STRING dlq. MEDIUM false"),
            Map.entry("group.consumer.assignment.interval.ms", "INT 1000 MEDIUM false"),
            Map.entry("group.consumer.assignors", "LIST [uniform, range] MEDIUM false"),
            Map.entry("group.consumer.max.assignment.interval.ms", "INT 15000 MEDIUM false"),
            Map.entry("group.consumer.migration.policy", "STRING bidirectional MEDIUM false"),
            Map.entry("group.consumer.min.assignment.interval.ms", "INT 0 MEDIUM false"),
            Map.entry("group.consumer.regex.refresh.interval.ms", "INT 600000 MEDIUM true"),
            Map.entry("group.coordinator.rebalance.protocols", "LIST [classic, consumer] MEDIUM false"),
            Map.entry("group.share.assignment.interval.ms", "INT 1000 MEDIUM false"),
            Map.entry("group.share.assignors", "LIST [simple] MEDIUM false"),
            Map.entry("group.share.enable", "BOOLEAN true MEDIUM true"),
            Map.entry("group.share.max.assignment.interval.ms", "INT 15000 MEDIUM false"),
            Map.entry("group.share.max.delivery.count.limit", "INT 10 MEDIUM false"),
            Map.entry("group.share.max.partition.max.record.locks", "INT 4000 MEDIUM false"),
            Map.entry("group.share.max.share.sessions", "INT 2000 MEDIUM false"),
            Map.entry("group.share.max.size", "INT 200 MEDIUM false"),
            Map.entry("group.share.min.assignment.interval.ms", "INT 0 MEDIUM false"),
            Map.entry("group.share.min.delivery.count.limit", "INT 2 MEDIUM false"),
            Map.entry("group.share.min.partition.max.record.locks", "INT 100 MEDIUM false"),
            Map.entry("group.share.partition.max.record.locks", "INT 2000 MEDIUM false"),
            Map.entry("share.coordinator.cold.partition.snapshot.interval.ms", "INT 300000 MEDIUM true"),
            Map.entry("share.coordinator.load.buffer.size", "INT 5242880 MEDIUM false"),
            Map.entry("share.coordinator.snapshot.update.records.per.snapshot", "INT 500 MEDIUM false"),
            Map.entry("share.coordinator.state.topic.min.isr", "SHORT 2 MEDIUM false"),
            Map.entry("share.coordinator.state.topic.num.partitions", "INT 50 MEDIUM false"),
            Map.entry("share.coordinator.state.topic.prune.interval.ms", "INT 300000 MEDIUM true"),
            Map.entry("share.coordinator.state.topic.replication.factor", "SHORT 3 MEDIUM false"),
            Map.entry("share.coordinator.state.topic.segment.bytes", "INT 104857600 MEDIUM false"),
            Map.entry("share.coordinator.write.timeout.ms", "INT 5000 MEDIUM false"));

    /** The keys that 3.9.2 does not have, and those for which it accepts other values. */
    static final Set<String> WITH_OTHER_VALUES = Set.of(
            "errors.deadletterqueue.auto.create.topics.enable",
            "errors.deadletterqueue.topic.name.prefix",
            "group.consumer.assignment.interval.ms",
            "group.consumer.assignors",
            "group.consumer.max.assignment.interval.ms",
            "group.consumer.min.assignment.interval.ms",
            "group.consumer.regex.refresh.interval.ms",
            "group.share.assignment.interval.ms",
            "group.share.assignors",
            "group.share.max.assignment.interval.ms",
            "group.share.max.delivery.count.limit",
            "group.share.max.partition.max.record.locks",
            "group.share.max.share.sessions",
            "group.share.max.size",
            "group.share.min.assignment.interval.ms",
            "group.share.min.delivery.count.limit",
            "group.share.min.partition.max.record.locks",
            "group.share.record.lock.duration.ms",
            "share.coordinator.cold.partition.snapshot.interval.ms",
            "share.coordinator.load.buffer.size",
            "share.coordinator.snapshot.update.records.per.snapshot",
            "share.coordinator.state.topic.min.isr",
            "share.coordinator.state.topic.num.partitions",
            "share.coordinator.state.topic.prune.interval.ms",
            "share.coordinator.state.topic.replication.factor",
            "share.coordinator.state.topic.segment.bytes",
            "share.coordinator.write.timeout.ms");

    private Kafka4Keys() {}
}
