package io.barnabas.simulation.invariant;

import io.barnabas.common.record.Record;
import io.barnabas.metadata.Erasure;
import io.barnabas.simulation.disk.StoredBatch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;

/** One erasure in one partition. */
final class ErasedKeys {
    final Set<ByteBuffer> keys;

    /** The committed end when the operator sent the request for the first time. */
    final long committedBefore;

    long endOffset = Erasure.UNFIXED;
    boolean isDone;

    ErasedKeys(Set<ByteBuffer> keys, long committedBefore) {
        this.keys = keys;
        this.committedBefore = committedBefore;
    }

    /** Until the end offset is pinned, a replica that starts erases its whole log. */
    boolean mayRemove(Record record) {
        return matches(record, endOffset == Erasure.UNFIXED ? Long.MAX_VALUE : endOffset);
    }

    private boolean matches(Record record, long end) {
        return record.offset() < end && record.hasKey() && keys.contains(record.key());
    }

    /** The offset of the first record that must go, or -1. */
    long firstIn(List<StoredBatch> batches) {
        for (StoredBatch batch : batches) {
            for (Record record : batch.view()) {
                if (!batch.view().isControlBatch() && matches(record, Math.max(committedBefore, endOffset))) {
                    return record.offset();
                }
            }
        }
        return -1;
    }
}
