package io.barnabas.feature.group.handler;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.TxnOffsetCommitRequestData;
import io.barnabas.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import io.barnabas.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import io.barnabas.common.message.TxnOffsetCommitResponseData;
import io.barnabas.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import io.barnabas.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.rules.common.AppendErrors;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.coordinator.runtime.VerificationRequest;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.append.TransactionVerifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Handles TxnOffsetCommit 0 to 5. Partitions that do not exist get UNKNOWN_TOPIC_OR_PARTITION. Before the first commit in a transaction is
 * appended, the transaction's coordinator must confirm the transaction (KIP-890 part 1). So a delayed request cannot leave offsets pending
 * forever. Version 5 belongs to transaction version 2, and adds the group's partition to the transaction instead.
 */
public final class TxnOffsetCommitHandler implements RequestHandler<TxnOffsetCommitRequestData> {
    /** Producers before this version take COORDINATOR_LOAD_IN_PROGRESS as final. */
    private static final short FIRST_VERSION_THAT_AWAITS_LOADING = 2;

    private static final short FIRST_VERSION_WITH_TRANSACTION_ABORTABLE = 4;
    private static final short FIRST_VERSION_THAT_ADDS_PARTITION = 5;

    private final GroupCoordinator coordinator;
    private final MetadataCache metadataCache;
    private final TransactionVerifier verifier;
    private final BooleanSupplier verifies;

    /**
     * Creates the handler.
     *
     * @param metadataCache tells which partitions exist
     * @param verifier asked before a transaction's first commit of offsets
     * @param verifies transaction.partition.verification.enable, now
     */
    public TxnOffsetCommitHandler(
            GroupCoordinator coordinator,
            MetadataCache metadataCache,
            TransactionVerifier verifier,
            BooleanSupplier verifies) {
        this.verifies = verifies;
        this.coordinator = coordinator;
        this.metadataCache = metadataCache;
        this.verifier = verifier;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.TXN_OFFSET_COMMIT;
    }

    @Override
    public short maxVersion() {
        return 5;
    }

    /** A request in progress: its content, and the data that this broker has for it. */
    private record Commit(
            RequestContext context,
            TxnOffsetCommitRequestData request,
            List<TxnOffsetCommitRequestTopic> requested,
            Predicate<String> readable) {
        /** Responds in the order of the request. */
        void reply(TxnOffsetCommitResponseData known) {
            // A request may name a partition twice, with different results.
            Map<TopicPartition, Queue<Short>> codes = new HashMap<>();
            for (TxnOffsetCommitResponseTopic topic : known.topics()) {
                for (TxnOffsetCommitResponsePartition partition : topic.partitions()) {
                    codes.computeIfAbsent(
                                    new TopicPartition(topic.name(), partition.partitionIndex()),
                                    key -> new ArrayDeque<>(1))
                            .add(inVersion(context.apiVersion(), Errors.forCode(partition.errorCode())));
                }
            }
            TxnOffsetCommitResponseData response = new TxnOffsetCommitResponseData();
            for (TxnOffsetCommitRequestTopic topic : requested) {
                TxnOffsetCommitResponseTopic responses = new TxnOffsetCommitResponseTopic().setName(topic.name());
                Errors refusal = Permissions.whyLeftOut(topic.name(), readable);
                for (TxnOffsetCommitRequestPartition partition : topic.partitions()) {
                    Queue<Short> left = codes.get(new TopicPartition(topic.name(), partition.partitionIndex()));
                    responses
                            .partitions()
                            .add(new TxnOffsetCommitResponsePartition()
                                    .setPartitionIndex(partition.partitionIndex())
                                    .setErrorCode(left == null || left.isEmpty() ? refusal.code() : left.remove()));
                }
                response.topics().add(responses);
            }
            context.respond(response);
        }

        void refuse(Errors error) {
            reply(failed(request, error));
        }
    }

    private static short inVersion(short version, Errors error) {
        if (error == Errors.COORDINATOR_LOAD_IN_PROGRESS && version < FIRST_VERSION_THAT_AWAITS_LOADING) {
            return Errors.COORDINATOR_NOT_AVAILABLE.code();
        }
        if (error == Errors.TRANSACTION_ABORTABLE && version < FIRST_VERSION_WITH_TRANSACTION_ABORTABLE) {
            return Errors.INVALID_TXN_STATE.code();
        }
        return error.code();
    }

    @Override
    public void handle(RequestContext context, TxnOffsetCommitRequestData request) {
        if (!context.authorize(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, request.transactionalId())) {
            context.respond(failed(request, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
            return;
        }
        if (!context.authorize(AclOperation.READ, ResourceType.GROUP, request.groupId())) {
            context.respond(failed(request, Errors.GROUP_AUTHORIZATION_FAILED));
            return;
        }
        Predicate<String> readable = Permissions.allowed(
                context, AclOperation.READ, ResourceType.TOPIC, request.topics(), TxnOffsetCommitRequestTopic::name);
        Commit commit = new Commit(context, request, request.topics(), readable);
        request.setTopics(possible(request.topics(), readable));
        if (request.topics().isEmpty()) {
            commit.reply(new TxnOffsetCommitResponseData());
            return;
        }
        if (request.groupId().isEmpty()) {
            commit.refuse(Errors.INVALID_GROUP_ID);
            return;
        }
        GroupRequest from = GroupHandler.requestOf(context, coordinator);
        boolean adds = context.apiVersion() >= FIRST_VERSION_THAT_ADDS_PARTITION;
        coordinator.runInTransaction(
                request.groupId(),
                new VerificationRequest(
                        request.transactionalId(),
                        request.producerId(),
                        request.producerEpoch(),
                        adds ? TransactionVersion.V2 : TransactionVersion.V1,
                        adds || verifies.getAsBoolean() ? verifier : null),
                (shard, producer) -> shard.commitTransactionalOffsets(from, producer, request, commit::reply),
                error -> commit.refuse(AppendErrors.ofOffsets(error)));
    }

    @Override
    public ApiMessage errorResponse(TxnOffsetCommitRequestData request, short version, Errors error, String message) {
        return failed(request, error);
    }

    /** The response with this error for every partition. */
    private static TxnOffsetCommitResponseData failed(TxnOffsetCommitRequestData request, Errors error) {
        return new TxnOffsetCommitResponseData()
                .setTopics(forEach(
                        request.topics(), topic -> new TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic()
                                .setName(topic.name())
                                .setPartitions(forEach(
                                        topic.partitions(),
                                        partition -> new TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition()
                                                .setPartitionIndex(partition.partitionIndex())
                                                .setErrorCode(error.code())))));
    }

    /** The partitions that exist and that the client may read. The request's own lists stay as they are. */
    private List<TxnOffsetCommitRequestTopic> possible(
            List<TxnOffsetCommitRequestTopic> topics, Predicate<String> readable) {
        MetadataImage image = metadataCache.image();
        List<TxnOffsetCommitRequestTopic> possible = new ArrayList<>();
        for (TxnOffsetCommitRequestTopic topic : topics) {
            List<TxnOffsetCommitRequestPartition> partitions = new ArrayList<>(topic.partitions());
            partitions.removeIf(partition ->
                    !readable.test(topic.name()) || image.partition(topic.name(), partition.partitionIndex()) == null);
            if (!partitions.isEmpty()) {
                possible.add(
                        new TxnOffsetCommitRequestTopic().setName(topic.name()).setPartitions(partitions));
            }
        }
        return possible;
    }
}
