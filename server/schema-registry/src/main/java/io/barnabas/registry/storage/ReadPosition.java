package io.barnabas.registry.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.Sequences;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The offset up to which the topic has been read, and the sequence number of the next append. Thread-safe. */
final class ReadPosition {
    /**
     * The idempotent producer as which all registries of this kind write. So the leader of the partition accepts a batch only if its
     * sequence number follows the last one, that is, if its writer has read everything that the others have written. Brokers count the ids
     * of producers up from 0. They never reach this one, which is the word "schemas" in ASCII.
     */
    static final long PRODUCER_ID = 0x73_63_68_65_6d_61_73L;

    @GuardedBy("this")
    private long offset;

    @GuardedBy("this")
    private ProducerSequence next = new ProducerSequence((short) 0, 0);

    @GuardedBy("this")
    private Append append;

    /** A batch that is being written, until it is read. */
    private record Append(ProducerSequence sequence, List<Change> changes, Boolean[] isOurs) {
        /**
         * Notes whether the batch that was read is ours. Two registries can write different batches with the same sequence number. The
         * leader accepts only one.
         */
        void onRead(List<Change> read) {
            boolean isEqual = read.size() == changes.size();
            Iterator<Change> written = changes.iterator();
            for (Change change : read) {
                isEqual = isEqual && isEqual(change, written.next());
            }
            isOurs[0] = isEqual;
        }

        private static boolean isEqual(Change one, Change other) {
            return Arrays.equals(one.key(), other.key()) && Arrays.equals(one.value(), other.value());
        }
    }

    synchronized long offset() {
        return offset;
    }

    synchronized ProducerSequence next() {
        return next;
    }

    /** Sets the offset at which the reader begins again. */
    synchronized void reset(long newOffset) {
        offset = newOffset;
    }

    /** Advances past a batch whose records have been applied. */
    synchronized void onBatch(RecordBatch batch, List<Change> records) {
        offset = batch.nextOffset();
        if (batch.producerId() == PRODUCER_ID) {
            ProducerSequence sequence = new ProducerSequence(batch.producerEpoch(), batch.baseSequence());
            next = new ProducerSequence(batch.producerEpoch(), Sequences.increment(batch.lastSequence(), 1));
            if (append != null && append.sequence().equals(sequence)) {
                append.onRead(records);
            }
        }
        notifyAll();
    }

    /** Waits until the records before an offset have been applied. */
    synchronized void await(long endOffset, long timeoutMs) {
        waitUntil(() -> offset() >= endOffset, timeoutMs);
    }

    synchronized void begin(ProducerSequence sequence, List<Change> changes) {
        append = new Append(sequence, changes, new Boolean[1]);
    }

    /** Waits until the batch of {@link #begin} has been read, and returns whether it is the one that this process has written. */
    synchronized boolean awaitAppend(long timeoutMs) {
        waitUntil(this::isAppendRead, timeoutMs);
        return append.isOurs()[0];
    }

    /** Whether a batch with the sequence number of {@link #begin} has been read. */
    synchronized boolean isAppendRead() {
        return append.isOurs()[0] != null;
    }

    /** Starts a new epoch if this sequence number is still the next one: the leader has refused it, so it does not know the last batch. */
    synchronized void bumpEpoch(ProducerSequence refused) {
        if (next.equals(refused)) {
            next = new ProducerSequence((short) (refused.epoch() + 1), 0);
        }
    }

    private interface Condition {
        boolean isMet();
    }

    private void waitUntil(Condition condition, long timeoutMs) {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        try {
            while (!condition.isMet()) {
                long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime());
                if (leftMs <= 0) {
                    throw new TimeoutException("The topic could not be read to its end within " + timeoutMs + " ms");
                }
                wait(leftMs);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TimeoutException("The registry shuts down");
        }
    }
}
