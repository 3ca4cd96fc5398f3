package io.barnabas.feature.restart;

import io.barnabas.common.message.DescribeRestartsResponseData.AffectedPartition;
import io.barnabas.common.message.DescribeRestartsResponseData.StopCheck;
import io.barnabas.coordination.RestartStore.Partition;
import io.barnabas.coordination.RestartStore.Snapshot;
import io.barnabas.diagnosis.Redundancy;
import io.barnabas.diagnosis.Redundancy.Outage;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what the stop of a broker would do to its partitions. It applies {@link Redundancy} to the replicas that can be relied on,
 * which may be fewer than the ISR.
 *
 * @param conditions the condition of each broker that responds, and so at least of this one
 */
record StopChecks(Snapshot cluster, Map<Integer, Condition> conditions, long nowMs) {
    /**
     * The facts that only a broker itself knows.
     *
     * @param minIsr its default min.insync.replicas
     * @param problem why no partition should rely on it, as the end of a sentence about it; null if it has none
     */
    record Condition(int minIsr, @Nullable String problem, KeyCheckResult keyCheck) {}

    /** The result of a broker's last check of its master key. */
    enum KeyCheckResult {
        /** The key works, or the broker needs none. */
        PASSED,
        /** After a restart, the broker may be unable to unwrap the keys of its encrypted logs. */
        FAILED,
        /** The broker has not reported a result. */
        UNKNOWN;

        static KeyCheckResult reported(boolean hasFailed) {
            return hasFailed ? FAILED : PASSED;
        }
    }

    private static final int MAX_NAMED = 10_000;
    private static final Comparator<Condition> BY_MIN_ISR = Comparator.comparingInt(Condition::minIsr);

    /**
     * The time for which an ISR is doubted that was written before a member registered. The controller may not have seen that restart
     * yet. The doubt must end, because a controller may keep such an ISR after a restart of the whole cluster. It always keeps the last member.
     */
    private static final long NEW_REGISTRATION_MS = 60_000;

    /** Checks the wanted brokers that are registered or have replicas. */
    List<StopCheck> of(IntPredicate wanted) {
        Map<Integer, List<Partition>> byBroker = new TreeMap<>();
        cluster.brokers().keySet().forEach(id -> byBroker.put(id, new ArrayList<>()));
        for (Partition partition : cluster.partitions()) {
            partition.state().replicas().forEach(id -> byBroker.computeIfAbsent(id, first -> new ArrayList<>())
                    .add(partition));
        }
        byBroker.keySet().removeIf(id -> !wanted.test(id));
        List<StopCheck> checks = new ArrayList<>();
        byBroker.forEach((id, partitions) -> {
            Condition condition = conditions.get(id);
            KeyCheckResult keyCheck = condition == null ? KeyCheckResult.UNKNOWN : condition.keyCheck();
            StopCheck check = new StopCheck()
                    .setBrokerId(id)
                    .setProblem(problem(id))
                    .setKeyCheckFailed(keyCheck == KeyCheckResult.FAILED)
                    .setKeyCheckUnknown(keyCheck == KeyCheckResult.UNKNOWN
                            && cluster.brokers().containsKey(id));
            for (Partition partition : partitions) {
                countLag(check, partition.state());
                countOutage(check, partition, MAX_NAMED / byBroker.size());
            }
            checks.add(check);
        });
        return checks;
    }

    private void countLag(StopCheck check, PartitionImage state) {
        int id = check.brokerId();
        // A partition without a leader may wait for a broker that is restarted later.
        boolean canCatchUp =
                cluster.brokers().containsKey(state.leader()) || state.isr().contains(id);
        // The only replica stays in the ISR if its log cannot be opened. The next broker may fail in the same way.
        boolean isOffline = state.replicas().size() == 1 && state.leader() != id;
        if (canCatchUp
                && !state.assignment().addingReplicas().contains(id)
                && (isOffline || doubt(state, id) != null)) {
            check.setLagging(check.lagging() + 1);
        }
    }

    private void countOutage(StopCheck check, Partition partition, int maxNamed) {
        int id = check.brokerId();
        PartitionImage state = partition.state();
        // In doubt, the partition is taken to rely on the checked broker, but not on another one.
        List<Integer> inSync = state.isr().stream()
                .filter(each -> each == id ? cluster.brokers().containsKey(id) : doubt(state, each) == null)
                .toList();
        Redundancy redundancy = new Redundancy(state.replicas().size(), inSync, minIsr(partition));
        Outage outage = redundancy.without(id);
        if (outage == Outage.NONE) {
            return;
        }
        boolean isMoving = state.assignment().isBeingReassigned();
        boolean isNeverSafe = redundancy.isNeverSafe() && !isMoving;
        check.setAffected(check.affected() + 1)
                .setNeverSafe(check.neverSafe() + (isNeverSafe ? 1 : 0))
                .setNotYetSafe(check.notYetSafe() + (isMoving || inSync.size() < redundancy.replicas() ? 1 : 0));
        if (check.partitions().size() < maxNamed) {
            String effect = outage == Outage.OFFLINE ? "Would go offline" : "Would refuse writes with acks=all";
            check.partitions()
                    .add(new AffectedPartition()
                            .setTopic(partition.topic())
                            .setPartition(state.partitionIndex())
                            .setReason(effect + " (" + causes(state, redundancy, isNeverSafe) + ")"));
        }
    }

    /** Any replica may become the leader, and then applies its own default. */
    private int minIsr(Partition partition) {
        Integer own = partition.minIsr();
        return own != null
                ? own
                : partition.state().replicas().stream()
                        .map(conditions::get)
                        .filter(Objects::nonNull)
                        .max(BY_MIN_ISR)
                        .orElseGet(() -> Collections.max(conditions.values(), BY_MIN_ISR))
                        .minIsr();
    }

    private String causes(PartitionImage state, Redundancy redundancy, boolean isNeverSafe) {
        List<String> causes = new ArrayList<>();
        if (isNeverSafe) {
            causes.add(
                    redundancy.replicas() == 1
                            ? "never safe with 1 replica"
                            : "never safe with " + redundancy.replicas() + " replicas and min.insync.replicas="
                                    + redundancy.minIsr());
        } else if (state.assignment().isBeingReassigned()) {
            causes.add("being reassigned");
        }
        state.replicas().stream()
                .filter(id -> !redundancy.inSync().contains(id))
                .sorted()
                .forEach(id -> causes.add("broker " + id + " " + doubt(state, id)));
        return String.join(", ", causes);
    }

    private @Nullable String problem(int brokerId) {
        Condition condition = conditions.get(brokerId);
        return condition == null ? "does not respond" : condition.problem();
    }

    /** Says why the partition cannot rely on this replica. Null if it can. */
    private @Nullable String doubt(PartitionImage state, int brokerId) {
        BrokerRegistration broker = cluster.brokers().get(brokerId);
        if (broker == null) {
            return "is not running";
        } else if (problem(brokerId) != null) {
            return problem(brokerId);
        } else if (cluster.lease().lease().isStopping(broker)) {
            return "is being restarted";
        } else if (!state.isr().contains(brokerId)) {
            return "is not in sync";
        } else if (state.isr().size() > 1
                && state.zxid() < broker.epoch()
                && Math.abs(nowMs - broker.timestampMs()) < NEW_REGISTRATION_MS) {
            return "has just started";
        }
        return null;
    }
}
