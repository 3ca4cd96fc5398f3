package io.barnabas.server;

import io.barnabas.common.concurrent.Loop;
import io.barnabas.controller.InterBrokerProtocol;
import io.barnabas.coordination.ProducerIdAllocator;
import io.barnabas.feature.balancer.Balancer;
import io.barnabas.feature.balancer.BalancerHandlers;
import io.barnabas.feature.encryption.Encryption;
import io.barnabas.feature.encryption.EncryptionHandlers;
import io.barnabas.feature.encryption.ExposedReplicas;
import io.barnabas.feature.erasure.ErasureHandlers;
import io.barnabas.feature.erasure.ErasureRequests;
import io.barnabas.feature.erasure.Erasures;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.coordinator.ModernServices;
import io.barnabas.feature.group.handler.GroupHandlers;
import io.barnabas.feature.share.coordinator.HighWatermarks;
import io.barnabas.feature.share.coordinator.ShareCoordinator;
import io.barnabas.feature.share.coordinator.ShareProgress;
import io.barnabas.feature.share.coordinator.ShareStateClient;
import io.barnabas.feature.share.deadletter.DeadLetterTopics;
import io.barnabas.feature.share.deadletter.DeadLetterWriter;
import io.barnabas.feature.share.delivery.DeliveryMetrics;
import io.barnabas.feature.share.delivery.DeliveryServices;
import io.barnabas.feature.share.delivery.SharePartitions;
import io.barnabas.feature.share.delivery.ShareSessions;
import io.barnabas.feature.share.handler.DeliveryRequests;
import io.barnabas.feature.share.handler.ShareAcknowledgeHandler;
import io.barnabas.feature.share.handler.ShareFetchHandler;
import io.barnabas.feature.share.handler.ShareGroupHandlers;
import io.barnabas.feature.share.handler.ShareStateHandler;
import io.barnabas.feature.share.rules.state.ShareStateStore;
import io.barnabas.feature.token.DelegationTokenHandlers;
import io.barnabas.feature.token.DelegationTokens;
import io.barnabas.feature.transaction.coordinator.TransactionCoordinator;
import io.barnabas.feature.transaction.coordinator.TransactionMarkerSender;
import io.barnabas.feature.transaction.handler.TransactionHandlers;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.MasterKeyConfig;
import io.barnabas.server.config.StoredGroupConfigs;
import io.barnabas.server.config.keys.ServerConfigs;
import io.barnabas.server.config.keys.ShareCoordinatorConfigs;
import io.barnabas.server.config.keys.ShareGroupConfigs;
import io.barnabas.server.coordinator.runtime.ShardThreads;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.admin.DescribeProblemsHandler;
import io.barnabas.server.handler.admin.UpdateFeaturesHandler;
import io.barnabas.server.handler.config.ListConfigResourcesHandler;
import io.barnabas.server.handler.discovery.CoordinatorTopic;
import io.barnabas.server.handler.discovery.FindCoordinatorHandler;
import io.barnabas.server.levels.ClusterFeatures;
import io.barnabas.server.levels.FeatureLevels;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.LinksByBroker;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.BrokerProblems;
import io.barnabas.server.replica.OtherReplicas;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.replica.StrayLogs;
import io.barnabas.server.threads.BrokerExecutors;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * The services that a {@link Broker} runs on top of its partitions. A new feature gets a method here that returns its
 * {@link Feature}, and an entry in the constructor's list. Features start in the order of the list and stop in reverse order.
 */
public final class BrokerFeatures {
    private static final CompletableFuture<Void> NOTHING_TO_LOAD = CompletableFuture.completedFuture(null);

    /**
     * The handlers and the lifecycle of one feature.
     *
     * @param name for the message if it does not load
     * @param handlers creates the handlers of its APIs
     * @param start runs when the broker is registered and takes part in controller elections. It must not block
     * @param loaded completes when the feature has read its state. The broker serves no request before that
     * @param stop runs after the fetchers have stopped, while logs and links are open. It also runs without a start
     */
    private record Feature(
            String name,
            Function<ApiServices, List<RequestHandler<?>>> handlers,
            Consumer<ApiServices> start,
            CompletableFuture<Void> loaded,
            Runnable stop) {
        /** A feature that needs no start. */
        Feature(String name, Function<ApiServices, List<RequestHandler<?>>> handlers, Runnable stop) {
            this(name, handlers, services -> {}, NOTHING_TO_LOAD, stop);
        }
    }

