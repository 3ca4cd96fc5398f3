package io.barnabas.simulation.broker;

import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.AclStore;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.BrokerProbe.Finding;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.CoordinationThreads;
import io.barnabas.coordination.TopicAdminConfig;
import io.barnabas.coordination.broker.StoreClusterCoordination;
import io.barnabas.coordination.controller.StoreController;
import io.barnabas.feature.Feature;
import io.barnabas.feature.StorageContext;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.Broker;
import io.barnabas.server.BrokerFeatures;
import io.barnabas.server.BrokerPlugins;
import io.barnabas.server.BrokerPorts;
import io.barnabas.server.config.AuthorizerConfig;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.TopicConfigs;
import io.barnabas.server.config.keys.SecurityConfigs;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.handler.RequestObserver;
import io.barnabas.server.levels.FeatureLevels;
import io.barnabas.server.link.BrokerLinks;
import io.barnabas.server.security.AclAuthorizer;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.AuthorizerLogger;
import io.barnabas.server.threads.BrokerExecutors;
import io.barnabas.simulation.disk.SimDisk;
import io.barnabas.simulation.disk.SimDiskThreads;
import io.barnabas.simulation.disk.SimLogs;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.invariant.InvariantViolation;
import io.barnabas.simulation.store.SimSession;
import io.barnabas.simulation.store.SimZooKeeper;
import io.barnabas.simulation.tier.SimBucket;
import io.barnabas.simulation.tier.SimStoreCalls;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimExecutor;
import io.barnabas.simulation.world.SimNetwork;
import io.barnabas.simulation.world.SimProcess;
import io.barnabas.simulation.world.SimTime;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.encryption.MasterKey;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.checkpoint.CleanShutdownFile;
import io.barnabas.storage.log.cleaner.LogRewrites;
import io.barnabas.storage.log.cleaner.SegmentRewriter;
import io.barnabas.storage.manager.LogDirAtStart;
import io.barnabas.storage.validation.SchemaIds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;

/** A simulated machine that runs the production broker. Its disk survives restarts of the broker. */
public final class SimBroker {
    private static final String LISTENER = "PLAINTEXT";
    private static final int PORT = 9092;
    private static final int ACL_CHANGE_TIMEOUT_MS = 5_000;
    private static final int MAX_VALIDATION_MS = 30;
    private static final long PROBE_TIMEOUT_NS = 1_500_000_000L;

    /** The beginnings of the names of the threads that may wait for the disk. All other events of a broker count as event loops. */
    private static final List<String> THREADS_THAT_MAY_READ = List.of(
            "log-",
            "main",
            "replica-state-changes",
            "group-metadata-manager",
            "transaction-log-manager",
            "record-decompressor",
            "slow-work-",
            SimStoreCalls.THREAD);

    private final int id;
    private final SimNetwork network;
    private final SimZooKeeper zooKeeper;
    private final Hooks hooks;
    private final Map<String, String> properties;
    private final SimDisk disk;
    private final SimTime time;
    private final EventQueue queue;
    private KafkaConfig config;
    private Optional<String> rack = Optional.empty();
    private final Map<String, Map<String, String>> topicSettings = new TreeMap<>();
    private SimBucket bucket;
    private MasterKey masterKey;
    private LogRewrites rewrites;
    private BrokerFeatures logFeatures;
    private int lives;
    private SimProcess process;
    private SimSession session;
    private SimStorage storage;
    private SimLogs logs;
    private SimDiskThreads diskThreads;
    private Broker broker;
    private StoreClusterCoordination coordination;
    private SimExecutor controllerThread;
    private boolean serving;
    private boolean away;
    /** Connections from before the registration. */
    private final List<ServerEnd> early = new ArrayList<>();

