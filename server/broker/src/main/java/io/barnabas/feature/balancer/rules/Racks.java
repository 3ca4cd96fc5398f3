package io.barnabas.feature.balancer.rules;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The rule for racks that every move keeps: the loss of any number of racks costs no more replicas than before. */
public final class Racks {
    private Racks() {}

    /**
     * Whether a move keeps the rule.
     *
     * @param before the rack of each replica. A broker that is down is left out, and any rack may replace it
     * @param after the same after the move
     */
    public static <R> boolean isAsSafe(List<R> before, List<R> after) {
        long[] old = sizes(before);
        long[] now = sizes(after);
        for (int replaced = before.size(); replaced < after.size(); replaced++) {
            now[now.length - 1]--;
            Arrays.sort(now);
        }
        long slack = 0;
        for (int lost = 1; lost <= now.length && slack >= 0; lost++) {
            slack += (lost <= old.length ? old[old.length - lost] : 0) - now[now.length - lost];
        }
        return slack >= 0 && after.size() >= before.size();
    }

    /** The same rule for one replica, given the numbers of the other replicas in its old and its new rack. */
    static boolean isAsSafe(int inOldRack, int inNewRack) {
        return inNewRack <= inOldRack;
    }

    /** The numbers of replicas per rack, the smallest first. */
    private static <R> long[] sizes(List<R> racks) {
        return racks.stream()
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))
                .values()
                .stream()
                .mapToLong(Long::longValue)
                .sorted()
                .toArray();
    }
}
