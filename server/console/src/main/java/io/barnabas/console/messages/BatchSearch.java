package io.barnabas.console.messages;

import io.barnabas.common.FieldFilter.Outcome;
import io.barnabas.common.record.BatchReader;
import io.barnabas.common.record.BatchRewriter.BatchTooLargeException;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.UpConverter;
import io.barnabas.common.record.compression.BufferSupplier;
import io.barnabas.common.search.CommitState;
import io.barnabas.common.search.Filter;
import io.barnabas.common.search.Message;
import io.barnabas.common.search.Message.Field;
import io.barnabas.common.search.Message.MessageHeader;
import io.barnabas.console.page.Format;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/** Finds messages in fetched batches. A small batch can decompress to gigabytes, so memory and time are limited here, too. */
final class BatchSearch {
    /** Larger records are not shown. */
    private static final int MAX_RECORD_BYTES = 8 << 20;

    private static final int MAX_HEADERS = 100;
    private static final int MAX_HEADER_NAME = 200;

    private static final Field NO_FIELD = new Field(new byte[0], -1);

    private final Filter filter;
    private final int maxFieldBytes;
    private final Budget budget;
    private final BufferSupplier buffers = new BufferSupplier(2);
    /** The offset after the last record that was read. */
    private long next;

    /** @param maxFieldBytes how much of each key, value and header is kept. No more headers are kept once they have that much together */
    BatchSearch(Filter filter, int maxFieldBytes, Budget budget) {
        this.filter = filter;
        this.maxFieldBytes = maxFieldBytes;
        this.budget = budget;
    }

    /**
     * Finds the messages of a batch in the order of their offsets.
     *
     * @param state that of the batch. Aborted matches are only counted, unless the filter includes them
     * @param from the first offset that counts
     * @param to the offset after the last one that counts
     * @param tally counts the records that were searched
     * @param found takes a message, and returns whether it wants more
     * @return whether all of them were searched: neither {@code found} nor the budget has ended the search
     */
    boolean search(
            int partition,
            RecordBatch batch,
            CommitState state,
            long from,
            long to,
            Tally tally,
            Predicate<Message> found) {
        next = Math.max(from, batch.headerOffset());
        try {
            batch.ensureValid();
            if (batch.isControlBatch()) {
                // Compaction leaves empty batches.
                boolean isShown = filter.isEmpty()
                        && filter.includesUncommitted()
                        && batch.count() > 0
                        && from <= batch.lastOffset()
                        && batch.lastOffset() < to;
                return !isShown || found.test(marker(partition, batch));
            }
            try (BatchReader reader = new BatchReader(inNewestFormat(batch), buffers, MAX_RECORD_BYTES)) {
                while (reader.next()) {
                    if (budget.isSpent()) {
                        // The header of an old compressed batch has its last offset, not its first.
                        next = reader.offset();
                        return false;
                    }
                    next = reader.offset() + 1;
                    if (reader.offset() >= from && reader.offset() < to) {
                        Outcome outcome = test(partition, reader);
                        if (state != CommitState.ABORTED || filter.includesUncommitted()) {
                            tally.add(outcome);
                            if (outcome == Outcome.MATCH && !found.test(message(partition, state, reader))) {
                                return false;
                            }
                        } else if (outcome == Outcome.MATCH) {
                            tally.addAborted();
                        }
                    }
                }
                return true;
            }
        } catch (CorruptRecordException | InvalidRecordException | BatchTooLargeException e) {
            return next >= to || found.test(unreadable(partition, batch, next, e));
        }
    }

    private Outcome test(int partition, BatchReader reader) {
        return filter.isEmpty()
                ? Outcome.MATCH
                : filter.test(
                        partition,
                        reader.offset(),
                        reader.timestamp(),
                        reader.key(),
                        reader.value(),
                        reader::anyHeader);
    }

    /** The offset at which the last search has ended. */
    long nextOffset() {
        return next;
    }

    /** Up-converts a batch of an old message format. Its compressed messages are decompressed at once, so their size is checked first. */
    private RecordBatch inNewestFormat(RecordBatch batch) {
        if (batch.magic() == RecordBatch.CURRENT_MAGIC_VALUE) {
            return batch;
        }
        UpConverter.convert(new MemoryRecords(batch.buffer()), Compression.NONE, MAX_RECORD_BYTES, buffers);
        return UpConverter.convertStored(batch, buffers);
    }

    private Message message(int partition, CommitState state, BatchReader reader) {
        List<MessageHeader> headers = firstHeaders(reader);
        String note = headers.size() < reader.headerCount()
                ? "Cut after " + headers.size() + " of " + Format.count(reader.headerCount(), "header")
                : "";
        Field key = field(reader.key(), reader.keySize());
        Field value = field(reader.value(), reader.valueSize());
        boolean isWhole = !key.isCut()
                && !value.isCut()
                && headers.size() == reader.headerCount()
                && headers.stream().allMatch(BatchSearch::isWhole);
        return new Message(partition, reader.offset(), reader.timestamp(), key, value, headers, note, isWhole, state);
    }

    private static boolean isWhole(MessageHeader header) {
        return !header.value().isCut() && header.name().length() <= MAX_HEADER_NAME && header.hasExactName();
    }

    private List<MessageHeader> firstHeaders(BatchReader reader) {
        List<MessageHeader> headers = new ArrayList<>();
        int[] bytes = {0};
        reader.anyHeader(header -> {
            String name = Format.cut(header.key(), MAX_HEADER_NAME);
            Field value = field(header.value(), header.value() == null ? -1 : header.value().length);
            headers.add(new MessageHeader(name, value));
            bytes[0] += name.length() + value.bytes().length;
            return headers.size() == MAX_HEADERS || bytes[0] >= maxFieldBytes;
        });
        return headers;
    }

    private Field field(byte[] bytes, int size) {
        if (bytes == null) {
            return NO_FIELD;
        }
        budget.onKept(Math.min(size, maxFieldBytes));
        return new Field(size > maxFieldBytes ? Arrays.copyOf(bytes, maxFieldBytes) : bytes, size);
    }

    private static Message marker(int partition, RecordBatch batch) {
        Record record = batch.iterator().next();
        String producer = "Producer " + batch.producerId();
        ControlRecordType type = ControlRecordType.parse(record.key());
        String note =
                switch (type) {
                    case COMMIT -> producer + " committed its transaction";
                    case ABORT ->
                        producer + " aborted its transaction. Consumers with read_committed skip its messages";
                    default -> "Control record of type " + type;
                };
        return new Message(
                partition,
                record.offset(),
                record.timestamp(),
                null,
                null,
                List.of(),
                note,
                false,
                CommitState.COMMITTED);
    }

    private static Message unreadable(int partition, RecordBatch batch, long from, RuntimeException why) {
        return new Message(
                partition,
                from,
                batch.maxTimestamp(),
                null,
                null,
                List.of(),
                "The messages from here to offset " + batch.lastOffset() + " cannot be shown: " + why.getMessage(),
                false,
                CommitState.COMMITTED);
    }
}
