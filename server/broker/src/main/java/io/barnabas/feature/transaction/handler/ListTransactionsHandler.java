package io.barnabas.feature.transaction.handler;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.ListTransactionsRequestData;
import io.barnabas.common.message.ListTransactionsResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.transaction.coordinator.TransactionCoordinator;
import io.barnabas.feature.transaction.rules.TransactionFilter;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;

/** Handles ListTransactions 0 to 1: the transactional ids of all shards of this broker. */
public final class ListTransactionsHandler implements RequestHandler<ListTransactionsRequestData> {
    private final TransactionCoordinator coordinator;

    public ListTransactionsHandler(TransactionCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.LIST_TRANSACTIONS;
    }

    @Override
    public short maxVersion() {
        return 1;
    }

    @Override
    public void handle(RequestContext context, ListTransactionsRequestData request) {
        TransactionFilter filter = new TransactionFilter(
                coordinator.nowMs(), request.stateFilters(), request.producerIdFilters(), request.durationFilter());
        coordinator.list(
                filter,
                (error, listed) -> context.authorizing(() -> context.respond(new ListTransactionsResponseData()
                        .setErrorCode(error.code())
                        .setUnknownStateFilters(filter.unknownStates())
                        .setTransactionStates(listed.stream()
                                .filter(transaction -> context.authorize(
                                        AclOperation.DESCRIBE,
                                        ResourceType.TRANSACTIONAL_ID,
                                        transaction.transactionalId()))
                                .toList()))));
    }

    @Override
    public ApiMessage errorResponse(ListTransactionsRequestData request, short version, Errors error, String message) {
        return new ListTransactionsResponseData().setErrorCode(error.code());
    }
}
