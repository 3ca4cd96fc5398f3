package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.common.InternalTopics;
import io.barnabas.common.Quantities;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeProducersRequestData;
import io.barnabas.common.message.DescribeProducersRequestData.TopicRequest;
import io.barnabas.common.message.DescribeProducersResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.coordination.zookeeper.ClusterSnapshot.Partition;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.feature.transaction.rules.TransactionRecords;
import io.barnabas.server.config.HeapBudget;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import io.barnabas.storage.producer.ProducerStateEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Checks whether a broker's heap is enough for the state of its producers and coordinators, also when another broker fails. It reads the
 * coordinators' logs for that, so it also finds their damage.
 */
final class HeapCheck {
    private static final Map<String, RecordSerde> COORDINATOR_TOPICS = Map.of(
            InternalTopics.GROUP_METADATA, new RecordSerde(GroupRecords::newKey, GroupRecords::newValue),
            InternalTopics.TRANSACTION_STATE,
                    new RecordSerde(TransactionRecords::newKey, TransactionRecords::newValue));

    private static final long HEAP_STEP_BYTES = 256 << 20;

    /** The time for asking the broker, and again for reading the logs. Both grow with the cluster. */
    private static final int TIME_LIMIT_SECONDS = 30;

    private final int brokerId;
    private final List<Path> logDirs;
    private final List<Partition> replicas;
    private final Time time;

    /** The numbers of producers that the running broker has reported. */
    private final Map<TopicPartition, Long> reportedProducers = new HashMap<>();

    // The first damage, and the first part that was not read, of each coordinator's log.
    private final Map<Path, String> damaged = new TreeMap<>();
    private final Map<Path, String> skipped = new TreeMap<>();

    HeapCheck(int brokerId, List<Path> logDirs, List<Partition> partitions, Time time) {
        this.time = time;
        this.brokerId = brokerId;
        this.logDirs = logDirs;
        this.replicas = partitions.stream()
                .filter(each -> each.assignment().replicas().contains(brokerId))
                .toList();
    }

    /** Returns what tells whether the time limit has passed since now. */
    private BooleanSupplier startTimeLimit() {
        long startNs = time.nanoseconds();
        return () -> time.nanoseconds() - startNs > TimeUnit.SECONDS.toNanos(TIME_LIMIT_SECONDS);
    }

