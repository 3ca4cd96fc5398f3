package io.barnabas.server;

import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.controller.InterBrokerProtocol;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.ConfigStore.ConfigChangeListener;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.ControllerConfig;
import io.barnabas.coordination.SessionListener;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.group.GroupFeature;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.share.ShareGroupFeature;
import io.barnabas.feature.share.coordinator.ShareProgress;
import io.barnabas.feature.token.DelegationTokens;
import io.barnabas.feature.token.TokenFeature;
import io.barnabas.feature.transaction.coordinator.CoordinatorVerifier;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.BrokerStart;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.CommonHeap;
import io.barnabas.server.config.DynamicBrokerConfig;
import io.barnabas.server.config.HeapBudget;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.NetworkConfigs;
import io.barnabas.server.config.keys.QuotaConfigs;
import io.barnabas.server.config.keys.ReplicationConfigs;
import io.barnabas.server.config.keys.ServerConfigs;
import io.barnabas.server.controlplane.AlterPartitionManager;
import io.barnabas.server.controlplane.ControlledShutdown;
import io.barnabas.server.controlplane.ControllerChangeLogger;
import io.barnabas.server.controlplane.ControllerChannelManager;
import io.barnabas.server.controlplane.ControllerFinder;
import io.barnabas.server.controlplane.LinkToController;
import io.barnabas.server.controlplane.LocalBroker;
import io.barnabas.server.fetch.FetchSessionCache;
import io.barnabas.server.fetch.FetchSessions;
import io.barnabas.server.fetcher.FetcherConfig;
import io.barnabas.server.fetcher.LeaderFetchers;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.AutoTopicCreation;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.server.handler.RequestObserver;
import io.barnabas.server.handler.admin.ControllerOrderHandler;
import io.barnabas.server.handler.config.ConfigAlteration;
import io.barnabas.server.handler.records.ProduceHandler;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.metadata.MetadataWaits;
import io.barnabas.server.metrics.PurgatoryMetrics;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.quota.QuotaWindows;
import io.barnabas.server.quota.ReplicationQuotas;
import io.barnabas.server.quota.StoredClientQuotas;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.replica.ReplicaManagerConfig;
import io.barnabas.server.replica.ReplicaPeers;
import io.barnabas.server.replica.append.ValidationPool;
import io.barnabas.server.replica.waiting.RequestTimer;
import io.barnabas.server.threads.BrokerExecutors;
import io.barnabas.storage.log.DiskState;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.log.cleaner.TombstoneHolds;
import io.barnabas.storage.manager.LogDirWatcher;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A broker without its sockets, disks, threads and ZooKeeper session, which come through {@link BrokerPorts}. It serves
 * requests, keeps replicas, runs the {@link BrokerFeatures}, and may become the controller. {@link KafkaServer}
 * runs it on the real machine. The simulation runs a whole cluster of them on one thread.
 *
 * <p>Order of use: the constructor, {@link #handlers} for the receiver of requests, {@link #register} when the logs are loaded,
 * {@link #start}.
 */
public final class Broker {
    private final int brokerId;
    private final KafkaConfig config;
    private final int fileMinIsr;
    private final DynamicBrokerConfig dynamicConfig;
    private final ReplicationQuotas quotas;
    private final StoredClientQuotas clientQuotas;
    private final BrokerPorts ports;
    private final MetadataCache metadataCache = new MetadataCache();
    private final CommonHeap heap = CommonHeap.of(HeapBudget.sharedBytes());
    private final LeaderFetchers fetchers;
    private final ReplicaManager replicaManager;
    private final ProduceHandler.Decompression decompression;
    private final ControllerFinder controllerFinder;
    private final LinkToController linkToController;
    private final LocalBroker localBroker;
    private final CoordinatorVerifier transactionVerifier;
    private final BrokerFeatures features;
    private final ApiServices services;
    private final RequestHandlers handlers;
    private volatile Controller controller;

    /**
     * Creates and connects the components of a broker.
     *
     * @param brokerId this broker's id
     * @param clusterId the cluster it belongs to
     * @param brokerConfigs the file's configuration with what is stored for this broker
     */
    public Broker(int brokerId, String clusterId, BrokerConfigs brokerConfigs, BrokerPorts ports) {
        this.brokerId = brokerId;
        this.config = brokerConfigs.effective();
        this.fileMinIsr = brokerConfigs.fileConfig().minInsyncReplicas();
        this.ports = ports;
        BrokerExecutors executors = ports.executors();
        this.dynamicConfig = new DynamicBrokerConfig(brokerId, brokerConfigs, executors.scheduler());
        this.quotas = quotas();
        this.fetchers = new LeaderFetchers(
                FetcherConfig.of(brokerId, () -> dynamicConfig.current().effective()),
                new LeaderFetchers.Ports(
                        ports.links(),
                        this::endPointOf,
                        // Without a session, too: a fetch without an epoch counts for the next registration.
                        ports.coordination()::lastBrokerEpoch,
                        new FollowerQuota(quotas.follower()),
                        ports.metrics()));
        dynamicConfig.addReconfigurable(BrokerReconfigurables.fetchers(fetchers));
        dynamicConfig.addReconfigurable(BrokerReconfigurables.verification());
        metadataCache.addListener((image, delta) -> {
            if (delta.hasBrokerChanges()) {
                fetchers.onMetadataChange();
            }
        });
        logControllerChanges();
        InterBrokerProtocol protocol =
                InterBrokerProtocol.parse(config.interBrokerProtocolVersion().toString());
        this.controllerFinder =
                new ControllerFinder(brokerId, () -> controller, metadataCache, this::controllerEndPointOf);
        this.linkToController = linkToController(protocol);
        this.transactionVerifier = transactionVerifier(protocol);
        this.replicaManager = replicaManager(protocol);
        this.decompression = CoreHandlers.decompression(executors, replicaManager, ports.time());
        ports.coordination().addSessionListener(new SessionListener() {
            @Override
            public void onRegistrationEnded(long brokerEpoch) {
                replicaManager.fence(brokerEpoch, executors.stateChanges());
            }
        });
        this.localBroker = new LocalBroker(replicaManager, executors.stateChanges());
        FeatureContext context = featureContext();
        this.features = BrokerFeatures.of(
                context,
                ports.storage(),
                ports.authorizer(),
                ports.plugins().host(),
                ports.auditor(),
                ports.certificates());
        ClientQuotas limits = clientLimits();
        this.clientQuotas = new StoredClientQuotas(ports.coordination().configStore(), limits, executors.scheduler());
        this.services = services(context);
        this.handlers = new RequestHandlers(
                allHandlers(clusterId),
                ports.auditor().watch(ports.authorizer()),
                features.collect(Feature::observers).stream().reduce(ports.observer(), RequestObserver::and),
                ports.auditor(),
                limits,
                ports.plugins().host(),
                features.get(CoreFeatures.Levels.class).levels()::levels);
    }

    private LinkToController linkToController(InterBrokerProtocol protocol) {
        return new LinkToController(
                brokerId,
                controllerFinder,
                ports.links(),
                protocol,
                config.get(ReplicationConfigs.CONTROLLER_SOCKET_TIMEOUT_MS),
                ports.executors().coordinatorTimers(),
                ports.time());
    }

    private FeatureContext featureContext() {
        return new FeatureContext(
                brokerId,
                () -> dynamicConfig.current().effective(),
                metadataCache,
                replicaManager,
                ports.coordination(),
                ports.links(),
                this::endPointOf,
                ports.executors(),
                ports.time(),
                ports.uuids(),
                ports.metrics());
    }

    private ClientQuotas clientLimits() {
        ClientQuotas limits = new ClientQuotas(
                windows(QuotaConfigs.QUOTA_WINDOW_NUM, QuotaConfigs.QUOTA_WINDOW_SIZE_SECONDS),
                windows(QuotaConfigs.CONTROLLER_QUOTA_WINDOW_NUM, QuotaConfigs.CONTROLLER_QUOTA_WINDOW_SIZE_SECONDS),
                ports.time(),
                ports.plugins().quotaCallback());
        if (limits.hasCallback()) {
            metadataCache.addListener(
                    (image, delta) -> ports.plugins().quotaCallback().onMetadata(image));
        }
        return limits;
    }

    private void logControllerChanges() {
        ControllerChangeLogger logger =
                new ControllerChangeLogger(brokerId, config.listeners().controllerListenerName());
        metadataCache.addListener((image, delta) -> logger.onMetadataChange(image));
    }

    private CoordinatorVerifier transactionVerifier(InterBrokerProtocol protocol) {
        return new CoordinatorVerifier(
                brokerId,
                metadataCache,
                this::endPointOf,
                ports.links(),
                protocol,
                config.get(ServerConfigs.REQUEST_TIMEOUT_MS),
                ports.time(),
                ports.metrics());
    }

    private ReplicaManager replicaManager(InterBrokerProtocol protocol) {
        BrokerExecutors executors = ports.executors();
        return new ReplicaManager(
                ReplicaManagerConfig.of(brokerId, config, heap.state()),
                ports.storage().logs(),
                metadataCache,
                new RequestTimer(executors.scheduler()),
                new ReplicaPeers(
                        ports.coordination()::brokerEpoch,
                        fetchers,
                        new AlterPartitionManager(
                                brokerId,
                                ports.coordination()::brokerEpoch,
                                linkToController,
                                protocol,
                                executors.coordinatorTimers()),
                        quotas.leader(),
                        quotas.alterLogDirs()),
                executors.networkThreads(),
                ports.time(),
                ports.metrics());
    }

    /** Limits on replication; they follow what is set for this broker and for topics while it runs. */
    private ReplicationQuotas quotas() {
        ReplicationQuotas limits = new ReplicationQuotas(
                brokerId,
                new ReplicationQuotas.Windows(
                        config.get(QuotaConfigs.REPLICATION_QUOTA_WINDOW_NUM),
                        TimeUnit.SECONDS.toMillis(config.get(QuotaConfigs.REPLICATION_QUOTA_WINDOW_SIZE_SECONDS)),
                        config.get(QuotaConfigs.ALTER_LOG_DIRS_REPLICATION_QUOTA_WINDOW_NUM),
                        TimeUnit.SECONDS.toMillis(
                                config.get(QuotaConfigs.ALTER_LOG_DIRS_REPLICATION_QUOTA_WINDOW_SIZE_SECONDS))),
                ports.time()::milliseconds);
        dynamicConfig.addListener(
                configs -> limits.onBrokerConfig(configs.defaultOverrides(), configs.brokerOverrides()));
        return limits;
    }

    private QuotaWindows windows(ConfigKey<Integer> count, ConfigKey<Integer> seconds) {
        return new QuotaWindows(config.get(count), TimeUnit.SECONDS.toMillis(config.get(seconds)));
    }

    private ApiServices services(FeatureContext context) {
        MetadataWaits waits = new MetadataWaits(metadataCache, ports.executors().scheduler());
        PurgatoryMetrics.register(ports.metrics(), "topic", waits::size);
        ports.metrics()
                .gauge(
                        MetricName.of("kafka.server", "MetadataLoader", "CurrentControllerId"),
                        () -> metadataCache.image().controllerId());
        ClusterCoordination coordination = ports.coordination();
        BrokerPlugins plugins = ports.plugins();
        TopicAdmin topicAdmin = plugins.topicPolicy() == null
                ? coordination.topicAdmin()
                : new PolicyTopicAdmin(coordination.topicAdmin(), plugins.topicPolicy());
        return new ApiServices(
                replicaManager,
                metadataCache,
                waits,
                topicAdmin,
                new AutoTopicCreation(topicAdmin, config, ports.auditor()),
                coordination.configStore(),
                context::brokerClient,
                () -> controller,
                dynamicConfig::current,
                transactionVerifier,
                () -> features.get(CoreFeatures.Levels.class).levels().levels());
    }

    private List<RequestHandler<?>> allHandlers(String clusterId) {
        FetchSessionCache cache = new FetchSessionCache(
                config.fetch().incrementalFetchSessionCacheSlots(),
                config.get(NetworkConfigs.CONNECTIONS_MAX_IDLE_MS),
                ports.sessionIds());
        cache.register(ports.metrics());
        FetchSessions sessions = new FetchSessions(cache, replicaManager::topicName, ports.time()::milliseconds);
        List<RequestHandler<?>> all = new ArrayList<>(features.collect(feature -> feature.handlers(services)));
        var checks = new ConfigAlteration.Checks(
                ports.plugins().configPolicy(),
                ports.plugins().brokerConfigPolicy(dynamicConfig::current),
                features.collect(Feature::configChecks));
        all.addAll(CoreHandlers.of(
                brokerId, clusterId, services, ports.executors(), checks, sessions, ports.schemaIds(), decompression));
        all.addAll(ControllerOrderHandler.all(localBroker));
        return all;
    }

    /**
     * Returns the address of another broker's inter-broker listener, or null if the broker is not known to be alive.
     */
    private EndPoint endPointOf(int otherId) {
        return endPointOf(otherId, config.listeners().interBrokerListenerName());
    }

    private EndPoint controllerEndPointOf(int otherId) {
        return endPointOf(otherId, config.listeners().controllerListenerName());
    }

    EndPoint endPointOf(int otherId, String listener) {
        BrokerRegistration other = metadataCache.image().brokers().get(otherId);
        Node node = other == null ? null : other.node(listener);
        return node == null
                ? null
                : new EndPoint(listener, config.listeners().securityProtocol(listener), node.host(), node.port());
    }

    /** Handles this broker's requests. They may come as soon as {@link #start} was called. */
    public RequestHandlers handlers() {
        return handlers;
    }

    /** The heap that the state of this broker shares with its connections and requests. */
    public CommonHeap heap() {
        return heap;
    }

    /** Reads the client quotas and follows their changes. The future completes when they apply. Clients must wait for that. */
    public CompletableFuture<Void> loadClientQuotas() {
        return clientQuotas.start();
    }

    /** Registers this broker, and publishes with it whether it may have lost records. Completes with the broker epoch. */
    public CompletableFuture<Long> register(BrokerRegistration registration) {
        List<BrokerStart.LogDir> dirs = ports.storage().logs().atStart().stream()
                .map(dir -> new BrokerStart.LogDir(
                        dir.path(),
                        dir.mayHaveLost(),
                        dir.brokerEpoch(),
                        dir.intact(),
                        dir.found(),
                        dir.run(),
                        dir.killedRun()))
                .toList();
        List<String> offered = features.collect(feature -> feature.offered(config));
        metadataCache.addListener((image, delta) -> ports.coordination().recordProgress());
        replicaManager.setRestored(ports.coordination()::isRestored);
        return ports.coordination().registerBroker(registration, new BrokerStart(fileMinIsr, dirs, offered));
    }

    /** Takes part in controller elections and starts periodic tasks. Call once, when the broker is registered. */
    public void start() {
        ScheduledExecutorService logScheduler = ports.executors().logScheduler();
        // Before the first LeaderAndIsr request.
        ports.storage().logs().setFreeSpaceListener(this::requestLeaderAndIsr);
        followDisks();
        followConfigs(ports.coordination().configStore());
        controller = ports.coordination()
                .startController(
                        controllerConfig(),
                        new ControllerChannelManager(
                                brokerId,
                                config.listeners().controllerListenerName(),
                                config.get(ReplicationConfigs.CONTROLLER_SOCKET_TIMEOUT_MS),
                                localBroker,
                                ports.links(),
                                ports.time(),
                                ports.metrics()));
        features.all().forEach(feature -> feature.start(services));
        replicaManager.start(ports.executors().scheduler(), ports.executors().logMover());
        ports.coordination().startFailureDetection(config.failureDetection());
        long checkpointMs = config.replication().highWatermarkCheckpointIntervalMs();
        if (checkpointMs > 0) {
            logScheduler.scheduleWithFixedDelay(
                    replicaManager::checkpointHighWatermarks, checkpointMs, checkpointMs, TimeUnit.MILLISECONDS);
        }
    }

    private void followDisks() {
        Executor stateChanges = ports.executors().stateChanges();
        replicaManager.useWorkers(ports.executors().stateWorkers(), stateChanges);
        ports.storage().logManager().watcher().addListener(new LogDirWatcher.Listener() {
            @Override
            public void onStateChange(DiskState state) {
                replicaManager.onDiskState(state, stateChanges);
                if (state.isStalled()) {
                    // A fetcher waits for all appends of its response, also with its partitions of other disks.
                    fetchers.restart();
                }
            }
        });
    }

    /** Takes work away from event loops, after one of them was found blocked. Never blocks. */
    void onBlockedLoop() {
        replicaManager.onBlockedLoop();
        fetchers.restart();
    }

    private void followConfigs(ConfigStore store) {
        dynamicConfig.follow(store);
        replicaManager.addTopicDeletionListener(quotas::onTopicDeleted);
        store.addListener(new ConfigChangeListener() {
            @Override
            public void onConfigChange(ConfigEntity entity, Map<String, String> overrides) {
                if (entity.type().equals(ConfigEntity.TOPICS)) {
                    onTopicConfig(entity.name(), overrides);
                }
            }

            @Override
            public CompletableFuture<Void> onMissedChanges() {
                return store.readAll(ConfigEntity.TOPICS).thenAccept(all -> all.forEach(this::onConfigChange));
            }
        });
    }

    private ControllerConfig controllerConfig() {
        return new ControllerConfig(
                brokerId,
                config.listeners().interBrokerListenerName(),
                config.interBrokerProtocolVersion().toString(),
                config.topicDefaults().deleteEnable(),
                config.uncleanLeaderElectionEnable(),
                new ControllerConfig.LeaderRebalance(
                        config.autoLeaderRebalanceEnable(),
                        config.get(ReplicationConfigs.LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS),
                        config.get(ReplicationConfigs.LEADER_IMBALANCE_PER_BROKER_PERCENTAGE)),
                config.get(BarnabasConfigs.ELECTION_CANDIDATE_WAIT_MS),
                config.get(ReplicationConfigs.REPLICA_LAG_TIME_MAX_MS));
    }

    /** Stops serving the partitions of a failed log directory, and notifies the controller. */
    public void onLogDirFailure(String directory) {
        replicaManager.onLogDirFailure(directory);
        requestLeaderAndIsr();
    }

    /** Makes the controller send this broker's roles again, because its view of the replicas here is outdated. */
    private void requestLeaderAndIsr() {
        ports.coordination().requestLeaderAndIsr(brokerId);
    }

    /** Applies a topic's changed overrides to the replication quotas. Thread-safe. */
    public void onTopicConfig(String topic, Map<String, String> overrides) {
        quotas.onTopicConfig(topic, overrides);
    }

    /** The configuration in effect and its listeners. */
    public DynamicBrokerConfig dynamicConfig() {
        return dynamicConfig;
    }

    /** The delegation tokens, null if they are disabled. Logins with tokens must wait until these are loaded. */
    public DelegationTokens delegationTokens() {
        return features.get(TokenFeature.class).tokens().orElse(null);
    }

    public ReplicaManager replicaManager() {
        return replicaManager;
    }

    /** The holds that this broker's log cleaner must use. */
    public TombstoneHolds tombstoneHolds() {
        return features.get(CoreFeatures.ReplicaChecks.class).holds();
    }

    public MetadataCache metadataCache() {
        return metadataCache;
    }

    public GroupCoordinator groupCoordinator() {
        return features.get(GroupFeature.class).coordinator();
    }

    public ShareProgress shareProgress() {
        return features.get(ShareGroupFeature.class).progress();
    }

    /** Returns a new client for the brokers of the cluster. The caller closes it. */
    public BrokerClient newClient(String clientId, int timeoutMs) {
        return new BrokerClient(ports.links(), this::endPointOf, clientId, timeoutMs);
    }

    /** Has the controller move leaderships away from this broker. Blocks: see {@link ControlledShutdown}. */
    public void controlledShutdown() {
        replicaManager.beginHandover();
        new ControlledShutdown(
                        brokerId,
                        ports.coordination()::brokerEpoch,
                        controllerFinder,
                        linkToController,
                        new ControlledShutdown.Settings(
                                config.get(ReplicationConfigs.CONTROLLED_SHUTDOWN_ENABLE),
                                config.get(ReplicationConfigs.CONTROLLED_SHUTDOWN_MAX_RETRIES),
                                config.get(ReplicationConfigs.CONTROLLED_SHUTDOWN_RETRY_BACKOFF_MS),
                                config.get(ReplicationConfigs.CONTROLLER_SOCKET_TIMEOUT_MS)),
                        ports.time())
                .run();
    }

    /** Records where this broker, which is stopping, leads with records that the other replicas may lack. */
    public CompletableFuture<?> recordStop() {
        Set<TopicPartition> ahead = new HashSet<>();
        Set<TopicPartition> withLeader = new HashSet<>();
        replicaManager.forEachPartition(partition -> {
            int leader = partition.state().leaderId();
            if (leader >= 0) {
                withLeader.add(partition.topicPartition());
            }
            PartitionLog log = partition.log();
            if (leader == brokerId && log.logEndOffset() > log.highWatermark()) {
                ahead.add(partition.topicPartition());
            }
        });
        return ports.coordination().recordStop(brokerId, ahead, withLeader);
    }

    /** Stops sending requests to the controller and to transaction coordinators. */
    public void stopSending() {
        linkToController.close();
        transactionVerifier.close();
    }

    /** Stops replicating from leaders. */
    public void stopFetchers() {
        fetchers.close();
    }

    ValidationPool validation() {
        return decompression.withinBudget();
    }

    BrokerFeatures features() {
        return features;
    }
}
