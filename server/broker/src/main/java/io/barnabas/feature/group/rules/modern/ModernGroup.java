package io.barnabas.feature.group.rules.modern;

import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.common.Group;
import io.barnabas.feature.group.rules.common.GroupHeap;
import io.barnabas.feature.group.rules.offsets.OffsetRetention.Basis;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A consumer group of KIP-848 or a share group, as its records describe it. Only {@link ModernRecords#replay} changes it. */
public final class ModernGroup implements Group {
    /** The epoch of a new group, as in Apache Kafka 4.4. Epoch 0 would mean "joining" in a heartbeat. */
    public static final int FIRST_EPOCH = 1;

    // Estimates of the heap, with the indexes. That of a share partition includes its entry at a share coordinator.
    private static final long MEMBER_BYTES = 1_000;
    private static final long NAME_BYTES = 120;
    private static final long PARTITION_BYTES = 150;
    private static final long SHARE_PARTITION_BYTES = 500;

    private final String id;
    private final GroupType type;
    private final Map<String, Member> members = new HashMap<>();
    private final Map<String, Member> byInstanceId = new HashMap<>();
    private final Map<PartitionId, Member> owners = new HashMap<>();
    /** The number of members that name each topic, and each regular expression. */
    private final Map<String, Integer> topicSubscribers = new HashMap<>();

    private final Map<String, Integer> regexSubscribers = new HashMap<>();
    private int classicMembers;

    /** The topics that each regular expression has matched. The sets do not change. */
    final Map<String, Set<String>> regexTopics = new HashMap<>();

    StateTopics stateTopics = StateTopics.NONE;
    int epoch = FIRST_EPOCH;
    /** The hash of the subscribed topics when the target was computed. */
    long metadataHash;

    int targetEpoch = FIRST_EPOCH;
    /** The time of the last target in ms since the epoch; 0 if there has been none. */
    long targetTimestampMs;

    /** The estimated heap of the whole group. */
    final GroupHeap heap = new GroupHeap();

    /** Not persisted: the {@code topicsVersion} of the image with which the hash was last compared. */
    long checkedTopicsVersion = -1;
    /** Not persisted: the member whose target was too large to be written, and the epoch of that target. */
    @Nullable
    Oversized oversized;

    record Oversized(String memberId, int epoch) {}

    /** Not persisted: the last search for the topics of each regular expression that has subscribers. */
    private final Map<String, RegexSearch> regexSearches = new HashMap<>();

    /**
     * A search for the topics of a regular expression.
     *
     * @param topicsVersion the version of the image that was searched; -1 until the search has ended
     */
    public record RegexSearch(long startedMs, long topicsVersion) {}

    /** An empty group that has no records yet. */
    public ModernGroup(String id, GroupType type) {
        this.id = id;
        this.type = type;
    }

    @Override
    public String id() {
        return id;
    }

    public GroupType groupType() {
        return type;
    }

    public int epoch() {
        return epoch;
    }

    public int targetEpoch() {
        return targetEpoch;
    }

    /** The partitions for which a share group has state. */
    public StateTopics stateTopics() {
        return stateTopics;
    }

    /** Whether the target assignment is out of date. */
    public boolean isAssigning() {
        return epoch > targetEpoch;
    }

    public Collection<Member> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    public @Nullable Member member(String memberId) {
        return members.get(memberId);
    }

    public @Nullable Member staticMember(String instanceId) {
        return byInstanceId.get(instanceId);
    }

    /** The member of a consumer group that has the partition, or has not given it up yet. */
    public @Nullable Member owner(PartitionId partition) {
        return owners.get(partition);
    }

    /** Whether there are members, and all speak the classic protocol. */
    public boolean hasOnlyClassicMembers() {
        return classicMembers > 0 && classicMembers == members.size();
    }

    /** The topics that a regular expression has matched; null until it has been resolved. */
    public @Nullable Set<String> topicsOf(String regex) {
        return regexTopics.get(regex);
    }

    public boolean hasSubscribers(String regex) {
        return regexSubscribers.containsKey(regex);
    }

    public Map<String, RegexSearch> regexSearches() {
        return regexSearches;
    }

    /** The names that members subscribe to, directly or by a regular expression. The topics need not exist. */
    public Set<String> subscribedTopics() {
        Set<String> topics = new HashSet<>(topicSubscribers.keySet());
        regexSubscribers.keySet().forEach(regex -> topics.addAll(regexTopics.getOrDefault(regex, Set.of())));
        return topics;
    }

    /** The estimated heap of everything that a record with this {@link RecordKey#name} can change. */
    long bytesOf(String name) {
        long sum = SHARE_PARTITION_BYTES
                * (stateTopics.initializing().size() + stateTopics.initialized().size());
        Set<String> matched = regexTopics.get(name);
        sum += matched == null ? 0 : name.length() + bytesOf(matched);
        Member member = members.get(name);
        if (member != null) {
            Progress progress = member.progress;
            // The ids are also in the names of the member's timers.
            sum += MEMBER_BYTES + 3L * (id.length() + name.length()) + member.subscriptionBytes;
            sum += PARTITION_BYTES
                    * (member.target.size()
                            + progress.assigned().size()
                            + progress.revoking().size());
        }
        return sum;
    }

    /**
     * An upper bound of the heap that a subscription adds, with the partitions that the group gets through it.
     *
     * @param before the member so far; null for a new one
     */
    long growthOf(String memberId, @Nullable Member before, Subscription next, MetadataImage image) {
        boolean mayMatchAny = !next.regex().isEmpty() && !hasSubscribers(next.regex());
        Set<String> subscribed = subscribedTopics();
        long partitionBytes = 0;
        for (String name : mayMatchAny ? image.topicNames() : next.topics()) {
            TopicImage topic = subscribed.contains(name) ? null : image.topic(name);
            for (int index = 0; topic != null && index < topic.partitionCount(); index++) {
                boolean needsState = !isConsumerGroup()
                        && !stateTopics.initialized().contains(new PartitionId(topic.topicId(), index));
                // A partition is in a member's target and in its assignment.
                partitionBytes += 2 * PARTITION_BYTES + (needsState ? SHARE_PARTITION_BYTES : 0);
            }
        }
        long memberBytes =
                before == null ? MEMBER_BYTES + 3L * (id.length() + memberId.length()) : -before.subscriptionBytes;
        return memberBytes + next.textBytes() + bytesOf(next.topics()) + partitionBytes;
    }

    private static long bytesOf(Collection<String> names) {
        return names.stream().mapToLong(name -> NAME_BYTES + name.length()).sum();
    }

    /** The estimated heap of a group without members and partitions. */
    long emptyBytes() {
        return MEMBER_BYTES + id.length();
    }

    /** Returns a member, and adds it if necessary. After compaction, any of a member's records can be its first. */
    Member getOrAdd(String memberId) {
        return members.computeIfAbsent(memberId, Member::new);
    }

    void setSubscription(Member member, Subscription next) {
        // First the new one, so that an expression which both have does not lose its last subscriber in between.
        count(next, 1);
        count(member.subscription, -1);
        if (member.subscription.instanceId() != null) {
            byInstanceId.remove(member.subscription.instanceId(), member);
        }
        if (next.instanceId() != null) {
            byInstanceId.put(next.instanceId(), member);
        }
        member.subscription = next;
        member.subscriptionBytes = next.textBytes() + bytesOf(next.topics());
    }

    private void count(Subscription subscription, int change) {
        subscription.topics().forEach(topic -> add(topicSubscribers, topic, change));
        if (!subscription.regex().isEmpty() && !add(regexSubscribers, subscription.regex(), change)) {
            regexSearches.remove(subscription.regex());
        }
        classicMembers += subscription.classic() == null ? 0 : change;
    }

    /** Changes the count of a name, and returns whether it is still counted. */
    private static boolean add(Map<String, Integer> counts, String name, int change) {
        return counts.merge(name, change, (count, more) -> count + more == 0 ? null : count + more) != null;
    }

    void setProgress(Member member, Progress next) {
        if (type == GroupType.CONSUMER) {
            Progress old = member.progress;
            if (!next.assigned().equals(old.assigned())) {
                release(member, old.assigned());
            }
            release(member, old.revoking());
            next.assigned().forEach((partition, since) -> owners.put(partition, member));
            next.revoking().forEach((partition, since) -> owners.put(partition, member));
        }
        member.progress = next;
    }

    private void release(Member member, Map<PartitionId, Integer> partitions) {
        // In a compacted log, the next owner's record can come before this one.
        partitions.forEach((partition, since) -> owners.remove(partition, member));
    }

    void remove(Member member) {
        setProgress(member, Progress.NONE);
        setSubscription(member, Subscription.NONE);
        members.remove(member.id());
    }

    @Override
    public String type() {
        return type.toString();
    }

    @Override
    public String protocolType() {
        return type.toString();
    }

    @Override
    public String stateName() {
        if (members.isEmpty()) {
            return "Empty";
        }
        if (type == GroupType.SHARE) {
            return "Stable";
        }
        if (isAssigning()) {
            return "Assigning";
        }
        boolean settled = members.values().stream()
                .allMatch(member -> member.epoch() == targetEpoch && member.progress.state() == Progress.State.STABLE);
        return settled ? "Stable" : "Reconciling";
    }

    @Override
    public int generation() {
        return epoch;
    }

    @Override
    public boolean isDead() {
        return false;
    }

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    @Override
    public boolean isInUse() {
        return !members.isEmpty();
    }

    @Override
    public boolean isConsumerGroup() {
        return type == GroupType.CONSUMER;
    }

    @Override
    public boolean hasOffsets() {
        return isConsumerGroup();
    }

    @Override
    public boolean mayBeSubscribedTo(String topic) {
        if (topicSubscribers.containsKey(topic)) {
            return true;
        }
        return regexSubscribers.keySet().stream()
                .map(regexTopics::get)
                .anyMatch(matched -> matched == null || matched.contains(topic));
    }

    /** The start of the retention time of the offsets. The last target of an empty group was written when its last member left. */
    @Override
    public Basis retentionBasis() {
        return isEmpty() && targetTimestampMs > 0
                ? Basis.emptySince(targetTimestampMs)
                : Basis.sinceCommitExcept(this::mayBeSubscribedTo);
    }
}
