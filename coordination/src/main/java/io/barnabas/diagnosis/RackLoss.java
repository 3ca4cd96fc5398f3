package io.barnabas.diagnosis;

import io.barnabas.diagnosis.Redundancy.Outage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The outage that the loss of one rack would cause for a partition, given where its replicas are.
 *
 * @param rack the rack with the most replicas
 * @param isAvoidable whether another placement of the replicas on the live brokers would cause a lesser outage, or none
 */
public record RackLoss(String rack, Outage outage, boolean isAvoidable) {
    private static final Comparator<RackLoss> WORST_FIRST = Comparator.comparing(RackLoss::isAvoidable)
            .thenComparing(RackLoss::outage)
            .reversed()
            .thenComparing(RackLoss::rack);

    /**
     * Returns the rack of each live broker. The result is empty unless all of them have one, which the balancer needs
     * too, and there are several.
     *
     * @param rackOf the rack of a broker, or null if it has none
     */
    public static <B> Map<Integer, String> racks(
            Collection<B> brokers, ToIntFunction<B> idOf, Function<B, @Nullable String> rackOf) {
        Map<Integer, String> racks = new HashMap<>();
        for (B broker : brokers) {
            String rack = rackOf.apply(broker);
            if (rack == null) {
                return Map.of();
            }
            racks.put(idOf.applyAsInt(broker), rack);
        }
        return racks.values().stream().distinct().count() < 2 ? Map.of() : racks;
    }

    /**
     * Groups topics by the worst loss among their partitions, the worst first. Partitions with a replica on a stopped
     * broker are left out, because its rack is unknown.
     *
     * @param assignments the replicas of each topic's partitions
     * @param minIsrs min.insync.replicas by topic; 1 applies to a topic that is missing
     */
    public static Map<RackLoss, List<String>> topicsByLoss(
            Map<String, List<List<Integer>>> assignments, Map<Integer, String> racks, Map<String, Integer> minIsrs) {
        Map<RackLoss, List<String>> losses = new TreeMap<>(WORST_FIRST);
        assignments.forEach((topic, assignment) -> placed(assignment, racks)
                .map(replicas -> of(replicas, racks, minIsrs.getOrDefault(topic, 1)))
                .filter(loss -> loss.outage() != Outage.NONE)
                .min(WORST_FIRST)
                .ifPresent(loss ->
                        losses.computeIfAbsent(loss, first -> new ArrayList<>()).add(topic)));
        return losses;
    }

    /** Whether a topic's replicas are spread as evenly as possible. No loss is avoidable then, whatever its settings. */
    public static boolean isSpread(List<List<Integer>> assignment, Map<Integer, String> racks) {
        return placed(assignment, racks)
                .allMatch(
                        replicas -> fullest(replicas, racks).getValue() <= inFullestRackAtBest(replicas.size(), racks));
    }

    private static Stream<List<Integer>> placed(List<List<Integer>> assignment, Map<Integer, String> racks) {
        return assignment.stream()
                .filter(replicas -> !replicas.isEmpty() && racks.keySet().containsAll(replicas))
                .distinct();
    }

    private static RackLoss of(List<Integer> replicas, Map<Integer, String> racks, int minIsr) {
        var fullest = fullest(replicas, racks);
        Outage outage = outage(replicas, fullest.getValue(), minIsr);
        Outage least = outage(replicas, inFullestRackAtBest(replicas.size(), racks), minIsr);
        return new RackLoss(fullest.getKey(), outage, least.compareTo(outage) < 0);
    }

    private static Map.Entry<String, Integer> fullest(List<Integer> replicas, Map<Integer, String> racks) {
        return Collections.max(countByRack(replicas, racks).entrySet(), Map.Entry.comparingByValue());
    }

    private static Map<String, Integer> countByRack(Collection<Integer> brokers, Map<Integer, String> racks) {
        Map<String, Integer> counts = new TreeMap<>();
        brokers.forEach(id -> counts.merge(racks.get(id), 1, Integer::sum));
        return counts;
    }

    /** The number of replicas that the fullest rack has if they are spread as evenly as the sizes of the racks allow. */
    private static int inFullestRackAtBest(int replicas, Map<Integer, String> racks) {
        Collection<Integer> rackSizes = countByRack(racks.keySet(), racks).values();
        int rounds = 0;
        for (int placed = 0; placed < replicas && rounds < replicas; rounds++) {
            for (int size : rackSizes) {
                placed += size > rounds ? 1 : 0;
            }
        }
        return rounds;
    }

    private static Outage outage(List<Integer> replicas, int lost, int minIsr) {
        Redundancy redundancy = new Redundancy(replicas.size(), replicas, minIsr);
        if (lost > redundancy.spareForReads()) {
            return Outage.OFFLINE;
        }
        return lost > redundancy.spareForWrites() ? Outage.WRITES : Outage.NONE;
    }

    /** The loss and its cause, without a full stop. */
    public String text() {
        return "Losing rack " + rack
                + (outage == Outage.OFFLINE ? " would take a partition offline" : " would stop writes with acks=all")
                + (isAvoidable
                        ? ", because the replicas are not spread over the racks"
                        : ", and moving replicas would not help");
    }
}
