package io.barnabas.feature.transaction.rules;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.TransactionLogKey;
import io.barnabas.common.message.TransactionLogValue;
import io.barnabas.common.message.TransactionLogValue.PartitionsSchema;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.TransactionVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The records of {@code __transaction_state}, as Kafka 3.9 writes them with ZooKeeper. Only a state of transaction version 2
 * has the tagged fields of Kafka 4, which 3.9 skips.
 */
public final class TransactionRecords {
    /** Key version of a transactional id. */
    public static final short KEY_VERSION = 0;

    private static final short VALUE_VERSION = 0;
    private static final short TAGGED_VALUE_VERSION = 1;

    private TransactionRecords() {}

    /** Returns an empty message for a key of this version, or null if the version is unknown. */
    public static @Nullable ApiMessage newKey(short keyVersion) {
        return keyVersion == KEY_VERSION ? new TransactionLogKey() : null;
    }

    /** Returns an empty message for the value to a key of this version, or null if the version is unknown. */
    public static @Nullable ApiMessage newValue(short keyVersion) {
        return keyVersion == KEY_VERSION ? new TransactionLogValue() : null;
    }

    /** Returns the record that stores this state of a transactional id. */
    static CoordinatorRecord of(TransactionMetadata metadata) {
        TransactionLogValue value = new TransactionLogValue()
                .setProducerId(metadata.producerId())
                .setProducerEpoch(metadata.producerEpoch())
                .setTransactionTimeoutMs(metadata.timeoutMs())
                .setTransactionStatus(metadata.state().id())
                .setTransactionPartitions(
                        metadata.state() == TransactionState.EMPTY ? null : byTopic(metadata.partitions()))
                .setTransactionLastUpdateTimestampMs(metadata.lastUpdateMs())
                .setTransactionStartTimestampMs(metadata.startMs())
                .setClientTransactionVersion(metadata.version().id())
                .setNextProducerId(metadata.nextProducerId())
                .setPreviousProducerId(metadata.previousProducerId());
        short version = metadata.version() == TransactionVersion.V2 ? TAGGED_VALUE_VERSION : VALUE_VERSION;
        return new CoordinatorRecord(key(metadata.transactionalId()), KEY_VERSION, value, version);
    }

    /** Returns the tombstone that deletes a transactional id. */
    static CoordinatorRecord tombstone(String transactionalId) {
        return CoordinatorRecord.tombstone(key(transactionalId), KEY_VERSION);
    }

    private static TransactionLogKey key(String transactionalId) {
        return new TransactionLogKey().setTransactionalId(transactionalId);
    }

    private static List<PartitionsSchema> byTopic(Iterable<TopicPartition> sorted) {
        List<PartitionsSchema> topics = new ArrayList<>();
        PartitionsSchema last = null;
        for (TopicPartition partition : sorted) {
            if (last == null || !last.topic().equals(partition.topic())) {
                last = new PartitionsSchema().setTopic(partition.topic()).setPartitionIds(new ArrayList<>());
                topics.add(last);
            }
            last.partitionIds().add(partition.partition());
        }
        return topics;
    }

    /**
     * Reads a record's value.
     *
     * @throws IllegalArgumentException if Kafka has no such state
     */
    static TransactionMetadata read(String transactionalId, TransactionLogValue value) {
        TransactionState state = TransactionState.forId(value.transactionStatus());
        if (state == null) {
            throw new IllegalArgumentException("Unknown transaction state id " + value.transactionStatus()
                    + " from the transaction status message of " + transactionalId);
        }
        TreeSet<TopicPartition> partitions = new TreeSet<>();
        if (state != TransactionState.EMPTY && value.transactionPartitions() != null) {
            for (PartitionsSchema topic : value.transactionPartitions()) {
                for (int partition : topic.partitionIds()) {
                    partitions.add(new TopicPartition(topic.topic(), partition));
                }
            }
        }
        return new TransactionMetadata(
                transactionalId,
                value.producerId(),
                value.producerEpoch(),
                value.transactionTimeoutMs(),
                state,
                partitions,
                value.transactionStartTimestampMs(),
                value.transactionLastUpdateTimestampMs(),
                TransactionVersion.forId(value.clientTransactionVersion()),
                value.nextProducerId(),
                value.previousProducerId());
    }
}