    /** @param settings the content of server.properties, without the broker's id, addresses and directories */
    public SimBroker(int id, SimNetwork network, SimZooKeeper zooKeeper, Map<String, String> settings, Hooks hooks) {
        this.id = id;
        this.network = network;
        this.zooKeeper = zooKeeper;
        this.hooks = hooks;
        this.queue = network.queue();
        Map<String, String> all = new TreeMap<>(settings);
        all.put("broker.id", Integer.toString(id));
        all.put("zookeeper.connect", "zk:2181");
        all.put("listeners", LISTENER + "://" + host(id) + ":" + PORT);
        all.put("log.dirs", "/d0,/d1");
        Random random = queue.random();
        all.putIfAbsent("log.segment.bytes", Integer.toString(1_024 << random.nextInt(5)));
        all.putIfAbsent("barnabas.log.dir.timeout.ms", "4000");
        all.putIfAbsent("log.preallocate", Boolean.toString(random.nextInt(8) == 0));
        all.putIfAbsent("barnabas.log.dir.unflushed.bytes", Integer.toString(1_024 << random.nextInt(8)));
        this.properties = all;
        this.config = KafkaConfig.of(all);
        this.time = new SimTime(queue, random.nextInt(4_000) - 2_000, random.nextInt(1_000_000));
        this.disk = new SimDisk(time);
        disk.volumes().forEach(volume -> volume.setDeviceReadListener(this::onDeviceRead));
    }

    private void onDeviceRead(String read) {
        String thread = queue.runningIn(process);
        if (thread != null && THREADS_THAT_MAY_READ.stream().noneMatch(thread::startsWith)) {
            queue.fail(new InvariantViolation(
                    "NoDiskReadOnEventLoops", process + " has read " + read + " from the disk in \"" + thread + "\""));
        }
    }

    private static String host(int brokerId) {
        return "b" + brokerId;
    }

    private static int node(EndPoint endPoint) {
        return Integer.parseInt(endPoint.host().substring(1));
    }

    public int id() {
        return id;
    }

    public Optional<String> rack() {
        return rack;
    }

    /** Changes a setting of this broker alone. Call it before the first start. */
    public void configure(String key, String value) {
        properties.put(key, value);
        config = KafkaConfig.of(properties);
    }

    /** Call it before the first start. */
    public void setRack(String name) {
        rack = Optional.of(name);
    }

    /** Call it before the first start. Only such a broker reads the open erasures before it loads its logs. */
    public void setMasterKey(MasterKey key) {
        masterKey = hooks.masterKey(key);
    }

    /** Call it before the first start. Only such a broker has tiered storage. */
    public void setBucket(SimBucket newBucket) {
        bucket = newBucket;
    }

    public void setEncrypted(String topic, boolean on) {
        setTopicSettings(topic, Map.of(LogConfigKeys.ENCRYPTION, Boolean.toString(on)));
    }

    /** Changes some settings of a topic. A running process learns of it soon, and a new one before it loads its logs. */
    public void setTopicSettings(String topic, Map<String, String> changes) {
        topicSettings.computeIfAbsent(topic, name -> new TreeMap<>()).putAll(changes);
        if (isAlive()) {
            queue.after(
                    process,
                    queue.random().nextInt(200_000_000),
                    "topic setting",
                    () -> storage.setTopicSettings(topic, topicSettings.get(topic)));
        }
    }

    public SimDiskThreads diskThreads() {
        return diskThreads;
    }

    /** The log directories of the present process. */
    public List<LogDir> logDirs() {
        return List.copyOf(storage.manager().logDirs());
    }

    public SimDisk disk() {
        return disk;
    }

    public SimTime time() {
        return time;
    }

    /** The present process, or the last one; null before the first. */
    public SimProcess process() {
        return process;
    }

    /** The number of processes so far. */
    public int lives() {
        return lives;
    }

    /** Returns the epoch of the current registration. */
    public long brokerEpoch() {
        return coordination.brokerEpoch();
    }

    public SimSession session() {
        return session;
    }

    /** The logs as the present process has them open. */
    public SimLogs logs() {
        return logs;
    }

    /** The stored configuration, as the present process reads and changes it. */
    public ConfigStore configStore() {
        return coordination.configStore();
    }

