package io.barnabas.feature.transaction.coordinator;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData.VersionedProducer;
import io.barnabas.common.message.ListTransactionsResponseData;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.coordination.ProducerIdAllocator;
import io.barnabas.coordinator.common.CoordinatorMemory;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.coordinator.common.GroupPartitioner;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.feature.transaction.rules.EndTransactionRequest;
import io.barnabas.feature.transaction.rules.InitProducerIdRequest;
import io.barnabas.feature.transaction.rules.ProducerEpochResult;
import io.barnabas.feature.transaction.rules.ProducerIdAndEpoch;
import io.barnabas.feature.transaction.rules.TransactionConfig;
import io.barnabas.feature.transaction.rules.TransactionFilter;
import io.barnabas.feature.transaction.rules.TransactionMarker;
import io.barnabas.feature.transaction.rules.TransactionMarkers;
import io.barnabas.feature.transaction.rules.TransactionRecords;
import io.barnabas.feature.transaction.rules.TransactionShard;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.ServerConfigs;
import io.barnabas.server.config.keys.TransactionConfigs;
import io.barnabas.server.coordinator.runtime.CoordinatorShards;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import io.barnabas.server.coordinator.runtime.ShardMeters;
import io.barnabas.server.coordinator.runtime.ShardResponses;
import io.barnabas.server.coordinator.runtime.ShardSettings;
import io.barnabas.server.coordinator.runtime.ShardThreads;
import io.barnabas.server.link.ConnectionNumbers;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.ReplicaManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Coordinates the transactions whose partition of {@code __transaction_state} this broker leads. It never blocks. It
 * calls replies in an event of the partition's owner.
 */
public final class TransactionCoordinator {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.coordinator.transaction.TransactionCoordinator");
    private static final short ACKS_ALL = -1;

    private final String prefix;
    private final KafkaConfig config;
    private final MetadataCache metadataCache;
    private final ShardThreads threads;
    private final ProducerIdAllocator producerIds;
    private final TransactionMarkerSender sender;
    private final CoordinatorShards<TransactionShard> shards;
    private volatile boolean active = true;

    /**
     * Creates a coordinator without shards, and registers its metrics.
     *
     * @param brokerId this broker's
     * @param metadataCache how many partitions {@code __transaction_state} has
     * @param producerIds ids for new transactional ids
     * @param sender takes the markers
     * @param memory shared with the group coordinator
     * @param metrics gets the values of {@code transaction-coordinator-metrics}
     */
    public TransactionCoordinator(
            int brokerId,
            KafkaConfig config,
            MetadataCache metadataCache,
            ShardThreads threads,
            ProducerIdAllocator producerIds,
            TransactionMarkerSender sender,
            CoordinatorMemory memory,
            Metrics metrics) {
        this.prefix = "[TransactionCoordinator id=" + brokerId + "] ";
        this.config = config;
        this.metadataCache = metadataCache;
        this.threads = threads;
        this.producerIds = producerIds;
        this.sender = sender;
        sender.register(metrics);
        TransactionConfig transactionConfig = new TransactionConfig(
                brokerId,
                config.get(TransactionConfigs.TRANSACTION_MAX_TIMEOUT_MS),
                config.get(TransactionConfigs.TRANSACTIONAL_ID_EXPIRATION_MS),
                memory);
        this.shards = new CoordinatorShards<>(
                (partition, epoch, timer) -> new TransactionShard(
                        transactionConfig,
                        partition,
                        epoch,
                        timer,
                        markersOf(partition.partition()),
                        ConnectionNumbers.next()),
                new RecordSerde(TransactionRecords::newKey, TransactionRecords::newValue),
                new ShardSettings<>(
                        new TransactionLoadReporter<>(brokerId, TransactionShard::size),
                        Compression.of(CompressionType.NONE),
                        ACKS_ALL,
                        config.get(ServerConfigs.REQUEST_TIMEOUT_MS),
                        config.get(TransactionConfigs.TRANSACTION_STATE_LOG_LOAD_BUFFER_SIZE),
                        ShardMeters.register(metrics, "transaction-coordinator-metrics", Map.of(), records -> {})),
                threads);
    }

    private TransactionMarkers markersOf(int partition) {
        BiConsumer<TransactionMarker, Function<TransactionShard, CoordinatorResult>> report =
                (marker, event) -> shards.runAlways(
                        partition,
                        event,
                        error -> LOG.debug("{}Markers of {} come after the term: {}", prefix, marker, error));
        return sender.open(
                (marker, written) -> report.accept(marker, shard -> shard.onMarkersWritten(nowMs(), marker, written)),
                marker -> report.accept(marker, shard -> shard.onMarkerOutdated(marker)));
    }

