package io.barnabas.feature.tier;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrPartitionState;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrTopicState;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.Metric;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.TierRegistry;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.tier.metadata.MetadataCluster;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.config.HeapShare;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.FakeCluster;
import io.barnabas.server.replica.NoFetchers;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.replica.ReplicaManagerConfig;
import io.barnabas.server.replica.ReplicaPeers;
import io.barnabas.server.replica.logs.LogManagerLogs;
import io.barnabas.server.replica.logs.TopicOverrides;
import io.barnabas.server.replica.waiting.RequestTimer;
import io.barnabas.server.threads.BrokerExecutors;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Broker 1 with real logs and tiered storage, on one thread. The test plays the controller, ZooKeeper, the store and the leader of the
 * metadata. Each record of the topic fills a segment.
 */
final class TierBroker implements AutoCloseable {
    static final String TOPIC = "orders";
    static final Uuid TOPIC_ID = new Uuid(1, 1);
    static final int ROUND_MS = 1_000;

    final MetadataCluster cluster;
    final PlayedStore store = new PlayedStore();
    /** The partitions in ZooKeeper. */
    final Map<TopicPartition, PartitionImage> stored = new HashMap<>();

    /** ZooKeeper responds when this is complete. */
    CompletableFuture<Void> zooKeeperDelay = CompletableFuture.completedFuture(null);

    /** Whether the broker has started on an old copy of ZooKeeper's data. */
    boolean isZooKeeperOld;

    /** Fails if a broker runs Apache Kafka. */
    CompletableFuture<Void> onlyOurs = CompletableFuture.completedFuture(null);

    /** The id that the controller sends. */
    Uuid topicId = TOPIC_ID;

    /** The error of the wall clock that tiered storage sees. */
    long clockStepMs;
    /** Whether ZooKeeper's clock lacks that error. */
    boolean isStepNoticed;

    private final Path dir;
    private final Map<String, String> settings = new HashMap<>(Map.of(
            "zookeeper.connect", "localhost:1",
            "remote.log.storage.system.enable", "true",
            "remote.log.storage.manager.class.name", "Played",
            "remote.log.manager.task.interval.ms", "" + ROUND_MS,
            "remote.log.manager.task.retry.jitter", "0",
            "rlmm.config.remote.log.metadata.topic.num.partitions", "1"));
    private final Map<String, String> topicSettings =
            new HashMap<>(Map.of("remote.storage.enable", "true", "segment.bytes", "100", "retention.ms", "-1"));
    private KafkaConfig config;
    private Metrics metrics;
    private LogManager logs;
    private ReplicaManager replicas;
    private TierFeature feature;
    private int leaderEpoch = -1;
    private long ids;

    TierBroker(Path dir, Map<String, String> brokerSettings) throws IOException {
        this.dir = dir;
        settings.putAll(brokerSettings);
        config = KafkaConfig.of(settings);
        cluster = new MetadataCluster(settings);
        cluster.create(1);
        cluster.topicSettings.putAll(Map.of("retention.ms", "-1", "min.insync.replicas", "2"));
        start();
    }