    /** The production broker of the present process. */
    public Broker broker() {
        return broker;
    }

    /** The controller of the present process, active or not; null before the registration. */
    public StoreController controller() {
        return coordination.controller();
    }

    /** Whether no notification of ZooKeeper is on its way to the controller's thread, or waits there. */
    public boolean hasHeardEverything() {
        return session.store().isUpToDate() && controllerThread.isIdle();
    }

    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Returns whether the process is alive, is not paused, and has completed its first registration. */
    public boolean isServing() {
        return isAlive() && !process.isPaused() && serving;
    }

    /** A machine that is away starts no process. */
    public void setAway(boolean isAway) {
        away = isAway;
    }

    /** Starts a new process on the existing disk. */
    public void start() {
        if (isAlive() || away) {
            return;
        }
        if (!zooKeeper.isReachable(id)) {
            queue.afterMs(1_000, "start again", this::start);
            return;
        }
        process = new SimProcess("broker " + id + "." + ++lives, id);
        serving = false;
        disk.beforeStart();
        storage = new SimStorage(queue, process, config, disk.paths(), time, this::uuid);
        storage.setMount(disk.mount());
        storage.manager().limitRetentionTo(this::isInMetadata);
        try {
            storage.manager().lockLogDirs();
            for (Path directory : disk.paths()) {
                hooks.beforeRecovery(directory);
            }
            topicSettings.forEach(storage::setTopicSettings);
            if (masterKey == null) {
                storage.start();
            }
        } catch (IOException e) {
            startAgainLater("could not open its log directories: " + e.getMessage());
            return;
        }
        storage.manager().setLogDirFailureListener(this::onLogDirFailure);
        session = zooKeeper.connect(process);
        diskThreads = storage.diskThreads();
        logs = new SimLogs(storage.manager(), disk, diskThreads, log -> hooks.log(id, log));
        CoordinationThreads threads = name -> {
            SimExecutor thread = thread(name);
            if (name.startsWith("controller-event-thread")) {
                controllerThread = thread;
            }
            return thread;
        };
        CoordinationEnvironment environment = new CoordinationEnvironment(
                time, bound -> queue.random().nextInt(bound), this::uuid, probe(), disk, threads, new Metrics());
        coordination = new StoreClusterCoordination(
                hooks.store(id, session.store()),
                environment,
                new TopicAdminConfig(
                        config.topicDefaults().numPartitions(),
                        config.topicDefaults().replicationFactor(),
                        true,
                        (topic, overrides) -> TopicConfigs.validate(config, overrides)));
        broker = new Broker(
                id, coordination.clusterId(FeatureLevels.ofNewCluster(config)), BrokerConfigs.of(config), ports());
        CompletableFuture<Void> quotas = broker.loadClientQuotas();
        session.begin();
        if (masterKey == null) {
            registerWhenLoaded(quotas);
        } else {
            loadLogs(quotas);
        }
    }

    /** As in {@code KafkaServer}. */
    private boolean isInMetadata(UnifiedLog log) {
        return broker.metadataCache().image().hasPartition(log.topicPartition(), log.topicId());
    }

    private void listen() {
        SimExecutor loop = thread("network thread").asEventLoop();
        early.clear();
        network.listen(process, connection -> {
            ServerEnd end = new ServerEnd(
                    connection, hooks.handlers(id, broker.handlers()), loop, queue, time, LISTENER, () -> serving);
            if (!serving) {
                early.add(end);
            }
            return end;
        });
    }

    /** In the order of {@code KafkaServer}: a replica that was away erases while it is loaded. */
    private void loadLogs(CompletableFuture<Void> quotas) {
        SimExecutor main = thread("main");
        CompletableFuture<Void> read = CompletableFuture.completedFuture(null);
        for (Feature feature : logFeatures.reversed()) {
            read = read.thenCompose(nothing -> feature.beforeLogsLoad());
        }
        read.whenComplete((nothing, thrown) -> main.execute(() -> {
            if (thrown != null) {
                startAgainLater("could not read the open erasures or the master key's name: " + thrown.getMessage());
                return;
            }
            try {
                storage.start();
            } catch (IOException e) {
                startAgainLater("could not open its log directories: " + e.getMessage());
                return;
            }
            registerWhenLoaded(quotas);
        }));
    }

