package io.barnabas.coordinator.group.assignor;

import io.barnabas.coordinator.common.PartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;

/** A way to divide partitions among the members of a group. */
public enum Assignor {
    /** Gives all members about the same number of partitions, and moves only what it must. */
    UNIFORM,
    /** Gives a member the same partition numbers of all its topics, so that it can join them. */
    RANGE;

    /** The name in requests and settings. */
    public String protocolName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the partitions of each member, in the order of the members. */
    public List<SortedSet<PartitionId>> assign(List<Subscriber> members) {
        return switch (this) {
            case UNIFORM -> new UniformAssignment(members).compute();
            case RANGE -> ranges(members);
        };
    }

    private static List<SortedSet<PartitionId>> ranges(List<Subscriber> members) {
        List<SortedSet<PartitionId>> result = new ArrayList<>();
        members.forEach(member -> result.add(new TreeSet<>()));
        Subscribers.byTopic(members).forEach((topicId, topic) -> {
            int count = topic.members().size();
            int next = 0;
            for (int i = 0; i < count; i++) {
                int end = next + topic.partitions() / count + (i < topic.partitions() % count ? 1 : 0);
                while (next < end) {
                    result.get(topic.members().get(i)).add(new PartitionId(topicId, next++));
                }
            }
        });
        return result;
    }
}
