package io.barnabas.server.handler;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.SchemaId;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.BalancerStore;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.Controller;
import io.barnabas.coordination.LinkFailure;
import io.barnabas.coordination.broker.StoreErasureStore;
import io.barnabas.coordination.broker.StoreRestartStore;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.PersistentZNodes;
import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.StorageContext;
import io.barnabas.feature.group.GroupFeature;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.share.ShareStateFeature;
import io.barnabas.feature.share.rules.state.ShareStateStore;
import io.barnabas.feature.token.FakeDelegationTokenStore;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.BrokerFeatures;
import io.barnabas.server.BrokerPorts;
import io.barnabas.server.CoreFeatures;
import io.barnabas.server.CoreHandlers;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.CommonHeap;
import io.barnabas.server.config.HeapBudget;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.StoredGroupConfigs;
import io.barnabas.server.config.keys.QuotaConfigs;
import io.barnabas.server.controlplane.LocalBroker;
import io.barnabas.server.fetch.FetchSessionCache;
import io.barnabas.server.fetch.FetchSessions;
import io.barnabas.server.handler.admin.ControllerOrderHandler;
import io.barnabas.server.handler.config.ConfigAlteration;
import io.barnabas.server.levels.ClusterFeatures;
import io.barnabas.server.link.BrokerLinks;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.metadata.MetadataWaits;
import io.barnabas.server.network.SocketServer;
import io.barnabas.server.network.listener.ListenerEndpoint;
import io.barnabas.server.network.listener.SocketServerConfig;
import io.barnabas.server.network.listener.SocketServerConfig.ConnectionLimits;
import io.barnabas.server.network.listener.SocketServerConfig.RequestLimits;
import io.barnabas.server.network.listener.SocketServerConfig.SocketOptions;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.quota.QuotaWindows;
import io.barnabas.server.quota.StoredClientQuotas;
import io.barnabas.server.replica.NoFetchers;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.replica.ReplicaManagerConfig;
import io.barnabas.server.replica.ReplicaPeers;
import io.barnabas.server.replica.append.TransactionVerifier;
import io.barnabas.server.replica.append.ValidationPool;
import io.barnabas.server.replica.logs.LogManagerLogs;
import io.barnabas.server.replica.logs.TopicOverrides;
import io.barnabas.server.replica.waiting.RequestTimer;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.listener.ListenerSecurity;
import io.barnabas.server.threads.BrokerExecutors;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.cleaner.LogRewrites;
import io.barnabas.storage.log.cleaner.SegmentRewriter;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import io.barnabas.storage.validation.SchemaIds;
import io.barnabas.storage.validation.SchemaIds.Result;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** A whole broker on a free port, with real sockets, handlers, partitions and logs. Only ZooKeeper is a fake. */
public final class TestBroker implements AutoCloseable {
    static final String CLUSTER_ID = "a-test-cluster-id-here";

    public final FakeCluster cluster;
    public final MetadataCache metadataCache = new MetadataCache();
    public final ReplicaManager replicaManager;
    public final GroupCoordinator groupCoordinator;
    final FetchSessionCache sessionCache;
    final InMemoryMetadataServer erasureServer = new InMemoryMetadataServer(Runnable::run, () -> 0);
    public final RequestHandlers handlers;
    /** Says yes to every question at once. */
    public volatile TransactionVerifier verifierInUse =
            (transactionalId, producerId, epoch, version, partitions, done) -> {
                Map<TopicPartition, Errors> outcomes = new HashMap<>();
                partitions.forEach(tp -> outcomes.put(tp, Errors.NONE));
                done.accept(outcomes);
            };

    /** If set, transaction markers reach this broker through these links. */
    volatile BrokerLinks linksInUse;

    volatile List<LinkFailure> silentLinks = List.of();

    volatile Controller controller = FakeController.ACTIVE;

    /** Gets the expensive requests, at most two of a user at a time. */
    volatile Executor validatorsInUse = ThreadRules::runBlocking;

    /** Gets the batches that decompress to more than their budget. */
    volatile Executor decompressorsInUse = ThreadRules::runBlocking;

    /** Knows no schema, and answers nothing. */
    public volatile SchemaIds schemaIdsInUse = SchemaIds.UNAVAILABLE;

    private final CommonHeap heap = CommonHeap.of(HeapBudget.sharedBytes());

