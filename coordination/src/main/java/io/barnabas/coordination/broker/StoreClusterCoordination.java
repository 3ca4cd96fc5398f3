package io.barnabas.coordination.broker;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.AclStore;
import io.barnabas.coordination.BalancerStore;
import io.barnabas.coordination.BrokerChannel;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.ConsumerOffsets;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.ControllerConfig;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.DelegationTokenStore;
import io.barnabas.coordination.EncryptionRules;
import io.barnabas.coordination.ErasureStore;
import io.barnabas.coordination.FailureDetectionConfig;
import io.barnabas.coordination.LinkFailure;
import io.barnabas.coordination.ProducerIdAllocator;
import io.barnabas.coordination.RestartStore;
import io.barnabas.coordination.SessionListener;
import io.barnabas.coordination.TierRegistry;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.coordination.TopicAdminConfig;
import io.barnabas.coordination.acl.StoreAclStore;
import io.barnabas.coordination.controller.StoreController;
import io.barnabas.coordination.failure.FailureDetector;
import io.barnabas.coordination.failure.FailureMarkZNodes;
import io.barnabas.coordination.store.ClusterRoot;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.SessionStateListener;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.StoreProducerIdAllocator;
import io.barnabas.coordination.store.StoredElections;
import io.barnabas.coordination.znode.BarnabasZNode;
import io.barnabas.coordination.znode.BrokerSequenceIdZNode;
import io.barnabas.coordination.znode.ClusterIdZNode;
import io.barnabas.coordination.znode.ConfigChangeZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.LogDirEventNotificationZNode;
import io.barnabas.coordination.znode.PersistentZNodes;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.diagnosis.LeaderlessPartition;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.BrokerStart;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a broker to the cluster through a {@link MetadataStore}: ZooKeeper's or the one in memory. It renews the
 * registration and the candidacy after a lost session. The broker is fenced as soon as the session ends. It then
 * registers first and takes part in elections second.
 */
public final class StoreClusterCoordination implements ClusterCoordination {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.KafkaServer");
    private static final int START_TIMEOUT_S = 60;
    private static final long REREGISTER_BACKOFF_MS = 1_000;
    private static final int MAX_NOTIFICATIONS = 60;
    private static final long NOTIFICATION_BACKOFF_S = 5;

    private final MetadataStore store;
    private final CoordinationEnvironment environment;
    private final ScheduledExecutorService timer;
    private final BrokerRegistry registry;
    private final StoreTopicAdmin topicAdmin;
    private final StoreConfigStore configStore;
    private final List<SessionListener> listeners = new CopyOnWriteArrayList<>();

    private volatile @Nullable BrokerRegistration registration;
    private volatile @Nullable StoreController controller;
    private volatile @Nullable FailureDetector detector;
    private volatile boolean leaving;
    private volatile boolean closed;

    /**
     * Makes sure that the folders every broker needs exist. Blocks shortly.
     *
     * @param store connected; closed together with this
     * @throws CoordinationException if the store refuses the writes or does not respond
     */
    public StoreClusterCoordination(
            MetadataStore store, CoordinationEnvironment environment, TopicAdminConfig topicAdminConfig) {
        this.store = store;
        this.environment = environment;
        this.timer = environment.threads().loop("coordination-timer");
        this.registry = new BrokerRegistry(store, environment, timer);
        this.topicAdmin = new StoreTopicAdmin(store, environment, timer, topicAdminConfig);
        this.configStore = new StoreConfigStore(store, environment.time(), timer, environment.metrics());
        registry.setVanishedListener(this::onRegistrationRemoved);
        store.addSessionStateListener(new Sessions());
        List<String> folders = new ArrayList<>(PersistentZNodes.paths());
        folders.addAll(ConfigChangeZNode.OUR_FOLDERS);
        await(StoreFutures.repeatIfUnanswered(() -> StoreFutures.createMissing(store, folders)));
    }

    @Override
    public String clusterId(Map<String, String> firstLevels) {
        return await(StoreFutures.repeatIfUnanswered(() -> ClusterRoot.clusterId(store)
                .thenCompose(
                        id -> id.isPresent() ? CompletableFuture.completedFuture(id) : createClusterId(firstLevels))
                .thenApply(Optional::orElseThrow)));
    }

