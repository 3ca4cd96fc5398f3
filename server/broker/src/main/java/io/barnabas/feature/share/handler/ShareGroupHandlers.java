package io.barnabas.feature.share.handler;

import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.share.coordinator.ShareProgress;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeatures;
import io.barnabas.server.metadata.MetadataCache;
import java.util.List;

/** The handlers of the APIs of share groups that the group coordinator serves. */
public final class ShareGroupHandlers {
    private ShareGroupHandlers() {}

    public static List<RequestHandler<?>> of(
            MetadataCache metadata, GroupCoordinator coordinator, ClusterFeatures features, ShareProgress progress) {
        return List.of(
                new ShareGroupHeartbeatHandler(coordinator, features),
                new ShareGroupDescribeHandler(coordinator, features),
                new DescribeShareGroupOffsetsHandler(progress, metadata),
                new AlterShareGroupOffsetsHandler(coordinator, features, metadata),
                new DeleteShareGroupOffsetsHandler(coordinator, features, metadata));
    }
}
