package io.barnabas.server.handler.records;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.Failures;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.AbortedTransaction;
import io.barnabas.common.message.FetchResponseData.EpochEndOffset;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Records;
import io.barnabas.partition.LogReadInfo;
import io.barnabas.server.fetch.FetchContext;
import io.barnabas.server.fetch.FetchSession;
import io.barnabas.server.fetch.FetchSessions;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.RequestQuota;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.replica.reads.ClientMetadata;
import io.barnabas.server.replica.reads.FetchAccess;
import io.barnabas.server.replica.reads.FetchOperation;
import io.barnabas.server.replica.reads.FetchParams;
import io.barnabas.server.replica.reads.FetchPartition;
import io.barnabas.server.replica.reads.PartitionRead;
import io.barnabas.server.security.ClientText;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.index.AbortedTxn;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** Handles Fetch 0 to 17 for consumers and followers, with or without a session. */
public final class FetchHandler implements RequestHandler<FetchRequestData> {
    private static final long INVALID_OFFSET = -1;

    /** The first version whose clients send their rack and may be sent to a follower (KIP-392). */
    private static final short FIRST_VERSION_OF_FOLLOWER_READS = 11;

    private static final short FIRST_VERSION_WITH_REPLICA_STATE = 15;
    private static final short VERSION_OF_KAFKA_GO = 10;
    private static final byte READ_COMMITTED = 1;

    private static final MemoryRecords NO_RECORDS = new MemoryRecords(ByteBuffer.allocate(0));

    private final ReplicaManager replicaManager;
    private final FetchSessions sessions;
    private final int fetchMaxBytes;
    private final OldFetchVersions oldVersions;
    private final Executor conversions;

    /**
     * @param fetchMaxBytes fetch.max.bytes: limit of one answer's records
     * @param conversions rewrites records for old consumers, which takes too long for a network thread
     */
    public FetchHandler(
            ReplicaManager replicaManager, FetchSessions sessions, int fetchMaxBytes, Executor conversions) {
        this.replicaManager = replicaManager;
        this.sessions = sessions;
        this.fetchMaxBytes = fetchMaxBytes;
        this.oldVersions = new OldFetchVersions(replicaManager);
        this.conversions = conversions;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.FETCH;
    }

    @Override
    public short maxVersion() {
        return 17;
    }

    @Override
    public void handle(RequestContext context, FetchRequestData request) {
        short version = context.apiVersion();
        FetchContext fetch = sessions.contextOf(request, version);
        if (fetch.kind() == FetchContext.Kind.ERROR) {
            context.respond(new FetchResponseData().setErrorCode(fetch.error().code()));
            return;
        }
        FetchParams params = paramsOf(request, context);
        // Any client can send a replica id, so the permission is checked. A client without it gets no session either,
        // because followers' sessions are kept longer.
        if (params.isFromFollower() && !Permissions.authorizeCluster(context, AclOperation.CLUSTER_ACTION)) {
            fetch = new FetchContext(
                    FetchContext.Kind.SESSIONLESS, Errors.NONE, null, fetch.subscription(), fetch.wanted());
            replicaManager.fetchRecords(new Operation(context, fetch, FetchAccess.Fixed.NOTHING, params));
        } else if (params.isFromFollower()
                || !Permissions.areChecked(context)
                || Permissions.isBroker(context, Permissions.BROKER_METADATA_ID)) {
            // ClusterAction lets a broker fetch every partition as a follower anyway.
            replicaManager.fetchRecords(new Operation(context, fetch, FetchAccess.Fixed.EVERYTHING, params));
        } else {
            FetchAccess access = new FetchAccess.ByTopic(
                    context.principal(),
                    context.clientAddress(),
                    context.authorizer().rulesVersion());
            replicaManager.fetchRecords(new Operation(context, fetch, access, params));
        }
    }

