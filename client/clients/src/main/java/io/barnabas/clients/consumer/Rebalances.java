package io.barnabas.clients.consumer;

import io.barnabas.clients.ClientLogger;
import io.barnabas.common.TopicPartition;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/** Notifies the listener of a rebalance. It keeps exceptions of the listener until the rebalance is complete. */
final class Rebalances {
    private static final String LOGGER = "org.apache.kafka.clients.consumer.internals.ConsumerRebalanceListenerInvoker";

    private final Subscriptions subscriptions;
    private final ConsumerLock access;
    private final ClientLogger log;
    private RuntimeException failure;

    Rebalances(Subscriptions subscriptions, ConsumerLock access, ClientLogger log) {
        this.subscriptions = subscriptions;
        this.access = access;
        this.log = log;
    }

    void revoked(Collection<TopicPartition> partitions) {
        log.info(LOGGER, "Revoke previously assigned partitions " + partitions);
        notifyListener(ConsumerRebalanceListener::onPartitionsRevoked, partitions);
    }

    void lost(Collection<TopicPartition> partitions) {
        log.info(LOGGER, "Lost previously assigned partitions " + partitions);
        notifyListener(ConsumerRebalanceListener::onPartitionsLost, partitions);
    }

    void assigned(Collection<TopicPartition> partitions) {
        log.info(LOGGER, "Adding newly assigned partitions: " + partitions);
        notifyListener(ConsumerRebalanceListener::onPartitionsAssigned, partitions);
    }

    private interface Notice {
        void to(ConsumerRebalanceListener listener, Collection<TopicPartition> partitions);
    }

    private void notifyListener(Notice notice, Collection<TopicPartition> partitions) {
        ConsumerRebalanceListener listener = subscriptions.listener();
        if (listener == null) {
            return;
        }
        List<TopicPartition> sorted = List.copyOf(new TreeSet<>(partitions));
        access.runUnlocked(() -> {
            try {
                notice.to(listener, Collections.unmodifiableList(sorted));
            } catch (RuntimeException e) {
                log.error(LOGGER, "User provided listener failed for partitions " + sorted, e);
                failure = failure == null ? e : failure;
            }
        });
    }

    /** Throws the first exception that a listener has thrown since the last call. */
    void throwFailure() {
        if (failure != null) {
            RuntimeException thrown = failure;
            failure = null;
            throw thrown;
        }
    }
}
