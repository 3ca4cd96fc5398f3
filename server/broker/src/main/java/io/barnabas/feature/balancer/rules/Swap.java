package io.barnabas.feature.balancer.rules;

import io.barnabas.feature.balancer.rules.Placement.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Two partitions of one topic that go in opposite directions. That shifts load, and keeps the topic as even as it is.
 *
 * @param light the partition with at most half of the other's weight. Closer weights may differ only until retention
 *     deletes the next segment
 */
record Swap(Part heavy, Part light) {
    /**
     * Finds the pair whose difference fits best.
     *
     * @param given the partitions that may go from the broker with more load
     * @param taken those that may come back
     * @param least a smaller difference is not worth two moves
     */
    static @Nullable Swap find(
            Stream<Part> given, Stream<Part> taken, ToLongFunction<Part> weight, Amount amount, double least) {
        Map<Placement.Topic, List<Part>> byTopic = new HashMap<>();
        taken.filter(part -> part.topic != Placement.Topic.SINGLE)
                .sorted(Comparator.comparingLong(weight))
                .forEach(part -> byTopic.computeIfAbsent(part.topic, topic -> new ArrayList<>())
                        .add(part));
        Swap best = null;
        double bestMiss = Double.MAX_VALUE;
        for (Part heavy : given.toList()) {
            List<Part> lights = byTopic.getOrDefault(heavy.topic, List.of());
            double heavyWeight = (double) weight.applyAsLong(heavy);
            int above = Amount.firstAtLeast(lights, weight, Math.min(heavyWeight - amount.enough(), heavyWeight / 2));
            for (Part light : lights.subList(Math.max(0, above - 1), Math.min(lights.size(), above + 1))) {
                double shifted = heavyWeight - weight.applyAsLong(light);
                double miss = Math.abs(shifted - amount.enough());
                if (shifted >= Math.max(least, heavyWeight / 2) && shifted <= amount.most() && miss < bestMiss) {
                    best = new Swap(heavy, light);
                    bestMiss = miss;
                }
            }
        }
        return best;
    }
}
