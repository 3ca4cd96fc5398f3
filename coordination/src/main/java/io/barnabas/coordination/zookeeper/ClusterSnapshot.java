package io.barnabas.coordination.zookeeper;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.TierRegistry;
import io.barnabas.coordination.broker.StartZNodes;
import io.barnabas.coordination.broker.StoreTierRegistry;
import io.barnabas.coordination.store.ClusterRoot;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.BarnabasZNode;
import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.znode.ConfigChangeZNode;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.ErasureZNode;
import io.barnabas.coordination.znode.ExtraTopicConfigZNode;
import io.barnabas.coordination.znode.FailureDetectionZNode;
import io.barnabas.coordination.znode.MigrationZNode;
import io.barnabas.coordination.znode.StandbyZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.ReplicaAssignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The state of a cluster, read with a broker's connection settings and without writing a znode. It is not atomic.
 *
 * @param controller the controller's id, if there is one
 * @param migrating whether a KRaft controller has taken over the metadata (KIP-866)
 * @param partitions the partitions in order, without those of topics that are being deleted
 * @param topics all topics, also those that are being deleted
 * @param configs the stored settings, quotas and credentials
 * @param invalid the paths of the settings, quotas, users and ACLs that cannot be decoded
 * @param ineffectiveDenials the DENY ACLs with a host that no client can have
 * @param tierStore the built-in store of tiered storage, if the cluster has one
 */
public record ClusterSnapshot(
        String clusterId,
        List<BrokerRegistration> brokers,
        Optional<Integer> controller,
        boolean migrating,
        List<Partition> partitions,
        Set<String> topics,
        Map<ConfigEntity, Map<String, String>> configs,
        Set<String> invalid,
        Set<AclBinding> ineffectiveDenials,
        Optional<TierRegistry.Entry> tierStore) {

    private static final List<String> OUR_FOLDERS = Stream.of(
                    ConfigChangeZNode.OUR_FOLDERS,
                    StartZNodes.FOLDERS,
                    List.of(EligibleReplicasZNode.PARENT),
                    EligibleReplicasZNode.BUCKETS,
                    FailureDetectionZNode.FOLDERS,
                    StandbyZNode.FOLDERS,
                    BalancerZNode.FOLDERS,
                    ErasureZNode.FOLDERS,
                    ExtraTopicConfigZNode.FOLDERS)
            .flatMap(List::stream)
            .distinct()
            .toList();

    /**
     * A partition with its replicas and its ISR.
     *
     * @param isr the in-sync replicas; none if the controller has not started the partition yet
     */
    public record Partition(TopicPartition name, ReplicaAssignment assignment, List<Integer> isr) {}

    /**
     * Connects to ZooKeeper and reads the cluster's state. Blocks.
     *
     * @throws CoordinationException if a broker could not use ZooKeeper, or it has no cluster; the message says why
     */
    public static ClusterSnapshot read(ZooKeeperConfig config) {
        ZooKeeperConnector.throwIfAnonymous(config, ClientSettings.of(config));
        try (ZooKeeperMetadataStore store = ZooKeeperConnector.connectOnce(config)) {
            String id = store.await(ClusterRoot.inspect(store))
                    .orElseThrow(() -> new CoordinationException("ZooKeeper at " + config.connect()
                            + " has no Kafka cluster. Check the servers and the path in zookeeper.connect."));
            throwIfNotWritable(store, config);
            ClusterView view = store.await(ClusterView.read(store));
            List<Partition> partitions = new ArrayList<>();
            for (String topic : new TreeSet<>(view.topics())) {
                if (!view.deleting().contains(topic)) {
                    data(store, TopicZNode.path(topic)).ifPresent(data -> readTopic(store, topic, data, partitions));
                }
            }
            SettingsScan scan = SettingsScan.of(store);
            return new ClusterSnapshot(
                    id,
                    view.liveBrokers(),
                    data(store, ControllerZNode.PATH).map(ControllerZNode::decode),
                    data(store, MigrationZNode.PATH)
                                    .map(MigrationZNode::kraftControllerId)
                                    .orElse(-1)
                            >= 0,
                    partitions,
                    view.topics(),
                    scan.configs,
                    scan.invalid,
                    scan.ineffectiveDenials,
                    store.await(new StoreTierRegistry(store).read()));
        } catch (MetadataStoreException | IllegalArgumentException e) {
            throw new CoordinationException(
                    "ZooKeeper at " + config.connect() + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Tries the writes of a broker and a controller in the folders that Apache's brokers do not use. */
    private static void throwIfNotWritable(ZooKeeperMetadataStore store, ZooKeeperConfig config) {
        List<Write> writes = new ArrayList<>();
        writes.add(
                store.await(store.exists(BarnabasZNode.PATH, null)).isEmpty()
                        ? Write.create(BarnabasZNode.PATH, null)
                        : Write.setData(BarnabasZNode.CONTROLLER_EPOCH, null, MetadataStore.ANY_VERSION));
        OUR_FOLDERS.forEach(folder -> writes.add(Write.create(folder + "/preflight", null)));
        for (Write write : writes) {
            // The check always fails, so nothing is written. ZooKeeper reports the first failure of a transaction.
            Write check = Write.check(ClusterIdZNode.PATH, Integer.MAX_VALUE);
            Throwable thrown = store.await(
                    store.multi(List.of(write, check)).handle((results, failure) -> Futures.cause(failure)));
            if (MetadataStoreException.codeOf(thrown) == Code.NO_AUTH) {
                throw new CoordinationException(
                        "A broker keeps its own znodes below " + BarnabasZNode.PATH + ", but ZooKeeper at "
                                + config.connect() + " does not let it write there: " + thrown.getMessage()
                                + ". Check the ACL of that folder, zookeeper.set.acl and the broker's ZooKeeper credentials.");
            }
        }
    }

    /** Reads one topic at a time, so that the ensemble stays responsive for the brokers. */
    private static void readTopic(ZooKeeperMetadataStore store, String topic, byte[] data, List<Partition> into) {
        List<CompletableFuture<Partition>> reads = new ArrayList<>();
        new TreeMap<>(TopicZNode.decode(topic, data).partitions()).forEach((index, assignment) -> {
            TopicPartition name = new TopicPartition(topic, index);
            CompletableFuture<List<Integer>> isr = store.get(TopicPartitionZNode.statePath(name))
                    .thenApply(node -> TopicPartitionZNode.decode(name, node.data(), 0)
                            .leaderAndIsr()
                            .isr());
            reads.add(StoreFutures.orElse(isr, Code.NO_NODE, List.of())
                    .thenApply(ids -> new Partition(name, assignment, ids)));
        });
        reads.forEach(read -> into.add(store.await(read)));
    }

    private static Optional<byte[]> data(ZooKeeperMetadataStore store, String path) {
        return Optional.ofNullable(store.await(StoreFutures.orElse(store.get(path), Code.NO_NODE, null)))
                .map(Node::data);
    }

    /** Whether this broker is registered. */
    public boolean isLive(int brokerId) {
        return brokers.stream().anyMatch(broker -> broker.id() == brokerId);
    }

    /** The stored settings of a topic or broker; empty if it has none. */
    public Map<String, String> config(ConfigEntity entity) {
        return configs.getOrDefault(entity, Map.of());
    }
}
