package io.barnabas.server.replica.append;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Partition;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.producer.VerificationGuard;
import io.barnabas.storage.validation.AppendOrigin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds appends that would begin a transaction in a partition while its coordinator verifies them, or adds the partition (KIP-890). Later batches of the
 * same producer wait behind the first one, to keep their order. Other producers continue.
 */
final class PendingVerifications implements AppendCheck {
    /** The maximum number of waiting appends per producer. Clients have 5 requests in flight. Memory has a separate limit. */
    private static final int MAX_WAITING = 1_000;

    private final HostedPartition hosted;
    private final Map<Producer, Verification> byProducer = new LinkedHashMap<>();

    private record Producer(long id, short epoch) {}

    private record Verification(VerificationGuard guard, TransactionVersion version, List<PartitionAppend> waiting) {}

    PendingVerifications(HostedPartition hosted) {
        this.hosted = hosted;
    }

    @Override
    public Result check(PartitionAppend append) {
        TransactionCheck check = append.transactionCheck();
        if (check == null) {
            if (!byProducer.isEmpty() && append.isMarkerOfVersion1()) {
                onMarkerOfVersion1(requireNonNull(append.firstBatch()));
            }
            return Step.CONTINUE;
        }
        RecordBatch batch = append.firstBatch();
        if (batch == null || !batch.isTransactional() || !batch.hasProducerId()) {
            return Step.CONTINUE;
        }
        Producer producer = new Producer(batch.producerId(), batch.producerEpoch());
        Verification pending = byProducer.get(producer);
        if (pending != null) {
            return join(pending, append);
        }
        Partition partition = hosted.partition();
        VerificationGuard guard = partition.state() instanceof Leader && !partition.isFenced()
                ? partition.log().startVerification(producer.id(), producer.epoch(), batch.baseSequence())
                : null;
        if (guard == null) {
            // The log checks that the transaction is still open when it writes.
            append.context(AppendContext.CLIENT_IN_TRANSACTION);
            return Step.CONTINUE;
        }
        if (check.version() == TransactionVersion.V2) {
            // Each transaction has an epoch of its own, so its first batch is known even if the producer is not.
            partition.log().awaitRetry(producer.id(), producer.epoch(), 0);
        }
        if (!append.tryHoldCopies(0)) {
            return tooManyWait();
        }
        Verification begun = new Verification(guard, check.version(), new ArrayList<>(1));
        begun.waiting().add(append);
        byProducer.put(producer, begun);
        try {
            sendRequest(producer, begun, check);
        } catch (RuntimeException | Error e) {
            byProducer.remove(producer);
            throw e;
        }
        return Step.WAIT;
    }

    /** Refuses the batches of version 2 whose transaction this marker may end. It keeps their epoch, so it would not fence them. */
    private void onMarkerOfVersion1(RecordBatch marker) {
        Producer producer = new Producer(marker.producerId(), marker.producerEpoch());
        Verification pending = byProducer.get(producer);
        if (pending != null && pending.version() == TransactionVersion.V2) {
            onOutcome(producer, pending, Errors.CONCURRENT_TRANSACTIONS);
        }
    }

    private void sendRequest(Producer producer, Verification verification, TransactionCheck check) {
        TopicPartition tp = hosted.partition().topicPartition();
        check.verifier()
                .verify(
                        check.transactionalId(),
                        producer.id(),
                        producer.epoch(),
                        check.version(),
                        List.of(tp),
                        outcomes -> hosted.executeAlways(
                                () -> onOutcome(producer, verification, requireNonNull(outcomes.get(tp)))));
    }

    private static Result join(Verification pending, PartitionAppend append) {
        if (pending.waiting().size() >= MAX_WAITING || !append.tryHoldCopies(0)) {
            return tooManyWait();
        }
        pending.waiting().add(append);
        return Step.WAIT;
    }

    private static Result tooManyWait() {
        return new Reject(Errors.REQUEST_TIMED_OUT.exception("Too many requests wait for a verification"));
    }

    private static void resume(PartitionAppend append, @Nullable VerificationGuard guard) {
        append.context(new AppendContext(AppendOrigin.CLIENT, guard));
        append.resume(Step.CONTINUE);
    }

    private void onOutcome(Producer producer, Verification verification, Errors outcome) {
        assert hosted.owner().isCurrent();
        if (!byProducer.remove(producer, verification)) {
            return;
        }
        // Version 2 has no guard, because the marker of the previous transaction often arrives in between.
        // The marker of this one has a newer epoch, which fences the append.
        VerificationGuard guard = verification.version() == TransactionVersion.V2 ? null : verification.guard();
        for (PartitionAppend append : verification.waiting()) {
            TransactionCheck check = requireNonNull(append.transactionCheck());
            if (outcome == Errors.NONE) {
                resume(append, guard);
            } else {
                append.resume(new Reject(check.refusal(outcome)));
            }
        }
    }

    /** Resumes the waiting appends if this broker no longer leads, or is fenced. They check themselves whether they may continue. */
    void onRoleChange() {
        Partition partition = hosted.partition();
        if (byProducer.isEmpty() || (partition.state() instanceof Leader && !partition.isFenced())) {
            return;
        }
        List<Verification> given = new ArrayList<>(byProducer.values());
        byProducer.clear();
        given.forEach(verification -> verification.waiting().forEach(append -> resume(append, verification.guard())));
    }
}
