package io.barnabas.feature.transaction.handler;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeTransactionsRequestData;
import io.barnabas.common.message.DescribeTransactionsResponseData;
import io.barnabas.common.message.DescribeTransactionsResponseData.TransactionState;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.transaction.coordinator.TransactionCoordinator;
import io.barnabas.server.coordinator.runtime.ShardResponses;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;

/** Handles DescribeTransactions 0, each transactional id by its own shard. */
public final class DescribeTransactionsHandler implements RequestHandler<DescribeTransactionsRequestData> {
    private final TransactionCoordinator coordinator;

    public DescribeTransactionsHandler(TransactionCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.DESCRIBE_TRANSACTIONS;
    }

    @Override
    public short maxVersion() {
        return 0;
    }

    @Override
    public void handle(RequestContext context, DescribeTransactionsRequestData request) {
        // A transaction that is named many times is described once.
        List<String> ids = request.transactionalIds().stream().distinct().toList();
        ShardResponses<TransactionState> responses = new ShardResponses<>(
                ids.size(),
                states -> context.authorizing(() -> context.respond(new DescribeTransactionsResponseData()
                        .setTransactionStates(forEach(states, state -> withoutHiddenTopics(context, state))))));
        for (int i = 0; i < ids.size(); i++) {
            int index = i;
            String id = ids.get(i);
            if (!context.authorize(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, id)) {
                responses.set(index, failed(id, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
            } else if (id.isEmpty()) {
                responses.set(index, failed(id, Errors.INVALID_REQUEST));
            } else {
                coordinator.run(
                        id,
                        shard -> shard.describe(id, state -> responses.set(index, state)),
                        error -> responses.set(index, failed(id, error)));
            }
        }
    }

    @Override
    public ApiMessage errorResponse(
            DescribeTransactionsRequestData request, short version, Errors error, String message) {
        return new DescribeTransactionsResponseData()
                .setTransactionStates(forEach(request.transactionalIds(), id -> failed(id, error)));
    }

    private static TransactionState withoutHiddenTopics(RequestContext context, TransactionState state) {
        if (Permissions.areChecked(context)) {
            state.setTopics(state.topics().stream()
                    .filter(topic -> context.isAllowed(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.topic()))
                    .toList());
        }
        return state;
    }

    /** A transactional id that cannot be described. */
    private static DescribeTransactionsResponseData.TransactionState failed(String transactionalId, Errors error) {
        return new DescribeTransactionsResponseData.TransactionState()
                .setTransactionalId(transactionalId)
                .setErrorCode(error.code());
    }
}
