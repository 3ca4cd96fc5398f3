package io.barnabas.feature.tier;

import io.barnabas.common.Uuid;
import io.barnabas.feature.Feature;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;

/** Tiered storage (KIP-405). A broker has this feature only if it has a remote store. */
public final class TierFeature implements Feature {
    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return List.of();
    }

    /** Returns the current state. Any thread may call it, and it does not block. */
    public TierStatus status() {
        return new TierStatus(List.of(), List.of(), List.of());
    }

    /** Whether the store may have a segment of this topic. Also true while the metadata is loading. Any thread may call it. */
    public boolean hasSegments(Uuid topicId) {
        return true;
    }
}
