package io.barnabas.feature.transaction.handler;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.InitProducerIdRequestData;
import io.barnabas.common.message.InitProducerIdResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ProducerIdAllocator;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.feature.transaction.coordinator.TransactionCoordinator;
import io.barnabas.feature.transaction.rules.InitProducerIdRequest;
import io.barnabas.feature.transaction.rules.ProducerEpochResult;
import io.barnabas.feature.transaction.rules.ProducerIdAndEpoch;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.FeatureLevels;
import java.util.function.Supplier;

/**
 * Handles InitProducerId 0 to 5. An idempotent producer gets a new producer id with epoch 0. For a transactional one, the coordinator of
 * its transactional id decides.
 */
public final class InitProducerIdHandler implements RequestHandler<InitProducerIdRequestData> {
    private static final long NO_PRODUCER_ID = -1;
    private static final short NO_PRODUCER_EPOCH = -1;
    /** The first version whose clients know PRODUCER_FENCED. */
    private static final short FIRST_WITH_PRODUCER_FENCED = 4;
    /** The version that clients with transactions of version 2 send. Those of Kafka 3.8 and 3.9 do so too. */
    private static final short FIRST_WITH_VERSION_2 = 5;

    private final ProducerIdAllocator allocator;
    private final TransactionCoordinator transactions;
    private final Supplier<FeatureLevels> levels;

    public InitProducerIdHandler(
            ProducerIdAllocator allocator, TransactionCoordinator transactions, Supplier<FeatureLevels> levels) {
        this.allocator = allocator;
        this.transactions = transactions;
        this.levels = levels;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.INIT_PRODUCER_ID;
    }

    @Override
    public short maxVersion() {
        return 5;
    }

    @Override
    public void handle(RequestContext context, InitProducerIdRequestData request) {
        Errors refusal = whyRefused(context, request.transactionalId());
        if (refusal != Errors.NONE) {
            context.respond(refusal(refusal));
            return;
        }
        boolean onlyOneGiven =
                (request.producerId() == NO_PRODUCER_ID) != (request.producerEpoch() == NO_PRODUCER_EPOCH);
        if (onlyOneGiven || "".equals(request.transactionalId())) {
            context.respond(refusal(Errors.INVALID_REQUEST));
        } else if (request.transactionalId() == null) {
            initIdempotent(context);
        } else {
            initTransactional(context, request);
        }
    }

    @Override
    public ApiMessage errorResponse(InitProducerIdRequestData request, short version, Errors error, String message) {
        return new InitProducerIdResponseData()
                .setErrorCode(error.code())
                .setProducerId(NO_PRODUCER_ID)
                .setProducerEpoch(NO_PRODUCER_EPOCH);
    }

    /**
     * Returns the authorization error, or NONE. An idempotent producer needs no permission of its own if it may write to any topic
     * (KIP-679).
     */
    private static Errors whyRefused(RequestContext context, String transactionalId) {
        if (transactionalId != null) {
            return context.authorize(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, transactionalId)
                    ? Errors.NONE
                    : Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        }
        boolean allowed = Permissions.isClusterAllowed(context, AclOperation.IDEMPOTENT_WRITE)
                || context.authorizer().authorizeByResourceType(context, AclOperation.WRITE, ResourceType.TOPIC);
        return allowed ? Errors.NONE : Errors.CLUSTER_AUTHORIZATION_FAILED;
    }

    private static InitProducerIdResponseData refusal(Errors error) {
        return new InitProducerIdResponseData()
                .setErrorCode(error.code())
                .setProducerId(NO_PRODUCER_ID)
                .setProducerEpoch(NO_PRODUCER_EPOCH);
    }

    private void initIdempotent(RequestContext context) {
        allocator.nextProducerId().whenComplete((id, failure) -> {
            if (failure == null) {
                context.respond(
                        new InitProducerIdResponseData().setProducerId(id).setProducerEpoch((short) 0));
            } else if (Errors.forException(failure) != Errors.UNKNOWN_SERVER_ERROR) {
                context.fail(Futures.cause(failure));
            } else {
                // ZooKeeper does not answer: the client tries again.
                context.fail(new ApiException(
                        Errors.COORDINATOR_LOAD_IN_PROGRESS, "No block of producer ids could be had", failure));
            }
        });
    }

    private void initTransactional(RequestContext context, InitProducerIdRequestData request) {
        InitProducerIdRequest init = new InitProducerIdRequest(
                transactions.nowMs(),
                request.transactionalId(),
                request.transactionTimeoutMs(),
                new ProducerIdAndEpoch(request.producerId(), request.producerEpoch()),
                NO_PRODUCER_ID);
        boolean mayUseVersion2 = context.apiVersion() >= FIRST_WITH_VERSION_2
                && levels.get().of(ClusterFeature.TRANSACTIONS) >= TransactionVersion.V2.id();
        transactions.initProducerId(
                mayUseVersion2 ? init.withVersion2() : init,
                result -> context.respond(response(context.apiVersion(), result)));
    }

    private static InitProducerIdResponseData response(short version, ProducerEpochResult result) {
        if (result.error() != Errors.NONE) {
            boolean unknownToClient = result.error() == Errors.PRODUCER_FENCED && version < FIRST_WITH_PRODUCER_FENCED;
            return refusal(unknownToClient ? Errors.INVALID_PRODUCER_EPOCH : result.error());
        }
        return new InitProducerIdResponseData()
                .setProducerId(result.producer().producerId())
                .setProducerEpoch(result.producer().epoch());
    }
}
