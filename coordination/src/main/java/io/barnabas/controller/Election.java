package io.barnabas.controller;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/** The four elections of Kafka. They choose a leader by broker ids alone. */
public final class Election {
    private Election() {}

    /** Chooses the first live replica of those that are complete, after the leader has failed. */
    public static Optional<Integer> offline(List<Integer> assignment, Collection<Integer> complete, IntPredicate live) {
        return first(assignment, complete, live);
    }

    /** Chooses the first live target replica in the ISR, for a reassignment. */
    public static Optional<Integer> reassign(List<Integer> target, Collection<Integer> isr, IntPredicate live) {
        return first(target, isr, live);
    }

    /** The preferred leader, if it is alive and in sync. */
    public static Optional<Integer> preferredReplica(
            List<Integer> assignment, Collection<Integer> isr, IntPredicate live) {
        return first(assignment.subList(0, Math.min(1, assignment.size())), isr, live);
    }

    /** Chooses the first live replica in the ISR whose broker is not shutting down. */
    public static Optional<Integer> controlledShutdown(
            List<Integer> assignment, Collection<Integer> isr, IntPredicate live, Set<Integer> shuttingDown) {
        return first(assignment, isr, r -> live.test(r) && !shuttingDown.contains(r));
    }

    private static Optional<Integer> first(List<Integer> replicas, Collection<Integer> isr, IntPredicate live) {
        for (int replica : replicas) {
            if (isr.contains(replica) && live.test(replica)) {
                return Optional.of(replica);
            }
        }
        return Optional.empty();
    }
}
