package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.simulation.client.SimProducer;
import java.util.ArrayList;
import java.util.List;

/** The rules of a run whose only fault is a cut between brokers. No role moves, and no record is lost, whatever its acks. */
public final class CutsDoNoHarm extends Invariant {

    private boolean allowsMoves = true;

    CutsDoNoHarm(Histories histories) {
        super(histories);
    }

    /** Sets whether the controller and the leaders may change from now on. */
    public void allowMoves(boolean allowed) {
        allowsMoves = allowed;
    }

    @Override
    void onWrites(List<Write> writes) {
        for (Write write : writes) {
            if (write instanceof Write.Create && write.path().equals(ControllerZNode.PATH)) {
                onMove("the controller");
            }
        }
    }

    @Override
    void onStateWritten(PartitionHistory history, PartitionRegistration before) {
        if (before != null
                && before.leaderAndIsr().leader()
                        != history.state.leaderAndIsr().leader()) {
            onMove("the leader of " + history);
        }
    }

    private void onMove(String role) {
        if (!allowsMoves) {
            violated(role + " has changed");
        }
    }

    /** Checks at the end of the run that all records of the producer are committed. */
    public void audit(SimProducer producer, TopicPartition partition) {
        List<String> lost = new ArrayList<>(producer.values(partition));
        lost.removeAll(histories.of(partition).committedValues());
        if (!lost.isEmpty()) {
            violated(partition + " has lost " + lost);
        }
    }
}
