package io.barnabas.balancer;

import io.barnabas.common.TopicPartition;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * All that a successor needs to continue or to clean up. Moves and throttles are stored before they are started or set.
 *
 * @param moves those that may be running
 * @param throttledBrokers those on which the balancer may have set a rate
 * @param throttledReplicas the entries that it may have added to the settings of topics
 */
public record BalancerState(
        Orders orders,
        List<Move> moves,
        SortedSet<Integer> throttledBrokers,
        SortedSet<ThrottledReplica> throttledReplicas) {
    /** The state of a new cluster. */
    public static final BalancerState INITIAL = new BalancerState(
            new Orders(Mode.SUGGEST, false, Task.NONE, 20_000_000, Collections.emptySortedSet()),
            List.of(),
            Collections.emptySortedSet(),
            Collections.emptySortedSet());

    /** How much the balancer does by itself. */
    public enum Mode {
        /** It plans and moves nothing. */
        OFF,
        /** It plans and moves only on request. */
        SUGGEST,
        /** It plans regularly, and carries its plans out. */
        ON
    }

    /** Work that has begun and is not finished. */
    public enum Task {
        /** No move starts. */
        NONE,
        /** Only drained brokers are emptied. */
        DRAIN,
        /** All goals count. */
        BALANCE
    }

    /**
     * What the balancer has to do.
     *
     * @param throttle bytes per second that a broker copies, on top of the writes to the moving partitions
     */
    public record Orders(Mode mode, boolean paused, Task task, long throttle, SortedSet<Integer> drained) {
        public Orders withTask(Task newTask) {
            return new Orders(mode, paused, newTask, throttle, drained);
        }
    }

    /** @param leader whether it is in the list for leaders, or else in that for followers */
    public record ThrottledReplica(TopicPartition partition, int broker, boolean leader)
            implements Comparable<ThrottledReplica> {
        private static final Comparator<ThrottledReplica> ORDER = Comparator.comparing(ThrottledReplica::partition)
                .thenComparingInt(ThrottledReplica::broker)
                .thenComparing(ThrottledReplica::leader);

        @Override
        public int compareTo(ThrottledReplica other) {
            return ORDER.compare(this, other);
        }
    }

    /** A constant as operators, the protocol and the znode write it. */
    public static String nameOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** The reverse of {@link #nameOf}. */
    public static <E extends Enum<E>> Optional<E> named(Class<E> type, String name) {
        return Stream.of(type.getEnumConstants())
                .filter(constant -> nameOf(constant).equals(name))
                .findFirst();
    }

    public BalancerState withOrders(Orders newOrders) {
        return new BalancerState(newOrders, moves, throttledBrokers, throttledReplicas);
    }

    public BalancerState withMoves(List<Move> newMoves) {
        return new BalancerState(orders, newMoves, throttledBrokers, throttledReplicas);
    }

    public BalancerState withThrottles(SortedSet<Integer> brokers, SortedSet<ThrottledReplica> replicas) {
        return new BalancerState(orders, moves, brokers, replicas);
    }
}
