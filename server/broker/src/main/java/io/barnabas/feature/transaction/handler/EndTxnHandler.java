package io.barnabas.feature.transaction.handler;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.EndTxnRequestData;
import io.barnabas.common.message.EndTxnResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.transaction.coordinator.TransactionCoordinator;
import io.barnabas.feature.transaction.rules.ProducerIdAndEpoch;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.function.Consumer;

/** Handles EndTxn 0 to 4: a producer commits or aborts. The response is sent when the decision is committed. The markers follow. */
public final class EndTxnHandler implements RequestHandler<EndTxnRequestData> {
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
        return 4;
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
        coordinator.run(
                transactionalId,
                shard -> shard.endTransaction(
                        coordinator.nowMs(),
                        transactionalId,
                        new ProducerIdAndEpoch(request.producerId(), request.producerEpoch()),
                        request.committed(),
                        reply),
                reply);
    }

    @Override
    public ApiMessage errorResponse(EndTxnRequestData request, short version, Errors error, String message) {
        return new EndTxnResponseData().setErrorCode(error.code());
    }
}
