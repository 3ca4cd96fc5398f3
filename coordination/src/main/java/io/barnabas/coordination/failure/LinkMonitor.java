package io.barnabas.coordination.failure;

import io.barnabas.common.concurrent.Loop;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.LinkFailure;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EndPoint;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an idle connection to each other broker, and names the brokers to which it has had none for some seconds. That is only a
 * diagnosis: no role moves because of it. See docs/internals/design.md#report-broken-links-and-do-not-work-around-them.
 *
 * <p>Time is counted in ticks, so a pause of this process proves nothing. There are none while all links work. Only the loop's thread
 * changes the state.
 */
final class LinkMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(LinkMonitor.class);
    private static final long TICK_MS = 1_000;
    /** A link may be down for this long without a report. */
    private static final int SILENT_TICKS = 7;
    /** The time for one attempt to connect, in which the kernel sends at least three SYNs. */
    private static final int ATTEMPT_TICKS = 4;

    private final CoordinationEnvironment environment;
    private final Loop loop;
    private final Map<Integer, Link> links = new ConcurrentSkipListMap<>();

    LinkMonitor(CoordinationEnvironment environment, Loop loop) {
        this.environment = environment;
        this.loop = loop;
    }

    /**
     * Begins to watch the link to a broker.
     *
     * @param onEnd called on the loop when the connection ends or cannot be made
     */
    void add(BrokerRegistration broker, EndPoint endPoint, Runnable onEnd) {
        assert loop.inLoop();
        Link link = new Link(broker.id(), endPoint, onEnd);
        links.put(broker.id(), link);
        link.connect();
        link.tickLater();
    }

    /** Closes the connection to a broker. From any thread. */
    void remove(int brokerId) {
        Link link = links.remove(brokerId);
        if (link != null) {
            link.held.close();
        }
    }

    /** Closes all connections. From any thread. */
    void close() {
        links.keySet().forEach(this::remove);
    }

    /** The links that have been down for some seconds. The other brokers may also be paused or dead. From any thread. */
    List<LinkFailure> failures() {
        return links.values().stream()
                .map(link -> link.failure)
                .filter(Objects::nonNull)
                .toList();
    }

    /** The link to one address of one registration. */
    private final class Link {
        private final int brokerId;
        private final EndPoint endPoint;
        private final Runnable onEnd;
        private volatile BrokerProbe.Held held = () -> {};
        /** Null until the link has been down for long enough. */
        private volatile @Nullable LinkFailure failure;
        /** The current connection or attempt. Null between two attempts. */
        private @Nullable Attempt attempt;

        private boolean connected;
        private boolean ticking;
        private int downTicks;
        private int failedAttempts;
        private String reason = "";

        Link(int brokerId, EndPoint endPoint, Runnable onEnd) {
            this.brokerId = brokerId;
            this.endPoint = endPoint;
            this.onEnd = onEnd;
        }

        void connect() {
            held.close();
            attempt = new Attempt(failedAttempts);
            held = environment.probe().hold(endPoint, attempt);
        }

        void tickLater() {
            if (!ticking) {
                ticking = true;
                loop.schedule(this::tick, TICK_MS);
            }
        }

        private void tick() {
            assert loop.inLoop();
            ticking = false;
            if (connected || !isWatched()) {
                return;
            }
            if (attempt != null && ++attempt.ticks >= ATTEMPT_TICKS) {
                onFailure("no connection in time");
            }
            if (++downTicks >= SILENT_TICKS) {
                report();
            }
            if (attempt == null) {
                connect();
            }
            tickLater();
        }

        private void report() {
            LinkFailure known = failure;
            if (known == null) {
                LOG.warn(
                        "Cannot connect to broker {} at {}: {}. If that broker is running, check firewalls, routes and DNS",
                        brokerId,
                        endPoint.address(),
                        reason);
            }
            long sinceMs = known == null ? environment.time().milliseconds() - downTicks * TICK_MS : known.sinceMs();
            failure = new LinkFailure(brokerId, endPoint.address(), sinceMs, reason);
        }

        private void onFailure(String why) {
            if (!connected) {
                failedAttempts++;
            }
            connected = false;
            attempt = null;
            reason = why;
        }

        private boolean isWatched() {
            return links.get(brokerId) == this;
        }

        private final class Attempt implements BrokerProbe.Holder {
            private final int failedBefore;
            private int ticks;

            Attempt(int failedBefore) {
                this.failedBefore = failedBefore;
            }

            @Override
            public int failedAttempts() {
                return failedBefore;
            }

            @Override
            public void onConnected() {
                ifCurrent(() -> {
                    if (failure != null) {
                        LOG.info("Can connect to broker {} at {} again", brokerId, endPoint.address());
                    }
                    connected = true;
                    downTicks = 0;
                    failure = null;
                });
            }

            @Override
            public void onEnd(String why, boolean timedOut) {
                ifCurrent(() -> {
                    onFailure(why);
                    if (timedOut) {
                        // The link was already down while the kernel sent its keepalives.
                        downTicks += BrokerProbe.KEEPALIVES;
                    }
                    tickLater();
                    onEnd.run();
                });
            }

            private void ifCurrent(Runnable work) {
                loop.execute(() -> {
                    if (attempt == this && isWatched()) {
                        work.run();
                    }
                });
            }
        }
    }
}
