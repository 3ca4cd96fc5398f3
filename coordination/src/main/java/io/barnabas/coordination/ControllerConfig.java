package io.barnabas.coordination;

import java.util.Objects;

/**
 * The controller's part of the broker configuration.
 *
 * @param brokerId this broker
 * @param interBrokerListenerName inter.broker.listener.name (or the listener of security.inter.broker.protocol)
 * @param interBrokerProtocolVersion inter.broker.protocol.version, e.g. {@code 3.9-IV0}; chooses request versions
 * @param deleteTopicEnable delete.topic.enable
 * @param uncleanLeaderElectionEnable unclean.leader.election.enable, the default of topics without an override
 * @param rebalance the settings of automatic preferred leader elections
 * @param candidateWaitMs barnabas.election.candidate.wait.ms
 * @param replicaLagTimeMaxMs replica.lag.time.max.ms
 */
public record ControllerConfig(
        int brokerId,
        String interBrokerListenerName,
        String interBrokerProtocolVersion,
        boolean deleteTopicEnable,
        boolean uncleanLeaderElectionEnable,
        LeaderRebalance rebalance,
        long candidateWaitMs,
        long replicaLagTimeMaxMs) {
    public static final long DEFAULT_CANDIDATE_WAIT_MS = 30_000;

    public ControllerConfig {
        Objects.requireNonNull(interBrokerListenerName, "interBrokerListenerName");
        Objects.requireNonNull(interBrokerProtocolVersion, "interBrokerProtocolVersion");
        Objects.requireNonNull(rebalance, "rebalance");
    }

    /**
     * Automatic rebalance of leaders.
     *
     * @param enable auto.leader.rebalance.enable
     * @param checkIntervalSeconds leader.imbalance.check.interval.seconds, 1 or more
     * @param imbalancePercentage leader.imbalance.per.broker.percentage, 0 or more
     */
    public record LeaderRebalance(boolean enable, long checkIntervalSeconds, int imbalancePercentage) {
        public LeaderRebalance {
            if (checkIntervalSeconds < 1) {
                throw new IllegalArgumentException("leader.imbalance.check.interval.seconds " + checkIntervalSeconds);
            }
        }
    }
}