    /** In the order of {@code KafkaServer}: the port stays closed until the logs are loaded, and the registration comes last. */
    private void registerWhenLoaded(CompletableFuture<Void> quotas) {
        SimExecutor main = thread("main");
        CompletableFuture.allOf(quotas, storage.manager().loading().done())
                .thenRun(() -> main.execute(() -> {
                    if (masterKey != null) {
                        rewrites.start();
                        logFeatures.all().forEach(Feature::onLogsLoaded);
                    }
                    listen();
                    register();
                }));
    }

    private void startAgainLater(String reason) {
        queue.note(process + " " + reason);
        process.end();
        queue.afterMs(2_000, "start again", this::start);
    }

    private void onLogDirFailure(LogDir dir) {
        queue.note(process + " takes directory " + dir + " offline");
        if (!isAlive()) {
            return;
        }
        if (storage.manager().areAllOffline()) {
            startAgainLater("has no directory left");
        } else {
            broker.onLogDirFailure(dir.path().toString());
        }
    }

    private BrokerPorts ports() {
        SimExecutor stateChanges = thread("replica-state-changes");
        SimExecutor validators = thread("record-validator");
        validators.beBusy(MAX_VALIDATION_MS);
        SimDiskThreads ofProcess = diskThreads;
        BrokerExecutors executors = new BrokerExecutors(
                thread("kafka-scheduler"),
                storage.scheduler(),
                storage.scheduler(),
                task -> stateChanges.execute(() -> ofProcess.runAwaiting(task)),
                Runnable::run,
                thread("group-coordinator-timer").asEventLoop(),
                thread("group-metadata-manager"),
                thread("transaction-log-manager"),
                thread("fetch-down-conversion"),
                kind -> thread("slow-work-" + kind),
                // The batches of the simulation are tiny, so every compressed one counts as expensive.
                new BrokerExecutors.Validators(validators, 2, 1),
                thread("record-decompressor"),
                thread("group-assignor"),
                thread("balancer"),
                thread("tiered-storage").asEventLoop(),
                // Run directly: a role change waits for the partition's events, and here both share one thread.
                Runnable::run);
        logFeatures = BrokerFeatures.ofLogs(storageContext(executors));
        return new BrokerPorts(
                coordination,
                links(),
                new BrokerPorts.Storage(
                        logs,
                        storage.manager(),
                        logFeatures,
                        bucket == null ? null : new SimStoreCalls(queue, process, bucket, hooks::remoteStore)),
                executors,
                time,
                this::uuid,
                () -> 1 + queue.random().nextInt(1_000_000),
                SchemaIds.UNAVAILABLE,
                authorizer(),
                RequestObserver.NONE,
                Auditor.NONE,
                List::of,
                new Metrics(),
                BrokerPlugins.NONE);
    }

    private StorageContext storageContext(BrokerExecutors executors) {
        SegmentRewriter rewriter = new SegmentRewriter(Double.MAX_VALUE, time);
        rewrites = new LogRewrites(storage.manager(), rewriter, thread("log-rewriter"), time);
        return new StorageContext(
                id,
                coordination,
                rewrites,
                masterKey == null
                        ? Keyring.WITHOUT_MASTER_KEY
                        : new Keyring(masterKey, new Random(queue.random().nextLong()), time),
                executors,
                new Metrics());
    }

    private Authorizer authorizer() {
        if (config.get(SecurityConfigs.AUTHORIZER_CLASS_NAME).isEmpty()) {
            return Authorizer.ALLOW_ALL;
        }
        AclStore acls = coordination.aclStore(ACL_CHANGE_TIMEOUT_MS);
        acls.start();
        return new AclAuthorizer(AuthorizerConfig.of(config), acls, new AuthorizerLogger(true));
    }