    private final int brokerId;
    private final KafkaConfig config;
    private final MetadataCache metadataCache;
    private final ReplicaManager replicaManager;
    private final BrokerPorts ports;
    private final List<Feature> all;
    private ClusterFeatures clusterFeatures;
    private StoredGroupConfigs groupConfigs;
    private ShareStateStore shareStates;
    private HighWatermarks highWatermarks;
    private GroupCoordinator groups;
    private ShareProgress shareProgress;
    private TransactionCoordinator transactions;
    private DelegationTokens tokens;

    /**
     * Creates the features. The coordinators follow their partitions at once, so that they miss no leadership.
     *
     * @param endPoints the address of another broker by its id; null if the broker is not known to be alive
     */
    public BrokerFeatures(
            int brokerId,
            KafkaConfig config,
            MetadataCache metadataCache,
            ReplicaManager replicaManager,
            IntFunction<EndPoint> endPoints,
            BrokerPorts ports) {
        this.brokerId = brokerId;
        this.config = config;
        this.metadataCache = metadataCache;
        this.replicaManager = replicaManager;
        this.ports = ports;
        this.all = List.of(
                createClusterFeatures(),
                createGroupConfigs(),
                createShareStates(endPoints),
                createShareDelivery(endPoints),
                createGroups(),
                createConsumerGroups(),
                createShareGroups(),
                createTransactions(endPoints),
                createCoordinatorLookup(),
                createTokens(),
                createStrayLogs(endPoints),
                createProblems(),
                createBalancer(endPoints),
                createEncryption(),
                createErasure(endPoints));
    }

    private Feature createClusterFeatures() {
        clusterFeatures = new ClusterFeatures(
                config, ports.coordination(), metadataCache, ports.executors().scheduler(), ports.time());
        return new Feature(
                "the levels of the features",
                services -> List.of(new UpdateFeaturesHandler(services::isController, clusterFeatures)),
                services -> clusterFeatures.start((feature, ids) -> groups.groupIds(feature.groupType(), ids)),
                clusterFeatures.loaded(),
                () -> {});
    }

    private Feature createGroupConfigs() {
        groupConfigs = new StoredGroupConfigs(config, ports.coordination().configStore());
        return new Feature(
                "the settings of the groups",
                services -> List.of(new ListConfigResourcesHandler(metadataCache, groupConfigs)),
                services -> groupConfigs.start(),
                groupConfigs.loaded(),
                () -> {});
    }

    private Feature createShareStates(IntFunction<EndPoint> endPoints) {
        ShardThreads threads = shardThreads(ports.executors().groupLoader());
        ShareCoordinator coordinator =
                new ShareCoordinator(config, metadataCache, replicaManager, threads, ports.metrics());
        ShareStateClient client = new ShareStateClient(
                brokerId,
                coordinator,
                metadataCache,
                ports.links(),
                endPoints,
                threads,
                config.get(ShareCoordinatorConfigs.WRITE_TIMEOUT_MS));
        shareStates = client;
        highWatermarks = new HighWatermarks(brokerId, metadataCache, replicaManager, ports.links(), endPoints);
        return new Feature(
                "the share coordinator",
                services -> ShareStateHandler.all(coordinator),
                services -> client.start(new CoordinatorTopic(
                        CoordinatorTopic.Kind.shareStates(config),
                        services.autoCreation(),
                        metadataCache,
                        services.metadataWaits(),
                        config,
                        ports.time())::create),
                NOTHING_TO_LOAD,
                () -> {
                    highWatermarks.close();
                    client.close();
                    coordinator.shutdown();
                });
    }

