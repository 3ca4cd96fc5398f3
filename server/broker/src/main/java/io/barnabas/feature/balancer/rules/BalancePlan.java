package io.barnabas.feature.balancer.rules;

import io.barnabas.balancer.Move;
import java.util.List;
import java.util.Map;

/**
 * The moves that the planner proposes, with their effect on the load.
 *
 * @param moves the moves, at most one for each partition: leader changes first, then in the order of the goals
 * @param notes sentences about the goals that these moves do not reach
 * @param before the load of each broker in the snapshot
 * @param after the same after the moves
 */
public record BalancePlan(List<Move> moves, List<String> notes, Map<Integer, Load> before, Map<Integer, Load> after) {
    /**
     * The load of a broker.
     *
     * @param leaders the partitions whose preferred leader it is
     * @param writeRate the write rate of those partitions, in bytes per second
     * @param bytesByDir the bytes in each log directory, by its path
     */
    public record Load(long bytes, int replicas, int leaders, long writeRate, Map<String, Long> bytesByDir) {}
}
