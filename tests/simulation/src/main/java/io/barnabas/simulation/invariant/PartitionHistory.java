package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.simulation.disk.LogFiles;
import io.barnabas.simulation.disk.StoredBatch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The history of one partition since its creation. */
public final class PartitionHistory {
    final Uuid topicId;
    final TopicPartition partition;
    /** Everything that was ever below the high watermark of any replica. */
    final List<StoredBatch> committed = new ArrayList<>();

    /** When each of these was committed, milliseconds on the clock of the cleaners. */
    final List<Long> committedAtMs = new ArrayList<>();

    final TreeMap<Integer, Integer> leaders = new TreeMap<>();
    final ProducerSequences sequences = new ProducerSequences();
    final TransactionSpans transactions = new TransactionSpans();

    /** The offsets of the tombstones that a replica has dropped while they were the newest record of their key. */
    final Set<Long> droppedTombstones = new HashSet<>();

    /** By the offset of each tombstone or marker that a cleaning has dropped, the replicas whose logs had not reached it then. */
    final Map<Long, Set<Integer>> lackingAtDrop = new TreeMap<>();

    /** The erasures that were stored. */
    final List<ErasedKeys> erasures = new ArrayList<>();

    /** By base offset, oldest first. A broker that starts may erase records before they are committed. */
    private final Map<Long, List<StoredBatch>> uncommitted = new TreeMap<>();
    /**
     * Brokers whose disk has lost records, with the previous end of their logs. They stay here until they have caught
     * up.
     */
    final Map<Integer, Long> damaged = new TreeMap<>();
    /** The last in-sync set that was large enough to commit records. */
    List<Integer> guarantors = List.of();

    /** The latest leader in ZooKeeper that was alive, also if the partition has none now. */
    int lastLeader = -1;

    /** The guarantors of that time. A dead leader commits nothing, so they stay complete whatever ZooKeeper says later. */
    List<Integer> lastComplete = List.of();

    /** The batches that idempotent producers got acknowledged with acks=all, oldest first. */
    final List<Acknowledged> acknowledged = new ArrayList<>();

    /** The eligible leader replicas in ZooKeeper. */
    List<Integer> eligible = List.of();
    /** The brokers on which it has had a full disk or a withheld log. A controller may still elect them last. */
    final Set<Integer> unfit = new HashSet<>();

    /** The highest high watermark with which any replica was compacted. */
    long compactedTo;

    /** The highest log start offset that any replica of a tiered partition has had. */
    long highestStart;

    /** The same for the local start offset. */
    long highestLocalStart;

    /** The highest offset of any DeleteRecords request. */
    long deletableBelow;

    /** The requests without a response that give up the records in the tier. */
    int requestsToLeaveTier;

    boolean isTierOff;

    /** Whether a replica has had records only in the tier since it was switched off. */
    boolean hasNeededTierWhileOff;

    /** Whether the deletion of its topic was requested. */
    boolean isDeleted;

    /** The state in ZooKeeper, null before the first. */
    PartitionRegistration state;
    /** The state before that. */
    PartitionRegistration stateBefore;
    /** Whether more disks lost data at once than min.insync.replicas tolerates. The records are then no longer guaranteed. */
    boolean forgiven;
    /** Whether an unclean election has given records up. */
    boolean electedUncleanly;
    /** The brokers whose log had records and is gone. */
    final Set<Integer> withoutLog = new HashSet<>();

    /** Identifies a batch at any offset. */
    record Acknowledged(long producerId, int sequence) {}

    PartitionHistory(Uuid topicId, TopicPartition partition) {
        this.topicId = topicId;
        this.partition = partition;
    }

    long committedEnd() {
        return committed.isEmpty() ? 0 : committed.get(committed.size() - 1).lastOffset() + 1;
    }

    List<String> committedValues() {
        List<String> values = new ArrayList<>();
        for (StoredBatch batch : committed) {
            for (Record record : batch.view()) {
                values.add(StandardCharsets.US_ASCII
                        .decode(record.value().duplicate())
                        .toString());
            }
        }
        return values;
    }

    /** Whether a read_committed consumer gets the records of this committed batch. */
    boolean isVisible(RecordBatch batch) {
        return !batch.isControlBatch()
                && (!batch.isTransactional() || Boolean.TRUE.equals(transactions.outcome(batch)));
    }

    void rememberUncommitted(List<StoredBatch> batches) {
        batches.stream().filter(batch -> batch.baseOffset() >= committedEnd()).forEach(batch -> uncommitted
                .computeIfAbsent(batch.baseOffset(), offset -> new ArrayList<>())
                .add(batch));
    }

    /** A batch as its producer has written it. */
    StoredBatch beforeErasure(StoredBatch batch) {
        return uncommitted.getOrDefault(batch.baseOffset(), List.of()).stream()
                .filter(batch::isSameOrCompacted)
                .findFirst()
                .orElse(batch);
    }

    boolean mayBeErased(Record record) {
        return erasures.stream().anyMatch(erasure -> erasure.mayRemove(record));
    }

    /** Whether a batch is the original without records that erasures cover, and with all others. */
    boolean isErasedForm(StoredBatch batch, StoredBatch original) {
        if (erasures.isEmpty() || !batch.isSameOrCompacted(original)) {
            return false;
        }
        Set<Long> present = new HashSet<>();
        batch.view().forEach(record -> present.add(record.offset()));
        for (Record record : original.view()) {
            if (!present.contains(record.offset()) && !mayBeErased(record)) {
                return false;
            }
        }
        return true;
    }

    /** Whether erasures cover all records between two offsets, and these are committed. */
    boolean mayBeErased(long from, long to) {
        if (erasures.isEmpty() || to > committedEnd()) {
            return false;
        }
        for (StoredBatch batch : committed) {
            if (batch.lastOffset() >= from && batch.baseOffset() < to) {
                for (Record record : batch.view()) {
                    if (record.offset() >= from && (batch.view().isControlBatch() || !mayBeErased(record))) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /** The committed batch with this base offset, null when there is none. */
    StoredBatch committedAt(long baseOffset) {
        int low = 0;
        int high = committed.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (committed.get(middle).baseOffset() < baseOffset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < committed.size() && committed.get(low).baseOffset() == baseOffset ? committed.get(low) : null;
    }

    /** Describes how a log differs from the committed records. Returns null if it has all of them. */
    String whatIsMissing(LogFiles log) {
        if (log == null) {
            return committed.isEmpty() ? null : "it has no log";
        }
        if (log.endOffset() < committedEnd()) {
            return "its log ends at " + log.endOffset() + ", but records below " + committedEnd() + " are committed";
        }
        return whatIsWrong(log, committedEnd());
    }

    /** Returns what a log contains below an offset but was not committed there, or null. */
    String whatIsWrong(LogFiles log, long end) {
        int first = log.indexOf(log.startOffset());
        for (int i = first; i < log.batches().size(); i++) {
            StoredBatch batch = log.batches().get(i);
            if (batch.lastOffset() >= end) {
                break;
            }
            StoredBatch known = committedAt(batch.baseOffset());
            if (known == null || !batch.isSameOrCompacted(known)) {
                return "its log has " + batch + " where " + known + " is committed";
            }
        }
        return null;
    }

    @Override
    public String toString() {
        return partition + " (" + topicId + ")";
    }
}