    @Override
    public ApiMessage errorResponse(FetchRequestData request, short version, Errors error, String message) {
        // The error is set at the top level, and in each partition for versions before 7.
        return new FetchResponseData()
                .setErrorCode(error.code())
                .setSessionId(request.sessionId())
                .setResponses(forEach(request.topics(), topic -> new FetchResponseData.FetchableTopicResponse()
                        .setTopic(topic.topic())
                        .setTopicId(topic.topicId())
                        .setPartitions(forEach(topic.partitions(), partition -> new FetchResponseData.PartitionData()
                                .setPartitionIndex(partition.partition())
                                .setErrorCode(error.code())
                                .setHighWatermark(INVALID_OFFSET)
                                .setRecords(new MemoryRecords(ByteBuffer.allocate(0)))))));
    }

    private static ClientMetadata clientOf(FetchRequestData request, RequestContext context) {
        // A fetch session keeps the rack.
        return new ClientMetadata(ClientText.shorten(request.rackId()), context.listenerName());
    }

    private FetchParams paramsOf(FetchRequestData request, RequestContext context) {
        short version = context.apiVersion();
        int replicaId = version >= FIRST_VERSION_WITH_REPLICA_STATE
                ? request.replicaState().replicaId()
                : request.replicaId();
        long replicaEpoch = version >= FIRST_VERSION_WITH_REPLICA_STATE
                ? request.replicaState().replicaEpoch()
                : -1;
        int quotaBytes = replicaId >= 0 ? Integer.MAX_VALUE : context.quota().maxFetchBytes();
        int maxBytes =
                OldFetchVersions.maxBytes(version, Math.min(quotaBytes, Math.min(request.maxBytes(), fetchMaxBytes)));
        // With a minimum above the maximum, even a full response would wait.
        int minBytes = Math.min(request.minBytes(), maxBytes);
        FetchIsolation isolation = FetchIsolation.HIGH_WATERMARK;
        if (replicaId >= 0) {
            isolation = FetchIsolation.LOG_END;
        } else if (request.isolationLevel() == READ_COMMITTED) {
            isolation = FetchIsolation.TXN_COMMITTED;
        }
        boolean leaderOnly = replicaId >= 0 || version < FIRST_VERSION_OF_FOLLOWER_READS;
        return new FetchParams(
                replicaId,
                replicaEpoch,
                request.maxWaitMs(),
                minBytes,
                maxBytes,
                isolation,
                leaderOnly,
                leaderOnly ? null : clientOf(request, context));
    }

    /** A Fetch request in progress, with the context for its response. */
    private final class Operation extends FetchOperation {
        private final RequestContext context;
        private final FetchContext fetch;
        private final FetchAccess access;
        private final Map<String, Boolean> mayRead = new HashMap<>();
        private boolean mayCallAuthorizer = true;

        /** The active partitions that the client may not read. */
        private List<FetchPartition> refused = List.of();

        Operation(RequestContext context, FetchContext fetch, FetchAccess access, FetchParams params) {
            super(params, fetch.subscription(), access, context.executor());
            this.context = context;
            this.fetch = fetch;
            this.access = access;
        }

        /**
         * Whether the client can take a response with only an empty batch. The reader of kafka-go would jump back to offset 1, and so
         * deliver the partition again and again.
         */
        @Override
        protected boolean takesOnlyEmptyBatch() {
            return context.apiVersion() != VERSION_OF_KAFKA_GO || fetch.kind() != FetchContext.Kind.SESSIONLESS;
        }

