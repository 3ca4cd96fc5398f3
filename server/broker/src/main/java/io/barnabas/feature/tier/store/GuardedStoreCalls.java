package io.barnabas.feature.tier.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.config.ConfigException;
import io.barnabas.feature.tier.store.StoreGeneration.State;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.StoreSettings;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps copies and deletions from the built-in store until it is known to be the cluster's, and copies also until it has passed a test.
 * It retries both in the background, and keeps checking the {@link StoreGeneration}. Reads need none of this: an object proves which segment it is. Thread-safe.
 */
public final class GuardedStoreCalls implements StoreCalls, StoreCalls.Watch {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedStoreCalls.class);
    private static final Backoff BACKOFF = new Backoff(1_000, 30_000);
    private static final long START_WAIT_MS = 15_000;

    private final StoreCalls calls;
    private final BuiltInStore store;
    private final StoreSettings settings;
    private final StoreClaim claim;
    private final Loop loop;
    private final long roundMs;
    private final StoreGeneration generation;

    /** One at a time, so that the new leaders of a broker do not crowd out the reads of consumers. */
    private final AsyncSemaphore listings;

    /** Completes when the broker has had the time to watch the generation. Deletions wait for it instead of failing after each start. */
    private final CompletableFuture<Void> watched = new CompletableFuture<>();

    /** Completes after the first attempt, with its failure or null. */
    private final CompletableFuture<@Nullable Throwable> firstAttempt = new CompletableFuture<>();

    @GuardedBy("this")
    private CompletableFuture<?> lastAttempt = firstAttempt;

    private volatile @Nullable String marker;
    private volatile @Nullable String problem;
    private volatile @Nullable String logged;

    /**
     * Creates the guard.
     *
     * @param calls the calls of {@code store}
     * @param roundMs the time between two checks of the generation
     */
    public GuardedStoreCalls(
            StoreCalls calls, BuiltInStore store, StoreSettings settings, StoreClaim claim, Loop loop, long roundMs) {
        this.calls = calls;
        this.store = store;
        this.settings = settings;
        this.claim = claim;
        this.loop = loop;
        this.roundMs = roundMs;
        this.generation = new StoreGeneration(store, claim);
        this.listings = new AsyncSemaphore(loop, 1);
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
        loop.schedule(() -> round(1), roundMs);
    }

    private void round(long number) {
        boolean hasMatched = generation.state() == State.MATCHING;
        var unused = calls.submit(Kind.DELETE, 0, any -> checkGeneration()).whenComplete((done, thrown) -> {
            loop.schedule(() -> round(number + 1), roundMs);
            if (number >= StoreGeneration.FIRST_ACTIVE_ROUND) {
                watched.complete(null);
            }
            if (thrown != null) {
                generation.doubt();
            }
            if (!hasMatched || generation.state() != State.MATCHING || period() == IN_DOUBT) {
                retest();
            }
        });
    }

    private boolean checkGeneration() {
        String claimed = marker;
        try {
            if (claimed != null) {
                generation.round(claimed);
            }
        } catch (IOException e) {
            // The test that follows reports a store that is away.
            LOG.debug("Could not check the generation of {}", settings.location(), e);
        }
        return true;
    }

    /** While there is a problem, the attempts go on by themselves. */
    @Override
    public synchronized CompletableFuture<?> test() {
        retest();
        return lastAttempt.copy();
    }

    private synchronized void retest() {
        if (lastAttempt.isDone() && problem == null) {
            attempt(1);
        }
    }

    private synchronized void attempt(int number) {
        // The threads for copies may all be busy for minutes.
        lastAttempt = calls.submit(Kind.DELETE, 0, unused -> claimAndProbe())
                .whenComplete((found, thrown) ->
                        onAttempt(number, thrown == null ? found.orElse(null) : Futures.cause(thrown)));
    }

    private void onAttempt(int number, @Nullable Throwable failure) {
        String now = failure == null ? null : "Copying to the remote store is suspended. " + textOf(failure);
        problem = now;
        if (calls.isClosed()) {
            firstAttempt.complete(failure);
            return;
        }
        String text = problem().orElse(null);
        boolean isNews = !firstAttempt.isDone() || !Objects.equals(text, logged);
        logged = text;
        if (isNews && text == null) {
            LOG.info("The remote store {} has passed its test", settings.location());
        } else if (isNews) {
            LOG.error("{} The broker tries again in the background.", text);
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
            // The operator may have deleted the entry, usually after a mismatch.
            if (marker == null || generation.state() != State.MATCHING || claim.isMissing()) {
                marker = claim.claim(store, settings);
            }
            generation.compare(marker);
            if (generation.state() == State.BEHIND) {
                throw new IOException(State.BEHIND.problem);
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
            boolean mustWatch = kind == Kind.DELETE
                    && marker != null
                    && generation.state() == State.MATCHING
                    && !generation.allowsDeletions();
            return mustWatch ? watched.thenCompose(over -> admit(kind, bytes, call)) : admit(kind, bytes, call);
        });
    }

    private <T> CompletableFuture<T> admit(Kind kind, long bytes, Call<T> call) {
        String why = problem;
        if (kind == Kind.DELETE) {
            // A store that is full fails the test, and needs the deletions.
            why = generation.allowsDeletions()
                    ? null
                    : problem().orElse("The broker is still watching whether another cluster uses the store.");
        }
        return why == null ? calls.submit(kind, bytes, call) : CompletableFuture.failedFuture(new IOException(why));
    }

    @Override
    public Optional<Watch> watch() {
        return Optional.of(this);
    }

    @Override
    public long period() {
        return generation.period();
    }

    @Override
    public CompletableFuture<Boolean> has(RemoteSegment segment) {
        // Neither behind long copies, nor in the way of consumers.
        return calls.submit(Kind.DELETE, 0, unused -> store.has(segment));
    }

    @Override
    public CompletableFuture<Optional<RemoteSegment>> oldestSegment(Uuid topicId, int partition) {
        Call<Optional<RemoteSegment>> call = any -> store.oldest(topicId, partition);
        return CompletableFuture.completedFuture(null)
                .thenComposeAsync(nothing -> listings.run(() -> calls.submit(Kind.READ, 0, call)), loop);
    }

    @Override
    public Optional<String> problem() {
        return Stream.of(generation.state() == State.AHEAD ? State.AHEAD.problem : null, problem)
                .filter(Objects::nonNull)
                .reduce((first, second) -> first + " " + second);
    }
}