    private CompletableFuture<Optional<String>> createClusterId(Map<String, String> firstLevels) {
        Write id = Write.create(
                ClusterIdZNode.PATH,
                ClusterIdZNode.encode(environment.uuids().get().toString()));
        String levelsPath = ConfigZNode.path(ConfigEntity.features());
        Write levels = Write.create(levelsPath, ConfigZNode.encode(firstLevels));
        return StoreFutures.createMissing(
                        store, List.of(ClusterIdZNode.PARENT, ConfigZNode.typePath(ConfigEntity.FEATURES)))
                .thenCompose(nothing -> store.exists(levelsPath, null))
                .thenCompose(stored -> StoreFutures.orElse(
                        store.multi(stored.isPresent() || firstLevels.isEmpty() ? List.of(id) : List.of(id, levels)),
                        Code.NODE_EXISTS,
                        List.of()))
                // Another broker may have been faster. The stored value counts.
                .thenCompose(done -> ClusterRoot.clusterId(store));
    }

    @Override
    public int generateBrokerId(int reservedBrokerMaxId) {
        // Any version: the version itself is the counter, and the store hands out each of them once.
        Write count = Write.setData(BrokerSequenceIdZNode.PATH, null, MetadataStore.ANY_VERSION);
        return await(StoreFutures.repeatIfUnanswered(() -> store.multi(List.of(count)))
                .thenApply(results -> reservedBrokerMaxId
                        + results.get(0).stat().orElseThrow().version()));
    }

    @Override
    public void throwIfIdIsTaken(int brokerId, List<EndPoint> endPoints) {
        await(StoreFutures.repeatIfUnanswered(() -> registry.checkId(brokerId, endPoints)));
    }

    @Override
    public CompletableFuture<Long> registerBroker(BrokerRegistration newRegistration, BrokerStart start) {
        return registry.register(newRegistration, start).handle((epoch, thrown) -> {
            if (thrown == null) {
                registration = newRegistration;
                return epoch;
            }
            Throwable cause = Futures.cause(thrown);
            throw cause instanceof CoordinationException e ? e : new CoordinationException(cause.getMessage(), cause);
        });
    }

    @Override
    public void updateEndPoints(List<EndPoint> endPoints) {
        registration = requireNonNull(registration).withEndPoints(endPoints);
        updateRegistration();
    }

    private void updateRegistration() {
        BrokerRegistration current = requireNonNull(registration);
        registry.update(current).whenComplete((done, thrown) -> {
            if (thrown != null && !closed && current == registration) {
                LOG.warn(
                        "Could not announce the changed listeners, retrying: {}",
                        Futures.cause(thrown).getMessage());
                timer.schedule(this::updateRegistration, REREGISTER_BACKOFF_MS, TimeUnit.MILLISECONDS);
            }
        });
    }

    @Override
    public void recordProgress() {
        // Without a registration, the counter may belong to another process.
        if (!closed && registry.brokerEpoch() != BrokerRegistration.NO_EPOCH) {
            registry.restoreDetector().advance();
        }
    }

    @Override
    public boolean isRestored() {
        return registry.restoreDetector().isRestored();
    }

    @Override
    public long brokerEpoch() {
        return registry.brokerEpoch();
    }

    @Override
    public long lastBrokerEpoch() {
        return registry.lastBrokerEpoch();
    }

    @Override
    public Controller startController(ControllerConfig config, BrokerChannel channel) {
        StoreController started =
                new StoreController(store, environment, configStore, encryptionRules(), config, channel);
        controller = started;
        configStore.addListener((entity, overrides) -> started.onConfigChange(entity));
        started.start();
        return started;
    }

    /** Returns the controller, or null until it has been started. For the simulation's checks. */
    public @Nullable StoreController controller() {
        return controller;
    }

    @Override
    public TopicAdmin topicAdmin() {
        return topicAdmin;
    }

    @Override
    public AclStore aclStore(int changeTimeoutMs) {
        return new StoreAclStore(store, environment.time(), timer, environment.metrics(), changeTimeoutMs);
    }

    @Override
    public CompletableFuture<Optional<LeaderlessPartition.Stored>> storedElection(LeaderlessPartition partition) {
        return StoredElections.read(store, partition);
    }

    @Override
    public CompletableFuture<LeaderAndIsr> storedLeaderAndIsr(TopicPartition partition) {
        return store.sync()
                .thenCompose(synced -> store.get(TopicPartitionZNode.statePath(partition)))
                .thenApply(node -> TopicPartitionZNode.decode(
                                partition, node.data(), node.stat().version())
                        .leaderAndIsr());
    }

