package io.barnabas.coordination.broker;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.ReplicaPlacer;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.EncryptionRules.Limits;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.coordination.TopicAdminConfig;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.ConfigChangeZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.DeleteTopicsZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.Tiering;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.metadata.TopicNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates, extends and deletes topics by writing their znodes. The controller watches the znodes and does the rest. */
final class StoreTopicAdmin implements TopicAdmin {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.zk.AdminZkClient");

    private final MetadataStore store;
    private final CoordinationEnvironment environment;
    private final ScheduledExecutorService timer;
    private final TopicAdminConfig config;
    private final ExtraTopicConfigs extras;
    private final StoreEncryptionRules encryption;

    StoreTopicAdmin(
            MetadataStore store,
            CoordinationEnvironment environment,
            ScheduledExecutorService timer,
            TopicAdminConfig config) {
        this.store = store;
        this.environment = environment;
        this.timer = timer;
        this.config = config;
        this.extras = new ExtraTopicConfigs(store);
        this.encryption = new StoreEncryptionRules(store);
    }

    @Override
    public Map<String, CompletableFuture<CreatedTopic>> createTopics(
            Collection<NewTopic> topics, boolean validateOnly) {
        CompletableFuture<ClusterView> view = ClusterView.read(store);
        CompletableFuture<Limits> limits = encryption.limitsOfNew(topics, view);
        CompletableFuture<List<String>> obstacles = topics.stream().anyMatch(StoreTopicAdmin::turnsEncryptionOn)
                ? encryption.obstacles()
                : CompletableFuture.completedFuture(List.of());
        CompletableFuture<Boolean> byDefault = topics.stream().anyMatch(topic -> Tiering.isOn(topic.configs()))
                ? encryption.isOnByDefault()
                : CompletableFuture.completedFuture(false);
        CompletableFuture<Facts> facts = Futures.all(List.of(view, limits, obstacles, byDefault))
                .thenApply(nothing -> new Facts(view.join(), limits.join(), obstacles.join(), byDefault.join()));
        CompletableFuture<Void> tierCheck = topics.stream().anyMatch(topic -> Tiering.isOn(topic.configs()))
                ? new StoreTierRegistry(store).checkBrokers()
                : CompletableFuture.completedFuture(null);
        CompletableFuture<Void> onlyOurs = topics.stream().anyMatch(StoreTopicAdmin::needsOurBrokers)
                ? new StoreTierRegistry(store).checkOnlyOurs()
                : CompletableFuture.completedFuture(null);
        CompletableFuture<Facts> known =
                Futures.allSettled(List.of(tierCheck, onlyOurs)).thenCompose(nothing -> facts);
        // One callback for all topics. With one for each, the caller's thread and the store's would run them at once.
        CompletableFuture<Map<String, CompletableFuture<CreatedTopic>>> begun = known.thenApply(read -> {
            Map<String, CompletableFuture<CreatedTopic>> creations = new HashMap<>();
            Set<String> taken = new HashSet<>();
            for (NewTopic topic : topics) {
                CompletableFuture<Void> allowed =
                        needsOurBrokers(topic) ? onlyOurs : CompletableFuture.completedFuture(null);
                creations.put(
                        topic.name(),
                        allowed.thenCompose(nothing -> createTopic(topic, read, tierCheck, taken, validateOnly)));
            }
            return creations;
        });
        Map<String, CompletableFuture<CreatedTopic>> outcomes = new LinkedHashMap<>();
        for (NewTopic topic : topics) {
            outcomes.put(topic.name(), unwrapped(begun.thenCompose(all -> requireNonNull(all.get(topic.name())))));
        }
        return outcomes;
    }

    /**
     * The cluster's state against which new topics are checked.
     *
     * @param obstacles the reasons why encryption cannot be turned on, if a topic asks for that
     * @param encryptsByDefault read only if a topic is tiered
     */
    private record Facts(ClusterView cluster, Limits limits, List<String> obstacles, boolean encryptsByDefault) {}

    private static boolean needsOurBrokers(NewTopic topic) {
        return !Tiering.switchSettings(topic.configs()).isEmpty();
    }

    private static boolean turnsEncryptionOn(NewTopic topic) {
        return StoreEncryptionRules.isOn(topic.configs(), false);
    }

