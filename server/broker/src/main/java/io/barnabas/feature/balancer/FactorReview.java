package io.barnabas.feature.balancer;

import io.barnabas.balancer.BalancerState.Factor;
import io.barnabas.balancer.BalancerState.Orders;
import io.barnabas.feature.balancer.rules.Snapshot;
import io.barnabas.metadata.MetadataImage;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Compares the ordered replication factors with a survey: which may be planned, which wait, and which are finished or given up. */
final class FactorReview {
    private static final String UNKNOWN =
            "a broker does not describe its min.insync.replicas. With an authorizer, the brokers' principal needs DescribeConfigs on the cluster.";

    private final Orders orders;
    private final MinIsrLimits minIsrs;
    /** The orders without those for deleted topics. */
    private final SortedMap<String, Factor> factors;

    private final Set<String> pending = new HashSet<>();
    /** Why a topic must not lose replicas. */
    private final SortedMap<String, String> forbidden = new TreeMap<>();
    /** Why the writes to a topic would fail while it gains replicas. */
    private final SortedMap<String, String> disruptive = new TreeMap<>();

    FactorReview(Orders orders, MetadataImage image, MinIsrLimits minIsrs, List<Snapshot.Partition> partitions) {
        this.orders = orders;
        this.minIsrs = minIsrs;
        this.factors = new TreeMap<>(orders.factors());
        factors.entrySet().removeIf(each -> !each.getValue().isFor(image.topic(each.getKey())));
        partitions.forEach(this::review);
    }

    private void review(Snapshot.Partition partition) {
        String topic = partition.name().topic();
        Factor factor = factors.get(topic);
        int now = partition.replicas().size();
        if (factor == null || factor.replicas() == now) {
            return;
        }
        pending.add(topic);
        Integer minIsr = minIsrs.byTopic().get(topic);
        if (factor.replicas() < now && !minIsrs.allow(topic, factor.replicas())) {
            forbidden.computeIfAbsent(
                    topic,
                    name -> "The replication factor of " + name + " cannot be lowered to " + factor.replicas()
                            + ", because "
                            + (minIsr == null
                                    ? UNKNOWN
                                    : "its min.insync.replicas is " + minIsr
                                            + ". Lower that setting first, with kafka-configs.sh."));
        } else if (minIsr != null && minIsr > now && partition.bytes() > orders.throttle()) {
            // A leader requires no more in-sync replicas than the partition has replicas, but counts a new one from the
            // start of its copy.
            // The retries of producers bridge that only if the copy takes seconds.
            disruptive.computeIfAbsent(
                    topic,
                    name -> "Writes to " + name
                            + " with acks=all would fail until the new replicas have caught up, because"
                            + " its min.insync.replicas is " + minIsr + " and its replication factor only " + now
                            + ". Set min.insync.replicas=" + now
                            + " for the topic with kafka-configs.sh, and remove or raise that setting after the change.");
        }
    }

    /** Says why a request for these factors is refused, if it is. */
    Optional<String> refusal() {
        return (forbidden.isEmpty() ? disruptive : forbidden).values().stream().findFirst();
    }

    /** The factors that the planner may work on. */
    Map<String, Integer> allowed() {
        Map<String, Integer> allowed = new TreeMap<>();
        factors.forEach((topic, factor) -> allowed.put(topic, factor.replicas()));
        allowed.keySet().removeAll(forbidden.keySet());
        return allowed;
    }

    /** Adds the reasons for the topics that are not {@link #allowed}. They name no topic, because the console shows them to all users. */
    void explain(List<String> obstacles, List<String> notes) {
        if (!minIsrs.byTopic().keySet().containsAll(forbidden.keySet())) {
            obstacles.add("No replica is removed while " + UNKNOWN);
        }
        if (forbidden.keySet().stream().anyMatch(this::isGivenUp)) {
            notes.add(
                    "A topic keeps its replicas, because its min.insync.replicas is now above the new replication factor.");
        }
    }

    /** An order that stayed would remove replicas much later, when somebody lowers min.insync.replicas for another reason. */
    private boolean isGivenUp(String topic) {
        return forbidden.containsKey(topic) && minIsrs.byTopic().containsKey(topic);
    }

    /**
     * The orders that are not finished.
     *
     * @param moving the topics with planned or running moves
     * @param waits whether time may help the partitions for which nothing is planned
     */
    SortedMap<String, Factor> unfinished(Set<String> moving, boolean waits) {
        SortedMap<String, Factor> unfinished = new TreeMap<>(factors);
        unfinished
                .keySet()
                .removeIf(topic -> isGivenUp(topic) || !(moving.contains(topic) || (waits && pending.contains(topic))));
        return unfinished;
    }
}
