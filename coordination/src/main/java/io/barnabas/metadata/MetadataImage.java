package io.barnabas.metadata;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The cluster at one moment: live brokers, topics by name and by id, and their partitions. It is immutable, and shares its
 * unchanged parts with the image from which a {@link MetadataDelta} has made it.
 *
 * <p>The controller and its standbys build theirs from ZooKeeper, and brokers from the controller's requests.
 */
public final class MetadataImage {
    /** A cluster of which nothing is known. */
    public static final MetadataImage EMPTY =
            new MetadataImage(-1, Map.of(), PersistentMap.empty(), PersistentMap.empty(), 0);

    final int controllerId;
    final Map<Integer, BrokerRegistration> brokers;
    final PersistentMap<String, TopicImage> topics;
    final PersistentMap<Uuid, String> namesById;
    private final long topicsVersion;

    MetadataImage(
            int controllerId,
            Map<Integer, BrokerRegistration> brokers,
            PersistentMap<String, TopicImage> topics,
            PersistentMap<Uuid, String> namesById,
            long topicsVersion) {
        this.topicsVersion = topicsVersion;
        this.controllerId = controllerId;
        this.brokers = brokers;
        this.topics = topics;
        this.namesById = namesById;
    }

    /** The controller's broker id, -1 when there is none alive. */
    public int controllerId() {
        return brokers.containsKey(controllerId) ? controllerId : -1;
    }

    /** Live brokers in the order of their ids. Only the controller knows their epochs. */
    public Map<Integer, BrokerRegistration> brokers() {
        return brokers;
    }

    public @Nullable TopicImage topic(String name) {
        return topics.get(name);
    }

    public @Nullable PartitionImage partition(String topic, int partition) {
        TopicImage image = topics.get(topic);
        return image == null ? null : image.partition(partition);
    }

    public @Nullable PartitionImage partition(TopicPartition partition) {
        return partition(partition.topic(), partition.partition());
    }

    /** Whether a log with this topic id belongs to an existing partition. If the log or the topic has no id, the name decides. */
    public boolean hasPartition(TopicPartition partition, Optional<Uuid> topicId) {
        Uuid current = topicId(partition.topic());
        return partition(partition) != null
                && (current.equals(Uuid.ZERO_UUID) || topicId.orElse(current).equals(current));
    }

    public @Nullable String topicName(Uuid topicId) {
        return namesById.get(topicId);
    }

    /** The id of the topic, {@link Uuid#ZERO_UUID} when there is no such topic or it has none. */
    public Uuid topicId(String name) {
        TopicImage image = topics.get(name);
        return image == null ? Uuid.ZERO_UUID : image.topicId();
    }

    /** A number that rises when a topic is created or deleted, or gets another id or partition count. It means nothing to other brokers. */
    public long topicsVersion() {
        return topicsVersion;
    }

    public int topicCount() {
        return topics.size();
    }

    /** Visits the topics in no order. */
    public void forEachTopic(Consumer<TopicImage> action) {
        topics.forEach((name, topic) -> action.accept(topic));
    }

    /** Whether a broker that is alive leads the partition. */
    public boolean hasLeader(String topic, int partition) {
        PartitionImage state = partition(topic, partition);
        return state != null && brokers.containsKey(state.leader());
    }

    /** Names of all topics, in no order. */
    public List<String> topicNames() {
        List<String> names = new ArrayList<>(topics.size());
        topics.forEach((name, topic) -> names.add(name));
        return names;
    }
}
