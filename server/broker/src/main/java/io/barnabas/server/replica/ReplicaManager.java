package io.barnabas.server.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrResponseData;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaResponseData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataResponseData;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorMemory;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.MetadataDelta;
import io.barnabas.partition.Offline;
import io.barnabas.partition.Partition;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.append.AppendQueue;
import io.barnabas.server.replica.append.PartitionAppend;
import io.barnabas.server.replica.append.ProduceOperation;
import io.barnabas.server.replica.append.RefusedFirstBatches;
import io.barnabas.server.replica.append.TransactionMarkerOperation;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.hosted.PartitionListener;
import io.barnabas.server.replica.hosted.PartitionOwner;
import io.barnabas.server.replica.hosted.PartitionRegistry;
import io.barnabas.server.replica.hosted.PartitionWatch;
import io.barnabas.server.replica.hosted.ProducerMemory;
import io.barnabas.server.replica.logs.DiskQueries;
import io.barnabas.server.replica.logs.LogDirMoves;
import io.barnabas.server.replica.logs.PartitionLogs;
import io.barnabas.server.replica.reads.AwaitedFollowers;
import io.barnabas.server.replica.reads.FetchOperation;
import io.barnabas.server.replica.reads.FetchPartition;
import io.barnabas.server.replica.reads.ReplicaReader;
import io.barnabas.server.replica.roles.DamagedReplicas;
import io.barnabas.server.replica.roles.DelayedChanges;
import io.barnabas.server.replica.roles.DiskSteps;
import io.barnabas.server.replica.roles.LeaderAndIsrApplier;
import io.barnabas.server.replica.roles.OtherReplicas;
import io.barnabas.server.replica.roles.ReplicaFetchers;
import io.barnabas.server.replica.roles.ReplicaStopper;
import io.barnabas.server.replica.roles.StalledReplicas;
import io.barnabas.server.replica.roles.WaitingRoles;
import io.barnabas.server.replica.traffic.BrokerTraffic;
import io.barnabas.server.replica.traffic.TrafficMetric;
import io.barnabas.server.replica.waiting.RequestTimer;
import io.barnabas.server.replica.waiting.WaitCounter;
import io.barnabas.storage.log.DiskState;
import io.barnabas.storage.log.PartitionLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the replicas of this broker. It applies their roles, appends to them and reads from them.
 *
 * <p>The controller's requests ({@link #becomeLeaderOrFollower}, {@link #stopReplica}) access the disk and may wait for a busy
 * partition. They must run on their own thread, never on a network thread. Produce and fetch requests never block.
 */
