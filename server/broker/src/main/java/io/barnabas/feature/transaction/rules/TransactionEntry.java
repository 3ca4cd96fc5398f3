package io.barnabas.feature.transaction.rules;

import io.barnabas.common.TopicPartition;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/** A transactional id: its committed state, and the state that its current coordinator keeps in memory. */
final class TransactionEntry {
    private TransactionMetadata metadata;
    /** Whether the latest record is not committed yet. Until then no other change is possible. */
    private boolean uncommitted;
    /** The producer's id and epoch before it requested the current ones (KIP-360). */
    private ProducerIdAndEpoch former = ProducerIdAndEpoch.NONE;
    /** Whether the latest record is the start of a producer. False if it was loaded, because records of version 1 do not show that. */
    private boolean newProducer;
    /** Partitions that still lack their marker. */
    private final Set<TopicPartition> unmarked = new TreeSet<>();

    /** Whether a partition has refused the marker because it knows a later transaction. */
    private boolean outdated;

    /** The number of the newest connection on which a request of the producer was accepted in its current epoch; 0 if there is none. */
    private long newestConnection;

    TransactionEntry(TransactionMetadata metadata) {
        this.metadata = metadata;
        onRecord(metadata);
    }

    void onRecord(TransactionMetadata written) {
        if (!written.producer().equals(metadata.producer())) {
            newestConnection = 0;
        }
        metadata = written;
        uncommitted = true;
        newProducer = false;
        outdated = false;
        unmarked.clear();
        if (written.state().isPrepare()) {
            unmarked.addAll(written.partitions());
        }
    }

    TransactionMetadata metadata() {
        return metadata;
    }

    TransactionState state() {
        return metadata.state();
    }

    boolean isUncommitted() {
        return uncommitted;
    }

    /** Whether the id accepts no change for the moment. */
    boolean isBusy() {
        return uncommitted || state().isPrepare();
    }

    void onCommitted() {
        uncommitted = false;
    }

    long newestConnection() {
        return newestConnection;
    }

    /** Keeps the highest number, so that one delayed request does not clear the way for another. */
    void onConnectionUsed(long connection) {
        newestConnection = Math.max(newestConnection, connection);
    }

    ProducerIdAndEpoch former() {
        return former;
    }

    /** The record of an InitProducerId with this id and epoch is committed. */
    void onInitialized(ProducerIdAndEpoch expected) {
        former = expected;
        newProducer = expected.equals(ProducerIdAndEpoch.NONE);
    }

    void forgetFormer() {
        former = ProducerIdAndEpoch.NONE;
    }

    boolean isNewProducer() {
        return newProducer;
    }

    /** The partitions that still lack their marker, in ascending order. */
    Set<TopicPartition> unmarked() {
        return unmarked;
    }

    /** Whether the transaction waits for this marker to be written. */
    boolean awaits(TransactionMarker marker) {
        return state().isPrepare()
                && !uncommitted
                && marker.producer().equals(metadata.producer())
                && marker.commit() == (state() == TransactionState.PREPARE_COMMIT);
    }

    boolean isOutdated() {
        return outdated;
    }

    void setOutdated() {
        outdated = true;
    }

    void onMarked(Collection<TopicPartition> partitions) {
        partitions.forEach(unmarked::remove);
    }
}
