package io.barnabas.tools.groups;

import io.barnabas.common.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sorts partitions in the order in which Apache's command prints them. It is the iteration order of a hash table of
 * Apache's TopicPartition. It is always the same, so output stays comparable.
 */
final class KafkaOrder {
    private static final int PRIME = 31;

    private KafkaOrder() {}

    /** A partition with the hash code of Apache's class. */
    private record Key(TopicPartition partition) {
        @Override
        public int hashCode() {
            return PRIME * (PRIME + partition.partition()) + partition.topic().hashCode();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && key.partition.equals(partition);
        }
    }

    /**
     * Returns the iteration order of a hash table after {@code putAll} of a second one. It can differ, because the table is resized in
     * advance.
     */
    static List<TopicPartition> afterPutAll(Collection<TopicPartition> into, Collection<TopicPartition> poured) {
        // The size that JDK 17 gives an empty table in putAll. Newer JDKs sometimes choose a smaller one.
        Map<Key, Boolean> table = into.isEmpty() ? new HashMap<>(poured.size() * 4 / 3 + 1) : table(into);
        table.putAll(table(poured));
        return partitions(table);
    }

    /** Returns the distinct partitions in that order. Partitions in the same hash bucket keep their given order. */
    static List<TopicPartition> of(Collection<TopicPartition> partitions) {
        return partitions(table(partitions));
    }

    private static Map<Key, Boolean> table(Collection<TopicPartition> partitions) {
        Map<Key, Boolean> table = new HashMap<>();
        for (TopicPartition partition : partitions) {
            table.put(new Key(partition), true);
        }
        return table;
    }

    private static List<TopicPartition> partitions(Map<Key, Boolean> table) {
        List<TopicPartition> ordered = new ArrayList<>(table.size());
        for (Key key : table.keySet()) {
            ordered.add(key.partition());
        }
        return ordered;
    }
}
