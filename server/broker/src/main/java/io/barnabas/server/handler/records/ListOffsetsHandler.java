package io.barnabas.server.handler.records;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.Failures;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.Partition;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.replica.ReplicaManager;
import io.barnabas.server.replica.append.DecompressionQueue;
import io.barnabas.server.replica.logs.DiskQueries;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.OffsetQuery;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles ListOffsets 0 to 9: finds the offset of a timestamp, or the start or end of a log. */
public final class ListOffsetsHandler implements RequestHandler<ListOffsetsRequestData> {
    private static final long INVALID_OFFSET = -1;
    private static final long NO_TIMESTAMP = -1;

    private static final Logger LOG = LoggerFactory.getLogger(ListOffsetsHandler.class);

    private static final int CONSUMER_ID = -1;

    private static final int DEBUGGING_CONSUMER_ID = -2;
    private static final byte READ_COMMITTED = 1;

    private final ReplicaManager replicaManager;
    private final DecompressionQueue decompressionQueue;

    /** @param decompressionQueue searches for timestamps, because the batch that has one can decompress to gigabytes */
    public ListOffsetsHandler(ReplicaManager replicaManager, DecompressionQueue decompressionQueue) {
        this.decompressionQueue = decompressionQueue;
        this.replicaManager = replicaManager;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.LIST_OFFSETS;
    }

    @Override
    public short minVersion() {
        return 0;
    }

    @Override
    public short maxVersion() {
        return 9;
    }

    @Override
    public void handle(RequestContext context, ListOffsetsRequestData request) {
        // ClusterAction already allows a broker to fetch every partition.
        Predicate<String> allowed = Permissions.isBroker(context, Permissions.BROKER_LIST_OFFSETS_ID)
                ? topic -> true
                : Permissions.allowed(
                        context, AclOperation.DESCRIBE, ResourceType.TOPIC, request.topics(), ListOffsetsTopic::name);
        if (request.topics().stream().noneMatch(topic -> allowed.test(topic.name()) && hasSearch(topic))) {
            respond(context, request, allowed);
            return;
        }
        threadsFor(context, request).execute(() -> {
            if (!context.isConnected()) {
                context.noResponse();
                return;
            }
            try {
                respond(context, request, allowed);
            } catch (RuntimeException | Error e) {
                context.fail(Failures.triage(e));
            }
        });
    }

    /** A search on a stalled disk waits on the threads of that disk, because all disks share those of the queue. */
    private Executor threadsFor(RequestContext context, ListOffsetsRequestData request) {
        DiskQueries queries = replicaManager.diskQueries();
        for (ListOffsetsTopic topic : request.topics()) {
            for (ListOffsetsPartition asked : topic.partitions()) {
                Executor ofDisk = queries.threadsOfStalledDisk(topic.name(), asked.partitionIndex());
                if (ofDisk != null) {
                    return ofDisk;
                }
            }
        }
        return search -> decompressionQueue.execute(RequestContext.userOf(context), search);
    }

    private static boolean hasSearch(ListOffsetsTopic topic) {
        return topic.partitions().stream()
                .anyMatch(asked -> asked.timestamp() >= 0 || asked.timestamp() == OffsetQuery.MAX_TIMESTAMP);
    }

    /** Responds when all searches have ended. Those in tiered storage hold no thread meanwhile (KAFKA-15859). */
    private void respond(RequestContext context, ListOffsetsRequestData request, Predicate<String> allowed) {
        List<CompletableFuture<?>> searches = new ArrayList<>(0);
        ListOffsetsResponseData response = response(request, context.apiVersion(), allowed, searches);
        if (searches.isEmpty()) {
            context.respond(response);
        } else {
            var unused = Futures.all(searches).whenComplete((done, failure) -> {
                if (failure == null) {
                    context.respond(response);
                } else {
                    context.fail(Failures.triage(Futures.cause(failure)));
                }
            });
        }
    }

    /** @param searches receives the futures that still complete the response */
    private ListOffsetsResponseData response(
            ListOffsetsRequestData request,
            short version,
            Predicate<String> allowed,
            List<CompletableFuture<?>> searches) {
        Set<TopicPartition> duplicates = duplicatesOf(request);
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        for (ListOffsetsTopic topic : request.topics()) {
            ListOffsetsTopicResponse topicResponse = new ListOffsetsTopicResponse().setName(topic.name());
            response.topics().add(topicResponse);
            if (!allowed.test(topic.name())) {
                topicResponse.setPartitions(
                        forEach(topic.partitions(), asked -> failed(asked, Errors.TOPIC_AUTHORIZATION_FAILED)));
                continue;
            }
            for (ListOffsetsPartition asked : topic.partitions()) {
                boolean twice = duplicates.contains(new TopicPartition(topic.name(), asked.partitionIndex()));
                topicResponse
                        .partitions()
                        .add(
                                twice
                                        ? failed(asked, Errors.INVALID_REQUEST)
                                        : partitionResponse(request, topic.name(), asked, version, searches));
            }
        }
        return response;
    }

    @Override
    public ApiMessage errorResponse(ListOffsetsRequestData request, short version, Errors error, String message) {
        return new ListOffsetsResponseData()
                .setTopics(forEach(request.topics(), topic -> new ListOffsetsResponseData.ListOffsetsTopicResponse()
                        .setName(topic.name())
                        .setPartitions(forEach(
                                topic.partitions(), partition -> failed(partition.partitionIndex(), version, error)))));
    }

