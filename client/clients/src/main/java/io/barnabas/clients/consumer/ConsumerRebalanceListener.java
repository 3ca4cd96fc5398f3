package io.barnabas.clients.consumer;

import io.barnabas.common.TopicPartition;
import java.util.Collection;

/**
 * Notified when a group assigns partitions to a consumer or revokes them. The methods are called inside {@link
 * Consumer#poll}, {@link Consumer#unsubscribe} and {@link Consumer#close}, on the calling thread. They may call the
 * consumer.
 *
 * <p>With an eager assignor, every rebalance revokes all partitions and then assigns the new ones. With a cooperative
 * one (KIP-429), the collections contain only the changes. An exception from a method is thrown by the call that it ran
 * in.
 */
public interface ConsumerRebalanceListener {
    /** The group is about to revoke these partitions. This is the last chance to commit their offsets. */
    void onPartitionsRevoked(Collection<TopicPartition> partitions);

    /** The group has assigned these partitions. Called after every rebalance, even if the collection is empty. */
    void onPartitionsAssigned(Collection<TopicPartition> partitions);

    /** The group has removed this member, so other members may own these partitions. A commit for them would fail. */
    default void onPartitionsLost(Collection<TopicPartition> partitions) {
        onPartitionsRevoked(partitions);
    }
}
