package io.barnabas.feature.group;

import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.coordinator.ModernServices;
import io.barnabas.feature.group.handler.GroupHandlers;
import io.barnabas.feature.group.rules.modern.ShareStateAdmin;
import io.barnabas.server.config.StoredGroupConfigs;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeatures;
import java.util.List;

/** The group coordinator, with classic groups, consumer groups (KIP-848) and committed offsets. */
public final class GroupFeature implements Feature {
    private final FeatureContext context;
    private final ClusterFeatures levels;
    private final GroupCoordinator coordinator;

    /** Creates and starts the coordinator. It follows its partitions at once, so that it misses no leadership. */
    public GroupFeature(
            FeatureContext context,
            ClusterFeatures levels,
            StoredGroupConfigs groupConfigs,
            ShareStateAdmin shareStates) {
        this.context = context;
        this.levels = levels;
        this.coordinator = new GroupCoordinator(
                context.brokerId(),
                context.config(),
                context.metadataCache(),
                new ModernServices(
                        groupConfigs,
                        shareStates,
                        context.executors().assignors(),
                        context.replicaManager().coordinatorMemory()),
                context.shardThreads(context.executors().groupLoader()),
                context.uuids(),
                context.metrics());
        coordinator.start(context.replicaManager());
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return GroupHandlers.of(services, context, coordinator, levels);
    }

    @Override
    public void stop() {
        coordinator.shutdown();
    }

    public GroupCoordinator coordinator() {
        return coordinator;
    }
}
