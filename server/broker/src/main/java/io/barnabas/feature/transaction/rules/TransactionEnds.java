package io.barnabas.feature.transaction.rules;

import static io.barnabas.feature.transaction.rules.ProducerIdAndEpoch.NO_PRODUCER_ID;
import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.coordinator.common.CoordinatorTimer;
import io.barnabas.coordinator.common.TransactionVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * Ends transactions. The producer decides, or the coordinator if the producer is fenced or too slow. Then the markers
 * are written to every partition, and the transaction is complete. After the decision is committed, only a failure of
 * the coordinator interrupts this, and the next coordinator continues.
 */
final class TransactionEnds {
    private static final Backoff BACKOFF = new Backoff(100, 10_000);

    private final int coordinatorEpoch;
    private final Transactions transactions;
    private final TransactionWrites writes;
    private final TransactionMarkers markers;
    private final CoordinatorTimer timer;
    private final TransactionLogger log;

    TransactionEnds(
            int coordinatorEpoch,
            Transactions transactions,
            TransactionWrites writes,
            TransactionMarkers markers,
            CoordinatorTimer timer,
            TransactionLogger log) {
        this.coordinatorEpoch = coordinatorEpoch;
        this.transactions = transactions;
        this.writes = writes;
        this.markers = markers;
        this.timer = timer;
        this.log = log;
    }

    /** Handles EndTxn of transaction version 1. */
    CoordinatorResult end(
            long nowMs, String transactionalId, ProducerIdAndEpoch producer, boolean commit, Consumer<Errors> reply) {
        TransactionEntry entry = transactions.find(transactionalId);
        Errors known = TransactionPartitions.check(entry, producer);
        if (entry == null || known != Errors.NONE) {
            return CoordinatorResult.respond(() -> reply.accept(known));
        }
        // A producer that has just left version 2 may abort a transaction whose first write has failed.
        boolean abortsEmpty =
                !commit && entry.state().isIdle() && entry.metadata().version() == TransactionVersion.V2;
        if (entry.state() == TransactionState.ONGOING || abortsEmpty) {
            TransactionMetadata next =
                    entry.metadata().prepared(commit, producer.epoch(), TransactionVersion.V1, NO_PRODUCER_ID, nowMs);
            return prepare(next, () -> onPrepared(transactionalId), reply);
        }
        // A prepared end of version 2 has raised the epoch, so this request is about the next transaction.
        Errors answer = entry.state().isPrepare() && entry.metadata().version() == TransactionVersion.V2
                ? Errors.CONCURRENT_TRANSACTIONS
                : whenEnded(entry.state(), commit);
        if (answer == Errors.INVALID_TXN_STATE) {
            log.debug(
                    "TransactionalId: {}'s state is {}, but received transaction marker result to send: {}",
                    transactionalId,
                    entry.state().displayName(),
                    commit ? "COMMIT" : "ABORT");
        }
        return CoordinatorResult.respond(() -> reply.accept(answer));
    }

    /** The error code of EndTxn for a transaction that is not open. Often the request is a retry. */
    private static Errors whenEnded(TransactionState state, boolean commit) {
        return switch (state) {
            case COMPLETE_COMMIT -> commit ? Errors.NONE : Errors.INVALID_TXN_STATE;
            case COMPLETE_ABORT -> commit ? Errors.INVALID_TXN_STATE : Errors.NONE;
            case PREPARE_COMMIT -> commit ? Errors.CONCURRENT_TRANSACTIONS : Errors.INVALID_TXN_STATE;
            case PREPARE_ABORT -> commit ? Errors.INVALID_TXN_STATE : Errors.CONCURRENT_TRANSACTIONS;
            case EMPTY -> Errors.INVALID_TXN_STATE;
            default -> throw new IllegalStateException("State " + state + " is never written");
        };
    }

