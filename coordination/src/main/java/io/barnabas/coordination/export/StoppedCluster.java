package io.barnabas.coordination.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.barnabas.balancer.BalancerState;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.znode.AclZNode;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.DelegationTokenZNode;
import io.barnabas.coordination.znode.DeleteTopicsZNode;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.ErasureZNode;
import io.barnabas.coordination.znode.ExtraTopicConfigZNode;
import io.barnabas.coordination.znode.MigrationZNode;
import io.barnabas.coordination.znode.ProducerIdBlockZNode;
import io.barnabas.coordination.znode.ReassignPartitionsZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.coordination.znode.UncleanStartZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.DelegationToken;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.ProducerIdBlock;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads the metadata of a cluster whose brokers are stopped. Unlike a broker it skips no invalid znode, because that could drop a denial or a
 * retention. All methods block. They throw a {@link CoordinationException} if ZooKeeper fails, and an {@link IllegalArgumentException} for an
 * invalid znode.
 */
public final class StoppedCluster {

    private static final String CHANGES = "changes";

    private final BlockingStore store;

    /**
     * A partition with its last state.
     *
     * @param state null if no controller has started the partition
     * @param eligible null if the partition has none that are valid
     */
    public record Partition(
            TopicPartition name,
            ReplicaAssignment assignment,
            @Nullable LeaderAndIsr state,
            @Nullable EligibleReplicas eligible) {}

    /** A topic with its partitions in order. It has no id if it is from before protocol 2.8. */
    public record Topic(String name, Optional<Uuid> id, List<Partition> partitions) {}

    /**
     * The ACLs of the cluster.
     *
     * @param ignored the znodes among the ACLs that no authorizer reads at its start
     */
    public record Acls(List<AclBinding> bindings, List<String> ignored) {}

    /** An erasure with the report of each broker. */
    public record Receipts(Erasure erasure, SortedMap<Integer, Erasure.Report> reports) {}

    public StoppedCluster(MetadataStore store) {
        this.store = new BlockingStore(store);
    }

    /** Reads the topics, in the order of their names. */
    public List<Topic> topics() {
        List<Topic> topics = new ArrayList<>();
        Map<TopicPartition, ReplicaAssignment> unread = new LinkedHashMap<>();
        Map<String, List<Partition>> partitions = new HashMap<>();
        store.forEachChild(TopicZNode.PARENT, (name, node) -> {
            TopicAssignment topic = TopicZNode.decode(name, node.data());
            List<Partition> list = new ArrayList<>(topic.partitions().size());
            topics.add(new Topic(name, topic.topicId(), list));
            partitions.put(name, list);
            new TreeMap<>(topic.partitions()).forEach((index, assignment) -> {
                unread.put(new TopicPartition(name, index), assignment);
                if (unread.size() == BlockingStore.BATCH) {
                    readStates(unread, partitions);
                }
            });
        });
        readStates(unread, partitions);
        return topics;
    }

    private void readStates(Map<TopicPartition, ReplicaAssignment> unread, Map<String, List<Partition>> into) {
        List<TopicPartition> names = List.copyOf(unread.keySet());
        var states =
                store.getAll(names.stream().map(TopicPartitionZNode::statePath).toList());
        var eligibles =
                store.getAll(names.stream().map(EligibleReplicasZNode::path).toList());
        for (int i = 0; i < names.size(); i++) {
            TopicPartition name = names.get(i);
            Node state = states.get(i).orElse(null);
            EligibleReplicas eligible = eligibles
                    .get(i)
                    .filter(node ->
                            state != null && node.stat().mzxid() == state.stat().mzxid())
                    .map(node -> EligibleReplicasZNode.decode(name, node.data()))
                    .orElse(null);
            LeaderAndIsr decoded = state == null
                    ? null
                    : TopicPartitionZNode.decode(
                                    name, state.data(), state.stat().version())
                            .leaderAndIsr();
            requireNonNull(into.get(name.topic()))
                    .add(new Partition(name, requireNonNull(unread.get(name)), decoded, eligible));
        }
        unread.clear();
    }

