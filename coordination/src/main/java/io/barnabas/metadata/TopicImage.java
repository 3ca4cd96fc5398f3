package io.barnabas.metadata;

import io.barnabas.common.Uuid;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A topic in a {@link MetadataImage}. Immutable. */
public final class TopicImage {
    private final String name;
    private final Uuid topicId;
    /** The partitions by number, with null for gaps. A broker can learn of a partition before those with lower numbers. */
    private final @Nullable PartitionImage[] byIndex;

    private final List<PartitionImage> partitions;

    TopicImage(String name, Uuid topicId, @Nullable PartitionImage[] byIndex) {
        this.name = name;
        this.topicId = topicId;
        this.byIndex = byIndex;
        List<PartitionImage> all = Arrays.asList(byIndex);
        this.partitions =
                all.contains(null) ? all.stream().filter(Objects::nonNull).toList() : Collections.unmodifiableList(all);
    }

    public String name() {
        return name;
    }

    /** The topic id (KIP-516), or {@link Uuid#ZERO_UUID}: below protocol 2.8, topics have none. */
    public Uuid topicId() {
        return topicId;
    }

    public @Nullable PartitionImage partition(int index) {
        return index >= 0 && index < byIndex.length ? byIndex[index] : null;
    }

    /** The known partitions, in the order of their numbers. There can be gaps. */
    public List<PartitionImage> partitions() {
        return partitions;
    }

    /** The number of known partitions. */
    public int partitionCount() {
        return partitions.size();
    }

    /** The highest number of a known partition plus 1. It exceeds {@link #partitionCount} if there are gaps. */
    public int indexLimit() {
        return byIndex.length;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TopicImage topic
                && name.equals(topic.name)
                && topicId.equals(topic.topicId)
                && partitions.equals(topic.partitions);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, topicId, partitions);
    }

    @Override
    public String toString() {
        return name + " " + topicId + " " + partitions;
    }
}