    /**
     * Handles EndTxn of transaction version 2, which raises the epoch. The epoch in the request names the transaction:
     *
     * <ul>
     *   <li>The current epoch names the open one. If none is open, the producer may still abort, because it cannot know whether a write
     *       is on its way. The new epoch fences that write.
     *   <li>The epoch before it names the one that has just completed: the request is a retry, or the coordinator has aborted.
     *   <li>Any other is refused. So is a delayed request that arrives when the next transaction has begun.
     * </ul>
     */
    CoordinatorResult end(EndTransactionRequest request, Consumer<ProducerEpochResult> reply) {
        TransactionEntry entry = transactions.find(request.transactionalId());
        if (entry == null || entry.isBusy()) {
            return refuse(entry == null ? Errors.INVALID_PRODUCER_ID_MAPPING : Errors.CONCURRENT_TRANSACTIONS, reply);
        }
        TransactionMetadata metadata = entry.metadata();
        if (metadata.hasCompleted(request.producer())) {
            if (request.commit() != (metadata.state() == TransactionState.COMPLETE_COMMIT)) {
                // A commit can come after the coordinator's own abort. Kafka Streams recovers from that only if it is
                // fenced (KAFKA-20785).
                return refuse(request.commit() ? Errors.PRODUCER_FENCED : Errors.INVALID_TXN_STATE, reply);
            }
            // The coordinator's own abort may have taken the last epoch. An empty abort then gives the producer another
            // id.
            return metadata.producer().isFence()
                    ? raiseEpoch(entry, request, reply)
                    : CoordinatorResult.respond(() -> reply.accept(ProducerEpochResult.of(metadata.producer())));
        }
        Errors known = TransactionPartitions.checkInVersion2(entry, request.producer());
        if (known != Errors.NONE) {
            return refuse(known, reply);
        }
        return request.commit() && metadata.state() != TransactionState.ONGOING
                ? refuse(Errors.INVALID_TXN_STATE, reply)
                : raiseEpoch(entry, request, reply);
    }

    private static CoordinatorResult refuse(Errors error, Consumer<ProducerEpochResult> reply) {
        return TransactionWrites.refuse(
                error, TransactionVersion.V2, answer -> reply.accept(ProducerEpochResult.failed(answer)));
    }

    private CoordinatorResult raiseEpoch(
            TransactionEntry entry, EndTransactionRequest request, Consumer<ProducerEpochResult> reply) {
        short epoch = request.producer().epoch();
        long nextId = ProducerIdAndEpoch.isExhausted(epoch) ? request.freshProducerId() : NO_PRODUCER_ID;
        if (ProducerIdAndEpoch.isExhausted(epoch) && nextId == NO_PRODUCER_ID) {
            return CoordinatorResult.respond(() -> reply.accept(ProducerEpochResult.withoutProducerId()));
        }
        TransactionMetadata next = entry.metadata()
                .prepared(request.commit(), (short) (epoch + 1), TransactionVersion.V2, nextId, request.nowMs());
        return fence(
                entry,
                next,
                error -> reply.accept(
                        error == Errors.NONE
                                ? ProducerEpochResult.of(next.nextProducer())
                                : ProducerEpochResult.failed(error)));
    }

    /** Aborts the open transaction, with an epoch that fences its producer. */
    CoordinatorResult abort(long nowMs, TransactionEntry entry, Consumer<Errors> reply) {
        TransactionMetadata open = entry.metadata();
        short epoch = open.producer().isFence() ? open.producerEpoch() : (short) (open.producerEpoch() + 1);
        return fence(entry, open.prepared(false, epoch, open.version(), NO_PRODUCER_ID, nowMs), reply);
    }

    /** Prepares an end that has a new epoch. An earlier InitProducerId can then no longer be repeated. */
    private CoordinatorResult fence(TransactionEntry entry, TransactionMetadata next, Consumer<Errors> reply) {
        Runnable onCommitted = () -> {
            entry.forgetFormer();
            onPrepared(next.transactionalId());
        };
        return prepare(next, onCommitted, reply);
    }

    private CoordinatorResult prepare(TransactionMetadata next, Runnable onCommitted, Consumer<Errors> reply) {
        return writes.write(next, onCommitted, error -> {
            if (error != Errors.NONE) {
                log.info(
                        "Returning {} for the EndTransaction request of {} ({}) and sending no markers: could not"
                                + " append {} to the transaction log in coordinator epoch {}",
                        error,
                        next.transactionalId(),
                        next.state() == TransactionState.PREPARE_COMMIT ? "COMMIT" : "ABORT",
                        next,
                        coordinatorEpoch);
            }
            reply.accept(error);
        });
    }

