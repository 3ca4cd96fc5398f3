package io.barnabas.feature.transaction.rules;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.coordinator.common.TransactionVersion;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Adds partitions to a transaction before anything is written to them. */
final class TransactionPartitions {
    private final Transactions transactions;
    private final TransactionWrites writes;

    TransactionPartitions(Transactions transactions, TransactionWrites writes) {
        this.transactions = transactions;
        this.writes = writes;
    }

    /**
     * Whether this producer owns the transactional id now. Uncommitted changes are ignored, also as a reason for a
     * final error. So is a producer id that is being replaced.
     */
    static Errors check(@Nullable TransactionEntry entry, ProducerIdAndEpoch producer) {
        if (entry != null && (entry.isUncommitted() || entry.metadata().isOverflowPending())) {
            return Errors.CONCURRENT_TRANSACTIONS;
        }
        if (entry == null || entry.metadata().producerId() != producer.producerId()) {
            return Errors.INVALID_PRODUCER_ID_MAPPING;
        }
        return entry.metadata().producerEpoch() == producer.epoch() ? Errors.NONE : Errors.PRODUCER_FENCED;
    }

    /** Like {@link #check}, for a request of transaction version 2. */
    static Errors checkInVersion2(@Nullable TransactionEntry entry, ProducerIdAndEpoch producer) {
        Errors known = check(entry, producer);
        if (entry != null
                && known == Errors.PRODUCER_FENCED
                && producer.epoch() > entry.metadata().producerEpoch()) {
            // Only a newer coordinator can have given out that epoch. This broker will soon hear that it is deposed.
            return Errors.NOT_COORDINATOR;
        }
        // No marker could raise the last epoch.
        return known == Errors.NONE && producer.isFence() ? Errors.PRODUCER_FENCED : known;
    }

    CoordinatorResult add(
            long nowMs,
            String transactionalId,
            ProducerIdAndEpoch producer,
            TransactionVersion version,
            Collection<TopicPartition> partitions,
            Consumer<Errors> reply) {
        TransactionEntry entry = transactions.find(transactionalId);
        Errors refusal = whyNotAdded(entry, producer, version);
        if (entry == null || refusal != Errors.NONE) {
            return TransactionWrites.refuse(refusal, version, reply);
        }
        if (entry.state() == TransactionState.ONGOING
                && entry.metadata().partitions().containsAll(partitions)) {
            return CoordinatorResult.respond(() -> reply.accept(Errors.NONE));
        }
        if (!transactions.mayGrow(transactionalId, nowMs)) {
            return CoordinatorResult.respond(() -> reply.accept(Errors.COORDINATOR_NOT_AVAILABLE));
        }
        // The producer uses its epoch. So an InitProducerId with the former one is late, and must not abort.
        entry.forgetFormer();
        return writes.write(entry.metadata().withPartitions(partitions, version, nowMs), () -> {}, reply);
    }

    private static Errors whyNotAdded(
            @Nullable TransactionEntry entry, ProducerIdAndEpoch producer, TransactionVersion version) {
        Errors known = version == TransactionVersion.V2 ? checkInVersion2(entry, producer) : check(entry, producer);
        boolean isEnding = entry != null
                && entry.state().isPrepare()
                && (known == Errors.NONE || entry.metadata().version() == TransactionVersion.V2);
        return isEnding ? Errors.CONCURRENT_TRANSACTIONS : known;
    }

    /**
     * Checks whether the partitions belong to the open transaction (KIP-890). The response is based on written records, so it waits until
     * those are committed.
     *
     * <p>While the producer's epoch comes from transaction version 2, the partitions are added instead. When that version is switched
     * off, Apache's Java client sends the rest of its transaction in version 1, without adding them. Such a write cannot be late, because
     * no transaction has ended with its epoch.
     */
    CoordinatorResult verify(
            long nowMs,
            String transactionalId,
            ProducerIdAndEpoch producer,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, Errors>> reply) {
        TransactionEntry entry = transactions.find(transactionalId);
        if (entry != null && entry.metadata().version() == TransactionVersion.V2) {
            return add(
                    nowMs,
                    transactionalId,
                    producer,
                    TransactionVersion.V2,
                    partitions,
                    error -> reply.accept(all(partitions, error)));
        }
        Map<TopicPartition, Errors> answer = verify(entry, producer, partitions);
        return CoordinatorResult.read(
                () -> reply.accept(answer),
                error -> reply.accept(all(partitions, TransactionWrites.asClientError(error))));
    }

    private static Map<TopicPartition, Errors> verify(
            @Nullable TransactionEntry entry, ProducerIdAndEpoch producer, Collection<TopicPartition> partitions) {
        if (entry == null || entry.metadata().producerId() != producer.producerId()) {
            return all(partitions, Errors.INVALID_PRODUCER_ID_MAPPING);
        }
        if (entry.metadata().producerEpoch() != producer.epoch()) {
            return all(partitions, Errors.PRODUCER_FENCED);
        }
        if (entry.state().isPrepare()) {
            return all(partitions, Errors.CONCURRENT_TRANSACTIONS);
        }
        Map<TopicPartition, Errors> outcome = new LinkedHashMap<>();
        for (TopicPartition partition : partitions) {
            boolean contained = entry.metadata().partitions().contains(partition);
            outcome.put(partition, contained ? Errors.NONE : Errors.TRANSACTION_ABORTABLE);
        }
        return outcome;
    }

    private static Map<TopicPartition, Errors> all(Collection<TopicPartition> partitions, Errors error) {
        Map<TopicPartition, Errors> outcome = new LinkedHashMap<>();
        partitions.forEach(partition -> outcome.put(partition, error));
        return outcome;
    }
}
