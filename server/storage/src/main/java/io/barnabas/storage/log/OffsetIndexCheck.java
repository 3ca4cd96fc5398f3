package io.barnabas.storage.log;

import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.index.OffsetIndex;
import io.barnabas.storage.log.index.OffsetPosition;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;

/** The comparison of a trimmed offset index, which has no checksum, with the batches of its segment. */
final class OffsetIndexCheck {
    private static final long NONE = Long.MAX_VALUE;

    private final long baseOffset;

    /** The entries that have not met their batch yet. */
    private final ByteBuffer entries;

    /** The offset of the last entry, until a batch ends with it. An entry may stand for all batches of one append. */
    private long indexedOffset = NONE;

    OffsetIndexCheck(LogSegment segment) throws IOException {
        this.baseOffset = segment.baseOffset();
        this.entries = ByteBuffer.wrap(Files.readAllBytes(segment.offsetIndex().file()));
    }

    void onBatch(RecordBatch batch, int position) {
        if (indexedOffset == NONE && entries.remaining() >= OffsetIndex.ENTRY_SIZE) {
            OffsetPosition next = OffsetIndex.parse(entries, entries.position(), baseOffset);
            if (next.position() == position) {
                indexedOffset = next.offset();
                entries.position(entries.position() + OffsetIndex.ENTRY_SIZE);
            }
        }
        if (indexedOffset == batch.lastOffset()) {
            indexedOffset = NONE;
        }
    }

    /** The result, after the last batch. */
    boolean isIntact() {
        return indexedOffset == NONE && !entries.hasRemaining();
    }
}
