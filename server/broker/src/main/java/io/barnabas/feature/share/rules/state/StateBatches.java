package io.barnabas.feature.share.rules.state;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Calculates with lists of batches that are in ascending order and do not overlap. */
public final class StateBatches {
    private StateBatches() {}

    /** Whether the batches are such a list, and can be stored. */
    static boolean areValid(List<StateBatch> batches) {
        long previous = -1;
        for (StateBatch batch : batches) {
            if (batch.firstOffset() <= previous
                    || batch.lastOffset() < batch.firstOffset()
                    || batch.lastOffset() == Long.MAX_VALUE
                    || batch.deliveryCount() < 0
                    || batch.state() == DeliveryState.ACQUIRED) {
                return false;
            }
            previous = batch.lastOffset();
        }
        return true;
    }

    /** Gives each offset from the start on the later of its two states and the higher count, and joins equal neighbours. */
    static List<StateBatch> merge(List<StateBatch> stored, List<StateBatch> change, long startOffset) {
        List<StateBatch> merged = new ArrayList<>(stored.size() + change.size());
        long next = startOffset;
        int i = skip(stored, 0, next);
        int j = skip(change, 0, next);
        while (i < stored.size() || j < change.size()) {
            StateBatch old = i < stored.size() ? stored.get(i) : null;
            StateBatch fresh = j < change.size() ? change.get(j) : null;
            long first = Math.max(next, Math.min(firstOf(old), firstOf(fresh)));
            next = Math.min(boundaryAfter(first, old), boundaryAfter(first, fresh));
            StateBatch one = old != null && old.firstOffset() <= first ? old : fresh;
            StateBatch other = fresh != null && fresh.firstOffset() <= first ? fresh : old;
            if (one != null && other != null) {
                short count = (short) Math.max(one.deliveryCount(), other.deliveryCount());
                append(merged, new StateBatch(first, next - 1, later(one.state(), other.state()), count));
            }
            i = skip(stored, i, next);
            j = skip(change, j, next);
        }
        return merged;
    }

    /** The index of the first batch that reaches the offset. */
    private static int skip(List<StateBatch> batches, int from, long offset) {
        int index = from;
        while (index < batches.size() && batches.get(index).lastOffset() < offset) {
            index++;
        }
        return index;
    }

    private static long firstOf(@Nullable StateBatch batch) {
        return batch == null ? Long.MAX_VALUE : batch.firstOffset();
    }

    private static long boundaryAfter(long offset, @Nullable StateBatch batch) {
        return batch != null && batch.firstOffset() <= offset ? batch.lastOffset() + 1 : firstOf(batch);
    }

    private static DeliveryState later(DeliveryState stored, DeliveryState change) {
        return stored.isFinal() || change == DeliveryState.AVAILABLE ? stored : change;
    }

    private static void append(List<StateBatch> batches, StateBatch batch) {
        StateBatch last = batches.isEmpty() ? null : batches.get(batches.size() - 1);
        if (last != null
                && last.lastOffset() + 1 == batch.firstOffset()
                && last.state() == batch.state()
                && last.deliveryCount() == batch.deliveryCount()) {
            batches.set(
                    batches.size() - 1,
                    new StateBatch(last.firstOffset(), batch.lastOffset(), last.state(), last.deliveryCount()));
        } else {
            batches.add(batch);
        }
    }

    /** The number of offsets in a final state, at most {@link Integer#MAX_VALUE}. */
    public static int countFinal(List<StateBatch> batches) {
        long count = 0;
        for (StateBatch batch : batches) {
            count += batch.state().isFinal() ? batch.lastOffset() - batch.firstOffset() + 1 : 0;
        }
        return (int) Math.min(count, Integer.MAX_VALUE);
    }
}
