package io.barnabas.feature.transaction.handler;

import io.barnabas.coordination.ProducerIdAllocator;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.transaction.coordinator.TransactionCoordinator;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;

/** The handlers of the APIs of transactions and producer ids, FindCoordinator aside. */
public final class TransactionHandlers {
    private TransactionHandlers() {}

    /** @param producerIds ids for idempotent producers */
    public static List<RequestHandler<?>> of(
            ApiServices services,
            TransactionCoordinator transactions,
            GroupCoordinator groups,
            ProducerIdAllocator producerIds) {
        return List.of(
                new InitProducerIdHandler(producerIds, transactions),
                new AddPartitionsToTxnHandler(transactions, services.metadataCache()),
                new AddOffsetsToTxnHandler(transactions, groups),
                new EndTxnHandler(transactions),
                new DescribeTransactionsHandler(transactions),
                new ListTransactionsHandler(transactions));
    }
}
