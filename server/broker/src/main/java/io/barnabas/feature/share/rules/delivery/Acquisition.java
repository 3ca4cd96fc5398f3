package io.barnabas.feature.share.rules.delivery;

import io.barnabas.feature.share.rules.delivery.OffsetRuns.Run;
import io.barnabas.feature.share.rules.state.DeliveryState;
import io.barnabas.feature.share.rules.state.StateBatch;
import java.util.ArrayList;
import java.util.List;

/**
 * Locks records for one fetch. The caller offers the batches of the log in their order, from {@link InFlightRecords#nextOffset}
 * on. Nothing else may change the records meanwhile.
 */
public final class Acquisition {
    /** The most records that rounding up to the end of a batch adds. A compressed batch can have millions. */
    static final int MAX_EXCESS = 10_000;

    private final InFlightRecords records;
    private final AcquireRequest request;
    private final long deadlineMs;
    private final long firstNewOffset;
    private final long stopOffset;
    private final List<StateBatch> acquired = new ArrayList<>();
    private long position;
    private long wanted;

    /** The number of new records that may still be put in flight. */
    private long room;

    public Acquisition(InFlightRecords records, AcquireRequest request, DeliveryLimits limits, long nowMs) {
        this.records = records;
        this.request = request;
        this.deadlineMs = nowMs + limits.lockMs();
        this.firstNewOffset = records.endOffset();
        this.stopOffset = stopOffset(records, limits.maxDeliveries());
        this.position = records.nextOffset(limits);
        this.wanted = request.maxRecords();
        this.room = limits.maxInFlight() - records.size();
    }

    /**
     * The offset at which an acquisition stops, to isolate records that fail repeatedly. A record that crashes its consumer fails all
     * records that come with it. So records that have used half of their deliveries come without others and in smaller portions, and for
     * the last delivery one by one. As in Apache Kafka, a limit of 2 has no such protection: one lost connection would slow down all its
     * records.
     */
    private static long stopOffset(InFlightRecords records, int maxDeliveries) {
        int suspectCount = Math.max(2, (maxDeliveries + 1) / 2);
        boolean isFirst = true;
        for (Run<RecordStatus> run : records.inFlight()) {
            int count = run.value().deliveryCount();
            if (run.value().isAvailable() && count >= suspectCount) {
                long portion = count + 1 >= maxDeliveries ? 1 : Math.max(1, run.length() / 2);
                return isFirst ? run.from() + portion : run.from();
            }
            isFirst &= !run.value().isAvailable();
        }
        return InFlightRecords.NONE;
    }

    /** Whether to offer another batch. */
    public boolean wantsMore() {
        return wanted > 0 && position < stopOffset && (position < firstNewOffset || room > 0);
    }

    /** Skips the offsets from the last batch up to this one, for which the log has nothing to deliver. */
    public void skipTo(long offset) {
        if (offset > position) {
            records.skip(position, offset);
            position = offset;
        }
    }

    /** Offers the next batch. Returns whether any of its records was locked. */
    public boolean offer(long from, long to) {
        skipTo(from);
        long wantedBefore = wanted;
        int excess = request.isExact() ? 0 : MAX_EXCESS;
        for (Run<RecordStatus> run : records.between(position, Math.min(to, stopOffset))) {
            long length = run.value().isAvailable() ? Math.min(run.length(), wanted + excess) : 0;
            if (run.from() >= firstNewOffset) {
                length = room > 0 ? Math.min(length, room + excess) : 0;
                room -= length;
            }
            if (length > 0) {
                lock(run.from(), run.from() + length, run.value().deliveryCount() + 1);
                wanted -= length;
            }
        }
        position = Math.max(position, to);
        return wanted < wantedBefore;
    }

    private void lock(long from, long to, int deliveryCount) {
        records.lock(from, to, deliveryCount, request.owner(), deadlineMs);
        long first = from;
        if (!acquired.isEmpty()) {
            StateBatch last = acquired.get(acquired.size() - 1);
            boolean isFull = !request.isExact() && from - last.firstOffset() >= request.rangeSize();
            if (last.lastOffset() + 1 == from && last.deliveryCount() == deliveryCount && !isFull) {
                first = acquired.remove(acquired.size() - 1).firstOffset();
            }
        }
        acquired.add(new StateBatch(first, to - 1, DeliveryState.ACQUIRED, (short) deliveryCount));
    }

    /** The locked records, in ascending order. */
    public List<StateBatch> acquired() {
        return acquired;
    }
}
