package io.barnabas.server.request;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.logging.LogLimit;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.server.handler.ObservedRequest;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestObserver;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs requests that took too long, and where their time was spent. Time that is spent by design does not count: a fetch waits for
 * records, and its client decides how fast it reads them. A member of a group waits for the other members.
 */
public final class SlowRequestLogger implements RequestObserver {
    private static final Logger LOG = LoggerFactory.getLogger(SlowRequestLogger.class);

    /** The number of slow requests that are remembered: about one page of output. */
    private static final int MAX_REMEMBERED = 20;

    private final long limitNs;
    private final Time time;
    private final LogLimit lines;

    @GuardedBy("latest")
    private final Deque<SlowRequest> latest = new ArrayDeque<>();

    /** @param limitMs the longest time that is not slow, milliseconds */
    public SlowRequestLogger(long limitMs, Time time) {
        this.limitNs = TimeUnit.MILLISECONDS.toNanos(limitMs);
        this.time = time;
        this.lines = new LogLimit(time);
    }

    @Override
    public void onEnd(ObservedRequest request) {
        if (request.totalNs() > limitNs && isSlow(request)) {
            log(request);
        }
    }

    private boolean isSlow(ObservedRequest request) {
        long byDesignNs =
                switch (request.context().apiKey()) {
                    case FETCH -> request.waitingNs() + request.responseQueuedNs() + request.sendingNs();
                    case JOIN_GROUP, SYNC_GROUP -> request.waitingNs();
                    default -> 0;
                };
        return request.totalNs() - byDesignNs > limitNs;
    }

    private void log(ObservedRequest request) {
        String end = lines.admit();
        if (end == null) {
            return;
        }
        RequestContext context = request.context();
        String phases = phases(request);
        LOG.warn(
                "Slow request {}(apiVersion={}, correlationId={}, clientId={}) from connection {}: {} ms. {}{}{}",
                context.apiKey().name,
                context.apiVersion(),
                context.correlationId(),
                context.clientId(),
                context.connectionId(),
                ms(request.totalNs()),
                phases,
                throttling(request.throttleMs()),
                end);
        remember(new SlowRequest(
                time.milliseconds(), context.apiKey().name, context.clientId(), ms(request.totalNs()), phases));
    }

    private static String phases(ObservedRequest request) {
        return "Queued " + ms(request.queuedNs()) + " ms, processing " + ms(request.processingNs())
                + " ms, waiting for " + awaited(request.context().apiKey()) + " " + ms(request.waitingNs())
                + " ms, response queued " + ms(request.responseQueuedNs()) + " ms, sending "
                + ms(request.sendingNs()) + " ms"
                + (request.plugin() == null
                        ? ""
                        : ". The plugin " + request.plugin() + " took " + ms(request.pluginNs()) + " ms of that");
    }

    private void remember(SlowRequest request) {
        synchronized (latest) {
            if (latest.size() == MAX_REMEMBERED) {
                latest.removeLast();
            }
            latest.addFirst(request);
        }
    }

    /** The last requests that were logged, beginning with the newest. */
    public List<SlowRequest> latest() {
        synchronized (latest) {
            return List.copyOf(latest);
        }
    }

    private static String throttling(int delayMs) {
        return delayMs == 0 ? "" : ". A quota delays the client's next request by " + delayMs + " ms";
    }

    private static long ms(long nanoseconds) {
        return TimeUnit.NANOSECONDS.toMillis(nanoseconds);
    }

    /** What a request of this API usually waits for. */
    private static String awaited(ApiKeys api) {
        return switch (api) {
            case PRODUCE, DELETE_RECORDS -> "the log and its replicas";
            case FETCH -> "records";
            case JOIN_GROUP, SYNC_GROUP -> "other members";
            case OFFSET_COMMIT, OFFSET_FETCH, OFFSET_DELETE, TXN_OFFSET_COMMIT, HEARTBEAT, LEAVE_GROUP, DELETE_GROUPS ->
                "the group's coordinator and its log";
            case INIT_PRODUCER_ID, ADD_PARTITIONS_TO_TXN, ADD_OFFSETS_TO_TXN, END_TXN ->
                "the transaction's coordinator and its log";
            case LEADER_AND_ISR, STOP_REPLICA, UPDATE_METADATA, WRITE_TXN_MARKERS, ALTER_REPLICA_LOG_DIRS -> "the logs";
            case SASL_AUTHENTICATE -> "the login";
            default -> "the controller or ZooKeeper";
        };
    }
}
