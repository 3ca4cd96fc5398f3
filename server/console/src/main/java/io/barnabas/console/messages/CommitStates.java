package io.barnabas.console.messages;

import io.barnabas.common.fetch.CommittedFilter;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.search.CommitState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** The {@link CommitState} of each batch in one fetched part of a partition. */
final class CommitStates {
    /** The most fetches that look for the markers of one part's transactions. */
    private static final int MAX_FETCHES_AHEAD = 4;

    /** By the last offset of the batch. */
    private final Map<Long, CommitState> states = new HashMap<>();
    /** The last offsets of the batches whose marker has not been seen, by producer. */
    private final Map<Long, List<Long>> undecided = new HashMap<>();

    private final CommitState otherwise;

    private CommitStates(CommitState otherwise) {
        this.otherwise = otherwise;
    }

    /** For the response to a fetch with {@code read_committed}. */
    static CommitStates ofStable(Fetched part) {
        CommitStates result = new CommitStates(CommitState.COMMITTED);
        CommittedFilter filter = new CommittedFilter(part.aborted());
        Set<Long> withDamagedMarker = new HashSet<>();
        for (RecordBatch batch : part.records().batches()) {
            try {
                if (!filter.accepts(batch)) {
                    boolean isKnown = !withDamagedMarker.contains(batch.producerId());
                    result.states.put(batch.lastOffset(), isKnown ? CommitState.ABORTED : CommitState.UNKNOWN);
                }
            } catch (CorruptRecordException | InvalidRecordException e) {
                withDamagedMarker.add(batch.producerId());
            }
        }
        return result;
    }

    /**
     * For records from the last stable offset on. A leader names no aborted transactions there, so only the markers tell.
     *
     * @param end the high watermark
     * @param openTransactions the first offset of each open transaction, by producer; empty if the leader does not say
     * @param fetch fetches from an offset on. It returns null if it fails, or if the time is up
     */
    static CommitStates ofUnstable(
            MemoryRecords records, long end, Supplier<Map<Long, Long>> openTransactions, LongFunction<Fetched> fetch) {
        CommitStates result = new CommitStates(CommitState.BEHIND_OPEN);
        long next = end;
        for (RecordBatch batch : records.batches()) {
            if (batch.isTransactional() && !batch.isControlBatch()) {
                result.undecided
                        .computeIfAbsent(batch.producerId(), id -> new ArrayList<>())
                        .add(batch.lastOffset());
            }
            result.applyMarker(batch);
            next = batch.nextOffset();
        }
        if (next < end && !result.undecided.isEmpty()) {
            result.applyOpen(openTransactions.get());
        }
        for (int i = 0; i < MAX_FETCHES_AHEAD && next < end && !result.undecided.isEmpty(); i++) {
            Fetched ahead = fetch.apply(next);
            if (ahead == null || ahead.error() != Errors.NONE) {
                break;
            }
            for (RecordBatch batch : ahead.records().batches()) {
                result.applyMarker(batch);
                next = batch.nextOffset();
            }
        }
        for (long producer : List.copyOf(result.undecided.keySet())) {
            result.decide(producer, next < end ? CommitState.UNKNOWN : CommitState.OPEN);
        }
        return result;
    }

    private void applyOpen(Map<Long, Long> firstOffsets) {
        firstOffsets.forEach((producer, first) -> {
            if (undecided.containsKey(producer) && undecided.get(producer).get(0) >= first) {
                decide(producer, CommitState.OPEN);
            }
        });
    }

    private void applyMarker(RecordBatch batch) {
        if (!batch.isControlBatch() || !undecided.containsKey(batch.producerId())) {
            return;
        }
        try {
            EndTransactionMarker marker = batch.endTransactionMarker();
            if (marker != null) {
                boolean isAbort = marker.controlType() == ControlRecordType.ABORT;
                decide(batch.producerId(), isAbort ? CommitState.ABORTED : CommitState.BEHIND_OPEN);
            }
        } catch (CorruptRecordException | InvalidRecordException e) {
            decide(batch.producerId(), CommitState.UNKNOWN);
        }
    }

    private void decide(long producer, CommitState state) {
        undecided.remove(producer).forEach(offset -> states.put(offset, state));
    }

    CommitState of(RecordBatch batch) {
        return states.getOrDefault(batch.lastOffset(), otherwise);
    }
}
