package io.barnabas.coordination.store;

import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.znode.BarnabasZNode;
import io.barnabas.coordination.znode.ClusterIdZNode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Finds out which cluster's znodes are at the path of zookeeper.connect. It writes nothing. */
public final class ClusterRoot {
    private ClusterRoot() {}

    /** Reads the cluster id. From then on the store uses no server that lacks it. */
    public static CompletableFuture<Optional<String>> clusterId(MetadataStore store) {
        return StoreFutures.optional(store.get(ClusterIdZNode.PATH))
                .thenApply(found -> found.map(node -> {
                    store.anchor(ClusterIdZNode.PATH, node);
                    return ClusterIdZNode.decode(node.data());
                }));
    }

    /**
     * Reads the cluster id as {@link #clusterId} does. The future fails with a {@link CoordinationException} if a broker would overwrite
     * the znodes of another cluster.
     */
    public static CompletableFuture<Optional<String>> inspect(MetadataStore store) {
        // Every broker of ours creates /barnabas/unclean_starts, and no cluster has that name at its top.
        var inOurFolder = store.exists("/unclean_starts", null);
        var clusterInOurFolder = StoreFutures.orElse(
                store.exists(BarnabasZNode.PATH + ClusterIdZNode.PATH, null).thenApply(Optional::isPresent),
                MetadataStoreException.Code.NO_AUTH,
                true);
        return clusterId(store)
                .thenCombine(clusterInOurFolder, (id, taken) -> {
                    if (taken) {
                        throw new CoordinationException("Another Kafka cluster has the chroot " + BarnabasZNode.PATH
                                + " below the path of"
                                + " zookeeper.connect. This broker keeps its own znodes there, and would break that cluster."
                                + " If the broker belongs to it, add " + BarnabasZNode.PATH + " to zookeeper.connect."
                                + " Otherwise move one of the two clusters to another chroot.");
                    }
                    return id;
                })
                .thenCombine(inOurFolder, (id, marker) -> {
                    if (id.isEmpty() && marker.isPresent()) {
                        throw new CoordinationException(
                                "The chroot of zookeeper.connect is the folder " + BarnabasZNode.PATH + " of another"
                                        + " cluster, which a new cluster would break. Choose another chroot.");
                    }
                    return id;
                });
    }
}
