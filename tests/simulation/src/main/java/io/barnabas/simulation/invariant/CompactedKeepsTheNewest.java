package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.Record;
import io.barnabas.partition.PartitionState;
import io.barnabas.simulation.disk.LogFiles;
import io.barnabas.simulation.disk.SimLogs;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * A compacted log contains the newest committed value of every key at its offset. A tombstone stays for
 * delete.retention.ms at least, and when it is deleted, all older records of the key are gone. Aborted data may be
 * gone.
 */
public final class CompactedKeepsTheNewest extends Invariant {
    /** delete.retention.ms of all compacted topics, on the clock of the cleaners. */
    public static final long DELETE_RETENTION_MS = 8_000;

    private final LongSupplier nowMs;

    /** The newest record of a key, and when it was committed. */
    private record Newest(Record record, long committedAtMs) {}

    /** @param nowMs the clock of the cleaners */
    CompactedKeepsTheNewest(Histories histories, LongSupplier nowMs) {
        super(histories);
        this.nowMs = nowMs;
    }

    /** Whether logs of this partition are compacted. */
    public static boolean isCompacted(TopicPartition partition) {
        return SimLogs.COMPACTED.contains(partition.topic());
    }

    @Override
    void onState(int brokerId, PartitionHistory history, WatchedLog log, PartitionState before, PartitionState now) {
        boolean begins = beginsToLead(history, before, now);
        if (begins && isCompacted(history.partition)) {
            check(brokerId, history, log.files(), log.logEndOffset());
        }
    }

    /** Checks whether a broker's log contains what it must contain below an offset. */
    void check(int brokerId, PartitionHistory history, LogFiles log, long end) {
        if (history.forgiven || log.startOffset() > 0) {
            return;
        }
        Map<Long, Record> present = new HashMap<>();
        Map<ByteBuffer, Long> oldest = new HashMap<>();
        for (StoredBatch batch : log.batches()) {
            if (!batch.view().isControlBatch()) {
                for (Record record : batch.view()) {
                    present.put(record.offset(), record);
                    if (record.hasKey()) {
                        oldest.putIfAbsent(record.key(), record.offset());
                    }
                }
            }
        }
        // A replica that is still catching up has copied a log that was compacted further than its own end.
        long compactedTo = log.endOffset() < history.compactedTo ? history.compactedTo : end;
        Map<ByteBuffer, Newest> superseding =
                history.compactedTo > compactedTo ? newest(history, history.compactedTo) : Map.of();
        newest(history, compactedTo).forEach((key, newest) -> {
            // After a kill, the high watermark is that of a checkpoint. The log may have been compacted further before.
            Newest later = superseding.get(key);
            if (later != null
                    && later.record().equals(present.get(later.record().offset()))) {
                return;
            }
            Record record = newest.record();
            if (record.offset() >= end || record.equals(present.get(record.offset())) || history.mayBeErased(record)) {
                return;
            }
            boolean mayBeGone = !record.hasValue()
                    && nowMs.getAsLong() >= newest.committedAtMs() + DELETE_RETENTION_MS
                    && oldest.getOrDefault(key, Long.MAX_VALUE) > record.offset();
            if (!mayBeGone) {
                violated("the log of " + history + " on broker " + brokerId + " has lost the newest "
                        + (record.hasValue() ? "value" : "tombstone") + " of a key, at offset " + record.offset()
                        + "; it ends at " + log.endOffset());
            }
            history.droppedTombstones.add(record.offset());
        });
    }

    /** The newest committed record of every key below an offset. */
    private static Map<ByteBuffer, Newest> newest(PartitionHistory history, long end) {
        Map<ByteBuffer, Newest> newest = new LinkedHashMap<>();
        for (int i = 0; i < history.committed.size(); i++) {
            StoredBatch batch = history.committed.get(i);
            if (batch.lastOffset() >= end) {
                break;
            }
            if (history.isVisible(batch.view())) {
                for (Record record : batch.view()) {
                    newest.put(record.key(), new Newest(record, history.committedAtMs.get(i)));
                }
            }
        }
        return newest;
    }
}
