package io.barnabas.server.network.outgoing;

import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.coordination.LinkFailure;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.BrokerLinks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;

/**
 * Tracks the listeners of other brokers to which no link can connect. It retries each of them itself, because the link that has failed may
 * never be used again. Thread-safe.
 */
final class ConnectFailures {
    /** A broker that starts or stops is registered for some seconds while its port is closed. */
    private static final long LASTING_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long RETRY_MS = 2_000;
    private static final long MAX_RETRY_MS = 30_000;
    private static final int RETRY_TIMEOUT_MS = 30_000;

    private final Map<Target, Streak> streaks = new ConcurrentHashMap<>();
    private final Set<Target> retried = ConcurrentHashMap.newKeySet();
    private final BrokerLinks links;
    private final BiPredicate<Integer, EndPoint> isPeer;
    private final Time time;

    private record Target(int brokerId, EndPoint endPoint) {}

    private record Streak(long sinceMs, long firstNs, long lastNs, String reason) {}

    /** @param isPeer whether the metadata has another broker with this id and listener */
    ConnectFailures(BrokerLinks links, BiPredicate<Integer, EndPoint> isPeer, Time time) {
        this.links = links;
        this.isPeer = isPeer;
        this.time = time;
    }

    void onConnected(int brokerId, EndPoint endPoint) {
        streaks.remove(new Target(brokerId, endPoint));
    }

    void onFailure(int brokerId, EndPoint endPoint, String reason, ScheduledExecutorService timer) {
        Target target = new Target(brokerId, endPoint);
        long nowNs = time.nanoseconds();
        streaks.merge(
                target,
                new Streak(time.milliseconds(), nowNs, nowNs, reason),
                (first, last) -> new Streak(first.sinceMs(), first.firstNs(), nowNs, reason));
        retryLater(target, timer);
    }

    /** See {@link BrokerLinks#failures}. */
    List<LinkFailure> lasting() {
        List<LinkFailure> lasting = new ArrayList<>();
        streaks.forEach((target, streak) -> {
            if (streak.lastNs() - streak.firstNs() >= LASTING_NS) {
                lasting.add(new LinkFailure(
                        target.brokerId(), target.endPoint().address(), streak.sinceMs(), streak.reason()));
            }
        });
        return lasting;
    }

    private void retryLater(Target target, ScheduledExecutorService timer) {
        Streak streak = streaks.get(target);
        if (streak != null && retried.add(target)) {
            // A retry can be a failed login, which both brokers log.
            long delayMs = TimeUnit.NANOSECONDS.toMillis(streak.lastNs() - streak.firstNs()) / 10;
            Loop.trySchedule(
                    timer,
                    () -> retry(target).whenComplete((response, thrown) -> {
                        retried.remove(target);
                        retryLater(target, timer);
                    }),
                    Math.min(MAX_RETRY_MS, Math.max(RETRY_MS, delayMs)));
        }
    }

    /** Connects with a new link, which reports the outcome like any other. */
    private CompletableFuture<ApiMessage> retry(Target target) {
        if (!isPeer.test(target.brokerId(), target.endPoint())) {
            streaks.remove(target);
        }
        if (!streaks.containsKey(target)) {
            return CompletableFuture.completedFuture(null);
        }
        BrokerClient client = new BrokerClient(links, id -> target.endPoint(), "link-check", RETRY_TIMEOUT_MS);
        return client.sendInVersion(target.brokerId(), new ApiVersionsRequestData(), (short) 0)
                .whenComplete((response, thrown) -> client.close());
    }
}