    private Feature createShareDelivery(IntFunction<EndPoint> endPoints) {
        BrokerExecutors executors = ports.executors();
        AtomicReference<Supplier<KafkaConfig>> effective = new AtomicReference<>(() -> config);
        DeadLetterWriter deadLetters = new DeadLetterWriter(
                new DeadLetterTopics(
                        () -> effective.get().get(),
                        metadataCache,
                        ports.coordination().configStore()),
                groupConfigs,
                clusterFeatures::levels,
                metadataCache,
                new LinksByBroker<>(
                        ports.links(),
                        endPoints,
                        DeadLetterWriter.CLIENT_ID,
                        (broker, link) -> link,
                        BrokerLink::close),
                executors.slowWork().apply("dead-letters"),
                ports.time());
        DeliveryMetrics metrics = new DeliveryMetrics(ports.metrics());
        DeliveryServices delivery = new DeliveryServices(
                shareStates,
                groupConfigs,
                ports.time(),
                executors.coordinatorTimers(),
                executors.networkThreads(),
                deadLetters,
                metrics);
        SharePartitions partitions = new SharePartitions(replicaManager, delivery);
        ShareSessions sessions =
                new ShareSessions(config.get(ShareGroupConfigs.GROUP_SHARE_MAX_SHARE_SESSIONS), metrics);
        DeliveryRequests requests =
                new DeliveryRequests(clusterFeatures, replicaManager, metadataCache, sessions, partitions, delivery);
        return new Feature(
                "the delivery to share groups",
                services -> List.of(
                        new ShareFetchHandler(requests, config.fetch().fetchMaxBytes()),
                        new ShareAcknowledgeHandler(requests)),
                services -> effective.set(services::config),
                NOTHING_TO_LOAD,
                () -> {
                    partitions.close();
                    deadLetters.close();
                });
    }

    private Feature createGroups() {
        groups = new GroupCoordinator(
                brokerId,
                config,
                metadataCache,
                new ModernServices(
                        groupConfigs, shareStates, ports.executors().assignors(), replicaManager.coordinatorMemory()),
                shardThreads(ports.executors().groupLoader()),
                ports.uuids(),
                ports.metrics());
        groups.start(replicaManager);
        return new Feature(
                "the groups",
                services ->
                        GroupHandlers.of(services, groups, ports.coordination().consumerOffsets()),
                groups::shutdown);
    }

    private Feature createConsumerGroups() {
        return new Feature(
                "the consumer groups",
                services -> GroupHandlers.ofConsumerGroups(
                        services, groups, clusterFeatures, ports.executors().assignors(), ports.time()),
                () -> {});
    }

    private Feature createShareGroups() {
        shareProgress = new ShareProgress(groups, shareStates, highWatermarks, metadataCache);
        return new Feature(
                "the share groups",
                services -> ShareGroupHandlers.of(services, groups, clusterFeatures, shareProgress),
                () -> {});
    }

    private Feature createTransactions(IntFunction<EndPoint> endPoints) {
        BrokerExecutors executors = ports.executors();
        InterBrokerProtocol protocol =
                InterBrokerProtocol.parse(config.interBrokerProtocolVersion().toString());
        ProducerIdAllocator producerIds = ports.coordination().producerIdAllocator(brokerId);
        transactions = new TransactionCoordinator(
                brokerId,
                config,
                metadataCache,
                shardThreads(executors.transactionLoader()),
                producerIds,
                new TransactionMarkerSender(
                        new TransactionMarkerSender.Settings(
                                brokerId,
                                protocol.writeTxnMarkersVersion(),
                                config.get(ServerConfigs.REQUEST_TIMEOUT_MS)),
                        ports.links(),
                        endPoints,
                        metadataCache,
                        executors.coordinatorTimers()),
                replicaManager.coordinatorMemory(),
                ports.metrics());
        transactions.start(replicaManager);
        return new Feature(
                "the transactions",
                services -> TransactionHandlers.of(services, transactions, groups, producerIds),
                transactions::shutdown);
    }

    private ShardThreads shardThreads(ScheduledExecutorService loader) {
        return new ShardThreads(ports.time(), ports.executors().coordinatorTimers(), loader);
    }

    private Feature createCoordinatorLookup() {
        return new Feature(
                "the coordinator lookup",
                services ->
                        List.of(new FindCoordinatorHandler(services, groups::partitionFor, transactions::partitionFor)),
                () -> {});
    }

    private Feature createTokens() {
        String name = "the delegation tokens";
        Optional<DelegationTokens.Settings> settings = DelegationTokens.Settings.of(config);
        if (settings.isEmpty()) {
            return new Feature(name, services -> DelegationTokenHandlers.of(null), () -> {});
        }
        tokens = new DelegationTokens(
                settings.get(),
                ports.coordination().delegationTokenStore(),
                ports.time(),
                ports.uuids(),
                ports.executors().coordinatorTimers());
        return new Feature(
                name,
                services -> DelegationTokenHandlers.of(tokens),
                services -> tokens.start(services::isController),
                tokens.loaded(),
                () -> {});
    }

