package io.barnabas.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeProducersRequestData;
import io.barnabas.common.message.DescribeProducersResponseData;
import io.barnabas.common.message.DescribeProducersResponseData.PartitionResponse;
import io.barnabas.common.message.DescribeProducersResponseData.ProducerState;
import io.barnabas.common.message.DescribeProducersResponseData.TopicResponse;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.FetchPartition;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.AbortedTransaction;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.server.link.PartitionOffsets;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Partitions with records, which all brokers of a cluster have. */
public final class FakeLogs {
    private final Map<TopicPartition, List<MemoryRecords>> logs = new HashMap<>();
    long fetchedBytes;
    private int coldPartition = -1;
    private long localStart;
    private int slowFetches;
    private boolean failsSearchesByTime;

    public FakeLogs(FakeCluster cluster) {
        cluster.sendResponse(FetchRequestData.class, this::fetch);
        cluster.sendResponse(ListOffsetsRequestData.class, this::offsets);
        cluster.sendResponse(DescribeProducersRequestData.class, this::producers);
    }

    /** Adds a batch to the end of a partition. It has its offsets already. */
    public void append(String topic, int partition, MemoryRecords batch) {
        logs.computeIfAbsent(new TopicPartition(topic, partition), tp -> new ArrayList<>())
                .add(batch);
    }

