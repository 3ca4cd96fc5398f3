package io.barnabas.console.messages;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeProducersRequestData;
import io.barnabas.common.message.DescribeProducersRequestData.TopicRequest;
import io.barnabas.common.message.DescribeProducersResponseData;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.FetchPartition;
import io.barnabas.common.message.FetchRequestData.FetchTopic;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.AbortedTransaction;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.search.CommitState;
import io.barnabas.common.search.Filter;
import io.barnabas.common.search.Message;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds messages of a topic. Unless the filter includes uncommitted messages, it finds those that a consumer with
 * {@code read_committed} gets. Thread-safe.
 */
public final class MessageSearch {
    /** The last version that addresses topics by name. */
    private static final int MAX_VERSION = 12;

    private static final int CONSUMER = -1;
    /** The size of a fetch. A broker sends more only if one batch is larger. */
    private static final int MAX_FETCH_BYTES = 1 << 20;

    /** The size of a fetch that looks for the markers of transactions. */
    private static final int MARKER_FETCH_BYTES = 256 << 10;

    static final String SILENT_LEADER = "Its leader does not answer.";
    static final String CUT = "The page was cut, because the messages take too long to read.";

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
     * @param until the offsets at which a search forwards ends, for the partitions that it must not search to their ends
     */
    public record Query(
            String topic,
            Map<Integer, Long> positions,
            boolean newestFirst,
            Filter filter,
            int maxMessages,
            int maxFieldBytes,
            Map<Integer, Long> until) {
        public Query(
                String topic,
                Map<Integer, Long> positions,
                boolean newestFirst,
                Filter filter,
                int maxMessages,
                int maxFieldBytes) {
            this(topic, positions, newestFirst, filter, maxMessages, maxFieldBytes, Map.of());
        }

        /** Where the search ends in a partition that has this end. */
        long endOf(int partition, long end) {
            return Math.min(end, until.getOrDefault(partition, end));
        }
    }

    /**
     * What was found.
     *
     * @param messages the newest one is the first if the query says so, otherwise the last
     * @param next positions for the next part. It is empty if everything was searched
     * @param extents the offsets of the partitions when the search began. Those whose leaders have not answered are
     *     missing
     * @param tally the counts of the records that were compared with the filter
     * @param left the number of offsets that the next parts have
     * @param problems why messages of a partition can be missing, one sentence each
     */
    public record Result(
            List<Message> messages,
            Map<Integer, Long> next,
            Map<Integer, Extent> extents,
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
        Map<Integer, Extent> extents = extents(query.topic(), query.positions().keySet());
        List<PartitionScan> scans = scans(query, budget, selection, extents, problems);
        List<PartitionScan> open = open(scans);
        while (!open.isEmpty() && !budget.isSpent() && !isComplete(selection, open)) {
            searchNext(query.topic(), open, budget, problems);
            open = open(scans);
        }
        // A partition whose leader has not answered keeps its position.
        Map<Integer, Long> next = new TreeMap<>(query.positions());
        next.keySet().removeAll(extents.keySet());
        scans.stream().filter(scan -> !scan.isExhausted()).forEach(scan -> next.put(scan.partition, scan.position()));
        List<String> sentences = new ArrayList<>();
        problems.forEach((partition, problem) -> sentences.add("Partition " + partition + ": " + problem));
        // A search with a filter is expected to end like this, and has its own summary.
        if (query.filter().isEmpty() && !open.isEmpty() && !isComplete(selection, open)) {
            sentences.add(CUT);
        }
        Tally tally = new Tally();
        scans.forEach(scan -> tally.add(scan.tally));
        long left = scans.stream().mapToLong(scan -> Math.max(0, scan.left())).sum();
        return new Result(selection.takeAll(), next, extents, tally, left, sentences);
    }

    /** Reads one message, as completely as possible. Returns null if it is not there, or its leader does not answer. */
    public Message read(String topic, int partition, long offset) {
        Query query = new Query(
                topic, Map.of(partition, offset), false, Filter.everything(), 1, Message.MAX_WHOLE_FIELD_BYTES);
        return search(query).messages().stream()
                .filter(message -> message.offset() == offset)
                .findFirst()
                .orElse(null);
    }