    private Feature createStrayLogs(IntFunction<EndPoint> endPoints) {
        BrokerClient leaders = brokerClient(endPoints, "stray-logs");
        replicaManager.setOtherReplicas(new OtherReplicas(leaders));
        BrokerExecutors executors = ports.executors();
        StrayLogs strays = new StrayLogs(
                brokerId,
                ports.logs(),
                metadataCache,
                replicaManager,
                ports.coordination()::storedPartitions,
                leaders::send,
                executors.stateChanges());
        return new Feature(
                "the stray logs",
                services -> List.of(),
                services -> strays.start(executors.logScheduler()),
                NOTHING_TO_LOAD,
                leaders::close);
    }

    private Feature createProblems() {
        BrokerProblems problems = new BrokerProblems(
                replicaManager,
                ports.logServices().rewrites().logs(),
                metadataCache,
                ports.coordination()::connectionProblem,
                ports.metrics());
        return new Feature("the problems", services -> List.of(DescribeProblemsHandler.of(problems)), () -> {});
    }

    private Feature createBalancer(IntFunction<EndPoint> endPoints) {
        BrokerClient brokers = brokerClient(endPoints, "balancer");
        Balancer balancer = new Balancer(
                brokerId,
                config,
                metadataCache,
                brokers,
                ports.coordination(),
                ports.executors().balancer(),
                ports.time(),
                ports.metrics());
        return new Feature(
                "the balancer",
                services -> BalancerHandlers.of(balancer),
                services -> balancer.start(),
                NOTHING_TO_LOAD,
                balancer::close);
    }

    private Feature createEncryption() {
        Encryption encryption = ports.logServices().encryption();
        return new Feature(
                "the encryption",
                services ->
                        EncryptionHandlers.of(encryption, services.slowWork().apply("master-key")),
                services -> {
                    encryption.follow(metadataCache::image);
                    // A cluster without master keys is spared these reads.
                    if (MasterKeyConfig.of(config).encrypts()) {
                        new ExposedReplicas(services.encryptionRules(), metadataCache)
                                .start(services.configStore(), ports.executors().scheduler(), ports.metrics());
                    }
                },
                NOTHING_TO_LOAD,
                () -> {});
    }

    private Feature createErasure(IntFunction<EndPoint> endPoints) {
        Erasures erasures = ports.logServices().erasures();
        return new Feature(
                "the erasures",
                services -> ErasureHandlers.of(
                        new ErasureRequests(erasures, ports.logServices().rewrites()),
                        metadataCache,
                        services.slowWork().apply("erasure"),
                        new Loop(ports.executors().scheduler(), ports.time())),
                services -> erasures.start(metadataCache, brokerClient(endPoints, "erasure"), ports.coordination()),
                NOTHING_TO_LOAD,
                erasures::close);
    }

    private BrokerClient brokerClient(IntFunction<EndPoint> endPoints, String clientId) {
        return new BrokerClient(ports.links(), endPoints, clientId, BrokerClient.DEFAULT_TIMEOUT_MS);
    }

    /** Creates the handlers of all features. Call once. */
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return all.stream()
                .flatMap(feature -> feature.handlers().apply(services).stream())
                .toList();
    }

    /** Starts all features. Call once, when the broker is registered. */
    public void start(ApiServices services) {
        all.forEach(feature -> feature.start().accept(services));
    }

    /**
     * Waits until all features have read their state.
     *
     * @param limitMs for each feature
     * @throws StartupException if one cannot read it in time
     */
    void awaitLoaded(long limitMs) {
        all.forEach(feature -> BrokerCoordination.await(feature.name(), feature.loaded(), limitMs));
    }

    /** Stops all features, the last one first. */
    public void stop() {
        for (int i = all.size() - 1; i >= 0; i--) {
            all.get(i).stop().run();
        }
    }

    public FeatureLevels featureLevels() {
        return clusterFeatures.levels();
    }

    public ClusterFeatures clusterFeatures() {
        return clusterFeatures;
    }

    public StoredGroupConfigs groupConfigs() {
        return groupConfigs;
    }

    public GroupCoordinator groupCoordinator() {
        return groups;
    }

    public ShareProgress shareProgress() {
        return shareProgress;
    }

    public ShareStateStore shareStates() {
        return shareStates;
    }

    /** Null if they are disabled. */
    DelegationTokens delegationTokens() {
        return tokens;
    }
}
