package io.barnabas.feature.share.deadletter;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.feature.share.rules.delivery.PendingDeadLetter;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.partition.Partition;
import io.barnabas.server.config.StoredGroupConfigs;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.levels.FeatureLevels;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.BrokerLinks;
import io.barnabas.server.metadata.MetadataCache;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Produces dead letters with acks=all, to this broker or another one. A repeated write can make duplicates. Thread-safe. */
public final class DeadLetterWriter implements AutoCloseable {
    private static final short PRODUCE_VERSION = 9;
    private static final int TIMEOUT_MS = 10_000;

    /** The number of batches in memory at a time. The name of a topic selects its lane, so a slow one holds up few others. */
    private static final int LANES = 8;

    private final DeadLetterTopics topics;
    private final DeadLetterSources sources;
    private final StoredGroupConfigs groupConfigs;
    private final Supplier<FeatureLevels> levels;
    private final MetadataCache metadata;
    private final BrokerClient leaders;
    private final Executor background;
    private final Time time;

    /** The last write of each lane. A share partition has at most one write in all lanes. */
    @GuardedBy("this")
    private final Map<Integer, CompletableFuture<?>> lanes = new HashMap<>();

    /**
     * Creates the writer.
     *
     * @param endPoints the address of a broker's inter-broker listener, null if the broker is not known to be alive
     * @param background reads and decompresses records
     */
    public DeadLetterWriter(
            DeadLetterTopics topics,
            DeadLetterSources sources,
            StoredGroupConfigs groupConfigs,
            Supplier<FeatureLevels> levels,
            MetadataCache metadata,
            BrokerLinks links,
            IntFunction<EndPoint> endPoints,
            Executor background,
            Time time) {
        this.topics = topics;
        this.sources = sources;
        this.groupConfigs = groupConfigs;
        this.levels = levels;
        this.metadata = metadata;
        this.leaders = new BrokerClient(links, endPoints, Permissions.BROKER_PRODUCE_ID, 2 * TIMEOUT_MS);
        this.background = background;
        this.time = time;
    }

    /**
     * Makes one attempt to write the dead letters of the first records of a list. It does not block. The future fails with INVALID_CONFIG
     * if the topic is unusable, and with the cause if the read or the write fails or is not allowed.
     *
     * @param records the records in ascending order
     * @return the number of records that may be archived. That is all of them if the group has no dead-letter topic any more
     */
    public synchronized CompletableFuture<Integer> write(
            String groupId, Partition source, List<PendingDeadLetter> records) {
        // Read once, so that a topic is never combined with the grant of another client.
        Map<String, String> settings = groupConfigs.stored(groupId);
        String topic = DeadLetterTopics.nameIn(settings);
        if (topic.isEmpty()) {
            return CompletableFuture.completedFuture(records.size());
        }
        int lane = Math.floorMod(topic.hashCode(), LANES);
        CompletableFuture<Integer> written = lanes.getOrDefault(lane, CompletableFuture.completedFuture(null))
                .handle((result, failure) -> settings)
                .thenComposeAsync(stored -> write(groupId, source, records, stored), background);
        lanes.put(lane, written);
        return written;
    }

    private CompletableFuture<Integer> write(
            String groupId, Partition source, List<PendingDeadLetter> records, Map<String, String> settings) {
        String topic = DeadLetterTopics.nameIn(settings);
        return sources.check(source.topicPartition().topic(), settings)
                .thenCompose(allowed -> topics.resolve(topic, DeadLetterTopics.copiesRecords(settings), levels.get()))
                .thenCompose(
                        target -> topics.checkSource(source.topicPartition().topic(), target)
                                .thenApply(mayLoop -> new DeadLetterBatch(
                                        groupId, source, mayLoop, target, records, time.milliseconds())))
                .thenComposeAsync(
                        batch -> send(batch, topic, source.topicPartition().partition()), background);
    }

    private CompletableFuture<Integer> send(DeadLetterBatch batch, String topic, int sourceIndex) {
        MemoryRecords letters;
        try {
            letters = batch.build();
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
        int done = batch.done();
        return letters == null
                ? CompletableFuture.completedFuture(done)
                : produce(letters, topic, sourceIndex).thenApply(nothing -> done);
    }

    /**
     * Sends the letters to a leader of the topic. The letters of one source partition go to one partition, as long as that has a leader.
     */
    private CompletableFuture<Void> produce(MemoryRecords letters, String topic, int sourceIndex) {
        TopicImage image = metadata.image().topic(topic);
        List<PartitionImage> partitions = image == null ? List.of() : image.partitions();
        for (int i = 0; i < partitions.size(); i++) {
            PartitionImage partition = partitions.get((sourceIndex + i) % partitions.size());
            if (leaders.isAlive(partition.leader())) {
                PartitionProduceData data = new PartitionProduceData()
                        .setIndex(partition.partitionIndex())
                        .setRecords(letters);
                ProduceRequestData request =
                        new ProduceRequestData().setAcks(Partition.ACKS_ALL).setTimeoutMs(TIMEOUT_MS);
                request.topicData().add(new TopicProduceData().setName(topic).setPartitionData(List.of(data)));
                return leaders.<ProduceResponseData>sendInVersion(partition.leader(), request, PRODUCE_VERSION)
                        .thenAccept(response -> check(response, topic + "-" + partition.partitionIndex()));
            }
        }
        throw new ApiException(Errors.LEADER_NOT_AVAILABLE, "No partition of " + topic + " has a leader.");
    }

    private static void check(ProduceResponseData response, String partition) {
        Errors error = response.responses().stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .map(result -> Errors.forCode(result.errorCode()))
                .findFirst()
                .orElse(Errors.UNKNOWN_SERVER_ERROR);
        if (error != Errors.NONE) {
            throw new ApiException(error, "The leader of " + partition + " answers " + error + ".");
        }
    }

    @Override
    public void close() {
        leaders.close();
    }
}
