package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.simulation.client.SimProducer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** The rules of a run whose only fault is a cut between brokers. Few roles move, and no record is lost, whatever its acks. */
public final class CutsDoNoHarm extends Invariant {
    /** The beginning of the paths of the reports about links. */
    static final String REPORTS = "/barnabas/failure_detection/links-";

    static final Pattern RELAYED_CALL = Pattern.compile("/barnabas/relay/\\d+/.+");

    private final Map<String, Integer> moves = new HashMap<>();
    private final CompletableFuture<Void> relayWrite = new CompletableFuture<>();
    private int maxMoves = Integer.MAX_VALUE;
    private int relayWritesLeft;

    CutsDoNoHarm(Histories histories) {
        super(histories);
    }

    /** From now on, the controller and each leader may change this often. */
    public void allowMoves(int count) {
        moves.clear();
        maxMoves = count;
    }

    /** Completes at the given write to the znodes of relayed requests. Chance alone would rarely hit these milliseconds. */
    public CompletableFuture<Void> relayWrite(int number) {
        relayWritesLeft = number;
        return relayWrite;
    }

    @Override
    void onWrites(List<Write> writes) {
        for (Write write : writes) {
            if (write instanceof Write.Create && write.path().equals(ControllerZNode.PATH)) {
                onMove("the controller");
            } else if (RELAYED_CALL.matcher(write.path()).matches() && --relayWritesLeft == 0) {
                relayWrite.complete(null);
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
        if (moves.merge(role, 1, Integer::sum) > maxMoves) {
            violated(role + " has changed more than " + maxMoves + " times");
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
