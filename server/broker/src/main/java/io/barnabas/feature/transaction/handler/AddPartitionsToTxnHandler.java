package io.barnabas.feature.transaction.handler;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.AddPartitionsToTxnRequestData;
import io.barnabas.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import io.barnabas.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import io.barnabas.common.message.AddPartitionsToTxnResponseData;
import io.barnabas.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import io.barnabas.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import io.barnabas.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.transaction.coordinator.TransactionCoordinator;
import io.barnabas.feature.transaction.rules.ProducerIdAndEpoch;
import io.barnabas.server.coordinator.runtime.ShardResponses;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.metadata.MetadataCache;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Handles AddPartitionsToTxn 0 to 5: partitions are added to a producer's transaction before it writes to them. From version 4 on it is
 * between brokers: the leader of a partition verifies that it belongs to a transaction of version 1, or adds it to one of version 2 (KIP-890).
 */
public final class AddPartitionsToTxnHandler implements RequestHandler<AddPartitionsToTxnRequestData> {
    private static final short FIRST_BATCHED = 4;

    private final TransactionCoordinator coordinator;
    private final MetadataCache metadataCache;

    public AddPartitionsToTxnHandler(TransactionCoordinator coordinator, MetadataCache metadataCache) {
        this.coordinator = coordinator;
        this.metadataCache = metadataCache;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.ADD_PARTITIONS_TO_TXN;
    }

    @Override
    public short maxVersion() {
        return 5;
    }

    @Override
    public void handle(RequestContext context, AddPartitionsToTxnRequestData request) {
        short version = context.apiVersion();
        if (version < FIRST_BATCHED) {
            AddPartitionsToTxnTransaction only = new AddPartitionsToTxnTransaction()
                    .setTransactionalId(request.v3AndBelowTransactionalId())
                    .setProducerId(request.v3AndBelowProducerId())
                    .setProducerEpoch(request.v3AndBelowProducerEpoch())
                    .setTopics(request.v3AndBelowTopics());
            if (!context.authorize(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, only.transactionalId())) {
                context.respond(errorResponse(request, version, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, null));
                return;
            }
            respond(
                    context,
                    only,
                    writable(context, only.topics()),
                    topics ->
                            context.respond(new AddPartitionsToTxnResponseData().setResultsByTopicV3AndBelow(topics)));
            return;
        }
        Permissions.requireCluster(context, AclOperation.CLUSTER_ACTION);
        List<AddPartitionsToTxnTransaction> transactions = request.transactions();
        ShardResponses<AddPartitionsToTxnResult> responses = new ShardResponses<>(
                transactions.size(),
                results -> context.respond(new AddPartitionsToTxnResponseData().setResultsByTransaction(results)));
        for (int i = 0; i < transactions.size(); i++) {
            int index = i;
            AddPartitionsToTxnTransaction each = transactions.get(i);
            respond(
                    context,
                    each,
                    topic -> true,
                    topics -> responses.set(
                            index,
                            new AddPartitionsToTxnResult()
                                    .setTransactionalId(each.transactionalId())
                                    .setTopicResults(topics)));
        }
    }

    @Override
    public ApiMessage errorResponse(
            AddPartitionsToTxnRequestData request, short version, Errors error, String message) {
        return version >= FIRST_BATCHED
                ? new AddPartitionsToTxnResponseData().setErrorCode(error.code())
                : new AddPartitionsToTxnResponseData()
                        .setResultsByTopicV3AndBelow(topics(request.v3AndBelowTopics(), partition -> error));
    }

    /** Tests which topics a producer may add: those that it may write to. Only the coordinator adds internal topics. */
    private static Predicate<String> writable(RequestContext context, List<AddPartitionsToTxnTopic> topics) {
        Predicate<String> allowed = Permissions.allowed(
                context, AclOperation.WRITE, ResourceType.TOPIC, topics, AddPartitionsToTxnTopic::name);
        return topic -> !InternalTopics.contains(topic) && allowed.test(topic);
    }

    private void respond(
            RequestContext context,
            AddPartitionsToTxnTransaction transaction,
            Predicate<String> writable,
            Consumer<List<AddPartitionsToTxnTopicResult>> reply) {
        short version = context.apiVersion();
        Consumer<Errors> replyAll = error -> {
            Errors known = TransactionErrors.knownTo(version, error);
            reply.accept(topics(transaction.topics(), partition -> known));
        };
        List<TopicPartition> partitions = partitions(transaction);
        if (!partitions.stream().allMatch(each -> whyNotAttempted(each, writable) == Errors.OPERATION_NOT_ATTEMPTED)) {
            reply.accept(topics(transaction.topics(), each -> whyNotAttempted(each, writable)));
            return;
        }
        String transactionalId = transaction.transactionalId();
        if (transactionalId.isEmpty()) {
            replyAll.accept(Errors.INVALID_REQUEST);
            return;
        }
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(transaction.producerId(), transaction.producerEpoch());
        if (transaction.verifyOnly()) {
            coordinator.run(
                    transactionalId,
                    shard -> shard.verifyPartitions(
                            coordinator.nowMs(),
                            transactionalId,
                            producer,
                            partitions,
                            errors -> reply.accept(topics(transaction.topics(), errors::get))),
                    replyAll);
        } else if (version < FIRST_BATCHED) {
            coordinator.addForProducer(transactionalId, producer, context.connectionNumber(), partitions, replyAll);
        } else {
            coordinator.addForLeader(transactionalId, producer, partitions, replyAll);
        }
    }

    private static List<TopicPartition> partitions(AddPartitionsToTxnTransaction transaction) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (AddPartitionsToTxnTopic topic : transaction.topics()) {
            for (int partition : topic.partitions()) {
                partitions.add(new TopicPartition(topic.name(), partition));
            }
        }
        return partitions;
    }

    /**
     * The error of a partition in a request that is refused. If one partition cannot be added, none is added. The valid ones get
     * OPERATION_NOT_ATTEMPTED.
     */
    private Errors whyNotAttempted(TopicPartition partition, Predicate<String> writable) {
        if (!writable.test(partition.topic())) {
            return Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        return metadataCache.contains(partition.topic(), partition.partition())
                ? Errors.OPERATION_NOT_ATTEMPTED
                : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private static List<AddPartitionsToTxnTopicResult> topics(
            List<AddPartitionsToTxnTopic> topics, Function<TopicPartition, Errors> errors) {
        return forEach(topics, topic -> new AddPartitionsToTxnTopicResult()
                .setName(topic.name())
                .setResultsByPartition(forEach(topic.partitions(), partition -> new AddPartitionsToTxnPartitionResult()
                        .setPartitionIndex(partition)
                        .setPartitionErrorCode(errors.apply(new TopicPartition(topic.name(), partition))
                                .code()))));
    }
}
