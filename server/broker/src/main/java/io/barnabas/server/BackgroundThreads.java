package io.barnabas.server;

import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.concurrent.GuardedScheduler;
import io.barnabas.common.concurrent.MeasuredPool;
import io.barnabas.common.concurrent.SharedThread;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.append.ValidationPool;
import io.barnabas.server.threads.BrokerExecutors;
import io.barnabas.server.threads.ThreadCounts;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The broker's threads for housekeeping, role changes and coordinators. They are created on demand. */
final class BackgroundThreads {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundThreads.class);
    private static final long STOP_LIMIT_S = 10;
    /** The queue capacity of each thread for slow work. */
    static final int MAX_SLOW_TASKS = 10_000;

    private static final long IDLE_S = 10;

    private final ScheduledThreadPoolExecutor scheduler = named("kafka-scheduler");
    private final ScheduledThreadPoolExecutor logScheduler = eventLoop("log-scheduler");
    private final ScheduledThreadPoolExecutor logMover = named("log-mover");
    private final ScheduledThreadPoolExecutor stateChanges = named("replica-state-changes");
    /** One thread, and one more for each that waits for a stalled disk. Their user limits the number. */
    private final ExecutorService stateWorkers =
            Executors.newCachedThreadPool(DaemonThreads.named("replica-state-worker"));

    private final ScheduledThreadPoolExecutor coordinatorTimers = eventLoop("group-coordinator-timer");
    private final ScheduledThreadPoolExecutor groupLoader = named("group-metadata-manager-0");
    private final ScheduledThreadPoolExecutor transactionLoader = named("transaction-log-manager-0");
    private final MeasuredPool conversions = pool("fetch-down-conversion", 1);
    private final MeasuredPool validators = pool("record-validator", 1);
    private final ScheduledThreadPoolExecutor balancer = named("balancer");
    private final ScheduledThreadPoolExecutor tier = eventLoop("tiered-storage");
    private final ScheduledThreadPoolExecutor logRewriter = named("log-rewriter");
    /**
     * The threads that compute group assignments. There are two, so that one large group or slow expression does not hold up all others.
     */
    private final ScheduledThreadPoolExecutor assignors = new GuardedScheduler("group-assignor", 2);
    /** The threads for batches beyond their budget. There are at least two, because each user gets one. */
    private final MeasuredPool decompressors =
            pool("record-decompressor", Math.max(2, Runtime.getRuntime().availableProcessors() / 2));

    private final List<ExecutorService> slowWork = new CopyOnWriteArrayList<>();

    /** An executor for one cleaner thread. The caller must stop it. */
    static ScheduledExecutorService cleaner(int number) {
        return named("kafka-log-cleaner-thread-" + number);
    }

    /** An executor with one thread. The caller must stop it. */
    static ScheduledThreadPoolExecutor named(String name) {
        return new GuardedScheduler(name, 1);
    }

    /** A pool for the work of requests. Its queue needs no limit, because the memory of the waiting requests has one. */
    private static MeasuredPool pool(String name, int threads) {
        return new MeasuredPool(SharedThread.named(name), threads, Integer.MAX_VALUE, IDLE_S, System::nanoTime);
    }

    private static Executor guarded(Executor pool) {
        return task -> pool.execute(Failures.guarded(task));
    }

    /** Lets the pools grow with the machine. Call it once, when the settings that are stored in ZooKeeper are known. */
    void widen(ThreadCounts counts) {
        widen(conversions, counts.network());
        widen(validators, counts.validators());
    }

    private static void widen(MeasuredPool pool, int threads) {
        pool.setMaximumPoolSize(threads);
        pool.setCorePoolSize(threads);
    }

    /** The pools that do work which Apache Kafka's request handler threads would do. */
    List<MeasuredPool> ofRequests() {
        return List.of(validators, decompressors, conversions);
    }

    /** An executor with one thread that must not block. */
    private static ScheduledThreadPoolExecutor eventLoop(String name) {
        ScheduledThreadPoolExecutor loop = named(name);
        loop.setThreadFactory(ThreadRules.eventLoops(loop.getThreadFactory()));
        return loop;
    }

    /**
     * Returns the executors that a {@link Broker} uses.
     *
     * @param networkThreads see {@link BrokerExecutors#networkThreads}
     */
    BrokerExecutors executors(Executor networkThreads) {
        return new BrokerExecutors(
                scheduler,
                logScheduler,
                logMover,
                stateChanges,
                stateWorkers,
                coordinatorTimers,
                groupLoader,
                transactionLoader,
                guarded(conversions),
                this::newSlowWork,
                new BrokerExecutors.Validators(
                        guarded(validators), validators.getMaximumPoolSize(), ValidationPool.MIN_COST_NS),
                guarded(decompressors),
                assignors,
                balancer,
                tier,
                networkThreads);
    }

    /** See {@link BrokerExecutors#slowWork}. */
    private Executor newSlowWork(String kind) {
        ThreadPoolExecutor thread = DaemonThreads.pool("slow-work-" + kind, 1, MAX_SLOW_TASKS, IDLE_S);
        thread.setRejectedExecutionHandler((task, rejecting) -> {
            throw rejecting.isShutdown()
                    ? new RejectedExecutionException("The broker stops")
                    : new ApiException(
                            Errors.REQUEST_TIMED_OUT, "Too many requests of this kind wait. Try again later.");
        });
        slowWork.add(thread);
        return thread;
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
        stateWorkers.shutdown();
        stop(slowWork);
        stop(List.of(
                scheduler,
                logScheduler,
                logMover,
                coordinatorTimers,
                groupLoader,
                transactionLoader,
                conversions,
                validators,
                decompressors,
                assignors,
                balancer,
                tier,
                logRewriter));
    }

    private static void stop(List<ExecutorService> all) {
        all.forEach(ExecutorService::shutdown);
        try {
            boolean done = true;
            for (ExecutorService each : all) {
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
