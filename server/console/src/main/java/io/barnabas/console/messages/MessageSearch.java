package io.barnabas.console.messages;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.FetchPartition;
import io.barnabas.common.message.FetchRequestData.FetchTopic;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.AbortedTransaction;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Finds messages of a topic. It reads what consumers with {@code read_uncommitted} read, so open and aborted transactions are
 * visible. Thread-safe.
 */
public final class MessageSearch {
    /** The last version that addresses topics by name. */
    private static final int MAX_VERSION = 12;

    private static final int CONSUMER = -1;
    /** The size of a fetch. A broker sends more only if one batch is larger. */
    private static final int MAX_FETCH_BYTES = 1 << 20;

    private final BrokerClient brokers;
    private final Supplier<MetadataImage> metadata;
    private final PartitionOffsets offsets;
    private final Time time;

    public MessageSearch(BrokerClient brokers, Supplier<MetadataImage> metadata, PartitionOffsets offsets, Time time) {
        this.brokers = brokers;
        this.metadata = metadata;
        this.offsets = offsets;
        this.time = time;
    }

    /**
     * What to find.
     *
     * @param positions where the search begins, by partition. Offsets beyond the start or the end of a partition stand for these
     * @param newestFirst whether it finds the messages before the positions, instead of those from there on
     * @param maxMessages how many it finds at most
     * @param maxFieldBytes how much of each key, value and header it returns at most
     */
    public record Query(
            String topic,
            Map<Integer, Long> positions,
            boolean newestFirst,
            Filter filter,
            int maxMessages,
            int maxFieldBytes) {}

    /**
     * What was found.
     *
     * @param messages the newest one is the first if the query says so, otherwise the last
     * @param next positions for the next part. It is empty if everything was searched
     * @param ends the end offsets of the partitions when the search began. Those whose leaders have not answered are
     *     missing
     * @param tally the counts of the records that were compared with the filter
     * @param left the number of offsets that the next parts have
     * @param problems why messages of a partition can be missing, one sentence each
     */
    public record Result(
            List<Message> messages,
            Map<Integer, Long> next,
            Map<Integer, Long> ends,
            Tally tally,
            long left,
            List<String> problems) {}

    /** Searches for some seconds at most. */
    public Result search(Query query) {
        return search(query, newBudget());
    }

    Result search(Query query, Budget budget) {
        TopMessages selection = new TopMessages(query.maxMessages(), query.newestFirst());
        Map<Integer, String> problems = new TreeMap<>();
        Map<Integer, Long> ends = new TreeMap<>();
        List<PartitionScan> scans = scans(query, budget, selection, ends, problems);
        List<PartitionScan> open = open(scans);
        while (!open.isEmpty() && !budget.isSpent() && !isComplete(selection, open)) {
            searchNext(query.topic(), open, budget, problems);
            open = open(scans);
        }
        // A partition whose leader has not answered keeps its position.
        Map<Integer, Long> next = new TreeMap<>(query.positions());
        next.keySet().removeAll(ends.keySet());
        scans.stream().filter(scan -> !scan.isExhausted()).forEach(scan -> next.put(scan.partition, scan.position()));
        List<String> sentences = new ArrayList<>();
        problems.forEach((partition, problem) -> sentences.add("Partition " + partition + ": " + problem));
        // A search with a filter is expected to end like this, and has its own summary.
        if (query.filter().isEmpty() && !open.isEmpty() && !isComplete(selection, open)) {
            sentences.add("The page was cut, because the messages take too long to read.");
        }
        Tally tally = new Tally();
        scans.forEach(scan -> tally.add(scan.tally));
        long left = scans.stream().mapToLong(scan -> Math.max(0, scan.left())).sum();
        return new Result(selection.takeAll(), next, ends, tally, left, sentences);
    }

