package io.barnabas.feature.group.rules.assignor;

import io.barnabas.coordinator.common.PartitionId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** A way to divide partitions among the members of a group. */
public enum Assignor {
    /** Gives all members about the same number of partitions, and moves only what it must. */
    UNIFORM,
    /** Gives a member the same partition numbers of all its topics, so that it can join them. */
    RANGE,
    /** For share groups. Like {@link #UNIFORM}, but a member that would get nothing shares a partition. */
    SIMPLE;

    /** The name in requests and settings. */
    public String protocolName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the partitions of each member, in the order of the members. */
    public List<NavigableSet<PartitionId>> assign(List<Subscriber> members) {
        return switch (this) {
            case UNIFORM -> new UniformAssignment(members).compute();
            case RANGE -> ranges(members);
            case SIMPLE -> share(members, new UniformAssignment(members).compute());
        };
    }

    private static List<NavigableSet<PartitionId>> share(
            List<Subscriber> members, List<NavigableSet<PartitionId>> result) {
        Map<PartitionId, Integer> guests = new HashMap<>();
        ToIntFunction<PartitionId> guestsOf = partition -> guests.getOrDefault(partition, 0);
        // First the members that can stay where they are, without making a partition fuller than the others can become.
        for (boolean stay : new boolean[] {true, false}) {
            for (int i = 0; i < members.size(); i++) {
                Subscriber member = members.get(i);
                NavigableSet<PartitionId> own = result.get(i);
                if (own.isEmpty()) {
                    long room = (members.size() - 1)
                            / Math.max(1, member.partitions().count());
                    Stream<PartitionId> candidates = stay
                            ? member.current().stream()
                                    .filter(each -> member.mayHave(each) && guestsOf.applyAsInt(each) < room)
                            : member.partitions();
                    candidates.min(Comparator.comparingInt(guestsOf)).ifPresent(partition -> {
                        own.add(partition);
                        guests.merge(partition, 1, Integer::sum);
                    });
                }
            }
        }
        return result;
    }

    private static List<NavigableSet<PartitionId>> ranges(List<Subscriber> members) {
        List<NavigableSet<PartitionId>> result = new ArrayList<>();
        members.forEach(member -> result.add(new TreeSet<>()));
        Comparator<Integer> byName =
                Comparator.comparing(position -> members.get(position).name());
        Subscribers.byTopic(members, byName).forEach((topicId, topic) -> {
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
