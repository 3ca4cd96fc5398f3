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

/** The part of the time in which network threads have nothing to do. They get their I/O from here. */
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

    private final IoHandlerFactory io;
    private final Time time;
    private final List<Worker> workers = new CopyOnWriteArrayList<>();
    private final Meter average = newMeter();
    private long startedNs;
    private long updatedNs;

    /** @param io the transport of the threads */
    public IdleTime(IoHandlerFactory io, Time time) {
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

    /** Begins to measure, which takes some time on the threads. The metrics update the rates. */
    void start(Metrics metrics) {
        for (Worker worker : workers) {
            metrics.attribute(worker.idleNs);
            metrics.attribute(worker.io.turns());
            worker.io.start();
        }
        startedNs = time.nanoseconds();
        updatedNs = startedNs;
    }

    /** The average of all threads. Its rates are from 0 to 1. */
    Meter average() {
        return average;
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
        average.mark((long) (sum / workers.size() * TICK_NS));
    }
}
