package io.barnabas.feature.tier.metadata;

import static io.barnabas.storage.tier.MetadataRecords.TOPIC;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.tier.rules.PartitionSegments;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.config.HeapBudget;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The remote segments of the whole cluster, which {@code __remote_log_metadata} lists. Every broker reads all of it, so a new leader or
 * replica has nothing to load. Thread-safe, and no method blocks. Futures complete on the loop.
 */
public final class TierMetadata implements SegmentSource {
    private final FeatureContext context;
    private final Loop loop;
    private final long maxHeapBytes;
    private final MetadataTopic topic;
    private final BrokerClient offsetsClient;
    private final PartitionOffsets offsets;
    private final MetadataReader reader;
    private final MetadataWriter writer;
    private final List<MetadataBarrier> barriers = new ArrayList<>();
    private volatile boolean refusesCopies;

    public TierMetadata(FeatureContext context, Loop loop) {
        this(context, loop, HeapBudget.sharedBytes() / 8);
    }

    TierMetadata(FeatureContext context, Loop loop, long maxHeapBytes) {
        this.context = context;
        this.loop = loop;
        this.maxHeapBytes = maxHeapBytes;
        this.topic = new MetadataTopic(context, loop);
        this.offsetsClient = context.brokerClient(Permissions.BROKER_LIST_OFFSETS_ID);
        this.offsets = new PartitionOffsets(offsetsClient, context.metadataCache()::image);
        this.reader = new MetadataReader(context, loop, topic, offsets, maxHeapBytes, index -> barriers.get(index)
                .advance());
        this.writer = new MetadataWriter(context, loop, topic);
        for (MetadataPartition partition : reader.partitions()) {
            int index = partition.index;
            barriers.add(new MetadataBarrier(loop, () -> reader.partitions().get(index), () -> requestEnd(index)));
        }
    }

    /** Begins to read the topic, and creates it if it is missing. */
    public void start(TopicAdmin admin, ConfigStore configs) {
        context.metadataCache().addListener((image, delta) -> loop.execute(this::onMetadataChange));
        loop.execute(() -> {
            topic.maintain(admin, configs);
            onMetadataChange();
        });
    }

    private void onMetadataChange() {
        // A broker that comes back must not inherit the backoff of its old link.
        offsetsClient.closeOutdated();
        writer.closeOutdated();
        reader.update();
    }

    /** Closes the links. The loop's owner ends the tasks. */
    public void stop() {
        reader.close();
        writer.close();
        offsetsClient.close();
    }

    /**
     * Returns the segments of a partition as far as this broker has read them, which may be behind.
     *
     * @return null until the metadata about the partition was read to its end, and again while it is read anew
     */
    @Override
    public @Nullable PartitionSegments segments(Uuid topicId, int partition) {
        MetadataPartition source = reader.partitions().get(indexOf(topicId, partition));
        return source.isLoaded() ? source.replay.segments(topicId, partition) : null;
    }

    /** Returns the partitions that have segments, as far as they are loaded. */
    public Collection<PartitionSegments> all() {
        return reader.partitions().stream()
                .filter(MetadataPartition::isLoaded)
                .flatMap(source -> source.replay.all().stream())
                .filter(segments -> !segments.all().isEmpty())
                .toList();
    }

    /** Whether this broker leads the partition of the metadata topic that has the records about a partition. */
    public boolean leadsMetadataOf(Uuid topicId, int partition) {
        return topic.leaderOf(indexOf(topicId, partition)) == context.brokerId();
    }

    /**
     * Returns the segments of a partition with all changes that were committed before the call.
     *
     * @return fails with REPLICA_NOT_AVAILABLE after ten seconds at most
     */
    @Override
    public CompletableFuture<PartitionSegments> catchUp(Uuid topicId, int partition) {
        return onLoop(() -> awaitEnd(indexOf(topicId, partition)))
                .thenApply(source -> source.replay.segments(topicId, partition));
    }

