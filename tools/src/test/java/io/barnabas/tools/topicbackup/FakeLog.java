package io.barnabas.tools.topicbackup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.message.FetchResponseData.AbortedTransaction;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** A partition in memory that sends one batch for each fetch. The value of each record is its offset and its leader epoch, as "7@0". */
final class FakeLog implements Leader {
    static final long PRODUCER = 5;

    final List<RecordBatch> batches = new ArrayList<>();

    /** For the next appends, whether each is written although its response is lost. */
    final Queue<Boolean> lostResponses = new ArrayDeque<>();

    private final Map<Long, Long> abortedFirstByLast = new HashMap<>();
    private final NavigableMap<Integer, Long> epochStarts = new TreeMap<>(Map.of(0, 0L));
    long start;
    long end;
    long lastStableOffset;
    LongConsumer beforeFetch = offset -> {};
    Runnable afterSettledEnd = () -> {};

    /** Appends one batch with a record for each timestamp. */
    FakeLog write(long... timestamps) {
        return add(builder(timestamps).build());
    }

    /** Appends one batch of a transaction. */
    FakeLog open(long... timestamps) {
        return add(builder(timestamps)
                .producerState(PRODUCER, (short) 0, 0)
                .transactional(true)
                .build());
    }

    /** Appends one batch of a transaction, and its marker. */
    FakeLog transaction(ControlRecordType outcome, long... timestamps) {
        long first = end;
        open(timestamps);
        if (outcome == ControlRecordType.ABORT) {
            abortedFirstByLast.put(end, first);
        }
        return add(MemoryRecords.withEndTransactionMarker(
                0, 1, PRODUCER, (short) 0, new EndTransactionMarker(outcome, 0)));
    }

    private RecordBatchBuilder builder(long... timestamps) {
        RecordBatchBuilder builder = new RecordBatchBuilder(Compression.NONE);
        for (long timestamp : timestamps) {
            builder.append(timestamp, null, (end + builder.count() + "@" + epochStarts.lastKey()).getBytes(UTF_8));
        }
        return builder;
    }

    private FakeLog add(MemoryRecords records) {
        ByteBuffer copy = ByteBuffer.allocate(records.sizeInBytes()).put(records.buffer());
        RecordBatch batch = new RecordBatch(copy, 0);
        batch.setBaseOffset(end);
        batch.setPartitionLeaderEpoch(epochStarts.lastKey());
        batches.add(batch);
        end = batch.nextOffset();
        return this;
    }

    /** Cuts the log, as a power failure does. */
    FakeLog truncate(long offset) {
        batches.removeIf(batch -> batch.baseOffset() >= offset);
        end = offset;
        return this;
    }

    FakeLog elect() {
        epochStarts.put(epochStarts.lastKey() + 1, end);
        return this;
    }

    FakeLog compactAway(long baseOffset) {
        batches.removeIf(batch -> batch.baseOffset() == baseOffset);
        return this;
    }

    static List<String> values(Iterable<RecordBatch> batches) {
        List<String> values = new ArrayList<>();
        batches.forEach(batch ->
                batch.forEach(record -> values.add(UTF_8.decode(record.value()).toString())));
        return values;
    }

    @Override
    public PartitionData fetch(long offset, int lastEpoch, boolean isProbe) {
        beforeFetch.accept(offset);
        PartitionData response = new PartitionData().setHighWatermark(end).setLastStableOffset(lastStableOffset);
        Map.Entry<Integer, Long> nextEpoch = epochStarts.higherEntry(lastEpoch);
        if (offset >= start && lastEpoch >= 0 && (nextEpoch == null ? end : nextEpoch.getValue()) < offset) {
            response.divergingEpoch().setEpoch(lastEpoch);
            return response;
        }
        if (offset < start || offset > end) {
            return response.setErrorCode(Errors.OFFSET_OUT_OF_RANGE.code());
        }
        List<AbortedTransaction> aborted = new ArrayList<>();
        abortedFirstByLast.forEach((last, first) -> {
            if (last >= offset) {
                aborted.add(new AbortedTransaction().setProducerId(PRODUCER).setFirstOffset(first));
            }
        });
        return response.setAbortedTransactions(aborted)
                .setRecords(batches.stream()
                        .filter(batch -> batch.lastOffset() >= offset)
                        .findFirst()
                        .map(batch -> new MemoryRecords(batch.buffer()))
                        .orElse(MemoryRecords.EMPTY));
    }

    @Override
    public long startOffset() {
        return start;
    }

    @Override
    public long lastStableOffset() {
        return end;
    }

    @Override
    public long settledEnd() {
        long settled = end;
        afterSettledEnd.run();
        return settled;
    }

    @Override
    public OptionalLong append(MemoryRecords batch) {
        long offset = end;
        Boolean isWritten = lostResponses.poll();
        if (isWritten == null || isWritten) {
            add(batch);
        }
        return isWritten == null ? OptionalLong.of(offset) : OptionalLong.empty();
    }
}