    /**
     * Validates one topic, places its replicas and writes it.
     *
     * @param tierCheck complete; it has failed if no topic may be tiered
     * @param taken names taken by topics earlier in the same request
     */
    private CompletableFuture<CreatedTopic> createTopic(
            NewTopic topic, Facts facts, CompletableFuture<Void> tierCheck, Set<String> taken, boolean validateOnly) {
        Map<Integer, List<Integer>> assignments = plan(topic, facts, taken);
        if (Tiering.isOn(topic.configs())) {
            tierCheck.join();
        }
        Optional<Uuid> topicId = config.topicIds() && !validateOnly
                ? Optional.of(environment.uuids().get())
                : Optional.empty();
        TopicAssignment assignment = assignment(topic.name(), topicId, assignments);
        CreatedTopic created = new CreatedTopic(
                topic.name(),
                topicId.orElse(Uuid.ZERO_UUID),
                assignments.size(),
                (short) requireNonNull(assignments.get(0)).size(),
                Map.copyOf(topic.configs()));
        if (validateOnly) {
            return CompletableFuture.completedFuture(created);
        }
        taken.add(topic.name());
        LOG.info(
                "Creating topic {} with configuration {} and initial partition assignment {}",
                topic.name(),
                topic.configs(),
                assignments);
        return write(topic, assignment).thenApply(nothing -> created);
    }

    /** Validates a new topic with Kafka's order of checks, and returns its replica assignment. */
    private Map<Integer, List<Integer>> plan(NewTopic topic, Facts facts, Set<String> taken) {
        ClusterView cluster = facts.cluster();
        // A deletion mark that has outlived its topic would delete the new one.
        if (cluster.topics().contains(topic.name()) || cluster.deleting().contains(topic.name())) {
            throw exists(topic.name(), cluster.deleting().contains(topic.name()));
        }
        boolean byHand = !topic.assignments().isEmpty();
        if (byHand && (topic.numPartitions() != -1 || topic.replicationFactor() != -1)) {
            throw new ApiException(
                    Errors.INVALID_REQUEST,
                    "Both numPartitions or replicationFactor and replicasAssignments were set. Give either the two"
                            + " numbers or the assignment.");
        }
        TopicRules.throwIfInvalidName(topic.name());
        StoreEncryptionRules.throwIfTiered(topic.name(), topic.configs(), facts.encryptsByDefault());
        if (turnsEncryptionOn(topic)) {
            StoreEncryptionRules.throwIfAny(facts.obstacles());
        }
        Map<Integer, String> barred = facts.limits().barred(topic.name());
        Map<Integer, List<Integer>> assignments;
        if (byHand) {
            TopicRules.throwIfInvalidAssignment(topic.assignments());
            throwIfBarred(topic.assignments().values(), barred);
            assignments = new TreeMap<>(topic.assignments());
        } else {
            int partitions = topic.numPartitions() == -1 ? config.defaultNumPartitions() : topic.numPartitions();
            int replicas =
                    topic.replicationFactor() == -1 ? config.defaultReplicationFactor() : topic.replicationFactor();
            if (ReplicaPlacer.isRackInformationIncomplete(cluster.candidates())) {
                LOG.warn(
                        "Not all brokers have rack information: replicas of topic {} are placed without regard to"
                                + " racks. Set broker.rack on every broker or on none.",
                        topic.name());
            }
            assignments = placer(cluster, replicas, barred).place(partitions, replicas, environment.random());
        }
        TopicRules.throwIfColliding(topic.name(), cluster.topics());
        TopicRules.throwIfColliding(topic.name(), taken);
        config.validator().validate(topic.name(), topic.configs());
        return assignments;
    }

    private static void throwIfBarred(Collection<List<Integer>> assignments, Map<Integer, String> barred) {
        StoreEncryptionRules.refusal(assignments.stream().flatMap(List::stream).toList(), barred)
                .ifPresent(refusal -> {
                    throw refusal;
                });
    }

    private static ReplicaPlacer placer(ClusterView cluster, int replicas, Map<Integer, String> barred) {
        var allowed = cluster.liveBrokers().stream()
                .filter(broker -> !barred.containsKey(broker.id()))
                .toList();
        if (replicas > allowed.size() && replicas <= cluster.liveBrokers().size()) {
            throw new ApiException(
                    Errors.INVALID_REPLICATION_FACTOR,
                    "Replication factor: " + replicas + " larger than available brokers: " + allowed.size()
                            + ". The topic is encrypted, but " + StoreEncryptionRules.summary(barred.values()) + ".");
        }
        return new ClusterView(allowed, cluster.topics(), cluster.deleting(), cluster.drained()).placer(replicas);
    }

    private static ApiException exists(String topic, boolean deleting) {
        return new ApiException(
                Errors.TOPIC_ALREADY_EXISTS,
                deleting ? "Topic '" + topic + "' is marked for deletion." : "Topic '" + topic + "' already exists.");
    }

    private static TopicAssignment assignment(
            String topic, Optional<Uuid> topicId, Map<Integer, List<Integer>> assignments) {
        Map<Integer, ReplicaAssignment> partitions = new TreeMap<>();
        assignments.forEach((partition, replicas) -> partitions.put(partition, ReplicaAssignment.of(replicas)));
        return new TopicAssignment(topic, topicId, partitions);
    }

