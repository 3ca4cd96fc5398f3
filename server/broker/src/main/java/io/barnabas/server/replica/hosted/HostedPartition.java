package io.barnabas.server.replica.hosted;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.partition.FollowerFetch;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Partition;
import io.barnabas.server.replica.traffic.TopicTraffic;
import io.barnabas.server.replica.traffic.TrafficMetric;
import io.barnabas.server.replica.waiting.WaitList;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.DiskState;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.producer.VerificationGuard;
import io.barnabas.storage.validation.AppendOrigin;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A partition that this broker hosts, with its owner, its waiting requests and its listener. */
public final class HostedPartition implements OwnedPartition {
    private final Partition partition;
    private final @Nullable PartitionListener listener;
    private final PartitionOwner owner;
    private final TopicTraffic traffic;
    private final ProducerMemory producerMemory;
    private final WaitList produceWaits = new WaitList();
    private final WaitList logEndWaits = new WaitList();
    private final WaitList visibleWaits = new WaitList();
    private final WaitList deleteWaits = new WaitList();
    private final WaitingAppends appends;
    private final Map<Integer, FollowerFetch> waitingFollowerFetches = new ConcurrentHashMap<>(2);
    private long producerBytes;
    private boolean followersServeConsumers;

    @GuardedBy("this")
    private int fences;

    private volatile DiskState diskState = DiskState.RESPONSIVE;
    private volatile Uuid topicId = Uuid.ZERO_UUID;
    /** The replicas that a reassignment adds. Null while there is no reassignment. */
    private volatile @Nullable List<Integer> addedReplicas;
    /** Why its log could not be opened for its last role or has failed since, or null. */
    private volatile @Nullable ApiException logFailure;

    private volatile IntFunction<CompletableFuture<Boolean>> wholeQuery = OwnedPartition.super::isWholeOn;

    /**
     * @param owner runs the partition's events
     * @param traffic counts its records, with those of the topic's other partitions
     * @param listener notified of roles and high watermarks
     * @param producerMemory counts the heap of its producer state
     * @param appends makes its queue of appends, which must not use the partition before this constructor returns
     */
    public HostedPartition(
            Partition partition,
            PartitionOwner owner,
            TopicTraffic traffic,
            @Nullable PartitionListener listener,
            ProducerMemory producerMemory,
            Function<HostedPartition, WaitingAppends> appends) {
        this.producerMemory = producerMemory;
        this.traffic = traffic;
        this.partition = partition;
        this.owner = owner;
        this.listener = listener;
        this.appends = appends.apply(this);
        partition.setOwnerCheck(owner::isCurrent);
    }

    @Override
    public Partition partition() {
        return partition;
    }

    @Nullable
    public ApiException logFailure() {
        return logFailure;
    }

    public void setLogFailure(@Nullable ApiException failure) {
        logFailure = failure;
    }

    public PartitionOwner owner() {
        return owner;
    }

    /** Whether its disk is stalled or hangs. */
    public boolean isStalled() {
        return diskState.isStalled();
    }

    public boolean isHanging() {
        return diskState == DiskState.HANGING;
    }

    public void setDiskState(DiskState state) {
        diskState = state;
        appends.onDiskState(state);
    }

    /** Refuses clients from now on, even if an event of the owner waits for the disk. Returns false if it did so already. */
    public synchronized boolean fence() {
        fences++;
        boolean wasFenced = partition.isFenced();
        partition.setFenced(true);
        return !wasFenced;
    }

    /** Fences the partition, and notifies its waiting requests and its listener. Never blocks. */
    public void fenceAndNotify() {
        if (fence()) {
            onRoleChange();
            owner.executeAlways(this::notifyRole);
        }
    }

    /** The number of calls of {@link #fence} so far. */
    public synchronized int fences() {
        return fences;
    }

    /** Serves clients again, unless there was a further {@link #fence} while the role waited for the disk. */
    public synchronized void unfence(int knownFences) {
        if (fences == knownFences) {
            partition.setFenced(false);
        }
    }

    /** Counts the records that go in and out. */
    public TopicTraffic traffic() {
        return traffic;
    }

    /** acks=all requests waiting for the high watermark. */
    public WaitList produceWaits() {
        return produceWaits;
    }

    /** Fetches waiting for records that they may see: followers for any, consumers for those that are committed. */
    public WaitList fetchWaits(FetchIsolation isolation) {
        return isolation == FetchIsolation.LOG_END ? logEndWaits : visibleWaits;
    }

    public WaitingAppends appends() {
        return appends;
    }

    /** The positions of followers that wait for an event of the partition's owner, by broker id. Thread-safe. */
    public Map<Integer, FollowerFetch> waitingFollowerFetches() {
        return waitingFollowerFetches;
    }

    /** Deletions waiting for the followers' log start offsets. */
    public WaitList deleteWaits() {
        return deleteWaits;
    }

    /** How many requests and fetch sessions wait. */
    public int waitingRequests() {
        return produceWaits.size() + logEndWaits.size() + visibleWaits.size() + deleteWaits.size();
    }

