package io.barnabas.simulation.invariant;

import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.simulation.store.SimZooKeeper;
import io.barnabas.simulation.world.EventQueue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks that no demoted broker is elected in place of an in-sync replica that is neither demoted nor unfit to lead. The controller must
 * know the changes from before its election, and those that are older than the longest silence that its session survives.
 */
public final class DemotionRules extends Invariant {
    private static final long MAX_DELAY_MS = SimZooKeeper.SESSION_TIMEOUT_MS + 1_000;

    private final EventQueue queue;
    private final Map<Integer, Long> changedMs = new HashMap<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private Set<Integer> demoted = Set.of();
    private long electedMs;
    private boolean apacheControls;

    DemotionRules(Histories histories, EventQueue queue) {
        super(histories);
        this.queue = queue;
    }

    /** How often each case has occurred. */
    public Map<String, Integer> counts() {
        return counts;
    }

    @Override
    void onWrites(List<Write> writes) {
        for (Write write : writes) {
            if (write instanceof Write.Create create && create.path().equals(ControllerZNode.PATH)) {
                electedMs = queue.nowMs();
                apacheControls = ControllerZNode.decode(create.data())
                        >= histories.brokers().size();
            } else if (write.path().equals(BalancerZNode.DEMOTIONS)) {
                Set<Integer> before = demoted;
                demoted = BalancerZNode.decodeDemotions(
                                histories.store().peek(write.path()).data())
                        .demoted();
                Stream.concat(before.stream(), demoted.stream())
                        .filter(id -> before.contains(id) != demoted.contains(id))
                        .forEach(id -> changedMs.put(id, queue.nowMs()));
                queue.note("the demoted brokers are " + demoted);
            }
        }
    }

    @Override
    void onStateWritten(PartitionHistory history, PartitionRegistration before) {
        LeaderAndIsr now = history.state.leaderAndIsr();
        LeaderAndIsr last = before == null ? null : before.leaderAndIsr();
        // For a partition without a leader, only safety counts.
        if (apacheControls
                || !now.hasLeader()
                || (last != null && (!last.hasLeader() || last.leader() == now.leader()))) {
            return;
        }
        if (!demoted.contains(now.leader())) {
            if (last != null && demoted.contains(last.leader()) && now.isr().equals(last.isr())) {
                counts.merge("handovers of demoted brokers", 1, Integer::sum);
            }
        } else if (isKnown(now.leader())) {
            if (now.isr().stream()
                    .anyMatch(id -> !demoted.contains(id) && isKnown(id) && !history.unfit.contains(id))) {
                violated("the demoted broker " + now.leader() + " was elected for " + history + " with the ISR "
                        + now.isr());
            }
            counts.merge("demoted brokers as the last resort", 1, Integer::sum);
        }
    }

    private boolean isKnown(int broker) {
        return changedMs.getOrDefault(broker, 0L) < Math.max(electedMs, queue.nowMs() - MAX_DELAY_MS);
    }

    /** Describes the partitions that a demoted broker leads, although they have a replica on another one. */
    public List<String> leftLeaders() {
        return histories.all().stream()
                .filter(history -> histories.of(history.partition) == history && history.state != null)
                .filter(history -> demoted.contains(history.state.leaderAndIsr().leader())
                        && !demoted.containsAll(histories.replicas(history)))
                .map(history -> "a demoted broker still leads " + history)
                .toList();
    }
}
