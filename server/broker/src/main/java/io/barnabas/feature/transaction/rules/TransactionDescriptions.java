package io.barnabas.feature.transaction.rules;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData.VersionedProducer;
import io.barnabas.common.message.DescribeTransactionsResponseData;
import io.barnabas.common.message.DescribeTransactionsResponseData.TopicData;
import io.barnabas.common.message.ListTransactionsResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.TransactionVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the responses to DescribeTransactions and ListTransactions. */
final class TransactionDescriptions {
    private TransactionDescriptions() {}

    static DescribeTransactionsResponseData.TransactionState describe(
            String transactionalId, @Nullable TransactionEntry entry) {
        var answer = new DescribeTransactionsResponseData.TransactionState().setTransactionalId(transactionalId);
        if (entry == null || entry.state() == TransactionState.DEAD) {
            return answer.setErrorCode(Errors.TRANSACTIONAL_ID_NOT_FOUND.code());
        }
        TransactionMetadata metadata = entry.metadata();
        return answer.setProducerId(metadata.producerId())
                .setProducerEpoch(metadata.producerEpoch())
                .setTransactionState(metadata.state().displayName())
                .setTransactionTimeoutMs(metadata.timeoutMs())
                .setTransactionStartTimeMs(metadata.startMs())
                .setTopics(byTopic(metadata.state().isPrepare() ? entry.unmarked() : metadata.partitions()));
    }

    private static List<TopicData> byTopic(Iterable<TopicPartition> sorted) {
        List<TopicData> topics = new ArrayList<>();
        TopicData last = null;
        for (TopicPartition partition : sorted) {
            if (last == null || !last.topic().equals(partition.topic())) {
                last = new TopicData().setTopic(partition.topic()).setPartitions(new ArrayList<>());
                topics.add(last);
            }
            last.partitions().add(partition.partition());
        }
        return topics;
    }

    static List<ListTransactionsResponseData.TransactionState> list(
            Collection<TransactionEntry> entries, TransactionFilter filter) {
        List<ListTransactionsResponseData.TransactionState> listed = new ArrayList<>();
        for (TransactionEntry entry : entries) {
            TransactionMetadata metadata = entry.metadata();
            if (filter.accepts(metadata)) {
                listed.add(new ListTransactionsResponseData.TransactionState()
                        .setTransactionalId(metadata.transactionalId())
                        .setProducerId(metadata.producerId())
                        .setTransactionState(metadata.state().displayName()));
            }
        }
        return listed;
    }

    /** Lists the producers that may use version 2, if {@code transaction.version} went off at {@code switchMs}. */
    static List<VersionedProducer> versions(Collection<TransactionEntry> entries, long switchMs, long nowMs) {
        return entries.stream()
                .filter(entry -> entry.state() != TransactionState.DEAD && !usesVersion1(entry, switchMs))
                .map(TransactionEntry::metadata)
                .map(metadata -> new VersionedProducer()
                        .setTransactionalId(metadata.transactionalId())
                        .setVersion((byte) (metadata.version() == TransactionVersion.V2 ? 2 : 1))
                        .setIsOpen(!metadata.state().isIdle())
                        .setIsOverflowing(metadata.isOverflowPending())
                        .setIdleMs(Math.max(0, nowMs - metadata.lastUpdateMs())))
                .toList();
    }

    /**
     * Whether the producer has shown since the switch that it uses version 1. An older state proves nothing: a Java producer acts on a
     * level only when it starts or ends a transaction. If that makes it change to version 2, it requests its next epoch.
     */
    private static boolean usesVersion1(TransactionEntry entry, long switchMs) {
        TransactionMetadata metadata = entry.metadata();
        if (metadata.version() == TransactionVersion.V2 || switchMs == 0) {
            return metadata.version() == TransactionVersion.V1;
        } else if (metadata.state() != TransactionState.EMPTY) {
            return metadata.startMs() > switchMs;
        }
        return entry.isNewProducer() && metadata.lastUpdateMs() > switchMs;
    }
}