    @Override
    public CompletableFuture<Map<TopicPartition, PartitionImage>> storedPartitions(Map<TopicPartition, Uuid> topicIds) {
        return StoredPartitions.read(store, topicIds.keySet(), (partition, topic) -> topic.topicId()
                .filter(id -> id.equals(topicIds.get(partition)))
                .isPresent());
    }

    @Override
    public CompletableFuture<Map<String, String>> featureObstacles(List<String> features, boolean assigned) {
        return new FeatureObstacles(store, features).find(assigned);
    }

    @Override
    public TierRegistry tierRegistry() {
        return new StoreTierRegistry(store);
    }

    @Override
    public EncryptionRules encryptionRules() {
        return new StoreEncryptionRules(store);
    }

    @Override
    public BalancerStore balancerStore(int brokerId, Runnable onChange) {
        return new StoreBalancerStore(store, configStore, brokerId, onChange);
    }

    @Override
    public ErasureStore erasureStore() {
        return new StoreErasureStore(store);
    }

    @Override
    public RestartStore restartStore() {
        return new StoreRestartStore(store, configStore);
    }

    @Override
    public ConsumerOffsets consumerOffsets() {
        return new StoreConsumerOffsets(store);
    }

    @Override
    public DelegationTokenStore delegationTokenStore() {
        return new StoreDelegationTokenStore(store, environment.time(), timer, environment.metrics());
    }

    @Override
    public ConfigStore configStore() {
        return configStore;
    }

    @Override
    public ProducerIdAllocator producerIdAllocator(int brokerId) {
        return new StoreProducerIdAllocator(store, brokerId, List.of(), this::recordProgress);
    }

    @Override
    public List<LinkFailure> silentLinks() {
        FailureDetector started = detector;
        return started == null ? List.of() : started.silentLinks();
    }

    @Override
    public void startFailureDetection(FailureDetectionConfig config) {
        BrokerRegistration current = registration;
        if (config.enable() && current != null) {
            detector = new FailureDetector(store, environment, timer, config);
            long epoch = registry.brokerEpoch();
            if (epoch != BrokerRegistration.NO_EPOCH) {
                detector.onRegistered(current.withEpoch(epoch));
            }
        }
    }

    @Override
    public void suspect(int brokerId) {
        toDetector(started -> started.suspect(brokerId));
    }

    @Override
    public void leave() {
        leaving = true;
        toDetector(FailureDetector::leave);
    }

    @Override
    public CompletableFuture<?> recordStop(int brokerId, Set<TopicPartition> ahead, Set<TopicPartition> withLeader) {
        long epoch = registry.brokerEpoch();
        return epoch == BrokerRegistration.NO_EPOCH
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.allOf(
                        CleanStops.write(store, brokerId, epoch, ahead, withLeader),
                        registry.restoreDetector().flush());
    }

    private void toDetector(Consumer<FailureDetector> news) {
        FailureDetector started = detector;
        if (started != null) {
            news.accept(started);
        }
    }

    @Override
    public void requestLeaderAndIsr(int brokerId) {
        requestLeaderAndIsr(brokerId, MAX_NOTIFICATIONS);
    }

    /**
     * Writes the notification of a failed log directory, with retries. If the reply to a notification is lost, it may be sent twice, which
     * is harmless.
     */
    private void requestLeaderAndIsr(int brokerId, int attempts) {
        Write event = Write.createSequential(
                LogDirEventNotificationZNode.createPath(), LogDirEventNotificationZNode.encode(brokerId));
        store.multi(List.of(event)).whenComplete((done, thrown) -> {
            if (thrown == null || closed) {
                return;
            }
            LOG.warn(
                    "Could not notify the controller that replicas have gone offline or come back, retrying: {}",
                    Futures.cause(thrown).getMessage());
            if (attempts > 1) {
                timer.schedule(
                        () -> requestLeaderAndIsr(brokerId, attempts - 1), NOTIFICATION_BACKOFF_S, TimeUnit.SECONDS);
            }
        });
    }

