package io.barnabas.feature.transaction.handler;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.EndTxnRequestData;
import io.barnabas.common.message.EndTxnResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.feature.transaction.coordinator.TransactionCoordinator;
import io.barnabas.feature.transaction.rules.EndTransactionRequest;
import io.barnabas.feature.transaction.rules.ProducerIdAndEpoch;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.function.Consumer;

/**
 * Handles EndTxn 0 to 5: a producer commits or aborts. The response is sent when the decision is committed. The markers follow.
 * Version 5 belongs to transaction version 2, and its response has the producer's next epoch.
 */
public final class EndTxnHandler implements RequestHandler<EndTxnRequestData> {
    private static final short FIRST_VERSION_THAT_RAISES_EPOCH = 5;

    private final TransactionCoordinator coordinator;

    public EndTxnHandler(TransactionCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.END_TXN;
    }

    @Override
    public short maxVersion() {
        return 5;
    }

    @Override
    public void handle(RequestContext context, EndTxnRequestData request) {
        String transactionalId = request.transactionalId();
        Consumer<Errors> reply = error -> context.respond(new EndTxnResponseData()
                .setErrorCode(
                        TransactionErrors.knownTo(context.apiVersion(), error).code()));
        if (!context.authorize(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, transactionalId)) {
            reply.accept(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
            return;
        }
        if (transactionalId.isEmpty()) {
            reply.accept(Errors.INVALID_REQUEST);
            return;
        }
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(request.producerId(), request.producerEpoch());
        if (context.apiVersion() < FIRST_VERSION_THAT_RAISES_EPOCH) {
            long connection = context.connectionNumber();
            coordinator.run(
                    transactionalId,
                    shard -> shard.isLateEnd(transactionalId, producer, connection)
                            // After an error, a client that still uses the connection could retry on it for ever.
                            ? CoordinatorResult.respond(
                                    () -> context.closeConnection("its EndTxn may belong to an earlier transaction"))
                            : shard.endTransaction(
                                    coordinator.nowMs(),
                                    transactionalId,
                                    producer,
                                    request.committed(),
                                    shard.notingConnection(transactionalId, connection, reply)),
                    reply);
            return;
        }
        coordinator.endTransaction(
                new EndTransactionRequest(
                        coordinator.nowMs(),
                        transactionalId,
                        producer,
                        request.committed(),
                        ProducerIdAndEpoch.NO_PRODUCER_ID),
                result -> context.respond(new EndTxnResponseData()
                        .setErrorCode(result.error().code())
                        .setProducerId(result.producer().producerId())
                        .setProducerEpoch(result.producer().epoch())));
    }

    @Override
    public ApiMessage errorResponse(EndTxnRequestData request, short version, Errors error, String message) {
        return new EndTxnResponseData().setErrorCode(error.code());
    }
}
