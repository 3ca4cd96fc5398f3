package io.barnabas.server.handler.admin;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrResponseData;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaResponseData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.TopicNames;
import io.barnabas.server.controlplane.LocalBroker;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.ArrayList;
import java.util.List;

/**
 * Handles the requests of a remote controller: LeaderAndIsr 0 to 7, StopReplica 0 to 4, UpdateMetadata 0 to 8. They are applied
 * in the order of their arrival, on a thread that may access the disk.
 */
public final class ControllerOrderHandler<Q extends ApiMessage> implements RequestHandler<Q> {
    /** The first version of LeaderAndIsr whose response names topics by id. */
    private static final short LEADER_AND_ISR_BY_TOPIC_ID = 5;

    private final ApiKeys api;
    private final short maxVersion;
    private final LocalBroker localBroker;
    private final ErrorResponse<Q> errorResponse;

    private ControllerOrderHandler(
            ApiKeys api, int maxVersion, LocalBroker localBroker, ErrorResponse<Q> errorResponse) {
        this.api = api;
        this.maxVersion = (short) maxVersion;
        this.localBroker = localBroker;
        this.errorResponse = errorResponse;
    }

    /** Returns one handler for each of the three APIs. */
    public static List<RequestHandler<?>> all(LocalBroker localBroker) {
        return List.of(
                new ControllerOrderHandler<LeaderAndIsrRequestData>(
                        ApiKeys.LEADER_AND_ISR,
                        7,
                        localBroker,
                        (request, version, error, message) -> leaderAndIsr(request, version, error.code())),
                new ControllerOrderHandler<StopReplicaRequestData>(
                        ApiKeys.STOP_REPLICA,
                        4,
                        localBroker,
                        (request, version, error, message) -> stopReplica(request, error.code())),
                new ControllerOrderHandler<UpdateMetadataRequestData>(
                        ApiKeys.UPDATE_METADATA,
                        8,
                        localBroker,
                        (request, version, error, message) ->
                                new UpdateMetadataResponseData().setErrorCode(error.code())));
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
        Permissions.requireCluster(context, AclOperation.CLUSTER_ACTION);
        if (!localBroker.admit(request, context.connectionNumber(), () -> execute(context, request))) {
            // If the controller still uses this connection after all, it sends the request again.
            context.closeConnection("the controller has sent requests on a newer connection");
        }
    }

    private void execute(RequestContext context, Q request) {
        short version = context.apiVersion();
        localBroker.execute(
                request,
                version,
                response -> {
                    short error = errorOf(response);
                    context.respond(
                            error == Errors.NONE.code()
                                    ? response
                                    : errorResponse(request, version, Errors.forCode(error), null));
                },
                context::fail);
    }

    private static short errorOf(ApiMessage response) {
        if (response instanceof LeaderAndIsrResponseData leaderAndIsr) {
            return leaderAndIsr.errorCode();
        }
        if (response instanceof StopReplicaResponseData stopReplica) {
            return stopReplica.errorCode();
        }
        return ((UpdateMetadataResponseData) response).errorCode();
    }

    @Override
    public ApiMessage errorResponse(Q request, short version, Errors error, String message) {
        return errorResponse.of(request, version, error, message);
    }

    private static ApiMessage leaderAndIsr(LeaderAndIsrRequestData request, short version, short code) {
        LeaderAndIsrResponseData response = new LeaderAndIsrResponseData().setErrorCode(code);
        boolean byTopicId = version >= LEADER_AND_ISR_BY_TOPIC_ID;
        for (LeaderAndIsrRequestData.LeaderAndIsrTopicState topic : request.topicStates()) {
            String name = byTopicId ? "" : repeatable(topic.topicName());
            List<LeaderAndIsrResponseData.LeaderAndIsrPartitionError> errors = forEach(
                    topic.partitionStates(), partition -> new LeaderAndIsrResponseData.LeaderAndIsrPartitionError()
                            .setTopicName(name)
                            .setPartitionIndex(partition.partitionIndex())
                            .setErrorCode(code));
            if (byTopicId) {
                response.topics()
                        .add(new LeaderAndIsrResponseData.LeaderAndIsrTopicError()
                                .setTopicId(topic.topicId())
                                .setPartitionErrors(errors));
            } else {
                response.partitionErrors().addAll(errors);
            }
        }
        request.ungroupedPartitionStates().forEach(partition -> response.partitionErrors()
                .add(new LeaderAndIsrResponseData.LeaderAndIsrPartitionError()
                        .setTopicName(partition.topicName())
                        .setPartitionIndex(partition.partitionIndex())
                        .setErrorCode(code)));
        return response;
    }

    private static ApiMessage stopReplica(StopReplicaRequestData request, short code) {
        List<StopReplicaResponseData.StopReplicaPartitionError> errors = new ArrayList<>();
        request.ungroupedPartitions()
                .forEach(partition -> errors.add(stopped(partition.topicName(), partition.partitionIndex(), code)));
        request.topics().forEach(topic -> topic.partitionIndexes()
                .forEach(index -> errors.add(stopped(topic.name(), index, code))));
        request.topicStates().forEach(topic -> topic.partitionStates()
                .forEach(state -> errors.add(stopped(topic.topicName(), state.partitionIndex(), code))));
        return new StopReplicaResponseData().setErrorCode(code).setPartitionErrors(errors);
    }

    private static StopReplicaResponseData.StopReplicaPartitionError stopped(String topic, int partition, short code) {
        return new StopReplicaResponseData.StopReplicaPartitionError()
                .setTopicName(repeatable(topic))
                .setPartitionIndex(partition)
                .setErrorCode(code);
    }

    /**
     * Returns the name for an error response, or an empty one if it is too long for a topic. The response repeats the name for each
     * partition.
     */
    private static String repeatable(String topic) {
        return topic.length() <= TopicNames.MAX_LENGTH ? topic : "";
    }
}
