package io.barnabas.server.network.metrics;

import io.barnabas.common.Time;
import io.barnabas.server.handler.ObservedRequest;
import org.jspecify.annotations.Nullable;

/** The times of one request, as the timer of its connection reads them. They are a part of the request, so that they cost no object. */
public abstract class TimedRequest implements ObservedRequest {
    /** The response written after this one, in the timer of the connection. */
    @Nullable
    TimedRequest nextWritten;

    private final Time time;
    private boolean hasBegun;

    private long queuedNs;
    private long beginNs;
    /** The time at which processing ended; {@link #beginNs} until then. Written by any thread. */
    private volatile long processedNs;

    private volatile long respondedNs;
    private long endedNs;
    private long writtenNs;
    private long sentNs;
    private int responseBytes;
    private int throttleMs;
    private long pluginNs;
    private @Nullable String plugin;

    public TimedRequest(Time time) {
        this.time = time;
    }

    /** Starts the timing when the request is about to be handled. */
    final void onBegin(long readyNs, long nowNs) {
        hasBegun = true;
        queuedNs = nowNs - readyNs;
        beginNs = nowNs;
        processedNs = nowNs;
    }

    /** Ends the queue time when the request gets a plugin's thread, or one that validates it. */
    public final void onDequeued() {
        long nowNs = time.nanoseconds();
        onBegin(beginNs - queuedNs, nowNs);
    }

    public final void onPluginTime(String className, long durationNs) {
        if (durationNs > pluginNs) {
            plugin = className;
        }
        pluginNs += durationNs;
    }

    @Override
    public final long pluginNs() {
        return pluginNs;
    }

    @Override
    public final @Nullable String plugin() {
        return plugin;
    }

    /** Whether a handler has got the request. */
    public final boolean hasBegun() {
        return hasBegun;
    }

    /** Notes that the handler has returned, or that the request's records are in the logs. Any thread. Returns the time. */
    public final long onProcessed() {
        long nowNs = time.nanoseconds();
        processedNs = nowNs;
        return nowNs;
    }

    /** Notes that the request has its response, or will have none. Any thread. */
    public final void onResponded() {
        long nowNs = time.nanoseconds();
        if (processedNs == beginNs) {
            processedNs = nowNs;
        }
        respondedNs = nowNs;
        endedNs = nowNs;
    }

    /** Notes that a response from another thread has arrived on the event loop. */
    public final void onHandedOver() {
        endedNs = time.nanoseconds();
    }

    /** The time at which the response was on the event loop. */
    final long endedNs() {
        return endedNs;
    }

    public final void onThrottled(int delayMs) {
        throttleMs = delayMs;
    }

    /** Notes that the response is encoded, or that there is none. */
    final void onWritten(long nowNs, int bytes) {
        writtenNs = nowNs;
        responseBytes = bytes;
    }

    final void onSent(long nowNs) {
        sentNs = nowNs;
    }

    @Override
    public final int responseBytes() {
        return responseBytes;
    }

    @Override
    public final long queuedNs() {
        return queuedNs;
    }

    @Override
    public final long processingNs() {
        // A handler may answer before it returns.
        return Math.min(processedNs, respondedNs) - beginNs;
    }

    @Override
    public final long waitingNs() {
        return Math.max(respondedNs - processedNs, 0);
    }

    @Override
    public final long responseQueuedNs() {
        return writtenNs - respondedNs;
    }

    @Override
    public final long sendingNs() {
        return sentNs - writtenNs;
    }

    @Override
    public final int throttleMs() {
        return throttleMs;
    }
}