    /** Reads the stored settings of all entities that have any, in a fixed order. Secrets are encrypted. */
    public Map<ConfigEntity, Map<String, String>> configs() {
        Map<ConfigEntity, Map<String, String>> configs = new LinkedHashMap<>();
        for (String parent : List.of(ConfigZNode.PARENT, ConfigZNode.OUR_PARENT)) {
            store.children(parent).stream()
                    .filter(type -> !type.equals(CHANGES))
                    .forEach(type -> readConfigs(parent, type, configs));
        }
        String users = ConfigZNode.typePath("users");
        store.forEachParent(
                users,
                store.children(users),
                (user, children) -> readConfigs(ConfigZNode.PARENT, "users/" + user + "/clients", configs));
        return configs;
    }

    /** Reads the stored settings of topics and brokers. Secrets are encrypted. */
    public Map<ConfigEntity, Map<String, String>> topicAndBrokerConfigs() {
        Map<ConfigEntity, Map<String, String>> configs = new LinkedHashMap<>();
        List.of(ConfigEntity.TOPICS, "brokers").forEach(type -> readConfigs(ConfigZNode.PARENT, type, configs));
        return configs;
    }

    private void readConfigs(String parent, String folder, Map<ConfigEntity, Map<String, String>> into) {
        store.forEachChild(parent + "/" + folder, (name, node) -> {
            ConfigEntity entity = new ConfigEntity(folder + "/" + name);
            Map<String, String> settings;
            try {
                settings = new TreeMap<>(ConfigZNode.decode(entity, node.data()));
            } catch (IllegalArgumentException e) {
                // The codec's message repeats the data, which may be secret.
                throw new IllegalArgumentException(parent + "/" + entity.path() + " has invalid data.");
            }
            settings.values().removeIf(Objects::isNull);
            if (!settings.isEmpty()) {
                into.put(entity, settings);
            }
        });
    }

    /** Reads the settings that Apache Kafka 3.9 does not have, by topic. {@link ConfigEntity#DEFAULT} has those of all topics. */
    public Map<String, Map<String, String>> extraTopicConfigs(List<Topic> topics) {
        Map<String, Uuid> ids = new HashMap<>(Map.of(ConfigEntity.DEFAULT, Uuid.ZERO_UUID));
        topics.forEach(topic -> topic.id().ifPresent(id -> ids.put(topic.name(), id)));
        Map<String, Map<String, String>> configs = new TreeMap<>();
        store.forEachChild(ExtraTopicConfigZNode.PARENT, (topic, node) -> {
            Uuid id = ids.get(topic);
            if (id != null) {
                configs.put(topic, ExtraTopicConfigZNode.decode(topic, id, node.data()));
            }
        });
        return configs;
    }

    /** Reads the literal and the prefixed ACLs, in a fixed order. */
    public Acls acls() {
        Acls acls = new Acls(new ArrayList<>(), new ArrayList<>());
        for (PatternType patternType : List.of(PatternType.LITERAL, PatternType.PREFIXED)) {
            String root = "";
            Set<String> known = new HashSet<>();
            for (ResourceType type : AclZNode.RESOURCE_TYPES) {
                String folder = AclZNode.folder(type, patternType);
                root = folder.substring(0, folder.lastIndexOf('/'));
                known.add(type.title());
                store.forEachChild(folder, (name, node) -> {
                    ResourcePattern pattern = new ResourcePattern(type, name, patternType);
                    AclZNode.decode(pattern, node.data())
                            .forEach(entry -> acls.bindings().add(new AclBinding(pattern, entry)));
                });
                // Apache's authorizer stores a name with a slash as nested znodes.
                addChildren(folder, store.children(folder), acls.ignored());
            }
            addChildren(
                    root,
                    store.children(root).stream()
                            .filter(name -> !known.contains(name))
                            .toList(),
                    acls.ignored());
        }
        return acls;
    }

    private void addChildren(String folder, List<String> names, List<String> paths) {
        store.forEachParent(
                folder,
                names,
                (name, children) -> children.forEach(child -> paths.add(folder + "/" + name + "/" + child)));
    }