    /** Asks the leaders for the offsets of partitions. Those whose leaders do not answer are missing. */
    Map<Integer, Extent> extents(String topic, Collection<Integer> numbers) {
        List<TopicPartition> partitions = numbers.stream()
                .map(number -> new TopicPartition(topic, number))
                .toList();
        CompletableFuture<Map<TopicPartition, Long>> starts = offsets.send(partitions, PartitionOffsets.EARLIEST);
        Map<TopicPartition, Long> ends = offsets.find(partitions, PartitionOffsets.LATEST);
        Map<Integer, Extent> extents = new TreeMap<>();
        // This comes after the ends. Otherwise the messages that arrive in between would seem to follow an open
        // transaction.
        offsets.findStable(ends.keySet()).forEach((tp, stable) -> {
            Long start = starts.join().get(tp);
            Long end = ends.get(tp);
            if (start != null && end != null) {
                extents.put(tp.partition(), new Extent(start, Math.max(start, Math.min(stable, end)), end));
            }
        });
        return extents;
    }

    /**
     * Counts the matches in or after open transactions that a query leaves out. A hanging transaction can have gigabytes behind it,
     * so this has a budget of its own, and counts only offsets beyond that.
     */
    Tally countUnstable(Query query, Map<Integer, Extent> extents, Budget budget) {
        Tally tally = new Tally();
        if (query.filter().includesUncommitted()) {
            return tally;
        }
        BatchSearch search = new BatchSearch(query.filter(), 0, budget);
        extents.forEach((partition, extent) -> {
            long position = extent.clamp(query.positions().get(partition));
            long from = query.newestFirst() ? extent.stable() : Math.max(extent.stable(), position);
            long to = query.newestFirst() ? position : query.endOf(partition, extent.end());
            while (from < to && !budget.isSpent()) {
                long next = countPart(query.topic(), partition, from, to, search, budget, tally);
                if (next == from) {
                    break;
                }
                from = next;
            }
            tally.addUnstable(0, Math.max(0, to - from));
        });
        return tally;
    }

    /** Returns the first offset that was not counted. */
    private long countPart(
            String topic, int partition, long from, long to, BatchSearch search, Budget budget, Tally tally) {
        Fetched part = fetch(topic, partition, from, MAX_FETCH_BYTES, false);
        if (part == null) {
            return from;
        }
        budget.onFetched(part.records().sizeInBytes());
        Predicate<Message> count = message -> {
            tally.addUnstable(1, 0);
            return true;
        };
        long next = from;
        for (RecordBatch batch : part.records().batches()) {
            if (!search.search(partition, batch, CommitState.OPEN, next, to, new Tally(), count)) {
                return Math.max(next, search.nextOffset());
            }
            next = Math.max(next, batch.nextOffset());
        }
        return next;
    }

    /** @param isStable whether the part was fetched with {@code read_committed} */
    CommitStates states(String topic, int partition, Extent extent, Fetched part, boolean isStable, Budget budget) {
        if (isStable) {
            return CommitStates.ofStable(part);
        }
        return CommitStates.ofUnstable(part.records(), extent.end(), () -> openTransactions(topic, partition), next -> {
            Fetched ahead = budget.isSpent() ? null : fetch(topic, partition, next, MARKER_FETCH_BYTES, false);
            budget.onFetched(ahead == null ? 0 : ahead.records().sizeInBytes());
            return ahead;
        });
    }

