package io.barnabas.feature.share.deadletter;

import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.Records;
import io.barnabas.feature.share.deadletter.DeadLetterTopics.Target;
import io.barnabas.feature.share.rules.delivery.PendingDeadLetter;
import io.barnabas.partition.Partition;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.PartitionLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The dead letters for the first records of a list, as many as fit into one batch. It reads and decompresses the records, so it must
 * not run on a network thread.
 *
 * <p>A record that cannot be copied still gets a dead letter. Otherwise it would stop its partition for ever.
 */
final class DeadLetterBatch {
    private static final String PREFIX = "__dlq.errors.";
    private static final String GROUP = PREFIX + "group";

    /** The header that says why the record's key, value and headers are missing. Apache Kafka does not have it. */
    private static final String OMITTED = PREFIX + "omitted";

    /** The size above which a batch takes no further letters. */
    private static final int FULL_BYTES = 512 * 1024;

    /** The bytes read from the log after which a batch ends, because other tasks wait for the thread. */
    private static final int MAX_READ_BYTES = 8 * 1024 * 1024;

    private final String groupId;
    private final Partition source;
    private final boolean isFromDeadLetterTopic;
    private final Target target;
    private final List<PendingDeadLetter> records;
    private final long nowMs;
    private final RecordBatchBuilder builder = new RecordBatchBuilder(Compression.NONE);
    private int done;
    private boolean full;

    /**
     * Prepares a batch without reading the log.
     *
     * @param records the records in ascending order
     */
    DeadLetterBatch(
            String groupId,
            Partition source,
            boolean isFromDeadLetterTopic,
            Target target,
            List<PendingDeadLetter> records,
            long nowMs) {
        this.groupId = groupId;
        this.source = source;
        this.isFromDeadLetterTopic = isFromDeadLetterTopic;
        this.target = target;
        this.records = records;
        this.nowMs = nowMs;
    }

    /** The number of records that are dealt with once the batch is written. At least 1 after {@link #build}. */
    int done() {
        return done;
    }

    /** Builds the batch. Returns null if none of the records needs a dead letter. */
    MemoryRecords build() throws IOException {
        PartitionLog log = source.log();
        omitBelow(log.logStartOffset(), "deleted");
        for (long readBytes = 0; wantsMore() && readBytes < MAX_READ_BYTES; ) {
            FetchDataInfo data = nextOffset() < log.localStartOffset()
                    ? log.tryRead(nextOffset(), 1, FetchIsolation.HIGH_WATERMARK, true, 1)
                    : log.read(nextOffset(), 1, FetchIsolation.LOG_END, true);
            if (data.pending() != null) {
                if (done == 0) {
                    throw new IOException("The record is being downloaded from tiered storage");
                }
                break;
            }
            Records read = data.records();
            FileBatchCursor cursor = read instanceof FileRecords file ? file.batches(0) : null;
            if (cursor == null || !cursor.next()) {
                omitBelow(nextOffset() + 1, "deleted");
            } else {
                addAll(cursor.load(read.sizeInBytes()));
                readBytes += read.sizeInBytes();
            }
        }
        return builder.isEmpty() ? null : builder.build();
    }

    private boolean wantsMore() {
        return !full && done < records.size();
    }

    private long nextOffset() {
        return records.get(done).offset();
    }

    private void addAll(RecordBatch batch) {
        try {
            batch.ensureValid();
            // To the end in any case, which closes the decompressor.
            for (Record record : batch) {
                omitBelow(record.offset(), "deleted");
                if (wantsMore() && nextOffset() == record.offset()) {
                    add(record);
                }
            }
            omitBelow(batch.nextOffset(), "deleted");
        } catch (CorruptRecordException | InvalidRecordException e) {
            omitBelow(batch.nextOffset(), "unreadable");
        }
    }

    private void add(Record record) {
        if (isFromDeadLetterTopic && Arrays.asList(record.headers()).contains(header(GROUP, groupId))) {
            // The group has given up its own dead letter. Another one could come back to it in the same way, without
            // end.
            done++;
            return;
        }
        ByteBuffer key = keyOf(target.copiesRecords() ? record.key() : null);
        ByteBuffer value = target.copiesRecords() ? record.value() : null;
        Header[] headers = withOurs(record.headers());
        if (RecordBatch.RECORD_BATCH_OVERHEAD + RecordBatchBuilder.sizeUpperBound(key, value, headers)
                > target.maxBatchBytes()) {
            omitBelow(record.offset() + 1, "too large");
        } else {
            append(key, value, headers);
        }
    }

    private void omitBelow(long offset, String reason) {
        while (wantsMore() && nextOffset() < offset) {
            append(keyOf(null), null, withOurs(header(OMITTED, reason)));
        }
    }

    private void append(ByteBuffer key, ByteBuffer value, Header[] headers) {
        long bytes = (long) builder.uncompressedSizeInBytes() + RecordBatchBuilder.sizeUpperBound(key, value, headers);
        full = !builder.isEmpty() && bytes > Math.min(FULL_BYTES, target.maxBatchBytes());
        if (!full) {
            // With the record's own time, retention could delete the letter at once.
            builder.append(nowMs, key, value, headers);
            done++;
        }
    }

    /** The key of a dead letter, which is its origin if it needs one and has none. A compacted topic refuses records without a key. */
    private ByteBuffer keyOf(ByteBuffer key) {
        return key == null && target.isCompacted()
                ? StandardCharsets.UTF_8.encode(source.topicPartition() + "@" + nextOffset())
                : key;
    }

    /**
     * Appends the dead-letter headers to these. Ours come last, because clients take the last header of a name, and the record may be a
     * dead letter itself.
     */
    private Header[] withOurs(Header... first) {
        PendingDeadLetter record = records.get(done);
        List<Header> headers = new ArrayList<>(Arrays.asList(first));
        headers.add(header(PREFIX + "topic", source.topicPartition().topic()));
        headers.add(header(PREFIX + "partition", source.topicPartition().partition()));
        headers.add(header(PREFIX + "offset", record.offset()));
        headers.add(header(GROUP, groupId));
        headers.add(header(PREFIX + "delivery.count", record.deliveryCount()));
        headers.add(header(
                PREFIX + "message",
                record.isRejected() ? "Offset rejected by client." : "Offset delivery count exceeded the threshold."));
        return headers.toArray(Header[]::new);
    }

    private static Header header(String name, Object value) {
        return new Header(name, value.toString().getBytes(StandardCharsets.UTF_8));
    }
}
