package io.barnabas.server.handler.records;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DeleteRecordsRequestData;
import io.barnabas.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import io.barnabas.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import io.barnabas.common.message.DeleteRecordsResponseData;
import io.barnabas.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import io.barnabas.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.replica.ReplicaManager;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** DeleteRecords 0 to 2 (KIP-107): raises the start of logs. */
public final class DeleteRecordsHandler implements RequestHandler<DeleteRecordsRequestData> {
    private static final long INVALID_OFFSET = -1;

    private final ReplicaManager replicaManager;

    public DeleteRecordsHandler(ReplicaManager replicaManager) {
        this.replicaManager = replicaManager;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.DELETE_RECORDS;
    }

    @Override
    public short maxVersion() {
        return 2;
    }

    @Override
    public void handle(RequestContext context, DeleteRecordsRequestData request) {
        DeleteRecordsResponseData response = new DeleteRecordsResponseData();
        Predicate<String> allowed = Permissions.allowed(
                context, AclOperation.DELETE, ResourceType.TOPIC, request.topics(), DeleteRecordsTopic::name);
        int count = 0;
        for (DeleteRecordsTopic topic : request.topics()) {
            count += topic.partitions().size();
        }
        // The loop itself counts as one, so that the response is not sent before the loop ends.
        AtomicInteger remaining = new AtomicInteger(count + 1);
        for (DeleteRecordsTopic topic : request.topics()) {
            DeleteRecordsTopicResult topicResult = new DeleteRecordsTopicResult().setName(topic.name());
            response.topics().add(topicResult);
            for (DeleteRecordsPartition asked : topic.partitions()) {
                DeleteRecordsPartitionResult result =
                        new DeleteRecordsPartitionResult().setPartitionIndex(asked.partitionIndex());
                topicResult.partitions().add(result);
                ReplicaManager.DeleteRecordsCallback done = (lowWatermark, error) -> {
                    result.setLowWatermark(lowWatermark).setErrorCode(error.code());
                    respondAfterLast(context, response, remaining);
                };
                if (!allowed.test(topic.name())) {
                    done.onDeleted(INVALID_OFFSET, Errors.TOPIC_AUTHORIZATION_FAILED);
                } else if (InternalTopics.contains(topic.name())) {
                    done.onDeleted(-1, Errors.INVALID_TOPIC_EXCEPTION);
                } else {
                    replicaManager.deleteRecords(
                            new TopicPartition(topic.name(), asked.partitionIndex()),
                            asked.offset(),
                            request.timeoutMs(),
                            context.executor(),
                            done);
                }
            }
        }
        respondAfterLast(context, response, remaining);
    }

    @Override
    public ApiMessage errorResponse(DeleteRecordsRequestData request, short version, Errors error, String message) {
        return new DeleteRecordsResponseData()
                .setTopics(forEach(request.topics(), topic -> new DeleteRecordsResponseData.DeleteRecordsTopicResult()
                        .setName(topic.name())
                        .setPartitions(forEach(
                                topic.partitions(),
                                partition -> new DeleteRecordsResponseData.DeleteRecordsPartitionResult()
                                        .setPartitionIndex(partition.partitionIndex())
                                        .setErrorCode(error.code())
                                        .setLowWatermark(INVALID_OFFSET)))));
    }

    private static void respondAfterLast(
            RequestContext context, DeleteRecordsResponseData response, AtomicInteger remaining) {
        if (remaining.decrementAndGet() == 0) {
            context.respond(response);
        }
    }
}
