package io.barnabas.coordinator.group.common;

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

    public GroupDecision(long nowMs) {
        this.nowMs = nowMs;
    }

    /** Ms since the epoch. */
    public long nowMs() {
        return nowMs;
    }

    /** Adds records to write. Exactly one of the two callbacks is called afterwards. */
    public void write(List<CoordinatorRecord> newRecords, Runnable committed, Consumer<Errors> failed) {
        records.addAll(newRecords);
        onCommitted.add(committed);
        onFailed.add(failed);
    }

    public CoordinatorResult result() {
        if (onCommitted.isEmpty()) {
            return CoordinatorResult.nothing();
        }
        return CoordinatorResult.write(
                records,
                () -> onCommitted.forEach(Runnable::run),
                error -> onFailed.forEach(failed -> failed.accept(error)));
    }
}