    /** Reads one message, as completely as possible. Returns null if it is not there, or its leader does not answer. */
    public Message read(String topic, int partition, long offset) {
        Query query = new Query(
                topic, Map.of(partition, offset), false, new Filter("", ""), 1, Message.MAX_WHOLE_FIELD_BYTES);
        return search(query).messages().stream()
                .filter(message -> message.offset() == offset)
                .findFirst()
                .orElse(null);
    }

    /** A budget that begins now. */
    Budget newBudget() {
        return new Budget(time);
    }

    Budget newBudget(long maxBytes, long maxMs) {
        return new Budget(time, maxBytes, maxMs);
    }

    private static List<PartitionScan> open(List<PartitionScan> scans) {
        return scans.stream()
                .filter(scan -> !scan.isStopped() && !scan.isExhausted())
                .toList();
    }

    /** Whether there are enough messages, and each partition had a chance to add newer or older ones. */
    private static boolean isComplete(TopMessages selection, List<PartitionScan> open) {
        return selection.isFull() && open.stream().allMatch(scan -> scan.parts() > 0);
    }

    private List<PartitionScan> scans(
            Query query,
            Budget budget,
            TopMessages selection,
            Map<Integer, Long> knownEnds,
            Map<Integer, String> problems) {
        List<TopicPartition> partitions = query.positions().keySet().stream()
                .map(partition -> new TopicPartition(query.topic(), partition))
                .toList();
        CompletableFuture<Map<TopicPartition, Long>> starts = offsets.send(partitions, PartitionOffsets.EARLIEST);
        Map<TopicPartition, Long> ends = offsets.find(partitions, PartitionOffsets.LATEST);
        BatchSearch search = new BatchSearch(query.filter(), query.maxFieldBytes(), budget);
        int partBytes = Math.max(PartitionScan.MIN_PART_BYTES, MAX_FETCH_BYTES / Math.max(1, partitions.size()));
        List<PartitionScan> scans = new ArrayList<>();
        for (TopicPartition tp : partitions) {
            Long start = starts.join().get(tp);
            Long end = ends.get(tp);
            if (start == null || end == null) {
                problems.put(tp.partition(), "Its leader does not answer.");
                continue;
            }
            knownEnds.put(tp.partition(), end);
            long position = Math.max(start, Math.min(end, query.positions().get(tp.partition())));
            scans.add(
                    query.newestFirst()
                            ? new BackwardScan(tp.partition(), start, position, partBytes, search, selection)
                            : new ForwardScan(tp.partition(), position, end, partBytes, search, selection));
        }
        return scans;
    }

    /** Fetches and searches the next part of each partition. */
    private void searchNext(String topic, List<PartitionScan> open, Budget budget, Map<Integer, String> problems) {
        Map<Integer, List<PartitionScan>> byLeader = new HashMap<>();
        // An answer has room for the first partitions only, so those that have waited longest are first.
        open.stream().sorted(Comparator.comparingInt(PartitionScan::parts)).forEach(scan -> byLeader.computeIfAbsent(
                        leader(topic, scan.partition), id -> new ArrayList<>())
                .add(scan));
        Map<Integer, CompletableFuture<Map<Integer, Fetched>>> answers = new HashMap<>();
        byLeader.forEach((leader, scans) -> answers.put(
                leader,
                fetch(
                        leader,
                        topic,
                        scans.stream()
                                .map(scan -> part(scan.partition, scan.fetchOffset(), scan.partBytes()))
                                .toList(),
                        false)));
        answers.forEach((leader, answer) -> {
            Map<Integer, Fetched> parts = BrokerClient.await(answer);
            List<PartitionScan> scans = byLeader.get(leader);
            // Next to other records, those of a partition may be missing because they are not read from the disk yet.
            boolean isEmpty = parts != null
                    && parts.values().stream()
                            .allMatch(part -> part.records().sizeInBytes() == 0 && part.error() == Errors.NONE);
            for (PartitionScan scan : scans) {
                Fetched part = parts == null ? null : parts.get(scan.partition);
                if (part == null || part.error() != Errors.NONE) {
                    problems.put(
                            scan.partition,
                            part == null
                                    ? "Its leader does not answer."
                                    : part.error().message());
                    scan.stop();
                } else if (part.records().firstBatch() != null
                        || (isEmpty
                                && scan == scans.get(0)
                                && !mayBeRemote(topic, scan.partition, scan.fetchOffset()))) {
                    budget.onFetched(part.records().sizeInBytes());
                    // The messages of another partition can have made this one unnecessary.
                    if (!scan.isStopped()) {
                        scan.searchPart(part.records());
                    }
                }
            }
        });
    }

