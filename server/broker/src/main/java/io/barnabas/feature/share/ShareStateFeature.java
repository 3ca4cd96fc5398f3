package io.barnabas.feature.share;

import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.share.coordinator.ShareCoordinator;
import io.barnabas.feature.share.coordinator.ShareStateClient;
import io.barnabas.feature.share.handler.ShareStateHandler;
import io.barnabas.feature.share.rules.state.ShareStateStore;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.ShareCoordinatorConfigs;
import io.barnabas.server.coordinator.runtime.ShardThreads;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.discovery.CoordinatorTopic;
import java.util.List;

/** The share coordinator, which stores the state of share partitions, and its client. The group coordinator needs the client. */
public final class ShareStateFeature implements Feature {
    private final FeatureContext context;
    private final ShareCoordinator coordinator;
    private final ShareStateClient client;

    public ShareStateFeature(FeatureContext context) {
        ShardThreads threads = context.shardThreads(context.executors().groupLoader());
        this.context = context;
        this.coordinator = new ShareCoordinator(
                context.config(), context.metadataCache(), context.replicaManager(), threads, context.metrics());
        this.client = new ShareStateClient(
                context.brokerId(),
                coordinator,
                context.metadataCache(),
                context.links(),
                context.endPoints(),
                threads,
                context.config().get(ShareCoordinatorConfigs.WRITE_TIMEOUT_MS));
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return ShareStateHandler.all(coordinator);
    }

    @Override
    public void start(ApiServices services) {
        KafkaConfig config = context.config();
        client.start(new CoordinatorTopic(
                CoordinatorTopic.Kind.shareStates(config),
                services.autoCreation(),
                context.metadataCache(),
                services.metadataWaits(),
                config,
                context.time())::create);
    }

    @Override
    public void stop() {
        client.close();
        coordinator.shutdown();
    }

    public ShareStateStore store() {
        return client;
    }
}
