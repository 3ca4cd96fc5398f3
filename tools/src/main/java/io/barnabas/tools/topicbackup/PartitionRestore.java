package io.barnabas.tools.topicbackup;

import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.compression.BufferSupplier;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;

/**
 * Writes the saved records of one partition into a running cluster, from offset 0 on and without duplicates. It has no producer id, so it
 * never repeats a request blindly: it looks at the end of the log, and compares the records that are there. An instance runs once.
 */
final class PartitionRestore {
    /** The size of a batch before compression. Saved batches can have one record each, and a request for each of those would be slow. */
    private static final int BATCH_BYTES = 900_000;

    private static final int MAX_EMPTY_FETCHES = 60_000 / RetryingLeader.FETCH_WAIT_MS;

    private final TopicPartition name;
    private final SavedPartition saved;
    private final int batchBytes;
    private final BackupStore store;
    private final Leader leader;
    private final Transfer transfer;
    private final BufferSupplier buffers = new BufferSupplier(2);

    /** The committed offsets that no record has reached yet. */
    private final PriorityQueue<Long> commitsAhead = new PriorityQueue<>();

    /** For each committed offset, the new offset of the first record at or after it. */
    private final Map<Long, Long> translated = new HashMap<>();

    private Iterator<Record> fetched = Collections.emptyIterator();
    private RecordBatchBuilder batch;

    /** The number of records that the log is known to have right. */
    private long next;

    /** The end of the log before this attempt. */
    private long existing;

    /** @param maxMessageBytes the topic's limit for a batch, which the restored batches should respect */
    PartitionRestore(
            TopicPartition name,
            SavedPartition saved,
            long maxMessageBytes,
            BackupStore store,
            Leader leader,
            Transfer transfer) {
        this.name = name;
        this.saved = saved;
        this.batchBytes = (int) Math.min(BATCH_BYTES, maxMessageBytes);
        this.store = store;
        this.leader = leader;
        this.transfer = transfer;
    }

    /**
     * Returns the new offset of each group.
     *
     * @throws TerseException if the log has a record or an offset that does not come from this backup
     */
    Map<String, OffsetAndMetadata> run() throws IOException, InterruptedException {
        saved.groups().values().forEach(commit -> commitsAhead.add(commit.offset()));
        existing = leader.settledEnd();
        store.readUpToCut(saved, source -> {
            transfer.count(source.sizeInBytes());
            for (Iterator<Record> records = source.iterator(buffers); records.hasNext(); ) {
                add(records.next(), source.compressionType());
            }
        });
        flush();
        expect(leader.settledEnd(), next);
        Map<String, OffsetAndMetadata> offsets = new HashMap<>();
        saved.groups()
                .forEach((group, commit) -> offsets.put(
                        group,
                        new OffsetAndMetadata(translated.getOrDefault(commit.offset(), next), commit.metadata())));
        return offsets;
    }

    private void add(Record record, CompressionType codec) throws InterruptedException {
        while (!commitsAhead.isEmpty() && commitsAhead.peek() <= record.offset()) {
            translated.put(commitsAhead.remove(), next + (batch == null ? 0 : batch.count()));
        }
        if (next < existing) {
            compare(record);
            return;
        }
        int size = RecordBatchBuilder.sizeUpperBound(record.key(), record.value(), record.headers());
        if (batch != null && batch.uncompressedSizeInBytes() + size > batchBytes) {
            flush();
        }
        if (batch == null) {
            batch = new RecordBatchBuilder(Compression.of(codec), (int) Math.min(batchBytes, saved.bytes()));
        }
        batch.append(record.timestamp(), record.key(), record.value(), record.headers());
    }

    private void flush() throws InterruptedException {
        if (batch == null) {
            return;
        }
        MemoryRecords records = batch.build();
        int count = batch.count();
        batch = null;
        // A Produce request names its topic, so it would also write into a new topic with that name, or behind the
        // records of a second
        // restore. A fetch has the topic id. A new leader's high watermark can be too low, so only a higher one counts.
        expect(Math.max(next, leader.fetch(next, -1, true).highWatermark()), next);
        while (true) {
            OptionalLong offset = leader.append(records);
            if (offset.isPresent()) {
                expect(offset.getAsLong(), next);
                next += count;
                return;
            }
            long end = leader.settledEnd();
            if (end != next) {
                expect(end, next + count);
                for (Record record : records.records()) {
                    compare(record);
                }
                return;
            }
        }
    }

    private void compare(Record expected) throws InterruptedException {
        Record found = nextOfLog();
        if (!found.equals(
                new Record(next, expected.timestamp(), expected.key(), expected.value(), expected.headers()))) {
            throw stopped("The record at offset " + next + " of " + name + " is not the one in the backup.");
        }
        next++;
    }

    private Record nextOfLog() throws InterruptedException {
        for (int fetches = 0; fetches <= MAX_EMPTY_FETCHES; fetches++) {
            while (fetched.hasNext()) {
                Record record = fetched.next();
                if (record.offset() >= next) {
                    return record;
                }
            }
            PartitionData response = leader.fetch(next, -1, false);
            if (response.errorCode() != Errors.NONE.code()) {
                break;
            }
            fetched = response.records() instanceof MemoryRecords records
                    ? records.records().iterator()
                    : fetched;
        }
        throw stopped("The record at offset " + next + " of " + name + " cannot be read.");
    }

    private void expect(long found, long expected) {
        if (found != expected) {
            throw stopped(name + " is at offset " + found + " instead of " + expected + ".");
        }
    }

    private static TerseException stopped(String problem) {
        return new TerseException(
                problem + " The restore has stopped.",
                "to continue an interrupted restore, give the same --run or --until as before. If a client has written to the"
                        + " topic, or the cluster has lost records, stop that client, delete the topic, and restore it again.");
    }
}