    /** Hashes the znodes that tools can change without a broker: topics, requests for the controller, settings, ACLs and tokens. */
    public String digest() {
        MessageDigest digest;
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
        List<String> folders =
                new ArrayList<>(List.of(TopicZNode.PARENT, ExtraTopicConfigZNode.PARENT, DelegationTokenZNode.PARENT));
        for (String parent : List.of(ConfigZNode.PARENT, ConfigZNode.OUR_PARENT)) {
            store.children(parent).stream()
                    .filter(type -> !type.equals(CHANGES))
                    .forEach(type -> folders.add(parent + "/" + type));
        }
        String users = ConfigZNode.typePath("users");
        store.forEachParent(users, store.children(users), (user, any) -> folders.add(users + "/" + user + "/clients"));
        for (ResourceType type : AclZNode.RESOURCE_TYPES) {
            folders.add(AclZNode.folder(type, PatternType.LITERAL));
            folders.add(AclZNode.folder(type, PatternType.PREFIXED));
        }
        for (String folder : folders) {
            store.forEachChild(folder, (name, node) -> {
                digest.update((folder + "/" + name + "\0").getBytes(UTF_8));
                digest.update(Objects.requireNonNullElse(node.data(), new byte[0]));
            });
        }
        digest.update((topicsToDelete() + " " + new TreeSet<>(requestedReassignments())).getBytes(UTF_8));
        return HexFormat.of().formatHex(digest.digest());
    }

    public List<DelegationToken> tokens() {
        List<DelegationToken> tokens = new ArrayList<>();
        store.forEachChild(
                DelegationTokenZNode.PARENT, (id, node) -> tokens.add(DelegationTokenZNode.decode(id, node.data())));
        return tokens;
    }

    /** Reads the last block of producer ids; empty if none was allocated. */
    public Optional<ProducerIdBlock> producerIds() {
        return store.get(ProducerIdBlockZNode.PATH).flatMap(node -> ProducerIdBlockZNode.decode(node.data()));
    }

    public List<String> topicsToDelete() {
        return store.children(DeleteTopicsZNode.PARENT);
    }

    /** Reads the reassignments that were requested through ZooKeeper, and have not ended. */
    public Set<TopicPartition> requestedReassignments() {
        return store.get(ReassignPartitionsZNode.PATH)
                .map(node -> ReassignPartitionsZNode.decode(node.data()).keySet())
                .orElse(Set.of());
    }

    /** Reads the id of the KRaft controller that has taken over in an online migration (KIP-866). */
    public Optional<Integer> migrationController() {
        return store.get(MigrationZNode.PATH)
                .map(node -> MigrationZNode.kraftControllerId(node.data()))
                .filter(id -> id >= 0);
    }

    /** Lists the unclean starts and restores on which no controller has acted yet. */
    public List<String> uncleanStarts() {
        return store.children(UncleanStartZNode.PARENT);
    }

    /** Reads the epoch of the last registration of each broker that has run Barnabas. */
    public Map<Integer, Long> brokerEpochs() {
        Map<Integer, Long> epochs = new TreeMap<>();
        for (int id : ClusterView.brokerIds(store.children(BrokerProfileZNode.PARENT))) {
            store.get(BrokerProfileZNode.path(id))
                    .ifPresent(node -> epochs.put(id, node.stat().mzxid()));
        }
        return epochs;
    }

    public BalancerState balancer() {
        return store.get(BalancerZNode.STATE)
                .map(node -> BalancerZNode.decode(node.data()))
                .orElse(BalancerState.INITIAL)
                .withDemotions(ClusterView.demotions(store.get(BalancerZNode.DEMOTIONS)));
    }

    public List<Receipts> erasures() {
        List<Receipts> erasures = new ArrayList<>();
        store.forEachChild(ErasureZNode.REQUESTS, (name, node) -> {
            Uuid id = Uuid.fromString(name);
            SortedMap<Integer, Erasure.Report> reports = new TreeMap<>();
            store.forEachChild(ErasureZNode.path(id), (broker, report) -> {
                int brokerId = Integer.parseInt(broker);
                reports.put(brokerId, ErasureZNode.decodeReport(id, brokerId, report.data()));
            });
            erasures.add(new Receipts(ErasureZNode.decode(id, node.data()), reports));
        });
        return erasures;
    }

    /** Lists the groups that have committed their offsets to ZooKeeper, as consumers of Kafka 0.8 do. */
    public List<String> groupsInZooKeeper() {
        return store.children("/consumers");
    }
}
