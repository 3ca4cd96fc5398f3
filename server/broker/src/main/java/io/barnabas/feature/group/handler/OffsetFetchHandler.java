package io.barnabas.feature.group.handler;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.OffsetFetchRequestData;
import io.barnabas.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import io.barnabas.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import io.barnabas.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import io.barnabas.common.message.OffsetFetchResponseData;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.server.coordinator.runtime.ShardResponses;
import io.barnabas.server.handler.NamedPartitions;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles OffsetFetch 0 to 9: one group, from version 8 on several (KIP-709). Version 0 reads from ZooKeeper. */
public final class OffsetFetchHandler implements RequestHandler<OffsetFetchRequestData> {
    /** Monitoring tools name all partitions for all groups. Each topic or partition becomes only one small object of the response. */
    public static final int HEAP_PER_ELEMENT = MessageReader.HEAP_PER_ELEMENT / 2;

    private static final short FIRST_VERSION_WITH_ERROR = 2;
    private static final long NO_OFFSET = -1;

    private static final Logger LOG = LoggerFactory.getLogger(OffsetFetchHandler.class);
    private static final short FIRST_BATCHED_VERSION = 8;
    private static final short FIRST_VERSION_WITH_LEADER_EPOCH = 5;

    private final GroupCoordinator coordinator;
    private final ConsumerOffsetsInStore inStore;
    /**
     * Serves the requests for several groups one at a time. Monitoring tools request all groups at once. Before it is encoded, such a
     * response takes several times its size.
     */
    private final ExclusiveTasks manyGroups = new ExclusiveTasks();

    OffsetFetchHandler(GroupCoordinator coordinator, ConsumerOffsetsInStore inStore) {
        this.coordinator = coordinator;
        this.inStore = inStore;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.OFFSET_FETCH;
    }

    @Override
    public short maxVersion() {
        return 9;
    }

    @Override
    public int heapPerElement() {
        return HEAP_PER_ELEMENT;
    }

    /** A group costs as much as the elements of other requests. */
    @Override
    public long responseHeapBytes(OffsetFetchRequestData request) {
        return (long) request.groups().size() * HEAP_PER_ELEMENT;
    }

    @Override
    public void handle(RequestContext context, OffsetFetchRequestData request) {
        dropRepetitions(request);
        if (context.apiVersion() == 0) {
            fetchFromStore(context, request);
            return;
        }
        boolean isBatched = context.apiVersion() >= FIRST_BATCHED_VERSION;
        List<VisibleOffsets> groups = forEach(
                isBatched ? request.groups() : List.of(onlyGroup(request)),
                group -> new VisibleOffsets(context, group));
        if (groups.size() == 1) {
            fetch(
                    context,
                    groups.get(0),
                    request.requireStable(),
                    found -> respond(context, request, groups, List.of(found)));
        } else {
            manyGroups.begin(() -> respondToMany(context, request, groups));
        }
    }

    @Override
    public ApiMessage errorResponse(OffsetFetchRequestData request, short version, Errors error, String message) {
        if (version >= FIRST_BATCHED_VERSION) {
            return new OffsetFetchResponseData()
                    .setGroups(forEach(request.groups(), group -> new OffsetFetchResponseData.OffsetFetchResponseGroup()
                            .setGroupId(group.groupId())
                            .setErrorCode(error.code())));
        }
        if (version >= FIRST_VERSION_WITH_ERROR) {
            return new OffsetFetchResponseData().setErrorCode(error.code());
        }
        return new OffsetFetchResponseData()
                .setTopics(forEach(request.topics(), topic -> new OffsetFetchResponseData.OffsetFetchResponseTopic()
                        .setName(topic.name())
                        .setPartitions(forEach(
                                topic.partitionIndexes(),
                                partition -> new OffsetFetchResponseData.OffsetFetchResponsePartition()
                                        .setPartitionIndex(partition)
                                        .setCommittedOffset(NO_OFFSET)
                                        .setMetadata("")
                                        .setErrorCode(error.code())))));
    }

    /**
     * Removes repeated groups and partitions from a request. The response for a group can be large, and an offset has up to 4 KB of
     * metadata.
     */
    private static void dropRepetitions(OffsetFetchRequestData request) {
        if (request.topics() != null) {
            NamedPartitions named = new NamedPartitions();
            request.topics()
                    .forEach(topic ->
                            topic.setPartitionIndexes(named.withoutRepeated(topic.name(), topic.partitionIndexes())));
        }
        Set<String> groupIds = new HashSet<>();
        request.setGroups(request.groups().stream()
                .filter(group -> groupIds.add(group.groupId()))
                .toList());
        for (OffsetFetchRequestGroup group : request.groups()) {
            if (group.topics() != null) {
                NamedPartitions named = new NamedPartitions();
                group.topics()
                        .forEach(topic -> topic.setPartitionIndexes(
                                named.withoutRepeated(topic.name(), topic.partitionIndexes())));
            }
        }
    }