    /** Appends one message without a key, whose timestamp is its offset. A producer of -1 uses no transaction. */
    public void append(String topic, int partition, long producer, String value) {
        long offset = offset(log(topic, partition), PartitionOffsets.LATEST);
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE).baseOffset(offset);
        if (producer >= 0) {
            batch.producerState(producer, (short) 0, 0).transactional(true);
        }
        append(
                topic,
                partition,
                batch.append(offset, null, value.getBytes(UTF_8), new Header[0]).build());
    }

    public void endTransaction(String topic, int partition, long producer, ControlRecordType type) {
        long offset = offset(log(topic, partition), PartitionOffsets.LATEST);
        EndTransactionMarker marker = new EndTransactionMarker(type, 0);
        append(topic, partition, MemoryRecords.withEndTransactionMarker(offset, offset, producer, (short) 0, marker));
    }

    /** Deletes the batches that end below an offset. */
    void deleteBefore(String topic, int partition, long offset) {
        log(topic, partition).removeIf(batch -> batch.firstBatch().lastOffset() < offset);
    }

    /** The next fetch of this partition gets no records for it, as if they were being read from the disk. */
    public void makeCold(int partition) {
        coldPartition = partition;
    }

    /** The records of all partitions below the offset are only in a remote store. The next fetches of them get nothing. */
    public void moveToTier(long offset, int emptyFetches) {
        localStart = offset;
        slowFetches = emptyFetches;
    }

    /** The leaders tell only the starts and the ends of partitions. */
    void failSearchesByTime() {
        failsSearchesByTime = true;
    }

    private List<MemoryRecords> log(String topic, int partition) {
        return logs.getOrDefault(new TopicPartition(topic, partition), List.of());
    }

    /** Respects the limits like a broker: a batch that is too large comes only if it is the first one of the response. */
    private FetchResponseData fetch(FetchRequestData request) {
        List<FetchableTopicResponse> responses = new ArrayList<>();
        int left = request.maxBytes();
        boolean isEmpty = true;
        for (FetchRequestData.FetchTopic topic : request.topics()) {
            List<PartitionData> parts = new ArrayList<>();
            for (FetchPartition asked : topic.partitions()) {
                int max = Math.min(left, asked.partitionMaxBytes());
                List<MemoryRecords> log = log(topic.topic(), asked.partition());
                MemoryRecords part =
                        read(request.isolationLevel() == 0 ? log : stable(log), asked.fetchOffset(), max, isEmpty);
                if (asked.partition() == coldPartition) {
                    coldPartition = -1;
                    part = MemoryRecords.EMPTY;
                }
                if (asked.fetchOffset() < localStart && slowFetches-- > 0) {
                    part = MemoryRecords.EMPTY;
                }
                left = Math.max(0, left - part.sizeInBytes());
                fetchedBytes += part.sizeInBytes();
                isEmpty &= part.sizeInBytes() == 0;
                parts.add(withTransactions(request, log(topic.topic(), asked.partition()), asked.fetchOffset())
                        .setPartitionIndex(asked.partition())
                        .setRecords(part));
            }
            responses.add(new FetchableTopicResponse().setTopic(topic.topic()).setPartitions(parts));
        }
        return new FetchResponseData().setResponses(responses);
    }

    /** The first offset of each open transaction, by producer. */
    private static Map<Long, Long> open(List<MemoryRecords> log) {
        Map<Long, Long> open = new HashMap<>();
        for (MemoryRecords records : log) {
            RecordBatch batch = records.firstBatch();
            if (batch.isControlBatch()) {
                open.remove(batch.producerId());
            } else if (batch.isTransactional()) {
                open.putIfAbsent(batch.producerId(), batch.baseOffset());
            }
        }
        return open;
    }

    private long lastStableOffset(List<MemoryRecords> log) {
        return open(log).values().stream().reduce(offset(log, PartitionOffsets.LATEST), Math::min);
    }

    private List<MemoryRecords> stable(List<MemoryRecords> log) {
        long end = lastStableOffset(log);
        return log.stream()
                .filter(batch -> batch.firstBatch().lastOffset() < end)
                .toList();
    }

    private DescribeProducersResponseData producers(DescribeProducersRequestData request) {
        var topic = request.topics().get(0);
        List<ProducerState> producers = new ArrayList<>();
        open(log(topic.name(), topic.partitionIndexes().get(0)))
                .forEach((id, first) ->
                        producers.add(new ProducerState().setProducerId(id).setCurrentTxnStartOffset(first)));
        return new DescribeProducersResponseData()
                .setTopics(List.of(new TopicResponse()
                        .setPartitions(List.of(new PartitionResponse().setActiveProducers(producers)))));
    }

    private PartitionData withTransactions(FetchRequestData request, List<MemoryRecords> log, long from) {
        if (request.isolationLevel() == 0) {
            return new PartitionData();
        }
        Map<Long, Long> open = new HashMap<>();
        List<AbortedTransaction> aborted = new ArrayList<>();
        log.stream()
                .map(MemoryRecords::firstBatch)
                .filter(RecordBatch::isTransactional)
                .forEach(batch -> {
                    open.putIfAbsent(batch.producerId(), batch.baseOffset());
                    if (batch.isControlBatch()) {
                        long first = open.remove(batch.producerId());
                        if (batch.lastOffset() >= from
                                && ControlRecordType.parse(
                                                batch.iterator().next().key())
                                        == ControlRecordType.ABORT) {
                            aborted.add(new AbortedTransaction()
                                    .setProducerId(batch.producerId())
                                    .setFirstOffset(first));
                        }
                    }
                });
        return new PartitionData().setAbortedTransactions(aborted).setLastStableOffset(lastStableOffset(log));
    }

    private static MemoryRecords read(List<MemoryRecords> log, long offset, int maxBytes, boolean atLeastOne) {
        List<RecordBatch> batches = new ArrayList<>();
        int size = 0;
        for (MemoryRecords records : log) {
            RecordBatch batch = records.firstBatch();
            if (batch.lastOffset() >= offset) {
                if (size + batch.sizeInBytes() > maxBytes && !(batches.isEmpty() && atLeastOne)) {
                    break;
                }
                batches.add(batch);
                size += batch.sizeInBytes();
            }
        }
        ByteBuffer part = ByteBuffer.allocate(size);
        batches.forEach(batch -> part.put(batch.buffer()));
        return new MemoryRecords(part.flip());
    }

    private ListOffsetsResponseData offsets(ListOffsetsRequestData request) {
        return new ListOffsetsResponseData()
                .setTopics(request.topics().stream()
                        .map(topic -> new ListOffsetsTopicResponse()
                                .setName(topic.name())
                                .setPartitions(topic.partitions().stream()
                                        .filter(asked -> asked.timestamp() < 0 || !failsSearchesByTime)
                                        .map(asked -> new ListOffsetsPartitionResponse()
                                                .setPartitionIndex(asked.partitionIndex())
                                                .setOffset(offset(
                                                        log(topic.name(), asked.partitionIndex()),
                                                        asked.timestamp(),
                                                        request)))
                                        .toList()))
                        .toList());
    }

    private long offset(List<MemoryRecords> log, long time, ListOffsetsRequestData request) {
        return time == PartitionOffsets.LATEST && request.isolationLevel() == 1
                ? lastStableOffset(log)
                : offset(log, time);
    }

    private long offset(List<MemoryRecords> log, long time) {
        if (time == PartitionOffsets.LATEST) {
            return log.isEmpty() ? 0 : log.get(log.size() - 1).firstBatch().nextOffset();
        } else if (time == PartitionOffsets.EARLIEST_LOCAL) {
            return Math.max(localStart, offset(log, PartitionOffsets.EARLIEST));
        } else if (time == PartitionOffsets.EARLIEST) {
            return log.isEmpty() ? 0 : log.get(0).firstBatch().baseOffset();
        }
        for (MemoryRecords batch : log) {
            for (Record record : batch.records()) {
                if (record.timestamp() >= time) {
                    return record.offset();
                }
            }
        }
        return PartitionOffsets.NONE;
    }
}