    /** Writes the topic and its configuration in one transaction, so that no reader sees one without the other. */
    private CompletableFuture<Void> write(NewTopic topic, TopicAssignment assignment) {
        ConfigEntity entity = ConfigEntity.topic(topic.name());
        String configPath = ConfigZNode.path(entity);
        byte[] configData = ConfigZNode.encode(ExtraTopicConfigs.select(topic.name(), topic.configs(), false));
        Write createTopic = Write.create(TopicZNode.path(topic.name()), TopicZNode.encode(assignment));
        return extras.creation(
                        topic.name(),
                        assignment.topicId(),
                        ExtraTopicConfigs.select(topic.name(), topic.configs(), true))
                .thenCompose(further -> {
                    List<Write> writes = new ArrayList<>(List.of(Write.create(configPath, configData)));
                    writes.addAll(further);
                    writes.add(createTopic);
                    return create(topic.name(), assignment, writes).exceptionallyCompose(thrown -> {
                        if (MetadataStoreException.codeOf(thrown) != Code.NODE_EXISTS) {
                            return CompletableFuture.failedFuture(thrown);
                        }
                        // A deletion by hand has left the configuration, and brokers may have read it. The transaction
                        // still creates the topic, so it cannot overwrite the settings of one that exists.
                        List<Write> again = new ArrayList<>(writes);
                        again.set(0, Write.setData(configPath, configData, MetadataStore.ANY_VERSION));
                        again.add(Write.createSequential(
                                ConfigChangeZNode.createPath(entity), ConfigChangeZNode.encode(entity)));
                        return create(topic.name(), assignment, again);
                    });
                });
    }

    private CompletableFuture<Void> create(String topic, TopicAssignment assignment, List<Write> writes) {
        return store.multi(writes)
                .thenRun(() -> {})
                .exceptionallyCompose(thrown -> afterFailedCreate(topic, assignment, thrown));
    }

    /** Finds out whether the topic was created after all. Fails with the store's error if the topic does not exist. */
    private CompletableFuture<Void> afterFailedCreate(String topic, TopicAssignment assignment, Throwable thrown) {
        MetadataStoreException.Code code = MetadataStoreException.codeOf(thrown);
        if (code != Code.NODE_EXISTS && !code.isAmbiguous()) {
            return CompletableFuture.failedFuture(thrown);
        }
        return StoreFutures.orElse(store.get(TopicZNode.path(topic)), Code.NO_NODE, null)
                .thenCompose(node -> {
                    if (node == null) {
                        return CompletableFuture.failedFuture(thrown);
                    }
                    // After a lost reply, the topic id shows whether this request created the topic.
                    // Without topic ids, the assignment shows it.
                    TopicAssignment found = TopicZNode.decode(topic, node.data());
                    boolean ours = assignment.topicId().isPresent()
                            ? found.topicId().equals(assignment.topicId())
                            : code.isAmbiguous() && found.equals(assignment);
                    return ours
                            ? CompletableFuture.completedFuture(null)
                            : CompletableFuture.failedFuture(exists(topic, false));
                });
    }

    @Override
    public Map<String, CompletableFuture<Optional<Uuid>>> deleteTopics(Collection<String> topics) {
        Map<String, CompletableFuture<Optional<Uuid>>> outcomes = new LinkedHashMap<>();
        topics.forEach(topic -> outcomes.put(topic, unwrapped(deleteTopic(topic))));
        return outcomes;
    }

    private CompletableFuture<Optional<Uuid>> deleteTopic(String topic) {
        return existing(topic).thenCompose(node -> {
            Optional<Uuid> topicId = TopicZNode.decode(topic, node.data()).topicId();
            return StoreFutures.orElse(
                            store.multi(List.of(Write.create(DeleteTopicsZNode.path(topic), null))),
                            Code.NODE_EXISTS,
                            List.of())
                    .thenApply(done -> topicId);
        });
    }

