package io.barnabas.simulation.broker;

import io.barnabas.coordination.BrokerProbe;
import io.barnabas.simulation.world.Frame;
import io.barnabas.simulation.world.SimConnection;
import io.barnabas.simulation.world.SimNetwork;
import io.barnabas.simulation.world.SimProcess;

/** The connection that a failure detector holds. Like the kernel, it repeats an unanswered SYN after 1, 3, 7, ... seconds. */
final class IdleConnection implements BrokerProbe.Held, SimNetwork.Connecting, SimConnection.End {
    private final SimNetwork network;
    private final SimProcess process;
    private final int target;
    private final BrokerProbe.Holder holder;
    private long synTimeoutMs = 1_000;
    private SimConnection connection;
    private boolean closed;

    IdleConnection(SimNetwork network, SimProcess process, int target, BrokerProbe.Holder holder) {
        this.network = network;
        this.process = process;
        this.target = target;
        this.holder = holder;
        network.connect(process, target, synTimeoutMs, this);
    }

    @Override
    public SimConnection.End onConnected(SimConnection made) {
        if (closed) {
            made.closeByClient();
        } else {
            connection = made;
            made.keepAlive(() -> end("Connection timed out", true));
            holder.onConnected();
        }
        return this;
    }

    @Override
    public void onRefused() {
        end("Connection refused", false);
    }

    @Override
    public void onUnreachable() {
        if (!closed) {
            synTimeoutMs *= 2;
            network.connect(process, target, synTimeoutMs, this);
        }
    }

    @Override
    public void onFrame(Frame frame) {}

    @Override
    public void onClosed() {
        end("Connection reset", false);
    }

    private void end(String reason, boolean timedOut) {
        if (!closed) {
            close();
            holder.onEnd(reason, timedOut);
        }
    }

    @Override
    public void close() {
        closed = true;
        if (connection != null) {
            connection.closeByClient();
        }
    }
}
