package io.barnabas.server.handler;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The partitions that a request has named so far. Each is answered once, because a repetition of four bytes could add kilobytes. */
public final class NamedPartitions {
    private final Map<String, Set<Integer>> byTopic = new HashMap<>();

    /** Returns the partitions that are named for the first time, in their order. */
    public List<Integer> withoutRepeated(String topic, List<Integer> partitions) {
        Set<Integer> named = byTopic.computeIfAbsent(topic, first -> new HashSet<>());
        return partitions.stream().filter(named::add).toList();
    }
}
