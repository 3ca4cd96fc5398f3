package io.barnabas.coordination.broker;

import io.barnabas.balancer.BalancerState;
import io.barnabas.common.TopicPartition;
import io.barnabas.controller.Election;
import io.barnabas.coordination.BalancerStore;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.Futures;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Stat;
import io.barnabas.coordination.store.MetadataStore.Watch;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One transaction creates the leader's node and raises the version of the state. Every later write checks that version. */
final class StoreBalancerStore implements BalancerStore {
    private final MetadataStore store;
    private final StoreConfigStore configs;
    private final int brokerId;
    private final Watch watch;

    /** @param onChange see {@link ClusterCoordination#balancerStore} */
    StoreBalancerStore(MetadataStore store, StoreConfigStore configs, int brokerId, Runnable onChange) {
        this.store = store;
        this.configs = configs;
        this.brokerId = brokerId;
        this.watch = path -> onChange.run();
    }

    @Override
    public CompletableFuture<Election> elect(@Nullable Term current) {
        // The state is read first. So its version fails the claim if anybody is elected after the leader was read.
        CompletableFuture<Optional<Node>> state = Futures.optional(store.get(BalancerZNode.STATE));
        CompletableFuture<Optional<Stat>> watched = store.exists(BalancerZNode.LEADER, watch);
        CompletableFuture<Optional<Node>> leader = Futures.optional(store.get(BalancerZNode.LEADER));
        return Futures.all(List.of(state, watched, leader)).thenCompose(nothing -> leader.join()
                .map(node -> challenge(node, state.join(), current))
                .orElseGet(() -> claim(List.of(), state.join())));
    }

    private CompletableFuture<Election> challenge(Node leader, Optional<Node> state, @Nullable Term current) {
        int holder = BalancerZNode.decodeLeader(leader.data());
        long session = leader.stat().ephemeralOwner();
        List<Write> removal =
                List.of(Write.delete(BalancerZNode.LEADER, leader.stat().version()));
        if (session == store.sessionId()) {
            return current instanceof StoreTerm term && term.holds(state)
                    ? CompletableFuture.completedFuture(new Election(brokerId, term))
                    : claim(removal, state);
        }
        return store.exists(BrokerIdZNode.path(holder), null)
                .thenCompose(registration -> registration
                                .filter(stat -> stat.ephemeralOwner() == session)
                                .isPresent()
                        ? CompletableFuture.completedFuture(new Election(holder, null))
                        : claim(removal, state));
    }

    private CompletableFuture<Election> claim(List<Write> removal, Optional<Node> stored) {
        BalancerState state =
                stored.map(node -> BalancerZNode.decode(node.data())).orElse(BalancerState.INITIAL);
        int version = stored.map(node -> node.stat().version()).orElse(-1);
        byte[] data = BalancerZNode.encode(state);
        List<Write> writes = new ArrayList<>(removal);
        // Any version: it only has to exist.
        writes.add(Write.check(BrokerIdZNode.path(brokerId), MetadataStore.ANY_VERSION));
        writes.add(Write.createEphemeral(BalancerZNode.LEADER, BalancerZNode.encodeLeader(brokerId)));
        writes.add(
                stored.isEmpty()
                        ? Write.create(BalancerZNode.STATE, data)
                        : Write.setData(BalancerZNode.STATE, data, version));
        return Futures.createMissing(store, stored.isEmpty() ? BalancerZNode.FOLDERS : List.of())
                .thenCompose(nothing -> store.multi(writes))
                .thenApply(results -> new Election(brokerId, new StoreTerm(state, version + 1)));
    }

    private final class StoreTerm implements Term {
        private volatile BalancerState state;
        private volatile int version;

        StoreTerm(BalancerState state, int version) {
            this.state = state;
            this.version = version;
        }

        boolean holds(Optional<Node> stored) {
            return stored.filter(node -> node.stat().version() == version).isPresent();
        }

        @Override
        public BalancerState state() {
            return state;
        }

        @Override
        public CompletableFuture<Void> store(BalancerState next) {
            if (next.equals(state)) {
                return CompletableFuture.completedFuture(null);
            }
            return store.multi(List.of(Write.setData(BalancerZNode.STATE, BalancerZNode.encode(next), version)))
                    .thenAccept(results -> {
                        version = results.get(0).stat().orElseThrow().version();
                        state = next;
                    });
        }

        @Override
        public CompletableFuture<Map<TopicPartition, PartitionImage>> read(Set<TopicPartition> wanted) {
            List<TopicPartition> partitions = List.copyOf(wanted);
            List<String> topics =
                    partitions.stream().map(TopicPartition::topic).distinct().toList();
            // One by one, because the node of a topic can be large.
            CompletableFuture<List<Optional<Node>>> topicNodes = Futures.values(topics.stream()
                    .map(topic -> Futures.optional(store.get(TopicZNode.path(topic))))
                    .toList());
            CompletableFuture<List<Optional<Node>>> states = store.getAll(
                    partitions.stream().map(TopicPartitionZNode::statePath).toList());
            CompletableFuture<Optional<Stat>> fence = store.exists(BalancerZNode.STATE, null);
            return Futures.all(List.of(topicNodes, states, fence)).thenApply(nothing -> {
                if (fence.join().filter(stat -> stat.version() == version).isEmpty()) {
                    throw new CoordinationException("Another broker runs the balancer now");
                }
                Map<String, TopicAssignment> assignments = new HashMap<>();
                for (int i = 0; i < topics.size(); i++) {
                    String topic = topics.get(i);
                    topicNodes
                            .join()
                            .get(i)
                            .ifPresent(node -> assignments.put(topic, TopicZNode.decode(topic, node.data())));
                }
                return images(partitions, assignments, states.join());
            });
        }

        @Override
        public CompletableFuture<?> alterConfig(ConfigEntity entity, UnaryOperator<Map<String, String>> change) {
            List<Write> checks = new ArrayList<>(List.of(Write.check(BalancerZNode.STATE, version)));
            if (entity.type().equals(ConfigEntity.TOPICS)) {
                // Settings that outlive a deleted topic would apply to the next one of that name.
                checks.add(Write.check(TopicZNode.path(entity.name()), MetadataStore.ANY_VERSION));
            }
            return configs.alter(entity, change, checks);
        }
    }

    private static Map<TopicPartition, PartitionImage> images(
            List<TopicPartition> partitions, Map<String, TopicAssignment> topics, List<Optional<Node>> states) {
        Map<TopicPartition, PartitionImage> images = new HashMap<>();
        for (int i = 0; i < partitions.size(); i++) {
            TopicPartition name = partitions.get(i);
            TopicAssignment topic = topics.get(name.topic());
            ReplicaAssignment assignment =
                    topic == null ? null : topic.partitions().get(name.partition());
            Node state = states.get(i).orElse(null);
            if (assignment != null && state != null) {
                PartitionRegistration registration = TopicPartitionZNode.decode(
                        name, state.data(), state.stat().version());
                images.put(
                        name,
                        new PartitionImage(name.partition(), assignment)
                                .withRegistration(registration, state.stat().mzxid()));
            }
        }
        return images;
    }
}
