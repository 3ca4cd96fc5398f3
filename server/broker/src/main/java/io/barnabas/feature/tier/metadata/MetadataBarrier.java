package io.barnabas.feature.tier.metadata;

import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets callers wait until one partition of {@code __remote_log_metadata} is replayed as far as it was committed when they called. It also
 * decides when the partition is loaded.
 *
 * <p>The end comes from ListOffsets, which a new leader refuses while its high watermark lags (KIP-207). A fetch would report the lagging one.
 */
final class MetadataBarrier {
    private static final long TIMEOUT_MS = 10_000;
    private static final Backoff BACKOFF = new Backoff(20, 1_000);

    /** The callers that share one request for the end. */
    private static final class Round {
        final CompletableFuture<MetadataPartition> passed = new CompletableFuture<>();
        /** The partition for which the end is known. Its successor may have other offsets. */
        @Nullable
        MetadataPartition measured;

        long endOffset;
    }

    private final Loop loop;
    private final Supplier<MetadataPartition> partition;
    private final Supplier<@Nullable CompletableFuture<Long>> requestEnd;
    private final List<Round> rounds = new ArrayList<>();
    /** The round that callers may join, because no request has been sent for it. */
    private @Nullable Round open;

    private boolean isRequesting;
    private int failures;

    /** @param requestEnd requests the high watermark, which is -1 after an error. It returns null while there is no leader */
    MetadataBarrier(
            Loop loop, Supplier<MetadataPartition> partition, Supplier<@Nullable CompletableFuture<Long>> requestEnd) {
        this.loop = loop;
        this.partition = partition;
        this.requestEnd = requestEnd;
    }

    /** Returns a future that completes on the loop. It fails with a {@link TimeoutException} after ten seconds at most. */
    CompletableFuture<MetadataPartition> await() {
        assert loop.inLoop();
        Round round = open != null ? open : openRound();
        advance();
        return round.passed;
    }

    private Round openRound() {
        Round round = new Round();
        Future<?> limit = loop.schedule(() -> expire(round), TIMEOUT_MS);
        round.passed.whenComplete((passed, failure) -> limit.cancel(false));
        rounds.add(round);
        open = round;
        return round;
    }

    private void expire(Round round) {
        rounds.remove(round);
        if (open == round) {
            open = null;
        }
        round.passed.completeExceptionally(new TimeoutException());
        advance();
    }

    /** Completes the rounds whose end is reached, and requests the ends that are missing. */
    void advance() {
        assert loop.inLoop();
        MetadataPartition current = partition.get();
        List<Round> reached = rounds.stream()
                .filter(round -> round.measured == current && round.endOffset <= current.position())
                .toList();
        rounds.removeAll(reached);
        if (!reached.isEmpty()) {
            current.markLoaded();
        } else if (rounds.isEmpty() && !current.isLoaded()) {
            openRound();
        }
        if (!isRequesting) {
            request(
                    current,
                    rounds.stream().filter(round -> round.measured != current).toList());
        }
        reached.forEach(round -> round.passed.complete(current));
    }

    private void request(MetadataPartition current, List<Round> unmeasured) {
        CompletableFuture<Long> end = unmeasured.isEmpty() ? null : requestEnd.get();
        if (end == null) {
            return;
        }
        open = null;
        isRequesting = true;
        long position = current.position();
        end.whenCompleteAsync(
                (offset, failure) -> {
                    // An end below what was read comes from a former leader, or from a truncation that the reader will
                    // notice.
                    if (failure != null || offset < position) {
                        loop.schedule(this::onRequestEnded, BACKOFF.afterFailures(++failures));
                        return;
                    }
                    failures = 0;
                    for (Round round : unmeasured) {
                        round.measured = current;
                        round.endOffset = offset;
                    }
                    onRequestEnded();
                },
                loop);
    }

    private void onRequestEnded() {
        isRequesting = false;
        advance();
    }
}
