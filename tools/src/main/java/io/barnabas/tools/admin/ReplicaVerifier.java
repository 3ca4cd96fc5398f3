package io.barnabas.tools.admin;

import io.barnabas.clients.partition.ReplicaReader;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import java.io.PrintStream;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Reads all replicas again and again, and prints differences and the largest lag. */
final class ReplicaVerifier {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss,SSS");
    private static final long RETRY_MS = 1_000;

    private final Map<ReplicaReader, List<TopicPartition>> readers;
    private final Map<TopicPartition, Long> offsets;
    private final Map<TopicPartition, Integer> replicaCounts = new HashMap<>();
    private final List<TopicPartition> partitions;
    /** Failures since the last report. */
    private final Map<TopicPartition, String> unreadable = new TreeMap<>();

    private final int fetchBytes;
    private final long reportIntervalMs;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * @param readers one for each broker, with the partitions of which that broker has a replica
     * @param offsets the next offset of each partition
     */
    ReplicaVerifier(
            Map<ReplicaReader, List<TopicPartition>> readers,
            Map<TopicPartition, Long> offsets,
            int fetchBytes,
            long reportIntervalMs,
            PrintStream out,
            PrintStream err) {
        this.readers = readers;
        this.offsets = offsets;
        this.fetchBytes = fetchBytes;
        this.reportIntervalMs = reportIntervalMs;
        this.out = out;
        this.err = err;
        this.partitions = offsets.keySet().stream().sorted().toList();
        for (List<TopicPartition> own : readers.values()) {
            own.forEach(partition -> replicaCounts.merge(partition, 1, Integer::sum));
        }
    }

    /** Verifies until the process is stopped. Returns false if replicas have diverged. */
    boolean run() throws InterruptedException {
        print("verification process is started");
        ExecutorService threads = Executors.newFixedThreadPool(readers.size());
        try {
            long lastReport = System.nanoTime();
            while (true) {
                Map<TopicPartition, Map<Integer, PartitionData>> replicas = readAll(threads);
                for (TopicPartition partition : partitions) {
                    if (!verify(partition, replicas.getOrDefault(partition, Map.of()))) {
                        return false;
                    }
                }
                if (System.nanoTime() - lastReport >= TimeUnit.MILLISECONDS.toNanos(reportIntervalMs)) {
                    report(replicas);
                    lastReport = System.nanoTime();
                }
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private Map<TopicPartition, Map<Integer, PartitionData>> readAll(ExecutorService threads)
            throws InterruptedException {
        Map<ReplicaReader, Future<Map<TopicPartition, PartitionData>>> answers = new LinkedHashMap<>();
        readers.forEach((reader, own) -> {
            Map<TopicPartition, Long> from = own.stream().collect(Collectors.toMap(each -> each, offsets::get));
            answers.put(reader, threads.submit(() -> reader.fetch(from, fetchBytes, false)));
        });
        Map<TopicPartition, Map<Integer, PartitionData>> replicas = new HashMap<>();
        boolean failed = false;
        for (Map.Entry<ReplicaReader, Future<Map<TopicPartition, PartitionData>>> response : answers.entrySet()) {
            int broker = response.getKey().brokerId();
            try {
                response.getValue().get().forEach((partition, data) -> replicas.computeIfAbsent(
                                partition, each -> new HashMap<>())
                        .put(broker, data));
            } catch (ExecutionException e) {
                failed = true;
                err.println("Broker " + broker + " does not answer, its replicas are compared later: "
                        + e.getCause().getMessage());
            }
        }
        if (failed) {
            Thread.sleep(RETRY_MS);
        }
        return replicas;
    }

    private boolean verify(TopicPartition partition, Map<Integer, PartitionData> replicas) {
        for (Map.Entry<Integer, PartitionData> replica : replicas.entrySet()) {
            Errors error = Errors.forCode(replica.getValue().errorCode());
            if (error == Errors.TOPIC_AUTHORIZATION_FAILED) {
                throw error.exception("Not authorized to read the replicas of " + partition + ".");
            } else if (error != Errors.NONE) {
                unreadable.put(partition, "broker " + replica.getKey() + " answers " + error);
                return true;
            }
        }
        if (replicas.size() < replicaCounts.get(partition)) {
            return true;
        }
        Map<Integer, Iterable<RecordBatch>> batches = new HashMap<>();
        replicas.forEach((broker, data) ->
                batches.put(broker, data.records() instanceof MemoryRecords records ? records.batches() : List.of()));
        ReplicaComparison comparison =
                new ReplicaComparison(partition, offsets.get(partition), batches, highWatermark(replicas));
        comparison.differences().lines().forEach(this::print);
        offsets.put(partition, comparison.nextOffset());
        return !comparison.diverged();
    }

    private static long highWatermark(Map<Integer, PartitionData> replicas) {
        return replicas.values().stream()
                .mapToLong(PartitionData::highWatermark)
                .max()
                .orElse(0);
    }

    private void report(Map<TopicPartition, Map<Integer, PartitionData>> replicas) {
        TopicPartition slowest = partitions.get(0);
        long maxLag = -1;
        for (TopicPartition partition : partitions) {
            long lag = Math.max(0, highWatermark(replicas.getOrDefault(partition, Map.of())) - offsets.get(partition));
            if (lag > maxLag) {
                maxLag = lag;
                slowest = partition;
            }
        }
        print("max lag is " + maxLag + " for partition " + slowest + " at offset " + offsets.get(slowest) + " among "
                + partitions.size() + " partitions");
        unreadable.forEach((partition, reason) ->
                err.println("Partition " + partition + " could not be compared: " + reason + "."));
        unreadable.clear();
    }

    private void print(String line) {
        out.println(TIME.format(LocalDateTime.now(ZoneId.systemDefault())) + ": " + line);
        out.flush();
    }
}
