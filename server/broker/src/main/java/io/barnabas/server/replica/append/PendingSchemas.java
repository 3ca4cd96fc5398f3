package io.barnabas.server.replica.append;

import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.compression.BufferSupplier;
import io.barnabas.common.record.compression.DecompressionBudget;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.validation.RecordSchemas;
import io.barnabas.storage.validation.RecordValidationException;
import io.barnabas.storage.validation.SchemaFields;
import io.barnabas.storage.validation.SchemaIds;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Holds appends with unknown schema ids while the schema registry is queried. Later batches of the same connection wait behind them, to
 * keep their order. Other producers continue.
 */
final class PendingSchemas implements AppendCheck {
    /**
     * The maximum number of waiting appends per partition. Their memory and the registry's response time have separate limits.
     */
    private static final int MAX_WAITING = 1_000;

    /** The buffers for decompression, shared by all partitions. */
    private static final BufferSupplier BUFFERS = new BufferSupplier(16);

    private final HostedPartition hosted;
    private final Map<String, Queue<Waiting>> byConnection = new HashMap<>();
    private int size;

    /**
     * A waiting append, with the future result of its validation.
     *
     * @param verdict null if the records are valid
     */
    private record Waiting(PartitionAppend append, CompletableFuture<RecordValidationException> verdict) {}

    PendingSchemas(HostedPartition hosted) {
        this.hosted = hosted;
    }

    @Override
    public Result check(PartitionAppend append) {
        if (append.schemaIds() == null) {
            return Step.CONTINUE;
        }
        RecordSchemas schemas = append.decompressed() != null
                ? append.decompressed().schemas()
                : read(append, hosted.partition().log(), null);
        if (schemas == null && size == 0) {
            return Step.CONTINUE;
        }
        Queue<Waiting> earlier = byConnection.get(append.connection());
        if (schemas == null && earlier == null) {
            return Step.CONTINUE;
        }
        CompletableFuture<RecordValidationException> verdict =
                schemas == null ? CompletableFuture.completedFuture(null) : schemas.verdict();
        if (earlier == null && verdict.isDone()) {
            return resultOf(append, verdict.join());
        }
        long schemaBytes = schemas == null || append.decompressed() != null ? 0 : schemas.heapBytes();
        if (size == MAX_WAITING || !append.tryHoldCopies(schemaBytes)) {
            return append.rejection(
                    Errors.REQUEST_TIMED_OUT.exception("Too many requests wait for the schema registry"));
        }
        byConnection
                .computeIfAbsent(append.connection(), connection -> new ArrayDeque<>())
                .add(new Waiting(append, verdict));
        size++;
        verdict.thenRun(() -> hosted.executeAlways(() -> release(append.connection())));
        return Step.WAIT;
    }

    /** Continues the connection's waiting appends in order, up to the first one without a verdict. */
    private void release(String connection) {
        assert hosted.owner().isCurrent();
        Queue<Waiting> waiting = byConnection.get(connection);
        while (waiting != null
                && !waiting.isEmpty()
                && waiting.element().verdict().isDone()) {
            Waiting first = waiting.remove();
            size--;
            first.append().resume(resultOf(first.append(), first.verdict().join()));
        }
        if (waiting != null && waiting.isEmpty()) {
            byConnection.remove(connection);
        }
    }

    private static Result resultOf(PartitionAppend append, @Nullable RecordValidationException verdict) {
        return verdict == null ? Step.CONTINUE : append.rejection(verdict);
    }

    /**
     * Reads the schema ids of the records, on any thread. Returns null if the topic needs none.
     *
     * @param budget null for records that are not compressed
     */
    static @Nullable RecordSchemas read(
            PartitionAppend append, @Nullable PartitionLog log, @Nullable DecompressionBudget budget) {
        SchemaFields fields = log == null ? SchemaFields.NONE : log.config().schemaFields();
        SchemaIds ids = append.schemaIds();
        return log == null || ids == null || fields == SchemaFields.NONE
                ? null
                : RecordSchemas.read(
                        append.topic(),
                        append.records(),
                        fields,
                        ids,
                        log.config().maxMessageBytes(),
                        BUFFERS.limitedBy(budget));
    }
}
