package io.barnabas.server.handler.records;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.InternalTopics;
import io.barnabas.common.Time;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import io.barnabas.common.message.ProduceResponseData.PartitionProduceResponse;
import io.barnabas.common.message.ProduceResponseData.TopicProduceResponse;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.replica.append.DecompressionQueue;
import io.barnabas.server.replica.append.PartitionAppend;
import io.barnabas.server.replica.append.ProduceOperation;
import io.barnabas.server.replica.append.RequestDecompression;
import io.barnabas.server.replica.append.TransactionCheck;
import io.barnabas.server.replica.append.TransactionVerifier;
import io.barnabas.server.replica.append.ValidationPool;
import io.barnabas.storage.validation.ProduceRequestRecords;
import io.barnabas.storage.validation.RecordError;
import io.barnabas.storage.validation.RecordValidationException;
import io.barnabas.storage.validation.SchemaIds;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Handles Produce 0 to 12. The records of versions 0 to 2 are rewritten, since logs hold no other format than magic 2. */
public final class ProduceHandler implements RequestHandler<ProduceRequestData> {
    private static final long INVALID_OFFSET = -1;
    private static final long NO_TIMESTAMP = -1;

    /** The client id of Apache's admin client, which alone may write to internal topics. */
    private static final String ADMIN_CLIENT_ID = "__admin_client";

    /** The first version whose clients understand TRANSACTION_ABORTABLE. */
    private static final short FIRST_VERSION_WITH_ABORTABLE_ERRORS = 11;

    /** The first version that adds its partitions to the transaction, which is transaction version 2. */
    private static final short FIRST_VERSION_THAT_ADDS_PARTITIONS = 12;

    /** A producer within the brokers. A broker may have no other permission than ClusterAction. That lets it write only to these topics. */
    public record BrokerProducer(String clientId, Predicate<String> topics) {}

    /**
     * The threads that take the work of codecs off the network threads.
     *
     * @param withinBudget validates expensive requests
     * @param beyondBudget validates the batches that decompress to more than the budget of their request
     * @param time measures that work for request quotas
     */
    public record Decompression(ValidationPool withinBudget, DecompressionQueue beyondBudget, Time time) {}

    private final ReplicaManager replicaManager;
    private final TransactionVerifier verifier;
    private final BooleanSupplier verifies;
    private final SchemaIds schemaIds;
    private final List<BrokerProducer> brokerProducers;
    private final Decompression decompression;

    /**
     * @param verifier asks coordinators about transactions
     * @param verifies transaction.partition.verification.enable, now
     * @param schemaIds the existing schema ids, for topics that demand records with schemas
     * @param brokerProducers the producers within brokers
     */
    public ProduceHandler(
            ReplicaManager replicaManager,
            TransactionVerifier verifier,
            BooleanSupplier verifies,
            SchemaIds schemaIds,
            List<BrokerProducer> brokerProducers,
            Decompression decompression) {
        this.decompression = decompression;
        this.brokerProducers = brokerProducers;
        this.replicaManager = replicaManager;
        this.verifier = verifier;
        this.verifies = verifies;
        this.schemaIds = schemaIds;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.PRODUCE;
    }

    @Override
    public short maxVersion() {
        return 12;
    }

    /**
     * Allows pipelining, except with acks=0 and during a controlled shutdown. With acks=0, only the response to its next request shows a
     * producer that its records are written. During a controlled shutdown, a producer repeats every batch that was appended but not
     * acknowledged. The next leader may be Apache's, which recognises only five, and without idempotence each is a duplicate.
     *
     * <p>While a disk is stalled, there is no pipelining either. Further requests then wait in their sockets, and take no memory.
     */
    @Override
    public boolean pipelined(ProduceRequestData request) {
        return request.acks() != 0 && !replicaManager.isHandingOver() && !replicaManager.hasStalledDisk();
    }

