package io.barnabas.console.history;

import io.barnabas.console.groups.Lag;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The time series of the names with the largest values (top N). It keeps more than N names, so that a name does not lose its
 * history when it is idle for a while.
 */
final class TopSeries {
    /** Names that are shown. */
    static final int SHOWN = 20;

    /** Names that are kept although they are not among the largest now. */
    static final int SPARE = 20;

    private final int samples;
    private final int top;
    private final Map<String, float[]> byName = new HashMap<>();
    /** The samples whose values are only lower limits, by name. */
    private final Map<String, BitSet> lowerLimits = new HashMap<>();

    private Map<String, Double> latest = Map.of();
    private Map<String, String> latestLowerLimits = Map.of();

    TopSeries(int samples, int top) {
        this.samples = samples;
        this.top = top;
    }

    /** Sets the values of one sample. Names that are missing have no value there. */
    void set(int sample, Map<String, Double> values) {
        List<String> ranked = largest(values, values.size());
        latest = new LinkedHashMap<>();
        ranked.forEach(name -> latest.put(name, values.get(name)));
        Set<String> largest = Set.copyOf(ranked.subList(0, Math.min(top, ranked.size())));
        largest.forEach(name -> {
            if (!byName.containsKey(name)) {
                add(name, largest);
            }
        });
        byName.forEach((name, series) ->
                series[sample] = values.getOrDefault(name, Double.NaN).floatValue());
        byName.values().removeIf(series -> sum(series) < 0);
        lowerLimits.keySet().retainAll(byName.keySet());
        lowerLimits.values().forEach(marks -> marks.clear(sample));
    }

    /** Marks the incomplete lags in the sample that was set last. */
    void markLowerLimits(int sample, Map<String, Lag> lags) {
        latestLowerLimits = new HashMap<>();
        lags.forEach((name, lag) -> {
            if (!lag.isComplete()) {
                latestLowerLimits.put(name, lag.text());
                if (byName.containsKey(name)) {
                    lowerLimits.computeIfAbsent(name, first -> new BitSet()).set(sample);
                }
            }
        });
    }

    /** The map does not change. */
    Map<String, String> latestLowerLimits() {
        return latestLowerLimits;
    }

    boolean isLowerLimit(String name, int sample) {
        return lowerLimits.containsKey(name) && lowerLimits.get(name).get(sample);
    }

    private void add(String name, Set<String> largest) {
        if (byName.size() == top + SPARE) {
            byName.keySet().stream()
                    .filter(other -> !largest.contains(other))
                    .min(Comparator.comparingDouble(other -> sum(byName.get(other))))
                    .ifPresent(byName::remove);
        }
        float[] unknown = new float[samples];
        Arrays.fill(unknown, Float.NaN);
        byName.put(name, unknown);
    }

    /** The sum of the known values, or -1 if there are none. */
    private static double sum(float[] series) {
        double sum = 0;
        boolean isKnown = false;
        for (float value : series) {
            if (!Float.isNaN(value)) {
                sum += value;
                isKnown = true;
            }
        }
        return isKnown ? sum : -1;
    }

    /** The newest values, the largest first. The map does not change. */
    Map<String, Double> latest() {
        return latest;
    }

    /** All names, in no order. */
    List<String> names() {
        return List.copyOf(byName.keySet());
    }

    /** The names with the largest values in some of the samples, without those that were idle all the time. */
    List<String> busiest(int[] samples, Predicate<String> isVisible) {
        Map<String, Double> sums = new HashMap<>();
        byName.forEach((name, series) -> {
            double sum = IntStream.of(samples)
                    .mapToDouble(sample -> series[sample])
                    .filter(value -> value > 0)
                    .sum();
            boolean isIdle = sum == 0 && IntStream.of(samples).noneMatch(sample -> isLowerLimit(name, sample));
            if (!isIdle && isVisible.test(name)) {
                sums.put(name, sum);
            }
        });
        return largest(sums, SHOWN);
    }

    private static List<String> largest(Map<String, Double> values, int limit) {
        // The order of equal values must not change, because each change could replace a name.
        return values.entrySet().stream()
                .sorted(Entry.<String, Double>comparingByValue().reversed().thenComparing(Entry.comparingByKey()))
                .limit(limit)
                .map(Entry::getKey)
                .toList();
    }

    /** Not a number if it is unknown. */
    float value(String name, int sample) {
        return byName.get(name)[sample];
    }
}
