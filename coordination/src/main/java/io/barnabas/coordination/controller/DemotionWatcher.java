package io.barnabas.coordination.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.controller.ControllerEvent;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.BalancerZNode;
import java.util.Map;
import java.util.Set;

/**
 * Follows the demoted brokers, and retries the handover of the partitions that they still lead.
 *
 * <p>A retry takes only partitions that have not changed for replica.lag.time.max.ms. Apache's leader lets a follower join the ISR at
 * the high watermark, which stands still below min.insync.replicas. So it may lack many records that were written with acks=1. After that
 * time it has caught up, or has left the ISR again.
 */
final class DemotionWatcher {
    private final MetadataStore store;
    private final TermContext term;
    private final long retryMs;
    private Set<Integer> demoted = Set.of();
    private boolean retryScheduled;

    DemotionWatcher(MetadataStore store, TermContext term, long replicaLagTimeMaxMs) {
        this.store = store;
        this.term = term;
        this.retryMs = replicaLagTimeMaxMs;
    }

    void begin() {
        demoted = term.kafka().context().demotedBrokers();
        read();
    }

    private void read() {
        var node = store.exists(BalancerZNode.DEMOTIONS, path -> term.execute(this::read))
                .thenCompose(stat -> StoreFutures.optional(store.get(BalancerZNode.DEMOTIONS)));
        term.read(node, found -> {
            Set<Integer> now = ClusterView.demotions(found).demoted();
            if (!now.equals(demoted)) {
                demoted = now;
                term.submit(new ControllerEvent.DemotionsChanged(now));
            }
            retryLater();
        });
    }

    private void retryLater() {
        if (retryScheduled || demoted.isEmpty()) {
            return;
        }
        retryScheduled = true;
        Map<TopicPartition, Integer> partitionEpochs = term.kafka().ledByDemotedBrokers();
        term.executeLater(
                () -> {
                    retryScheduled = false;
                    term.submit(new ControllerEvent.HandoversDue(partitionEpochs));
                    retryLater();
                },
                retryMs);
    }
}
