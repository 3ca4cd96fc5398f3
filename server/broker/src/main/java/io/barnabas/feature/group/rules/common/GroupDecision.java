package io.barnabas.feature.group.rules.common;

import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.CoordinatorResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Collects the consequences of one event: records to write and actions that follow. */
public final class GroupDecision {
    private final long nowMs;
    private final List<CoordinatorRecord> records = new ArrayList<>();
    private final List<Runnable> onCommitted = new ArrayList<>();
    private final List<Consumer<Errors>> onFailed = new ArrayList<>();

    private boolean divisible;

    public GroupDecision(long nowMs) {
        this.nowMs = nowMs;
    }

    /** The time of the event, in ms since the epoch. */
    public long nowMs() {
        return nowMs;
    }

    /** Adds records to write. Exactly one of the two callbacks is called when they, and all earlier ones, are committed. */
    public void write(List<CoordinatorRecord> newRecords, Runnable committed, Consumer<Errors> failed) {
        records.addAll(newRecords);
        onCommitted.add(committed);
        onFailed.add(failed);
    }

    /**
     * Declares that the records need not be written atomically. If they are too large for one batch, the first ones may be written alone.
     */
    public void allowSeveralBatches() {
        divisible = true;
    }

    public CoordinatorResult result() {
        if (onCommitted.isEmpty()) {
            return CoordinatorResult.nothing();
        }
        return new CoordinatorResult(
                records,
                null,
                true,
                divisible,
                () -> onCommitted.forEach(Runnable::run),
                error -> onFailed.forEach(failed -> failed.accept(error)));
    }
}