    /** The first offset of each open transaction, by producer. It is empty if the leader does not answer. */
    private Map<Long, Long> openTransactions(String topic, int partition) {
        DescribeProducersRequestData request = new DescribeProducersRequestData()
                .setTopics(List.of(new TopicRequest().setName(topic).setPartitionIndexes(List.of(partition))));
        Map<Long, Long> open = BrokerClient.await(
                brokers.send(leader(topic, partition), request, 0, (DescribeProducersResponseData response) -> {
                    Map<Long, Long> firstOffsets = new HashMap<>();
                    response.topics().stream()
                            .flatMap(each -> each.partitions().stream())
                            .flatMap(each -> each.activeProducers().stream())
                            .filter(producer -> producer.currentTxnStartOffset() >= 0)
                            .forEach(producer ->
                                    firstOffsets.put(producer.producerId(), producer.currentTxnStartOffset()));
                    return firstOffsets;
                }));
        return Objects.requireNonNullElse(open, Map.of());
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
            Map<Integer, Extent> extents,
            Map<Integer, String> problems) {
        BatchSearch search = new BatchSearch(query.filter(), query.maxFieldBytes(), budget);
        int partBytes = Math.max(
                PartitionScan.MIN_PART_BYTES,
                MAX_FETCH_BYTES / Math.max(1, query.positions().size()));
        List<PartitionScan> scans = new ArrayList<>();
        query.positions().forEach((partition, position) -> {
            Extent extent = extents.get(partition);
            if (extent == null) {
                problems.put(partition, SILENT_LEADER);
                return;
            }
            long from = extent.clamp(position);
            long end = query.endOf(partition, extent.endFor(query.filter()));
            scans.add(
                    query.newestFirst()
                            ? new BackwardScan(partition, extent, Math.min(from, end), partBytes, search, selection)
                            : new ForwardScan(partition, extent, from, end, partBytes, search, selection));
        });
        return scans;
    }

    /** The partitions that can share a fetch request. */
    private record Source(int leader, boolean isStable) {}

    /** Fetches and searches the next part of each partition. */
    private void searchNext(String topic, List<PartitionScan> open, Budget budget, Map<Integer, String> problems) {
        Map<Source, List<PartitionScan>> bySource = new HashMap<>();
        // An answer has room for the first partitions only, so those that have waited longest are first.
        open.stream().sorted(Comparator.comparingInt(PartitionScan::parts)).forEach(scan -> bySource.computeIfAbsent(
                        new Source(leader(topic, scan.partition), scan.isStable()), source -> new ArrayList<>())
                .add(scan));
        Map<Source, CompletableFuture<Map<Integer, Fetched>>> answers = new HashMap<>();
        bySource.forEach((source, scans) -> answers.put(
                source,
                fetch(
                        source.leader(),
                        topic,
                        scans.stream()
                                .map(scan -> part(scan.partition, scan.fetchOffset(), scan.partBytes()))
                                .toList(),
                        source.isStable())));
        answers.forEach((source, answer) -> {
            Map<Integer, Fetched> parts = BrokerClient.await(answer);
            List<PartitionScan> scans = bySource.get(source);
            // Next to other records, those of a partition may be missing because they are not read from the disk yet.
            boolean isEmpty = parts != null
                    && parts.values().stream()
                            .allMatch(part -> part.records().sizeInBytes() == 0 && part.error() == Errors.NONE);
            for (PartitionScan scan : scans) {
                Fetched part = parts == null ? null : parts.get(scan.partition);
                String problem = problem(part, scan.fetchOffset(), source.isStable());
                if (problem != null) {
                    problems.put(scan.partition, problem);
                    scan.stop();
                } else if (part.records().firstBatch() != null
                        || (isEmpty
                                && scan == scans.get(0)
                                && !mayBeRemote(topic, scan.partition, scan.fetchOffset()))) {
                    budget.onFetched(part.records().sizeInBytes());
                    // The messages of another partition can have made this one unnecessary.
                    if (!scan.isStopped()) {
                        scan.searchPart(
                                part.records(),
                                states(topic, scan.partition, scan.extent, part, source.isStable(), budget));
                    }
                }
            }
        });
    }

    /** Says why a fetch from this offset has failed. Returns null if it has not. */
    static String problem(Fetched part, long offset, boolean isStable) {
        if (part == null) {
            return SILENT_LEADER;
        } else if (part.error() != Errors.NONE) {
            return part.error().message();
        }
        // A new leader can have a lower last stable offset for a moment. Its empty response is not the end of the
        // partition.
        boolean isBehind = isStable && part.lastStableOffset() >= 0 && part.lastStableOffset() <= offset;
        return isBehind && part.records().firstBatch() == null ? "Its leader has changed. Try again." : null;
    }

    /** Whether an empty part may only mean that the remote store is slow. */
    boolean mayBeRemote(String topic, int partition, long offset) {
        return offsets.mayBeRemote(new TopicPartition(topic, partition), offset);
    }

    /** Fetches a part of one partition. Returns null if its leader does not answer. */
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
