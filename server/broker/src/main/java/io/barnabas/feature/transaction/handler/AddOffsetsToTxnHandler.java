package io.barnabas.feature.transaction.handler;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.AddOffsetsToTxnRequestData;
import io.barnabas.common.message.AddOffsetsToTxnResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.transaction.coordinator.TransactionCoordinator;
import io.barnabas.feature.transaction.rules.ProducerIdAndEpoch;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;
import java.util.function.Consumer;

/** Handles AddOffsetsToTxn 0 to 4: a group's partition of {@code __consumer_offsets} becomes part of the transaction. */
public final class AddOffsetsToTxnHandler implements RequestHandler<AddOffsetsToTxnRequestData> {
    private final TransactionCoordinator coordinator;
    private final GroupCoordinator groups;

    /**
     * Creates the handler.
     *
     * @param groups finds the partition of a group's offsets
     */
    public AddOffsetsToTxnHandler(TransactionCoordinator coordinator, GroupCoordinator groups) {
        this.coordinator = coordinator;
        this.groups = groups;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.ADD_OFFSETS_TO_TXN;
    }

    @Override
    public short maxVersion() {
        return 4;
    }

    @Override
    public void handle(RequestContext context, AddOffsetsToTxnRequestData request) {
        String transactionalId = request.transactionalId();
        Consumer<Errors> reply = error -> context.respond(new AddOffsetsToTxnResponseData()
                .setErrorCode(
                        TransactionErrors.knownTo(context.apiVersion(), error).code()));
        if (!context.authorize(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, transactionalId)) {
            reply.accept(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
            return;
        }
        if (!context.authorize(AclOperation.READ, ResourceType.GROUP, request.groupId())) {
            reply.accept(Errors.GROUP_AUTHORIZATION_FAILED);
            return;
        }
        if (transactionalId.isEmpty()) {
            reply.accept(Errors.INVALID_REQUEST);
            return;
        }
        TopicPartition offsets =
                new TopicPartition(InternalTopics.GROUP_METADATA, groups.partitionFor(request.groupId()));
        coordinator.addForProducer(
                transactionalId,
                new ProducerIdAndEpoch(request.producerId(), request.producerEpoch()),
                context.connectionNumber(),
                List.of(offsets),
                reply);
    }

    @Override
    public ApiMessage errorResponse(AddOffsetsToTxnRequestData request, short version, Errors error, String message) {
        return new AddOffsetsToTxnResponseData().setErrorCode(error.code());
    }
}