        /** Returns the partitions that the client may read. The others get their error in the same response, and do not end the wait. */
        @Override
        protected List<FetchPartition> readable(List<FetchPartition> active) {
            if (access == FetchAccess.Fixed.EVERYTHING) {
                return OldFetchVersions.fairOrder(context.apiVersion(), active);
            }
            if (access == FetchAccess.Fixed.NOTHING) {
                refused = active;
                return List.of();
            }
            if (!mayCallAuthorizer) {
                // Topics that another request has added to the session during the wait stay active for the next one.
                active.removeIf(partition -> partition.topic() != null && !mayRead.containsKey(partition.topic()));
            }
            // A plugin is asked only before the wait.
            // It has no version of its rules, so all partitions are active then.
            mayCallAuthorizer = !context.authorizer().mayBlock();
            // Each topic is checked once per request, also if it becomes active during the wait.
            Predicate<String> allowed = Permissions.allowed(
                    context,
                    AclOperation.READ,
                    ResourceType.TOPIC,
                    active,
                    partition -> mayRead.containsKey(partition.topic()) ? null : partition.topic());
            List<FetchPartition> readable = new ArrayList<>(active.size());
            refused = new ArrayList<>(0);
            for (FetchPartition partition : active) {
                if (partition.topic() == null || mayRead.computeIfAbsent(partition.topic(), allowed::test)) {
                    readable.add(partition);
                } else {
                    refused.add(partition);
                    fetch.subscription().ignoreChanges(partition);
                }
            }
            return OldFetchVersions.fairOrder(context.apiVersion(), readable);
        }

        @Override
        protected boolean isAbandoned() {
            return !context.isConnected();
        }

        @Override
        protected void onComplete(PartitionRead[] reads) {
            if (hasToWait(reads)) {
                // An incremental session continues. A new one is not created before there are records for it.
                boolean incremental = fetch.kind() == FetchContext.Kind.INCREMENTAL;
                context.respond(new FetchResponseData()
                        .setSessionId(incremental ? fetch.session().id() : FetchSession.INVALID_SESSION_ID));
                return;
            }
            if (!OldFetchVersions.needConversion(context.apiVersion())) {
                context.respond(responseOf(reads));
                return;
            }
            if (!Loop.tryExecute(conversions, () -> convert(reads))) {
                context.closeConnection("The broker is stopping");
            }
        }

        /** Whether these records are too many for the consumer's quota now. */
        private boolean hasToWait(PartitionRead[] reads) {
            RequestQuota quota = context.quota();
            if (quota == RequestQuota.UNLIMITED || params().isFromFollower()) {
                return false;
            }
            long bytes = 0;
            for (PartitionRead read : reads) {
                bytes += read.sizeInBytes();
            }
            return !quota.admitFetch(bytes);
        }

        private void convert(PartitionRead[] reads) {
            FetchResponseData response;
            try {
                response = responseOf(reads);
            } catch (RuntimeException | Error e) {
                context.fail(Failures.triage(e));
                return;
            }
            context.respond(response);
        }

        private FetchResponseData responseOf(PartitionRead[] reads) {
            FetchResponseData response = new FetchResponseData().setSessionId(sessionId());
            boolean incremental = fetch.kind() == FetchContext.Kind.INCREMENTAL;
            List<FetchPartition> wanted = wanted();
            FetchableTopicResponse topic = null;
            for (int i = 0; i < reads.length; i++) {
                FetchPartition partition = wanted.get(i);
                // isNews comes first: it must also remember the offsets of a full response, which may begin a session.
                if (isNews(partition, reads[i]) || !incremental) {
                    topic = topicOf(response, topic, partition);
                    topic.partitions().add(partitionResponse(partition, reads[i]));
                    if (incremental && reads[i].sizeInBytes() > 0) {
                        fetch.subscription().moveToEnd(partition);
                    }
                }
            }
            for (int i = 0; i < refused.size(); i++) {
                FetchPartition partition = refused.get(i);
                partition.onError();
                topic = topicOf(response, topic, partition);
                topic.partitions().add(failed(emptyResponse(partition), Errors.TOPIC_AUTHORIZATION_FAILED));
            }
            return response;
        }

        private int sessionId() {
            return switch (fetch.kind()) {
                case INCREMENTAL -> fetch.session().id();
                case FULL -> sessions.maybeCreateSession(fetch, params().isFromFollower(), context.apiVersion());
                default -> FetchSession.INVALID_SESSION_ID;
            };
        }

