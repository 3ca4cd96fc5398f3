package io.barnabas.metadata;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The changes that lead from one {@link MetadataImage} to the next. One thread collects them and calls {@link #apply}. After
 * that, any thread may ask what has changed. A value that equals the known one is no change.
 */
public final class MetadataDelta {
    private final MetadataImage base;
    private final Map<String, TopicDelta> changedTopics = new LinkedHashMap<>();
    private final Set<String> deletedTopics = new LinkedHashSet<>();
    private final Map<Uuid, List<TopicPartition>> deletions = new LinkedHashMap<>();
    private int controllerId;
    private Map<Integer, BrokerRegistration> brokers;

    /** The changes of one topic. */
    private static final class TopicDelta {
        /** The topic before the changes; null if it is new, or has been removed. */
        private final @Nullable TopicImage base;
        /** The new values by index. A partition that is being deleted is only left out of the next image. */
        private final Map<Integer, PartitionImage> partitions = new HashMap<>();

        private Uuid topicId;
        private boolean exists = true;

        TopicDelta(@Nullable TopicImage base) {
            this.base = base;
            this.topicId = base == null ? Uuid.ZERO_UUID : base.topicId();
        }

        @Nullable
        TopicImage apply(String name) {
            int limit = base == null ? 0 : base.indexLimit();
            for (int index : partitions.keySet()) {
                limit = Math.max(limit, index + 1);
            }
            @Nullable PartitionImage[] byIndex = new PartitionImage[limit];
            if (base != null) {
                base.partitions().forEach(partition -> byIndex[partition.partitionIndex()] = partition);
            }
            partitions.forEach((index, partition) -> byIndex[index] = isDeleted(partition) ? null : partition);
            int used = limit;
            while (used > 0 && byIndex[used - 1] == null) {
                used--;
            }
            boolean lastPartitionDeleted = used == 0 && limit > 0;
            return exists && !lastPartitionDeleted
                    ? new TopicImage(name, topicId, used == limit ? byIndex : Arrays.copyOf(byIndex, used))
                    : null;
        }
    }

    public MetadataDelta(MetadataImage base) {
        this.base = base;
        this.controllerId = base.controllerId;
        this.brokers = base.brokers;
    }

    private static boolean isDeleted(PartitionImage partition) {
        return partition.leader() == LeaderAndIsr.LEADER_DURING_DELETE;
    }

    public void setController(int brokerId) {
        controllerId = brokerId;
    }

    /** Replaces all live brokers. */
    public void setBrokers(Collection<BrokerRegistration> live) {
        Map<Integer, BrokerRegistration> byId = new LinkedHashMap<>();
        live.stream()
                .sorted((one, other) -> Integer.compare(one.id(), other.id()))
                .forEach(broker -> byId.put(broker.id(), broker));
        brokers = byId.equals(base.brokers) ? base.brokers : Collections.unmodifiableMap(byId);
    }

    /** Sets the id of a topic, and adds the topic if it is unknown. */
    public void setTopicId(String topic, Uuid topicId) {
        TopicImage known = base.topic(topic);
        if (known == null
                || changedTopics.containsKey(topic)
                || !known.topicId().equals(topicId)) {
            change(topic).topicId = topicId;
        }
    }

    /** Adds or replaces a partition. With the leader {@link LeaderAndIsr#LEADER_DURING_DELETE} it is removed. */
    public void setPartition(String topic, PartitionImage partition) {
        if (isDeleted(partition)) {
            deletedTopics.add(topic);
        }
        if (!partition.equals(partition(topic, partition.partitionIndex()))) {
            change(topic).partitions.put(partition.partitionIndex(), partition);
        }
    }

    /** Sets the id and the replicas of a topic, as its znode has them. Known partitions keep their registrations. */
    public void setTopic(TopicAssignment topic) {
        setTopicId(topic.topic(), topic.topicId().orElse(Uuid.ZERO_UUID));
        topic.partitions().forEach((index, assignment) -> setAssignment(topic.topic(), index, assignment));
    }

    /** Sets the replicas of a partition, and adds the partition if it is unknown. */
    public void setAssignment(String topic, int index, ReplicaAssignment assignment) {
        PartitionImage known = partition(topic, index);
        setPartition(topic, known == null ? new PartitionImage(index, assignment) : known.withAssignment(assignment));
    }

    /**
     * Sets the leader and the in-sync replicas of a partition. Does nothing if it has no assignment.
     *
     * @param zxid see {@link PartitionImage#zxid}
     */
    public void setRegistration(TopicPartition partition, @Nullable PartitionRegistration registration, long zxid) {
        PartitionImage known = partition(partition.topic(), partition.partition());
        if (known != null) {
            setPartition(partition.topic(), known.withRegistration(registration, zxid));
        }
    }

    /** Removes a topic with all its partitions. It may be added again afterwards. */
    public void removeTopic(String topic) {
        TopicDelta removal = new TopicDelta(null);
        removal.exists = false;
        changedTopics.put(topic, removal);
        deletedTopics.add(topic);
    }

    private TopicDelta change(String topic) {
        TopicDelta delta = changedTopics.computeIfAbsent(topic, name -> new TopicDelta(base.topic(name)));
        delta.exists = true;
        return delta;
    }

    private @Nullable PartitionImage partition(String topic, int index) {
        TopicDelta delta = changedTopics.get(topic);
        if (delta == null) {
            return base.partition(topic, index);
        }
        PartitionImage changed = delta.partitions.get(index);
        return changed != null || delta.base == null ? changed : delta.base.partition(index);
    }

    /** Returns the next image. The cost is proportional to the sizes of the changed topics. */
    public MetadataImage apply() {
        PersistentMap.Builder<String, TopicImage> topics = base.topics.toBuilder();
        PersistentMap.Builder<Uuid, String> names = base.namesById.toBuilder();
        long version = base.topicsVersion();
        for (Map.Entry<String, TopicDelta> changed : changedTopics.entrySet()) {
            String name = changed.getKey();
            TopicImage before = base.topic(name);
            TopicImage after = changed.getValue().apply(name);
            Uuid oldId = before == null ? Uuid.ZERO_UUID : before.topicId();
            Uuid newId = after == null ? Uuid.ZERO_UUID : after.topicId();
            if (!oldId.equals(newId)) {
                if (name.equals(names.get(oldId))) {
                    names.remove(oldId);
                }
                if (!newId.equals(Uuid.ZERO_UUID)) {
                    names.put(newId, name);
                }
            }
            if (after == null) {
                topics.remove(name);
            } else {
                topics.put(name, after);
            }
            if (before == null || after == null || !oldId.equals(newId) || before.indexLimit() != after.indexLimit()) {
                version++;
            }
        }
        return new MetadataImage(controllerId, brokers, topics.build(), names.build(), version);
    }

    /** Whether the controller has changed, a broker has come or gone, or one has other listeners. */
    public boolean hasBrokerChanges() {
        return brokers != base.brokers || controllerId != base.controllerId;
    }

    /** The topics that were removed, or of which a partition was. The previous image need not have known them. */
    public Set<String> deletedTopics() {
        return Collections.unmodifiableSet(deletedTopics);
    }

    /** Notes that the controller is deleting a partition with its topic. */
    void addDeletion(Uuid topicId, TopicPartition partition) {
        deletions.computeIfAbsent(topicId, id -> new ArrayList<>()).add(partition);
    }

    /** The partitions that the controller is deleting, by topic id. Unlike {@link #deletedTopics}, it has no topic that is merely missing. */
    public Map<Uuid, List<TopicPartition>> deletions() {
        return Collections.unmodifiableMap(deletions);
    }

    /** Visits the new values of all partitions that were set, with the name of their topic. */
    public void forEachChangedPartition(BiConsumer<String, PartitionImage> action) {
        changedTopics.forEach((name, delta) -> delta.partitions.values().forEach(value -> action.accept(name, value)));
    }
}
