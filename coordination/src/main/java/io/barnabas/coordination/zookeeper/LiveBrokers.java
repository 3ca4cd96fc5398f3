package io.barnabas.coordination.zookeeper;

import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.metadata.BrokerRegistration;
import java.util.List;
import java.util.Map;

/** Reads the registered brokers for commands that get only ZooKeeper's address. It writes nothing. */
public final class LiveBrokers {
    private LiveBrokers() {}

    /**
     * The brokers below {@code /brokers/ids}, at least one.
     *
     * @param connect servers and optional chroot, as in zookeeper.connect
     * @param timeoutMs how long the servers may take to answer, more than 0
     * @throws CoordinationException if ZooKeeper does not answer or has no registered broker; the message says why
     */
    public static List<BrokerRegistration> read(String connect, int timeoutMs) {
        ZooKeeperConfig config = new ZooKeeperConfig(connect, timeoutMs, timeoutMs, false, Map.of());
        List<BrokerRegistration> brokers;
        try (ZooKeeperMetadataStore store = ZooKeeperConnector.connectOnce(config)) {
            brokers = store.await(ClusterView.liveBrokers(store));
        } catch (MetadataStoreException e) {
            throw new CoordinationException(
                    e.code() == MetadataStoreException.Code.NO_NODE
                            ? "ZooKeeper at " + connect + " has no " + BrokerIdZNode.PARENT
                                    + ". Does zookeeper.connect of the brokers end with another path?"
                            : "ZooKeeper at " + connect + " cannot be read: " + e.getMessage(),
                    e);
        }
        if (brokers.isEmpty()) {
            throw new CoordinationException("No broker is registered in ZooKeeper at " + connect + ".");
        }
        return brokers;
    }
}