    private void fetchFromStore(RequestContext context, OffsetFetchRequestData request) {
        if (context.authorize(AclOperation.DESCRIBE, ResourceType.GROUP, request.groupId())) {
            Predicate<String> describable = Permissions.allowed(
                    context,
                    AclOperation.DESCRIBE,
                    ResourceType.TOPIC,
                    request.topics(),
                    OffsetFetchRequestTopic::name);
            inStore.fetch(context, request, describable);
        } else {
            context.respond(errorResponse(request, context.apiVersion(), Errors.GROUP_AUTHORIZATION_FAILED, null));
        }
    }

    private void respondToMany(RequestContext context, OffsetFetchRequestData request, List<VisibleOffsets> groups) {
        ShardResponses<OffsetFetchResponseGroup> responses = new ShardResponses<>(groups.size(), answers -> {
            // A plugin may take long to filter the response. Other requests must not wait for it.
            boolean waitsForPlugin = context.authorizer().mayBlock();
            if (!waitsForPlugin) {
                respond(context, request, groups, answers);
            }
            try {
                // The event loop encodes the response, so this task runs after the encoding.
                context.executor().execute(manyGroups::end);
                if (waitsForPlugin) {
                    respond(context, request, groups, answers);
                }
            } catch (RejectedExecutionException e) {
                LOG.debug("The next request for many groups is not answered: this broker is shutting down");
            }
        });
        for (int i = 0; i < groups.size(); i++) {
            int index = i;
            fetch(context, groups.get(i), request.requireStable(), group -> responses.set(index, group));
        }
    }

    private void fetch(
            RequestContext context,
            VisibleOffsets group,
            boolean requireStable,
            Consumer<OffsetFetchResponseGroup> reply) {
        String groupId = group.requested().groupId();
        Consumer<Errors> refuse = error ->
                reply.accept(new OffsetFetchResponseGroup().setGroupId(groupId).setErrorCode(error.code()));
        if (!group.isGroupVisible()) {
            refuse.accept(Errors.GROUP_AUTHORIZATION_FAILED);
            return;
        }
        GroupRequest from = GroupHandler.requestOf(context, coordinator);
        coordinator.read(groupId, shard -> shard.fetchOffsets(from, group.requested(), requireStable, reply), refuse);
    }

    private void respond(
            RequestContext context,
            OffsetFetchRequestData request,
            List<VisibleOffsets> groups,
            List<OffsetFetchResponseGroup> found) {
        context.authorizing(() -> {
            List<OffsetFetchResponseGroup> visible = new ArrayList<>(found.size());
            for (int i = 0; i < found.size(); i++) {
                visible.add(groups.get(i).response(found.get(i)));
            }
            short version = context.apiVersion();
            if (version >= FIRST_BATCHED_VERSION) {
                context.respond(new OffsetFetchResponseData().setGroups(visible));
            } else if (visible.get(0).errorCode() == Errors.NONE.code()) {
                context.respond(oneGroup(visible.get(0), version));
            } else {
                context.respond(errorResponse(
                        request, version, Errors.forCode(visible.get(0).errorCode()), null));
            }
        });
    }

    private static OffsetFetchRequestGroup onlyGroup(OffsetFetchRequestData request) {
        OffsetFetchRequestGroup group = new OffsetFetchRequestGroup().setGroupId(request.groupId());
        if (request.topics() == null) {
            return group.setTopics(null);
        }
        List<OffsetFetchRequestTopics> topics = new ArrayList<>(request.topics().size());
        for (OffsetFetchRequestTopic topic : request.topics()) {
            topics.add(
                    new OffsetFetchRequestTopics().setName(topic.name()).setPartitionIndexes(topic.partitionIndexes()));
        }
        return group.setTopics(topics);
    }

    private static OffsetFetchResponseData oneGroup(OffsetFetchResponseGroup group, short version) {
        List<OffsetFetchResponseTopic> topics = new ArrayList<>(group.topics().size());
        for (OffsetFetchResponseTopics topic : group.topics()) {
            List<OffsetFetchResponsePartition> partitions =
                    new ArrayList<>(topic.partitions().size());
            for (OffsetFetchResponsePartitions partition : topic.partitions()) {
                partitions.add(onePartition(partition, version));
            }
            topics.add(new OffsetFetchResponseTopic().setName(topic.name()).setPartitions(partitions));
        }
        return new OffsetFetchResponseData().setTopics(topics);
    }

    private static OffsetFetchResponsePartition onePartition(OffsetFetchResponsePartitions partition, short version) {
        OffsetFetchResponsePartition response = new OffsetFetchResponsePartition()
                .setPartitionIndex(partition.partitionIndex())
                .setCommittedOffset(partition.committedOffset())
                .setMetadata(partition.metadata())
                .setErrorCode(partition.errorCode());
        return version >= FIRST_VERSION_WITH_LEADER_EPOCH
                ? response.setCommittedLeaderEpoch(partition.committedLeaderEpoch())
                : response;
    }
}
