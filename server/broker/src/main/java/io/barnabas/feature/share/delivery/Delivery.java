package io.barnabas.feature.share.delivery;

import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Records;
import io.barnabas.feature.share.rules.state.StateBatch;
import java.util.List;

/**
 * The records of one partition for one response.
 *
 * @param batches whole batches, as they are in the log. The member ignores the records that it has not acquired
 * @param acquired the acquired ranges in ascending order
 */
public record Delivery(Records batches, List<StateBatch> acquired) {
    public static final Delivery NOTHING = new Delivery(MemoryRecords.EMPTY, List.of());

    /** The result while the next records are being read from the disk. Compare it by identity. */
    public static final Delivery NOT_READY = new Delivery(MemoryRecords.EMPTY, List.of());

    /** The number of acquired offsets. */
    public long count() {
        long count = 0;
        for (StateBatch range : acquired) {
            count += range.lastOffset() - range.firstOffset() + 1;
        }
        return count;
    }
}
