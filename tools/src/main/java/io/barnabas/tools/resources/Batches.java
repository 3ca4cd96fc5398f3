package io.barnabas.tools.resources;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.ToIntFunction;

/** Divides work into requests that a broker accepts. A KRaft controller refuses a request for more than 10,000 partitions or ACLs. */
final class Batches {
    /** The weight of a topic, a user or a filter. A request has at most 500 of them. */
    static final int ENTITY = 10;

    private static final int MAX_WEIGHT = 5_000;

    private Batches() {}

    /** The weight of a topic that gets partitions. With ZooKeeper, Apache's brokers need about a request's timeout for 500 of them. */
    static int ofPartitions(int count) {
        return 2 * ENTITY + 5 * Math.max(1, Math.min(count, MAX_WEIGHT));
    }

    /** Keeps the order. An item that is too heavy gets a batch of its own. */
    static <T> List<List<T>> of(Collection<T> items, ToIntFunction<T> weight) {
        List<List<T>> batches = new ArrayList<>();
        long sum = 0;
        for (T item : items) {
            sum += weight.applyAsInt(item);
            if (batches.isEmpty() || sum > MAX_WEIGHT) {
                batches.add(new ArrayList<>());
                sum = weight.applyAsInt(item);
            }
            batches.get(batches.size() - 1).add(item);
        }
        return batches;
    }
}
