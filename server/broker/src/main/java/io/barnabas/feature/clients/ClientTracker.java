package io.barnabas.feature.clients;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.message.DescribeClientsResponseData;
import io.barnabas.common.message.DescribeClientsResponseData.DescribedClient;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.handler.ObservedRequest;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Counts requests by client. Thread-safe. Each network thread has its own stripe of counters, so only a reader competes for its lock.
 * A request of a known client allocates nothing. Counters outlive connections, so that a client is visible if it connects for each request.
 */
final class ClientTracker implements RequestObserver {
    /** The capacity of all stripes together. An entry takes about 0.6 kB of heap, and 2.5 kB with the longest names. */
    static final int MAX_CLIENTS = 4_096;

    static final int MAX_OUTDATED_CLIENTS = 1_024;

    /** How long an idle client is listed: the default of {@code connections.max.idle.ms}. */
    static final long MAX_IDLE_MS = TimeUnit.MINUTES.toMillis(10);

    /** More stripes would be too small. Further threads share them. */
    private static final int MAX_STRIPES = 16;

    private final Supplier<MetadataImage> metadata;
    private final Time time;
    private final long startNs;
    private final List<Stripe> stripes;

    /** Holds an index, so that a thread does not keep the counters of a stopped broker alive. */
    @SuppressWarnings("ThreadLocalUsage") // A JVM can have several brokers.
    private final ThreadLocal<Integer> stripeOfThread;

    /** @param threads the number of threads that usually report requests */
    ClientTracker(int threads, Supplier<MetadataImage> metadata, Time time) {
        this.metadata = metadata;
        this.time = time;
        this.startNs = time.nanoseconds();
        int count = Math.min(threads, MAX_STRIPES);
        this.stripes = Stream.generate(() -> new Stripe(count)).limit(count).toList();
        AtomicInteger next = new AtomicInteger();
        this.stripeOfThread = ThreadLocal.withInitial(() -> Math.floorMod(next.getAndIncrement(), count));
    }

    @Override
    public void onEnd(ObservedRequest request) {
        stripes.get(stripeOfThread.get()).record(request);
    }

    /** @param outdated whether to describe only the requests that Kafka 4 would refuse */
    DescribeClientsResponseData describe(boolean outdated) {
        List<DescribedClient> clients = new ArrayList<>();
        stripes.forEach(stripe -> stripe.describe(outdated, clients));
        return new DescribeClientsResponseData().setUptimeMs(nowMs()).setClients(clients);
    }

    /** The time since the broker's start. */
    long nowMs() {
        return (time.nanoseconds() - startNs) / 1_000_000;
    }

    /** The tables of one thread. The clock is read under the lock, so that the time of a table never goes back. */
    private final class Stripe {
        @GuardedBy("this")
        private final ClientKey key = new ClientKey();

        @GuardedBy("this")
        private final ClientTable all;
        /** A separate table, so that a client that runs once a day is not displaced by those that are up to date. */
        @GuardedBy("this")
        private final ClientTable outdated;

        Stripe(int stripeCount) {
            all = new ClientTable(MAX_CLIENTS / stripeCount);
            outdated = new ClientTable(MAX_OUTDATED_CLIENTS / stripeCount);
        }

        synchronized void record(ObservedRequest request) {
            RequestContext context = request.context();
            MetadataImage image = metadata.get();
            long nowMs = nowMs();
            key.set(context);
            all.usage(key, nowMs).record(request, image, nowMs);
            // For the APIs of clients, these are exactly the versions that Kafka 4 lacks. TablesContractTest checks it.
            if (context.apiKey().isVersionDeprecated(context.apiVersion())) {
                ClientUsage usage = outdated.usage(key, nowMs);
                usage.record(request, image, nowMs);
                usage.recordOutdated(context.apiKey(), context.apiVersion());
            }
        }

        synchronized void describe(boolean onlyOutdated, List<DescribedClient> result) {
            long nowMs = nowMs();
            (onlyOutdated ? outdated : all).forEach(nowMs, (client, usage) -> {
                // An idle sum names no client, so it is of no use.
                if (onlyOutdated || usage.idleMs(nowMs) <= (client.isSum() ? RecentSum.periodMs(nowMs) : MAX_IDLE_MS)) {
                    result.add(usage.describe(client, nowMs));
                }
            });
        }
    }
}
