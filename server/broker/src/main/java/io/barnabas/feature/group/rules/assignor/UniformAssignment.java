package io.barnabas.feature.group.rules.assignor;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Uuid;
import io.barnabas.coordinator.common.PartitionId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One run of the assignor {@code uniform}. Members keep what they have, and free partitions go to the members with the fewest.
 * Then partitions move from the fullest members to the emptiest, until nobody could take one from a member that has two more.
 */
final class UniformAssignment {
    private static final Comparator<Share> EMPTIEST_FIRST =
            Comparator.<Share>comparingInt(share -> share.size).thenComparingInt(share -> share.position);

    /** The partitions of one member. */
    private static final class Share {
        private final Subscriber member;
        private final int position;
        private final NavigableMap<Uuid, Deque<PartitionId>> byTopic = new TreeMap<>();
        private int size;
        /** The topic of the partition that it gave away last. Topics take turns in being given away, so that each one is spread too. */
        private Uuid lastGiven = Uuid.ZERO_UUID;

        Share(Subscriber member, int position) {
            this.member = member;
            this.position = position;
        }

        void add(PartitionId partition) {
            byTopic.computeIfAbsent(partition.topicId(), id -> new ArrayDeque<>())
                    .add(partition);
            size++;
        }

        /** Returns a topic of which this member has a partition that the other one may have. */
        @Nullable
        Uuid topicFor(Share other) {
            for (Map<Uuid, ?> part : List.of(byTopic.tailMap(lastGiven, false), byTopic.headMap(lastGiven, true))) {
                for (Uuid topicId : part.keySet()) {
                    if (other.member.topics().containsKey(topicId)) {
                        return topicId;
                    }
                }
            }
            return null;
        }

        PartitionId take(Uuid topicId) {
            Deque<PartitionId> partitions = requireNonNull(byTopic.get(topicId));
            if (partitions.size() == 1) {
                byTopic.remove(topicId);
            }
            size--;
            lastGiven = topicId;
            return partitions.removeLast();
        }

        NavigableSet<PartitionId> all() {
            NavigableSet<PartitionId> all = new TreeSet<>();
            byTopic.values().forEach(all::addAll);
            return all;
        }
    }

    private final List<Subscriber> members;
    private final List<Share> shares = new ArrayList<>();
    private final Set<PartitionId> kept = new HashSet<>();
    private final TreeSet<Share> bySize = new TreeSet<>(EMPTIEST_FIRST);

    UniformAssignment(List<Subscriber> members) {
        this.members = members;
    }

    List<NavigableSet<PartitionId>> compute() {
        for (Subscriber member : members) {
            Share share = new Share(member, shares.size());
            shares.add(share);
            for (PartitionId partition : member.current()) {
                if (member.mayHave(partition) && kept.add(partition)) {
                    share.add(partition);
                }
            }
        }
        // A topic with few subscribers leaves the least choice.
        Subscribers.byTopic(members, Comparator.naturalOrder()).entrySet().stream()
                .sorted(Comparator.comparingInt(
                        topic -> topic.getValue().members().size()))
                .forEach(topic -> giveOutFree(topic.getKey(), topic.getValue()));
        bySize.addAll(shares);
        while (balance()) {
            // With different subscriptions, a move can make room for one that was not possible before.
        }
        return shares.stream().map(Share::all).toList();
    }

    private void giveOutFree(Uuid topicId, Subscribers topic) {
        PriorityQueue<Share> candidates = new PriorityQueue<>(EMPTIEST_FIRST);
        for (int index = 0; index < topic.partitions(); index++) {
            PartitionId partition = new PartitionId(topicId, index);
            if (!kept.contains(partition)) {
                if (candidates.isEmpty()) {
                    topic.members().forEach(position -> candidates.add(shares.get(position)));
                }
                Share emptiest = candidates.remove();
                emptiest.add(partition);
                candidates.add(emptiest);
            }
        }
    }

    /**
     * Moves partitions from fuller members to emptier ones, and returns whether it has moved any. Each move lowers the sum of the squares
     * of the sizes, so this ends.
     */
    private boolean balance() {
        boolean moved = false;
        TreeSet<Share> donors = new TreeSet<>(bySize);
        for (Share donor = donors.pollLast(); donor != null; donor = donors.pollLast()) {
            moved |= giveOne(donor, donors);
        }
        return moved;
    }

    private boolean giveOne(Share donor, TreeSet<Share> donors) {
        for (Share receiver : bySize) {
            if (receiver.size + 1 >= donor.size) {
                break;
            }
            Uuid topicId = donor.topicFor(receiver);
            if (topicId != null) {
                List<Share> both = List.of(donor, receiver);
                both.forEach(bySize::remove);
                donors.remove(receiver);
                receiver.add(donor.take(topicId));
                bySize.addAll(both);
                donors.addAll(both);
                return true;
            }
        }
        return false;
    }
}
