package io.barnabas.feature.share.handler;

import io.barnabas.common.message.ShareFetchRequestData;
import io.barnabas.common.message.ShareFetchRequestData.FetchPartition;
import io.barnabas.common.message.ShareFetchRequestData.FetchTopic;
import io.barnabas.common.message.ShareFetchRequestData.ForgottenTopic;
import io.barnabas.common.message.ShareFetchResponseData;
import io.barnabas.common.message.ShareFetchResponseData.AcquiredRecords;
import io.barnabas.common.message.ShareFetchResponseData.LeaderIdAndEpoch;
import io.barnabas.common.message.ShareFetchResponseData.NodeEndpoint;
import io.barnabas.common.message.ShareFetchResponseData.PartitionData;
import io.barnabas.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.modern.ShareKey;
import io.barnabas.feature.share.delivery.SharePartition;
import io.barnabas.feature.share.delivery.ShareSession;
import io.barnabas.feature.share.delivery.ShareSessions;
import io.barnabas.feature.share.delivery.ShareSessions.Member;
import io.barnabas.feature.share.handler.PartitionResult.Outcome;
import io.barnabas.server.handler.ErrorResponses;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.replica.waiting.RequestTimer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Handles ShareFetch 1 to 2 (KIP-932). It first waits until its acknowledgements are stored and its partitions are open. Records are
 * acquired only after that, so that their locks do not run out while a share coordinator is slow.
 */
public final class ShareFetchHandler implements RequestHandler<ShareFetchRequestData> {
    /** The longest delay of SHARE_SESSION_LIMIT_REACHED. Clients retry at once when the broker has no room for their session. */
    private static final int MAX_REFUSAL_DELAY_MS = 500;

    private final DeliveryRequests requests;
    private final RequestTimer timer;
    private final int fetchMaxBytes;

