package io.barnabas.feature.erasure;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.RemoteTier;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The proofs that the remote store has nothing left of the topics of one erasure. The metadata is no proof, because it lacks late uploads,
 * and may have been lost. One listing runs at a time, because consumers share its threads. Not thread-safe.
 */
final class StoreListings {
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);

    /** @param before the result of the last listing, which stands until this one ends */
    private record Listing(CompletableFuture<Optional<String>> result, long startedNs, Optional<String> before) {}

    private final Time time;
    private final Map<Uuid, Listing> byTopic = new HashMap<>();
    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

    StoreListings(Time time) {
        this.time = time;
    }

    /** Returns why a topic has no proof, and lists the store if that is due. The text is empty until the first listing has ended. */
    Optional<String> obstacle(RemoteTier tier, Uuid topicId) {
        Listing listing = byTopic.get(topicId);
        Optional<String> known =
                listing == null ? Optional.of("") : listing.result().getNow(listing.before());
        if (listing == null
                || (known.isPresent()
                        && listing.result().isDone()
                        && time.nanoseconds() - listing.startedNs() >= RETRY_NS)) {
            CompletableFuture<Optional<String>> result = last.thenCompose(ended -> tier.findRemains(topicId));
            byTopic.put(topicId, new Listing(result, time.nanoseconds(), known));
            last = result;
            return result.getNow(known);
        }
        return known;
    }
}
