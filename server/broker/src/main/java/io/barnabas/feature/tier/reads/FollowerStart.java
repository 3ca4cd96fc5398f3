package io.barnabas.feature.tier.reads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.tier.metadata.SegmentSource;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.feature.tier.store.TierMetrics;
import io.barnabas.storage.log.OffsetQuery;
import io.barnabas.storage.log.TierStart;
import io.barnabas.storage.log.TieredLog;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the state from which a follower continues whose next records the leader has only in the tier. Thread-safe.
 *
 * <p>The follower's own epochs say nothing about those records. So the leader confirms the last epoch of a segment. Two logs that have
 * the same epoch at an offset are equal up to there.
 */
public final class FollowerStart {
    /** The number of searches at a time. A new broker starts thousands of partitions at once. */
    private static final int LANES = 8;

    private static final long TIMEOUT_MS = 120_000;
    private static final int MAX_EPOCH_BYTES = 4 << 20;
    private static final short LIST_OFFSETS_VERSION = 8;
    private static final short EPOCH_VERSION = 4;

    /** Sends a request to another broker. */
    public interface Sender {
        CompletableFuture<? extends ApiMessage> send(int brokerId, ApiMessage request, short version);
    }

    private record Leader(int id, int epoch, TopicPartition partition) {}

    private final int brokerId;
    private final Sender sender;
    private final Loop loop;
    private final SegmentSource metadata;
    private final StoreCalls store;
    private final TierMetrics metrics;

    /** The last search of each lane. */
    @GuardedBy("this")
    private final List<CompletableFuture<?>> lanes =
            new ArrayList<>(Collections.nCopies(LANES, CompletableFuture.completedFuture(null)));

    @GuardedBy("this")
    private int nextLane;

    public FollowerStart(
            int brokerId, Sender sender, Loop loop, SegmentSource metadata, StoreCalls store, TierMetrics metrics) {
        this.brokerId = brokerId;
        this.sender = sender;
        this.loop = loop;
        this.metadata = metadata;
        this.store = store;
        this.metrics = metrics;
    }

    /** The future fails with an {@link ApiException}. */
    public synchronized CompletableFuture<TierStart> find(TieredLog log, int leaderId, int leaderEpoch) {
        Leader leader = new Leader(leaderId, leaderEpoch, log.topicPartition());
        Uuid topicId = log.topicId().orElse(Uuid.ZERO_UUID);
        long deadlineMs = loop.nowMs() + TIMEOUT_MS;
        nextLane = (nextLane + 1) % LANES;
        CompletableFuture<TierStart> found = lanes.get(nextLane)
                .handle((earlier, failure) -> leader)
                .thenComposeAsync(
                        next -> loop.nowMs() < deadlineMs
                                ? find(next, topicId)
                                : CompletableFuture.failedFuture(new ApiException(Errors.REQUEST_TIMED_OUT)),
                        loop);
        lanes.set(nextLane, found);
        metrics.onBuildAuxState(leader.partition().topic());
        return loop.adopt(found, TIMEOUT_MS, "The remote store").exceptionally(thrown -> {
            metrics.onBuildAuxStateError(leader.partition().topic());
            throw IndexCache.toError(thrown);
        });
    }

    private CompletableFuture<TierStart> find(Leader leader, Uuid topicId) {
        return localStartOffset(leader).thenCompose(localStart -> metadata.catchUp(
                        topicId, leader.partition().partition())
                .thenCompose(segments -> {
                    CompletableFuture<TierStart> found = CompletableFuture.failedFuture(new ApiException(
                            Errors.UNKNOWN_SERVER_ERROR,
                            "No remote segment has offset " + (localStart - 1) + " of " + leader.partition()));
                    // The segment that ends first leaves the follower with most of the leader's local records.
                    for (RemoteSegment segment : segments.finishedAt(localStart - 1).stream()
                            .sorted(Comparator.comparingLong(RemoteSegment::endOffset))
                            .toList()) {
                        found = found.exceptionallyCompose(earlier -> startAfter(segment, leader));
                    }
                    return found;
                }));
    }

    private CompletableFuture<Long> localStartOffset(Leader leader) {
        ListOffsetsPartition partition = new ListOffsetsPartition()
                .setPartitionIndex(leader.partition().partition())
                .setCurrentLeaderEpoch(leader.epoch())
                .setTimestamp(OffsetQuery.EARLIEST_LOCAL);
        ListOffsetsRequestData request = new ListOffsetsRequestData()
                .setReplicaId(brokerId)
                .setTopics(List.of(new ListOffsetsTopic()
                        .setName(leader.partition().topic())
                        .setPartitions(List.of(partition))));
        return sender.send(leader.id(), request, LIST_OFFSETS_VERSION).thenApply(response -> {
            var result = ((ListOffsetsResponseData) response)
                    .topics()
                    .get(0)
                    .partitions()
                    .get(0);
            throwIfError(result.errorCode());
            return result.offset();
        });
    }

