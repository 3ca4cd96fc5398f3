package io.barnabas.server;

import io.barnabas.common.GuardedScheduler;
import io.barnabas.server.threads.BrokerExecutors;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The broker's threads for housekeeping, role changes and coordinators. They are created on demand. */
final class BackgroundThreads {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundThreads.class);
    private static final long STOP_LIMIT_S = 10;

    private final ScheduledThreadPoolExecutor scheduler = named("kafka-scheduler");
    private final ScheduledThreadPoolExecutor logScheduler = named("log-scheduler");
    private final ScheduledThreadPoolExecutor stateChanges = named("replica-state-changes");
    private final ScheduledThreadPoolExecutor coordinatorTimers = named("group-coordinator-timer");
    private final ScheduledThreadPoolExecutor groupLoader = named("group-metadata-manager-0");
    private final ScheduledThreadPoolExecutor transactionLoader = named("transaction-log-manager-0");
    private final ScheduledThreadPoolExecutor conversions = named("fetch-down-conversion");
    private final ScheduledThreadPoolExecutor balancer = named("balancer");
    private final ScheduledThreadPoolExecutor logRewriter = named("log-rewriter");
    /** Two, so that one large group or slow expression does not hold up all others. */
    private final ScheduledThreadPoolExecutor assignors = new GuardedScheduler("group-assignor", 2);
    /** At least two, because each user gets one. */
    private final ScheduledThreadPoolExecutor unpackers = new GuardedScheduler(
            "record-unpacker", Math.max(2, Runtime.getRuntime().availableProcessors() / 2));

    /** An executor for one cleaner thread. The caller must stop it. */
    static ScheduledExecutorService cleaner(int number) {
        return named("kafka-log-cleaner-thread-" + number);
    }

    private static ScheduledThreadPoolExecutor named(String name) {
        return new GuardedScheduler(name, 1);
    }

    /** @param networkThreads see {@link BrokerExecutors#networkThreads} */
    BrokerExecutors executors(Executor networkThreads) {
        return new BrokerExecutors(
                scheduler,
                logScheduler,
                stateChanges,
                coordinatorTimers,
                groupLoader,
                transactionLoader,
                conversions,
                unpackers,
                assignors,
                balancer,
                networkThreads);
    }

    /** See {@link BrokerExecutors#scheduler}. */
    ScheduledExecutorService scheduler() {
        return scheduler;
    }

    /** See {@link BrokerExecutors#logScheduler}. */
    ScheduledExecutorService logScheduler() {
        return logScheduler;
    }

    /** See {@link io.barnabas.storage.log.cleaner.LogRewrites#thread}. */
    ScheduledExecutorService logRewriter() {
        return logRewriter;
    }

    /** Lets running tasks finish, drops the others. */
    void stop() {
        // The controller's requests hand work to the other threads, and would fail half done if one of those refused
        // it.
        stop(List.of(stateChanges));
        stop(List.of(
                scheduler,
                logScheduler,
                coordinatorTimers,
                groupLoader,
                transactionLoader,
                conversions,
                unpackers,
                assignors,
                balancer,
                logRewriter));
    }

    private static void stop(List<ScheduledThreadPoolExecutor> all) {
        all.forEach(ScheduledThreadPoolExecutor::shutdown);
        try {
            boolean done = true;
            for (ScheduledThreadPoolExecutor each : all) {
                done &= each.awaitTermination(STOP_LIMIT_S, TimeUnit.SECONDS);
            }
            if (!done) {
                LOG.warn("Background work did not finish within {} s. Continuing the shutdown", STOP_LIMIT_S);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
