package io.barnabas.simulation;

import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.coordination.znode.UncleanStartZNode;
import io.barnabas.simulation.broker.Hooks;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Switches off each half of the eligible leader replicas, and checks that the simulation notices the lost records. */
@Tag("slow")
class DurabilityMutationsTest {
    private static void expectLoss(UnaryOperator<MetadataStore> broken) {
        Hooks hooks = new Hooks() {
            @Override
            public MetadataStore store(int brokerId, MetadataStore store) {
                return broken.apply(store);
            }
        };
        Mutations.expect("LeadersHaveEverythingCommitted", hooks, Focus.LAST_REPLICA, 1, 4);
    }

    @Test
    void shouldNoticeAControllerThatElectsAsApacheDoes() {
        expectLoss(store -> new BrokenStore(
                store,
                writes -> writes,
                (path, data) -> path.startsWith(BrokerProfileZNode.PARENT)
                        ? data.replace("\"min_insync_replicas\":2", "\"min_insync_replicas\":1")
                        : data));
    }

    @Test
    void shouldNoticeBrokersThatDoNotReportUncleanStarts() {
        expectLoss(store -> new BrokenStore(
                store,
                writes -> writes.stream()
                        .filter(write -> !write.path().startsWith(UncleanStartZNode.PARENT + "/"))
                        .toList(),
                (path, data) -> data));
    }
}
