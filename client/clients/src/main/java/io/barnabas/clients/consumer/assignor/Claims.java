package io.barnabas.clients.consumer.assignor;

import io.barnabas.common.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The current owner of each partition, according to the members. If two members claim the same partition, the newer
 * generation wins. Two claims of the same generation cancel each other.
 *
 * <p>This class uses hash maps filled one entry at a time, because Kafka's order depends on them. Leaders of either
 * kind must compute the same assignment.
 */
final class Claims {
    /**
     * The partitions and the generation that one member reports. Without a report, the generation is -1 and {@code
     * known} is false.
     */
    record MemberData(List<TopicPartition> partitions, int generation, boolean known) {
        static final MemberData NONE = new MemberData(List.of(), Subscription.NO_GENERATION, false);
    }

    private final Map<String, Subscription> subscriptions;
    private final Map<String, MemberData> memberData;
    private final Map<String, List<TopicPartition>> owned = new HashMap<>();
    private final Set<TopicPartition> disputed = new HashSet<>();
    private final Map<TopicPartition, String> owners = new HashMap<>();
    private int newestGeneration = Subscription.NO_GENERATION;

    private Claims(Map<String, Subscription> subscriptions, Map<String, MemberData> memberData) {
        this.subscriptions = subscriptions;
        this.memberData = memberData;
    }

    /**
     * Settles the claims to partitions that exist.
     *
     * @param memberData the data of each member, in the order in which the members are processed
     */
    static Claims of(
            Map<String, Integer> partitionsPerTopic,
            Map<String, Subscription> subscriptions,
            Map<String, MemberData> memberData) {
        Claims claims = new Claims(subscriptions, memberData);
        memberData.forEach((member, reported) -> claims.hear(member, reported, partitionsPerTopic));
        return claims;
    }

    private void hear(String member, MemberData reported, Map<String, Integer> partitionsPerTopic) {
        newestGeneration = Math.max(newestGeneration, reported.generation());
        owned.put(member, new ArrayList<>());
        for (TopicPartition partition : reported.partitions()) {
            if (partition.partition() < partitionsPerTopic.getOrDefault(partition.topic(), 0)) {
                hear(member, reported.generation(), partition);
            }
        }
    }

    private void hear(String member, int generation, TopicPartition partition) {
        String other = owners.get(partition);
        int otherGeneration =
                other == null ? Integer.MIN_VALUE : subscriptions.get(other).generationId();
        if (generation < otherGeneration) {
            return;
        }
        if (other != null) {
            owned.get(other).remove(partition);
        }
        if (generation == otherGeneration) {
            disputed.add(partition);
        } else {
            owned.get(member).add(partition);
        }
        owners.put(partition, member);
    }

    /** The owned partitions, with an entry for each member. The caller may change the lists. */
    Map<String, List<TopicPartition>> owned() {
        return owned;
    }

    /** Partitions that two members claimed in one generation. */
    Set<TopicPartition> disputed() {
        return disputed;
    }

    /** The previous owner of each partition: the member with the newest claim among the outdated generations. */
    Map<TopicPartition, String> previousOwners() {
        Map<TopicPartition, String> previous = new HashMap<>();
        Map<TopicPartition, Integer> generations = new HashMap<>();
        memberData.forEach((member, reported) -> {
            boolean old = reported.known()
                    ? reported.generation() < newestGeneration
                    : newestGeneration > Subscription.NO_GENERATION;
            if (old) {
                for (TopicPartition partition : reported.partitions()) {
                    Integer before = generations.get(partition);
                    if (before == null || reported.generation() > before) {
                        generations.put(partition, reported.generation());
                        previous.put(partition, member);
                    }
                }
            }
        });
        return previous;
    }
}
