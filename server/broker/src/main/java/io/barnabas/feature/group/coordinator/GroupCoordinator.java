package io.barnabas.feature.group.coordinator;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.ListGroupsRequestData;
import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.coordinator.common.GroupPartitioner;
import io.barnabas.coordinator.common.TransactionalProducer;
import io.barnabas.feature.group.rules.GroupCoordinatorShard;
import io.barnabas.feature.group.rules.GroupCounts;
import io.barnabas.feature.group.rules.common.GroupConfig;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.modern.ModernPorts;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.GroupConfigs;
import io.barnabas.server.config.keys.OffsetsConfigs;
import io.barnabas.server.coordinator.runtime.CoordinatorShards;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import io.barnabas.server.coordinator.runtime.ShardResponses;
import io.barnabas.server.coordinator.runtime.ShardSettings;
import io.barnabas.server.coordinator.runtime.ShardThreads;
import io.barnabas.server.coordinator.runtime.VerificationRequest;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.ReplicaManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Coordinates the consumer groups whose partition of {@code __consumer_offsets} this broker leads. It never blocks. It
 * calls replies in an event of the partition's owner.
 */
public final class GroupCoordinator {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.coordinator.group.GroupCoordinator");

    private final KafkaConfig config;
    private final MetadataCache metadataCache;
    private final ShardThreads threads;
    private final Executor assignors;
    private final CoordinatorShards<GroupCoordinatorShard> shards;
    private volatile boolean active = true;

    /**
     * Creates a coordinator without shards, and registers its metrics.
     *
     * @param brokerId this broker's
     * @param metadataCache tells which topics exist
     * @param memberIds random ids
     * @param metrics gets the values of {@code GroupMetadataManager} and {@code group-coordinator-metrics}
     */
    public GroupCoordinator(
            int brokerId,
            KafkaConfig config,
            MetadataCache metadataCache,
            ModernServices modern,
            ShardThreads threads,
            Supplier<Uuid> memberIds,
            Metrics metrics) {
        this.config = config;
        this.metadataCache = metadataCache;
        this.threads = threads;
        this.assignors = modern.assignors();
        ShardSettings<GroupCoordinatorShard> settings = new ShardSettings<>(
                new GroupLoadReporter(brokerId),
                Compression.of(CompressionType.forId(config.get(OffsetsConfigs.OFFSETS_TOPIC_COMPRESSION_CODEC))),
                config.get(OffsetsConfigs.OFFSETS_COMMIT_REQUIRED_ACKS),
                config.get(OffsetsConfigs.OFFSETS_COMMIT_TIMEOUT_MS),
                config.get(OffsetsConfigs.OFFSETS_LOAD_BUFFER_SIZE),
                GroupMetrics.meters(metrics));
        GroupConfig groupConfig = groupConfig(brokerId, config);
        this.shards = new CoordinatorShards<>(
                (partition, epoch, timer) -> {
                    ShardBackground background = new ShardBackground(partition.partition());
                    ModernPorts ports = modern.ports(config, metadataCache, background);
                    background.shard = new GroupCoordinatorShard(
                            groupConfig, partition, timer, memberIds, this::topicExists, ports);
                    return background.shard;
                },
                new RecordSerde(GroupRecords::newKey, GroupRecords::newValue),
                settings,
                threads);
        GroupMetrics.register(metrics, this::count, threads.time());
    }

    /** Brings the results of background work back to the shard that has requested it, and not to one of a later term. */
    private final class ShardBackground implements ModernPorts.Background {
        private final int partition;
        private volatile GroupCoordinatorShard shard;

        ShardBackground(int partition) {
            this.partition = partition;
        }

        @Override
        public void execute(Supplier<Consumer<GroupDecision>> work) {
            assignors.execute(() -> resume(work.get(), () -> {}));
        }

        @Override
        public void resume(Consumer<GroupDecision> event, Runnable unloaded) {
            shards.runAlways(
                    partition,
                    current -> current == shard ? decide(event) : CoordinatorResult.respond(unloaded),
                    error -> unloaded.run());
        }
    }

    private CoordinatorResult decide(Consumer<GroupDecision> event) {
        GroupDecision decision = new GroupDecision(nowMs());
        event.accept(decision);
        return decision.result();
    }

    private void count(Consumer<GroupCounts> done) {
        runAll(GroupCoordinatorShard::count, (error, counts) -> done.accept(GroupCounts.sum(counts)));
    }

    /** Extracts the settings of groups from the broker's configuration. */
    static GroupConfig groupConfig(int brokerId, KafkaConfig config) {
        return new GroupConfig(
                brokerId,
                config.get(GroupConfigs.GROUP_MIN_SESSION_TIMEOUT_MS),
                config.get(GroupConfigs.GROUP_MAX_SESSION_TIMEOUT_MS),
                config.get(GroupConfigs.GROUP_INITIAL_REBALANCE_DELAY_MS),
                config.get(GroupConfigs.GROUP_MAX_SIZE),
                TimeUnit.MINUTES.toMillis(config.get(OffsetsConfigs.OFFSETS_RETENTION_MINUTES)),
                config.get(OffsetsConfigs.OFFSET_METADATA_MAX_BYTES));
    }