    /** Whether an empty part may only mean that the remote store is slow. */
    boolean mayBeRemote(String topic, int partition, long offset) {
        return offsets.mayBeRemote(new TopicPartition(topic, partition), offset);
    }

    /** @param aborted the aborted transactions among the records. Only a fetch with {@code read_committed} has them */
    record Fetched(Errors error, MemoryRecords records, long lastStableOffset, List<AbortedTransaction> aborted) {}

    /** Fetches a part of one partition. Returns null if its leader does not answer. */
    Fetched fetch(String topic, int partition, long offset, int maxBytes) {
        return fetch(topic, partition, offset, maxBytes, false);
    }

    Fetched fetch(String topic, int partition, long offset, int maxBytes, boolean readCommitted) {
        Fetched first = fetchOnce(topic, partition, offset, maxBytes, readCommitted);
        // Callers take an empty part for the end of the partition, but a leader waits only once for its disk.
        boolean isEmpty =
                first != null && first.error() == Errors.NONE && first.records().firstBatch() == null;
        return isEmpty ? fetchOnce(topic, partition, offset, maxBytes, readCommitted) : first;
    }

    private Fetched fetchOnce(String topic, int partition, long offset, int maxBytes, boolean readCommitted) {
        Map<Integer, Fetched> parts = BrokerClient.await(
                fetch(leader(topic, partition), topic, List.of(part(partition, offset, maxBytes)), readCommitted));
        return parts == null ? null : parts.get(partition);
    }

    private CompletableFuture<Map<Integer, Fetched>> fetch(
            int leader, String topic, List<FetchPartition> parts, boolean readCommitted) {
        FetchRequestData request = new FetchRequestData()
                .setReplicaId(CONSUMER)
                .setIsolationLevel((byte) (readCommitted ? 1 : 0))
                .setMaxBytes(MAX_FETCH_BYTES)
                .setTopics(List.of(new FetchTopic().setTopic(topic).setPartitions(parts)));
        return brokers.send(leader, request, MAX_VERSION, MessageSearch::copy);
    }

    private static FetchPartition part(int partition, long offset, int maxBytes) {
        return new FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(maxBytes);
    }

    private int leader(String topic, int partition) {
        PartitionImage state = metadata.get().partition(topic, partition);
        return state == null ? -1 : state.leader();
    }

    /** The records are copied, because they are searched on another thread than the one that has received them. */
    private static Map<Integer, Fetched> copy(FetchResponseData response) {
        Map<Integer, Fetched> parts = new HashMap<>();
        response.responses().forEach(topic -> topic.partitions().forEach(part -> {
            MemoryRecords records = MemoryRecords.EMPTY;
            if (part.records() instanceof MemoryRecords received && received.sizeInBytes() > 0) {
                records = new MemoryRecords(ByteBuffer.allocate(received.sizeInBytes())
                        .put(received.buffer())
                        .flip());
            }
            List<AbortedTransaction> aborted = Objects.requireNonNullElse(part.abortedTransactions(), List.of());
            parts.put(
                    part.partitionIndex(),
                    new Fetched(Errors.forCode(part.errorCode()), records, part.lastStableOffset(), aborted));
        }));
        return parts;
    }
}
