package io.barnabas.feature.group.rules.common;

import io.barnabas.feature.group.rules.offsets.OffsetRetention.Basis;
import org.jspecify.annotations.Nullable;

/**
 * A group as its offsets, its deletion and ListGroups see it. The protocol between the members and the coordinator is
 * internal to the implementation.
 */
public interface Group {
    String id();

    /** The protocol between members and coordinator as ListGroups shows it, such as {@code classic}. */
    String type();

    /** The protocol type of the members, such as {@code consumer}. Null if the group never had a member. */
    @Nullable
    String protocolType();

    /** The name of the state in Kafka's protocol and tools. */
    String stateName();

    /** The generation, which increases with every rebalance. */
    int generation();

    /** Whether the group was deleted or has moved to another coordinator. */
    boolean isDead();

    /** Whether the group has no members. */
    boolean isEmpty();

    /** Whether the group has members or has given out ids to clients that are about to join. */
    boolean isInUse();

    /** Whether the members are Kafka's consumers, whose subscriptions the coordinator can read. */
    boolean isConsumerGroup();

    /** Whether the group can have committed offsets, and ends when they have expired. A share group does not. */
    default boolean hasOffsets() {
        return true;
    }

    /** Whether a member is subscribed to the topic, or may be. */
    boolean mayBeSubscribedTo(String topic);

    /** The start of the retention time of the group's offsets. */
    Basis retentionBasis();
}