    /** Follows the replica manager's partitions, and starts to expire offsets. */
    public void start(ReplicaManager replicaManager) {
        replicaManager.addPartitionListener(InternalTopics.GROUP_METADATA, shards);
        replicaManager.addTopicDeletionListener(this::onTopicDeleted);
        long intervalMs = config.get(OffsetsConfigs.OFFSETS_RETENTION_CHECK_INTERVAL_MS);
        threads.loader().scheduleWithFixedDelay(this::expireOffsets, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
    }

    /** Returns the partition of {@code __consumer_offsets} that stores the group. */
    public int partitionFor(String groupId) {
        TopicImage topic = metadataCache.image().topic(InternalTopics.GROUP_METADATA);
        int partitions = topic == null ? config.get(OffsetsConfigs.OFFSETS_TOPIC_NUM_PARTITIONS) : topic.indexLimit();
        return GroupPartitioner.partitionFor(groupId, partitions);
    }

    /** The current time, in ms since the epoch. */
    public long nowMs() {
        return threads.time().milliseconds();
    }

    /**
     * Runs an event of the group's shard.
     *
     * @param refused called instead: NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, or COORDINATOR_NOT_AVAILABLE when this
     *     broker stops
     */
    public void run(
            String groupId, Function<GroupCoordinatorShard, CoordinatorResult> event, Consumer<Errors> refused) {
        if (active) {
            shards.run(partitionFor(groupId), event, refused);
        } else {
            refused.accept(Errors.COORDINATOR_NOT_AVAILABLE);
        }
    }

    /** Like {@link #run}, for an event that collects its consequences in a decision. */
    public void decide(
            String groupId, BiConsumer<GroupCoordinatorShard, GroupDecision> event, Consumer<Errors> refused) {
        run(groupId, shard -> decide(decision -> event.accept(shard, decision)), refused);
    }

    /** Like {@link #run}, for an event that only reads. It works also when nothing can be committed. */
    public void read(
            String groupId, Function<GroupCoordinatorShard, CoordinatorResult> event, Consumer<Errors> refused) {
        if (active) {
            shards.read(partitionFor(groupId), event, refused);
        } else {
            refused.accept(Errors.COORDINATOR_NOT_AVAILABLE);
        }
    }

    /**
     * As {@link #run}, for an event that writes in a producer's transaction, which may have to be verified first.
     *
     * @param refused also called with the transaction coordinator's error
     */
    public void runInTransaction(
            String groupId,
            VerificationRequest request,
            BiFunction<GroupCoordinatorShard, TransactionalProducer, CoordinatorResult> event,
            Consumer<Errors> refused) {
        if (active) {
            shards.runInTransaction(partitionFor(groupId), request, event, refused);
        } else {
            refused.accept(Errors.COORDINATOR_NOT_AVAILABLE);
        }
    }

    /**
     * Sends one read request to all shards of this broker.
     *
     * @param request what each is asked, and where its answer goes
     * @param done receives the answers, and NONE, or why some are missing: COORDINATOR_LOAD_IN_PROGRESS or COORDINATOR_NOT_AVAILABLE
     */
    public <T> void runAll(ShardRequest<T> request, AllResponses<T> done) {
        if (!active) {
            done.accept(Errors.COORDINATOR_NOT_AVAILABLE, List.of());
            return;
        }
        List<Integer> partitions = new ArrayList<>();
        shards.partitions().forEach(partitions::add);
        ShardResponses<T> responses = new ShardResponses<>(partitions.size(), answers -> {
            done.accept(shards.isLoading() ? Errors.COORDINATOR_LOAD_IN_PROGRESS : Errors.NONE, answers);
        });
        for (int i = 0; i < partitions.size(); i++) {
            int index = i;
            shards.read(
                    partitions.get(i),
                    shard -> request.runOn(shard, answer -> responses.set(index, answer)),
                    error -> responses.set(index, null));
        }
    }

    /** Finds the groups of a type, such as {@code consumer}, in the partitions that are loaded. */
    public void groupIds(String type, Consumer<List<String>> done) {
        ListGroupsRequestData request = new ListGroupsRequestData().setTypesFilter(List.of(type));
        GroupRequest from = new GroupRequest(nowMs(), (short) 0, "", "");
        this.<List<ListedGroup>>runAll(
                (shard, reply) -> shard.listGroups(from, request, reply),
                (error, lists) -> done.accept(lists.stream()
                        .filter(Objects::nonNull)
                        .flatMap(List::stream)
                        .map(ListedGroup::groupId)
                        .sorted()
                        .toList()));
    }

    /** The request that {@link #runAll} sends to every shard. */
    @FunctionalInterface
    public interface ShardRequest<T> {
        CoordinatorResult runOn(GroupCoordinatorShard shard, Consumer<T> reply);
    }

    /** Receives the responses of {@link #runAll}. The response of an unavailable shard is null. */
    @FunctionalInterface
    public interface AllResponses<T> {
        void accept(Errors error, List<T> answers);
    }

    private boolean topicExists(String topic) {
        return metadataCache.image().topic(topic) != null;
    }

    private void onTopicDeleted(String topic) {
        forEachShard(shard -> shard.onTopicDeleted(topic, nowMs()));
    }

    private void expireOffsets() {
        forEachShard(shard -> shard.expireOffsets(threads.time().expiryTimeMs()));
    }

    private void forEachShard(Function<GroupCoordinatorShard, CoordinatorResult> event) {
        for (int partition : shards.partitions()) {
            shards.run(partition, event, error -> LOG.debug("Partition {} is not asked: {}", partition, error));
        }
    }

    /** Fails all waiting requests and accepts no new ones. Call before the logs are closed. */
    public void shutdown() {
        active = false;
        shards.close();
    }
}
