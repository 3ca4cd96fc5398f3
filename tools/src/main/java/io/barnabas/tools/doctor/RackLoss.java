package io.barnabas.tools.doctor;

import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.diagnosis.Redundancy;
import io.barnabas.diagnosis.Redundancy.Outage;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The outage that the loss of one rack would cause for a partition, given where its replicas are.
 *
 * @param rack the rack with the most replicas
 * @param isAvoidable whether another placement of the replicas on the live brokers would cause a lesser outage, or none
 */
record RackLoss(String rack, Outage outage, boolean isAvoidable) {
    static final Comparator<RackLoss> WORST_FIRST = Comparator.comparing(RackLoss::isAvoidable)
            .thenComparing(RackLoss::outage)
            .reversed()
            .thenComparing(RackLoss::rack);

    /** The rack of each live broker. It is empty unless all of them have one, which the balancer needs too, and there are several. */
    static Map<Integer, String> racks(Collection<MetadataResponseBroker> brokers) {
        Map<Integer, String> racks = new HashMap<>();
        brokers.forEach(broker -> racks.put(broker.nodeId(), broker.rack()));
        return racks.containsValue(null) || racks.values().stream().distinct().count() < 2 ? Map.of() : racks;
    }

    /** The worst loss among the partitions of a topic. Partitions with a replica on a stopped broker are left out: its rack is unknown. */
    static Optional<RackLoss> of(MetadataResponseTopic topic, Map<Integer, String> racks, int minIsr) {
        Collection<Integer> rackSizes = countByRack(racks.keySet(), racks).values();
        return topic.partitions().stream()
                .map(MetadataResponsePartition::replicaNodes)
                .filter(replicas -> !replicas.isEmpty() && racks.keySet().containsAll(replicas))
                .map(replicas -> {
                    var fullest =
                            Collections.max(countByRack(replicas, racks).entrySet(), Map.Entry.comparingByValue());
                    Outage outage = outage(replicas, fullest.getValue(), minIsr);
                    Outage least = outage(replicas, inFullestRackAtBest(replicas.size(), rackSizes), minIsr);
                    return new RackLoss(fullest.getKey(), outage, least.compareTo(outage) < 0);
                })
                .filter(loss -> loss.outage() != Outage.NONE)
                .min(WORST_FIRST);
    }

    private static Map<String, Integer> countByRack(Collection<Integer> brokers, Map<Integer, String> racks) {
        Map<String, Integer> counts = new TreeMap<>();
        brokers.forEach(id -> counts.merge(racks.get(id), 1, Integer::sum));
        return counts;
    }

    /** The number of replicas that the fullest rack has if they are spread as evenly as the sizes of the racks allow. */
    private static int inFullestRackAtBest(int replicas, Collection<Integer> rackSizes) {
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

    String text() {
        return "Losing rack " + rack
                + (outage == Outage.OFFLINE ? " would take a partition offline" : " would stop writes with acks=all")
                + (isAvoidable
                        ? ", because the replicas are not spread over the racks"
                        : ", and moving replicas would not help");
    }
}