    @Override
    public void handle(RequestContext context, ProduceRequestData request) {
        Operation operation = new Operation(context, request);
        Errors refusal = whyRefused(request);
        boolean internalAllowed = ADMIN_CLIENT_ID.equals(context.clientId());
        List<TopicProduceData> topics = request.topicData();
        for (int i = 0; i < topics.size(); i++) {
            TopicProduceData topic = topics.get(i);
            boolean forbidden = !internalAllowed && InternalTopics.contains(topic.name());
            List<PartitionProduceData> partitions = topic.partitionData();
            for (int j = 0; j < partitions.size(); j++) {
                PartitionProduceData partition = partitions.get(j);
                MemoryRecords records = (MemoryRecords) partition.records();
                PartitionAppend append = operation.add(topic.name(), partition.index(), records);
                if (refusal != Errors.NONE) {
                    append.refuse(refusal, null);
                } else if (forbidden) {
                    append.refuse(Errors.INVALID_TOPIC_EXCEPTION, null);
                } else {
                    RecordBatch batch = checked(context.apiVersion(), records, append);
                    operation.noteBatch(batch);
                    if (batch != null && batch.isCompressed()) {
                        append.markCompressed();
                    }
                }
            }
        }
        operation.refuseIfNoProperTransaction(request.transactionalId());
        // Last, because a refusal replaces an earlier one. A client without permission learns nothing else.
        if (Permissions.areChecked(context) && !hasRecordsOfBroker(context, request)) {
            operation.refuseUnauthorized(request);
        }
        boolean adds = context.apiVersion() >= FIRST_VERSION_THAT_ADDS_PARTITIONS;
        if (request.transactionalId() != null && (adds || verifies.getAsBoolean())) {
            boolean abortable = context.apiVersion() >= FIRST_VERSION_WITH_ABORTABLE_ERRORS;
            operation.verifyTransactions(new TransactionCheck(
                    request.transactionalId(),
                    verifier,
                    abortable,
                    adds ? TransactionVersion.V2 : TransactionVersion.V1));
        }
        operation.validateSchemas(schemaIds);
        ValidationPool pool = decompression.withinBudget();
        if (pool.isExpensive(operation) && context.tryPause()) {
            pool.validate(
                    operation,
                    context::onDequeued,
                    () -> context.resume(() -> replicaManager.appendRecords(operation)));
        } else {
            replicaManager.appendRecords(operation);
        }
    }

    @Override
    public ApiMessage errorResponse(ProduceRequestData request, short version, Errors error, String message) {
        if (request.acks() == 0) {
            return null;
        }
        return new ProduceResponseData()
                .setResponses(forEach(request.topicData(), topic -> new ProduceResponseData.TopicProduceResponse()
                        .setName(topic.name())
                        .setPartitionResponses(forEach(
                                topic.partitionData(), partition -> new ProduceResponseData.PartitionProduceResponse()
                                        .setIndex(partition.index())
                                        .setErrorCode(error.code())
                                        .setErrorMessage(message)
                                        .setBaseOffset(INVALID_OFFSET)
                                        .setLogAppendTimeMs(NO_TIMESTAMP)
                                        .setLogStartOffset(INVALID_OFFSET)))));
    }

    /** Whether a {@link BrokerProducer} writes to its own topics with this request. */
    private boolean hasRecordsOfBroker(RequestContext context, ProduceRequestData request) {
        for (int i = 0; i < brokerProducers.size(); i++) {
            BrokerProducer producer = brokerProducers.get(i);
            if (Permissions.isBroker(context, producer.clientId())) {
                return request.transactionalId() == null
                        && request.topicData().stream()
                                .map(TopicProduceData::name)
                                .allMatch(producer.topics());
            }
        }
        return false;
    }

    /** Returns the error of the request as a whole, or NONE. */
    private static Errors whyRefused(ProduceRequestData request) {
        return request.acks() < -1 || request.acks() > 1 ? Errors.INVALID_REQUIRED_ACKS : Errors.NONE;
    }

    /** The batch of a partition; null when it is refused. */
    private static RecordBatch checked(short version, MemoryRecords records, PartitionAppend append) {
        if (records == null) {
            append.refuse(Errors.INVALID_RECORD, null);
            return null;
        }
        try {
            return ProduceRequestRecords.batchOf(version, records);
        } catch (ApiException e) {
            append.refuse(e.error(), null);
            return null;
        }
    }

    /** A Produce request in progress, with the context for its response. */
    private final class Operation extends ProduceOperation {
        private final RequestContext context;
        /** The producer id of the first transactional batch, -1 while there is none. */
        private long transactionalProducerId = RecordBatch.NO_PRODUCER_ID;

        private boolean hasTransactionalRecords;
        private boolean hasSeveralProducers;

        @GuardedBy("this")
        private RequestDecompression ofRequest;

        Operation(RequestContext context, ProduceRequestData request) {
            super(request.acks(), request.timeoutMs(), context.executor(), partitionCount(request));
            this.context = context;
        }

        void noteBatch(RecordBatch batch) {
            if (batch == null || !batch.isTransactional()) {
                return;
            }
            hasTransactionalRecords = true;
            if (batch.hasProducerId()) {
                hasSeveralProducers |= transactionalProducerId != RecordBatch.NO_PRODUCER_ID
                        && transactionalProducerId != batch.producerId();
                transactionalProducerId = batch.producerId();
            }
        }

