package io.barnabas.coordination.broker;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.EncryptionRules;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.MasterKeyZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Tiering;
import io.barnabas.metadata.TopicNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Applies the encryption rules to the present state of the store. A broker's own copy of the settings lacks the topics of other brokers.
 */
final class StoreEncryptionRules implements EncryptionRules {

    private static final String NOT_WITH_TIERING =
            "Encryption at rest does not work with tiered storage, because the remote store would get readable records. ";
    private static final int TOPICS_PER_READ = 1_000;
    private static final int NAMES_SHOWN = 10;

    private final MetadataStore store;
    private final ExtraTopicConfigs extras;

    StoreEncryptionRules(MetadataStore store) {
        this.store = store;
        this.extras = new ExtraTopicConfigs(store);
    }

    /**
     * Whether these settings turn encryption on, or leave it on by default.
     *
     * @param configs the settings; those of a request may have null values
     */
    static boolean isOn(Map<String, String> configs, boolean byDefault) {
        String value = configs.get(SETTING);
        return value == null ? byDefault : Boolean.parseBoolean(value.trim());
    }

    private CompletableFuture<Boolean> isOn(String topic, boolean byDefault) {
        return extras.read(topic).thenApply(stored -> isOn(stored.configs(), byDefault));
    }

    CompletableFuture<Boolean> isOnByDefault() {
        return isOn(ConfigEntity.DEFAULT, false);
    }

    @Override
    public CompletableFuture<Optional<ClusterKeys>> masterKey() {
        return StoreFutures.optional(store.get(MasterKeyZNode.PATH))
                .thenApply(node -> node.flatMap(StoreEncryptionRules::masterKeyIn));
    }

    private static Optional<ClusterKeys> masterKeyIn(Node node) {
        return Unreadable.skipUnlessNewer(() -> MasterKeyZNode.decode(node.data()));
    }

    @Override
    public CompletableFuture<?> recordMasterKey(KeySample sample, boolean isChange, Collection<String> replaced) {
        return StoreFutures.createMissing(store, MasterKeyZNode.FOLDERS)
                .thenCompose(nothing -> StoreFutures.optional(store.get(MasterKeyZNode.PATH)))
                .thenCompose(node -> {
                    Set<String> retired = new LinkedHashSet<>();
                    node.flatMap(StoreEncryptionRules::masterKeyIn).ifPresent(keys -> retired.addAll(keys.retired()));
                    if (retired.remove(sample.masterKey()) && !isChange) {
                        return completedFuture(null);
                    }
                    retired.addAll(replaced);
                    byte[] data = MasterKeyZNode.encode(new ClusterKeys(sample, List.copyOf(retired)));
                    return store.multi(List.of(node.map(present -> Write.setData(
                                    MasterKeyZNode.PATH, data, present.stat().version()))
                            .orElseGet(() -> Write.create(MasterKeyZNode.PATH, data))));
                });
    }

    @Override
    public CompletableFuture<Limits> limits(Collection<String> topics, Collection<Integer> brokers) {
        CompletableFuture<Set<String>> withExtras = extras.topics();
        return isOnByDefault()
                .thenCompose(byDefault -> withExtras.thenCompose(names -> {
                    List<String> special =
                            topics.stream().filter(names::contains).toList();
                    if (!byDefault && special.isEmpty()) {
                        return completedFuture(Limits.NONE);
                    }
                    return unfit(brokers)
                            .thenCompose(unfit -> unfit.isEmpty()
                                    ? completedFuture(Limits.NONE)
                                    : encrypted(topics, special, byDefault)
                                            .thenApply(found -> found.isEmpty() && !byDefault
                                                    ? Limits.NONE
                                                    : new Limits(found, unfit)));
                }));
    }

    /**
     * Returns those of the topics that are encrypted.
     *
     * @param special the topics that may override the default
     */
    private CompletableFuture<Set<String>> encrypted(
            Collection<String> topics, List<String> special, boolean byDefault) {
        return Futures.values(
                        special.stream().map(topic -> isOn(topic, byDefault)).toList())
                .thenApply(on -> {
                    Set<String> encrypted = new HashSet<>(byDefault ? topics : special);
                    for (int i = 0; i < special.size(); i++) {
                        if (!on.get(i)) {
                            encrypted.remove(special.get(i));
                        }
                    }
                    return encrypted;
                });
    }

