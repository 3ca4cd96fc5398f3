package io.barnabas.storage.log;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.record.MemoryRecords;
import io.barnabas.storage.validation.ValidatedRecords;
import org.jspecify.annotations.Nullable;

/** One batch that is appended to a leader's log, and its result. Used by one thread at a time. */
public final class LeaderAppend {
    private final MemoryRecords records;
    private final boolean needsAllReplicas;
    private AppendContext context;
    private @Nullable ValidatedRecords valid;
    private @Nullable LogAppendInfo info;
    private @Nullable RuntimeException failure;

    /**
     * Creates an append that has no result yet.
     *
     * @param records the batch; its base offset and leader epoch are written into these bytes
     * @param context the origin of the batch, which decides what is checked
     * @param needsAllReplicas whether it is refused when too few replicas are in sync (acks=all)
     */
    public LeaderAppend(MemoryRecords records, AppendContext context, boolean needsAllReplicas) {
        this.records = records;
        this.context = context;
        this.needsAllReplicas = needsAllReplicas;
    }

    public MemoryRecords records() {
        return records;
    }

    public AppendContext context() {
        return context;
    }

    /** Replaces the context. Call it before the append. */
    public void context(AppendContext other) {
        context = other;
    }

    public boolean needsAllReplicas() {
        return needsAllReplicas;
    }

    /** Sets the result of a batch that is in the log. */
    public void complete(LogAppendInfo appended) {
        info = appended;
    }

    /** Sets the reason why the batch is not in the log. */
    public void refuse(RuntimeException reason) {
        failure = reason;
    }

    /** Whether the result is known. */
    public boolean isSettled() {
        return info != null || failure != null;
    }

    /** The reason why the batch was refused, or null. */
    public @Nullable RuntimeException failure() {
        return failure;
    }

    /**
     * Returns the result of the append.
     *
     * @throws RuntimeException the reason, if the batch was refused
     */
    public LogAppendInfo infoOrThrow() {
        if (failure != null) {
            throw failure;
        }
        return requireNonNull(info);
    }

    /** Whether the log has the records in another format or codec than the producer sent. */
    public boolean isRewritten() {
        return valid != null && valid.rewritten();
    }

    /** Sets the result of the validation, so that the log does not repeat it. */
    public void validated(ValidatedRecords batch) {
        valid = batch;
    }

    boolean isValidated() {
        return valid != null;
    }

    ValidatedRecords valid() {
        return requireNonNull(valid);
    }
}
