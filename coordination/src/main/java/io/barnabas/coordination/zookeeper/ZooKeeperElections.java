package io.barnabas.coordination.zookeeper;

import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.StoredElections;
import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.diagnosis.LeaderlessPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads {@link StoredElections} for a command that gets ZooKeeper's address. It writes nothing. */
public final class ZooKeeperElections {
    private ZooKeeperElections() {}

    /**
     * Reads the election facts of these partitions. Leaves out those whose state has changed.
     *
     * @param connect servers and optional chroot, as in zookeeper.connect
     * @param timeoutMs how long the servers may take to accept the connection, more than 0
     * @throws CoordinationException if ZooKeeper cannot be read or does not have this cluster; the message says why
     */
    public static Map<LeaderlessPartition, LeaderlessPartition.Stored> read(
            String connect, int timeoutMs, String clusterId, List<LeaderlessPartition> partitions) {
        ZooKeeperConfig config = new ZooKeeperConfig(connect, timeoutMs, timeoutMs, false, Map.of());
        try (ZooKeeperMetadataStore store = ZooKeeperConnector.connectOnce(config)) {
            if (store.await(StoreFutures.optional(store.get(ClusterIdZNode.PATH)))
                    .filter(node -> ClusterIdZNode.decode(node.data()).equals(clusterId))
                    .isEmpty()) {
                throw new CoordinationException("ZooKeeper at " + connect + " does not have this cluster."
                        + " Does zookeeper.connect of the brokers end with another path?");
            }
            Map<LeaderlessPartition, LeaderlessPartition.Stored> found = new HashMap<>();
            for (LeaderlessPartition partition : partitions) {
                store.await(StoredElections.read(store, partition)).ifPresent(stored -> found.put(partition, stored));
            }
            return found;
        } catch (MetadataStoreException | IllegalArgumentException e) {
            throw new CoordinationException("ZooKeeper at " + connect + " cannot be read: " + e.getMessage(), e);
        }
    }
}
