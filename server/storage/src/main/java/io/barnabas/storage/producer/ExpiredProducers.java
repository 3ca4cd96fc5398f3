package io.barnabas.storage.producer;

import io.barnabas.common.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last sequence numbers of the producers that expired most recently. They prove that a batch has no predecessor that
 * is missing from the log. Takes 2 KiB once a producer has expired.
 */
final class ExpiredProducers {
    static final int CAPACITY = 128;

    /** A ring of pairs: a producer id, and its epoch with its next sequence number. Null while it is empty. */
    private long @Nullable [] ring;

    private int next;
    private int size;

    /** Replaces the oldest producer if there is no room. */
    void add(ProducerStateEntry entry) {
        if (ring == null) {
            ring = new long[2 * CAPACITY];
        }
        ring[2 * next] = entry.producerId();
        ring[2 * next + 1] = position(entry.producerEpoch(), (entry.lastSeq() + 1) & Integer.MAX_VALUE);
        next = (next + 1) % CAPACITY;
        size = Math.min(size + 1, CAPACITY);
    }

    /** Whether the batch directly follows the last one of an expired producer. */
    boolean isContinuedBy(RecordBatch batch) {
        long position = position(batch.producerEpoch(), batch.baseSequence());
        for (int i = 0; ring != null && i < size; i++) {
            if (ring[2 * i] == batch.producerId() && ring[2 * i + 1] == position) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the producers for a snapshot, the oldest first. They have no time stamp, so every broker that loads the
     * snapshot finds them expired, whatever its producer.id.expiration.ms is. Apache's broker drops them.
     */
    List<ProducerStateEntry> entries() {
        List<ProducerStateEntry> entries = new ArrayList<>(size);
        for (int age = size; ring != null && age > 0; age--) {
            int i = Math.floorMod(next - age, CAPACITY);
            long position = ring[2 * i + 1];
            int lastSequence = ((int) position - 1) & Integer.MAX_VALUE;
            ProducerStateEntry entry = new ProducerStateEntry(ring[2 * i]);
            entry.addBatch(
                    (short) (position >> Integer.SIZE),
                    RecordBatch.NO_PARTITION_LEADER_EPOCH,
                    new BatchMetadata(lastSequence, 0, 0, RecordBatch.NO_TIMESTAMP));
            entries.add(entry);
        }
        return entries;
    }

    void clear() {
        ring = null;
        next = 0;
        size = 0;
    }

    private static long position(short epoch, int sequence) {
        return ((long) epoch << Integer.SIZE) | sequence;
    }
}
