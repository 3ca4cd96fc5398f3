package io.barnabas.clients.consumer;

import io.barnabas.clients.serialization.SerializationException;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import io.barnabas.common.message.ShareFetchResponseData.AcquiredRecords;
import io.barnabas.common.record.BatchReader;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.compression.BufferSupplier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The offsets of one partition that a share fetch has acquired, and their acknowledgements until these are sent. */
final class AcquiredOffsets {
    /** Acknowledges an offset without a record: compaction has removed it, or it is a transaction marker. */
    private static final byte GAP = 0;

    private final TopicPartition partition;
    private final NavigableMap<Long, AcquiredRecords> ranges = new TreeMap<>();
    private final TreeSet<Long> unacknowledged = new TreeSet<>();
    private final NavigableMap<Long, AcknowledgementBatch> unsent = new TreeMap<>();
    private RuntimeException failure;

    AcquiredOffsets(TopicPartition partition, List<AcquiredRecords> acquired) {
        this.partition = partition;
        acquired.forEach(range -> ranges.put(range.firstOffset(), range));
    }

    /**
     * Returns the acquired records. The batches also contain records that are finished or belong to other members. Records that
     * cannot be read are released: see {@link #failure}.
     */
    <K, V> List<ConsumerRecord<K, V>> read(MemoryRecords data, RecordReader<K, V> reader, BufferSupplier buffers) {
        List<ConsumerRecord<K, V>> records = new ArrayList<>();
        for (RecordBatch batch : data.batches()) {
            try {
                CompletedFetch.ensureValid(partition, batch);
                if (!batch.isControlBatch()) {
                    read(CompletedFetch.inNewestFormat(batch, buffers), reader, buffers, records);
                }
            } catch (RuntimeException e) {
                failure = e;
            }
        }
        // After a failure, an offset that seems empty may have a record. A gap would finish that record unread.
        byte withoutRecord = failure == null ? GAP : AcknowledgeType.RELEASE.id;
        for (AcquiredRecords range : ranges.values()) {
            long next = range.firstOffset();
            for (long offset : unacknowledged.subSet(next, range.lastOffset() + 1)) {
                add(next, offset - 1, withoutRecord);
                next = offset + 1;
            }
            add(next, range.lastOffset(), withoutRecord);
        }
        return records;
    }

    private <K, V> void read(
            RecordBatch batch, RecordReader<K, V> reader, BufferSupplier buffers, List<ConsumerRecord<K, V>> into) {
        try (BatchReader record = new BatchReader(batch, buffers)) {
            while (record.next()) {
                Map.Entry<Long, AcquiredRecords> range = ranges.floorEntry(record.offset());
                if (range == null || record.offset() > range.getValue().lastOffset()) {
                    continue;
                }
                try {
                    int deliveries = range.getValue().deliveryCount();
                    into.add(reader.read(
                            partition, record, batch.timestampType(), batch.partitionLeaderEpoch(), deliveries));
                    unacknowledged.add(record.offset());
                } catch (RecordDeserializationException e) {
                    failure = new SerializationException("Could not deserialize offset " + e.offset() + " of "
                            + partition + ", so it is released: " + e.getCause());
                }
            }
        }
    }

    /** The reason why a record could not be read, or null. */
    RuntimeException failure() {
        return failure;
    }

    /** Returns false if the offset does not wait for an acknowledgement. */
    boolean acknowledge(long offset, AcknowledgeType type) {
        boolean waits = unacknowledged.remove(offset);
        if (waits) {
            add(offset, offset, type.id);
        }
        return waits;
    }

    void releaseRest() {
        List.copyOf(unacknowledged).forEach(offset -> acknowledge(offset, AcknowledgeType.RELEASE));
    }

    boolean isAcknowledged() {
        return unacknowledged.isEmpty();
    }

    private void add(long first, long last, byte type) {
        if (first > last) {
            return;
        }
        Map.Entry<Long, AcknowledgementBatch> before = unsent.lowerEntry(first);
        List<Byte> types = List.of(type);
        if (before != null
                && before.getValue().lastOffset() == first - 1
                && before.getValue().acknowledgeTypes().equals(types)) {
            before.getValue().setLastOffset(last);
        } else {
            unsent.put(
                    first,
                    new AcknowledgementBatch()
                            .setFirstOffset(first)
                            .setLastOffset(last)
                            .setAcknowledgeTypes(types));
        }
    }

    /** Removes and returns the acknowledgements, in the order of their offsets. */
    List<AcknowledgementBatch> takeUnsent() {
        List<AcknowledgementBatch> taken = List.copyOf(unsent.values());
        unsent.clear();
        return taken;
    }
}
