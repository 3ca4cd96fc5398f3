package io.barnabas.server.levels;

import io.barnabas.server.config.KafkaConfig;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The stored levels of the features.
 *
 * @param levels a feature that is missing has never been on. One with level 0 was disabled
 * @param epoch increases with every change; 0 before the first
 * @param transactionsEpoch the epoch at which {@code transaction.version} was last set; 0 if it has had its level since the cluster's creation
 * @param transactionsTimeMs the time of that, ms since 1970. The epoch can be later, because it never falls after a clock was ahead
 * @param transactionsObstacle the reason why a broker has switched {@code transaction.version} off; null once an operator has set it
 */
public record FeatureLevels(
        Map<ClusterFeature, Short> levels,
        long epoch,
        long transactionsEpoch,
        long transactionsTimeMs,
        @Nullable String transactionsObstacle) {
    public static final FeatureLevels NONE = new FeatureLevels(Map.of(), 0, 0, 0, null);

    private static final String EPOCH = "epoch";
    private static final String TRANSACTIONS_EPOCH = "transactions.epoch";
    private static final String TRANSACTIONS_TIME = "transactions.time";
    private static final String TRANSACTIONS_OBSTACLE = "transactions.obstacle";

    public short of(ClusterFeature feature) {
        return levels.getOrDefault(feature, (short) 0);
    }

    /**
     * Returns what to store for a cluster that a broker with these settings creates. It has no {@link #transactionsEpoch}, because no
     * producer has seen another level.
     */
    public static Map<String, String> ofNewCluster(KafkaConfig config) {
        ClusterFeature transactions = ClusterFeature.TRANSACTIONS;
        return transactions.isOfferedWith(config)
                ? new TreeMap<>(Map.of(EPOCH, "1", transactions.featureName(), Short.toString(transactions.maxLevel())))
                : Map.of();
    }

    /**
     * Parses the stored levels.
     *
     * @throws NumberFormatException if a level is not a number
     */
    public static FeatureLevels decode(Map<String, String> stored) {
        Map<ClusterFeature, Short> levels = new EnumMap<>(ClusterFeature.class);
        stored.forEach((name, level) ->
                ClusterFeature.named(name).ifPresent(feature -> levels.put(feature, Short.valueOf(level))));
        return new FeatureLevels(
                levels,
                Long.parseLong(stored.getOrDefault(EPOCH, "0")),
                Long.parseLong(stored.getOrDefault(TRANSACTIONS_EPOCH, "0")),
                Long.parseLong(stored.getOrDefault(TRANSACTIONS_TIME, "0")),
                stored.get(TRANSACTIONS_OBSTACLE));
    }

    /**
     * Returns what to store after a change. It keeps the features of newer releases.
     *
     * <p>A producer ignores {@code transaction.version} unless the epoch is the highest that it has ever seen. It may have seen that of
     * Apache's brokers, or ours before ZooKeeper was restored. So setting this feature raises the epoch to the time, even if the level stays.
     */
    static Map<String, String> change(Map<String, String> stored, Map<ClusterFeature, Short> changes, long nowMs) {
        Map<String, String> changed = new TreeMap<>(stored);
        changes.forEach((feature, level) -> changed.put(feature.featureName(), level.toString()));
        long next = decode(stored).epoch + 1;
        if (changes.containsKey(ClusterFeature.TRANSACTIONS)) {
            String epoch = Long.toString(Math.max(next, nowMs));
            changed.put(EPOCH, epoch);
            changed.put(TRANSACTIONS_EPOCH, epoch);
            changed.put(TRANSACTIONS_TIME, Long.toString(nowMs));
            changed.remove(TRANSACTIONS_OBSTACLE);
        } else if (!changed.equals(stored)) {
            changed.put(EPOCH, Long.toString(next));
        }
        return changed;
    }

    /** Returns what to store when a broker cannot serve {@code transaction.version}. Only the first broker that notices changes it. */
    static Map<String, String> withoutTransactions(Map<String, String> stored, String obstacle, long nowMs) {
        if (decode(stored).of(ClusterFeature.TRANSACTIONS) == 0) {
            return stored;
        }
        Map<String, String> changed = change(stored, Map.of(ClusterFeature.TRANSACTIONS, (short) 0), nowMs);
        changed.put(TRANSACTIONS_OBSTACLE, obstacle);
        return changed;
    }
}
