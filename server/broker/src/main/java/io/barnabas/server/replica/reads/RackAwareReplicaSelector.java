package io.barnabas.server.replica.reads;

import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Replica;

/**
 * Selects a replica of the ISR in the consumer's rack that has the requested offset (KIP-392): the one with the highest end offset, and
 * among equals the one that caught up last. If the leader is in that rack or no replica is, the leader serves the consumer.
 */
public final class RackAwareReplicaSelector {
    /** The value of replica.selector.class that enables this selector. */
    public static final String CLASS_NAME = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    /** The result if the leader serves the consumer. */
    static final int NONE = -1;

    private RackAwareReplicaSelector() {}

    /**
     * Selects the other replica that should serve the consumer.
     *
     * @param fetchOffset where the consumer reads
     * @return a broker id, or {@link #NONE}
     */
    static int select(Leader leader, MetadataImage image, ClientMetadata client, long fetchOffset) {
        if (client.rackId().isEmpty() || isThere(leader.leaderId(), image, client)) {
            return NONE;
        }
        Replica best = null;
        for (Replica follower : leader.followers()) {
            Replica.Progress progress = follower.progress();
            if (leader.isInSync(follower.brokerId())
                    && progress.logStartOffset() <= fetchOffset
                    && progress.logEndOffset() >= fetchOffset
                    && isThere(follower.brokerId(), image, client)
                    && (best == null || isBetter(follower, best))) {
                best = follower;
            }
        }
        return best == null ? NONE : best.brokerId();
    }

    private static boolean isThere(int brokerId, MetadataImage image, ClientMetadata client) {
        BrokerRegistration broker = image.brokers().get(brokerId);
        return broker != null
                && broker.node(client.listenerName()) != null
                && client.rackId().equals(broker.rack().orElse(null));
    }

    private static boolean isBetter(Replica one, Replica other) {
        Replica.Progress first = one.progress();
        Replica.Progress second = other.progress();
        if (first.logEndOffset() != second.logEndOffset()) {
            return first.logEndOffset() > second.logEndOffset();
        }
        if (first.lastCaughtUpTimeMs() != second.lastCaughtUpTimeMs()) {
            return first.lastCaughtUpTimeMs() > second.lastCaughtUpTimeMs();
        }
        return one.brokerId() > other.brokerId();
    }
}
