package io.barnabas.coordination.store;

import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.diagnosis.LeaderlessPartition;
import io.barnabas.metadata.EligibleReplicas;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Reads the facts by which the controller elects a leader, to show them to an operator. It writes nothing. */
public final class StoredElections {
    private StoredElections() {}

    /**
     * Reads the eligible replicas of a partition, and which of its brokers run Barnabas. Empty if the store has no state of the partition,
     * or one of another leader epoch.
     */
    public static CompletableFuture<Optional<LeaderlessPartition.Stored>> read(
            MetadataStore store, LeaderlessPartition partition) {
        List<String> paths = new ArrayList<>(
                List.of(TopicPartitionZNode.statePath(partition.name()), EligibleReplicasZNode.path(partition.name())));
        partition.brokers().forEach(id -> paths.addAll(List.of(BrokerIdZNode.path(id), BrokerProfileZNode.path(id))));
        return store.getAll(paths).thenApply(nodes -> decode(partition, nodes.iterator()));
    }

    private static Optional<LeaderlessPartition.Stored> decode(
            LeaderlessPartition partition, Iterator<Optional<Node>> nodes) {
        Node state = nodes.next().orElse(null);
        if (state == null
                || TopicPartitionZNode.decode(partition.name(), state.data(), 0)
                                .leaderAndIsr()
                                .leaderEpoch()
                        != partition.leaderEpoch()) {
            return Optional.empty();
        }
        EligibleReplicas eligible = nodes.next()
                .filter(node -> node.stat().mzxid() == state.stat().mzxid())
                .map(node -> EligibleReplicasZNode.decode(partition.name(), node.data()))
                .orElse(null);
        Set<Integer> ours = new HashSet<>();
        for (int id : partition.brokers()) {
            long brokerEpoch = nodes.next().map(node -> node.stat().czxid()).orElse(0L);
            if (nodes.next()
                    .filter(profile -> profile.stat().mzxid() >= brokerEpoch)
                    .isPresent()) {
                ours.add(id);
            }
        }
        return Optional.of(new LeaderlessPartition.Stored(eligible, ours));
    }
}
