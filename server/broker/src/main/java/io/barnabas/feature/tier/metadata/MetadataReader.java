package io.barnabas.feature.tier.metadata;

import static io.barnabas.storage.tier.MetadataRecords.TOPIC;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.FetchPartition;
import io.barnabas.common.message.FetchRequestData.FetchTopic;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.feature.FeatureContext;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows all partitions of {@code __remote_log_metadata} as a consumer, with one waiting fetch per leader. */
final class MetadataReader {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataReader.class);
    private static final Backoff BACKOFF = new Backoff(20, 1_000);
    /** The first version with topic ids. */
    private static final int FETCH_VERSION = 13;

    private static final int MAX_WAIT_MS = 5_000;
    /** Some thousand records, whose replay delays the loop's other tasks for milliseconds. */
    private static final int MAX_BYTES = 512 * 1024;
    /** Failures are reported after this time, which a change of leader does not take. */
    private static final long REPORT_AFTER_MS = 15_000;

    private final MetadataTopic topic;
    private final Loop loop;
    private final BrokerClient client;
    private final PartitionOffsets offsets;
    private final long maxHeapBytes;
    private final IntConsumer onChange;
    private final List<MetadataPartition> partitions = new CopyOnWriteArrayList<>();
    private final Map<Integer, Fetcher> fetchers = new TreeMap<>();
    private Uuid topicId = Uuid.ZERO_UUID;
    private volatile @Nullable String failure;
    private volatile boolean isFull;

    /** @param onChange gets the index of a partition that has advanced, was replaced, or has a new leader */
    MetadataReader(
            FeatureContext context,
            Loop loop,
            MetadataTopic topic,
            PartitionOffsets offsets,
            long maxHeapBytes,
            IntConsumer onChange) {
        this.topic = topic;
        this.loop = loop;
        this.client = new BrokerClient(
                context.links(),
                context.endPoints(),
                Permissions.BROKER_METADATA_ID,
                MAX_WAIT_MS + BrokerClient.DEFAULT_TIMEOUT_MS);
        this.offsets = offsets;
        this.maxHeapBytes = maxHeapBytes;
        this.onChange = onChange;
        for (int index = 0; index < topic.partitionCount(); index++) {
            partitions.add(new MetadataPartition(topicId, index, topic.partitionCount()));
        }
    }

    /** The partitions by index. Any thread may read the list. */
    List<MetadataPartition> partitions() {
        return partitions;
    }

    /** Returns why a partition cannot be read; null if all can. Any thread may call it. */
    @Nullable
    String failure() {
        return isFull
                ? "The list of remote segments needs more than " + (maxHeapBytes >> 20) + " MB, so " + TOPIC
                        + " is not read. Restart the broker with a larger heap."
                : failure;
    }

    long heapBytes() {
        return partitions.stream()
                .mapToLong(partition -> partition.replay.heapBytes())
                .sum();
    }

    /** Adapts the fetches to the cluster's metadata. */
    void update() {
        assert loop.inLoop();
        TopicImage image = isFull ? null : topic.usable();
        Uuid newId = image == null ? Uuid.ZERO_UUID : image.topicId();
        if (!newId.equals(topicId)) {
            if (!topicId.equals(Uuid.ZERO_UUID) && !isFull) {
                LOG.warn("{} was deleted or changed. The remote segments that it has named are forgotten", TOPIC);
            }
            topicId = newId;
            fetchers.values().forEach(Fetcher::cancel);
            fetchers.clear();
            partitions.forEach(partition -> startOver(partition.index));
        }
        Map<Integer, Map<Integer, Integer>> epochsByLeader = new TreeMap<>();
        for (PartitionImage partition : image == null ? List.<PartitionImage>of() : image.partitions()) {
            if (client.isAlive(partition.leader())) {
                epochsByLeader
                        .computeIfAbsent(partition.leader(), leader -> new TreeMap<>())
                        .put(partition.partitionIndex(), partition.leaderEpoch());
            }
        }
        for (Fetcher fetcher : List.copyOf(fetchers.values())) {
            if (!fetcher.epochs.equals(epochsByLeader.get(fetcher.leader))) {
                fetcher.cancel();
                fetchers.remove(fetcher.leader);
            }
        }
        epochsByLeader.forEach((leader, epochs) -> {
            if (!fetchers.containsKey(leader)) {
                Fetcher fetcher = new Fetcher(leader, epochs);
                fetchers.put(leader, fetcher);
                fetcher.fetch();
                epochs.keySet().forEach(onChange::accept);
            }
        });
        publishFailure();
    }

    private MetadataPartition startOver(int index) {
        MetadataPartition fresh = new MetadataPartition(topicId, index, partitions.size());
        partitions.set(index, fresh);
        onChange.accept(index);
        return fresh;
    }

    private void publishFailure() {
        String first = fetchers.values().stream()
                .filter(fetcher -> fetcher.error != null && loop.nowMs() - fetcher.healthyAtMs >= REPORT_AFTER_MS)
                .map(fetcher -> TOPIC + " cannot be read from broker " + fetcher.leader + ": " + fetcher.error)
                .findFirst()
                .orElse(null);
        if (first != null && failure == null) {
            LOG.warn("Tiered storage waits. {}", first);
        }
        failure = first;
    }

    /** Says what an error of a leader means for the operator. */
    static String describe(Errors error) {
        return error == Errors.TOPIC_AUTHORIZATION_FAILED
                ? error
                        + ". On Apache Kafka's brokers, the principal of the inter-broker listener needs Read and Write on this topic."
                : error + ".";
    }

    void close() {
        client.close();
    }

    /** Copies the records, whose buffer is released when the link's callback returns. */
    private static FetchResponseData detach(FetchResponseData response) {
        response.responses().forEach(topic -> topic.partitions().forEach(partition -> {
            ByteBuffer bytes =
                    (partition.records() instanceof MemoryRecords records ? records : MemoryRecords.EMPTY).buffer();
            partition.setRecords(new MemoryRecords(ByteBuffer.allocate(bytes.remaining())
                    .put(bytes.duplicate())
                    .flip()));
        }));
        return response;
    }

    /** The fetches from one leader, for as long as it leads the same partitions in the same epochs. */
    private final class Fetcher {
        final int leader;
        final Map<Integer, Integer> epochs;
        long healthyAtMs = loop.nowMs();

        @Nullable
        String error;

        private int failures;
        private boolean isCancelled;

        Fetcher(int leader, Map<Integer, Integer> epochs) {
            this.leader = leader;
            this.epochs = epochs;
        }

        /** Closes the link too, because the next fetch would wait behind the present one. */
        void cancel() {
            isCancelled = true;
            client.disconnect(leader);
        }

        void fetch() {
            if (!isCancelled) {
                client.send(leader, request(), FETCH_VERSION, MetadataReader::detach)
                        .whenComplete(loop.callback(this::onResponse));
            }
        }

        private FetchRequestData request() {
            List<FetchPartition> wanted = new ArrayList<>();
            epochs.forEach((index, epoch) -> wanted.add(new FetchPartition()
                    .setPartition(index)
                    .setCurrentLeaderEpoch(epoch)
                    .setFetchOffset(partitions.get(index).position())
                    .setLastFetchedEpoch(partitions.get(index).lastEpoch())
                    .setPartitionMaxBytes(MAX_BYTES)));
            return new FetchRequestData()
                    .setMaxWaitMs(MAX_WAIT_MS)
                    .setMinBytes(1)
                    .setMaxBytes(MAX_BYTES)
                    .setTopics(List.of(
                            new FetchTopic().setTopic(TOPIC).setTopicId(topicId).setPartitions(wanted)));
        }

        private void onResponse(@Nullable FetchResponseData response, @Nullable Throwable thrown) {
            if (isCancelled) {
                return;
            }
            error = thrown == null ? null : Futures.cause(thrown).getMessage() + ".";
            List<Integer> outOfRange = new ArrayList<>();
            boolean hasAdvanced = response != null && apply(response, outOfRange);
            if (error == null) {
                healthyAtMs = loop.nowMs();
            }
            failures = error == null || hasAdvanced ? 0 : failures + 1;
            publishFailure();
            if (hasAdvanced && heapBytes() > maxHeapBytes) {
                isFull = true;
                LOG.error("{}", failure());
                update();
            }
            findStarts(outOfRange).whenComplete((found, failed) -> {
                if (failures == 0) {
                    fetch();
                } else {
                    loop.schedule(this::fetch, BACKOFF.afterFailures(failures));
                }
            });
        }

        /** Returns whether any partition has advanced. */
        private boolean apply(FetchResponseData response, List<Integer> outOfRange) {
            if (response.errorCode() != Errors.NONE.code()) {
                error = describe(Errors.forCode(response.errorCode()));
            }
            boolean hasAdvanced = false;
            for (FetchResponseData.FetchableTopicResponse responses : response.responses()) {
                for (PartitionData data : responses.partitions()) {
                    hasAdvanced |= epochs.containsKey(data.partitionIndex()) && apply(data);
                    if (data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) {
                        outOfRange.add(data.partitionIndex());
                    }
                }
            }
            return hasAdvanced;
        }

        private boolean apply(PartitionData data) {
            MetadataPartition partition = partitions.get(data.partitionIndex());
            long before = partition.position();
            if (data.errorCode() != Errors.NONE.code()) {
                error = describe(Errors.forCode(data.errorCode()));
            } else if (data.divergingEpoch().endOffset() >= 0) {
                onTruncation(partition);
            } else if (data.preferredReadReplica() >= 0) {
                error = "its replica selector sends this broker to a follower.";
            } else {
                try {
                    partition.apply((MemoryRecords) data.records());
                } catch (RuntimeException e) {
                    // Not even the end of the batch is known, or the fault is this broker's, such as a missing codec.
                    error = "offset " + partition.position() + " of " + partition + " fails with " + e + ".";
                }
            }
            if (partition.position() == before) {
                return false;
            }
            onChange.accept(partition.index);
            return true;
        }

        /** Forgets the lost records, so that all brokers agree, and so that segments which are still local are copied again. */
        private void onTruncation(MetadataPartition partition) {
            error = partition + " was truncated.";
            startOver(partition.index)
                    .report(
                            "has lost committed records, as after an unclean election. Remote segments that only they name cannot be read.");
        }

        /** Finds out on which side of the log each position is. A fetch's error does not say. */
        private CompletableFuture<?> findStarts(List<Integer> outOfRange) {
            if (outOfRange.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            List<TopicPartition> wanted = outOfRange.stream()
                    .map(index -> new TopicPartition(TOPIC, index))
                    .toList();
            return offsets.send(wanted, PartitionOffsets.EARLIEST)
                    .thenAcceptAsync(starts -> starts.forEach(this::onLogStart), loop);
        }

        private void onLogStart(TopicPartition tp, long logStartOffset) {
            if (isCancelled) {
                return;
            }
            MetadataPartition partition = partitions.get(tp.partition());
            if (logStartOffset > partition.position()) {
                partition.skipTo(logStartOffset);
                onChange.accept(partition.index);
            } else if (partition.position() > 0) {
                onTruncation(partition);
            }
        }
    }
}
