package io.barnabas.feature.tier.store;

import io.barnabas.common.Quantities;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.storage.log.RemoteTier;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.RemoteStore;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Looks for the objects of a topic that has left the tier. */
public final class StoreRemains {
    private static final String GUIDE = " See \"Tiered topics\" in docs/secure/erasure.md.";

    private StoreRemains() {}

    /** See {@link RemoteTier#findRemains}. */
    public static CompletableFuture<Optional<String>> find(StoreCalls calls, Uuid topicId) {
        return calls.submit(StoreCalls.Kind.READ, 0, store -> find(store, topicId))
                // A store with a problem may be a backup in the place of the original.
                .thenApply(remains -> remains.or(calls::problem))
                .exceptionally(thrown -> Optional.of("The remote store could not be listed: "
                        + Futures.cause(thrown).getMessage()));
    }

    private static Optional<String> find(RemoteStore store, Uuid topicId) throws IOException {
        if (!(store instanceof BuiltInStore builtIn)) {
            return Optional.of("The topic was tiered, and a plugin's store cannot be listed." + GUIDE);
        }
        long objects = builtIn.countObjects(topicId);
        return objects == 0
                ? Optional.empty()
                : Optional.of("The remote store still has " + Quantities.count(objects, "object") + " of the topic id "
                        + topicId + "." + GUIDE);
    }
}
