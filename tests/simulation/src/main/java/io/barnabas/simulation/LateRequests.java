package io.barnabas.simulation;

import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.simulation.broker.Codec;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.Frame;
import io.barnabas.simulation.world.SimConnection;
import io.barnabas.simulation.world.SimNetwork;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Stalls connections at a Produce request, as a lost packet does. The producer abandons the connection, and the request
 * arrives after its retry or after the end of its transaction. Chance alone would almost never choose the worst moment,
 * so a late request arrives together with the next transaction marker, at a broker that is busy for a while.
 * A late EndTxn arrives soon after its producer's next write.
 * The requests of Kafka 4's groups can be late too, and then arrive after later ones of their member.
 */
final class LateRequests {
    private static final int STALLS_ONE_IN = 40;
    private static final int STALLS_IN_TRANSACTION_ONE_IN = 8;
    private static final int MAX_STALL_MS = 6_000;
    private static final int MAX_END_DELAY_MS = 40;
    private static final int MAX_BUSY_NS = 400_000_000;

    private static final Set<ApiKeys> LATE_APIS = EnumSet.of(
            ApiKeys.CONSUMER_GROUP_HEARTBEAT,
            ApiKeys.SHARE_GROUP_HEARTBEAT,
            ApiKeys.SHARE_FETCH,
            ApiKeys.SHARE_ACKNOWLEDGE);

    private final SimNetwork network;
    private final EventQueue queue;
    private final boolean often;
    private final LateCopies copies;
    private final List<SimConnection> stalled = new ArrayList<>();
    /** Those of the stalled connections that hold an EndTxn. */
    private final List<SimConnection> ending = new ArrayList<>();

    /**
     * @param often whether far more batches of transactions stall
     * @param copies repeats the requests of transactions, and chooses further ones to stall; may be null
     */
    LateRequests(SimNetwork network, boolean often, LateCopies copies) {
        this.copies = copies;
        this.network = network;
        this.queue = network.queue();
        this.often = often;
    }

    void start() {
        network.observeRequests(this::onSending);
    }

    /** Stalls no more connections. The requests that are delayed already still arrive. */
    void stop() {
        network.observeRequests((connection, frame) -> {});
        List.copyOf(stalled).forEach(this::resume);
    }

    private void onSending(SimConnection connection, Frame frame) {
        boolean chosen = copies != null && copies.onSending(connection, frame);
        if (frame.apiKey() == ApiKeys.WRITE_TXN_MARKERS.id) {
            for (SimConnection late : List.copyOf(stalled)) {
                if (!late.isOpen() && late.serverNode() == connection.serverNode() && !ending.contains(late)) {
                    late.keepServerBusy(queue.random().nextInt(MAX_BUSY_NS));
                    resume(late);
                }
            }
        }
        if (frame.apiKey() == ApiKeys.PRODUCE.id) {
            for (SimConnection late : List.copyOf(ending)) {
                if (!late.isOpen() && late.client() == connection.client()) {
                    queue.afterMs(queue.random().nextInt(MAX_END_DELAY_MS), "late EndTxn", () -> resume(late));
                }
            }
        }
        if (!stalled.contains(connection) && (chosen || stalls(frame))) {
            queue.note("the " + connection + " stalls");
            stalled.add(connection);
            connection.stall();
            boolean isEnd = !chosen && frame.apiKey() == ApiKeys.END_TXN.id;
            if (isEnd) {
                ending.add(connection);
            }
            int stallMs = isEnd ? MAX_STALL_MS : queue.random().nextInt(MAX_STALL_MS);
            queue.afterMs(stallMs, "end of a stall", () -> resume(connection));
        }
    }

    /** Prefers a batch that can find its transaction open already. */
    private boolean stalls(Frame frame) {
        if (frame.apiKey() == ApiKeys.END_TXN.id) {
            // With copies, they decide which of these requests are late.
            return copies == null && queue.random().nextInt(STALLS_IN_TRANSACTION_ONE_IN) == 0;
        }
        if (frame.apiKey() != ApiKeys.PRODUCE.id) {
            return LATE_APIS.contains(ApiKeys.forId(frame.apiKey()))
                    && queue.random().nextInt(STALLS_ONE_IN) == 0;
        }
        var request = (ProduceRequestData) Codec.decodeRequest(frame.apiKey(), frame.version(), frame.body());
        var records = (MemoryRecords)
                request.topicData().get(0).partitionData().get(0).records();
        boolean continues =
                request.transactionalId() != null && records.firstBatch().baseSequence() > 0;
        if (often) {
            return continues && queue.random().nextBoolean();
        }
        return queue.random().nextInt(continues ? STALLS_IN_TRANSACTION_ONE_IN : STALLS_ONE_IN) == 0;
    }

    private void resume(SimConnection connection) {
        ending.remove(connection);
        if (stalled.remove(connection)) {
            queue.note("the requests of the " + (connection.isOpen() ? "" : "abandoned ") + connection + " go on");
            connection.resume();
        }
    }
}
