package io.barnabas.console.groups;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.fetch.CommittedFilter;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.FetchPartition;
import io.barnabas.common.message.FetchRequestData.FetchTopic;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordCursor;
import io.barnabas.common.record.TimestampType;
import io.barnabas.common.record.compression.BufferSupplier;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Measures the lag of groups as a time: the age of the first message that a group has not read. An object has the
 * budget of one page, and is used once.
 */
final class TimeLags {
    static final int MAX_FETCHES = 500;
    static final int MAX_BYTES = 8 << 20;
    private static final long MAX_NS = TimeUnit.SECONDS.toNanos(1);
    /** The size of a fetch, with room for some transaction markers. A broker sends the first batch even if it is larger. */
    private static final int FETCH_BYTES = 4 << 10;
    /** The last version that addresses topics by name. */
    private static final int MAX_VERSION = 12;

    private static final int CONSUMER = -1;
    private static final byte READ_UNCOMMITTED = 0;
    private static final byte READ_COMMITTED = 1;

    private final BrokerClient brokers;
    private final MetadataImage metadata;
    private final PartitionOffsets offsets;
    private final Time time;
    private final long startNs;
    private int fetches;
    private long bytes;

    /**
     * The result of a fetch.
     *
     * @param first a copy of its first batch with messages; null if it has none
     * @param next the offset after the batches that were skipped
     */
    private record Part(RecordBatch first, long next, int bytes) {}

    TimeLags(BrokerClient brokers, MetadataImage metadata, Time time) {
        this.brokers = brokers;
        this.metadata = metadata;
        this.offsets = new PartitionOffsets(brokers, () -> metadata);
        this.time = time;
        this.startNs = time.nanoseconds();
    }

    /** See {@link ClusterGroups#timeLagsMs}. */
    Map<GroupOffset, Long> measure(Collection<List<GroupOffset>> groups) {
        Map<GroupOffset, Long> lagsMs = new HashMap<>();
        groups.stream()
                .flatMap(List::stream)
                .filter(offset -> offset.lag() == 0)
                .forEach(offset -> lagsMs.put(offset, 0L));
        List<GroupOffset> behind = roundRobin(groups);
        Map<TopicPartition, Long> starts = offsets.find(
                behind.stream().map(GroupOffset::partition).distinct().toList(), PartitionOffsets.EARLIEST);
        for (GroupOffset offset : behind) {
            Long start = starts.get(offset.partition());
            if (start != null) {
                long from = Math.max(start, offset.committed());
                // No entry is made for null.
                lagsMs.computeIfAbsent(offset, unknown -> ageMs(offset.partition(), from, from + offset.lag()));
            }
        }
        return lagsMs;
    }

    /** Orders the lags round-robin: the largest of each group, then the second largest, and so on. One group must not use up the budget. */
    private static List<GroupOffset> roundRobin(Collection<List<GroupOffset>> groups) {
        List<List<GroupOffset>> sorted = groups.stream()
                .map(group -> group.stream()
                        .filter(offset -> offset.lag() > 0)
                        .sorted(Comparator.comparingLong(GroupOffset::lag).reversed())
                        .toList())
                .toList();
        List<GroupOffset> order = new ArrayList<>();
        for (int turn = 0; turn < MAX_FETCHES && order.size() < MAX_FETCHES; turn++) {
            for (List<GroupOffset> group : sorted) {
                if (turn < group.size()) {
                    order.add(group.get(turn));
                }
            }
        }
        return order;
    }

