package io.barnabas.server.network.metrics;

import io.barnabas.common.Time;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.Metrics;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerFactory;
import io.netty.util.concurrent.ThreadAwareExecutor;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The part of the time in which the threads that serve requests have nothing to do. The network threads get their I/O from here.
 *
 * <p>Apache Kafka has one value for its network threads and one for its request handlers, and operators alert on both. Here the same work is
 * divided among more pools. Each value shows the busiest pool that does such work, because an average would hide a saturated one.
 */
public final class IdleTime implements IoHandlerFactory {
    private static final double TICK_NS = TimeUnit.SECONDS.toNanos(Meter.TICK_S);

    /** One network thread, and its values at the last update. */
    private static final class Worker {
        private final MeasuredIoHandler io;
        private final Meter idleNs = newMeter();
        private long waitedNs;

        Worker(MeasuredIoHandler io) {
            this.io = io;
        }
    }

    /** A pool that does work of Apache Kafka's network threads or request handlers. */
    private static final class Pool {
        private final LongSupplier busyNs;
        private long lastBusyNs;

        Pool(LongSupplier busyNs) {
            this.busyNs = busyNs;
            this.lastBusyNs = busyNs.getAsLong();
        }

        /** Returns the idle part of the time since the last call, from 0 to 1. */
        double update(double elapsedNs) {
            long before = lastBusyNs;
            lastBusyNs = busyNs.getAsLong();
            return Math.max(1 - (lastBusyNs - before) / elapsedNs, 0);
        }
    }

    private final IoHandlerFactory io;
    private final LongSupplier handshakesBusyNs;
    private final Time time;
    private final List<Worker> workers = new CopyOnWriteArrayList<>();
    private final Meter network = newMeter();
    private final Meter handlers = newMeter();
    private List<Pool> ofNetwork = List.of();
    private List<Pool> ofHandlers = List.of();
    private long startedNs;
    private long updatedNs;

    /**
     * @param io the transport of the threads
     * @param handshakesBusyNs {@link io.barnabas.common.concurrent.MeasuredPool#busyNs} of the threads for TLS handshakes
     */
    public IdleTime(IoHandlerFactory io, LongSupplier handshakesBusyNs, Time time) {
        this.handshakesBusyNs = handshakesBusyNs;
        this.io = io;
        this.time = time;
    }

    private static Meter newMeter() {
        return new Meter("percent", TimeUnit.NANOSECONDS);
    }

    @Override
    public IoHandler newHandler(ThreadAwareExecutor thread) {
        MeasuredIoHandler handler = new MeasuredIoHandler(io.newHandler(thread), time);
        workers.add(new Worker(handler));
        return handler;
    }

    /**
     * Begins to measure, which takes some time on the threads. The metrics update the rates.
     *
     * @param handlersBusyNs {@link io.barnabas.common.concurrent.MeasuredPool#busyNs} of each further pool that works for requests
     */
    void start(Metrics metrics, List<LongSupplier> handlersBusyNs) {
        ofNetwork = List.of(new Pool(handshakesBusyNs));
        ofHandlers = handlersBusyNs.stream().map(Pool::new).toList();
        metrics.attribute(network);
        for (Worker worker : workers) {
            metrics.attribute(worker.idleNs);
            metrics.attribute(worker.io.turns());
            worker.io.start();
        }
        startedNs = time.nanoseconds();
        updatedNs = startedNs;
    }

    /** The recent average of the network threads, or that of the threads for TLS handshakes if it is lower. From 0 to 1. */
    double ofNetwork() {
        return network.rate(1);
    }

    /** The average of the network threads, or that of the busiest further pool if it is lower. Its rates are from 0 to 1. */
    Meter ofHandlers() {
        return handlers;
    }

    /** The recent idle time of a thread, from 0 to 1. */
    double ofThread(int index) {
        return workers.get(index).idleNs.rate(1);
    }

    /** How long a thread has had nothing to do, nanoseconds. */
    long waitedNs(int index) {
        return workers.get(index).io.waitedNs();
    }

    /** How long a thread has worked, nanoseconds. */
    long workedNs(int index) {
        return Math.max(time.nanoseconds() - startedNs - waitedNs(index), 0);
    }

    /** How often a thread has looked for work on its connections. */
    Meter turns(int index) {
        return workers.get(index).io.turns();
    }

    /** Adds the time since the last call. Called before each {@link Metrics#tick}. */
    void update() {
        long nowNs = time.nanoseconds();
        double elapsedNs = Math.max(nowNs - updatedNs, 1);
        updatedNs = nowNs;
        double sum = 0;
        for (Worker worker : workers) {
            long waitedNs = worker.io.waitedNs();
            double idle = Math.min(Math.max((waitedNs - worker.waitedNs) / elapsedNs, 0), 1);
            worker.waitedNs = waitedNs;
            worker.idleNs.mark((long) (idle * TICK_NS));
            sum += idle;
        }
        markLowest(network, sum / workers.size(), ofNetwork, elapsedNs);
        markLowest(handlers, sum / workers.size(), ofHandlers, elapsedNs);
    }

    private static void markLowest(Meter meter, double ofNetworkThreads, List<Pool> pools, double elapsedNs) {
        double idle = ofNetworkThreads;
        for (Pool pool : pools) {
            idle = Math.min(idle, pool.update(elapsedNs));
        }
        meter.mark((long) (idle * TICK_NS));
    }
}