        /** Refuses the whole request if it has transactional records without a transactional id, or of several producers. */
        void refuseIfNoProperTransaction(String transactionalId) {
            if (hasTransactionalRecords && (transactionalId == null || hasSeveralProducers)) {
                Errors reason = transactionalId == null
                        ? Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED
                        : Errors.INVALID_PRODUCER_ID_MAPPING;
                appends().forEach(append -> append.refuse(reason, null));
            }
        }

        /** Checks the permission for the transactional id, which covers the whole request, and then for each topic. */
        void refuseUnauthorized(ProduceRequestData request) {
            String transactionalId = request.transactionalId();
            if (hasTransactionalRecords && transactionalId == null) {
                return;
            }
            if (hasTransactionalRecords
                    && !context.authorize(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, transactionalId)) {
                appends().forEach(append -> append.refuse(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, null));
                return;
            }
            Predicate<String> allowed = Permissions.allowed(
                    context, AclOperation.WRITE, ResourceType.TOPIC, request.topicData(), TopicProduceData::name);
            for (PartitionAppend append : appends()) {
                if (!allowed.test(append.topic())) {
                    append.refuse(Errors.TOPIC_AUTHORIZATION_FAILED, null);
                }
            }
        }

        private static int partitionCount(ProduceRequestData request) {
            int count = 0;
            for (TopicProduceData topic : request.topicData()) {
                count += topic.partitionData().size();
            }
            return count;
        }

        @Override
        protected synchronized RequestDecompression decompression() {
            if (ofRequest == null) {
                ofRequest = new RequestDecompression(
                        decompression.beyondBudget(),
                        RequestContext.userOf(context),
                        context.requestBytes(),
                        context::tryWaitForDecompression,
                        decompression.time());
            }
            return ofRequest;
        }

        @Override
        protected String connection() {
            return context.connectionId();
        }

        @Override
        protected Object user() {
            return RequestContext.userOf(context);
        }

        @Override
        protected Runnable tryHoldHeap(long bytes) {
            return context.tryHoldHeap(bytes);
        }

        @Override
        protected boolean tryWaitForDisk() {
            return context.tryWaitForDisk();
        }

        @Override
        protected void onRecordsAppended() {
            context.releaseRequest();
        }

        @Override
        protected boolean countsTime() {
            return context.quota().countsTime();
        }

        @Override
        protected void addTimeNs(long appendNs) {
            context.quota().addTimeNs(appendNs);
        }

        @Override
        protected boolean isAbandoned() {
            return !context.isConnected();
        }

        @Override
        protected void onComplete() {
            if (requiredAcks() == 0) {
                completeWithoutResponse();
            } else {
                context.respond(response());
            }
        }

        /**
         * Ends a request with acks=0. The only way to report a failure is to close the connection. The producer then requests new metadata.
         */
        private void completeWithoutResponse() {
            for (PartitionAppend append : appends()) {
                if (append.error() != Errors.NONE) {
                    context.closeConnection("Produce with acks=0 to " + append.topic() + "-" + append.partition()
                            + " failed: " + append.error());
                    return;
                }
            }
            context.noResponse();
        }

        private ProduceResponseData response() {
            ProduceResponseData response = new ProduceResponseData();
            TopicProduceResponse topic = null;
            List<PartitionAppend> appends = appends();
            for (int i = 0; i < appends.size(); i++) {
                PartitionAppend append = appends.get(i);
                if (topic == null || !topic.name().equals(append.topic())) {
                    topic = new TopicProduceResponse().setName(append.topic());
                    response.responses().add(topic);
                }
                topic.partitionResponses().add(partitionResponse(append));
            }
            return response;
        }

        private static PartitionProduceResponse partitionResponse(PartitionAppend append) {
            PartitionProduceResponse response = new PartitionProduceResponse()
                    .setIndex(append.partition())
                    .setErrorCode(append.error().code());
            if (append.info() != null) {
                return response.setBaseOffset(append.info().firstOffset())
                        .setLogAppendTimeMs(append.info().logAppendTime())
                        .setLogStartOffset(append.info().logStartOffset());
            }
            response.setBaseOffset(-1).setLogAppendTimeMs(-1).setLogStartOffset(append.logStartOffset());
            if (append.failure() instanceof TransactionCheck.Refusal refused) {
                response.setErrorMessage(refused.getMessage());
            } else if (append.failure() instanceof RecordValidationException refused) {
                response.setErrorMessage(refused.getMessage());
                for (RecordError error : refused.recordErrors()) {
                    response.recordErrors()
                            .add(new BatchIndexAndErrorMessage()
                                    .setBatchIndex(error.batchIndex())
                                    .setBatchIndexErrorMessage(error.message()));
                }
            }
            return response;
        }
    }
}