    private BrokerLinks links() {
        SimProcess of = process;
        StoreClusterCoordination ofCoordination = coordination;
        return (brokerId, endPoint, clientId) -> hooks.link(
                id,
                brokerId,
                new SimLink(network, of, node(endPoint), clientId, () -> ofCoordination.suspect(brokerId))
                        .withKeepalives());
    }

    private SimExecutor thread(String name) {
        return new SimExecutor(queue, process, name);
    }

    private Uuid uuid() {
        return new Uuid(queue.random().nextLong() | 1L << 60, queue.random().nextLong());
    }

    private void register() {
        SimProcess of = process;
        EndPoint endPoint = new EndPoint(LISTENER, SecurityProtocol.PLAINTEXT, host(id), PORT);
        BrokerRegistration registration = new BrokerRegistration(
                id, List.of(endPoint), rack, -1, time.milliseconds(), BrokerRegistration.NO_EPOCH);
        ScheduledExecutorService main = thread("main");
        broker.register(registration)
                .whenComplete((epoch, thrown) -> main.execute(() -> {
                    if (thrown != null) {
                        startAgainLater("could not register: " + thrown.getMessage());
                    } else {
                        queue.note(of + " has registered with epoch " + epoch);
                        broker.start();
                        serving = true;
                        early.forEach(ServerEnd::read);
                        early.clear();
                    }
                }));
    }

    private BrokerProbe probe() {
        SimProcess of = process;
        return new BrokerProbe() {
            @Override
            public CompletableFuture<Finding> probe(EndPoint endPoint) {
                CompletableFuture<Finding> found = new CompletableFuture<>();
                network.connect(of, node(endPoint), PROBE_TIMEOUT_NS / 1_000_000, new Probing(found));
                return found;
            }

            @Override
            public Held hold(EndPoint endPoint, Holder holder) {
                return new IdleConnection(network, of, node(endPoint), holder);
            }
        };
    }

    /** Simulates kill -9. Written data survives in the page cache. */
    public void kill() {
        process.end();
    }

    /** The machine stops, so data that was not flushed may be lost. */
    public void losePower() {
        process.end();
        disk.losePower(queue.random());
    }

    /** The beginning of a clean stop. */
    public void stopTakingRequests() {
        serving = false;
        coordination.leave();
    }

    /** The end of a clean stop: flushes and closes the logs, which leaves the clean-shutdown files. */
    public void stop() {
        process.end();
        storage.manager().checkpointHighWatermarks();
        if (coordination.lastBrokerEpoch() == BrokerRegistration.NO_EPOCH) {
            storage.manager().loading().keepUnclean();
        }
        storage.manager().shutdown(coordination.lastBrokerEpoch());
    }

    /**
     * Whether the stop has left no marker in a directory that the start took for that of a killed broker. So the next start reports the
     * records that this one found missing.
     */
    public boolean hasLeftLossToReport() {
        List<LogDirAtStart> atStart = storage.manager().atStart();
        return IntStream.range(0, atStart.size())
                .anyMatch(i -> atStart.get(i).killedRun() != null
                        && !new CleanShutdownFile(logDirs().get(i).path()).exists());
    }

    /** Whether a log directory is offline, or is going to fail. Only a restart mends it. */
    public boolean needsRepair() {
        return disk.isFailing() || storage.hasOfflineDirectory();
    }

    /** Lets the log cleaner compact the dirtiest log, if one is due. */
    public void cleanOnce() {
        storage.cleanOnce(broker.tombstoneHolds());
    }

    /** Makes all records of the compacted logs due for compaction. */
    public void makeLogsDirty() {
        logs.open().stream()
                .map(WatchedLog::real)
                .filter(log -> log.config().compact())
                .forEach(storage::makeDirty);
    }
}