    private static ListOffsetsResponseData.ListOffsetsPartitionResponse failed(
            int partition, short version, Errors error) {
        ListOffsetsResponseData.ListOffsetsPartitionResponse response =
                new ListOffsetsResponseData.ListOffsetsPartitionResponse()
                        .setPartitionIndex(partition)
                        .setErrorCode(error.code());
        return version == 0 ? response : response.setOffset(INVALID_OFFSET).setTimestamp(NO_TIMESTAMP);
    }

    private static Set<TopicPartition> duplicatesOf(ListOffsetsRequestData request) {
        Set<TopicPartition> seen = new HashSet<>();
        Set<TopicPartition> duplicates = new HashSet<>(0);
        for (ListOffsetsTopic topic : request.topics()) {
            for (ListOffsetsPartition partition : topic.partitions()) {
                TopicPartition tp = new TopicPartition(topic.name(), partition.partitionIndex());
                if (!seen.add(tp)) {
                    duplicates.add(tp);
                }
            }
        }
        return duplicates;
    }

    private static ListOffsetsPartitionResponse failed(ListOffsetsPartition asked, Errors error) {
        return new ListOffsetsPartitionResponse()
                .setPartitionIndex(asked.partitionIndex())
                .setErrorCode(error.code())
                .setTimestamp(-1)
                .setOffset(-1);
    }

    private ListOffsetsPartitionResponse partitionResponse(
            ListOffsetsRequestData request,
            String topic,
            ListOffsetsPartition asked,
            short version,
            List<CompletableFuture<?>> searches) {
        ListOffsetsPartitionResponse response =
                new ListOffsetsPartitionResponse().setPartitionIndex(asked.partitionIndex());
        try {
            if (asked.timestamp() < oldestSpecialTimestamp(version)) {
                throw new ApiException(Errors.UNSUPPORTED_VERSION);
            }
            if (version == 0) {
                return response.setOldStyleOffsets(boundaries(request, topic, asked));
            }
            Partition partition = replicaManager.partition(topic, asked.partitionIndex());
            boolean leaderOnly = request.replicaId() != DEBUGGING_CONSUMER_ID;
            // A damaged replica asks the others for their largest timestamp to test their disks, which must not need
            // the tier.
            if (asked.timestamp() < 0 && !(asked.timestamp() == OffsetQuery.MAX_TIMESTAMP && leaderOnly)) {
                return fill(response, find(partition, asked, isolationOf(request), leaderOnly), version);
            }
            searches.add(partition
                    .offsetForTimestamp(asked.timestamp(), isolationOf(request), asked.currentLeaderEpoch(), leaderOnly)
                    .handle((found, failure) -> failure == null
                            ? fill(response, found, version)
                            : fail(response, topic, Futures.cause(failure), version)));
            return response;
        } catch (ApiException e) {
            return fail(response, topic, e, version);
        }
    }

    private static ListOffsetsPartitionResponse fill(
            ListOffsetsPartitionResponse response, TimestampAndOffset found, short version) {
        response.setTimestamp(found.timestamp()).setOffset(found.offset());
        return version >= 4 ? response.setLeaderEpoch(found.leaderEpoch()) : response;
    }

    private static ListOffsetsPartitionResponse fail(
            ListOffsetsPartitionResponse response, String topic, Throwable failure, short version) {
        if (!(failure instanceof ApiException known)) {
            throw new CompletionException(failure);
        }
        LOG.debug("ListOffsets of {}-{}: {}", topic, response.partitionIndex(), known.getMessage());
        // Clients before version 5 do not know the newer error, which means the same to them.
        boolean unknownError = known.error() == Errors.OFFSET_NOT_AVAILABLE && version < 5;
        Errors error = unknownError ? Errors.LEADER_NOT_AVAILABLE : known.error();
        return response.setErrorCode(error.code()).setTimestamp(NO_TIMESTAMP).setOffset(INVALID_OFFSET);
    }

    /** Finds the offset for a special value of {@link OffsetQuery}. */
    private static TimestampAndOffset find(
            Partition partition, ListOffsetsPartition asked, FetchIsolation isolation, boolean leaderOnly) {
        int epoch = asked.currentLeaderEpoch();
        if (asked.timestamp() == OffsetQuery.LATEST) {
            return partition.latestOffset(isolation, epoch, leaderOnly);
        }
        return asked.timestamp() == OffsetQuery.MAX_TIMESTAMP
                ? partition.offsetOfMaxTimestamp(isolation, epoch, leaderOnly)
                : partition.boundary(asked.timestamp(), epoch, leaderOnly);
    }

    private static FetchIsolation isolationOf(ListOffsetsRequestData request) {
        if (request.replicaId() != CONSUMER_ID) {
            return FetchIsolation.LOG_END;
        }
        return request.isolationLevel() == READ_COMMITTED
                ? FetchIsolation.TXN_COMMITTED
                : FetchIsolation.HIGH_WATERMARK;
    }

    /** Returns the start offsets of segments, latest first, for version 0. That version does not use the timestamps of records. */
    private List<Long> boundaries(ListOffsetsRequestData request, String topic, ListOffsetsPartition asked) {
        List<Long> all = replicaManager
                .partition(topic, asked.partitionIndex())
                .boundariesBefore(
                        asked.timestamp(), isolationOf(request), request.replicaId() != DEBUGGING_CONSUMER_ID);
        return all.subList(0, Math.min(all.size(), Math.max(0, asked.maxNumOffsets())));
    }

    private static long oldestSpecialTimestamp(short version) {
        return switch (version) {
            case 0, 1, 2, 3, 4, 5, 6 -> OffsetQuery.EARLIEST;
            case 7 -> OffsetQuery.MAX_TIMESTAMP;
            case 8 -> OffsetQuery.EARLIEST_LOCAL;
            default -> OffsetQuery.LATEST_TIERED;
        };
    }
}
