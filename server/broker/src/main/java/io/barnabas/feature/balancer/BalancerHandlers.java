package io.barnabas.feature.balancer;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.AlterBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.PrivateHandler;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles DescribeBalancer and AlterBalancer. */
public final class BalancerHandlers {
    private static final Logger LOG = LoggerFactory.getLogger(BalancerHandlers.class);

    private final Balancer balancer;

    private BalancerHandlers(Balancer balancer) {
        this.balancer = balancer;
    }

    public static List<RequestHandler<?>> of(Balancer balancer) {
        BalancerHandlers handlers = new BalancerHandlers(balancer);
        return List.of(
                new PrivateHandler<>(
                        ApiKeys.DESCRIBE_BALANCER,
                        handlers::describe,
                        (error, message) -> new DescribeBalancerResponseData()
                                .setErrorCode(error.code())
                                .setErrorMessage(message)
                                .setBalancerId(handlers.leader(error))),
                new PrivateHandler<>(
                        ApiKeys.ALTER_BALANCER, handlers::alter, (error, message) -> new AlterBalancerResponseData()
                                .setErrorCode(error.code())
                                .setErrorMessage(message)
                                .setBalancerId(handlers.leader(error))));
    }

    private CompletableFuture<? extends ApiMessage> describe(
            RequestContext context, DescribeBalancerRequestData request) {
        Permissions.requireCluster(context, AclOperation.DESCRIBE);
        return balancer.describe(request);
    }

    private CompletableFuture<? extends ApiMessage> alter(RequestContext context, AlterBalancerRequestData request) {
        Permissions.requireCluster(context, AclOperation.ALTER);
        Object principal = context.principal();
        return balancer.alter(request).thenApply(overrides -> {
            LOG.info("{} has changed the balancer: {}", principal, request);
            return new AlterBalancerResponseData()
                    .setBalancerId(balancer.leader())
                    .setOverrides(overrides)
                    .setSupportsDemotion(true)
                    .setSupportsReplicationFactor(true);
        });
    }

    private int leader(Errors error) {
        return error == Errors.CLUSTER_AUTHORIZATION_FAILED ? -1 : balancer.leader();
    }
}
