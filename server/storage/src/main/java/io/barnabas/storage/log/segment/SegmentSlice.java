package io.barnabas.storage.log.segment;

import io.barnabas.common.record.FileRecords;

/**
 * The part of a segment that a read returns.
 *
 * @param position where the first batch starts in the segment, in bytes
 * @param records the batches from that position on
 * @param firstEntryIncomplete true if the size limit cuts even the first batch
 */
public record SegmentSlice(int position, FileRecords records, boolean firstEntryIncomplete) {}
