package io.barnabas.server.replica;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrPartitionState;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrTopicState;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.Batches;
import io.barnabas.partition.InMemoryLog;
import io.barnabas.server.config.HeapShare;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.quota.ReplicationQuotaManager;
import io.barnabas.server.replica.append.PartitionAppend;
import io.barnabas.server.replica.append.ProduceOperation;
import io.barnabas.server.replica.reads.FetchAccess;
import io.barnabas.server.replica.reads.FetchOperation;
import io.barnabas.server.replica.reads.FetchParams;
import io.barnabas.server.replica.reads.FetchPartition;
import io.barnabas.server.replica.reads.FetchSubscription;
import io.barnabas.server.replica.reads.PartitionRead;
import io.barnabas.server.replica.waiting.RequestTimer;
import io.barnabas.storage.log.DiskState;
import io.barnabas.storage.log.FetchIsolation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;

/** A replica manager of broker 0 over logs in memory, and the requests tests make of it. */
public final class ReplicaFixture {
    public static final long STATE_BYTES = 64 * 20 * 206;
    public static final Uuid TOPIC_ID = new Uuid(3, 4);

    public final FakeLogs logs = new FakeLogs();
    public final ManualLoop loop = new ManualLoop();
    public final MetadataCache metadataCache = new MetadataCache();
    public long brokerEpoch = 50;
    public long nowMs = 1_000_000;
    /** Whether produced records wait for the end of the event loop's turn. */
    public boolean endsTurns;
    /** Whether there is memory for requests that wait for a disk. */
    boolean hasRoomToWait = true;

    public final FakePeers peers = new FakePeers();
    final ReplicationQuotaManager leaderQuota = new ReplicationQuotaManager(11, 1_000, () -> nowMs);
    final ReplicationQuotaManager alterLogDirsQuota = new ReplicationQuotaManager(11, 1_000, () -> nowMs);
    public final Metrics metrics = new Metrics();
    public final ReplicaManager manager;

    private final ManualLoop timer = new ManualLoop();

    public ReplicaFixture() {
        this(true);
    }

    ReplicaFixture(boolean rackAwareReads) {
        manager = new ReplicaManager(
                new ReplicaManagerConfig(0, 30_000, rackAwareReads, 900_000, HeapShare.fixed(STATE_BYTES)),
                logs,
                metadataCache,
                new RequestTimer(loop),
                new ReplicaPeers(() -> brokerEpoch, peers, peers, leaderQuota, alterLogDirsQuota),
                Runnable::run,
                new Clock(),
                metrics);
    }

    private final class Clock implements Time {
        @Override
        public long milliseconds() {
            return nowMs;
        }

        @Override
        public long nanoseconds() {
            return nowMs * 1_000_000;
        }
    }

    /** Runs the periodic check for lagging followers once. */
    void maybeShrinkIsrs() {
        if (timer.periodic.isEmpty()) {
            manager.start(timer, timer);
        }
        timer.periodic.forEach(Runnable::run);
    }

    /** Leads these partitions of topic {@code orders} with this in-sync set. */
    public void lead(List<Integer> isr, int... partitions) {
        manager.becomeLeaderOrFollower(leaderAndIsr(1, 0, 0, isr, partitions), (short) 7);
    }

    public static LeaderAndIsrRequestData leaderAndIsr(
            int controllerEpoch, int leader, int leaderEpoch, List<Integer> isr, int... partitions) {
        LeaderAndIsrTopicState topic =
                new LeaderAndIsrTopicState().setTopicName("orders").setTopicId(TOPIC_ID);
        for (int partition : partitions) {
            topic.partitionStates()
                    .add(new LeaderAndIsrPartitionState()
                            .setPartitionIndex(partition)
                            .setControllerEpoch(controllerEpoch)
                            .setLeader(leader)
                            .setLeaderEpoch(leaderEpoch)
                            .setIsr(isr)
                            .setReplicas(isr));
        }
        LeaderAndIsrRequestData request = new LeaderAndIsrRequestData()
                .setControllerEpoch(controllerEpoch)
                .setBrokerEpoch(-1);
        request.topicStates().add(topic);
        return request;
    }

