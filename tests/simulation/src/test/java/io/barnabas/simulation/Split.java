package io.barnabas.simulation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A lasting fault of the links between two groups of brokers, and what the operator does about it. Brokers in neither group reach both.
 * ZooKeeper and the clients reach all brokers.
 *
 * @param small the smaller side of a split, or one end of a single link
 * @param large the larger side, or the other end
 * @param controller the controller when the fault begins
 * @param smallWins whether the brokers of the small side win later elections of the controller, or come last in them
 */
record Split(
        int size,
        List<Integer> small,
        List<Integer> large,
        int controller,
        Direction direction,
        Reaction reaction,
        boolean smallWins) {
    /** Which side cannot connect to the other. */
    enum Direction {
        BOTH,
        FROM_SMALL,
        FROM_LARGE
    }

    enum Reaction {
        RESTART_SMALL,
        RESTART_LARGE,
        STOP_SMALL,
        REPLACE_SMALL
    }

    /** All splits and single links of three, four and five brokers. Each end of a link is the small side once. */
    static List<Split> all() {
        List<Split> all = new ArrayList<>();
        for (int size = 3; size <= 5; size++) {
            for (int small = 1; 2 * small <= size; small++) {
                add(all, size, ids(0, small), ids(small, size), List.of(0, small));
            }
            add(all, size, List.of(0), List.of(1), List.of(0, 1, 2));
        }
        return all;
    }

    private static void add(
            List<Split> all, int size, List<Integer> small, List<Integer> large, List<Integer> controllers) {
        for (int controller : controllers) {
            for (Direction direction : Direction.values()) {
                for (Reaction reaction : Reaction.values()) {
                    all.add(new Split(size, small, large, controller, direction, reaction, false));
                    all.add(new Split(size, small, large, controller, direction, reaction, true));
                }
            }
        }
    }

    static List<Integer> ids(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    /** The ways to place two or three replicas, without those that only swap followers, or brokers in the same position. */
    List<List<Integer>> assignments(int count) {
        Map<String, List<Integer>> distinct = new LinkedHashMap<>();
        for (int leader = 0; leader < size; leader++) {
            for (int second = 0; second < size; second++) {
                for (int third = second; third < size; third++) {
                    if (second != leader && third != leader && (second == third) == (count == 2)) {
                        List<Integer> replicas = count == 2 ? List.of(leader, second) : List.of(leader, second, third);
                        distinct.putIfAbsent(
                                replicas.stream().map(this::position).toList().toString(), replicas);
                    }
                }
            }
        }
        return List.copyOf(distinct.values());
    }

    private String position(int broker) {
        return broker == controller ? "controller" : small.contains(broker) + "/" + large.contains(broker);
    }
}
