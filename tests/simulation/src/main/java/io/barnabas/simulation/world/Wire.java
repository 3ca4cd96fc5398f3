package io.barnabas.simulation.world;

import java.util.ArrayDeque;
import java.util.Queue;

/** One direction of a connection. It delays messages, keeps their order, and holds them while the route is cut. */
public final class Wire {
    private final SimNetwork network;
    private final int from;
    private final int to;
    private final SimProcess receiver;
    private final Queue<Runnable> held = new ArrayDeque<>();
    private long lastArrivalNs;
    private boolean broken;
    private boolean stalled;
    private int generation;

    Wire(SimNetwork network, int from, int to, SimProcess receiver) {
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
        if (stalled || !held.isEmpty() || network.isCut(from, to)) {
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

    boolean isOn(int fromNode, int toNode) {
        return from == fromNode && to == toNode;
    }

    /** Holds the next messages until {@link #resume}. */
    void stall() {
        stalled = true;
    }

    void resume() {
        stalled = false;
        if (!network.isCut(from, to)) {
            release();
        }
    }

    void release() {
        while (!stalled && !held.isEmpty()) {
            held.poll().run();
        }
    }
}
