package io.barnabas.server.link;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Requests offsets from the leaders of partitions, with up to a thousand partitions per request. Thread-safe. */
public final class PartitionOffsets {
    /** The time that stands for the end of the partition, as consumers see it. */
    public static final long LATEST = -1;

    /** The time that stands for the oldest message. */
    public static final long EARLIEST = -2;

    /** The time that stands for the oldest message on the leader's disk. Older ones may be in tiered storage. */
    public static final long EARLIEST_LOCAL = -4;

    /** The offset if there is no message at or after a time. */
    public static final long NONE = -1;

    private static final int MAX_IN_REQUEST = 1_000;
    private static final int VERSION_WITH_EARLIEST_LOCAL = 8;
    private static final int CONSUMER = -1;
    private static final int DEBUGGING_CONSUMER = -2;
    private static final int ANY_EPOCH = -1;
    private static final byte READ_UNCOMMITTED = 0;
    private static final byte READ_COMMITTED = 1;

    private final BiFunction<Integer, ListOffsetsRequestData, CompletableFuture<ListOffsetsResponseData>> sender;
    private final Supplier<MetadataImage> metadata;

    public PartitionOffsets(BrokerClient brokers, Supplier<MetadataImage> metadata) {
        this(
                (leader, request) -> brokers.send(
                        leader,
                        request.apiKey(),
                        version -> inVersion(request, version),
                        VERSION_WITH_EARLIEST_LOCAL,
                        (ListOffsetsResponseData read) -> read),
                metadata);
    }

    /** @param sender sends a request to the broker with that id */
    public PartitionOffsets(
            BiFunction<Integer, ListOffsetsRequestData, CompletableFuture<ListOffsetsResponseData>> sender,
            Supplier<MetadataImage> metadata) {
        this.sender = sender;
        this.metadata = metadata;
    }

    /**
     * Finds the first message at or after a time in each partition, and waits for the result. Blocks for some seconds if a leader does not
     * respond.
     */
    public Map<TopicPartition, Long> find(Collection<TopicPartition> partitions, long time) {
        assert ThreadRules.mayBlock();
        return send(partitions, time).join();
    }

    /**
     * Finds the first message at or after a time in each partition.
     *
     * @param time milliseconds since 1970, {@link #LATEST}, {@link #EARLIEST} or {@link #EARLIEST_LOCAL}
     * @return offsets; partitions without an answer are missing. It does not fail
     */
    public CompletableFuture<Map<TopicPartition, Long>> send(Collection<TopicPartition> partitions, long time) {
        return send(
                metadata.get(), partitions, CONSUMER, READ_UNCOMMITTED, tp -> partitionRequest(tp, time, ANY_EPOCH));
    }

    /** Finds the last stable offsets, at which partitions end for consumers with {@code read_committed}. Blocks like {@link #find}. */
    public Map<TopicPartition, Long> findStable(Collection<TopicPartition> partitions) {
        assert ThreadRules.mayBlock();
        return send(metadata.get(), partitions, CONSUMER, READ_COMMITTED, tp -> partitionRequest(tp, LATEST, ANY_EPOCH))
                .join();
    }

    /**
     * Finds the ends of logs. A partition is missing in the result unless its leader responds and has the epoch of this image. The future
     * does not fail.
     *
     * @param committed whether to ask for the high watermark, or else for the log end offset
     */
    public CompletableFuture<Map<TopicPartition, Long>> requestEnds(
            MetadataImage image, Collection<TopicPartition> partitions, boolean committed) {
        return send(
                image,
                partitions,
                committed ? CONSUMER : DEBUGGING_CONSUMER,
                READ_UNCOMMITTED,
                tp -> partitionRequest(tp, LATEST, image.partition(tp).leaderEpoch()));
    }

    /** Whether the leader may have this offset only in tiered storage. An empty fetch is no proof of the log's end then. Blocks like {@link #find}. */
    public boolean mayBeRemote(TopicPartition partition, long offset) {
        return offset < find(List.of(partition), EARLIEST_LOCAL).getOrDefault(partition, Long.MAX_VALUE);
    }

    /** A leader that is too old for {@link #EARLIEST_LOCAL} has no tiered storage, and would search for that timestamp. */
    private static ListOffsetsRequestData inVersion(ListOffsetsRequestData request, int version) {
        if (version < VERSION_WITH_EARLIEST_LOCAL) {
            request.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(partition -> partition.timestamp() == EARLIEST_LOCAL)
                    .forEach(partition -> partition.setTimestamp(EARLIEST));
        }
        return request;
    }

    private static ListOffsetsPartition partitionRequest(TopicPartition tp, long time, int leaderEpoch) {
        return new ListOffsetsPartition()
                .setPartitionIndex(tp.partition())
                .setTimestamp(time)
                .setCurrentLeaderEpoch(leaderEpoch);
    }

    private CompletableFuture<Map<TopicPartition, Long>> send(
            MetadataImage image,
            Collection<TopicPartition> partitions,
            int replicaId,
            byte isolationLevel,
            Function<TopicPartition, ListOffsetsPartition> asked) {
        Map<Integer, List<TopicPartition>> byLeader = new HashMap<>();
        for (TopicPartition tp : partitions) {
            PartitionImage state = image.partition(tp.topic(), tp.partition());
            if (state != null && state.leader() >= 0) {
                byLeader.computeIfAbsent(state.leader(), id -> new ArrayList<>())
                        .add(tp);
            }
        }
        Map<TopicPartition, Long> offsets = new ConcurrentHashMap<>();
        List<CompletableFuture<Void>> answers = new ArrayList<>();
        byLeader.forEach((leader, led) -> {
            for (int from = 0; from < led.size(); from += MAX_IN_REQUEST) {
                int to = Math.min(led.size(), from + MAX_IN_REQUEST);
                ListOffsetsRequestData request = request(led.subList(from, to), replicaId, asked);
                answers.add(sender.apply(leader, request.setIsolationLevel(isolationLevel))
                        .thenAccept(response -> add(response, offsets)));
            }
        });
        return Futures.allSettled(answers).thenApply(nothing -> offsets);
    }

    private static ListOffsetsRequestData request(
            List<TopicPartition> partitions, int replicaId, Function<TopicPartition, ListOffsetsPartition> asked) {
        Map<String, ListOffsetsTopic> topics = new LinkedHashMap<>();
        for (TopicPartition tp : partitions) {
            topics.computeIfAbsent(tp.topic(), name -> new ListOffsetsTopic().setName(name))
                    .partitions()
                    .add(asked.apply(tp));
        }
        return new ListOffsetsRequestData().setReplicaId(replicaId).setTopics(new ArrayList<>(topics.values()));
    }

    private static void add(ListOffsetsResponseData response, Map<TopicPartition, Long> offsets) {
        response.topics().forEach(topic -> topic.partitions().forEach(partition -> {
            if (partition.errorCode() == Errors.NONE.code()) {
                offsets.put(new TopicPartition(topic.name(), partition.partitionIndex()), partition.offset());
            }
        }));
    }
}