    /** Watches the topic's deletion mark. The mark is the last znode that the controller deletes, and nothing else changes it. */
    @Override
    public CompletableFuture<Void> awaitDeletion(String topic, long timeoutMs) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Future<?> timeout = timer.schedule(() -> ended.complete(null), timeoutMs, TimeUnit.MILLISECONDS);
        store.get(DeleteTopicsZNode.path(topic), path -> ended.complete(null)).whenComplete((mark, thrown) -> {
            if (thrown != null) {
                ended.complete(null);
            }
        });
        return ended.thenRun(() -> timeout.cancel(false));
    }

    @Override
    public Map<String, CompletableFuture<Void>> createPartitions(
            Collection<NewPartitions> topics, boolean validateOnly) {
        CompletableFuture<ClusterView> view = ClusterView.read(store);
        List<String> names = topics.stream().map(NewPartitions::topic).toList();
        CompletableFuture<Limits> limits =
                view.thenCompose(cluster -> encryption.limits(names, cluster.liveBrokerIds()));
        Map<String, CompletableFuture<Void>> outcomes = new LinkedHashMap<>();
        for (NewPartitions topic : topics) {
            outcomes.put(
                    topic.topic(),
                    unwrapped(limits.thenCombine(
                                    existing(topic.topic()),
                                    (found, node) -> extend(topic, view.join(), found.barred(topic.topic()), node))
                            .thenCompose(write -> validateOnly
                                    ? CompletableFuture.completedFuture(null)
                                    : store.multi(List.of(write)).thenApply(results -> null))));
        }
        return outcomes;
    }

    private static Write extend(NewPartitions wanted, ClusterView cluster, Map<Integer, String> barred, Node node) {
        String topic = wanted.topic();
        TopicAssignment current = TopicZNode.decode(topic, node.data());
        throwIfNotExtensible(wanted, current, cluster.deleting().contains(topic));
        int have = current.partitions().size();
        int added = wanted.totalCount() - have;
        List<Integer> first = requireNonNull(current.partitions().get(0)).replicas();
        Map<Integer, ReplicaAssignment> partitions = new TreeMap<>(current.partitions());
        if (wanted.assignments().isPresent()) {
            List<List<Integer>> byHand = wanted.assignments().get();
            TopicRules.throwIfInvalidExtension(byHand, have, first.size(), cluster.liveBrokerIds());
            throwIfBarred(byHand, barred);
            for (int i = 0; i < added; i++) {
                partitions.put(have + i, ReplicaAssignment.of(byHand.get(i)));
            }
        } else {
            placer(cluster, first.size(), barred)
                    .extend(have, added, first.size(), first.get(0))
                    .forEach((partition, replicas) -> partitions.put(partition, ReplicaAssignment.of(replicas)));
        }
        LOG.info("Creating {} partitions for '{}'", added, topic);
        byte[] data = TopicZNode.encode(current.withPartitions(partitions));
        return Write.setData(TopicZNode.path(topic), data, node.stat().version());
    }

    private static void throwIfNotExtensible(NewPartitions wanted, TopicAssignment current, boolean deleting) {
        int have = current.partitions().size();
        if (deleting) {
            throw unknown(wanted.topic());
        }
        if (current.partitions().values().stream().anyMatch(ReplicaAssignment::isBeingReassigned)) {
            throw new ApiException(
                    Errors.REASSIGNMENT_IN_PROGRESS,
                    "A partition reassignment is in progress for the topic '" + wanted.topic() + "'.");
        }
        if (wanted.totalCount() < have) {
            throw new ApiException(
                    Errors.INVALID_PARTITIONS,
                    "Topic currently has " + have + " partitions, which is higher than the requested "
                            + wanted.totalCount() + ".");
        }
        if (wanted.totalCount() == have) {
            throw new ApiException(Errors.INVALID_PARTITIONS, "Topic already has " + have + " partitions.");
        }
        int added = wanted.totalCount() - have;
        int given = wanted.assignments().map(List::size).orElse(added);
        if (given != added) {
            throw new ApiException(
                    Errors.INVALID_REPLICA_ASSIGNMENT,
                    "Increasing the number of partitions by " + added + " but " + given + " assignments provided.");
        }
    }

    private CompletableFuture<Node> existing(String topic) {
        if (!TopicNames.isValid(topic)) {
            return CompletableFuture.failedFuture(unknown(topic));
        }
        return StoreFutures.orElse(store.get(TopicZNode.path(topic)), Code.NO_NODE, null)
                .thenApply(node -> {
                    if (node == null) {
                        throw unknown(topic);
                    }
                    return node;
                });
    }

    private static ApiException unknown(String topic) {
        return new ApiException(Errors.UNKNOWN_TOPIC_OR_PARTITION, "The topic '" + topic + "' does not exist.");
    }

    /** Unwraps the cause of a failure. If the store did not answer, the client gets REQUEST_TIMED_OUT. */
    private static <T> CompletableFuture<T> unwrapped(CompletableFuture<T> future) {
        return future.exceptionallyCompose(thrown -> {
            Throwable cause = Futures.cause(thrown);
            if (cause instanceof MetadataStoreException e && e.code().isAmbiguous()) {
                cause = new ApiException(Errors.REQUEST_TIMED_OUT, "ZooKeeper did not answer; try again.", e);
            } else if (cause instanceof MetadataStoreException e && e.code() == Code.BAD_VERSION) {
                cause = new ApiException(
                        Errors.REQUEST_TIMED_OUT, "The topic was changed at the same time; try again.", e);
            } else if (!(cause instanceof ApiException)) {
                // The client gets only UNKNOWN_SERVER_ERROR.
                LOG.error("A topic could not be created, extended or deleted", cause);
            }
            return CompletableFuture.failedFuture(cause);
        });
    }
}
