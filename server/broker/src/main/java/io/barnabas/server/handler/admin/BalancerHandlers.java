package io.barnabas.server.handler.admin;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.AlterBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.balancer.Balancer;
import io.barnabas.server.handler.Futures;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** DescribeBalancer and AlterBalancer, which only Barnabas has. */
public final class BalancerHandlers {
    private static final Logger LOG = LoggerFactory.getLogger(BalancerHandlers.class);

    private BalancerHandlers() {}

    public static List<RequestHandler<?>> of(Balancer balancer) {
        return List.of(new Describe(balancer), new Alter(balancer));
    }

    private static void respond(RequestContext context, CompletableFuture<? extends ApiMessage> response) {
        response.whenComplete((message, thrown) -> {
            if (thrown == null) {
                context.respond(message);
            } else {
                context.fail(Futures.cause(thrown));
            }
        });
    }

    private record Describe(Balancer balancer) implements RequestHandler<DescribeBalancerRequestData> {
        @Override
        public ApiKeys apiKey() {
            return ApiKeys.DESCRIBE_BALANCER;
        }

        @Override
        public short maxVersion() {
            return 0;
        }

        @Override
        public void handle(RequestContext context, DescribeBalancerRequestData request) {
            Permissions.requireCluster(context, AclOperation.DESCRIBE);
            respond(context, balancer.describe(request));
        }

        @Override
        public ApiMessage errorResponse(
                DescribeBalancerRequestData request, short version, Errors error, String message) {
            return new DescribeBalancerResponseData()
                    .setErrorCode(error.code())
                    .setErrorMessage(message)
                    .setBalancerId(error == Errors.CLUSTER_AUTHORIZATION_FAILED ? -1 : balancer.leader());
        }
    }

    private record Alter(Balancer balancer) implements RequestHandler<AlterBalancerRequestData> {
        @Override
        public ApiKeys apiKey() {
            return ApiKeys.ALTER_BALANCER;
        }

        @Override
        public short maxVersion() {
            return 0;
        }

        @Override
        public void handle(RequestContext context, AlterBalancerRequestData request) {
            Permissions.requireCluster(context, AclOperation.ALTER);
            Object principal = context.principal();
            respond(context, balancer.alter(request).thenApply(nothing -> {
                LOG.info("{} has changed the balancer: {}", principal, request);
                return new AlterBalancerResponseData().setBalancerId(balancer.leader());
            }));
        }

        @Override
        public ApiMessage errorResponse(AlterBalancerRequestData request, short version, Errors error, String message) {
            return new AlterBalancerResponseData()
                    .setErrorCode(error.code())
                    .setErrorMessage(message)
                    .setBalancerId(error == Errors.CLUSTER_AUTHORIZATION_FAILED ? -1 : balancer.leader());
        }
    }
}