public final class ReplicaManager {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaManager.class);
    private static final long NO_BROKER_EPOCH = -1;

    private final MetadataCache metadataCache;
    private final PartitionLogs logs;
    private final RequestTimer timer;
    private final LongSupplier brokerEpoch;
    private final Time time;
    private final LongSupplier nowMs;
    private final ReplicaFetchers fetchers;
    private final PartitionRegistry partitions;
    private final ReplicaReader reader;
    private final LeaderAndIsrApplier leaderAndIsrApplier;
    private final ReplicaStopper stopper;
    private final WaitingRoles waitingRoles;
    private final DiskSteps steps;
    private final StalledReplicas stalled;
    private final IsrManager isrManager;
    private final AwaitedFollowers awaitedFollowers;
    private final LogDirMoves logDirMoves;
    private final BrokerTraffic traffic;
    private final WaitCounter.All waits;
    private final RefusedFirstBatches refusedFirstBatches;
    private final ProducerMemory producerMemory;
    private final DamagedReplicas damaged;
    private final long lagTimeMaxMs;
    private final Map<String, PartitionListener> partitionListeners = new ConcurrentHashMap<>();
    private final List<Consumer<String>> topicDeletionListeners = new CopyOnWriteArrayList<>();

    @GuardedBy("this")
    private int controllerEpoch = -1;
    /** The epoch of the last registration that has ended while this broker ran. */
    private volatile long endedEpoch = NO_BROKER_EPOCH;

    /** Whether {@link #fence} waits for the controller's current request. Records are refused meanwhile. */
    private volatile boolean isFencing;

    private volatile boolean isHandingOver;
    private volatile boolean hasStalledDisk;

    /**
     * @param config this broker's id and limits
     * @param logs its logs
     * @param metadataCache the metadata of the cluster
     * @param timer time-outs of waiting requests
     * @param peers the others in the cluster
     * @param networkThreads continue the work on a partition when many events wait, between their connections
     * @param time the broker's clock
     * @param metrics gets the values of {@code BrokerTopicMetrics}, {@code ReplicaManager} and of waiting requests
     */
    public ReplicaManager(
            ReplicaManagerConfig config,
            PartitionLogs logs,
            MetadataCache metadataCache,
            RequestTimer timer,
            ReplicaPeers peers,
            Executor networkThreads,
            Time time,
            Metrics metrics) {
        this.metadataCache = metadataCache;
        this.logs = logs;
        this.timer = timer;
        this.time = time;
        this.brokerEpoch = peers.brokerEpoch();
        this.fetchers = peers.fetchers();
        this.lagTimeMaxMs = config.replicaLagTimeMaxMs();
        this.logDirMoves = new LogDirMoves(logs, peers.alterLogDirsQuota(), metrics);
        this.nowMs = steady(time);
        this.isrManager = new IsrManager(config, peers, metrics);
        this.refusedFirstBatches = new RefusedFirstBatches(nowMs);
        this.partitions = new PartitionRegistry(metadataCache);
        this.producerMemory = new ProducerMemory(config.stateHeap(), partitions::producerBytes, nowMs, metrics);
        this.traffic = new BrokerTraffic(metrics);
        this.waits = WaitCounter.All.register(metrics);
        ReplicaMetrics.register(metrics, partitions, config.maxTransactionTimeoutMs());
        this.reader = new ReplicaReader(
                partitions, metadataCache, config.rackAwareReads(), peers.leaderQuota(), time::nanoseconds, traffic);
        DelayedChanges delayed = DelayedChanges.of(config.brokerId(), partitions, logs, fetchers);
        this.waitingRoles = delayed.roles();
        this.steps = delayed.steps();
        this.stalled = delayed.stalled();
        this.awaitedFollowers = new AwaitedFollowers(time::nanoseconds);
        this.damaged = new DamagedReplicas(config.brokerId(), logs, peers.fetchers(), nowMs);
        this.leaderAndIsrApplier = new LeaderAndIsrApplier(
                config.brokerId(),
                partitions,
                logs,
                delayed,
                peers.fetchers(),
                awaitedFollowers,
                damaged,
                tp -> host(
                        new Partition(tp, config.brokerId(), lagTimeMaxMs, nowMs, this::isAlive),
                        networkThreads,
                        config));
        this.stopper = new ReplicaStopper(config.brokerId(), partitions, logs, delayed, peers.fetchers());
    }

    private HostedPartition host(Partition partition, Executor networkThreads, ReplicaManagerConfig config) {
        String topic = partition.topicPartition().topic();
        HostedPartition hosted = new HostedPartition(
                partition,
                new PartitionOwner(networkThreads, time::nanoseconds, partition::log),
                partitions.trafficOf(topic, traffic),
                partitionListeners.get(topic),
                producerMemory,
                target -> new AppendQueue(target, producerMemory, refusedFirstBatches));
        hosted.setFollowersServeConsumers(config.rackAwareReads());
        return hosted;
    }

    /** The heap of this broker's coordinators, which they share with its producers. */
    public CoordinatorMemory coordinatorMemory() {
        return producerMemory.coordinators();
    }

    /** See {@link ReplicaFetchers#stuck}. */
    public Map<TopicPartition, Errors> stuckFollowers() {
        return fetchers.stuck();
    }

    public ProducerMemory producerMemory() {
        return producerMemory;
    }

    /** Wall-clock time that never jumps. A clock correction would otherwise remove all followers from the in-sync sets. */
    private static LongSupplier steady(Time time) {
        long originMs = time.milliseconds() - time.nanoseconds() / 1_000_000;
        return () -> originMs + time.nanoseconds() / 1_000_000;
    }

    private boolean isAlive(int broker) {
        return metadataCache.image().brokers().containsKey(broker);
    }

    /**
     * Starts to check for lagging followers. Call once.
     *
     * @param scheduler must not wait for a disk
     * @param logMover copies logs to other log directories
     */
    public void start(ScheduledExecutorService scheduler, ScheduledExecutorService logMover) {
        isrManager.start(scheduler, partitions, lagTimeMaxMs, damaged::checkSuccessors);
        logDirMoves.start(logMover);
    }

    /**
     * Lets the controller's requests access the disks on other threads, so that they need not wait for a stalled one. Call once.
     *
     * @param workers start each task at once
     * @param stateChanges the executor of the controller's requests
     */
    public void useWorkers(Executor workers, Executor stateChanges) {
        steps.useWorkers(workers, late -> Loop.tryExecute(stateChanges, () -> onLateStep(late)));
    }

    private synchronized void onLateStep(DiskSteps.Step late) {
        steps.release(late);
        if (late.partition() != null && !waitingRoles.contains(late.partition())) {
            // The step may have applied a role that was refused or has ended meanwhile.
            stalled.suspend(late.partition());
        }
        resumeChanges();
    }

    /**
     * Reacts to a new state of a disk. Never blocks.
     *
     * @param stateChanges the executor of the controller's requests
     */
    public void onDiskState(DiskState state, Executor stateChanges) {
        hasStalledDisk = logs.isAnyDiskStalled();
        partitions.forEach((tp, hosted) -> hosted.setDiskState(logs.diskState(tp)));
        if (state == DiskState.HANGING) {
            // The leaders on it refuse these roles.
            logs.requestRoles();
        }
        Loop.tryExecute(stateChanges, this::resumeChanges);
    }

    public boolean hasStalledDisk() {
        return hasStalledDisk;
    }

    /** Applies the stops and roles that have waited for their disks. */
    private synchronized void resumeChanges() {
        List<DiskSteps.Step> ready = new ArrayList<>();
        for (TopicPartition tp : steps.takeReady()) {
            // The stop comes first. It has dropped any earlier role, so a role that waits is newer.
            stalled.takeStop(tp).ifPresent(delete -> ready.add(stopper.stepOf(tp, delete)));
            Optional.ofNullable(waitingRoles.take(tp)).ifPresent(role -> ready.add(leaderAndIsrApplier.stepOf(role)));
        }
        if (steps.run(ready).stream().anyMatch(error -> error != Errors.NONE)) {
            logs.requestRoles();
        }
        stalled.reportResumed();
    }

    /** Runs the appends that wait for an event loop. Call it when one is blocked. Never blocks. */
    public void onBlockedLoop() {
        partitions.forEach((tp, hosted) -> hosted.appends().flush());
    }

    /** Runs work on a log that has no role, unless its disk is stalled. Returns whether it has run. Blocks. */
    synchronized boolean tryOnDisk(TopicPartition tp, Runnable work) {
        return steps.tryRun(tp, work);
    }

    /** Applies LeaderAndIsr: gives partitions their roles, and creates their logs. Blocks. */
    public synchronized LeaderAndIsrResponseData becomeLeaderOrFollower(
            LeaderAndIsrRequestData request, short version) {
        Errors refusal = admit(request.controllerEpoch(), request.brokerEpoch());
        if (refusal != Errors.NONE) {
            return new LeaderAndIsrResponseData().setErrorCode(refusal.code());
        }
        return leaderAndIsrApplier.apply(request, version);
    }

    /** Sets the access to other replicas for a replica whose log lacks segments. Call before the first role. */
    public void setOtherReplicas(OtherReplicas others) {
        damaged.setOthers(others);
    }

    /** See {@link ReplicaReader#setStoredLeaders}. Call before the first role. */
    public void setStoredLeaders(Function<TopicPartition, CompletableFuture<LeaderAndIsr>> source) {
        reader.setStoredLeaders(source);
    }

    /**
     * Sets the source that knows whether ZooKeeper was restored.
     *
     * @param restored tells whether ZooKeeper was restored from a backup since this broker's last run
     */
    public void setRestored(BooleanSupplier restored) {
        leaderAndIsrApplier.setRestored(restored);
    }

    /**
     * Fences all partitions, because this broker's registration has ended and other leaders may have been elected. Each partition refuses
     * clients until a controller has sent its role for a later registration. Never blocks.
     *
     * @param epoch the epoch of that registration
     * @param stateChanges the executor of the controller's requests, which keeps the fence in order with them
     */
    public void fence(long epoch, Executor stateChanges) {
        endedEpoch = epoch;
        isFencing = true;
        Loop.tryExecute(stateChanges, this::fencePartitions);
    }

    private synchronized void fencePartitions() {
        LOG.warn(
                "The registration with broker epoch {} has ended. Partitions and coordinators refuse requests until"
                        + " the controller has sent their roles again",
                endedEpoch);
        waitingRoles.clear();
        partitions.forEach((tp, hosted) -> hosted.fenceAndNotify());
        isFencing = false;
    }

    /** Applies StopReplica: stops partitions and deletes their logs if requested. Blocks. */
    public synchronized StopReplicaResponseData stopReplica(StopReplicaRequestData request) {
        Errors refusal = admit(request.controllerEpoch(), request.brokerEpoch());
        if (refusal != Errors.NONE) {
            return new StopReplicaResponseData().setErrorCode(refusal.code());
        }
        return stopper.apply(request);
    }

    /** Whether a partition is hosted, or has a role that waits for its disk. Blocks. */
    public synchronized boolean hasRole(TopicPartition tp) {
        return partitions.get(tp) != null || waitingRoles.contains(tp);
    }

    /** Whether the partition's log is served, or will be when its disk responds. */
    synchronized boolean usesLog(TopicPartition tp) {
        HostedPartition hosted = partitions.get(tp);
        return hosted == null ? waitingRoles.contains(tp) : !(hosted.partition().state() instanceof Offline);
    }

    /** Applies UpdateMetadata: changes the image of the cluster, and stops replicas that have moved to other brokers. Blocks. */
    public synchronized UpdateMetadataResponseData updateMetadata(UpdateMetadataRequestData request) {
        Errors refusal = admit(request.controllerEpoch(), request.brokerEpoch());
        if (refusal == Errors.NONE) {
            MetadataDelta delta = metadataCache.update(request);
            delta.deletedTopics().forEach(this::onTopicDeleted);
            delta.deletions().values().forEach(deleted -> deleted.forEach(leaderAndIsrApplier::forget));
            stopper.stopMoved(metadataCache.image(), delta);
        }
        return new UpdateMetadataResponseData().setErrorCode(refusal.code());
    }

    private void onTopicDeleted(String topic) {
        logs.forget(topic);
        topicDeletionListeners.forEach(listener -> listener.accept(topic));
    }

    /**
     * Adds a component that keeps state for the partitions of a topic.
     *
     * @param listener notified of each new role of these partitions
     */
    public void addPartitionListener(String topic, PartitionListener listener) {
        partitionListeners.put(topic, listener);
    }

    /** Sets a listener for the names of deleted topics. It must not block. */
    public void addTopicDeletionListener(Consumer<String> listener) {
        topicDeletionListeners.add(listener);
    }

    /** Notes that the controlled shutdown begins. */
    public void beginHandover() {
        isHandingOver = true;
    }

    /** Whether this broker is about to lose its leaderships, because it shuts down. */
    public boolean isHandingOver() {
        return isHandingOver;
    }

    /** Appends the records of a Produce request and notifies the operation when it is complete. Never blocks. */
    public void appendRecords(ProduceOperation operation) {
        operation.begin(timer, waits.produce(), refusedFirstBatches);
        List<PartitionAppend> appends = operation.appends();
        for (int i = 0; i < appends.size(); i++) {
            PartitionAppend append = appends.get(i);
            if (append.error() != Errors.NONE) {
                operation.onAppended();
                continue;
            }
            HostedPartition hosted = partitions.get(append.topic(), append.partition());
            if (isFencing) {
                traffic.mark(TrafficMetric.TOTAL_PRODUCE_REQUESTS, 1);
                append.refuse(Errors.NOT_LEADER_OR_FOLLOWER, null);
                operation.onAppended();
            } else if (hosted == null) {
                traffic.mark(TrafficMetric.TOTAL_PRODUCE_REQUESTS, 1);
                append.refuse(partitions.whyNotHosted(append.topic(), append.partition()), null);
                operation.onAppended();
            } else {
                append.start(hosted);
            }
        }
        // The operation counts this loop as one more append, so that it cannot complete before all have started.
        operation.onAppended();
    }

    /**
     * Writes transaction markers to partitions that this broker leads (WriteTxnMarkers). It notifies the operation when
     * all in-sync replicas have them. Never blocks.
     */
    public void appendMarkers(TransactionMarkerOperation operation) {
        operation.stamp(time.milliseconds());
        appendRecords(operation);
    }

    /**
     * Reads the records for a Fetch request, at once or when there are enough. Called on the connection's event loop.
     */
    public void fetchRecords(FetchOperation operation) {
        boolean isFollower = operation.params().isFromFollower();
        long now = nowMs.getAsLong();
        operation.begin(
                reader,
                awaitedFollowers,
                timer,
                isFollower ? waits.followerFetch() : waits.consumerFetch(),
                now,
                isFollower ? () -> noteFollowerPositions(operation) : () -> {});
    }

    /**
     * Deletes records below an offset (DeleteRecords), here and, within the time given, on all live replicas.
     *
     * @param offset -1 for the high watermark
     * @param timeoutMs how long the others may take, milliseconds
     * @param loop the event loop of the connection that asked
     * @param done receives the low watermark, or the error; on any thread
     */
    public void deleteRecords(
            TopicPartition tp, long offset, int timeoutMs, Executor loop, DeleteRecordsCallback done) {
        HostedPartition hosted = partitions.get(tp);
        if (hosted == null) {
            done.onDeleted(-1, partitions.whyNotHosted(tp.topic(), tp.partition()));
            return;
        }
        Runnable event = () -> {
            long target;
            long lowWatermark;
            try {
                target = hosted.partition().deleteRecords(offset);
                hosted.onFetchChange();
                lowWatermark = hosted.partition().lowWatermark();
            } catch (ApiException e) {
                LOG.debug("Records of {} are not deleted: {}", tp, e.getMessage());
                done.onDeleted(-1, e.error());
                return;
            }
            if (lowWatermark >= target) {
                done.onDeleted(lowWatermark, Errors.NONE);
            } else {
                loop.execute(() -> new DelayedDeleteRecords(hosted, target, loop, waits.deleteRecords(), timer, done)
                        .begin(timeoutMs));
            }
        };
        if (!hosted.owner().execute(event)) {
            done.onDeleted(-1, Errors.REQUEST_TIMED_OUT);
        }
    }

    /** Receives the result of {@link #deleteRecords}. */
    @FunctionalInterface
    public interface DeleteRecordsCallback {
        /**
         * Receives the low watermark or the error.
         *
         * @param lowWatermark the log start offset now, -1 with an error
         */
        void onDeleted(long lowWatermark, Errors error);
    }

    /**
     * Returns a hosted partition, to read its offsets.
     *
     * @throws ApiException NOT_LEADER_OR_FOLLOWER or UNKNOWN_TOPIC_OR_PARTITION when it is not hosted here
     */
    public Partition partition(String topic, int partition) {
        return partitions.getOrThrow(topic, partition).partition();
    }

    /** The log of a hosted partition, or null if it has none here. */
    public @Nullable PartitionLog logOrNull(String topic, int partition) {
        HostedPartition hosted = partitions.get(topic, partition);
        return hosted == null ? null : hosted.partition().log();
    }

    /**
     * A hosted partition, to read it and to follow its changes.
     *
     * @throws ApiException UNKNOWN_TOPIC_ID, or as {@link #partition}
     */
    public PartitionWatch watch(Uuid topicId, int partition) {
        String topic = topicName(topicId);
        HostedPartition hosted = topic == null ? null : partitions.getOrThrow(topic, partition);
        if (hosted == null || !hosted.mayBe(topicId)) {
            throw new ApiException(Errors.UNKNOWN_TOPIC_ID);
        }
        return new PartitionWatch(hosted);
    }

    /** Access to the partitions for requests that may have to wait for a disk. */
    public DiskQueries diskQueries() {
        return new DiskQueries(partitions, logs);
    }

    /** The name of a topic by its id; null when this broker does not know it. */
    public @Nullable String topicName(Uuid topicId) {
        return partitions.topicName(topicId);
    }

    /** All hosted partitions. */
    public void forEachPartition(Consumer<Partition> action) {
        partitions.forEach((tp, hosted) -> action.accept(hosted.partition()));
    }

    public void forEachHosted(BiConsumer<TopicPartition, HostedPartition> action) {
        partitions.forEach(action);
    }

    /**
     * Moves replicas to other log directories (KIP-113), or records where to create them.
     *
     * @param wanted absolute paths of directories
     * @param done called on a background thread with the result for each replica: NONE if its move has begun,
     *     REPLICA_NOT_AVAILABLE if this broker does not have the replica yet, UNKNOWN_TOPIC_OR_PARTITION if the
     *     partition does not exist, or another error
     */
    public void alterReplicaLogDirs(Map<TopicPartition, String> wanted, Consumer<Map<TopicPartition, Errors>> done) {
        logDirMoves.execute(() -> {
            Map<TopicPartition, Errors> outcomes = new TreeMap<>();
            wanted.forEach((tp, directory) -> {
                Errors outcome = logDirMoves.alter(tp, directory, partitions.get(tp));
                boolean unknown =
                        outcome == Errors.REPLICA_NOT_AVAILABLE && !metadataCache.contains(tp.topic(), tp.partition());
                outcomes.put(tp, unknown ? Errors.UNKNOWN_TOPIC_OR_PARTITION : outcome);
            });
            done.accept(outcomes);
        });
    }

    /** The log directories with their logs. */
    public List<PartitionLogs.Directory> describeLogDirs() {
        return logs.describe();
    }

    /**
     * Writes the high watermarks to the checkpoint files, so that a restarted broker knows them. Writes to the disk.
     */
    public void checkpointHighWatermarks() {
        logs.checkpointHighWatermarks();
    }

    /**
     * A log directory has failed. Its partitions return KAFKA_STORAGE_ERROR from now on. The failing append itself may
     * call this, so it must not wait.
     *
     * @param directory its path
     */
    public void onLogDirFailure(String directory) {
        partitions.forEach((tp, hosted) -> {
            Partition partition = hosted.partition();
            if (partition.log() != null && partition.log().isIn(directory)) {
                hosted.setLogFailure(new ApiException(Errors.KAFKA_STORAGE_ERROR, directory + " has failed"));
                fetchers.unfollow(tp);
                hosted.owner().executeAlways(() -> {
                    partition.makeOffline(true);
                    hosted.notifyRole();
                    hosted.onRoleChange();
                });
            }
        });
    }

    /** How many requests wait for a partition; for tests and metrics. */
    int waitingRequests(String topic, int partition) {
        HostedPartition hosted = partitions.get(topic, partition);
        return hosted == null ? 0 : hosted.waitingRequests();
    }

    /** Refuses requests of old controllers, and requests for an old registration of this broker. */
    @GuardedBy("this")
    private Errors admit(int requestControllerEpoch, long requestBrokerEpoch) {
        if (requestControllerEpoch < controllerEpoch) {
            LOG.warn(
                    "Refused a request of an old controller. Its epoch is {}, the latest known epoch is {}",
                    requestControllerEpoch,
                    controllerEpoch);
            return Errors.STALE_CONTROLLER_EPOCH;
        }
        long current = brokerEpoch.getAsLong();
        // An ended registration stays the current one until there is another. Its roles must not lift the fence.
        if (requestBrokerEpoch != NO_BROKER_EPOCH
                && (requestBrokerEpoch < current || requestBrokerEpoch <= endedEpoch)) {
            LOG.warn(
                    "Refused a request for an old registration of this broker. Its broker epoch is {}, the "
                            + "current one is {}",
                    requestBrokerEpoch,
                    current);
            return Errors.STALE_BROKER_EPOCH;
        }
        controllerEpoch = requestControllerEpoch;
        return Errors.NONE;
    }

    /**
     * Updates a follower's progress in each fetched partition. A follower has everything below its fetch offset. This is recorded before
     * the read, so that the response contains the new high watermark.
     */
    private void noteFollowerPositions(FetchOperation operation) {
        int follower = operation.params().replicaId();
        boolean isAwaited = awaitedFollowers.isAwaited(follower);
        List<FetchPartition> wanted = operation.wanted();
        for (int i = 0; i < wanted.size(); i++) {
            FetchPartition position = wanted.get(i);
            HostedPartition hosted = partitions.get(position.topic(), position.partition());
            if (hosted != null && hosted.mayBe(position.topicId())) {
                if (isAwaited) {
                    awaitedFollowers.onFetch(follower, hosted.partition(), position);
                }
                isrManager.onFollowerFetch(hosted, position);
            }
        }
    }
}
