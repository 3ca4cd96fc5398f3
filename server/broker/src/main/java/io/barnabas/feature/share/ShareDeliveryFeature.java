package io.barnabas.feature.share;

import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.share.deadletter.DeadLetterSources;
import io.barnabas.feature.share.deadletter.DeadLetterTopics;
import io.barnabas.feature.share.deadletter.DeadLetterWriter;
import io.barnabas.feature.share.delivery.DeliveryMetrics;
import io.barnabas.feature.share.delivery.DeliveryServices;
import io.barnabas.feature.share.delivery.SharePartitions;
import io.barnabas.feature.share.delivery.ShareSessions;
import io.barnabas.feature.share.handler.DeliveryRequests;
import io.barnabas.feature.share.handler.ShareAcknowledgeHandler;
import io.barnabas.feature.share.handler.ShareFetchHandler;
import io.barnabas.feature.share.rules.state.ShareStateStore;
import io.barnabas.server.config.StoredGroupConfigs;
import io.barnabas.server.config.keys.ShareGroupConfigs;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.ConfigCheck;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeatures;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.threads.BrokerExecutors;
import java.util.List;

/** The delivery of records to share groups (KIP-932), with dead letters (KIP-1191). */
public final class ShareDeliveryFeature implements Feature {
    private final DeadLetterTopics deadLetterTopics;
    private final DeadLetterWriter deadLetters;
    private final SharePartitions partitions;
    private final DeliveryRequests requests;

    public ShareDeliveryFeature(
            FeatureContext context,
            ClusterFeatures levels,
            StoredGroupConfigs groupConfigs,
            ShareStateStore states,
            DeadLetterSources sources) {
        BrokerExecutors executors = context.executors();
        MetadataCache metadataCache = context.metadataCache();
        deadLetterTopics = new DeadLetterTopics(
                context.currentConfig(), metadataCache, context.coordination().configStore());
        deadLetters = new DeadLetterWriter(
                deadLetterTopics,
                sources,
                groupConfigs,
                levels::levels,
                metadataCache,
                context.links(),
                context.endPoints(),
                executors.slowWork().apply("dead-letters"),
                context.time());
        DeliveryMetrics metrics = new DeliveryMetrics(context.metrics());
        DeliveryServices delivery = new DeliveryServices(
                states,
                groupConfigs,
                context.time(),
                executors.coordinatorTimers(),
                executors.networkThreads(),
                deadLetters,
                metrics);
        partitions = new SharePartitions(context.replicaManager(), delivery);
        ShareSessions sessions =
                new ShareSessions(context.config().get(ShareGroupConfigs.GROUP_SHARE_MAX_SHARE_SESSIONS), metrics);
        requests =
                new DeliveryRequests(levels, context.replicaManager(), metadataCache, sessions, partitions, delivery);
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return List.of(
                new ShareFetchHandler(requests, services.config().fetch().fetchMaxBytes()),
                new ShareAcknowledgeHandler(requests));
    }

    @Override
    public List<ConfigCheck> configChecks() {
        return List.of(deadLetterTopics);
    }

    @Override
    public void stop() {
        partitions.close();
        deadLetters.close();
    }
}
