package io.barnabas.clients.consumer.assignor;

import io.barnabas.common.TopicPartition;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Sticky assignment for members that keep reading during a rebalance (KIP-429). A partition that changes its owner
 * stays unassigned at first. The next rebalance assigns it, after the old owner has revoked it.
 */
public final class CooperativeStickyAssignor implements ConsumerPartitionAssignor {
    private int generation = Subscription.NO_GENERATION;

    @Override
    public String name() {
        return "cooperative-sticky";
    }

    @Override
    public boolean isCooperative() {
        return true;
    }

    @Override
    public void onAssignment(Collection<TopicPartition> partitions, int generationId) {
        generation = generationId;
    }

    /** Sends the generation as user data, for older leaders that do not read it from the subscription. */
    @Override
    public ByteBuffer subscriptionUserData() {
        return ByteBuffer.allocate(Integer.BYTES).putInt(generation).flip();
    }

    @Override
    public Map<String, List<TopicPartition>> assign(
            SortedMap<String, Integer> partitionsPerTopic, SortedMap<String, Subscription> subscriptions) {
        Map<TopicPartition, String> transferring = new HashMap<>();
        Map<String, List<TopicPartition>> shares = StickyAssignor.share(
                partitionsPerTopic, subscriptions, CooperativeStickyAssignor::reported, transferring);
        transferring.forEach((partition, member) -> shares.get(member).remove(partition));
        return shares;
    }

    private static Claims.MemberData reported(Subscription subscription) {
        List<TopicPartition> owned = subscription.ownedPartitions();
        if (subscription.generationId() >= 0) {
            return new Claims.MemberData(owned, subscription.generationId(), true);
        }
        ByteBuffer data = subscription.userData();
        if (data == null || data.remaining() < Integer.BYTES) {
            return new Claims.MemberData(owned, Subscription.NO_GENERATION, data != null && data.hasRemaining());
        }
        return new Claims.MemberData(owned, data.getInt(data.position()), true);
    }
}
