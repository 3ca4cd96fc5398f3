package io.barnabas.tools.erase;

import static io.barnabas.common.Quantities.count;

import io.barnabas.clients.admin.PrivateCalls;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.PreviewErasureRequestData;
import io.barnabas.common.message.PreviewErasureResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.tools.Progress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Counts the records with certain keys in every replica. A restored disk or an abandoned erasure can leave them in only one. */
final class Preview {
    private static final int PARTITIONS_AT_A_TIME = 4;

    private final PrivateCalls calls;
    private final KeyHashes hashes;

    /** Brokers that are not asked again, with the reason. Otherwise each partition would wait for the same time-out. */
    private final Map<Integer, String> useless = new ConcurrentHashMap<>();

    /**
     * The result for one partition.
     *
     * @param sum the sum of the responses of the replica with the most records, but with the bytes that all replicas
     *     have read
     * @param recordsByKey for each key with records, by its place among the hashes, the most that any replica has
     * @param holders the brokers that have any of the records
     * @param searched whether any replica has read all its records
     * @param problem why replicas could not be searched, or null
     */
    record Found(
            TopicPartition partition,
            PreviewErasureResponseData sum,
            Map<Integer, Long> recordsByKey,
            List<Integer> holders,
            boolean searched,
            String problem) {}

    Preview(PrivateCalls calls, KeyHashes hashes) {
        this.calls = calls;
        this.hashes = hashes;
    }

    /** Returns the number of records of each key in all these partitions. */
    static long[] recordsByKey(List<Found> found, int keys) {
        long[] records = new long[keys];
        found.forEach(each -> each.recordsByKey().forEach((key, count) -> records[key] += count));
        return records;
    }

    /** @throws ApiException if a broker refuses the request, as every other would */
    List<Found> search(List<TopicDescription> topics, Progress progress)
            throws ExecutionException, InterruptedException {
        ExecutorService pool = Executors.newFixedThreadPool(PARTITIONS_AT_A_TIME);
        try {
            List<Future<Found>> searches = new ArrayList<>();
            for (TopicDescription topic : topics) {
                topic.partitions()
                        .forEach(partition -> searches.add(pool.submit(() -> search(topic.name(), partition))));
            }
            List<Found> found = new ArrayList<>();
            for (Future<Found> search : searches) {
                progress.show(
                        "Searching partition " + count(found.size() + 1) + " of " + count(searches.size()) + "...");
                found.add(search.get());
            }
            return found;
        } finally {
            pool.shutdownNow();
            progress.erase();
        }
    }

    private Found search(String topic, TopicPartitionInfo info) throws InterruptedException {
        TopicPartition partition = new TopicPartition(topic, info.partition());
        // The leader has all records, and a replica in sync has all committed ones.
        List<Node> replicas = new ArrayList<>(info.replicas());
        replicas.sort(Comparator.comparing((Node node) -> !node.equals(info.leader()))
                .thenComparing(node -> !info.isr().contains(node)));
        List<String> problems = new ArrayList<>();
        Map<Integer, PreviewErasureResponseData> sums = new LinkedHashMap<>();
        Map<Integer, Long> recordsByKey = new HashMap<>();
        for (Node broker : replicas) {
            String problem = broker.host().isEmpty() ? "is absent." : useless.get(broker.id());
            if (problem == null) {
                try {
                    Map<Integer, Long> ofReplica = new HashMap<>();
                    PreviewErasureResponseData sum = searchAt(broker.id(), partition, ofReplica);
                    ofReplica.forEach((key, records) -> recordsByKey.merge(key, records, Math::max));
                    sums.put(broker.id(), sum);
                    if (sum.unreadableOffset() < 0) {
                        continue;
                    }
                    problem = "cannot read the records at offset " + sum.unreadableOffset() + ".";
                } catch (ExecutionException e) {
                    problem = explain(broker.id(), (ApiException) e.getCause());
                }
            }
            problems.add("Broker " + broker.id() + " " + problem);
        }
        return new Found(
                partition,
                combine(List.copyOf(sums.values())),
                recordsByKey,
                sums.keySet().stream()
                        .filter(broker -> sums.get(broker).records() > 0)
                        .sorted()
                        .toList(),
                problems.size() < replicas.size(),
                problems.isEmpty() ? null : String.join(" ", problems));
    }

    /** Merges the responses of a partition's replicas. Only the first replica determines the log's end, because the others may lag. */
    private static PreviewErasureResponseData combine(List<PreviewErasureResponseData> sums) {
        return sums.isEmpty()
                ? new PreviewErasureResponseData()
                : Collections.max(sums, Comparator.comparingLong(PreviewErasureResponseData::records))
                        .setMovesEnd(sums.get(0).movesEnd())
                        .setReadBytes(sums.stream()
                                .mapToLong(PreviewErasureResponseData::readBytes)
                                .sum());
    }

    private String explain(int broker, ApiException failure) {
        return switch (failure.error()) {
            case UNSUPPORTED_VERSION -> useless.computeIfAbsent(broker, id -> "runs Apache Kafka.");
            case REQUEST_TIMED_OUT -> useless.computeIfAbsent(broker, id -> "does not answer.");
            case NOT_LEADER_OR_FOLLOWER -> "has no usable log.";
            case TOPIC_AUTHORIZATION_FAILED, INVALID_TOPIC_EXCEPTION, INVALID_REQUEST -> throw failure;
            default -> "failed: " + failure.getMessage();
        };
    }

    private PreviewErasureResponseData searchAt(int broker, TopicPartition partition, Map<Integer, Long> recordsByKey)
            throws ExecutionException, InterruptedException {
        PreviewErasureResponseData sum = new PreviewErasureResponseData().setNextOffset(0);
        while (sum.nextOffset() >= 0) {
            PreviewErasureResponseData part = calls.previewErasure(
                            broker,
                            new PreviewErasureRequestData()
                                    .setSecret(hashes.secret())
                                    .setHashes(hashes.hashes())
                                    .setTopic(partition.topic())
                                    .setPartition(partition.partition())
                                    .setFromOffset(sum.nextOffset()))
                    .get();
            part.keys().forEach(key -> recordsByKey.merge(key.index(), key.records(), Long::sum));
            sum.setRecords(sum.records() + part.records())
                    .setFirstOffset(sum.firstOffset() < 0 ? part.firstOffset() : sum.firstOffset())
                    .setUnreadableOffset(sum.unreadableOffset() < 0 ? part.unreadableOffset() : sum.unreadableOffset())
                    .setLastOffset(Math.max(sum.lastOffset(), part.lastOffset()))
                    .setReadBytes(sum.readBytes() + part.readBytes())
                    .setMovesEnd(part.movesEnd())
                    .setNextOffset(part.nextOffset());
        }
        return sum;
    }
}