    private final SchemaIds schemaIds = new SchemaIds() {
        @Override
        public boolean isKnown(SchemaId id) {
            return schemaIdsInUse.isKnown(id);
        }

        @Override
        public CompletableFuture<Result> query(SchemaId id) {
            return schemaIdsInUse.query(id);
        }
    };
    private final TransactionVerifier verifier = (transactionalId, producerId, epoch, version, partitions, done) ->
            verifierInUse.verify(transactionalId, producerId, epoch, version, partitions, done);
    private final ScheduledExecutorService scheduler = Executors.newScheduledThreadPool(1);
    private final BrokerFeatures features;
    final ClusterFeatures levels;
    final StoredGroupConfigs groupConfigs;
    final ShareStateStore shareStates;
    private final ExecutorService controllerThread = Executors.newSingleThreadExecutor();
    final LogManager logManager;
    private final LogManagerLogs logs;
    private final SocketServer socketServer;

    public TestBroker(Path logDir, Map<String, String> settings) throws IOException {
        Map<String, String> all = new HashMap<>(settings);
        all.put("zookeeper.connect", "localhost:2181");
        all.put("broker.id", "0");
        all.put("log.dirs", logDir.toString());
        KafkaConfig config = KafkaConfig.of(all);
        cluster = new FakeCluster(controllerThread);
        LogConfig defaults = LogConfig.of(config.topicConfigDefaults());
        logManager = new LogManager(LogManagers.settings(List.of(logDir)), defaults, scheduler, Time.SYSTEM);
        TopicOverrides overrides = new TopicOverrides(cluster, 10_000);
        overrides.start(logManager::updateTopicConfig).join();
        LogManagers.start(logManager, overrides);
        logs = new LogManagerLogs(logManager, overrides);
        replicaManager = new ReplicaManager(
                new ReplicaManagerConfig(FakeCluster.BROKER_ID, 30_000, false, 900_000, heap.state()),
                logs,
                metadataCache,
                new RequestTimer(scheduler),
                new ReplicaPeers(() -> -1, new NoFetchers(), (proposal, verdict) -> {}),
                scheduler,
                Time.SYSTEM,
                new Metrics());
        // Only the features see the key, so that the broker's described settings stay those of the test.
        all.put("delegation.token.secret.key", "key");
        all.put("delegation.token.max.lifetime.ms", "86400000");
        KafkaConfig withTokens = KafkaConfig.of(all);
        FeatureContext context = new FeatureContext(
                FakeCluster.BROKER_ID,
                () -> withTokens,
                metadataCache,
                replicaManager,
                coordination(),
                (broker, endPoint, clientId) -> linksInUse.open(broker, endPoint, clientId),
                this::endPoint,
                executors(),
                Time.SYSTEM,
                Uuid::randomUuid,
                new Metrics());
        features = BrokerFeatures.of(context, storage(), Authorizer.ALLOW_ALL, null, Auditor.NONE, List::of);
        groupCoordinator = features.get(GroupFeature.class).coordinator();
        levels = features.get(CoreFeatures.Levels.class).levels();
        groupConfigs = features.get(CoreFeatures.GroupSettings.class).configs();
        shareStates = features.get(ShareStateFeature.class).store();
        logManager.setLogDirFailureListener(
                dir -> replicaManager.onLogDirFailure(dir.path().toString()));
        Random random = new Random(17);
        sessionCache = new FetchSessionCache(config.fetch().incrementalFetchSessionCacheSlots(), -1, random::nextInt);
        ClientQuotas quotas = new ClientQuotas(
                new QuotaWindows(config.get(QuotaConfigs.QUOTA_WINDOW_NUM), 1_000), QuotaWindows.DEFAULT, Time.SYSTEM);
        new StoredClientQuotas(cluster, quotas, Runnable::run).start().join();
        ApiServices services = services(config, context);
        List<RequestHandler<?>> served = new ArrayList<>(features.collect(feature -> feature.handlers(services)));
        served.addAll(CoreHandlers.of(
                FakeCluster.BROKER_ID,
                CLUSTER_ID,
                services,
                context.executors(),
                new ConfigAlteration.Checks(null, null, features.collect(Feature::configChecks)),
                new FetchSessions(sessionCache, replicaManager::topicName, Time.SYSTEM::milliseconds),
                schemaIds,
                CoreHandlers.decompression(context.executors(), replicaManager, Time.SYSTEM)));
        served.addAll(ControllerOrderHandler.all(new LocalBroker(replicaManager, controllerThread)));
        features.all().forEach(feature -> feature.start(services));
        handlers = new RequestHandlers(
                served, Authorizer.ALLOW_ALL, RequestObserver.NONE, Auditor.NONE, quotas, null, levels::levels);
        socketServer = new SocketServer(
                new SocketServerConfig(
                        0,
                        List.of(new ListenerEndpoint("PLAINTEXT", ListenerSecurity.PLAINTEXT, "127.0.0.1", 0)),
                        2,
                        SocketOptions.DEFAULT,
                        ConnectionLimits.DEFAULT,
                        RequestLimits.DEFAULT),
                handlers,
                heap,
                Time.SYSTEM);
        socketServer.bind();
        cluster.start(replicaManager, port());
        socketServer.enableRequestProcessing();
    }