    /** 0 if there is no message between the offsets, and null if the age is unknown. */
    private Long ageMs(TopicPartition tp, long from, long end) {
        long position = from;
        // Only this level names the aborted transactions.
        byte isolation = READ_COMMITTED;
        while (position < end) {
            Part part = fetch(tp, position, isolation);
            if (part == null) {
                return null;
            } else if (part.first() != null) {
                OptionalLong timestamp = timestamp(part.first(), position);
                if (timestamp.isPresent()) {
                    return timestamp.getAsLong() == RecordBatch.NO_TIMESTAMP
                            ? null
                            : Math.max(0, time.milliseconds() - timestamp.getAsLong());
                }
                position = part.first().nextOffset();
            } else if (part.next() > position) {
                position = part.next();
            } else if (isolation == READ_COMMITTED) {
                // An open transaction hides the rest. Its messages wait, too.
                isolation = READ_UNCOMMITTED;
            } else if (offsets.mayBeRemote(tp, position)) {
                return null;
            } else {
                break;
            }
        }
        return 0L;
    }

    /**
     * The timestamp of a batch's first message at or after an offset, or {@link RecordBatch#NO_TIMESTAMP} if it is not
     * known. Empty if compaction has removed those messages. It decompresses only if the header does not tell.
     */
    private OptionalLong timestamp(RecordBatch batch, long offset) {
        if (batch.magic() < RecordBatch.MAGIC_VALUE_V2 || batch.timestampType() == TimestampType.LOG_APPEND_TIME) {
            return OptionalLong.of(batch.maxTimestamp());
        } else if (offset <= batch.baseOffset() && !batch.hasDeleteHorizonMs()) {
            return OptionalLong.of(batch.baseTimestamp());
        }
        try (RecordCursor cursor = batch.cursor(BufferSupplier.NO_CACHING)) {
            while (cursor.next()) {
                if (batch.baseOffset() + cursor.offsetDelta() >= offset) {
                    return OptionalLong.of(batch.baseTimestamp() + cursor.timestampDelta());
                } else if (isLate()) {
                    return OptionalLong.of(RecordBatch.NO_TIMESTAMP);
                }
            }
            return OptionalLong.empty();
        } catch (InvalidRecordException e) {
            // One damaged batch must not take the page of all groups down.
            return OptionalLong.of(RecordBatch.NO_TIMESTAMP);
        }
    }

    private boolean isLate() {
        return time.nanoseconds() - startNs >= MAX_NS;
    }

    /** Null if the budget is spent, or the leader does not answer. */
    private Part fetch(TopicPartition tp, long position, byte isolation) {
        if (++fetches > MAX_FETCHES || bytes >= MAX_BYTES || isLate()) {
            return null;
        }
        FetchRequestData request = new FetchRequestData()
                .setReplicaId(CONSUMER)
                .setIsolationLevel(isolation)
                .setTopics(List.of(new FetchTopic()
                        .setTopic(tp.topic())
                        .setPartitions(List.of(new FetchPartition()
                                .setPartition(tp.partition())
                                .setFetchOffset(position)
                                .setPartitionMaxBytes(FETCH_BYTES)))));
        int leader = metadata.partition(tp.topic(), tp.partition()).leader();
        Part part = BrokerClient.await(
                brokers.send(leader, request, MAX_VERSION, (FetchResponseData response) -> response.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .filter(data -> data.errorCode() == Errors.NONE.code())
                        .map(data -> read(data, position))
                        .findFirst()
                        .orElse(null)));
        bytes += part == null ? 0 : part.bytes();
        return part;
    }

    /** Skips what no consumer gets: markers, aborted transactions, and batches that compaction has emptied. */
    private static Part read(PartitionData data, long position) {
        MemoryRecords records = data.records() instanceof MemoryRecords received ? received : MemoryRecords.EMPTY;
        CommittedFilter committed = new CommittedFilter(data.abortedTransactions());
        long next = position;
        for (RecordBatch batch : records.batches()) {
            if (committed.accepts(batch) && batch.count() != 0) {
                // The response's buffer is released after this call, and the network thread must not decompress.
                ByteBuffer copy = ByteBuffer.allocate(batch.sizeInBytes())
                        .put(batch.buffer())
                        .flip();
                return new Part(new RecordBatch(copy, 0), next, records.sizeInBytes());
            }
            next = batch.nextOffset();
        }
        return new Part(null, next, records.sizeInBytes());
    }
}
