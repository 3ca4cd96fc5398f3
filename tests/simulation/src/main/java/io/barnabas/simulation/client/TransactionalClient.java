package io.barnabas.simulation.client;

import io.barnabas.common.protocol.Errors;
import io.barnabas.simulation.world.SimNetwork;
import java.util.List;

/** One instance of an application that uses transactions, from its start until it crashes, ends or is fenced. */
abstract class TransactionalClient extends SimClient implements TransactionSession.Owner {
    final TransactionSession session;
    final String transactionalId;
    private final Runnable onFatal;
    private boolean stopping;
    private boolean working;
    private int transactions;

    /** @param onFatal called when it cannot continue */
    TransactionalClient(
            Place place, String name, String transactionalId, int timeoutMs, Witnesses witnesses, Runnable onFatal) {
        super(place.network(), name, place.node(), place.brokers());
        this.transactionalId = transactionalId;
        this.onFatal = onFatal;
        this.session = new TransactionSession(this, transactionalId, timeoutMs, place.level(), witnesses, this);
    }

    /** The process of a client. */
    record Place(SimNetwork network, int node, List<Integer> brokers, TransactionLevel level) {}

    /** Starts the client. */
    void start() {
        working = true;
        session.init();
    }

    /** Stops beginning transactions. */
    void stop() {
        stopping = true;
    }

    boolean isStopping() {
        return stopping;
    }

    /** kill -9. */
    void crash() {
        process.end();
    }

    boolean isAlive() {
        return process.isAlive() && !session.isDead();
    }

    /** Returns whether the client is dead or has no transaction to complete. */
    boolean isIdle() {
        return !isAlive() || !working;
    }

    String nextName() {
        return name + "/" + transactions++;
    }

    /** Returns the next transaction, or null if there is none yet. */
    abstract SimTransaction next();

    /** Pause between two transactions, milliseconds. */
    abstract int backoffMs();

    @Override
    public void onReady() {
        working = false;
        later(backoffMs(), this::maybeRun);
    }

    private void maybeRun() {
        if (stopping || session.isDead()) {
            return;
        }
        SimTransaction next = next();
        if (next == null) {
            later(backoffMs(), this::maybeRun);
        } else {
            working = true;
            session.run(next);
        }
    }

    @Override
    public void onEnded(SimTransaction transaction, boolean committed) {}

    @Override
    public void onFatal(Errors why) {
        queue.note(name + " is at its end: " + why);
        onFatal.run();
    }
}
