package io.barnabas.simulation.invariant;

import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.RecordBatch;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** The transactions in the committed part of a partition's log. */
final class TransactionSpans {
    private final Map<Long, TransactionSpan> open = new TreeMap<>();
    private final Map<Long, Boolean> outcomes = new HashMap<>();

    /** By producer id, an uncommitted marker that a replica had when it loaded its producers. */
    private final Map<Long, RecordBatch> loadedMarkers = new HashMap<>();

    /**
     * A snapshot in Apache's format does not say that a marker is above the high watermark. So after a start or a
     * truncation, a replica may show such a transaction as ended. It must then really end that way: see {@link #contradicts}.
     */
    void onLoaded(RecordBatch uncommitted) {
        if (uncommitted.isControlBatch() && uncommitted.endTransactionMarker() != null) {
            loadedMarkers.putIfAbsent(uncommitted.producerId(), uncommitted);
        }
    }

    /** Whether a replica may have shown the producer's open transaction with another outcome. Call before {@link #end}. */
    boolean contradicts(RecordBatch marker, boolean commit) {
        return Boolean.valueOf(!commit).equals(loadedOutcome(marker.producerId()));
    }

    private Boolean loadedOutcome(long producerId) {
        TransactionSpan span = open.get(producerId);
        RecordBatch marker = loadedMarkers.get(producerId);
        return span == null || marker == null || marker.baseOffset() <= span.firstOffset
                ? null
                : marker.endTransactionMarker().controlType() == ControlRecordType.COMMIT;
    }

    /** A transactional batch is committed; returns the span it belongs to. */
    TransactionSpan begin(RecordBatch batch) {
        TransactionSpan span = open.computeIfAbsent(batch.producerId(), id -> new TransactionSpan(batch.baseOffset()));
        span.batches.add(batch.baseOffset());
        return span;
    }

    /** A marker is committed; returns the span that it ends, null when there is none. */
    TransactionSpan end(RecordBatch marker, boolean commit) {
        loadedMarkers.remove(marker.producerId());
        TransactionSpan span = open.remove(marker.producerId());
        if (span != null) {
            span.batches.forEach(offset -> outcomes.put(offset, commit));
        }
        return span;
    }

    /** Returns whether the batch's transaction was committed. Returns null if it is open or the batch is not transactional. */
    Boolean outcome(RecordBatch batch) {
        Boolean known = outcomes.get(batch.baseOffset());
        return known != null ? known : loadedOutcome(batch.producerId());
    }

    /**
     * Returns the last stable offset of a log that is committed up to {@code committedEnd}. A replica need not know the batches below
     * {@code logStart}.
     */
    long lastStableOffset(long logStart, long committedEnd) {
        long stable = committedEnd;
        for (Map.Entry<Long, TransactionSpan> span : open.entrySet()) {
            if (loadedOutcome(span.getKey()) == null) {
                for (long offset : span.getValue().batches) {
                    stable = offset < logStart ? stable : Math.min(stable, offset);
                }
            }
        }
        return stable;
    }

    /** Returns the first offset of each open transaction, by producer id. */
    Map<Long, Long> open() {
        Map<Long, Long> shown = new TreeMap<>();
        open.forEach((producerId, span) -> shown.put(producerId, span.firstOffset));
        return shown;
    }
}
