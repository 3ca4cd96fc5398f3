package io.barnabas.feature.tier.metadata;

import io.barnabas.common.Uuid;
import io.barnabas.feature.tier.rules.PartitionSegments;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The part of {@link TierMetadata} that readers use. */
public interface SegmentSource {
    @Nullable
    PartitionSegments segments(Uuid topicId, int partition);

    CompletableFuture<PartitionSegments> catchUp(Uuid topicId, int partition);
}