    @Override
    public CompletableFuture<Long> storeTimeMs() {
        // ZooKeeper tells its time only in the stat of a znode. This one exists only inside the transaction.
        return store.multi(List.of(
                        Write.createEphemeral(BarnabasZNode.CLOCK, new byte[0]),
                        Write.setData(BarnabasZNode.CLOCK, null, 0),
                        Write.delete(BarnabasZNode.CLOCK, 1)))
                .thenApply(results -> results.get(1).stat().orElseThrow().createdMs());
    }

    @Override
    public Optional<String> connectionProblem() {
        return store.connectionProblem();
    }

    @Override
    public void addSessionListener(SessionListener listener) {
        listeners.add(listener);
    }

    @Override
    public void close() {
        closed = true;
        if (controller != null) {
            controller.close();
        }
        store.close();
        timer.shutdown();
        registry.restoreDetector().close();
        toDetector(FailureDetector::close);
    }

    private static <T> T await(CompletableFuture<T> future) {
        try {
            return future.orTimeout(START_TIMEOUT_S, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            Throwable cause = Futures.cause(e);
            if (cause instanceof MetadataStoreException answer && answer.code() == Code.NO_AUTH) {
                throw new CoordinationException(
                        "ZooKeeper refuses this broker the right to write: "
                                + answer.getMessage()
                                + ". Check zookeeper.set.acl and the broker's ZooKeeper credentials.",
                        answer);
            }
            throw cause instanceof CoordinationException known
                    ? known
                    : new CoordinationException("ZooKeeper does not answer: " + cause, cause);
        }
    }

    private void reregister(long sessionId) {
        BrokerRegistration current = registration;
        if (current == null || leaving || closed || store.sessionId() != sessionId) {
            return;
        }
        registry.register(current).whenComplete((epoch, thrown) -> {
            if (thrown == null) {
                if (current != registration) {
                    // The listeners have changed meanwhile.
                    updateRegistration();
                }
                toDetector(started -> started.onRegistered(current.withEpoch(epoch)));
                listeners.forEach(listener -> listener.onReregistered(epoch));
                if (controller != null) {
                    controller.onNewSession();
                }
                return;
            }
            LOG.error(
                    "Could not register broker {} again, retrying: {}",
                    current.id(),
                    Futures.cause(thrown).getMessage());
            if (!closed) {
                timer.schedule(() -> reregister(sessionId), REREGISTER_BACKOFF_MS, TimeUnit.MILLISECONDS);
            }
        });
    }

    /** Gives up the leaderships and registers again, after other brokers or an operator have removed this broker's registration. */
    private void onRegistrationRemoved(long removedEpoch) {
        BrokerRegistration current = registration;
        if (current == null || leaving || closed) {
            return;
        }
        LOG.warn(
                "The registration of broker {} (epoch {}) was removed although its ZooKeeper session is "
                        + "alive. Giving up all leaderships and registering again",
                current.id(),
                removedEpoch);
        long sessionId = store.sessionId();
        registry.unregistered();
        toDetector(FailureDetector::onUnregistered);
        if (controller != null) {
            controller.onSessionLost();
        }
        listeners.forEach(listener -> listener.onRegistrationEnded(removedEpoch));
        FailureMarkZNodes.spare(
                        store, current.id(), removedEpoch, environment.time().milliseconds())
                .whenComplete((nothing, thrown) -> {
                    if (thrown != null) {
                        LOG.warn("Could not write the liveness mark of broker {}", current.id(), thrown);
                    }
                    reregister(sessionId);
                });
    }

    private final class Sessions implements SessionStateListener {
        @Override
        public void onSuspended() {
            if (controller != null) {
                controller.onSuspended();
            }
            listeners.forEach(SessionListener::onSuspended);
        }

        @Override
        public void onReconnected() {
            if (controller != null) {
                controller.onReconnected();
            }
            listeners.forEach(SessionListener::onReconnected);
        }

        @Override
        public void onLost() {
            registry.unregistered();
            toDetector(FailureDetector::onUnregistered);
            if (controller != null) {
                controller.onSessionLost();
            }
            listeners.forEach(SessionListener::onSessionLost);
        }

        @Override
        public void onNewSession(long sessionId) {
            long ended = registry.lastBrokerEpoch();
            // A session can also end before the first registration, while the broker loads its logs.
            if (ended != BrokerRegistration.NO_EPOCH) {
                listeners.forEach(listener -> listener.onRegistrationEnded(ended));
            }
            reregister(sessionId);
        }
    }
}
