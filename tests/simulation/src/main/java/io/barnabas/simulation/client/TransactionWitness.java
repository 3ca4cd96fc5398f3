package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.TransactionVersion;
import java.util.Set;

/**
 * Observes the actions of transactional clients and the responses that they get. Each record contains the name of its
 * transaction.
 */
public interface TransactionWitness {
    /** The record header that names the transaction. */
    String NAME = "transaction";

    /** The transaction will write this many additional records to the partition. */
    void onSending(String transaction, TopicPartition partition, int records);

    /** The transaction will commit this offset of a group. */
    void onSendingOffset(String transaction, String group, TopicPartition partition, long offset);

    /** The client has decided to commit or abort and sends its request next. */
    void onDecided(String transaction, boolean commit);

    /** The coordinator has confirmed the end of the transaction. */
    void onEnded(
            String transaction,
            String transactionalId,
            long producerId,
            short epoch,
            boolean committed,
            TransactionVersion version);

    /** A running producer has changed to this version. */
    void onSwitched(TransactionVersion version);

    /** Returns how many InitProducerId requests without an epoch the brokers have handled. Each may fence the id's producer. */
    int claims(String transactionalId);

    /**
     * A producer that knows version 2 got a fatal error.
     *
     * @param earlierClaims the result of {@link #claims} before the producer's own claim
     */
    void onFatal(String transactionalId, long producerId, short epoch, int earlierClaims, Errors error);

    /** A coordinator confirmed that a producer has this epoch: all older ones are fenced. */
    void onInitialized(String transactionalId, long producerId, short epoch);

    /**
     * A read_committed read was answered.
     *
     * @param delivered the base offsets of the batches that the client passes to the application
     */
    void onCommittedFetched(TopicPartition partition, FetchResponseData.PartitionData data, Set<Long> delivered);

    /** A batch was answered with UNKNOWN_SERVER_ERROR, which only a simulated {@link Error} may cause. */
    void onAppendFailed(String client, TopicPartition partition);

    /** A client got an error that a real client could not handle. */
    void onUnexpected(String client, String api, Errors error);
}
