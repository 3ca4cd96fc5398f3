package io.barnabas.server;

import io.barnabas.common.Failures;
import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.record.RecordLimits;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.feature.Feature;
import io.barnabas.feature.StorageContext;
import io.barnabas.feature.audit.BrokerAuditor;
import io.barnabas.feature.encryption.MasterKeys;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.LogCleanerConfigs;
import io.barnabas.server.config.keys.RemoteLogConfigs;
import io.barnabas.server.config.keys.SecurityConfigs;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.levels.FeatureLevels;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.network.SocketServer;
import io.barnabas.server.network.listener.SocketServerBindException;
import io.barnabas.server.network.outgoing.NettyBrokerLinks;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.replica.CatchUpProbe;
import io.barnabas.server.replica.logs.LogManagerLogs;
import io.barnabas.server.replica.logs.TieredTopics;
import io.barnabas.server.replica.logs.TopicOverrides;
import io.barnabas.server.schema.SchemaRegistry;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.listener.BrokerSecurity;
import io.barnabas.server.threads.BrokerExecutors;
import io.barnabas.server.threads.ThreadCounts;
import io.barnabas.startup.StartReport;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.encryption.MasterKey;
import io.barnabas.storage.log.DiskWatch;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.cleaner.LogCleaner;
import io.barnabas.storage.log.cleaner.LogRewrites;
import io.barnabas.storage.log.cleaner.SegmentRewriter;
import io.barnabas.storage.manager.LogDirWatcher;
import io.barnabas.storage.manager.LogManager;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and connects the components of one broker. It starts them in order and stops them in reverse order. After a
 * failed startup, {@link #shutdown} closes everything that was opened.
 *
 * <p>As in Apache Kafka, the broker loads its logs, then opens its ports, and then registers. Scripts and readiness probes take an open
 * port or the line "started" as the sign that they may restart the next broker. Whatever else can refuse the start comes before the load
 * if possible, because the load can take many minutes.
 */
public final class KafkaServer {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.KafkaServer");
    private static final String NO_ID = "";
    /** How long a stop waits for a step of the start that it cannot interrupt, such as a read from ZooKeeper. */
    private static final long STARTUP_TIMEOUT_MS = 1_000;
    /** The same once the load has begun. It deletes the markers of a clean shutdown, and only a complete stop writes them again. */
    private static final long LOAD_TIMEOUT_MS = 10_000;

    private static final long ZOOKEEPER_CHECK_MS = 200;

    private static final long RECORD_STOP_MS = 2_000;
    /** The time-out of one attempt to connect to another broker. */
    private static final int CONNECT_TIMEOUT_MS = 10_000;

    /** The settings in effect: those of the file until the broker knows its id, and then also the overrides in ZooKeeper. */
    private KafkaConfig config;

    private BrokerConfigs brokerConfigs;
    private final CheckedTime time;
    private final BackgroundThreads threads;
    private final Monitoring monitoring;
    private final Runnable onAllLogDirsFailed;
    private final ReentrantLock lifecycle = new ReentrantLock();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final CompletableFuture<Void> stopRequested = new CompletableFuture<>();
    private volatile boolean hasLoadBegun;
    private volatile boolean isServing;
    private String id = NO_ID;
    private boolean stopped;
    private volatile boolean endsWithCluster;
    private ClusterCoordination coordination;
    private LogManager logManager;
    private LogRewrites rewrites;
    private BrokerFeatures logFeatures;
    /** The log cleaner; null if log.cleaner.enable is false. */
    private LogCleaner cleaner;

    private volatile Broker broker;
    /** The broker, once it takes part in the cluster; null before. */
    private Broker started;

    /** The ACL authorizer; null without authorizer.class.name. */
    private BrokerAuthorizer authorizer;

    private Auditor auditor = Auditor.NONE;
    private PluginHost plugins;
    /** The remote store; null without tiered storage. */
    private StoreCalls store;

    private NettyBrokerLinks links;
    private SocketServer socketServer;

    /** A broker in a process of its own. */
    public KafkaServer(KafkaConfig config) {
        this(config, new Monitoring(true), () -> Runtime.getRuntime().halt(1));
    }

    private KafkaServer(KafkaConfig config, Monitoring monitoring, Runnable onAllLogDirsFailed) {
        this.config = config;
        this.time = new CheckedTime(Time.SYSTEM);
        this.threads = new BackgroundThreads();
        this.monitoring = monitoring;
        this.onAllLogDirsFailed = onAllLogDirsFailed;
    }

    /**
     * A broker that shares its process with others. It shows no MBeans, because those of all brokers have the same names.
     *
     * @param onAllLogDirsFailed called on any thread when the broker cannot continue. A broker in a process of its own
     *     ends the process then
     */
    public static KafkaServer embedded(KafkaConfig config, Runnable onAllLogDirsFailed) {
        return new KafkaServer(config, new Monitoring(false), onAllLogDirsFailed);
    }

    /**
     * Starts the broker. Returns when the broker serves clients, or when {@link #shutdown} has cancelled the start.
     *
     * @throws StartupException if the broker cannot start for a reason that the operator can fix
     */
    public void startup() {
        lifecycle.lock();
        try {
            if (!stopped) {
                start();
            }
        } finally {
            lifecycle.unlock();
        }
    }

    private void start() {
        long startTimeMs = time.milliseconds();
        LOG.info("starting");
        try {
            BrokerIdentity identity = BrokerIdentity.remembered(config.logDirs());
            coordination = BrokerCoordination.connect(config, identity, time, monitoring.metrics());
            String clusterId = coordination.clusterId(FeatureLevels.ofNewCluster(config));
            LOG.info("Cluster ID = {}", clusterId);
            identity.throwIfOtherCluster(clusterId);
            FormerLogDir.throwIfLeftBehind(config, clusterId);
            time.start(coordination::storeTimeMs, threads.scheduler());
            int brokerId = identity.brokerId(
                    config.brokerId(), () -> coordination.generateBrokerId(config.reservedBrokerMaxId()));
            id = "[KafkaServer id=" + brokerId + "] ";
            brokerConfigs = BrokerCoordination.withStoredOverrides(config, brokerId, coordination.configStore());
            config = brokerConfigs.effective();
            threads.widen(ThreadCounts.of(config));
            if (!config.get(BarnabasConfigs.AUDIT_LOG_DIR).isEmpty()) {
                auditor = BrokerAuditor.open(
                        config, brokerId, BackgroundThreads.named("audit-log"), time, monitoring.metrics());
            }
            plugins = new PluginHost(brokerId, clusterId, config, monitoring.metrics(), time);
            monitoring.startReporters(plugins, brokerConfigs.fileConfig(), threads.scheduler());
            if (config.get(RemoteLogConfigs.REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
                store = BrokerStore.open(plugins, coordination, threads.scheduler(), monitoring.metrics(), time);
            }
            TopicOverrides overrides = prepareLogs(identity, brokerId, clusterId);
            BrokerListeners listeners = assemble(brokerId, clusterId, overrides);
            socketServer.throwIfNotBindable();
            coordination.throwIfIdIsTaken(brokerId, Listeners.advertised(config, unbound -> 0));
            monitoring.start(view(brokerId, clusterId, listeners, overrides), clusterId, socketServer, threads);
            loadLogs(overrides);
            awaitZooKeeper();
            if (!stopRequested.isDone()) {
                startLogServices();
                serve(brokerId, listeners, overrides);
            }
        } catch (CoordinationException e) {
            throw new StartupException(e.getMessage(), e);
        } catch (ConfigException e) {
            throw new StartupException(e.explanation(), e);
        } catch (SocketServerBindException e) {
            throw new StartupException(
                    e.getMessage() + ". Stop whatever has the port (netstat -tlnp shows it; on macOS: lsof -nP -i),"
                            + " or change 'listeners'.",
                    e);
        } catch (IOException e) {
            throw new StartupException(e.getMessage() == null ? e.toString() : e.getMessage(), e);
        }
        if (isServing) {
            BrokerMain.logVersion(startTimeMs);
            LOG.info("{}started", id);
            StartReport.up();
        }
    }

    /** Locks the log directories, and reads from ZooKeeper what the logs need while they load. It changes no log. */
    private TopicOverrides prepareLogs(BrokerIdentity identity, int brokerId, String clusterId) throws IOException {
        RecordLimits.protectHeap();
        TopicOverrides overrides = new TopicOverrides(
                coordination.configStore(), config.zooKeeper().connectionTimeoutMs());
        LogConfig defaults = LogConfig.of(config.topicConfigDefaults());
        logManager = new LogManager(LogSettings.of(config, config.logDirs()), defaults, threads.logScheduler(), time);
        logManager.useThreads(BackgroundThreads::named);
        logManager.limitRetentionTo(this::hasTrustedSettings);
        var read = overrides.start((topic, configs) -> threads.scheduler().execute(() -> {
            // A log that was created while this task waited may have newer settings.
            if (configs.equals(overrides.apply(topic))) {
                logManager.updateTopicConfig(topic, configs);
            }
        }));
        awaitAll("the settings of topics", read);
        if (!config.get(RemoteLogConfigs.REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
            TieredTopics.throwIfStoredIn(config.logDirs(), overrides);
        }
        logManager.lockLogDirs();
        identity.remember(brokerId, clusterId, logManager.logDirs());
        logManager.register(monitoring.metrics());
        logManager.setLogDirFailureListener(this::onLogDirFailure);
        logFeatures = BrokerFeatures.ofLogs(storageContext(brokerId));
        await(logFeatures.reversed(), Feature::beforeLogsLoad);
        return overrides;
    }

    /** Returns when the logs are loaded, or as soon as a stop is requested. The stop then cancels the rest of the load. */
    private void loadLogs(TopicOverrides overrides) throws IOException {
        // Set before the check, so that a stop either prevents the load or waits for it.
        hasLoadBegun = true;
        if (!stopRequested.isDone()) {
            monitoring.onLogsLoading();
            logManager.startLoading(overrides);
            CompletableFuture.anyOf(logManager.loading().done(), stopRequested).join();
        }
    }

    /**
     * Waits for a ZooKeeper that has become unreachable during the load, or until a stop is requested. As with Apache Kafka, such an outage
     * must not end the broker, and the registration has a time limit.
     */
    private void awaitZooKeeper() {
        coordination
                .connectionProblem()
                .ifPresent(problem -> LOG.warn("{}cannot register yet, and waits. {}", id, problem));
        while (coordination.connectionProblem().isPresent() && !stopRequested.isDone()) {
            stopRequested
                    .copy()
                    .completeOnTimeout(null, ZOOKEEPER_CHECK_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    private void startLogServices() {
        rewrites.start();
        logFeatures.all().forEach(Feature::onLogsLoaded);
        if (config.get(LogCleanerConfigs.LOG_CLEANER_ENABLE)) {
            cleaner = new LogCleaner(LogSettings.cleaner(config), logManager, BackgroundThreads::cleaner, time);
            logManager.useCleaning(cleaner);
            cleaner.register(monitoring.metrics());
            cleaner.limitTo(this::hasTrustedSettings);
            cleaner.start();
        }
    }

    /**
     * Whether retention and compaction may act on the log's settings. If the cluster does not know its partition under its topic id,
     * ZooKeeper may have lost the topic, and the settings under its name are not its own. An old copy of ZooKeeper's data may have
     * outdated ones, which the operator checks before the next start.
     */
    private boolean hasTrustedSettings(UnifiedLog log) {
        return broker != null
                && broker.metadataCache().image().hasPartition(log.topicPartition(), log.topicId())
                && !coordination.isRestored();
    }

    /**
     * Waits until each feature has read its state.
     *
     * @throws StartupException if a feature cannot read its state in time
     */
    private void await(List<Feature> features, Function<Feature, CompletableFuture<Void>> read) {
        for (Feature feature : features) {
            BrokerCoordination.await(
                    feature.stateName(), read.apply(feature), config.zooKeeper().connectionTimeoutMs());
        }
    }

    private void awaitAll(String what, CompletableFuture<?> read) {
        BrokerCoordination.awaitAll(
                what, read, config.zooKeeper().connectionTimeoutMs(), coordination::connectionProblem);
    }

    private StorageContext storageContext(int brokerId) {
        SegmentRewriter rewriter =
                new SegmentRewriter(LogSettings.cleaner(config).maxIoBytesPerSecond(), time);
        MasterKey master = MasterKeys.of(config);
        rewrites = new LogRewrites(logManager, rewriter, threads.logRewriter(), time);
        return new StorageContext(
                brokerId,
                coordination,
                rewrites,
                master == null ? Keyring.WITHOUT_MASTER_KEY : new Keyring(master, new SecureRandom(), time),
                executors(),
                monitoring.metrics());
    }

    private BrokerExecutors executors() {
        return threads.executors(task -> socketServer.execute(task));
    }

    /** Creates the broker and its socket server, and reads the credentials, ACLs and quotas. It opens no port. */
    private BrokerListeners assemble(int brokerId, String clusterId, TopicOverrides overrides) {
        BrokerListeners listeners = new BrokerListeners(
                config,
                coordination,
                () -> broker.delegationTokens(),
                plugins,
                threads.scheduler(),
                executors().slowWork().apply("certificates"),
                time);
        BrokerSecurity security = listeners.security();
        links = new NettyBrokerLinks(
                brokerId,
                ThreadCounts.of(config).eventLoops(),
                CONNECT_TIMEOUT_MS,
                coordination::suspect,
                time,
                endPoint -> security.link(endPoint.listenerName()));
        BrokerPlugins loaded = BrokerPlugins.load(plugins);
        broker = new Broker(
                brokerId,
                clusterId,
                brokerConfigs,
                new BrokerPorts(
                        coordination,
                        links,
                        new BrokerPorts.Storage(
                                new LogManagerLogs(logManager, overrides), logManager, logFeatures, store),
                        executors(),
                        time,
                        Uuid::randomUuid,
                        () -> ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE),
                        SchemaRegistry.of(config),
                        loaded.authorizer() == null ? authorizer() : loaded.authorizer(),
                        monitoring.observer(config, time),
                        auditor,
                        listeners.certificates()::all,
                        monitoring.metrics(),
                        loaded));
        links.followAddresses(broker::endPointOf);
        socketServer = new SocketServer(
                Listeners.socketServerConfig(brokerId, config, security), broker.handlers(), broker.heap(), time);
        awaitAll("the client quotas", broker.loadClientQuotas());
        ifMade(loaded.quotaCallback(), callback -> plugins.awaitStart(callback.delivered()));
        return listeners;
    }

    private void serve(int brokerId, BrokerListeners listeners, TopicOverrides overrides) {
        socketServer.bind();
        config.listeners()
                .betweenBrokers()
                .forEach(name -> links.keepLoggedIn(listeners.security().link(name)));
        replaceBlockedLoops();
        followDynamicSettings();
        listeners.follow(broker.dynamicConfig(), socketServer);
        List<EndPoint> endPoints = Listeners.advertised(config, socketServer::boundPort);
        Map<String, CompletableFuture<?>> ready = broker.handlers().authorizer().start(endPoints);
        register(brokerId, endPoints);
        if (stopRequested.isDone()) {
            return;
        }
        await(broker.features().all(), Feature::onRegistered);
        broker.start();
        overrides.forEach(broker::onTopicConfig);
        started = broker;
        await(broker.features().all(), Feature::loaded);
        socketServer.enableRequestProcessing(ready);
        ready.values().forEach(plugins::awaitStart);
        monitoring.onStarted();
        isServing = true;
    }

    private void followDynamicSettings() {
        // An old copy of ZooKeeper's data may differ only in a retention.
        coordination.configStore().addListener((entity, overrides) -> coordination.recordProgress());
        broker.dynamicConfig().addReconfigurable(BrokerReconfigurables.logs(logManager));
        broker.dynamicConfig().addReconfigurable(BrokerReconfigurables.producers(logManager));
        ifMade(cleaner, made -> made.useHolds(broker.tombstoneHolds()));
        ifMade(cleaner, made -> broker.dynamicConfig().addReconfigurable(BrokerReconfigurables.cleaner(made)));
        ifMade(store, made -> broker.dynamicConfig().addReconfigurable(BrokerReconfigurables.tier()));
        broker.dynamicConfig().addListener(configs -> rewrites.rewriter()
                .updateRate(LogSettings.cleaner(configs.effective()).maxIoBytesPerSecond()));
        broker.dynamicConfig().addReconfigurable(BrokerReconfigurables.connections(socketServer));
        broker.dynamicConfig().addListener(configs -> plugins.reconfigure(configs.effective()));
    }

    private void replaceBlockedLoops() {
        logManager.watcher().addListener(new LogDirWatcher.Listener() {
            @Override
            public void onTick(boolean mayBlock, boolean hangs) {
                boolean ofClients = socketServer.replaceBlockedThreads(mayBlock, hangs);
                boolean ofFetchers = links.replaceBlockedThreads(mayBlock);
                if (ofClients || ofFetchers) {
                    broker.onBlockedLoop();
                }
                if (socketServer.hasWaitingConnections()) {
                    time.onBlocked(DiskWatch.TICK_MS);
                }
            }
        });
    }

    private BrokerView view(int brokerId, String clusterId, BrokerListeners listeners, TopicOverrides overrides) {
        CatchUpProbe probe =
                new CatchUpProbe(brokerId, broker.replicaManager(), broker.metadataCache(), overrides::hasTopics, time);
        return new BrokerView(
                brokerId,
                clusterId,
                config,
                broker,
                monitoring.metrics(),
                listeners.security(),
                listeners.certificates()::all,
                logManager.logDirs(),
                this::whyNotStarted,
                () -> coordination.brokerEpoch() != BrokerRegistration.NO_EPOCH
                        && !broker.metadataCache().image().brokers().isEmpty(),
                probe::whyNotCaughtUp,
                coordination::connectionProblem,
                monitoring::slowRequests,
                monitoring::brokerCallers,
                coordination::storedElection,
                time);
    }

    private Optional<String> whyNotStarted() {
        if (isServing) {
            return Optional.empty();
        }
        int logs = logManager.loading().remainingLogs();
        return Optional.of(logs > 0 ? "Logs that are still to be recovered: " + logs + "." : "The broker is starting.");
    }

    /** Creates the authorizer. It loads all ACLs before a listener accepts requests. */
    private Authorizer authorizer() {
        if (config.get(SecurityConfigs.AUTHORIZER_CLASS_NAME).isEmpty()) {
            return Authorizer.ALLOW_ALL;
        }
        authorizer = BrokerAuthorizer.start(config, coordination, threads.scheduler(), monitoring.metrics());
        return authorizer.authorizer();
    }

    /**
     * Stops serving a failed log directory. Called on the thread that detected the failure. If no directory is left, the broker ends
     * without an orderly shutdown.
     */
    private void onLogDirFailure(LogDir dir) {
        if (logManager.areAllOffline()) {
            LOG.error("Shutdown broker because all log dirs in {} have failed", config.logDirs());
            onAllLogDirsFailed.run();
            return;
        }
        Broker serving = broker;
        if (serving != null) {
            serving.onLogDirFailure(dir.path().toString());
        }
    }

    /** Returns when the broker is registered, or as soon as a stop is requested. */
    private void register(int brokerId, List<EndPoint> endPoints) {
        BrokerRegistration registration = new BrokerRegistration(
                brokerId,
                endPoints,
                config.rack(),
                Integer.getInteger("com.sun.management.jmxremote.port", -1),
                time.milliseconds(),
                BrokerRegistration.NO_EPOCH);
        // A stale registration may have to expire first, which takes a little longer than a session time-out.
        long limitMs = config.zooKeeper().sessionTimeoutMs()
                + (long) config.zooKeeper().connectionTimeoutMs();
        CompletableFuture<?> registeredOrStopped =
                CompletableFuture.anyOf(broker.register(registration), stopRequested);
        while (true) {
            try {
                registeredOrStopped.get(limitMs, TimeUnit.MILLISECONDS);
                return;
            } catch (ExecutionException | CompletionException e) {
                throw new StartupException(e.getCause().getMessage(), e.getCause());
            } catch (TimeoutException e) {
                if (coordination.connectionProblem().isEmpty()) {
                    throw new StartupException(
                            "ZooKeeper at " + config.zooKeeper().connect() + " did not take the registration of broker "
                                    + brokerId + " within " + limitMs + " ms: is it overloaded?",
                            e);
                }
                // The outage began at the end of the load, and the client had not noticed it yet.
                awaitZooKeeper();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new StartupException("interrupted while registering", e);
            }
        }
    }

    /**
     * Stops accepting requests, flushes and closes the logs, and removes the registration. May be called twice. It cancels a load
     * of the logs, and a log directory that was shut down cleanly stays so. It waits only briefly for a startup that is blocked by
     * ZooKeeper or a disk, because no data can be lost yet.
     */
    public void shutdown() {
        stopRequested.complete(null);
        if (!lifecycleIsFree()) {
            LOG.info("{}stopped during startup. No data has changed", id);
            return;
        }
        try {
            if (!stopped) {
                stopped = true;
                stop();
            }
        } finally {
            lifecycle.unlock();
        }
    }

    private boolean lifecycleIsFree() {
        try {
            return lifecycle.tryLock(hasLoadBegun ? LOAD_TIMEOUT_MS : STARTUP_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** As {@link #shutdown}, but for all brokers of a cluster at the same time: none can hand its partitions to others. */
    public void shutdownWithCluster() {
        endsWithCluster = true;
        shutdown();
    }

    private void stop() {
        LOG.info("{}shutting down", id);
        monitoring.onControlledShutdown();
        ifMade(logManager, made -> made.watcher().onStopping());
        List.of(
                        new Step("registration", () -> ifMade(coordination, ClusterCoordination::leave)),
                        new Step(
                                "controlled shutdown",
                                () -> ifMade(endsWithCluster ? null : started, Broker::controlledShutdown)),
                        new Step("state", monitoring::onShutdown),
                        // Twice: a closed listener can end the registration at once, but appends go on until then.
                        new Step("record of the stop", () -> ifMade(started, this::recordStop)),
                        new Step("socket server", () -> ifMade(socketServer, SocketServer::stopProcessingRequests)),
                        new Step("record of the stop", () -> ifMade(started, this::recordStop)),
                        new Step("fetchers", () -> ifMade(broker, Broker::stopFetchers)),
                        new Step(
                                "features",
                                () -> ifMade(broker, made -> made.features().stop())),
                        new Step("controller connection", () -> ifMade(broker, Broker::stopSending)),
                        new Step("links to brokers", () -> ifMade(links, NettyBrokerLinks::close)),
                        new Step("plugins", () -> ifMade(plugins, PluginHost::close)),
                        new Step(
                                "log rewriter",
                                () -> ifMade(rewrites, made -> made.rewriter().close())),
                        new Step("background threads", threads::stop),
                        new Step("metrics", monitoring::close),
                        new Step("log cleaner", () -> ifMade(cleaner, LogCleaner::close)),
                        new Step("logs", this::closeLogs),
                        new Step("authorizer", this::closeAuthorizer),
                        new Step("ZooKeeper session", () -> ifMade(coordination, ClusterCoordination::close)),
                        new Step("sockets", () -> ifMade(socketServer, SocketServer::close)),
                        new Step("audit log", auditor::close))
                .forEach(Step::run);
        LOG.info("{}shut down completed", id);
        ended.countDown();
    }

    private static <T> void ifMade(T part, Consumer<T> action) {
        if (part != null) {
            action.accept(part);
        }
    }

    /** The port of a listener. The configuration can leave it to the system. Call after {@link #startup}. */
    public int boundPort(String listenerName) {
        return socketServer.boundPort(listenerName);
    }

    /** The metadata that this broker has. Call after {@link #startup}. */
    public MetadataCache metadata() {
        return broker.metadataCache();
    }

    /** Creates topics without a client. Call after {@link #startup}. */
    public TopicAdmin topicAdmin() {
        return coordination.topicAdmin();
    }

    /** Returns once {@link #shutdown} is done. */
    public void awaitShutdown() {
        try {
            ended.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void recordStop(Broker stopping) {
        try {
            stopping.recordStop().get(RECORD_STOP_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn(
                    "{}could not record its stop in ZooKeeper. Its partitions may elect replicas that lack records"
                            + " which it has acknowledged with acks=1: {}",
                    id,
                    e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeAuthorizer() {
        if (authorizer != null) {
            authorizer.close();
        }
    }

    private void closeLogs() {
        // Before the load, the checkpoint would be written without any log.
        if (started != null) {
            started.replicaManager().checkpointHighWatermarks();
        }
        if (logManager != null) {
            if (coordination.lastBrokerEpoch() == BrokerRegistration.NO_EPOCH) {
                logManager.loading().keepUnclean();
            }
            logManager.shutdown(coordination.lastBrokerEpoch());
        }
    }

    /** One step of the shutdown. If it fails, the other steps still run. */
    private record Step(String what, Runnable action) {
        void run() {
            try {
                action.run();
            } catch (RuntimeException | Error e) {
                LOG.error("Error while closing the {}", what, Failures.triage(e));
            }
        }
    }
}
