package io.barnabas.coordination.broker;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.TierRegistry;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.coordination.znode.TierStoreZNode;
import io.barnabas.metadata.Tiering;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Keeps the entry in {@link TierStoreZNode}. Invalid data counts as no entry, but newer data fails the call. */
public final class StoreTierRegistry implements TierRegistry {
    /** All brokers of a cluster may start at once. */
    private static final int MAX_ATTEMPTS = 100;

    private final MetadataStore store;

    public StoreTierRegistry(MetadataStore store) {
        this.store = store;
    }

    @Override
    public CompletableFuture<Optional<Entry>> read() {
        return node().thenApply(StoreTierRegistry::entryIn);
    }

    private CompletableFuture<Optional<Node>> node() {
        return store.sync().thenCompose(nothing -> StoreFutures.optional(store.get(TierStoreZNode.PATH)));
    }

    private static Optional<Entry> entryIn(Optional<Node> node) {
        return node.flatMap(present -> Unreadable.skipUnlessNewer(() -> TierStoreZNode.decode(present.data())));
    }

    @Override
    public CompletableFuture<Optional<Entry>> update(UnaryOperator<Optional<Entry>> change) {
        return StoreFutures.createMissing(store, TierStoreZNode.FOLDERS).thenCompose(nothing -> update(change, 1));
    }

    private CompletableFuture<Optional<Entry>> update(UnaryOperator<Optional<Entry>> change, int attempt) {
        return node().thenCompose(node -> {
                    Optional<Entry> before = entryIn(node);
                    Optional<Entry> after = change.apply(before);
                    return after.equals(before)
                            ? completedFuture(after)
                            : store.multi(List.of(write(node, after))).thenApply(results -> after);
                })
                .exceptionallyCompose(thrown -> {
                    Code code = MetadataStoreException.codeOf(thrown);
                    boolean isConflict = code == Code.BAD_VERSION || code == Code.NODE_EXISTS || code == Code.NO_NODE;
                    return isConflict && attempt < MAX_ATTEMPTS
                            ? update(change, attempt + 1)
                            : CompletableFuture.failedFuture(thrown);
                });
    }

    private static Write write(Optional<Node> node, Optional<Entry> entry) {
        if (node.isEmpty()) {
            return Write.create(TierStoreZNode.PATH, TierStoreZNode.encode(entry.orElseThrow()));
        }
        int version = node.get().stat().version();
        return entry.map(present -> Write.setData(TierStoreZNode.PATH, TierStoreZNode.encode(present), version))
                .orElseGet(() -> Write.delete(TierStoreZNode.PATH, version));
    }

    @Override
    public CompletableFuture<Void> checkBrokers() {
        return read().thenCompose(entry -> offers().thenAccept(
                        offers -> check(offers.ours(), entry.map(Entry::brokers).orElse(List.of()))));
    }

    @Override
    public CompletableFuture<Void> checkOnlyOurs() {
        return store.sync().thenCompose(nothing -> offers()).thenAccept(offers -> {
            if (!offers.apache().isEmpty()) {
                throw Errors.INVALID_CONFIG.exception("Tiered storage cannot be turned off, and neither "
                        + Tiering.COPY_DISABLE + " nor " + Tiering.DELETE_ON_DISABLE + " can be set, while broker "
                        + offers.apache().get(0) + " runs Apache Kafka.");
            }
        });
    }

    /**
     * The registered brokers.
     *
     * @param ours whether each Barnabas broker has the built-in store
     */
    private record Offers(Map<Integer, Boolean> ours, List<Integer> apache) {}

    private CompletableFuture<Offers> offers() {
        return store.children(BrokerIdZNode.PARENT).thenCompose(names -> {
            List<Integer> ids = List.copyOf(ClusterView.brokerIds(names));
            // In this order, a profile is never older than the registration that was written with it.
            return store.getAll(ids.stream().map(BrokerIdZNode::path).toList()).thenCompose(brokers -> store.getAll(
                            ids.stream().map(BrokerProfileZNode::path).toList())
                    .thenApply(profiles -> {
                        var offers = new Offers(new TreeMap<>(), new ArrayList<>());
                        for (int i = 0; i < ids.size(); i++) {
                            int id = ids.get(i);
                            Optional<Node> profile = profiles.get(i);
                            List<String> features = FeatureObstacles.features(id, profile);
                            brokers.get(i).ifPresent(registration -> {
                                if (FeatureObstacles.isOurs(registration, profile)) {
                                    offers.ours().put(id, features.contains(FEATURE));
                                } else {
                                    offers.apache().add(id);
                                }
                            });
                        }
                        return offers;
                    }));
        });
    }

    private static void check(Map<Integer, Boolean> offers, List<Integer> confirmed) {
        List<String> obstacles = new ArrayList<>();
        offers.forEach((id, isOffered) -> {
            if (!isOffered) {
                obstacles.add("broker " + id + " has no barnabas.tier.url");
            } else if (!confirmed.contains(id)) {
                obstacles.add("broker " + id + " cannot use its store, or has another one than the cluster");
            }
        });
        if (offers.containsValue(true) && !obstacles.isEmpty()) {
            throw Errors.INVALID_CONFIG.exception(
                    "Tiered storage cannot be turned on, because "
                            + StoreEncryptionRules.summary(obstacles)
                            + ". All brokers need the same bucket, or the same shared folder. kafka-doctor.sh lets them test it again, and says why one cannot use it.");
        }
    }
}