    /**
     * Asks the running broker for its producers, because its snapshots lack those of the active segments. It asks for one partition at a
     * time, because a response with all producers could fill the broker's heap.
     */
    void askForProducers(DirectConnection broker) {
        BooleanSupplier isLate = startTimeLimit();
        try {
            for (Partition replica : replicas) {
                TopicPartition name = replica.name();
                var request = new DescribeProducersRequestData()
                        .setTopics(List.of(new TopicRequest()
                                .setName(name.topic())
                                .setPartitionIndexes(List.of(name.partition()))));
                var answer = broker.sendRequest(
                                ApiKeys.DESCRIBE_PRODUCERS, request, new DescribeProducersResponseData())
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0);
                if (answer.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code() || isLate.getAsBoolean()) {
                    return;
                } else if (answer.errorCode() == Errors.NONE.code()) {
                    reportedProducers.put(name, (long) answer.activeProducers().size());
                }
            }
        } catch (IOException | ApiException | SchemaException e) {
            // The check goes on with the snapshots, and says so.
        }
    }

    /**
     * Reads the logs of the coordinators, and compares the state with the heap.
     *
     * @param heapBytes the broker's {@code -Xmx}, if it is known
     */
    void run(OptionalLong heapBytes, boolean isRunning, List<Finding> findings) {
        BooleanSupplier isLate = startTimeLimit();
        List<String> uncounted = new ArrayList<>();
        long producers = 0;
        Map<Integer, Long> bytesByLeader = new HashMap<>();
        for (Partition replica : replicas) {
            TopicPartition name = replica.name();
            RecordSerde serde = COORDINATOR_TOPICS.get(name.topic());
            for (Path logDir : logDirs) {
                Path folder = logDir.resolve(LogFileNames.directoryName(name));
                if (!Files.isDirectory(folder)) {
                    continue;
                }
                try {
                    producers += reportedProducers.containsKey(name) ? reportedProducers.get(name) : inSnapshot(folder);
                    if (serde != null) {
                        int leader = replica.assignment().replicas().get(0);
                        long bytes = CoordinatorLogScan.heapBytes(
                                folder, serde, isLate, part -> skipped.putIfAbsent(folder, part));
                        bytesByLeader.merge(leader, bytes, Long::sum);
                    }
                } catch (IOException | CorruptRecordException e) {
                    if (serde != null) {
                        (e instanceof IOException ? skipped : damaged).put(folder, e.getMessage());
                    }
                    uncounted.add(folder + ": " + e.getMessage());
                }
            }
        }
        if (!uncounted.isEmpty()) {
            findings.add(Finding.warn("The state in " + uncounted.size()
                    + " of the logs was not counted, for example in " + uncounted.get(0)));
        }
        if (isRunning && reportedProducers.size() < replicas.size()) {
            findings.add(Finding.warn(
                    "The broker has not listed all its producers, so the count may lack the most recent ones",
                    "Compare its metric ProducerIdCount with docs/deploy/sizing.md."));
        }
        long ownBytes = bytesByLeader.getOrDefault(brokerId, 0L);
        bytesByLeader.remove(brokerId);
        long failoverBytes = bytesByLeader.values().stream().reduce(0L, Math::max);
        findings.add(judge(producers, ownBytes, failoverBytes, heapBytes));
    }

    /** Reports the coordinators' logs that {@link #run} has found damaged, or has not read completely. */
    void records(List<Finding> findings) {
        damaged.forEach((folder, damage) -> findings.add(Finding.fail(
                "A coordinator could not load " + folder + ": " + damage,
                "If the broker has crashed, let it recover first. Otherwise run this check on another in-sync replica's broker."
                        + " If that log is intact, stop this broker, move the"
                        + " folder out of the log directory, and start the broker. It copies the log anew.")));
        ClusterCheck.firstOf(skipped.entrySet().stream()
                        .map(log -> log.getKey().getFileName() + " (" + log.getValue() + ")")
                        .toList())
                .ifPresent(logs -> findings.add(Finding.warn("Not checked completely: " + logs)));
    }

    private static long inSnapshot(Path folder) throws IOException {
        return LogFileNames.list(folder).stream()
                .filter(name -> name.endsWith(LogFileNames.SNAPSHOT))
                .max(Comparator.naturalOrder())
                .map(name -> folder.resolve(name).toFile().length() / ProducerSnapshotFile.ENTRY_SIZE)
                .orElse(0L);
    }

    /**
     * Fails if the present state exceeds the limit, and warns if the state after a failover leaves less than a fifth of it free.
     *
     * @param ownBytes the heap of the coordinators whose preferred leader is this broker
     * @param failoverBytes the most that this broker can take over from one other
     */
    static Finding judge(long producers, long ownBytes, long failoverBytes, OptionalLong heapBytes) {
        long leastBytes = producers * (ProducerStateEntry.EMPTY_BYTES + ProducerStateEntry.BATCH_BYTES) + ownBytes;
        long mostBytes = producers * ProducerStateEntry.MAX_BYTES + ownBytes + failoverBytes;
        long wantedBytes = mostBytes + mostBytes / 4;
        long neededHeap = HEAP_STEP_BYTES;
        while (limitOf(neededHeap) < wantedBytes) {
            neededHeap += HEAP_STEP_BYTES;
        }
        String need = "-Xmx" + (neededHeap >> 20) + "M";
        String state = Quantities.count(producers) + " producer ids (counted in each replica) and "
                + Quantities.bytes(ownBytes) + " of groups and transactions, plus " + Quantities.bytes(failoverBytes)
                + " if this broker takes over from a failed one";
        if (heapBytes.isEmpty()) {
            return Finding.ok("needs " + need + " for " + state);
        }
        long limitBytes = limitOf(heapBytes.getAsLong());
        if (wantedBytes <= limitBytes) {
            return Finding.ok("is enough for " + state);
        }
        String fix = "Give the brokers more heap: KAFKA_HEAP_OPTS=" + need + ". See docs/deploy/sizing.md.";
        return leastBytes >= limitBytes
                ? Finding.fail("The heap is too small for " + state, fix)
                : Finding.warn("The heap is barely enough for " + state, fix);
    }

    /** Returns the heap that the state may use with this {@code -Xmx}. The serial collector keeps a thirtieth of the heap empty. */
    private static long limitOf(long heapBytes) {
        return HeapBudget.STATE.of(HeapBudget.sharedBytes(heapBytes - heapBytes / 30));
    }
}
