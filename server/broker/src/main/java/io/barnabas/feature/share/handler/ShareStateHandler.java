package io.barnabas.feature.share.handler;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.share.coordinator.ShareCoordinator;
import io.barnabas.feature.share.coordinator.StateApi;
import io.barnabas.feature.share.rules.state.ShareOperation;
import io.barnabas.feature.share.rules.state.ShareOutcome;
import io.barnabas.server.coordinator.runtime.ShardResponses;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** Handles the APIs with which other brokers reach this broker's share coordinator (KIP-932). They need ClusterAction. */
public final class ShareStateHandler implements RequestHandler<ApiMessage> {
    private final StateApi api;
    private final ShareCoordinator coordinator;

    private ShareStateHandler(StateApi api, ShareCoordinator coordinator) {
        this.api = api;
        this.coordinator = coordinator;
    }

    /** One handler for each API. */
    public static List<RequestHandler<?>> all(ShareCoordinator coordinator) {
        return Arrays.stream(StateApi.values())
                .<RequestHandler<?>>map(api -> new ShareStateHandler(api, coordinator))
                .toList();
    }

    @Override
    public ApiKeys apiKey() {
        return api.apiKey();
    }

    @Override
    public short maxVersion() {
        return api.version();
    }

    @Override
    public boolean pipelined(ApiMessage request) {
        return true;
    }

    @Override
    public void handle(RequestContext context, ApiMessage request) {
        Permissions.requireCluster(context, AclOperation.CLUSTER_ACTION);
        List<ShareOperation> operations = api.operations(request);
        ShardResponses<ShareOutcome> outcomes =
                new ShardResponses<>(operations.size(), all -> context.respond(api.response(operations, all)));
        for (int i = 0; i < operations.size(); i++) {
            int index = i;
            coordinator.run(operations.get(i), outcome -> outcomes.set(index, outcome));
        }
    }

    @Override
    public ApiMessage errorResponse(ApiMessage request, short version, Errors error, String message) {
        List<ShareOperation> operations = api.operations(request);
        return api.response(operations, Collections.nCopies(operations.size(), new ShareOutcome(error)));
    }
}