    void start() throws IOException {
        ManualLoop loop = cluster.links.loop;
        metrics = new Metrics();
        logs = new LogManager(
                LogManagers.settings(List.of(dir)),
                LogConfig.of(config.topicConfigDefaults()),
                new ManualLoop(),
                cluster.time);
        LogManagers.start(logs, topic -> topicSettings);
        replicas = new ReplicaManager(
                new ReplicaManagerConfig(1, 30_000, false, 900_000, HeapShare.fixed(1 << 20)),
                partitionLogs(),
                cluster.cache,
                new RequestTimer(loop),
                new ReplicaPeers(() -> -1, new NoFetchers(), (proposal, verdict) -> {}),
                loop,
                cluster.time,
                metrics);
        var executors = new BrokerExecutors(
                null, null, null, null, null, null, null, null, null, kind -> loop, null, null, null, null, loop, null);
        var context = new FeatureContext(
                1,
                () -> config,
                cluster.cache,
                replicas,
                fake(ClusterCoordination.class, (proxy, method, args) -> switch (method.getName()) {
                    case "tierRegistry" -> fake(TierRegistry.class, (registry, check, none) -> onlyOurs);
                    case "isRestored" -> isZooKeeperOld;
                    default -> zooKeeperDelay.thenApply(nothing -> Map.copyOf(stored));
                }),
                cluster.links,
                id -> id > 0 ? new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "localhost", id) : null,
                executors,
                steppedTime(),
                () -> new Uuid(9, ++ids),
                metrics);
        feature = new TierFeature(context, store, logs);
        feature.start(cluster.services());
    }

    private Time steppedTime() {
        return new Time() {
            @Override
            public long milliseconds() {
                return cluster.time.milliseconds() + clockStepMs;
            }

            @Override
            public long expiryTimeMs() {
                return isStepNoticed ? cluster.time.milliseconds() : milliseconds();
            }

            @Override
            public long nanoseconds() {
                return cluster.time.nanoseconds();
            }
        };
    }

    private LogManagerLogs partitionLogs() {
        return new LogManagerLogs(logs, new TopicOverrides(new FakeCluster(Runnable::run), 1_000)) {
            @Override
            public PartitionLog getOrCreate(TopicPartition partition, Uuid topicId, boolean isNew) {
                PartitionLog log = super.getOrCreate(partition, topicId, isNew);
                Executor inline = Runnable::run;
                return fake(
                        PartitionLog.class,
                        (proxy, method, args) ->
                                method.getName().equals("diskThreads") ? inline : method.invoke(log, args));
            }
        };
    }

    private <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Begins the next leader epoch of these partitions. */
    void elect(int leader, int... partitions) {
        leaderEpoch++;
        var roles = new LeaderAndIsrTopicState().setTopicName(TOPIC).setTopicId(topicId);
        for (int partition : partitions) {
            roles.partitionStates()
                    .add(new LeaderAndIsrPartitionState()
                            .setTopicName(TOPIC)
                            .setPartitionIndex(partition)
                            .setLeader(leader)
                            .setLeaderEpoch(leaderEpoch)
                            .setPartitionEpoch(leaderEpoch)
                            .setIsr(List.of(leader))
                            .setReplicas(List.of(1, 2)));
        }
        var request = new LeaderAndIsrRequestData().setControllerEpoch(1);
        request.topicStates().add(roles);
        replicas.becomeLeaderOrFollower(request, (short) 7);
        announce(leader, partitions);
        for (int partition : partitions) {
            stored.put(
                    new TopicPartition(TOPIC, partition), cluster.cache.image().partition(TOPIC, partition));
        }
    }

    /** Sends UpdateMetadata. */
    void announce(int leader, int... partitions) {
        var topic = new UpdateMetadataTopicState().setTopicName(TOPIC).setTopicId(topicId);
        for (int partition : partitions) {
            topic.partitionStates()
                    .add(new UpdateMetadataPartitionState()
                            .setTopicName(TOPIC)
                            .setPartitionIndex(partition)
                            .setLeader(leader)
                            .setLeaderEpoch(leaderEpoch)
                            .setIsr(List.of(1))
                            .setReplicas(List.of(1, 2)));
        }
        var update = new UpdateMetadataRequestData().setControllerId(1);
        update.liveBrokers().add(new UpdateMetadataBroker().setId(1));
        update.topicStates().add(topic);
        cluster.cache.update(update);
    }

    void deleteTopic() {
        announce(LeaderAndIsr.LEADER_DURING_DELETE, 0);
        stored.clear();
    }

    void setBroker(String key, String value) {
        settings.put(key, value);
        config = KafkaConfig.of(settings);
    }

    void setTopic(String key, String value) {
        topicSettings.put(key, value);
        logs.updateTopicConfig(TOPIC, Map.copyOf(topicSettings));
    }

    UnifiedLog log() {
        return log(0);
    }

    UnifiedLog log(int partition) {
        return logs.getLog(new TopicPartition(TOPIC, partition)).orElseThrow();
    }

    void append(int partition, int records) {
        setTopic("segment.bytes", "100");
        UnifiedLog log = log(partition);
        for (int i = 0; i < records; i++) {
            log.appendAsLeader(
                    new RecordBatchBuilder(Compression.NONE)
                            .append(cluster.time.milliseconds(), (byte[]) null, new byte[32])
                            .build(),
                    leaderEpoch);
        }
        log.updateHighWatermark(log.logEndOffset());
    }

    /** Deletes the local segments that are copied. */
    void deleteLocally() {
        setTopic("local.retention.bytes", "1");
        log().deleteOldSegments();
    }

    /** Writes metadata as another broker. */
    void write(RemoteSegment segment, State... states) {
        for (State state : states) {
            cluster.append(MetadataRecords.encode(
                    MetadataRecord.of(segment.with(state, null, 2, cluster.time.milliseconds()))));
        }
    }

    void rounds(int count) {
        cluster.run((long) count * ROUND_MS);
    }

    TierFeature feature() {
        return feature;
    }

    TierStatus.Partition status() {
        return feature.status().partitions().get(0);
    }

    /** Returns the topic's value of a metric, or null. */
    Long metric(String name) {
        Metric metric = metrics.get(
                MetricName.of("kafka.server", "BrokerTopicMetrics", name).with("topic", TOPIC));
        if (metric instanceof Meter meter) {
            return meter.count();
        }
        return metric == null ? null : (Long) ((Gauge) metric).value();
    }

    @Override
    public void close() {
        feature.stop();
        logs.checkpointHighWatermarks();
        logs.close();
    }
}
