package io.barnabas.coordination.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.controller.ReportedLog;
import java.util.HashMap;
import java.util.Map;

/**
 * The responses to {@link LogEndQueries} that have arrived after the end of their round, and count in the next rounds. A query waits behind
 * the controller's other requests, so a busy broker can miss every round. The election would then go without its log, or never happen.
 */
final class LateReports {
    /** Several, so that the responses of two slow brokers meet in one round. Few, so that a broker that has hung since is not elected. */
    static final int MAX_ROUNDS = 3;

    private final Map<Integer, Map<TopicPartition, ReportedLog>> byBroker = new HashMap<>();
    private final Map<Integer, Integer> usedRounds = new HashMap<>();

    void put(int broker, Map<TopicPartition, ReportedLog> logs) {
        byBroker.put(broker, logs);
        usedRounds.remove(broker);
    }

    void remove(int broker) {
        byBroker.remove(broker);
    }

    /** Returns the broker's reports with these epochs. The end of a log without a leader does not change while both stay the same. */
    Map<TopicPartition, ReportedLog> useInRound(
            int broker, long brokerEpoch, Map<TopicPartition, Integer> leaderEpochs) {
        if (usedRounds.merge(broker, 1, Integer::sum) > MAX_ROUNDS) {
            remove(broker);
        }
        Map<TopicPartition, ReportedLog> current = new HashMap<>();
        byBroker.getOrDefault(broker, Map.of()).forEach((partition, log) -> {
            if (log.brokerEpoch() == brokerEpoch && log.leaderEpoch() == leaderEpochs.getOrDefault(partition, -1)) {
                current.put(partition, log);
            }
        });
        return current;
    }
}
