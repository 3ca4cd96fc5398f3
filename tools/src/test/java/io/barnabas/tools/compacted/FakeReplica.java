package io.barnabas.tools.compacted;

import io.barnabas.common.message.FetchResponseData.AbortedTransaction;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** A replica of a shared history with one record in each batch. Like a broker, it knows transactions only from the records that it has. */
final class FakeReplica implements Replica {
    /** A record, or a marker if {@code marker} is not null. */
    record Entry(long producer, String key, String value, ControlRecordType marker) {
        static Entry plain(String key, String value) {
            return of(-1, key, value);
        }

        static Entry of(long producer, String key, String value) {
            return new Entry(producer, key, value, null);
        }

        static Entry end(long producer, ControlRecordType marker) {
            return new Entry(producer, null, null, marker);
        }
    }

    final TreeMap<Long, Entry> log = new TreeMap<>();
    long start;
    long highWatermark;
    boolean keepsTombstones;
    LongConsumer beforeFetch = offset -> {};

    private final int broker;
    private final List<Entry> history;

    FakeReplica(int broker, List<Entry> history) {
        this.broker = broker;
        this.history = history;
    }

    void catchUp() {
        for (; highWatermark < history.size(); highWatermark++) {
            log.put(highWatermark, history.get((int) highWatermark));
        }
    }

    /** The offset of the marker that ends the transaction of a record, or -1. */
    private long markerOf(long offset) {
        long producer = log.get(offset).producer();
        return producer < 0
                ? -1
                : log.tailMap(offset).entrySet().stream()
                        .filter(each -> each.getValue().producer() == producer
                                && each.getValue().marker() != null)
                        .mapToLong(Map.Entry::getKey)
                        .findFirst()
                        .orElse(-1);
    }

    private boolean isAborted(long offset) {
        long marker = markerOf(offset);
        return marker > offset && log.get(marker).marker() == ControlRecordType.ABORT;
    }

    long stableOffset() {
        return Math.max(
                start,
                log.keySet().stream()
                        .filter(offset -> log.get(offset).producer() >= 0 && markerOf(offset) < 0)
                        .findFirst()
                        .orElse(highWatermark));
    }

    /** The offset of the last committed record of each key before an offset. */
    private Map<String, Long> newest(long end) {
        Map<String, Long> newest = new HashMap<>();
        log.headMap(end).forEach((offset, entry) -> {
            if (entry.key() != null && !isAborted(offset)) {
                newest.put(entry.key(), offset);
            }
        });
        return newest;
    }

    /** The offsets of the values that a reader ends with. */
    Map<String, Long> table(long from) {
        Map<String, Long> table = newest(stableOffset());
        table.values().removeIf(offset -> offset < from || log.get(offset).value() == null);
        return table;
    }

    /** Cleans the log before an offset with the keys of all stable records. There is no delete horizon. */
    void compact(long before) {
        Set<Long> kept = new HashSet<>((keepsTombstones ? newest(stableOffset()) : table(0)).values());
        kept.addAll(kept.stream().map(this::markerOf).toList());
        log.headMap(Math.min(before, stableOffset())).keySet().retainAll(kept);
    }

    /** Returns up to {@code maxBytes} batches. */
    @Override
    public PartitionData fetch(long offset, int maxBytes) {
        beforeFetch.accept(offset);
        long stable = stableOffset();
        List<Long> offsets = log.tailMap(Math.max(offset, start)).keySet().stream()
                .filter(each -> each < stable)
                .limit(maxBytes)
                .toList();
        ByteBuffer bytes = ByteBuffer.allocate(300 * offsets.size());
        Map<Long, AbortedTransaction> aborted = new HashMap<>();
        for (long each : offsets) {
            bytes.put(batch(each, log.get(each)).buffer());
            if (isAborted(each)) {
                aborted.putIfAbsent(
                        markerOf(each),
                        new AbortedTransaction()
                                .setProducerId(log.get(each).producer())
                                .setFirstOffset(each));
            }
        }
        return new PartitionData()
                .setLogStartOffset(start)
                .setLastStableOffset(stable)
                .setHighWatermark(highWatermark)
                .setAbortedTransactions(List.copyOf(aborted.values()))
                .setRecords(new MemoryRecords(bytes.flip()));
    }

    private static MemoryRecords batch(long offset, Entry entry) {
        if (entry.marker() != null) {
            return MemoryRecords.withEndTransactionMarker(
                    offset, 0, entry.producer(), (short) 0, new EndTransactionMarker(entry.marker(), 0));
        }
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE).baseOffset(offset);
        if (entry.producer() >= 0) {
            batch.producerState(entry.producer(), (short) 0, 0).transactional(true);
        }
        return batch.append(0, bytes(entry.key()), bytes(entry.value())).build();
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public int broker() {
        return broker;
    }

    @Override
    public void backOff() {}
}