        /** Whether an incremental response must contain the partition. Remembers the offsets that the fetcher gets. */
        private boolean isNews(FetchPartition partition, PartitionRead read) {
            if (read instanceof PartitionRead.ExpectedSoon) {
                return false;
            }
            if (!(read instanceof PartitionRead.Found found) || found.info().divergingEpoch() != null) {
                partition.onError();
                return true;
            }
            boolean moved =
                    partition.isNews(found.info().highWatermark(), found.info().logStartOffset());
            return moved || found.sizeInBytes() > 0 || found.isElsewhere();
        }

        /** Returns the topic's entry in the response. Reuses the last entry if it is for the same topic. */
        private FetchableTopicResponse topicOf(
                FetchResponseData response, FetchableTopicResponse last, FetchPartition partition) {
            if (last != null && last.topicId().equals(partition.topicId()) && isSameName(last.topic(), partition)) {
                return last;
            }
            FetchableTopicResponse topic = new FetchableTopicResponse()
                    .setTopic(partition.topic() == null ? "" : partition.topic())
                    .setTopicId(partition.topicId());
            response.responses().add(topic);
            return topic;
        }

        private static boolean isSameName(String name, FetchPartition partition) {
            return !partition.topicId().equals(Uuid.ZERO_UUID) || name.equals(partition.topic());
        }

        private PartitionData partitionResponse(FetchPartition partition, PartitionRead read) {
            PartitionData response = emptyResponse(partition);
            short version = context.apiVersion();
            Errors refusal = oldVersions.refusal(version, partition, params().isFromFollower());
            if (refusal != Errors.NONE) {
                return failed(response, refusal);
            }
            if (read instanceof PartitionRead.MovedToTier moved) {
                response.setLogStartOffset(moved.logStartOffset());
            }
            if (!(read instanceof PartitionRead.Found found)) {
                return failed(response, read.error());
            }
            LogReadInfo info = found.info();
            try {
                if (info.data() != null) {
                    Records records =
                            oldVersions.convert(version, partition, info.data().records());
                    partition.onSent(records.sizeInBytes());
                    response.setRecords(records);
                }
            } catch (ApiException e) {
                return failed(response, e.error());
            }
            response.setHighWatermark(info.highWatermark())
                    .setLastStableOffset(info.lastStableOffset())
                    .setLogStartOffset(info.logStartOffset())
                    .setAbortedTransactions(abortedTransactions(info));
            if (found.isElsewhere()) {
                response.setPreferredReadReplica(found.preferredReadReplica());
            }
            if (info.divergingEpoch() != null) {
                response.setDivergingEpoch(new EpochEndOffset()
                        .setEpoch(info.divergingEpoch().epoch())
                        .setEndOffset(info.divergingEpoch().endOffset()));
            }
            return response;
        }

        private static PartitionData emptyResponse(FetchPartition partition) {
            return new PartitionData().setPartitionIndex(partition.partition()).setRecords(NO_RECORDS);
        }

        private static PartitionData failed(PartitionData response, Errors error) {
            return response.setErrorCode(error.code()).setHighWatermark(-1);
        }

        /** Returns the aborted transactions of a read; null unless the fetcher reads only what is committed. */
        private List<AbortedTransaction> abortedTransactions(LogReadInfo info) {
            if (params().isolation() != FetchIsolation.TXN_COMMITTED) {
                return null;
            }
            if (info.data() == null || info.data().abortedTransactions() == null) {
                return new ArrayList<>(0);
            }
            List<AbortedTransaction> aborted = new ArrayList<>();
            for (AbortedTxn transaction : info.data().abortedTransactions()) {
                aborted.add(new AbortedTransaction()
                        .setProducerId(transaction.producerId())
                        .setFirstOffset(transaction.firstOffset()));
            }
            return aborted;
        }
    }
}
