package io.barnabas.simulation.world;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/** One direction of a connection. It delays messages, keeps their order, and holds them while the route is cut. */
public final class Wire {
    private final SimNetwork network;
    private final int from;
    private final int to;
    private final SimProcess receiver;
    private final BooleanSupplier isFiltered;
    private final Queue<Runnable> held = new ArrayDeque<>();
    private long lastArrivalNs;
    private boolean broken;
    private boolean stalled;
    private int generation;

    /** @param isFiltered whether a firewall drops the packets of this connection */
    Wire(SimNetwork network, int from, int to, SimProcess receiver, BooleanSupplier isFiltered) {
        this.isFiltered = isFiltered;
        this.network = network;
        this.from = from;
        this.to = to;
        this.receiver = receiver;
    }

    /** Runs an event at the other end when the message arrives. */
    public void send(String what, Runnable arrival) {
        if (broken) {
            return;
        }
        int sentIn = generation;
        Runnable checked = () -> {
            if (!broken && sentIn == generation) {
                arrival.run();
            }
        };
        if (stalled || !held.isEmpty() || isCut()) {
            held.add(() -> deliver(what, checked));
            network.hold(this);
        } else {
            deliver(what, checked);
        }
    }

    private void deliver(String what, Runnable arrival) {
        EventQueue queue = network.queue();
        lastArrivalNs = Math.max(lastArrivalNs + 1, queue.nowNs() + network.latencyNs(from, to));
        queue.at(receiver, lastArrivalNs, what, arrival);
    }

    /** Drops all messages in flight. */
    public void loseAll() {
        generation++;
        held.clear();
    }

    /** Drops all current and future messages. */
    void breakDown() {
        broken = true;
        held.clear();
    }

    boolean isCut() {
        return network.isCut(from, to) || isFiltered.getAsBoolean();
    }

    /** Holds the next messages until {@link #resume}. */
    void stall() {
        stalled = true;
    }

    void resume() {
        stalled = false;
        release();
    }

    /** Sends the held messages if it can, and returns whether none is left. */
    boolean release() {
        while (!stalled && !held.isEmpty() && !isCut()) {
            held.poll().run();
        }
        return held.isEmpty();
    }
}
