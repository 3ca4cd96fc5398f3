package io.barnabas.server.handler.discovery;

import io.barnabas.common.Node;
import io.barnabas.common.message.DescribeClusterRequestData;
import io.barnabas.common.message.DescribeClusterResponseData;
import io.barnabas.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.metadata.MetadataCache;

/** DescribeCluster 0 to 1: the brokers with the client's listener, the controller and the cluster id. */
public final class DescribeClusterHandler implements RequestHandler<DescribeClusterRequestData> {
    private static final byte ENDPOINT_BROKERS = 1;
    private static final byte ENDPOINT_CONTROLLERS = 2;

    private final MetadataCache metadataCache;
    private final String clusterId;

    public DescribeClusterHandler(MetadataCache metadataCache, String clusterId) {
        this.metadataCache = metadataCache;
        this.clusterId = clusterId;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.DESCRIBE_CLUSTER;
    }

    @Override
    public short maxVersion() {
        return 1;
    }

    @Override
    public void handle(RequestContext context, DescribeClusterRequestData request) {
        if (request.endpointType() != ENDPOINT_BROKERS) {
            context.respond(wrongEndpoint(request.endpointType()));
            return;
        }
        MetadataImage image = metadataCache.image();
        DescribeClusterResponseData response =
                new DescribeClusterResponseData().setClusterId(clusterId).setControllerId(image.controllerId());
        if (request.includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(Permissions.clusterOperations(context));
        }
        for (BrokerRegistration broker : image.brokers().values()) {
            Node node = broker.node(context.listenerName());
            if (node != null) {
                response.brokers()
                        .add(new DescribeClusterBroker()
                                .setBrokerId(broker.id())
                                .setHost(node.host())
                                .setPort(node.port())
                                .setRack(node.rack()));
            }
        }
        context.respond(response);
    }

    @Override
    public ApiMessage errorResponse(DescribeClusterRequestData request, short version, Errors error, String message) {
        return new DescribeClusterResponseData().setErrorCode(error.code()).setErrorMessage(message);
    }

    private static DescribeClusterResponseData wrongEndpoint(byte type) {
        boolean controllers = type == ENDPOINT_CONTROLLERS;
        return new DescribeClusterResponseData()
                .setErrorCode((controllers ? Errors.MISMATCHED_ENDPOINT_TYPE : Errors.UNSUPPORTED_ENDPOINT_TYPE).code())
                .setErrorMessage(
                        controllers
                                ? "The request was sent to an endpoint of type BROKER, but we wanted an endpoint of type"
                                        + " CONTROLLER"
                                : "Unsupported endpoint type " + type);
    }
}
