package io.barnabas.feature.tier;

import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.config.ConfigException;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.StoreSettings;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps copies and deletions from the built-in store until it is known to be the cluster's, and copies also until it has passed a test.
 * It retries both in the background. Reads need neither: an object proves which segment it is. Thread-safe.
 */
public final class GuardedStoreCalls implements StoreCalls {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedStoreCalls.class);
    private static final Backoff BACKOFF = new Backoff(1_000, 30_000);
    private static final long START_WAIT_MS = 15_000;

    private final StoreCalls calls;
    private final BuiltInStore store;
    private final StoreSettings settings;
    private final StoreClaim claim;
    private final Loop loop;

    /** Completes after the first attempt, with its failure or null. */
    private final CompletableFuture<@Nullable Throwable> firstAttempt = new CompletableFuture<>();

    /** Guarded by this. */
    private CompletableFuture<?> lastAttempt = firstAttempt;

    private volatile @Nullable String marker;
    private volatile @Nullable String problem;

    /** @param calls those of {@code store} */
    public GuardedStoreCalls(
            StoreCalls calls, BuiltInStore store, StoreSettings settings, StoreClaim claim, Loop loop) {
        this.calls = calls;
        this.store = store;
        this.settings = settings;
        this.claim = claim;
        this.loop = loop;
    }

    /**
     * Begins the attempts. It waits for the first one only if the location is new to the cluster, and then for a limited time.
     *
     * @throws ConfigException if the cluster's segments are in another store
     * @throws IOException if ZooKeeper fails
     */
    public void start() throws IOException {
        long waitMs = claim.isKnown(settings) ? 0 : START_WAIT_MS;
        attempt(1);
        Throwable failure = firstAttempt
                .copy()
                .completeOnTimeout(null, waitMs, TimeUnit.MILLISECONDS)
                .join();
        if (failure instanceof ConfigException refusal) {
            loop.close();
            throw refusal;
        }
    }

    /** While there is a problem, the attempts go on by themselves. */
    @Override
    public synchronized CompletableFuture<?> test() {
        if (lastAttempt.isDone() && problem == null) {
            attempt(1);
        }
        return lastAttempt.copy();
    }

    private synchronized void attempt(int number) {
        // The threads for copies may all be busy for minutes.
        lastAttempt = calls.submit(Kind.DELETE, 0, unused -> claimAndProbe())
                .whenComplete((found, thrown) ->
                        onAttempt(number, thrown == null ? found.orElse(null) : Futures.cause(thrown)));
    }

    private void onAttempt(int number, @Nullable Throwable failure) {
        String now = failure == null ? null : "Copying to the remote store is suspended. " + textOf(failure);
        boolean isNews = !firstAttempt.isDone() || !Objects.equals(now, problem);
        problem = now;
        if (isNews && failure == null) {
            LOG.info("The remote store {} has passed its test", settings.location());
        } else if (isNews) {
            LOG.error("{} The broker tries again in the background.", now);
        }
        if (failure != null) {
            loop.schedule(() -> attempt(number + 1), BACKOFF.afterFailures(number));
        }
        firstAttempt.complete(failure);
    }

    /** The message of a file system's exception is often only a path. */
    private static String textOf(Throwable failure) {
        boolean isOurs = failure.getClass() == IOException.class || failure instanceof RuntimeException;
        String text = String.valueOf(isOurs ? failure.getMessage() : failure);
        return text.endsWith(".") ? text : text + ".";
    }

    /** Returns the failure, because the pool would log a thrown one with its stack. */
    private Optional<Throwable> claimAndProbe() throws IOException {
        try {
            if (marker == null) {
                marker = claim.claim(store, settings);
            }
            store.probe();
        } catch (IOException | ConfigException e) {
            claim.report(Optional.empty());
            return Optional.of(e);
        }
        claim.report(Optional.of(marker));
        return Optional.empty();
    }

    @Override
    public <T> CompletableFuture<T> submit(Kind kind, long bytes, Call<T> call) {
        if (kind == Kind.READ) {
            return calls.submit(kind, bytes, call);
        }
        return firstAttempt.thenCompose(unused -> {
            String why = problem;
            // A store that is full fails the test, and needs the deletions.
            return why == null || (kind == Kind.DELETE && marker != null)
                    ? calls.submit(kind, bytes, call)
                    : CompletableFuture.failedFuture(new IOException(why));
        });
    }

    @Override
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }
}
