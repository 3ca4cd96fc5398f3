package io.barnabas.simulation.world;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** One run of a process, from its start to its end. Its planned events are dropped when it ends. */
public final class SimProcess {
    private final String name;
    private final int node;
    private final List<Runnable> onEnd = new ArrayList<>();
    private final Deque<EventQueue.Event> frozen = new ArrayDeque<>();
    private boolean alive = true;
    private boolean paused;

    /** @param node the machine, which network partitions refer to */
    public SimProcess(String name, int node) {
        this.name = name;
        this.node = node;
    }

    public int node() {
        return node;
    }

    public boolean isAlive() {
        return alive;
    }

    public boolean isPaused() {
        return paused;
    }

    /** Runs when the process ends for any reason, because the kernel closes its sockets. */
    public void addEndListener(Runnable action) {
        onEnd.add(action);
    }

    /** kill -9, or the last moment of a clean end. */
    public void end() {
        if (alive) {
            alive = false;
            frozen.clear();
            List.copyOf(onEnd).forEach(Runnable::run);
        }
    }

    /** SIGSTOP. */
    public void pause() {
        paused = true;
    }

    /** Simulates SIGCONT. The events that became due during the pause run now, in order. */
    public void resume(EventQueue queue) {
        paused = false;
        while (!frozen.isEmpty()) {
            queue.again(frozen.poll());
        }
    }

    void freeze(EventQueue.Event event) {
        frozen.add(event);
    }

    @Override
    public String toString() {
        return name;
    }
}
