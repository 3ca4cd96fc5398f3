package io.barnabas.feature.tier;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Uuid;
import io.barnabas.feature.tier.rules.TierView;
import io.barnabas.feature.tier.store.AsyncSemaphore;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.feature.tier.store.StoreCalls.Watch;
import io.barnabas.storage.tier.RemoteSegment;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The remote segments that one replica has found in the store, or has missed there. The metadata does not prove a copy, because the store
 * may have been restored from a backup. It belongs to the loop.
 *
 * <p>A missing segment keeps its metadata until it expires. Other brokers would take the record of its deletion for that expiry.
 */
final class SeenCopies {
    private final @Nullable Watch store;
    private final AsyncSemaphore lookups;
    private final Set<Uuid> seen = new HashSet<>();
    private final Set<Uuid> missing = new HashSet<>();

    /** The store's period for which {@link #seen} holds. */
    private long period = Watch.IN_DOUBT;

    SeenCopies(StoreCalls calls, AsyncSemaphore lookups) {
        this.store = calls.watch().orElse(null);
        this.lookups = lookups;
    }

    boolean mayExist(RemoteSegment segment) {
        return !missing.contains(segment.id());
    }

    /** Returns the offset below which local segments may be deleted. It drops as soon as the store is in doubt. */
    LongSupplier seenEnd(TierView view) {
        Watch watch = store;
        if (watch == null) {
            return () -> Long.MAX_VALUE;
        }
        long seenIn = period;
        long end = view.copiedEnd(each -> seen.contains(each.id()));
        return () -> watch.period() == seenIn ? end : 0;
    }

    /**
     * Returns the segments to look for, and forgets those that no longer matter. They include the last one below the local start: a backup
     * lacks the newest segments, so that one shows whether records are gone. It comes last, so that its failure keeps no local segment.
     */
    List<RemoteSegment> unseen(TierView view, List<RemoteSegment> own) {
        long now = store == null ? Watch.IN_DOUBT : store.period();
        if (now != period) {
            seen.clear();
            period = now;
        }
        if (now == Watch.IN_DOUBT) {
            return List.of();
        }
        List<RemoteSegment> wanted = own.stream()
                .filter(each -> each.endOffset() + 1 >= view.localStartOffset() || !mayExist(each))
                .toList();
        Set<Uuid> ids = wanted.stream().map(RemoteSegment::id).collect(Collectors.toSet());
        seen.retainAll(ids);
        missing.retainAll(ids);
        return wanted.stream()
                .filter(each -> mayExist(each) ? !seen.contains(each.id()) : isLost(view, each))
                .sorted(Comparator.comparing(each -> each.endOffset() < view.localStartOffset()))
                .toList();
    }

    /** Looks for one segment after the other, while the condition holds. The first failure ends it. */
    CompletableFuture<Void> lookFor(List<RemoteSegment> segments, BooleanSupplier condition) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        lookForNext(segments.iterator(), true, condition, done);
        return done;
    }

    /** @param retries whether to look for segments that were missing before. One that still is spares the requests for the others */
    private void lookForNext(
            Iterator<RemoteSegment> rest, boolean retries, BooleanSupplier condition, CompletableFuture<Void> done) {
        Watch watch = requireNonNull(store);
        long begunIn = period;
        while (rest.hasNext() && begunIn != Watch.IN_DOUBT && condition.getAsBoolean()) {
            RemoteSegment segment = rest.next();
            if (retries || mayExist(segment)) {
                var unused = lookups.run(() -> watch.has(segment)).whenComplete((isStored, thrown) -> {
                    if (thrown != null) {
                        done.completeExceptionally(thrown);
                    } else if (watch.period() != begunIn) {
                        done.complete(null);
                    } else {
                        (isStored ? seen : missing).add(segment.id());
                        (isStored ? missing : seen).remove(segment.id());
                        lookForNext(rest, retries && isStored, condition, done);
                    }
                });
                return;
            }
        }
        done.complete(null);
    }

    /** Returns the missing segments that no other copy replaces. */
    List<RemoteSegment> lost(TierView view, List<RemoteSegment> own) {
        return own.stream().filter(each -> isLost(view, each)).toList();
    }

    private boolean isLost(TierView view, RemoteSegment segment) {
        return !mayExist(segment) && firstLostOffset(view, segment) <= segment.endOffset();
    }

    private long firstLostOffset(TierView view, RemoteSegment segment) {
        long from = Math.max(segment.startOffset(), view.logStartOffset());
        return view.lineage().copiedEnd(view.segments(), from, this::mayExist);
    }

    /** Describes the lost segments, if there are any. */
    @Nullable
    String problem(TierView view, List<RemoteSegment> own) {
        List<RemoteSegment> lost = lost(view, own);
        if (lost.isEmpty()) {
            return null;
        }
        long first = firstLostOffset(view, lost.get(0));
        return "The store has lost remote segments between offsets " + first + " and "
                + lost.get(lost.size() - 1).endOffset() + ". "
                + (first < view.localStartOffset()
                        ? "Not all of them are on this replica's disk, and earlier ones may be lost too. Run"
                                + " kafka-tier.sh --verify."
                        : "This replica keeps their records until a leader that has them copies them again.");
    }
}
