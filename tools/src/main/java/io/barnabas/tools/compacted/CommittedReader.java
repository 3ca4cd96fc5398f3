package io.barnabas.tools.compacted;

import io.barnabas.common.fetch.CommittedFilter;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.compression.BufferSupplier;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;

/** Reads the records with keys that a {@code read_committed} consumer would get from one replica. It holds one response at a time. */
final class CommittedReader {
    /** Compaction can leave no batch before the last stable offset. Only empty responses show that, but a slow disk also causes one. */
    private static final int MAX_EMPTY_FETCHES = 10;

    private final Replica replica;
    private final long end;
    private final int fetchBytes;
    private final BufferSupplier buffers = new BufferSupplier(2);
    private Iterator<RecordBatch> batches = Collections.emptyIterator();
    private Iterator<Record> records = Collections.emptyIterator();
    private CommittedFilter committed;
    private long fetchOffset;
    private Record current;

    /** @param end the first offset that is not read. The replica's last stable offset has reached it */
    CommittedReader(Replica replica, long end, int fetchBytes) {
        this.replica = replica;
        this.end = end;
        this.fetchBytes = fetchBytes;
    }

    /** Returns the first record at or after an offset, or null at the end. The offsets of the calls must not decrease. */
    Record from(long offset) throws IOException {
        fetchOffset = Math.max(fetchOffset, offset);
        try {
            while (current == null || current.offset() < offset || !current.hasKey()) {
                if (records.hasNext()) {
                    current = records.next();
                } else if (fetchOffset >= end) {
                    return null;
                } else if (batches.hasNext()) {
                    open(batches.next());
                } else {
                    fetch();
                }
            }
        } catch (CorruptRecordException | InvalidRecordException e) {
            throw new IOException(
                    "broker " + replica.broker() + " has an unreadable batch near offset " + fetchOffset + ": "
                            + e.getMessage(),
                    e);
        }
        return current.offset() < end ? current : null;
    }

    private void open(RecordBatch batch) {
        batch.ensureValid();
        fetchOffset = batch.nextOffset();
        if (committed.accepts(batch)) {
            records = batch.iterator(buffers);
        }
    }

    private void fetch() throws IOException {
        for (int fetches = 0; fetches < MAX_EMPTY_FETCHES; fetches++) {
            PartitionData data = replica.fetch(fetchOffset, fetchBytes);
            if (data.records() instanceof MemoryRecords fetched && fetched.validBytes() > 0) {
                batches = fetched.batches().iterator();
                committed = new CommittedFilter(data.abortedTransactions());
                return;
            }
            if (data.lastStableOffset() < end) {
                throw new IOException("the last stable offset of broker " + replica.broker() + " has gone back");
            }
            replica.backOff();
        }
        fetchOffset = end;
    }
}
