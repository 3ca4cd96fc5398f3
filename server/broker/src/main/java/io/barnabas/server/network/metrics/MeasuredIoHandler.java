package io.barnabas.server.network.metrics;

import io.barnabas.common.Time;
import io.barnabas.common.metrics.Meter;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import java.util.concurrent.atomic.LongAdder;

/**
 * The I/O of a network thread, which also measures how long the thread waits for connections. At all other times it works, or
 * waits for the disk. Nothing is measured before {@link #start}.
 */
final class MeasuredIoHandler implements IoHandler, IoHandlerContext {
    private final IoHandler io;
    private final Time time;
    private final LongAdder waitedNs = new LongAdder();
    private final Meter turns = new Meter("turns");
    private volatile boolean started;
    /** Since when the thread may be waiting; 0 while it runs tasks. */
    private volatile long waitsSinceNs;
    /** The context of the current iteration of the event loop. */
    @SuppressWarnings("NullAway.Init") // Set before the transport gets this object as its context.
    private IoHandlerContext context;

    private long workedNs;

    MeasuredIoHandler(IoHandler io, Time time) {
        this.io = io;
        this.time = time;
    }

    /** Begins to measure. The thread counts as waiting until its next iteration. */
    void start() {
        waitsSinceNs = time.nanoseconds();
        started = true;
    }

    /** How long the thread has waited for connections, nanoseconds. */
    long waitedNs() {
        long sinceNs = waitsSinceNs;
        return waitedNs.sum() + (sinceNs == 0 ? 0 : time.nanoseconds() - sinceNs);
    }

    /** How often the thread has looked for work on its connections. */
    Meter turns() {
        return turns;
    }

    @Override
    public int run(IoHandlerContext turn) {
        if (!started) {
            return io.run(turn);
        }
        turns.mark();
        context = turn;
        workedNs = 0;
        if (waitsSinceNs == 0) {
            waitsSinceNs = time.nanoseconds();
        }
        int handled = io.run(this);
        long turnNs = time.nanoseconds() - waitsSinceNs;
        waitsSinceNs = 0;
        waitedNs.add(turnNs - workedNs);
        return handled;
    }

    @Override
    public boolean shouldReportActiveIoTime() {
        return true;
    }

    @Override
    public void reportActiveIoTime(long activeNs) {
        workedNs += activeNs;
    }

    @Override
    public boolean canBlock() {
        return context.canBlock();
    }

    @Override
    public long delayNanos(long currentTimeNs) {
        return context.delayNanos(currentTimeNs);
    }

    @Override
    public long deadlineNanos() {
        return context.deadlineNanos();
    }

    @Override
    public void initialize() {
        io.initialize();
    }

    @Override
    public void prepareToDestroy() {
        io.prepareToDestroy();
    }

    @Override
    public void destroy() {
        io.destroy();
    }

    @Override
    public IoRegistration register(IoHandle handle) throws Exception {
        return io.register(handle);
    }

    @Override
    public void wakeup() {
        io.wakeup();
    }

    @Override
    public boolean isCompatible(Class<? extends IoHandle> type) {
        return io.isCompatible(type);
    }
}
