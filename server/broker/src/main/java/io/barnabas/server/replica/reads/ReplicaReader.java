package io.barnabas.server.replica.reads;

import io.barnabas.common.Failures;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.partition.Leader;
import io.barnabas.partition.LogReadInfo;
import io.barnabas.partition.Partition;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.quota.ReplicationQuotaManager;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.hosted.PartitionRegistry;
import io.barnabas.server.replica.reads.PartitionRead.ExpectedSoon;
import io.barnabas.server.replica.reads.PartitionRead.Failed;
import io.barnabas.server.replica.reads.PartitionRead.FailedInTier;
import io.barnabas.server.replica.reads.PartitionRead.Found;
import io.barnabas.server.replica.reads.PartitionRead.MovedToTier;
import io.barnabas.server.replica.reads.PartitionRead.PastEnd;
import io.barnabas.server.replica.traffic.BrokerTraffic;
import io.barnabas.server.replica.traffic.TrafficMetric;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.PartitionLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads partitions for fetches. Takes no lock of a log, so that readers never wait for a writer or the disk. */
public final class ReplicaReader {
    /** The result of {@link #readableBytes} while the records are being prepared. */
    static final int NOT_READY = -1;

    /** The replica id of a consumer. Tools that examine a replica send -2. */
    private static final int CONSUMER_ID = -1;

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaReader.class);

    private final PartitionRegistry partitions;
    private final MetadataCache metadataCache;
    private final boolean rackAware;
    private final ReplicationQuotaManager leaderQuota;
    private final LongSupplier clockNs;
    private final BrokerTraffic traffic;
    private volatile Function<TopicPartition, CompletableFuture<LeaderAndIsr>> storedLeaders =
            partition -> new CompletableFuture<>();

    /**
     * @param rackAware whether consumers are sent to replicas in their own rack (KIP-392)
     * @param leaderQuota limits the records sent to followers that are not in sync (KIP-73)
     */
    public ReplicaReader(
            PartitionRegistry partitions,
            MetadataCache metadataCache,
            boolean rackAware,
            ReplicationQuotaManager leaderQuota,
            LongSupplier clockNs,
            BrokerTraffic traffic) {
        this.partitions = partitions;
        this.metadataCache = metadataCache;
        this.rackAware = rackAware;
        this.leaderQuota = leaderQuota;
        this.clockNs = clockNs;
        this.traffic = traffic;
    }

    /**
     * Reads the partitions in order until the byte limit is used up; the first that has records gets at least one. The
     * subscription learns of every later change. Records that are not ready have a byte limit of their own, so that a fetch starts
     * no more reads from the disk than its response can take. Those in tiered storage have another one, because the store may hang.
     */
    PartitionRead[] read(FetchParams params, List<FetchPartition> wanted, FetchSubscription subscription) {
        PartitionRead[] reads = new PartitionRead[wanted.size()];
        int left = params.maxBytes();
        long pendingLocalBytes = 0;
        long pendingRemoteBytes = 0;
        boolean minOneMessage = true;
        for (int i = 0; i < reads.length; i++) {
            FetchPartition position = wanted.get(i);
            HostedPartition hosted = partitions.get(position.topic(), position.partition());
            boolean isRemote = hosted != null && isOnlyRemote(hosted.partition(), position);
            long pendingBytes = isRemote ? pendingRemoteBytes : pendingLocalBytes;
            position.onRead(hosted, pendingBytes == 0 || pendingBytes < left);
            // Before the read, so that no change between the two is lost.
            subscription.listen(position, hosted == null ? null : hosted.fetchWaits(params.isolation()));
            reads[i] = read(hosted, position, Math.min(position.maxBytes(), left), minOneMessage);
            FetchDataInfo.Pending pending = reads[i].pending();
            position.setPending(pending != null || reads[i] instanceof FailedInTier);
            if (pending != null && isRemote) {
                pendingRemoteBytes += pending.bytes();
            } else if (pending != null) {
                pendingLocalBytes += pending.bytes();
            }
            int size = reads[i].sizeInBytes();
            if (size > 0) {
                minOneMessage = false;
                left = Math.max(0, left - size);
            }
        }
        return reads;
    }

    /**
     * The number of bytes that one partition has for the fetcher now, or {@link #NOT_READY}. An urgent result counts as more than enough. If
     * the fetcher waits for a single byte, at most 1 is returned, which saves looking up the records twice.
     */
    int readableBytes(FetchPartition position, FetchParams params) {
        HostedPartition hosted = partitions.get(position.topic(), position.partition());
        // Records that were not ready exist too, but must not end the wait before they can be read.
        if (params.minBytes() <= 1 && !position.wasPending() && hasRecords(hosted, position)) {
            return 1;
        }
        PartitionRead read = read(hosted, position, Math.min(position.maxBytes(), params.maxBytes()), true);
        if (read.pending() != null) {
            return NOT_READY;
        }
        return isUrgent(position, read) ? Integer.MAX_VALUE : read.sizeInBytes();
    }

    /**
     * Whether the fetcher should get this result at once. A follower's consumers see no record before it has learnt the high watermark.
     * That costs a second fetch for each append to a quiet partition, so other followers learn it with their next records.
     */
    boolean isUrgent(FetchPartition position, PartitionRead read) {
        return read.isUrgent()
                || (rackAware
                        && position.replicaId() >= 0
                        && read instanceof Found found
                        && position.knowsOlderHighWatermark(found.info().highWatermark()));
    }

    private boolean hasRecords(@Nullable HostedPartition hosted, FetchPartition position) {
        return hosted != null
                && hosted.partition().hasRecordsFor(position)
                && !isHeldBack(hosted.partition(), position);
    }

    /** Whether a follower gets no records now because it would make the leader exceed its limit. */
    private boolean isHeldBack(Partition partition, FetchPartition position) {
        return position.replicaId() >= 0
                && leaderQuota.isThrottled(partition.topicPartition())
                && leaderQuota.isQuotaExceeded()
                && !isAwaited(partition, position);
    }

    /**
     * Whether clients wait for this follower: it may be in the ISR, or it has reached a high watermark that waits for it.
     * Throttled, it might never catch up with producers that use acks=1.
     */
    private static boolean isAwaited(Partition partition, FetchPartition position) {
        return partition.state() instanceof Leader leader
                && (leader.mayBeInSync(position.replicaId())
                        || (partition.inSyncSet().isUnderMinIsr()
                                && position.fetchOffset() >= partition.log().highWatermark()));
    }

    /** Counts the request that is being answered, and the bytes that followers get from throttled partitions. */
    void handleResponse(FetchParams params, List<FetchPartition> wanted, PartitionRead[] reads) {
        count(wanted);
        if (!params.isFromFollower() || leaderQuota.isIdle()) {
            return;
        }
        long bytes = 0;
        for (int i = 0; i < reads.length; i++) {
            FetchPartition position = wanted.get(i);
            boolean counts = reads[i].sizeInBytes() > 0
                    && leaderQuota.isThrottled(new TopicPartition(position.topic(), position.partition()));
            bytes += counts ? reads[i].sizeInBytes() : 0;
        }
        if (bytes > 0) {
            leaderQuota.record(bytes);
        }
    }

    /** Counts the request for each partition that it has read. Its records are counted when they are in the response. */
    private void count(List<FetchPartition> wanted) {
        traffic.mark(TrafficMetric.TOTAL_FETCH_REQUESTS, wanted.size());
        for (int i = 0; i < wanted.size(); i++) {
            HostedPartition hosted = wanted.get(i).hosted();
            if (hosted != null) {
                hosted.traffic().markTopic(TrafficMetric.TOTAL_FETCH_REQUESTS, 1);
            }
        }
    }

    private PartitionRead read(
            @Nullable HostedPartition hosted, FetchPartition position, int maxBytes, boolean minOneMessage) {
        if (position.topic() == null) {
            return notHosted(position, Errors.UNKNOWN_TOPIC_ID);
        }
        if (hosted == null) {
            return notHosted(position, partitions.whyNotHosted(position.topic(), position.partition()));
        }
        if (!hosted.mayBe(position.topicId())) {
            return new Failed(Errors.INCONSISTENT_TOPIC_ID);
        }
        if (hosted.isHanging() && hosted.partition().hasRecordsFor(position)) {
            // KAFKA_STORAGE_ERROR would mean to a damaged replica that the records are lost here too (OtherReplicas).
            return new Failed(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        Partition partition = hosted.partition();
        try {
            int elsewhere = preferredReadReplica(partition, position);
            return elsewhere == RackAwareReplicaSelector.NONE
                    ? new Found(readRecords(partition, position, maxBytes, minOneMessage))
                    : new Found(partition.offsetSnapshot(position.currentLeaderEpoch()), elsewhere);
        } catch (ApiException e) {
            LOG.debug(
                    "Fetch of {} at offset {}: {}", partition.topicPartition(), position.fetchOffset(), e.getMessage());
            return switch (e.error()) {
                case OFFSET_MOVED_TO_TIERED_STORAGE ->
                    new MovedToTier(partition.log().logStartOffset());
                case OFFSET_OUT_OF_RANGE -> outOfRange(partition, position);
                case UNKNOWN_SERVER_ERROR, REPLICA_NOT_AVAILABLE ->
                    isOnlyRemote(partition, position) ? new FailedInTier(e.error()) : new Failed(e.error());
                default -> new Failed(e.error());
            };
        } catch (RuntimeException | Error e) {
            LOG.error(
                    "Error processing fetch with offset {} on partition {}",
                    position.fetchOffset(),
                    partition.topicPartition(),
                    Failures.triage(e));
            hosted.traffic().mark(TrafficMetric.FAILED_FETCH_REQUESTS, 1);
            return new Failed(
                    e instanceof CorruptRecordException ? Errors.CORRUPT_MESSAGE : Errors.UNKNOWN_SERVER_ERROR);
        }
    }

    /** Only the current leader can tell a consumer that the partition ends before its offset. An only replica has no successor. */
    private static PartitionRead outOfRange(Partition partition, FetchPartition position) {
        if (position.replicaId() != CONSUMER_ID
                || position.fetchOffset() < partition.log().logStartOffset()) {
            return new Failed(Errors.OFFSET_OUT_OF_RANGE);
        }
        if (!(partition.state() instanceof Leader leader)) {
            return new Failed(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        return leader.followers().isEmpty()
                ? new Failed(Errors.OFFSET_OUT_OF_RANGE)
                : new PastEnd(partition.topicPartition(), leader);
    }

    /** Sets the source of a partition's leader in the store. It must see all changes from before its call. */
    public void setStoredLeaders(Function<TopicPartition, CompletableFuture<LeaderAndIsr>> source) {
        storedLeaders = source;
    }

    /** Asks the store whether the leadership of a read has lasted until now. */
    CompletableFuture<Boolean> stillLeads(PastEnd read) {
        return storedLeaders
                .apply(read.partition())
                .thenApply(stored -> stored.leader() == read.leader().leaderId()
                        && stored.leaderEpoch() == read.leader().leaderEpoch());
    }

    private static boolean isOnlyRemote(Partition partition, FetchPartition position) {
        PartitionLog log = partition.log();
        return log != null && position.fetchOffset() < log.localStartOffset();
    }

    /**
     * Returns the result for a partition that is not hosted here. A follower may learn its role before this broker learns that it leads. An
     * error would make it back off: Apache's followers then wait for a second.
     */
    private PartitionRead notHosted(FetchPartition position, Errors error) {
        return position.replicaId() >= 0 && position.isExpectedSoon(clockNs.getAsLong())
                ? new ExpectedSoon(error)
                : new Failed(error);
    }

    private LogReadInfo readRecords(Partition partition, FetchPartition position, int maxBytes, boolean minOneMessage) {
        // A throttled follower gets no records, but must still learn of errors, offsets and a diverging log.
        boolean heldBack = isHeldBack(partition, position);
        return partition
                .read(position, heldBack ? 0 : maxBytes, minOneMessage && !heldBack)
                .withoutIncompleteFirstBatch();
    }

    private int preferredReadReplica(Partition partition, FetchPartition position) {
        return rackAware && position.client() != null && partition.state() instanceof Leader leader
                ? RackAwareReplicaSelector.select(
                        leader, metadataCache.image(), position.client(), position.fetchOffset())
                : RackAwareReplicaSelector.NONE;
    }
}
