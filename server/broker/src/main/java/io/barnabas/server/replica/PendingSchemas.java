package io.barnabas.server.replica;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.compression.BufferSupplier;
import io.barnabas.partition.Leader;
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

/**
 * Appends with unknown schema ids wait here while the schema registry is asked. Later batches of the same connection wait
 * behind them, to keep their order. Other producers continue. All methods are called in an event of the partition's
 * owner.
 */
final class PendingSchemas implements AppendCheck {
    /**
     * The maximum number of waiting appends per partition. Their memory and the registry's response time have separate limits.
     */
    private static final int MAX_WAITING = 1_000;

    /** For decompression, shared by all partitions. */
    private static final BufferSupplier BUFFERS = new BufferSupplier(16);

    private final HostedPartition hosted;
    private final Map<String, Queue<Waiting>> byConnection = new HashMap<>();
    private int size;

    /** @param verdict null if the records are valid */
    private record Waiting(PartitionAppend append, CompletableFuture<RecordValidationException> verdict) {}

    PendingSchemas(HostedPartition hosted) {
        this.hosted = hosted;
    }

    @Override
    public Result check(PartitionAppend append) {
        SchemaIds schemaIds = append.schemaIds();
        if (schemaIds == null) {
            return Step.CONTINUE;
        }
        PartitionLog log = hosted.partition().log();
        SchemaFields fields = log == null ? SchemaFields.NONE : log.schemaFields();
        RecordSchemas schemas = fields == SchemaFields.NONE
                ? null
                : RecordSchemas.read(append.records(), fields, schemaIds, log.maxMessageBytes(), BUFFERS);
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
        if (size == MAX_WAITING) {
            return reject(append, Errors.REQUEST_TIMED_OUT.exception("Too many requests wait for the schema registry"));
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
        Queue<Waiting> waiting = byConnection.get(connection);
        while (waiting != null && !waiting.isEmpty() && waiting.peek().verdict().isDone()) {
            Waiting first = waiting.remove();
            size--;
            first.append().resume(resultOf(first.append(), first.verdict().join()));
        }
        if (waiting != null && waiting.isEmpty()) {
            byConnection.remove(connection);
        }
    }

    private Result resultOf(PartitionAppend append, RecordValidationException verdict) {
        return verdict == null ? Step.CONTINUE : reject(append, verdict);
    }

    private Result reject(PartitionAppend append, ApiException refusal) {
        RecordBatch batch = refusal.error() == Errors.INVALID_RECORD
                ? null
                : append.records().firstBatch();
        if (batch != null && batch.hasProducerId() && hosted.partition().state() instanceof Leader) {
            hosted.partition().log().awaitRetry(batch.producerId(), batch.producerEpoch(), batch.baseSequence());
        }
        hosted.traffic().mark(TrafficMetric.TOTAL_PRODUCE_REQUESTS, 1);
        hosted.traffic().mark(TrafficMetric.FAILED_PRODUCE_REQUESTS, 1);
        return new Reject(refusal);
    }
}
