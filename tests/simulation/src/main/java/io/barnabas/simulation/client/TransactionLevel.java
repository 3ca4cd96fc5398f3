package io.barnabas.simulation.client;

import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.simulation.world.EventQueue;

/**
 * The feature {@code transaction.version} as the clients see it. Brokers serve both versions at any level, so the simulation
 * tells the clients directly.
 */
public final class TransactionLevel {
    private static final int OLD_CLIENT_ONE_IN = 4;
    private static final int MAX_SWITCH_MS = 4_000;

    /** The clients of a run. */
    public enum Clients {
        /** All know only version 1. */
        OLD,
        /** All use version 2. */
        NEW,
        /** Each process is old or new, and the operator switches the feature on and off. */
        MIXED
    }

    private final EventQueue queue;
    private final Clients clients;
    private boolean on = true;

    public TransactionLevel(EventQueue queue, Clients clients) {
        this.queue = queue;
        this.clients = clients;
        if (clients == Clients.MIXED) {
            switchLater();
        }
    }

    private void switchLater() {
        queue.afterMs(queue.random().nextInt(MAX_SWITCH_MS), "switch of transaction.version", () -> {
            on = !on;
            queue.note("the operator sets " + version());
            switchLater();
        });
    }

    /** Decides whether a starting process knows version 2. */
    boolean isNextClientNew() {
        return clients == Clients.MIXED ? queue.random().nextInt(OLD_CLIENT_ONE_IN) > 0 : clients == Clients.NEW;
    }

    TransactionVersion version() {
        return on ? TransactionVersion.V2 : TransactionVersion.V1;
    }
}
