package io.barnabas.feature.group.rules.assignor;

import io.barnabas.common.Uuid;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The members that subscribe to one topic.
 *
 * @param partitions the topic's partition count
 * @param members positions in the list of all members
 */
record Subscribers(int partitions, List<Integer> members) {
    /** Finds the subscribers of each topic, with their positions in the given order. */
    static SortedMap<Uuid, Subscribers> byTopic(List<Subscriber> all, Comparator<Integer> order) {
        Map<Uuid, Subscribers> byTopic = new HashMap<>();
        IntStream.range(0, all.size()).boxed().sorted(order).forEach(position -> all.get(position)
                .topics()
                .forEach((topicId, count) -> byTopic.computeIfAbsent(
                                topicId, id -> new Subscribers(count, new ArrayList<>()))
                        .members
                        .add(position)));
        return new TreeMap<>(byTopic);
    }
}
