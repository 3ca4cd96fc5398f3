package io.barnabas.simulation;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimMember;
import io.barnabas.simulation.client.SimMember.Interest;
import io.barnabas.simulation.client.Supervisor;
import io.barnabas.simulation.invariant.ConsumerGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The consumers of KIP-848 in a scenario. Three have a group of their own. Two more visit the group of the classic consumers, which
 * therefore changes its type back and forth.
 */
final class ConsumerCast {
    /** Is created when all has settled, so that nothing else makes the groups compute a new assignment. */
    static final String LATE_TOPIC = "late";

    private static final String GROUP = "members";

    /** The administrator creates and deletes the passing topics. */
    private static final List<Interest> INTERESTS = List.of(
            new Interest(List.of("orders", "events", "idle", LATE_TOPIC), ""),
            new Interest(List.of("orders", "passing-1"), ""),
            new Interest(List.of("idle"), "ev.*s"),
            new Interest(List.of(), "passing-.*|orders|la.e"));

    private final SimulatedCluster cluster;
    private final String mixedGroup;
    private final Map<PartitionId, TopicPartition> readable = new TreeMap<>();
    private final List<Supervisor<SimMember>> residents = new ArrayList<>();
    private final List<Supervisor<SimMember>> visitors = new ArrayList<>();

    /** @param plain the partitions that the classic members of the mixed group read */
    ConsumerCast(SimulatedCluster cluster, IntSupplier nodes, String mixedGroup, List<TopicPartition> plain) {
        this.cluster = cluster;
        this.mixedGroup = mixedGroup;
        plain.forEach(partition -> readable.put(cluster.histories().id(partition), partition));
        for (int i = 0; i < 3; i++) {
            residents.add(supervisor("member-" + i, nodes.getAsInt(), GROUP, i == 0));
        }
        for (int i = 1 + cluster.queue().random().nextInt(2); i > 0; i--) {
            visitors.add(supervisor("visitor-" + i, nodes.getAsInt(), mixedGroup, i == 2));
        }
    }

    private Supervisor<SimMember> supervisor(String name, int node, String group, boolean isStatic) {
        SimMember.Job job = new SimMember.Job(group, isStatic ? name : null, INTERESTS, readable);
        List<Integer> brokers = cluster.brokers().stream().map(SimBroker::id).toList();
        return new Supervisor<>(
                name,
                cluster.queue(),
                group.equals(mixedGroup),
                life -> new SimMember(cluster.network(), life, node, brokers, job, cluster.witnesses()));
    }

    List<Supervisor<SimMember>> supervisors() {
        return Stream.concat(residents.stream(), visitors.stream()).toList();
    }

    /** Whether a visitor has read a partition of the mixed group up to an offset. */
    boolean hasVisitorRead(TopicPartition partition, long end) {
        PartitionId id = cluster.histories().id(partition);
        return visitors.stream().flatMap(Supervisor::alive).anyMatch(member -> member.position(id) >= end);
    }

    /** @param classic the names of the classic members of the mixed group */
    List<String> missing(List<String> classic) {
        ConsumerGroups groups = cluster.transactions().groups();
        List<String> missing = new ArrayList<>(groups.unsettled(GROUP, subscriptions(residents)));
        Map<String, Predicate<String>> mixed = subscriptions(visitors);
        if (mixed.isEmpty()) {
            missing.addAll(groups.leftovers(mixedGroup));
        } else {
            List<String> topics =
                    readable.values().stream().map(TopicPartition::topic).toList();
            classic.forEach(name -> mixed.put(name, topics::contains));
            missing.addAll(groups.unsettled(mixedGroup, mixed));
        }
        return missing;
    }

    private static Map<String, Predicate<String>> subscriptions(List<Supervisor<SimMember>> members) {
        Map<String, Predicate<String>> subscriptions = new TreeMap<>();
        members.stream()
                .flatMap(Supervisor::alive)
                .forEach(member -> subscriptions.put(member.process().toString(), member::subscribesTo));
        return subscriptions;
    }
}
