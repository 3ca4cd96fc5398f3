package io.barnabas.feature.transaction.handler;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeTransactionVersionsRequestData;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData.VersionedProducer;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.feature.transaction.coordinator.TransactionCoordinator;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.PrivateHandler;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.FeatureLevels;
import io.barnabas.server.metadata.MetadataCache;
import java.util.function.Supplier;

/** Handles DescribeTransactionVersions, the private API that tells whether Apache Kafka 3.9 can take the transactions over. */
public final class DescribeTransactionVersionsHandler {
    private DescribeTransactionVersionsHandler() {}

    public static RequestHandler<DescribeTransactionVersionsRequestData> of(
            TransactionCoordinator coordinator, MetadataCache metadata, Supplier<FeatureLevels> features) {
        return new PrivateHandler<>(
                ApiKeys.DESCRIBE_TRANSACTION_VERSIONS,
                (context, request) -> {
                    Permissions.requireCluster(context, AclOperation.DESCRIBE);
                    FeatureLevels levels = features.get();
                    TopicImage topic = metadata.image().topic(InternalTopics.TRANSACTION_STATE);
                    return coordinator
                            .describeVersions(levels.transactionsTimeMs())
                            .thenApplyAsync(
                                    found -> hideIds(context, found)
                                            .setLevel(levels.of(ClusterFeature.TRANSACTIONS))
                                            .setPartitionCount(topic == null ? 0 : topic.indexLimit()),
                                    context::authorizing);
                },
                (error, message) -> new DescribeTransactionVersionsResponseData().setErrorCode(error.code()));
    }

    private static DescribeTransactionVersionsResponseData hideIds(
            RequestContext context, DescribeTransactionVersionsResponseData response) {
        for (VersionedProducer producer : response.producers()) {
            if (!context.isAllowed(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, producer.transactionalId())) {
                producer.setTransactionalId(null);
            }
        }
        return response;
    }
}
