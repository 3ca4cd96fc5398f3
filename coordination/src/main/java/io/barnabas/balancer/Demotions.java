package io.barnabas.balancer;

import io.barnabas.common.TopicPartition;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The brokers in maintenance mode, and what is needed to end it.
 *
 * @param demoted the brokers that lead only where no other in-sync replica can
 * @param returning the undemoted brokers that are getting their leadership back
 * @param displaced the original preferred leader of each partition whose replicas the balancer may have reordered
 */
public record Demotions(
        SortedSet<Integer> demoted, SortedSet<Integer> returning, SortedMap<TopicPartition, Integer> displaced) {
    /** Every broker publishes this feature, because the first release's balancer looks for it in the controller. */
    public static final String FEATURE = "demotion";

    /** The state of a cluster without maintenance. */
    public static final Demotions NONE =
            new Demotions(Collections.emptySortedSet(), Collections.emptySortedSet(), Collections.emptySortedMap());

    /** All brokers that are demoted, or have not got everything back. */
    public SortedSet<Integer> brokers() {
        SortedSet<Integer> brokers = new TreeSet<>(demoted);
        brokers.addAll(returning);
        brokers.addAll(displaced.values());
        return brokers;
    }
}