    /**
     * Records the segment's state.
     *
     * @return completes when the record is committed and replayed here. It fails with INVALID_REQUEST if the replay has dropped it, for
     *     example because another broker has begun to delete the segment. After any other failure, the record may still take effect
     */
    public CompletableFuture<Void> write(RemoteSegment segment) {
        return onLoop(() -> {
                    refusesCopies = reader.heapBytes() > maxHeapBytes / 4 * 3;
                    // The rest of the budget lets brokers read on, and record the deletions that free it.
                    if (refusesCopies && segment.state() == State.COPY_STARTED) {
                        throw new ApiException(Errors.POLICY_VIOLATION, heapWarning());
                    }
                    return commit(MetadataRecord.of(segment));
                })
                .thenAccept(source -> {
                    State state = source.replay.stateOf(segment.id());
                    if (state != segment.state()
                            && !(segment.state() == State.DELETE_STARTED && state == State.DELETE_FINISHED)) {
                        throw new ApiException(
                                Errors.INVALID_REQUEST,
                                "The " + segment + " cannot get the state " + segment.state() + ", because "
                                        + (state == null ? "it is unknown." : "it has the state " + state + "."));
                    }
                });
    }

    /** Records that a partition's topic is deleted. The future is as that of {@link #write}. */
    public CompletableFuture<Void> markDeleted(Uuid topicId, TopicPartition partition) {
        MetadataRecord record = new MetadataRecord.PartitionDeletion(
                topicId, partition, context.brokerId(), context.time().milliseconds());
        return onLoop(() -> commit(record)).thenAccept(source -> {});
    }

    /** Returns the first sign that records about a partition may be lost; null if there is none. */
    @Nullable
    public String damage(Uuid topicId, int partition) {
        return reader.partitions().get(indexOf(topicId, partition)).damage();
    }

    /** Returns what keeps the metadata from working, or endangers it, as sentences for the operator. */
    public Optional<String> problem() {
        String damage = reader.partitions().stream()
                .map(MetadataPartition::damage)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        return Stream.concat(
                        Stream.of(obstacle(), damage, refusesCopies ? heapWarning() : null), topic.warnings().stream())
                .filter(Objects::nonNull)
                .reduce((first, second) -> first + " " + second);
    }

    private @Nullable String obstacle() {
        return Stream.of(topic.refusal(), reader.failure(), topic.outage())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private String heapWarning() {
        return "The list of remote segments has nearly filled its " + (maxHeapBytes >> 20)
                + " MB, so no further segments are copied. Restart the brokers with a larger heap.";
    }

    private CompletableFuture<MetadataPartition> commit(MetadataRecord record) {
        int index = indexOf(record.topicId(), record.partition().partition());
        return writer.write(index, MetadataRecords.encode(record)).thenCompose(written -> awaitEnd(index));
    }

    private CompletableFuture<MetadataPartition> awaitEnd(int index) {
        return barriers.get(index).await().exceptionally(timeout -> {
            throw new ApiException(
                    Errors.REPLICA_NOT_AVAILABLE,
                    Objects.requireNonNullElse(obstacle(), TOPIC + "-" + index + " has not been read to its end yet."));
        });
    }

    private @Nullable CompletableFuture<Long> requestEnd(int index) {
        MetadataImage image = context.metadataCache().image();
        // The image may be newer than the reader's. The end of another topic of this name would be meaningless.
        Uuid topicId = reader.partitions().get(index).topicId;
        if (topicId.equals(Uuid.ZERO_UUID)
                || !topicId.equals(image.topicId(TOPIC))
                || !offsetsClient.isAlive(topic.leaderOf(index))) {
            return null;
        }
        TopicPartition partition = new TopicPartition(TOPIC, index);
        return offsets.requestEnds(image, List.of(partition), true)
                .thenApply(ends -> ends.getOrDefault(partition, -1L));
    }

    private int indexOf(Uuid topicId, int partition) {
        return MetadataRecords.partitionFor(topicId, partition, topic.partitionCount());
    }

    private <T> CompletableFuture<T> onLoop(Supplier<CompletableFuture<T>> task) {
        return CompletableFuture.supplyAsync(task, loop).thenCompose(Function.identity());
    }
}