    private CompletableFuture<TierStart> startAfter(RemoteSegment segment, Leader leader) {
        int lastEpoch = lastEpoch(segment.epochs(), segment.endOffset());
        OffsetForLeaderPartition partition = new OffsetForLeaderPartition()
                .setPartition(leader.partition().partition())
                .setCurrentLeaderEpoch(leader.epoch())
                .setLeaderEpoch(lastEpoch);
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData()
                .setReplicaId(brokerId)
                .setTopics(List.of(new OffsetForLeaderTopic()
                        .setTopic(leader.partition().topic())
                        .setPartitions(List.of(partition))));
        return sender.send(leader.id(), request, EPOCH_VERSION).thenCompose(response -> {
            var result = ((OffsetForLeaderEpochResponseData) response)
                    .topics()
                    .get(0)
                    .partitions()
                    .get(0);
            throwIfError(result.errorCode());
            if (result.leaderEpoch() != lastEpoch || result.endOffset() <= segment.endOffset()) {
                throw new ApiException(
                        Errors.UNKNOWN_SERVER_ERROR, "The log of broker " + leader.id() + " diverges from " + segment);
            }
            return store.submit(StoreCalls.Kind.READ, 0, remote -> download(remote, segment));
        });
    }

    private static void throwIfError(short code) {
        if (code != Errors.NONE.code()) {
            throw new ApiException(Errors.forCode(code));
        }
    }

    private static TierStart download(RemoteStore store, RemoteSegment segment) throws IOException {
        try {
            List<EpochEntry> epochs =
                    parseEpochs(readIndex(store, segment, RemoteStore.Index.LEADER_EPOCH, MAX_EPOCH_BYTES), segment);
            // The producers of all lanes must fit into the heap, where they take several times as much.
            int maxBytes = (int) Math.min(1 << 30, Runtime.getRuntime().maxMemory() / (8 * LANES));
            ByteBuffer snapshot = readIndex(store, segment, RemoteStore.Index.PRODUCER_SNAPSHOT, maxBytes);
            ProducerSnapshotFile.parse(snapshot.duplicate());
            return new TierStart(segment.endOffset() + 1, epochs, snapshot);
        } catch (IOException | NumberFormatException e) {
            throw new IOException("Could not read " + segment + ": " + e, e);
        }
    }

    /**
     * Reads a whole index into the heap.
     *
     * @throws IOException also if it is larger than the limit
     */
    private static ByteBuffer readIndex(RemoteStore store, RemoteSegment segment, RemoteStore.Index index, int maxBytes)
            throws IOException {
        try (InputStream in = store.readIndex(segment, index)) {
            byte[] bytes = in.readNBytes(maxBytes);
            if (in.read() >= 0) {
                throw new IOException("Its " + index + " index has more than " + maxBytes + " bytes");
            }
            return ByteBuffer.wrap(bytes);
        }
    }

    /** Parses a {@code leader-epoch-checkpoint}. It has no checksum, so it is compared with the segment's metadata. */
    private static List<EpochEntry> parseEpochs(ByteBuffer bytes, RemoteSegment segment) throws IOException {
        String text = StandardCharsets.UTF_8.decode(bytes).toString();
        // The last line's end gives an empty word.
        String[] words = text.split("\\s+", -1);
        boolean isIntact = words.length >= 3
                && words[0].equals("0")
                && words[words.length - 1].isEmpty()
                && words.length == 3 + 2 * Long.parseLong(words[1]);
        List<EpochEntry> epochs = new ArrayList<>();
        EpochEntry last = new EpochEntry(-1, 0);
        for (int i = 2; isIntact && i < words.length - 1; i += 2) {
            EpochEntry entry = new EpochEntry(Integer.parseInt(words[i]), Long.parseLong(words[i + 1]));
            isIntact = entry.epoch() > last.epoch() && entry.startOffset() >= last.startOffset();
            last = entry;
            if (entry.startOffset() <= segment.endOffset()) {
                epochs.add(entry);
            }
        }
        if (!isIntact || lastEpoch(epochs, segment.endOffset()) != lastEpoch(segment.epochs(), segment.endOffset())) {
            throw new IOException("Its LEADER_EPOCH index is damaged");
        }
        return epochs;
    }

    /** Returns the epoch of an offset; -1 if there is none. */
    private static int lastEpoch(List<EpochEntry> epochs, long offset) {
        return epochs.stream()
                .filter(entry -> entry.startOffset() <= offset)
                .mapToInt(EpochEntry::epoch)
                .max()
                .orElse(-1);
    }
}