    /** The topic's id, {@link Uuid#ZERO_UUID} while unknown. */
    public Uuid topicId() {
        return topicId;
    }

    /** Whether this id matches the topic's. An unknown id on either side matches. */
    public boolean mayBe(Uuid id) {
        return topicId.equals(id) || id.equals(Uuid.ZERO_UUID) || topicId.equals(Uuid.ZERO_UUID);
    }

    public void onTopicId(Uuid id) {
        topicId = id;
    }

    /** Records which replicas a reassignment adds and removes. Both are empty without one. */
    public void onReassignment(List<Integer> adding, List<Integer> removing) {
        addedReplicas = adding.isEmpty() && removing.isEmpty() ? null : List.copyOf(adding);
    }

    public boolean isReassigning() {
        return addedReplicas != null;
    }

    @Override
    public boolean isAdding(int brokerId) {
        List<Integer> added = addedReplicas;
        return added != null && added.contains(brokerId);
    }

    public void setWholeQuery(IntFunction<CompletableFuture<Boolean>> query) {
        wholeQuery = query;
    }

    @Override
    public CompletableFuture<Boolean> isWholeOn(int brokerId) {
        return wholeQuery.apply(brokerId);
    }

    /** Reports the growth of the producer state after appends. */
    public void countProducers() {
        assert owner.isCurrent();
        PartitionLog log = partition.log();
        long before = producerBytes;
        producerBytes = log == null ? 0 : log.producerBytes();
        if (producerBytes > before) {
            producerMemory.onGrowth(producerBytes - before);
        }
    }

    @Override
    public void onReplicated(int bytes) {
        countProducers();
        traffic.markBroker(TrafficMetric.REPLICATION_BYTES_IN, bytes);
        if (isBeingAdded()) {
            traffic.markBroker(TrafficMetric.REASSIGNMENT_BYTES_IN, bytes);
        }
    }

    /** Sets whether a new high watermark wakes the fetches of followers too. Call it before the first role. */
    public void setFollowersServeConsumers(boolean serve) {
        followersServeConsumers = serve;
    }

    /** Wakes the waiting fetches of followers after the log has grown. */
    public void onLogEnd() {
        assert owner.isCurrent();
        logEndWaits.onChange();
    }

    /** Makes all waiting requests check again, after the role has changed or the replica was removed. */
    public void onRoleChange() {
        produceWaits.onChange();
        onFetchChange();
        deleteWaits.onChange();
    }

    @Override
    public void onFetchChange() {
        logEndWaits.onChange();
        visibleWaits.onChange();
    }

    /** Continues with a copy of the log in another directory. */
    public void replaceLog(PartitionLog copy) {
        copy.setReadListener(this::onFetchChange);
        partition.replaceLog(copy);
        onFetchChange();
    }

    /** Reports a change of the role or its state. */
    public void notifyRole() {
        assert owner.isCurrent();
        appends.onRoleChange();
        if (listener == null) {
            return;
        }
        if (partition.state() instanceof Leader leader && !partition.isFenced()) {
            listener.onLeader(this, leader.leadingSinceEpoch());
            listener.onHighWatermark(this);
        } else {
            listener.onResigned(this);
        }
    }

    /**
     * Wakes requests with acks=all and consumers, and notifies the listener, after the high watermark has moved. Called by the code that
     * moved it.
     */
    @Override
    public void onHighWatermark() {
        assert owner.isCurrent();
        produceWaits.onChange();
        visibleWaits.onChange();
        if (followersServeConsumers) {
            logEndWaits.onChange();
        }
        if (listener != null) {
            listener.onHighWatermark(this);
        }
    }

    /**
     * Wakes the waiting requests after a change of the ISR, which can affect those with acks=all. An idle follower that has left it must be
     * visited to join again.
     */
    public void onIsrChange() {
        onHighWatermark();
        logEndWaits.onChange();
    }

    @Override
    public boolean execute(Runnable event) {
        return owner.execute(event);
    }

    @Override
    public void executeAlways(Runnable event) {
        owner.executeAlways(event);
    }

    @Override
    public void executeOnDiskThread(Runnable event) {
        owner.executeOnDiskThread(event);
    }

    /** Notifies the listener of an appended marker that ends before {@code endOffset}, before the watermark moves on. */
    public void onTransactionMarker(long producerId, short producerEpoch, boolean committed, long endOffset) {
        assert owner.isCurrent();
        if (listener != null) {
            listener.onTransactionMarker(this, producerId, producerEpoch, committed, endOffset);
        }
    }

    /**
     * Appends a coordinator's records as the leader, and wakes the waiting requests. The listener is not notified if its own append moves
     * the high watermark. It checks by itself.
     */
    @Override
    public LogAppendInfo append(MemoryRecords records, short requiredAcks, @Nullable VerificationGuard guard) {
        try {
            LogAppendInfo info =
                    partition.appendAsLeader(records, requiredAcks, new AppendContext(AppendOrigin.COORDINATOR, guard));
            traffic.onProduced(records.sizeInBytes(), info);
            return info;
        } finally {
            // The log may also have grown before a failure.
            produceWaits.onChange();
            onFetchChange();
        }
    }
}