    /** The limits of topics that do not exist yet. */
    CompletableFuture<Limits> limitsOfNew(Collection<NewTopic> topics, CompletableFuture<ClusterView> view) {
        return isOnByDefault()
                .thenCompose(byDefault -> view.thenCompose(cluster -> {
                    Set<String> encrypted = new HashSet<>();
                    Set<Integer> brokers = new HashSet<>(cluster.liveBrokerIds());
                    for (NewTopic topic : topics) {
                        if (isOn(topic.configs(), byDefault)) {
                            encrypted.add(topic.name());
                            topic.assignments().values().forEach(brokers::addAll);
                        }
                    }
                    return encrypted.isEmpty()
                            ? completedFuture(Limits.NONE)
                            : unfit(brokers).thenApply(unfit -> new Limits(encrypted, unfit));
                }));
    }

    private CompletableFuture<Map<Integer, String>> unfit(Collection<Integer> brokers) {
        List<Integer> ids = List.copyOf(brokers);
        // In this order, a profile is never older than the registration that was written with it.
        return store.getAll(ids.stream().map(BrokerIdZNode::path).toList()).thenCompose(registrations -> store.getAll(
                        ids.stream().map(BrokerProfileZNode::path).toList())
                .thenApply(profiles -> {
                    Map<Integer, String> unfit = new TreeMap<>();
                    for (int i = 0; i < ids.size(); i++) {
                        int id = ids.get(i);
                        whyUnfit(id, registrations.get(i), profiles.get(i))
                                .ifPresent(reason -> unfit.put(id, "broker " + id + " " + reason));
                    }
                    return unfit;
                }));
    }

    private static Optional<String> whyUnfit(int id, Optional<Node> registration, Optional<Node> profile) {
        if (registration.isPresent() && !FeatureObstacles.isOurs(registration.get(), profile)) {
            return Optional.of("runs Apache Kafka");
        }
        if (FeatureObstacles.features(id, profile).contains(FEATURE)) {
            return Optional.empty();
        }
        return FeatureObstacles.newerProfile(id, profile)
                .or(() -> Optional.of(
                        registration.isPresent()
                                ? "has no master key"
                                : "is down, and was not last seen as a Barnabas broker with a master key"));
    }

    @Override
    public CompletableFuture<Void> checkChange(
            ConfigEntity entity, Map<String, String> before, Map<String, String> after) {
        return checkTiering(entity, before, after).thenCompose(nothing -> checkBrokers(entity, before, after));
    }

    private CompletableFuture<Void> checkTiering(
            ConfigEntity entity, Map<String, String> before, Map<String, String> after) {
        if (!entity.type().equals(ConfigEntity.TOPICS)) {
            return isOn(after, false) && !isOn(before, false) ? checkDefaultAgainstTiering() : completedFuture(null);
        }
        return !Tiering.isOn(after)
                ? completedFuture(null)
                : isOnByDefault().thenAccept(byDefault -> {
                    // A topic that has got both past this check must remain changeable.
                    if (!Tiering.isOn(before) || !isOn(before, byDefault)) {
                        throwIfTiered(entity.name(), after, byDefault);
                    }
                });
    }

    /**
     * Refuses a topic's overrides if they make it both tiered and encrypted.
     *
     * @throws ApiException INVALID_CONFIG
     */
    static void throwIfTiered(String topic, Map<String, String> configs, boolean byDefault) {
        if (Tiering.isOn(configs) && isOn(configs, byDefault)) {
            throw new ApiException(
                    Errors.INVALID_CONFIG,
                    NOT_WITH_TIERING + "The topic " + topic + " would have both"
                            + (isOn(configs, false) ? "" : ", because encryption is the cluster's default")
                            + ". A tiered topic needs " + SETTING + "=false.");
        }
    }

    /** Fails if the default would encrypt a tiered topic. Reads the settings of all topics. */
    private CompletableFuture<Void> checkDefaultAgainstTiering() {
        List<String> tiered = new ArrayList<>();
        return store.children(TopicZNode.PARENT)
                .thenCompose(topics -> {
                    CompletableFuture<Void> chain = completedFuture(null);
                    for (List<String> chunk : StoreFutures.chunks(topics, TOPICS_PER_READ)) {
                        chain = chain.thenCompose(nothing -> addTiered(chunk, tiered));
                    }
                    return chain;
                })
                .thenCompose(nothing -> extras.topics())
                .thenCompose(withExtras -> encrypted(
                        tiered, tiered.stream().filter(withExtras::contains).toList(), true))
                .thenAccept(both -> {
                    if (!both.isEmpty()) {
                        throw new ApiException(
                                Errors.INVALID_CONFIG,
                                NOT_WITH_TIERING + "Before you make it the default, set " + SETTING
                                        + "=false for the tiered topics: "
                                        + both.stream()
                                                .sorted()
                                                .limit(NAMES_SHOWN)
                                                .collect(Collectors.joining(", "))
                                        + (both.size() > NAMES_SHOWN
                                                ? " and " + (both.size() - NAMES_SHOWN) + " more."
                                                : "."));
                    }
                });
    }

