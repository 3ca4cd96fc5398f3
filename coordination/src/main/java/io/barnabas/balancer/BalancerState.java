package io.barnabas.balancer;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.metadata.TopicImage;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The balancer's persistent state, from which the next balancer continues or cleans up. Moves and throttles are stored before they are
 * started or set.
 *
 * @param moves the moves that may be running
 * @param throttleRates the values of the rates that the balancer may have set, by broker
 * @param throttledReplicas the entries that it may have added to the settings of topics
 */
public record BalancerState(
        Orders orders,
        List<Move> moves,
        SortedMap<Integer, Set<String>> throttleRates,
        SortedSet<ThrottledReplica> throttledReplicas,
        Demotions demotions) {
    /** The state of a new cluster. */
    public static final BalancerState INITIAL = new BalancerState(
            new Orders(Mode.SUGGEST, false, Task.NONE, 20_000_000, Collections.emptySortedSet()),
            List.of(),
            Collections.emptySortedMap(),
            Collections.emptySortedSet(),
            Demotions.NONE);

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
        /** No move starts, except to change a replication factor. */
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
     * @param factors the unfinished changes of replication factors, by topic. The balancer works on them whatever the task is
     */
    public record Orders(
            Mode mode,
            boolean paused,
            Task task,
            long throttle,
            SortedSet<Integer> drained,
            SortedMap<String, Factor> factors) {
        /** Orders that change no replication factor. */
        public Orders(Mode mode, boolean paused, Task task, long throttle, SortedSet<Integer> drained) {
            this(mode, paused, task, throttle, drained, Collections.emptySortedMap());
        }

        public Orders withTask(Task newTask) {
            return new Orders(mode, paused, newTask, throttle, drained, factors);
        }

        public Orders withFactors(SortedMap<String, Factor> newFactors) {
            return new Orders(mode, paused, task, throttle, drained, newFactors);
        }

        /** Whether a task or a change of a replication factor is unfinished. */
        public boolean hasWork() {
            return task != Task.NONE || !factors.isEmpty();
        }
    }

    /** The replication factor that an operator has ordered for a topic. */
    public record Factor(Uuid topicId, int replicas) {
        /** Whether the topic is still the one that the operator meant, and not a later one of the same name. */
        public boolean isFor(@Nullable TopicImage topic) {
            return topic != null && topic.topicId().equals(topicId);
        }
    }

    /**
     * An entry in a topic's list of throttled replicas.
     *
     * @param leader whether it is in the list for leaders, or else in that for followers
     */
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

    /** Returns the lower-case name of a constant, as operators, the protocol and the znode write it. */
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
        return new BalancerState(newOrders, moves, throttleRates, throttledReplicas, demotions);
    }

    public BalancerState withMoves(List<Move> newMoves) {
        return new BalancerState(orders, newMoves, throttleRates, throttledReplicas, demotions);
    }

    public BalancerState withThrottles(SortedMap<Integer, Set<String>> rates, SortedSet<ThrottledReplica> replicas) {
        return new BalancerState(orders, moves, rates, replicas, demotions);
    }

    public BalancerState withDemotions(Demotions newDemotions) {
        return new BalancerState(orders, moves, throttleRates, throttledReplicas, newDemotions);
    }
}
