package io.barnabas.server.quota;

import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Decides the limits of clients instead of the stored quotas ({@code client.quota.callback.class}, KIP-257). Thread-safe. */
public interface QuotaCallback {
    /**
     * A limit.
     *
     * @param tags clients with equal tags share it. They are the tags of its metrics
     */
    record TaggedLimit(double perSecond, Map<String, String> tags) {}

    /** The limit of a client, or null if it has none. May block, so it is called on a plugin's thread. */
    TaggedLimit limitOf(QuotaKey key, KafkaPrincipal principal, String clientId);

    /**
     * Notifies the callback that a stored quota has changed. Does not block.
     *
     * @param perSecond null if it was removed
     */
    void onStoredLimit(QuotaKey key, QuotaEntity entity, Double perSecond);

    /** Notifies the callback that the cluster's metadata has changed. Does not block. */
    void onMetadata(MetadataImage image);

    /** Completes when the plugin has got the changes so far, or has failed on them. */
    CompletableFuture<Void> delivered();
}
