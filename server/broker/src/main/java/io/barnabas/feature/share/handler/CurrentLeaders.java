package io.barnabas.feature.share.handler;

import io.barnabas.common.Node;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Collects the leaders for one response, so that the client finds them without a Metadata request (KIP-951). */
final class CurrentLeaders {
    /** A broker id and a leader epoch. */
    record Hint(int leaderId, int leaderEpoch) {}

    private static final Hint NOT_NEEDED = new Hint(0, 0);
    private static final Hint UNKNOWN = new Hint(-1, -1);

    private final MetadataImage image;
    private final String listenerName;
    private final Map<Integer, Node> nodes = new TreeMap<>();

    CurrentLeaders(MetadataImage image, String listenerName) {
        this.image = image;
        this.listenerName = listenerName;
    }

    Hint of(PartitionResult result) {
        if (!result.isLedElsewhere()) {
            return NOT_NEEDED;
        }
        PartitionImage partition = image.partition(result.topic, result.id.index());
        BrokerRegistration leader = partition == null ? null : image.brokers().get(partition.leader());
        Node node = leader == null ? null : leader.node(listenerName);
        if (node == null) {
            return UNKNOWN;
        }
        nodes.put(leader.id(), node);
        return new Hint(leader.id(), partition.leaderEpoch());
    }

    /** The addresses of the leaders that {@link #of} has returned. */
    <T> List<T> endpoints(Function<Node, T> struct) {
        return nodes.values().stream().map(struct).toList();
    }
}
