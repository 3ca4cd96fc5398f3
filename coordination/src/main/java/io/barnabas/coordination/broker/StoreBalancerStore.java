package io.barnabas.coordination.broker;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.Demotions;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.controller.Election;
import io.barnabas.coordination.BalancerStore;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Stat;
import io.barnabas.coordination.store.MetadataStore.Watch;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the balancer's election and state in the store. One transaction creates the leader's node and raises the version of the state.
 * Every later write checks that version.
 */
final class StoreBalancerStore implements BalancerStore {
    private final MetadataStore store;
    private final StoreConfigStore configs;
    private final int brokerId;
    private final Watch watch;

    /**
     * Creates the view of one broker.
     *
     * @param onChange see {@link ClusterCoordination#balancerStore}
     */
    StoreBalancerStore(MetadataStore store, StoreConfigStore configs, int brokerId, Runnable onChange) {
        this.store = store;
        this.configs = configs;
        this.brokerId = brokerId;
        this.watch = path -> onChange.run();
    }

    @Override
    public CompletableFuture<Election> elect(@Nullable Term current) {
        // The state is read first. So its version fails the claim if anybody is elected after the leader was read.
        CompletableFuture<Optional<Node>> state = StoreFutures.optional(store.get(BalancerZNode.STATE));
        CompletableFuture<Optional<Stat>> watched = store.exists(BalancerZNode.LEADER, watch);
        CompletableFuture<Optional<Node>> leader = StoreFutures.optional(store.get(BalancerZNode.LEADER));
        return Futures.all(List.of(state, watched, leader)).thenCompose(nothing -> leader.join()
                .map(node -> challenge(node, state.join(), current))
                .orElseGet(() -> claim(List.of(), state.join())));
    }

    private CompletableFuture<Election> challenge(Node leader, Optional<Node> state, @Nullable Term current) {
        // Foreign data names no registered broker, so it is replaced.
        int holder = Unreadable.skipUnlessNewer(() -> BalancerZNode.decodeLeader(leader.data()))
                .orElse(-1);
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

    /** Reads the demotions before the claim, so that a broker that cannot read them does not become the leader. */
    private CompletableFuture<Election> claim(List<Write> removal, Optional<Node> stored) {
        return StoreFutures.optional(store.get(BalancerZNode.DEMOTIONS))
                .thenCompose(demotions -> claim(removal, stored, demotions));
    }

    private CompletableFuture<Election> claim(List<Write> removal, Optional<Node> stored, Optional<Node> demotions) {
        Demotions demoted = demotions
                .flatMap(node -> Unreadable.skipUnlessNewer(() -> BalancerZNode.decodeDemotions(node.data())))
                .orElse(Demotions.NONE);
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
        return StoreFutures.createMissing(store, stored.isEmpty() ? BalancerZNode.FOLDERS : List.of())
                .thenCompose(nothing -> store.multi(writes))
                .thenApply(results -> new Election(
                        brokerId, new StoreTerm(state.withDemotions(demoted), version + 1, demotions.isPresent())));
    }

    private final class StoreTerm implements Term {
        private volatile BalancerState state;
        private volatile int version;
        private volatile boolean hasDemotionsNode;

        StoreTerm(BalancerState state, int version, boolean hasDemotionsNode) {
            this.state = state;
            this.version = version;
            this.hasDemotionsNode = hasDemotionsNode;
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
            List<Write> writes = new ArrayList<>();
            writes.add(Write.setData(BalancerZNode.STATE, BalancerZNode.encode(next), version));
            boolean writesDemotions = !next.demotions().equals(state.demotions());
            if (writesDemotions) {
                byte[] data = BalancerZNode.encodeDemotions(next.demotions());
                writes.add(
                        hasDemotionsNode
                                ? Write.setData(BalancerZNode.DEMOTIONS, data, MetadataStore.ANY_VERSION)
                                : Write.create(BalancerZNode.DEMOTIONS, data));
            }
            return store.multi(writes).thenAccept(results -> {
                version = results.get(0).stat().orElseThrow().version();
                hasDemotionsNode = hasDemotionsNode || writesDemotions;
                state = next;
            });
        }

        @Override
        public CompletableFuture<Boolean> ignoresDemotions(int id) {
            // In this order, a profile is never older than the registration that was written with it.
            return StoreFutures.optional(store.get(BrokerIdZNode.path(id)))
                    .thenCombine(
                            StoreFutures.optional(store.get(BrokerProfileZNode.path(id))),
                            (registration, profile) ->
                                    registration.isPresent() && !FeatureObstacles.isOurs(registration.get(), profile));
        }

        @Override
        public CompletableFuture<Map<TopicPartition, PartitionImage>> read(Set<TopicPartition> wanted) {
            CompletableFuture<Map<TopicPartition, PartitionImage>> found =
                    StoredPartitions.read(store, wanted, (partition, topic) -> true);
            CompletableFuture<Optional<Stat>> fence = store.exists(BalancerZNode.STATE, null);
            return Futures.all(List.of(found, fence)).thenApply(nothing -> {
                if (fence.join().filter(stat -> stat.version() == version).isEmpty()) {
                    throw new CoordinationException("Another broker runs the balancer now");
                }
                return found.join();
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
}