    public InMemoryLog log(int partition) {
        return logs.logs.get(new TopicPartition("orders", partition));
    }

    /** Produces one record to each of these partitions. */
    public Produce produce(int acks, int... partitions) {
        Produce produce = new Produce(acks);
        for (int partition : partitions) {
            produce.add("orders", partition, Batches.of("value"));
        }
        manager.appendRecords(produce);
        return produce;
    }

    /** Fetches these partitions from offset 0. */
    public Fetch fetch(int maxWaitMs, int minBytes, int... partitions) {
        return fetch(consumer(maxWaitMs, minBytes), 0, partitions);
    }

    public Fetch fetch(FetchParams params, long offset, int... partitions) {
        List<FetchPartition> wanted = new ArrayList<>();
        for (int partition : partitions) {
            wanted.add(position(partition, offset, 1_000_000));
        }
        return fetch(params, wanted);
    }

    public Fetch fetch(FetchParams params, List<FetchPartition> wanted) {
        Fetch fetch = new Fetch(params, wanted);
        manager.fetchRecords(fetch);
        return fetch;
    }

    static FetchParams consumer(int maxWaitMs, int minBytes) {
        return new FetchParams(-1, -1, maxWaitMs, minBytes, 50_000_000, FetchIsolation.HIGH_WATERMARK, true, null);
    }

    public static FetchParams follower(int brokerId) {
        return new FetchParams(brokerId, -1, 500, 1, 50_000_000, FetchIsolation.LOG_END, true, null);
    }

    public static FetchPartition position(int partition, long offset, int maxBytes) {
        FetchPartition position = new FetchPartition("orders", TOPIC_ID, partition);
        position.update(new FetchRequestData.FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(maxBytes));
        return position;
    }

    /** A Produce request that remembers how it ended. */
    public final class Produce extends ProduceOperation {
        int released;
        boolean waitsForDisk;
        public int completed;
        boolean abandoned;
        public String user = "";

        public Produce(int acks) {
            super((short) acks, 1000, loop, 1);
        }

        @Override
        protected Object user() {
            return user;
        }

        /** Most tests look at one request at a time. */
        @Override
        protected Executor turnEnd() {
            return endsTurns ? super.turnEnd() : Runnable::run;
        }

        public List<Errors> errors() {
            return appends().stream().map(PartitionAppend::error).toList();
        }

        @Override
        protected boolean tryWaitForDisk() {
            waitsForDisk = hasRoomToWait;
            return waitsForDisk;
        }

        @Override
        protected void onRecordsAppended() {
            released++;
        }

        @Override
        protected boolean isAbandoned() {
            return abandoned;
        }

        @Override
        protected void onComplete() {
            completed++;
        }
    }

    /** A Fetch request that remembers how it ended. */
    public final class Fetch extends FetchOperation {
        PartitionRead[] reads;
        public int completed;
        boolean abandoned;

        Fetch(FetchParams params, List<FetchPartition> wanted) {
            super(params, new FetchSubscription(wanted), FetchAccess.Fixed.EVERYTHING, loop);
        }

        @Override
        protected List<FetchPartition> readable(List<FetchPartition> active) {
            return active;
        }

        public List<Errors> errors() {
            return Arrays.stream(reads).map(PartitionRead::error).toList();
        }

        public List<Boolean> withRecords() {
            return Arrays.stream(reads).map(read -> read.sizeInBytes() > 0).toList();
        }

        @Override
        protected boolean isAbandoned() {
            return abandoned;
        }

        @Override
        protected void onComplete(PartitionRead[] found) {
            reads = found;
            completed++;
        }
    }

    /** Changes the state of one partition's disk, and reports that to the replica manager. */
    public void setDiskState(TopicPartition tp, DiskState state) {
        logs.diskStates.put(tp, state);
        manager.onDiskState(state, Runnable::run);
    }
}
