package io.barnabas.feature.share.handler;

import io.barnabas.common.message.ShareAcknowledgeRequestData;
import io.barnabas.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import io.barnabas.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import io.barnabas.common.message.ShareAcknowledgeResponseData;
import io.barnabas.common.message.ShareAcknowledgeResponseData.LeaderIdAndEpoch;
import io.barnabas.common.message.ShareAcknowledgeResponseData.NodeEndpoint;
import io.barnabas.common.message.ShareAcknowledgeResponseData.PartitionData;
import io.barnabas.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.share.delivery.ShareSession;
import io.barnabas.feature.share.delivery.ShareSessions;
import io.barnabas.feature.share.delivery.ShareSessions.Member;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Handles ShareAcknowledge 1 to 2 (KIP-932). It responds when the acknowledgements are stored. */
public final class ShareAcknowledgeHandler implements RequestHandler<ShareAcknowledgeRequestData> {
    private final DeliveryRequests requests;

    public ShareAcknowledgeHandler(DeliveryRequests requests) {
        this.requests = requests;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.SHARE_ACKNOWLEDGE;
    }

    @Override
    public short minVersion() {
        return 1;
    }

    @Override
    public short maxVersion() {
        return 2;
    }

    @Override
    public void handle(RequestContext context, ShareAcknowledgeRequestData request) {
        Member member = requests.admit(context, request.groupId(), request.memberId());
        Collection<PartitionResult> results = partitionsOf(request);
        requests.authorize(context, results);
        int epoch = request.shareSessionEpoch();
        ShareSession session = requests.sessions().next(member, epoch, Set.of(), Set.of());
        List<CompletableFuture<?>> writes = requests.acknowledge(member, session, results, request.isRenewAck());
        if (epoch == ShareSessions.CLOSE) {
            requests.sessions().close(member, session);
        }
        DeliveryRequests.after(writes, context, () -> context.respond(response(context, member, results)));
    }

    private static Collection<PartitionResult> partitionsOf(ShareAcknowledgeRequestData request) {
        Map<PartitionId, PartitionResult> results = new LinkedHashMap<>();
        for (AcknowledgeTopic topic : request.topics()) {
            for (AcknowledgePartition partition : topic.partitions()) {
                PartitionId id = new PartitionId(topic.topicId(), partition.partitionIndex());
                partition.acknowledgementBatches().forEach(batch -> PartitionResult.in(results, id)
                        .acknowledgements
                        .add(new AcknowledgementBatch(
                                batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes())));
            }
        }
        return results.values();
    }

    private ShareAcknowledgeResponseData response(
            RequestContext context, Member member, Collection<PartitionResult> results) {
        CurrentLeaders leaders = requests.leaders(context);
        return new ShareAcknowledgeResponseData()
                .setAcquisitionLockTimeoutMs(requests.services().lockMs(member.groupId()))
                .setResponses(PartitionResult.toTopics(
                        results,
                        result -> partitionResponse(result, leaders.of(result)),
                        (id, partitions) -> new ShareAcknowledgeTopicResponse()
                                .setTopicId(id)
                                .setPartitions(partitions)))
                .setNodeEndpoints(leaders.endpoints(node -> new NodeEndpoint()
                        .setNodeId(node.id())
                        .setHost(node.host())
                        .setPort(node.port())
                        .setRack(node.rack())));
    }

    private static PartitionData partitionResponse(PartitionResult result, CurrentLeaders.Hint leader) {
        return new PartitionData()
                .setPartitionIndex(result.id.index())
                .setErrorCode(result.acknowledgeError.error().code())
                .setErrorMessage(result.acknowledgeError.message())
                .setCurrentLeader(
                        new LeaderIdAndEpoch().setLeaderId(leader.leaderId()).setLeaderEpoch(leader.leaderEpoch()));
    }

    @Override
    public ApiMessage errorResponse(ShareAcknowledgeRequestData request, short version, Errors error, String message) {
        return new ShareAcknowledgeResponseData().setErrorCode(error.code()).setErrorMessage(message);
    }
}
