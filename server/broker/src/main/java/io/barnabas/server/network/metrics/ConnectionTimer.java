package io.barnabas.server.network.metrics;

import io.barnabas.common.Failures;
import io.barnabas.common.Time;
import io.barnabas.server.handler.RequestObserver;
import io.netty.channel.ChannelFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Times the requests of one connection for a {@link RequestObserver}. Reading the clock takes longer than counting, so it is read
 * once for all that happens at the same time: a request begins when the event loop has finished the step before it, and all
 * responses of one flush are sent at the same time. Used on the event loop.
 */
public final class ConnectionTimer {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.network.Processor");

    private final RequestObserver observer;
    private final Time time;
    /** The time of the last step on the event loop. */
    private long nowNs;
    /** The time from which the next request could begin, ignoring the requests that are handled before it. */
    private long readyNs;
    /** The requests whose responses are written and not flushed. */
    private @Nullable TimedRequest firstWritten;

    private @Nullable TimedRequest lastWritten;

    public ConnectionTimer(RequestObserver observer, Time time) {
        this.observer = observer;
        this.time = time;
    }

    /** Called when requests can begin, because bytes have arrived or the connection is no longer held back. */
    public void onReady(long atNs) {
        nowNs = atNs;
        readyNs = atNs;
    }

    /** Starts timing a request that is about to be handled. */
    public void begin(TimedRequest request) {
        request.onBegin(readyNs, nowNs);
    }

    /** Notes that a handler has returned without a response. */
    public void onHandled(TimedRequest request) {
        nowNs = request.onProcessed();
    }

    /** Notes that the response of a request has reached the event loop. */
    public void onEnded(TimedRequest request, boolean unblocksNext) {
        nowNs = request.endedNs();
        if (unblocksNext) {
            readyNs = nowNs;
        }
    }

    /** Notes that the response is written. It leaves with the next flush. */
    public void onWritten(TimedRequest request, int bytes) {
        request.onWritten(nowNs, bytes);
        if (lastWritten == null) {
            firstWritten = request;
        } else {
            lastWritten.nextWritten = request;
        }
        lastWritten = request;
    }

    /** Ends the timing of a request for which no response is sent. */
    public void onNotWritten(TimedRequest request) {
        request.onWritten(nowNs, 0);
        end(request, nowNs);
    }

    /** Ends the timing of the written responses: the socket has taken them, or the connection is closed. */
    public void onFlushed() {
        TimedRequest flushed = takeWritten();
        if (flushed != null) {
            endAll(flushed);
        }
    }

    /** Ends the timing of the written responses later, when the socket has taken them all. */
    public void onFlushedPartly(ChannelFuture sent) {
        TimedRequest flushed = takeWritten();
        sent.addListener(done -> endAll(flushed));
    }

    private @Nullable TimedRequest takeWritten() {
        TimedRequest oldest = firstWritten;
        firstWritten = null;
        lastWritten = null;
        return oldest;
    }

    private void endAll(@Nullable TimedRequest oldest) {
        long sentNs = time.nanoseconds();
        for (TimedRequest each = oldest; each != null; each = each.nextWritten) {
            end(each, sentNs);
        }
    }

    private void end(TimedRequest request, long sentNs) {
        request.onSent(sentNs);
        try {
            observer.onEnd(request);
        } catch (RuntimeException | Error e) {
            // The caller still has to send other responses, or to close the connection.
            LOG.error("Could not count or log a {} request", request.context().apiKey(), Failures.triage(e));
        }
    }
}