    /** Follows the replica manager's partitions, and starts to abort transactions that exceed their timeout. */
    public void start(ReplicaManager replicaManager) {
        replicaManager.addPartitionListener(InternalTopics.TRANSACTION_STATE, shards);
        every(TransactionConfigs.TRANSACTION_ABORT_TIMED_OUT_TRANSACTION_CLEANUP_INTERVAL_MS, this::abortTimedOut);
        every(TransactionConfigs.TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS, this::expire);
        LOG.info("{}Startup complete.", prefix);
    }

    private void every(ConfigKey<Integer> intervalKey, Runnable job) {
        long intervalMs = config.get(intervalKey);
        threads.loader().scheduleWithFixedDelay(job, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
    }

    private void abortTimedOut() {
        forEachShard((partition, shard) -> {
            for (String transactionalId : shard.timedOut(nowMs())) {
                run(partition, each -> each.abortTimedOut(nowMs(), transactionalId), this::onNotQueried);
            }
            return CoordinatorResult.nothing();
        });
    }

    private void expire() {
        forEachShard((partition, shard) -> shard.expire(threads.time().expiryTimeMs()));
    }

    private interface Job {
        CoordinatorResult run(int partition, TransactionShard shard);
    }

    private void forEachShard(Job job) {
        for (int partition : partitions()) {
            run(partition, shard -> job.run(partition, shard), this::onNotQueried);
        }
    }

    private void onNotQueried(Errors error) {
        LOG.debug("{}A partition is not asked: {}", prefix, error);
    }

    /** The numbers of the shards' partitions, in ascending order. */
    private List<Integer> partitions() {
        TreeSet<Integer> partitions = new TreeSet<>();
        shards.partitions().forEach(partitions::add);
        return new ArrayList<>(partitions);
    }

    /** Returns the partition of {@code __transaction_state} that stores the transactional id. */
    public int partitionFor(String transactionalId) {
        TopicImage topic = metadataCache.image().topic(InternalTopics.TRANSACTION_STATE);
        int partitions = topic == null
                ? config.get(TransactionConfigs.TRANSACTION_STATE_LOG_NUM_PARTITIONS)
                : topic.indexLimit();
        return GroupPartitioner.partitionFor(transactionalId, partitions);
    }

    /** The current time, in ms since the epoch. */
    public long nowMs() {
        return threads.time().milliseconds();
    }

    /**
     * Runs an event of the transactional id's shard.
     *
     * @param refused called instead: NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, or COORDINATOR_NOT_AVAILABLE when this
     *     broker stops
     */
    public void run(
            String transactionalId, Function<TransactionShard, CoordinatorResult> event, Consumer<Errors> refused) {
        run(partitionFor(transactionalId), event, refused);
    }

    private void run(int partition, Function<TransactionShard, CoordinatorResult> event, Consumer<Errors> refused) {
        if (active) {
            shards.run(partition, event, refused);
        } else {
            refused.accept(Errors.COORDINATOR_NOT_AVAILABLE);
        }
    }

    /** Handles InitProducerId with a transactional id, which must not be empty; a new producer id is fetched if one is needed. */
    public void initProducerId(InitProducerIdRequest request, Consumer<ProducerEpochResult> reply) {
        Consumer<ProducerEpochResult> orRetry = orWithFreshId(
                request.transactionalId(),
                reply,
                id -> initProducerId(request.withFreshProducerId(nowMs(), id), reply));
        run(
                request.transactionalId(),
                shard -> shard.initProducerId(request, orRetry),
                error -> reply.accept(ProducerEpochResult.failed(error)));
    }

    /** Handles EndTxn of transaction version 2; a new producer id is fetched if the epoch overflows. */
    public void endTransaction(EndTransactionRequest request, Consumer<ProducerEpochResult> reply) {
        Consumer<ProducerEpochResult> orRetry = orWithFreshId(
                request.transactionalId(),
                reply,
                id -> endTransaction(request.withFreshProducerId(nowMs(), id), reply));
        run(
                request.transactionalId(),
                shard -> shard.endTransaction(request, orRetry),
                error -> reply.accept(ProducerEpochResult.failed(error)));
    }

    /** Passes a result on to {@code reply}, or calls {@code retry} with an unused producer id if the shard needs one. */
    private Consumer<ProducerEpochResult> orWithFreshId(
            String transactionalId, Consumer<ProducerEpochResult> reply, LongConsumer retry) {
        return result -> {
            if (!result.needsProducerId()) {
                reply.accept(result);
                return;
            }
            producerIds.nextProducerId().whenComplete((id, failure) -> {
                if (failure == null) {
                    retry.accept(id);
                } else {
                    LOG.warn("{}Could not allocate a producer id for {}", prefix, transactionalId, failure);
                    // ZooKeeper does not answer: the client tries again.
                    reply.accept(ProducerEpochResult.failed(Errors.COORDINATOR_LOAD_IN_PROGRESS));
                }
            });
        };
    }

    /**
     * Adds partitions to a transaction of version 1, with the errors of {@link TransactionShard#addPartitions}.
     *
     * @param connection the number of the connection on which the producer has asked
     */
    public void addForProducer(
            String transactionalId,
            ProducerIdAndEpoch producer,
            long connection,
            List<TopicPartition> partitions,
            Consumer<Errors> reply) {
        run(
                transactionalId,
                shard -> shard.addPartitions(
                        nowMs(),
                        transactionalId,
                        producer,
                        TransactionVersion.V1,
                        partitions,
                        shard.notingConnection(transactionalId, connection, reply)),
                reply);
    }

    /**
     * Adds partitions to a transaction of version 2, for their leader. It waits a moment for an earlier change of the transactional id,
     * because the producer has no request of its own that it could repeat soon.
     */
    public void addForLeader(
            String transactionalId,
            ProducerIdAndEpoch producer,
            List<TopicPartition> partitions,
            Consumer<Errors> reply) {
        runWhenFree(
                transactionalId,
                threads.time().nanoseconds(),
                shard -> shard.addPartitions(
                        nowMs(), transactionalId, producer, TransactionVersion.V2, partitions, reply),
                reply);
    }

    private void runWhenFree(
            String transactionalId,
            long beginNs,
            Function<TransactionShard, CoordinatorResult> event,
            Consumer<Errors> refused) {
        Runnable retry = () -> runWhenFree(transactionalId, beginNs, event, refused);
        run(
                transactionalId,
                shard -> {
                    long waitedMs = TimeUnit.NANOSECONDS.toMillis(threads.time().nanoseconds() - beginNs);
                    boolean waits = waitedMs < TransactionShard.MAX_WAIT_MS
                            && shard.waitIfBusy(nowMs(), transactionalId, retry);
                    return waits ? CoordinatorResult.nothing() : event.apply(shard);
                },
                refused);
    }

    /**
     * Lists the transactions of all shards of this broker, for ListTransactions.
     *
     * @param done receives them, and NONE, or why there are none: COORDINATOR_LOAD_IN_PROGRESS or COORDINATOR_NOT_AVAILABLE
     */
    public void list(
            TransactionFilter filter, BiConsumer<Errors, List<ListTransactionsResponseData.TransactionState>> done) {
        if (!active || shards.isLoading()) {
            done.accept(active ? Errors.COORDINATOR_LOAD_IN_PROGRESS : Errors.COORDINATOR_NOT_AVAILABLE, List.of());
            return;
        }
        List<Integer> partitions = partitions();
        ShardResponses<List<ListTransactionsResponseData.TransactionState>> responses =
                new ShardResponses<>(partitions.size(), answers -> {
                    List<ListTransactionsResponseData.TransactionState> all = new ArrayList<>();
                    answers.forEach(all::addAll);
                    done.accept(Errors.NONE, all);
                });
        for (int i = 0; i < partitions.size(); i++) {
            int index = i;
            run(
                    partitions.get(i),
                    shard -> shard.list(filter, listed -> responses.set(index, listed)),
                    error -> responses.set(index, List.of()));
        }
    }

    /** Runs {@link TransactionShard#describeVersions} in all shards of this broker. Fails if one cannot answer, such as while it loads. */
    public CompletableFuture<DescribeTransactionVersionsResponseData> describeVersions(long switchMs) {
        List<Integer> partitions = partitions();
        List<CompletableFuture<List<VersionedProducer>>> answers = new ArrayList<>();
        for (int partition : partitions) {
            CompletableFuture<List<VersionedProducer>> answer = new CompletableFuture<>();
            Consumer<Errors> failed = error -> answer.completeExceptionally(error.exception());
            run(partition, shard -> shard.describeVersions(nowMs(), switchMs, answer::complete, failed), failed);
            answers.add(answer);
        }
        return Futures.values(answers).thenApply(found -> new DescribeTransactionVersionsResponseData()
                .setPartitions(partitions)
                .setProducers(found.stream().flatMap(List::stream).toList()));
    }

    /** Fails all waiting requests and accepts no new ones. Call before the logs are closed. */
    public void shutdown() {
        active = false;
        LOG.info("{}Shutting down.", prefix);
        shards.close();
        sender.close();
        LOG.info("{}Shutdown complete.", prefix);
    }
}
