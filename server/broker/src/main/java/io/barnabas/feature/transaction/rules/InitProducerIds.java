package io.barnabas.feature.transaction.rules;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.coordinator.common.TransactionVersion;
import java.util.function.Consumer;

/**
 * Handles InitProducerId with a transactional id. It increments the epoch of the producer id, which fences the previous
 * producer. When the epochs are used up, it assigns another producer id. It first aborts an open transaction.
 */
final class InitProducerIds {
    private final TransactionConfig config;
    private final TopicPartition partition;
    private final Transactions transactions;
    private final TransactionWrites writes;
    private final TransactionEnds ends;
    private final TransactionLogger log;

    InitProducerIds(
            TransactionConfig config,
            TopicPartition partition,
            Transactions transactions,
            TransactionWrites writes,
            TransactionEnds ends,
            TransactionLogger log) {
        this.config = config;
        this.partition = partition;
        this.transactions = transactions;
        this.writes = writes;
        this.ends = ends;
        this.log = log;
    }

    CoordinatorResult init(InitProducerIdRequest request, Consumer<ProducerEpochResult> reply) {
        if (request.timeoutMs() <= 0 || request.timeoutMs() > config.maxTimeoutMs()) {
            return refuse(Errors.INVALID_TRANSACTION_TIMEOUT, reply);
        }
        TransactionEntry entry = transactions.find(request.transactionalId());
        if (entry == null) {
            return first(request, reply);
        }
        if (entry.isBusy()) {
            return refuse(Errors.CONCURRENT_TRANSACTIONS, reply);
        }
        if (isFenced(entry, request)) {
            log.info(
                    "Expected producer {} of {} matches neither the current {} nor the previous {}",
                    request.expected(),
                    request.transactionalId(),
                    entry.metadata().producer(),
                    entry.former());
            return TransactionWrites.refuse(
                    Errors.PRODUCER_FENCED,
                    versionOf(request),
                    error -> reply.accept(ProducerEpochResult.failed(error)));
        }
        if (entry.state().isIdle()) {
            return renew(entry, request, reply);
        }
        if (entry.state() == TransactionState.ONGOING) {
            // No producer gets the epoch of the abort. The producer retries and gets the next one.
            return ends.abort(
                    request.nowMs(),
                    entry,
                    error -> reply.accept(
                            ProducerEpochResult.failed(error == Errors.NONE ? Errors.CONCURRENT_TRANSACTIONS : error)));
        }
        throw new IllegalStateException(
                request.transactionalId() + " is in state " + entry.state() + ", which is never written");
    }

    private static CoordinatorResult refuse(Errors error, Consumer<ProducerEpochResult> reply) {
        return CoordinatorResult.respond(() -> reply.accept(ProducerEpochResult.failed(error)));
    }

    private CoordinatorResult first(InitProducerIdRequest request, Consumer<ProducerEpochResult> reply) {
        if (!transactions.mayGrow(request.transactionalId(), request.nowMs())) {
            return refuse(Errors.COORDINATOR_NOT_AVAILABLE, reply);
        }
        if (!request.hasFreshProducerId()) {
            return CoordinatorResult.respond(() -> reply.accept(ProducerEpochResult.withoutProducerId()));
        }
        return give(request, new ProducerIdAndEpoch(request.freshProducerId(), (short) 0), request.expected(), reply);
    }

    /** Whether the request has an outdated producer id or epoch and is not a retry. */
    private static boolean isFenced(TransactionEntry entry, InitProducerIdRequest request) {
        ProducerIdAndEpoch expected = request.expected();
        ProducerIdAndEpoch current = entry.metadata().producer();
        if (!request.hasExpected() || current.epoch() == ProducerIdAndEpoch.NO_EPOCH) {
            return false;
        }
        return !expected.equals(current) && !isRetry(entry, request);
    }

    /**
     * Whether the producer has not seen its newest epoch: the request repeats one whose response was lost, or the end of a transaction of
     * version 2 has raised the epoch. After a failover, only a record of version 2 shows that.
     */
    private static boolean isRetry(TransactionEntry entry, InitProducerIdRequest request) {
        return request.hasExpected()
                && (request.expected().equals(entry.former())
                        || entry.metadata().wasRequestedBy(request.expected())
                        || entry.metadata().hasCompleted(request.expected()));
    }

    private CoordinatorResult renew(
            TransactionEntry entry, InitProducerIdRequest request, Consumer<ProducerEpochResult> reply) {
        ProducerIdAndEpoch current = entry.metadata().producer();
        if (isRetry(entry, request) && !current.isFence()) {
            return give(request, current, request.expected(), reply);
        }
        if (!ProducerIdAndEpoch.isExhausted(current.epoch())) {
            ProducerIdAndEpoch next = new ProducerIdAndEpoch(current.producerId(), (short) (current.epoch() + 1));
            return give(request, next, request.expected(), reply);
        }
        if (!request.hasFreshProducerId()) {
            return CoordinatorResult.respond(() -> reply.accept(ProducerEpochResult.withoutProducerId()));
        }
        return give(request, new ProducerIdAndEpoch(request.freshProducerId(), (short) 0), request.expected(), reply);
    }

    /** A producer that only requests its next epoch keeps version 2, even if the feature has gone off. */
    private TransactionVersion versionOf(InitProducerIdRequest request) {
        TransactionEntry entry = transactions.find(request.transactionalId());
        boolean continues =
                request.hasExpected() && entry != null && entry.metadata().version() == TransactionVersion.V2;
        return continues ? TransactionVersion.V2 : request.version();
    }

    private CoordinatorResult give(
            InitProducerIdRequest request,
            ProducerIdAndEpoch producer,
            ProducerIdAndEpoch former,
            Consumer<ProducerEpochResult> reply) {
        String transactionalId = request.transactionalId();
        TransactionMetadata next = TransactionMetadata.empty(
                        transactionalId, producer, request.timeoutMs(), request.nowMs())
                .requestedBy(former, versionOf(request));
        return writes.write(
                next, () -> requireNonNull(transactions.find(transactionalId)).onInitialized(former), error -> {
                    if (error != Errors.NONE) {
                        log.info(
                                "Returning {} error code to client for {}'s InitProducerId request",
                                error,
                                transactionalId);
                        reply.accept(ProducerEpochResult.failed(error));
                        return;
                    }
                    log.info(
                            "Initialized transactionalId {} with producerId {} and producer epoch {} on partition {}",
                            transactionalId,
                            producer.producerId(),
                            producer.epoch(),
                            partition);
                    reply.accept(ProducerEpochResult.of(producer));
                });
    }
}
