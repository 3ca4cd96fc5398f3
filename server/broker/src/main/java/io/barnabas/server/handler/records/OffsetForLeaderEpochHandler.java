package io.barnabas.server.handler.records;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.replica.EpochEndOffsets;
import io.barnabas.server.replica.ReplicaManager;
import java.util.function.Predicate;

/**
 * OffsetForLeaderEpoch 0 to 4. It returns the end offset of a leader epoch, so that a follower or consumer can find
 * where its log diverges.
 */
public final class OffsetForLeaderEpochHandler implements RequestHandler<OffsetForLeaderEpochRequestData> {
    private static final long INVALID_OFFSET = -1;

    private final ReplicaManager replicaManager;

    public OffsetForLeaderEpochHandler(ReplicaManager replicaManager) {
        this.replicaManager = replicaManager;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.OFFSET_FOR_LEADER_EPOCH;
    }

    @Override
    public short maxVersion() {
        return 4;
    }

    @Override
    public void handle(RequestContext context, OffsetForLeaderEpochRequestData request) {
        context.respond(
                EpochEndOffsets.response(replicaManager, request, context.apiVersion(), allowed(context, request)));
    }

    @Override
    public ApiMessage errorResponse(
            OffsetForLeaderEpochRequestData request, short version, Errors error, String message) {
        return new OffsetForLeaderEpochResponseData()
                .setTopics(forEach(
                        request.topics(), topic -> new OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult()
                                .setTopic(topic.topic())
                                .setPartitions(forEach(
                                        topic.partitions(),
                                        partition -> new OffsetForLeaderEpochResponseData.EpochEndOffset()
                                                .setPartition(partition.partition())
                                                .setErrorCode(error.code())
                                                .setEndOffset(INVALID_OFFSET)))));
    }

    /** Selects the topics that the client may query. Followers need one permission for all topics, and consumers one for each (KIP-320). */
    private static Predicate<String> allowed(RequestContext context, OffsetForLeaderEpochRequestData request) {
        if (Permissions.isClusterAllowed(context, AclOperation.CLUSTER_ACTION)) {
            return topic -> true;
        }
        return Permissions.allowed(
                context, AclOperation.DESCRIBE, ResourceType.TOPIC, request.topics(), OffsetForLeaderTopic::topic);
    }
}
