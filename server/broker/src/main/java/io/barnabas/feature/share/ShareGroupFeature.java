package io.barnabas.feature.share;

import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.share.coordinator.ShareProgress;
import io.barnabas.feature.share.handler.ShareGroupHandlers;
import io.barnabas.feature.share.rules.state.ShareStateStore;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeatures;
import io.barnabas.server.link.BrokerClient;
import java.util.List;

/** The APIs for the members and the offsets of share groups, which the group coordinator serves. */
public final class ShareGroupFeature implements Feature {
    private final ClusterFeatures levels;
    private final GroupCoordinator groups;
    private final BrokerClient leaders;
    private final ShareProgress progress;

    public ShareGroupFeature(
            FeatureContext context, ClusterFeatures levels, GroupCoordinator groups, ShareStateStore states) {
        this.levels = levels;
        this.groups = groups;
        this.leaders = context.brokerClient(Permissions.BROKER_LIST_OFFSETS_ID);
        this.progress = new ShareProgress(
                context.brokerId(), groups, states, context.replicaManager(), leaders, context.metadataCache());
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return ShareGroupHandlers.of(services.metadataCache(), groups, levels, progress);
    }

    @Override
    public void stop() {
        leaders.close();
    }

    public ShareProgress progress() {
        return progress;
    }
}