    private ApiServices services(KafkaConfig config, FeatureContext context) {
        BrokerConfigs configs = BrokerConfigs.of(config);
        return new ApiServices(
                replicaManager,
                metadataCache,
                new MetadataWaits(metadataCache, scheduler),
                cluster,
                new AutoTopicCreation(cluster, config, Auditor.NONE),
                cluster,
                context::brokerClient,
                () -> controller,
                () -> configs,
                verifier,
                () -> levels.levels());
    }

    private EndPoint endPoint(int broker) {
        return linksInUse == null ? null : new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "127.0.0.1", port());
    }

    private BrokerExecutors executors() {
        return new BrokerExecutors(
                scheduler,
                scheduler,
                scheduler,
                scheduler,
                Runnable::run,
                scheduler,
                scheduler,
                scheduler,
                scheduler,
                kind -> scheduler,
                new BrokerExecutors.Validators(task -> validatorsInUse.execute(task), 2, ValidationPool.MIN_COST_NS),
                task -> decompressorsInUse.execute(task),
                scheduler,
                scheduler,
                scheduler,
                scheduler);
    }

    private BrokerPorts.Storage storage() {
        var rewrites =
                new LogRewrites(logManager, new SegmentRewriter(Double.MAX_VALUE, Time.SYSTEM), scheduler, Time.SYSTEM);
        var context = new StorageContext(
                FakeCluster.BROKER_ID,
                coordination(),
                rewrites,
                Keyring.WITHOUT_MASTER_KEY,
                executors(),
                new Metrics());
        return new BrokerPorts.Storage(logs, logManager, BrokerFeatures.ofLogs(context), null);
    }

    private ClusterCoordination coordination() {
        InvocationHandler fakes = (proxy, method, args) -> switch (method.getName()) {
            case "producerIdAllocator", "configStore" -> cluster;
            case "featureObstacles", "storedPartitions" -> CompletableFuture.completedFuture(Map.of());
            case "balancerStore" ->
                (BalancerStore) term -> CompletableFuture.completedFuture(new BalancerStore.Election(99, null));
            case "addSessionListener", "encryptionRules" -> null;
            case "connectionProblem" -> Optional.empty();
            case "silentLinks" -> silentLinks;
            case "isRestored" -> false;
            case "erasureStore" -> new StoreErasureStore(erasureServer.connect());
            case "restartStore" -> new StoreRestartStore(restartStore(), cluster);
            case "consumerOffsets" -> new FakeConsumerOffsets();
            case "delegationTokenStore" -> new FakeDelegationTokenStore();
            default -> throw new UnsupportedOperationException("no fake for " + method.getName());
        };
        return (ClusterCoordination)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ClusterCoordination.class}, fakes);
    }

    private static MetadataStore restartStore() {
        MetadataStore store = new InMemoryMetadataServer(Runnable::run, () -> 0).connect();
        StoreFutures.createMissing(store, PersistentZNodes.paths()).join();
        return store;
    }

    public int port() {
        return socketServer.boundPort("PLAINTEXT");
    }

    String bootstrap() {
        return "127.0.0.1:" + port();
    }

    @Override
    public void close() {
        socketServer.close();
        features.stop();
        controllerThread.shutdownNow();
        replicaManager.checkpointHighWatermarks();
        logManager.close();
        scheduler.shutdownNow();
    }
}