    /**
     * Creates the handler.
     *
     * @param fetchMaxBytes fetch.max.bytes: limit of one answer's records
     */
    public ShareFetchHandler(DeliveryRequests requests, int fetchMaxBytes) {
        this.requests = requests;
        this.timer = new RequestTimer(requests.services().timers());
        this.fetchMaxBytes = fetchMaxBytes;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.SHARE_FETCH;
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
    public void handle(RequestContext context, ShareFetchRequestData request) {
        Member member = requests.admit(context, request.groupId(), request.memberId());
        Map<PartitionId, PartitionResult> named = partitionsOf(request);
        throwIfInvalid(request, named.values());
        requests.services().metrics().onFetch();
        ShareSession session;
        try {
            session = sessionOf(context, member, request, named.keySet());
        } catch (ApiException e) {
            if (e.error() != Errors.SHARE_SESSION_LIMIT_REACHED) {
                throw e;
            }
            timer.schedule(
                    context.executor(), () -> context.fail(e), Math.min(request.maxWaitMs(), MAX_REFUSAL_DELAY_MS));
            return;
        }
        if (session == null) {
            context.closeConnection("its member has opened a share session on a newer one");
            return;
        }
        boolean closes = request.shareSessionEpoch() == ShareSessions.CLOSE;
        Map<PartitionId, SharePartition> fetched = closes ? Map.of() : session.partitions();
        List<PartitionResult> results = resultsOf(fetched, named);
        requests.authorize(context, results);
        List<CompletableFuture<?>> steps = requests.acknowledge(member, session, results, request.isRenewAck());
        if (closes) {
            requests.sessions().close(member, session);
        }
        for (PartitionResult result : results) {
            if (fetched.containsKey(result.id) && !result.hasFetchError()) {
                result.partition = fetched.get(result.id);
                if (result.partition == null) {
                    steps.add(open(member, session, result));
                }
            }
        }
        ShareFetch fetch = new ShareFetch(
                context,
                request,
                session,
                results,
                fetchMaxBytes,
                requests.services().time(),
                timer);
        fetch.begin(steps, () -> context.respond(response(context, request, results)));
    }

    private static Map<PartitionId, PartitionResult> partitionsOf(ShareFetchRequestData request) {
        Map<PartitionId, PartitionResult> results = new LinkedHashMap<>();
        for (FetchTopic topic : request.topics()) {
            for (FetchPartition partition : topic.partitions()) {
                PartitionResult result =
                        PartitionResult.in(results, new PartitionId(topic.topicId(), partition.partitionIndex()));
                partition
                        .acknowledgementBatches()
                        .forEach(batch -> result.acknowledgements.add(new AcknowledgementBatch(
                                batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes())));
            }
        }
        return results;
    }

    private static void throwIfInvalid(ShareFetchRequestData request, Collection<PartitionResult> named) {
        if (request.shareSessionEpoch() == ShareSessions.OPEN
                && named.stream().anyMatch(each -> !each.acknowledgements.isEmpty())) {
            throw new ApiException(
                    Errors.INVALID_REQUEST, "A request that opens a session cannot acknowledge records.");
        }
        if (request.isRenewAck()
                && (request.maxWaitMs() | request.minBytes() | request.maxBytes() | request.maxRecords()) != 0) {
            throw new ApiException(
                    Errors.INVALID_REQUEST, "With IsRenewAck, MaxWaitMs, MinBytes, MaxBytes and MaxRecords must be 0.");
        }
        if (request.shareAcquireMode() != ShareFetch.BATCH_OPTIMIZED
                && request.shareAcquireMode() != ShareFetch.RECORD_LIMIT) {
            throw new ApiException(
                    Errors.INVALID_REQUEST, "There is no acquire mode " + request.shareAcquireMode() + ".");
        }
    }

    private ShareSession sessionOf(
            RequestContext context, Member member, ShareFetchRequestData request, Set<PartitionId> named) {
        if (request.shareSessionEpoch() == ShareSessions.OPEN) {
            return requests.sessions().open(member, named, context);
        }
        Set<PartitionId> forgotten = PartitionId.fromTopics(
                request.forgottenTopicsData(), ForgottenTopic::topicId, ForgottenTopic::partitions);
        return requests.sessions().next(member, request.shareSessionEpoch(), named, forgotten);
    }

    /** The session's partitions in the order of their turns, and then those that are only acknowledged. */
    private static List<PartitionResult> resultsOf(
            Map<PartitionId, SharePartition> fetched, Map<PartitionId, PartitionResult> named) {
        List<PartitionResult> results = new ArrayList<>(fetched.size());
        fetched.keySet().forEach(id -> results.add(PartitionResult.in(named, id)));
        for (PartitionResult result : named.values()) {
            if (!result.acknowledgements.isEmpty() && !fetched.containsKey(result.id)) {
                results.add(result);
            }
        }
        return results;
    }

    private CompletableFuture<?> open(Member member, ShareSession session, PartitionResult result) {
        return requests.partitions()
                .open(new ShareKey(member.groupId(), result.id))
                .whenComplete((partition, failure) -> {
                    if (failure == null) {
                        result.partition = partition;
                        session.onOpened(result.id, partition);
                    } else {
                        result.fetchError = Outcome.of(failure);
                    }
                });
    }

    private ShareFetchResponseData response(
            RequestContext context, ShareFetchRequestData request, List<PartitionResult> results) {
        boolean listsAll = request.shareSessionEpoch() == ShareSessions.OPEN;
        List<PartitionResult> listed = new ArrayList<>(results);
        listed.removeIf(
                each -> !listsAll && !each.hasRecords() && !each.hasFetchError() && each.acknowledgements.isEmpty());
        CurrentLeaders leaders = requests.leaders(context);
        return new ShareFetchResponseData()
                .setAcquisitionLockTimeoutMs(requests.services().lockMs(request.groupId()))
                .setResponses(PartitionResult.toTopics(
                        listed,
                        result -> partitionResponse(result, leaders.of(result)),
                        (id, partitions) ->
                                new ShareFetchableTopicResponse().setTopicId(id).setPartitions(partitions)))
                .setNodeEndpoints(leaders.endpoints(node -> new NodeEndpoint()
                        .setNodeId(node.id())
                        .setHost(node.host())
                        .setPort(node.port())
                        .setRack(node.rack())));
    }

    private static PartitionData partitionResponse(PartitionResult result, CurrentLeaders.Hint leader) {
        return new PartitionData()
                .setPartitionIndex(result.id.index())
                .setErrorCode(result.fetchError.error().code())
                .setErrorMessage(result.fetchError.message())
                .setAcknowledgeErrorCode(result.acknowledgeError.error().code())
                .setAcknowledgeErrorMessage(result.acknowledgeError.message())
                .setCurrentLeader(
                        new LeaderIdAndEpoch().setLeaderId(leader.leaderId()).setLeaderEpoch(leader.leaderEpoch()))
                .setRecords(result.delivery.batches())
                .setAcquiredRecords(ErrorResponses.forEach(result.delivery.acquired(), range -> new AcquiredRecords()
                        .setFirstOffset(range.firstOffset())
                        .setLastOffset(range.lastOffset())
                        .setDeliveryCount(range.deliveryCount())));
    }

    @Override
    public ApiMessage errorResponse(ShareFetchRequestData request, short version, Errors error, String message) {
        return new ShareFetchResponseData().setErrorCode(error.code()).setErrorMessage(message);
    }

    /** Forbids the replacement of a response. The end of the connection releases the records of the response. */
    @Override
    public boolean mayReplaceResponse() {
        return false;
    }
}
