package io.barnabas.feature.transaction.handler;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.Failures;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.DescribeProducersRequestData;
import io.barnabas.common.message.DescribeProducersRequestData.TopicRequest;
import io.barnabas.common.message.DescribeProducersResponseData;
import io.barnabas.common.message.DescribeProducersResponseData.PartitionResponse;
import io.barnabas.common.message.DescribeProducersResponseData.ProducerState;
import io.barnabas.common.message.DescribeProducersResponseData.TopicResponse;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.TopicNames;
import io.barnabas.server.handler.NamedPartitions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.security.ClientText;
import io.barnabas.storage.producer.ProducerStateEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Handles DescribeProducers 0 (KIP-664): the producers of partitions that this broker leads or follows. */
public final class DescribeProducersHandler implements RequestHandler<DescribeProducersRequestData> {
    private static final long NO_TRANSACTION = -1;

    private final ReplicaManager replicaManager;
    private final MetadataCache metadataCache;

    public DescribeProducersHandler(ReplicaManager replicaManager, MetadataCache metadataCache) {
        this.replicaManager = replicaManager;
        this.metadataCache = metadataCache;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.DESCRIBE_PRODUCERS;
    }

    @Override
    public short maxVersion() {
        return 0;
    }

    @Override
    public void handle(RequestContext context, DescribeProducersRequestData request) {
        DescribeProducersResponseData response = new DescribeProducersResponseData();
        NamedPartitions named = new NamedPartitions();
        List<CompletableFuture<?>> reads = new ArrayList<>();
        for (TopicRequest topic : request.topics()) {
            TopicResponse answer = new TopicResponse().setName(topic.name());
            response.topics().add(answer);
            if (!context.authorize(AclOperation.READ, ResourceType.TOPIC, topic.name())) {
                answer.setPartitions(
                        forEach(topic.partitionIndexes(), index -> failed(index, Errors.TOPIC_AUTHORIZATION_FAILED)));
                continue;
            }
            // The text is repeated for each partition.
            String invalid = TopicNames.whyInvalid(ClientText.shorten(topic.name()));
            answer.setPartitions(forEach(
                    named.withoutRepeated(topic.name(), topic.partitionIndexes()),
                    index -> describe(topic.name(), index, invalid, reads)));
        }
        var unused = Futures.all(reads).whenComplete((done, failure) -> {
            if (failure == null) {
                context.respond(response);
            } else {
                context.fail(Failures.triage(Futures.cause(failure)));
            }
        });
    }

    @Override
    public ApiMessage errorResponse(DescribeProducersRequestData request, short version, Errors error, String message) {
        return new DescribeProducersResponseData()
                .setTopics(forEach(request.topics(), topic -> new DescribeProducersResponseData.TopicResponse()
                        .setName(topic.name())
                        .setPartitions(forEach(
                                topic.partitionIndexes(), index -> new DescribeProducersResponseData.PartitionResponse()
                                        .setPartitionIndex(index)
                                        .setErrorCode(error.code())
                                        .setErrorMessage(message)))));
    }

    private static PartitionResponse failed(int index, Errors error) {
        return new PartitionResponse()
                .setPartitionIndex(index)
                .setErrorCode(error.code())
                .setErrorMessage(error.message());
    }

    /**
     * Describes the producers of one partition.
     *
     * @param invalid what is wrong with the name, or null
     * @param reads receives the future that completes the result
     */
    private PartitionResponse describe(String topic, int index, String invalid, List<CompletableFuture<?>> reads) {
        PartitionResponse response = new PartitionResponse().setPartitionIndex(index);
        if (invalid != null) {
            return response.setErrorCode(Errors.INVALID_TOPIC_EXCEPTION.code()).setErrorMessage(invalid);
        }
        if (metadataCache.image().topic(topic) == null) {
            return failed(index, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        try {
            reads.add(replicaManager
                    .diskQueries()
                    .activeProducers(topic, index)
                    .handle((producers, failure) -> failure == null
                            ? response.setActiveProducers(forEach(producers, DescribeProducersHandler::stateOf))
                            : fail(response, Futures.cause(failure))));
            return response;
        } catch (ApiException e) {
            return fail(response, e);
        }
    }

    private static PartitionResponse fail(PartitionResponse response, Throwable failure) {
        if (!(failure instanceof ApiException known)) {
            throw new CompletionException(failure);
        }
        return response.setErrorCode(known.error().code());
    }

    private static ProducerState stateOf(ProducerStateEntry producer) {
        return new ProducerState()
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.producerEpoch())
                .setLastSequence(producer.lastSeq())
                .setLastTimestamp(producer.lastTimestamp())
                .setCoordinatorEpoch(producer.coordinatorEpoch())
                .setCurrentTxnStartOffset(producer.currentTxnFirstOffset().orElse(NO_TRANSACTION));
    }
}
