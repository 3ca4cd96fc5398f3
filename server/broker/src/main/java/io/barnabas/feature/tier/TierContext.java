package io.barnabas.feature.tier;

import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_TASK_INTERVAL_MS;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_TASK_RETRY_BACKOFF_MAX_MS;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_TASK_RETRY_BACKOFF_MS;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_TASK_RETRY_JITTER;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_THREAD_POOL_SIZE;

import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.tier.metadata.TierMetadata;
import io.barnabas.feature.tier.store.AsyncSemaphore;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.feature.tier.store.TierMetrics;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The parts that the background work of tiered storage shares. All of that work runs on the loop.
 *
 * @param lookups limits the checks for objects in the store
 */
record TierContext(
        FeatureContext broker,
        Loop loop,
        LogManager logs,
        StoreCalls store,
        TierMetadata metadata,
        TierMetrics metrics,
        AsyncSemaphore lookups) {
    private static final int COPY_ROUNDS = 20;
    private static final long MIN_COPY_MS = 15_000;

    <T> T setting(ConfigKey<T> key) {
        return broker.config().get(key);
    }

    /** The time after which an unfinished copy counts as failed: ten minutes by default. It outlasts the requests of a dead broker. */
    long copyMs() {
        return Math.max(
                MIN_COPY_MS, COPY_ROUNDS * Math.min(setting(REMOTE_LOG_MANAGER_TASK_INTERVAL_MS), Integer.MAX_VALUE));
    }

    /** Returns the delay after a number of failures in a row, 1 or more. */
    long backoffMs(int failures) {
        long delayMs = new Backoff(
                        setting(REMOTE_LOG_MANAGER_TASK_RETRY_BACKOFF_MS),
                        setting(REMOTE_LOG_MANAGER_TASK_RETRY_BACKOFF_MAX_MS))
                .afterFailures(failures);
        double chance = Math.floorMod(broker.uuids().get().hashCode(), 201) / 100.0 - 1;
        return Math.round(delayMs * (1 + chance * setting(REMOTE_LOG_MANAGER_TASK_RETRY_JITTER)));
    }

    /** Returns as many turns as a pool of the store has threads. */
    AsyncSemaphore turns(ConfigKey<Integer> poolSize) {
        return new AsyncSemaphore(
                loop, setting(setting(poolSize) > 0 ? poolSize : REMOTE_LOG_MANAGER_THREAD_POOL_SIZE));
    }

    /** Writes the next state of a segment to the metadata. See {@link TierMetadata#write}. */
    CompletableFuture<Void> write(RemoteSegment segment, State state) {
        return write(segment, state, broker.brokerId());
    }

    CompletableFuture<Void> write(RemoteSegment segment, State state, int brokerId) {
        return metadata.write(segment.with(
                state, segment.customMetadata(), brokerId, broker.time().milliseconds()));
    }

    /** Returns a future that completes on the loop like the given one. */
    <T> CompletableFuture<T> onLoop(CompletableFuture<T> future) {
        // Another thread would run the next stage itself if the loop is faster.
        assert loop.inLoop();
        return future.whenCompleteAsync((value, thrown) -> {}, loop);
    }

    /** Ends a chain of futures. The action runs on the loop, and gets the reason of a failure, or null. */
    <T> void finish(CompletableFuture<T> work, BiConsumer<T, @Nullable String> action) {
        var unused = work.whenComplete(
                loop.callback((value, thrown) -> action.accept(value, thrown == null ? null : reason(thrown))));
    }

    private static String reason(Throwable thrown) {
        Throwable cause = Futures.cause(thrown);
        String message = cause instanceof Error ? Failures.triage(cause).getMessage() : cause.getMessage();
        // The texts around it add the full stop.
        return message == null ? cause.toString() : message.replaceFirst("\\.$", "");
    }
}
