package io.barnabas.feature.clients;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeClientsRequestData;
import io.barnabas.common.message.DescribeClientsResponseData;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.PrivateHandler;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.RequestObserver;
import io.barnabas.server.threads.ThreadCounts;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Counts the requests of each client, and serves DescribeClients. */
public final class ClientsFeature implements Feature {
    private final ClientTracker tracker;
    private final Metrics metrics;

    public ClientsFeature(FeatureContext context) {
        tracker = new ClientTracker(
                ThreadCounts.of(context.config()).network(), context.metadataCache()::image, context.time());
        metrics = context.metrics();
    }

    @Override
    public List<RequestObserver> observers() {
        return List.of(tracker);
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return List.of(new PrivateHandler<>(
                ApiKeys.DESCRIBE_CLIENTS, this::describe, (error, message) -> new DescribeClientsResponseData()
                        .setErrorCode(error.code())));
    }

    private CompletableFuture<DescribeClientsResponseData> describe(
            RequestContext context, DescribeClientsRequestData request) {
        // Brokers ask each other for the totals every minute, and ClusterAction may be their only permission.
        if (!request.onlyTotals() || !Permissions.isClusterAllowed(context, AclOperation.CLUSTER_ACTION)) {
            Permissions.requireCluster(context, AclOperation.DESCRIBE);
        }
        DescribeClientsResponseData response = request.onlyTotals()
                ? new DescribeClientsResponseData().setUptimeMs(tracker.nowMs())
                : tracker.describe(request.outdated());
        response.setProducedBytes(total("BytesInPerSec")).setConsumedBytes(total("BytesOutPerSec"));
        ClientList.hideTopics(response, topic -> context.isAllowed(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
        return CompletableFuture.completedFuture(response);
    }

    private long total(String name) {
        return metrics.get(MetricName.of("kafka.server", "BrokerTopicMetrics", name)) instanceof Meter meter
                ? meter.count()
                : 0;
    }
}