    private CompletableFuture<Void> addTiered(List<String> topics, List<String> tiered) {
        List<ConfigEntity> entities = topics.stream().map(ConfigEntity::topic).toList();
        return store.getAll(entities.stream().map(ConfigZNode::path).toList()).thenAccept(nodes -> {
            for (int i = 0; i < entities.size(); i++) {
                ConfigEntity topic = entities.get(i);
                nodes.get(i)
                        .flatMap(node -> Unreadable.skip(() -> ConfigZNode.decode(topic, node.data())))
                        .filter(Tiering::isOn)
                        .ifPresent(configs -> tiered.add(topic.name()));
            }
        });
    }

    private CompletableFuture<Void> checkBrokers(
            ConfigEntity entity, Map<String, String> before, Map<String, String> after) {
        if (isOn(before, false)) {
            return completedFuture(null);
        }
        boolean returnsToDefault =
                entity.type().equals(ConfigEntity.TOPICS) && before.containsKey(SETTING) && !after.containsKey(SETTING);
        return (returnsToDefault ? isOnByDefault() : completedFuture(isOn(after, false)))
                .thenCompose(turnsOn -> turnsOn ? obstacles() : completedFuture(List.<String>of()))
                .thenAccept(StoreEncryptionRules::throwIfAny);
    }

    /** A clause for each unfit broker that is registered or has a replica. Reads the assignments of all topics. */
    CompletableFuture<List<String>> obstacles() {
        Set<Integer> brokers = new HashSet<>();
        return store.children(TopicZNode.PARENT)
                .thenCompose(topics -> FeatureObstacles.readAssignments(store, topics, topic -> topic.partitions()
                        .values()
                        .forEach(each -> brokers.addAll(each.replicas()))))
                .thenCompose(nothing -> store.children(BrokerIdZNode.PARENT))
                .thenAccept(names -> brokers.addAll(ClusterView.brokerIds(names)))
                .thenCompose(nothing -> unfit(brokers))
                .thenApply(unfit -> List.copyOf(unfit.values()));
    }

    static void throwIfAny(List<String> obstacles) {
        if (!obstacles.isEmpty()) {
            throw new ApiException(
                    Errors.INVALID_CONFIG,
                    "Encryption cannot be turned on, because " + summary(obstacles) + ". Every broker that is"
                            + " registered or has a replica must run Barnabas with barnabas.encryption.key.file or"
                            + " barnabas.encryption.vault.url.");
        }
    }

    /** Joins the first clauses. The message of an error has a limited length. */
    static String summary(Collection<String> clauses) {
        return clauses.stream().limit(10).collect(Collectors.joining(", and "));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, ApiException>> checkReassignments(
            Map<TopicPartition, List<Integer>> targets) {
        Map<TopicPartition, ApiException> refusals = new HashMap<>();
        if (targets.isEmpty()) {
            return completedFuture(refusals);
        }
        Set<String> topics =
                targets.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        Set<Integer> brokers = targets.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        return limits(topics, brokers)
                .thenCompose(limits -> FeatureObstacles.readAssignments(
                        store,
                        limits.topics().stream().filter(TopicNames::isValid).toList(),
                        topic -> topic.partitions().forEach((index, present) -> {
                            TopicPartition partition = new TopicPartition(topic.topic(), index);
                            List<Integer> added = new ArrayList<>(targets.getOrDefault(partition, List.of()));
                            added.removeAll(present.replicas());
                            refusal(added, limits.brokers()).ifPresent(refusal -> refusals.put(partition, refusal));
                        })))
                .thenApply(nothing -> refusals);
    }

    /** The error if one of these new replicas is on a barred broker. */
    static Optional<ApiException> refusal(Collection<Integer> replicas, Map<Integer, String> barred) {
        return replicas.stream()
                .filter(barred::containsKey)
                .findFirst()
                .map(id -> new ApiException(
                        Errors.INVALID_REPLICA_ASSIGNMENT, "The topic is encrypted, but " + barred.get(id) + "."));
    }
}
