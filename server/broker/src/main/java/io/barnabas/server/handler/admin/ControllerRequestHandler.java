package io.barnabas.server.handler.admin;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.AllocateProducerIdsRequestData;
import io.barnabas.common.message.AllocateProducerIdsResponseData;
import io.barnabas.common.message.AlterPartitionReassignmentsRequestData;
import io.barnabas.common.message.AlterPartitionReassignmentsResponseData;
import io.barnabas.common.message.AlterPartitionRequestData;
import io.barnabas.common.message.AlterPartitionResponseData;
import io.barnabas.common.message.ControlledShutdownRequestData;
import io.barnabas.common.message.ControlledShutdownResponseData;
import io.barnabas.common.message.ListPartitionReassignmentsRequestData;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.Controller;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Passes requests to the controller of this broker: ControlledShutdown 0 to 3, AlterPartition 0 to 3,
 * AllocateProducerIds 0, AlterPartitionReassignments 0 and ListPartitionReassignments 0.
 */
public final class ControllerRequestHandler<Q extends ApiMessage> implements RequestHandler<Q> {
    private final ApiKeys api;
    private final AclOperation permission;
    private final short maxVersion;
    private final Supplier<Controller> controller;
    private final Call<Q> call;
    private final ErrorResponse<Q> errorResponse;

    /** Calls the controller. */
    @FunctionalInterface
    private interface Call<Q> {
        CompletableFuture<? extends ApiMessage> sendRequest(Controller controller, Q request, short version);
    }

    private ControllerRequestHandler(
            ApiKeys api,
            AclOperation permission,
            int maxVersion,
            Supplier<Controller> controller,
            Call<Q> call,
            ErrorResponse<Q> errorResponse) {
        this.api = api;
        this.permission = permission;
        this.maxVersion = (short) maxVersion;
        this.controller = controller;
        this.call = call;
        this.errorResponse = errorResponse;
    }

    /**
     * Returns the handlers of the APIs between brokers.
     *
     * @param controller this broker's part in the controllership; null while it is starting
     */
    public static List<RequestHandler<?>> all(Supplier<Controller> controller) {
        return List.of(
                new ControllerRequestHandler<ControlledShutdownRequestData>(
                        ApiKeys.CONTROLLED_SHUTDOWN,
                        AclOperation.CLUSTER_ACTION,
                        3,
                        controller,
                        (asked, request, version) -> controlledShutdown(asked, request),
                        (request, version, error, message) ->
                                new ControlledShutdownResponseData().setErrorCode(error.code())),
                new ControllerRequestHandler<AlterPartitionRequestData>(
                        ApiKeys.ALTER_PARTITION,
                        AclOperation.CLUSTER_ACTION,
                        3,
                        controller,
                        Controller::alterPartition,
                        (request, version, error, message) ->
                                new AlterPartitionResponseData().setErrorCode(error.code())),
                new ControllerRequestHandler<AllocateProducerIdsRequestData>(
                        ApiKeys.ALLOCATE_PRODUCER_IDS,
                        AclOperation.CLUSTER_ACTION,
                        0,
                        controller,
                        (asked, request, version) -> asked.allocateProducerIds(request),
                        (request, version, error, message) ->
                                new AllocateProducerIdsResponseData().setErrorCode(error.code())));
    }

    /**
     * Returns the handlers of the two reassignment APIs.
     *
     * @param controller this broker's part in the controllership; null while it is starting
     */
    public static List<RequestHandler<?>> reassignments(Supplier<Controller> controller) {
        return List.of(
                new ControllerRequestHandler<AlterPartitionReassignmentsRequestData>(
                        ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                        AclOperation.ALTER,
                        0,
                        controller,
                        (asked, request, version) -> asked.alterPartitionReassignments(request),
                        ControllerRequestHandler::failedReassignments),
                new ControllerRequestHandler<ListPartitionReassignmentsRequestData>(
                        ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                        AclOperation.DESCRIBE,
                        0,
                        controller,
                        (asked, request, version) -> asked.listPartitionReassignments(request),
                        (request, version, error, message) -> new ListPartitionReassignmentsResponseData()
                                .setErrorCode(error.code())
                                .setErrorMessage(message)));
    }

    /** Passes ControlledShutdown to the controller. For this API, NOT_CONTROLLER becomes STALE_CONTROLLER_EPOCH. */
    private static CompletableFuture<ControlledShutdownResponseData> controlledShutdown(
            Controller controller, ControlledShutdownRequestData request) {
        return controller
                .controlledShutdown(request)
                .thenApply(response -> response.errorCode() == Errors.NOT_CONTROLLER.code()
                        ? response.setErrorCode(Errors.STALE_CONTROLLER_EPOCH.code())
                        : response);
    }

    @Override
    public ApiKeys apiKey() {
        return api;
    }

    @Override
    public short maxVersion() {
        return maxVersion;
    }

    @Override
    public void handle(RequestContext context, Q request) {
        Permissions.requireCluster(context, permission);
        Controller current = controller.get();
        if (current == null || !current.isActive()) {
            throw new ApiException(
                    api == ApiKeys.CONTROLLED_SHUTDOWN ? Errors.STALE_CONTROLLER_EPOCH : Errors.NOT_CONTROLLER);
        }
        call.sendRequest(current, request, context.apiVersion()).whenComplete((response, failure) -> {
            if (failure == null) {
                context.respond(response);
            } else {
                context.fail(Futures.cause(failure));
            }
        });
    }

    @Override
    public ApiMessage errorResponse(Q request, short version, Errors error, String message) {
        return errorResponse.of(request, version, error, message);
    }

    private static ApiMessage failedReassignments(
            AlterPartitionReassignmentsRequestData request, short version, Errors error, String message) {
        return new AlterPartitionReassignmentsResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(message)
                .setResponses(forEach(
                        request.topics(),
                        topic -> new AlterPartitionReassignmentsResponseData.ReassignableTopicResponse()
                                .setName(topic.name())
                                .setPartitions(forEach(
                                        topic.partitions(),
                                        partition ->
                                                new AlterPartitionReassignmentsResponseData
                                                                .ReassignablePartitionResponse()
                                                        .setPartitionIndex(partition.partitionIndex())
                                                        .setErrorCode(error.code())
                                                        .setErrorMessage(message)))));
    }
}
