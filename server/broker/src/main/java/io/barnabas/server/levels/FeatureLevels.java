package io.barnabas.server.levels;

import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The stored levels of the features.
 *
 * @param levels a feature that is missing has never been on, and is enabled as soon as possible. One with level 0 was disabled
 *     by an operator
 * @param epoch increases with every change; 0 before the first
 */
public record FeatureLevels(Map<ClusterFeature, Short> levels, long epoch) {
    public static final FeatureLevels NONE = new FeatureLevels(Map.of(), 0);

    private static final String EPOCH = "epoch";

    public short of(ClusterFeature feature) {
        return levels.getOrDefault(feature, (short) 0);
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
        return new FeatureLevels(levels, Long.parseLong(stored.getOrDefault(EPOCH, "0")));
    }

    /** Returns what to store after a change. It keeps the features of newer releases. */
    static Map<String, String> change(Map<String, String> stored, Map<ClusterFeature, Short> changes) {
        Map<String, String> changed = new TreeMap<>(stored);
        changes.forEach((feature, level) -> changed.put(feature.featureName(), level.toString()));
        if (!changed.equals(stored)) {
            changed.put(EPOCH, Long.toString(decode(stored).epoch + 1));
        }
        return changed;
    }
}
