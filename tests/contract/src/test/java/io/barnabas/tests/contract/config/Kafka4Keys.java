package io.barnabas.tests.contract.config;

import java.util.Map;
import java.util.Set;

/** The broker keys that differ from Apache Kafka 3.9.2 on purpose, because they belong to Kafka 4's groups. */
final class Kafka4Keys {
    /** The type, default and importance of each new or changed key, and whether it is internal. */
    static final Map<String, String> DEFINITIONS = Map.of(
            "group.consumer.assignment.interval.ms", "INT 1000 MEDIUM false",
            "group.consumer.assignors", "LIST [uniform, range] MEDIUM false",
            "group.consumer.max.assignment.interval.ms", "INT 15000 MEDIUM false",
            "group.consumer.migration.policy", "STRING bidirectional MEDIUM false",
            "group.consumer.min.assignment.interval.ms", "INT 0 MEDIUM false",
            "group.consumer.regex.refresh.interval.ms", "INT 600000 MEDIUM true",
            "group.coordinator.rebalance.protocols", "LIST [classic, consumer] MEDIUM false");

    /** The keys that 3.9.2 does not have, and one for which it accepts every value. */
    static final Set<String> WITH_OTHER_VALUES = Set.of(
            "group.consumer.assignment.interval.ms",
            "group.consumer.assignors",
            "group.consumer.max.assignment.interval.ms",
            "group.consumer.min.assignment.interval.ms",
            "group.consumer.regex.refresh.interval.ms");

    private Kafka4Keys() {}
}