    /** Continues after this or a former coordinator has committed the decision to commit or abort. */
    void onPrepared(String transactionalId) {
        TransactionEntry entry = requireNonNull(transactions.find(transactionalId));
        if (entry.unmarked().isEmpty()) {
            // It never touched a partition.
            completeLater(transactionalId, 0, 1);
            return;
        }
        TransactionMetadata metadata = entry.metadata();
        markers.send(
                new TransactionMarker(
                        transactionalId,
                        metadata.producer(),
                        metadata.state() == TransactionState.PREPARE_COMMIT,
                        coordinatorEpoch,
                        metadata.version()),
                new ArrayList<>(entry.unmarked()));
    }

    CoordinatorResult onMarkersWritten(long nowMs, TransactionMarker marker, Collection<TopicPartition> partitions) {
        TransactionEntry entry = transactions.find(marker.transactionalId());
        // Ignore the markers of a former term. Markers of this term may still be in flight, and could end the next
        // transaction if this one completed before they are written.
        if (entry == null || marker.coordinatorEpoch() != coordinatorEpoch || !entry.awaits(marker)) {
            return CoordinatorResult.nothing();
        }
        entry.onMarked(partitions);
        return maybeComplete(nowMs, marker.transactionalId(), 1);
    }

    void onMarkerOutdated(TransactionMarker marker) {
        TransactionEntry entry = transactions.find(marker.transactionalId());
        if (entry != null && entry.awaits(marker) && !entry.isOutdated()) {
            log.warn(
                    "A partition knows a later transaction than {}. This coordinator is deposed, or its log has lost"
                            + " records. It fences the producer, which gets another id when it restarts",
                    marker);
            entry.setOutdated();
        }
    }

    private CoordinatorResult maybeComplete(long nowMs, String transactionalId, int attempt) {
        TransactionEntry entry = transactions.find(transactionalId);
        if (entry == null
                || entry.isUncommitted()
                || !entry.state().isPrepare()
                || !entry.unmarked().isEmpty()) {
            return CoordinatorResult.nothing();
        }
        return writes.write(entry.metadata().completed(entry.isOutdated(), nowMs), () -> {}, error -> {
            // No retry: when this broker stops leading, the term cancels its timers.
            if (error != Errors.NONE && !entry.isUncommitted()) {
                log.debug("Completion of {} is written again: {}", transactionalId, error);
                completeLater(transactionalId, BACKOFF.afterFailures(attempt), attempt + 1);
            }
        });
    }

    private void completeLater(String transactionalId, long delayMs, int attempt) {
        timer.schedule("complete " + transactionalId, delayMs, nowMs -> maybeComplete(nowMs, transactionalId, attempt));
    }

    List<String> timedOut(long nowMs) {
        List<String> timedOut = new ArrayList<>();
        for (TransactionEntry entry : transactions.all()) {
            if (isTimedOut(entry, nowMs)) {
                timedOut.add(entry.metadata().transactionalId());
            }
        }
        return timedOut;
    }

    private static boolean isTimedOut(TransactionEntry entry, long nowMs) {
        TransactionMetadata metadata = entry.metadata();
        return metadata.state() == TransactionState.ONGOING
                && !entry.isUncommitted()
                && metadata.startMs() + metadata.timeoutMs() < nowMs;
    }

    CoordinatorResult abortTimedOut(long nowMs, String transactionalId) {
        TransactionEntry entry = transactions.find(transactionalId);
        if (entry == null || !isTimedOut(entry, nowMs)) {
            return CoordinatorResult.nothing();
        }
        return abort(nowMs, entry, error -> {
            if (error == Errors.NONE) {
                log.info(
                        "Completed rollback of ongoing transaction for transactionalId {} due to timeout",
                        transactionalId);
            } else {
                log.warn(
                        "Rollback of ongoing transaction for transactionalId {} failed due to error {}",
                        transactionalId,
                        error);
            }
        });
    }
}
