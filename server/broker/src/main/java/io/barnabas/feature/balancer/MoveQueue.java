package io.barnabas.feature.balancer;

import io.barnabas.balancer.Move;
import io.barnabas.common.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The planned moves that have not started. It hands out as many as the brokers can take at a time. */
final class MoveQueue {
    /** The most moves at a time. It keeps the stored state far below ZooKeeper's limit. */
    private static final int MAX_RUNNING = 200;
    /** A broker's budget for copies: it sends or receives 4 at a time, or 20 small ones. */
    private static final int CAPACITY = 20;

    private static final int COST = 5;
    private static final long SMALL_BYTES = 1024 * 1024;

    private final Map<TopicPartition, Move> moves = new LinkedHashMap<>();
    private Map<Integer, Integer> operatorsCopies = Map.of();

    /**
     * Replaces all queued moves.
     *
     * @param copies see {@link ClusterSurvey#operatorsCopies}
     */
    void replace(List<Move> planned, Map<Integer, Integer> copies) {
        moves.clear();
        planned.forEach(move -> moves.put(move.partition(), move));
        operatorsCopies = copies;
    }

    Collection<Move> moves() {
        return moves.values();
    }

    /** Removes a move, and returns whether it was still queued. */
    boolean remove(Move move) {
        return moves.remove(move.partition(), move);
    }

    /** The first moves for which there is capacity. They stay in the queue. */
    List<Move> next(List<Move> running) {
        Map<Integer, Integer> used = new HashMap<>();
        operatorsCopies.forEach((broker, copies) -> used.put(broker, copies * COST));
        running.forEach(move -> busy(move).forEach(broker -> used.merge(broker, cost(move), Integer::sum)));
        List<Move> next = new ArrayList<>();
        for (Move move : moves.values()) {
            if (running.size() + next.size() >= MAX_RUNNING) {
                break;
            }
            Set<Integer> busy = busy(move);
            if (busy.stream().allMatch(broker -> used.getOrDefault(broker, 0) + cost(move) <= CAPACITY)) {
                busy.forEach(broker -> used.merge(broker, cost(move), Integer::sum));
                next.add(move);
            }
        }
        return next;
    }

    private static int cost(Move move) {
        return move.replicaBytes() < SMALL_BYTES ? 1 : COST;
    }

    /** The brokers that get a copy, and the one that most likely sends it. */
    private static Set<Integer> busy(Move move) {
        Set<Integer> brokers = new HashSet<>(move.copies().keySet());
        if (!move.added().isEmpty()) {
            brokers.add(move.from().get(0));
        }
        return brokers;
    }
}
