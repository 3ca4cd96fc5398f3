package io.barnabas.console.cluster;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.ManualTime;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.message.DescribeEncryptionRequestData;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.common.message.DescribeGroupsRequestData;
import io.barnabas.common.message.DescribeGroupsResponseData;
import io.barnabas.common.message.DescribeGroupsResponseData.DescribedGroup;
import io.barnabas.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import io.barnabas.common.message.DescribeTierRequestData;
import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.message.ListGroupsRequestData;
import io.barnabas.common.message.ListGroupsResponseData;
import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import io.barnabas.common.message.OffsetFetchRequestData;
import io.barnabas.common.message.OffsetFetchResponseData;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.console.groups.ClusterGroups;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.PartitionOffsets;
import io.barnabas.server.link.ResponseHandler;
import io.barnabas.server.metadata.MetadataCache;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Brokers with topics and consumer groups, which answer at once. Requests and responses pass through their binary form, as between
 * real brokers.
 */
public final class FakeCluster implements IntFunction<BrokerClient> {
    private static final Set<ApiKeys> KAFKA_4 =
            Set.of(ApiKeys.CONSUMER_GROUP_DESCRIBE, ApiKeys.SHARE_GROUP_DESCRIBE, ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS);

    public final ManualTime time = new ManualTime();
    public final MetadataCache metadata = new MetadataCache();
    public final BrokerClient brokers = apply(BrokerClient.DEFAULT_TIMEOUT_MS);
    public final PartitionOffsets offsets = new PartitionOffsets(brokers, metadata::image);
    public final ClusterGroups groups = new ClusterGroups(brokers, metadata::image, this::partitionOf, time);
    /** Brokers that never answer. */
    public final Set<Integer> silent = new HashSet<>();
    /** The first offset and the end of partitions. */
    public final Map<TopicPartition, long[]> logs = new HashMap<>();
    /** The first local offset of tiered partitions. */
    public final Map<TopicPartition, Long> localStarts = new HashMap<>();
    /** The brokers that have tiered storage, with their state. They must also be in {@link #encryption}. */
    public final Map<Integer, DescribeTierResponseData> tier = new HashMap<>();
    /** Whether the brokers announce the APIs of Kafka 4's groups. The test must then {@link #sendResponse} them. */
    public boolean hasKafka4Groups;

    /** The brokers that run Barnabas, with their logs. The others do not know DescribeEncryption. */
    public final Map<Integer, DescribeEncryptionResponseData> encryption = new HashMap<>();

    private final List<UpdateMetadataBroker> live;
    private final Map<String, Group> byId = new TreeMap<>();
    private final Map<Class<?>, Function<ApiMessage, ApiMessage>> responses = new HashMap<>();

    private record Group(int partition, DescribedGroup description, Map<TopicPartition, Long> committed) {}

    /** @param brokerIds the first one is the controller */
    public FakeCluster(int... brokerIds) {
        live = Arrays.stream(brokerIds)
                .mapToObj(id -> new UpdateMetadataBroker().setId(id))
                .toList();
        metadata.update(
                new UpdateMetadataRequestData().setControllerId(brokerIds[0]).setLiveBrokers(live));
    }

    /** Adds a topic with one partition for each list of replicas. The first live replica leads it. */
    @SafeVarargs
    public final FakeCluster topic(String name, List<Integer>... replicas) {
        List<UpdateMetadataPartitionState> partitions = new ArrayList<>();
        for (List<Integer> each : replicas) {
            List<Integer> inSync = each.stream()
                    .filter(metadata.image().brokers()::containsKey)
                    .toList();
            partitions.add(new UpdateMetadataPartitionState()
                    .setPartitionIndex(partitions.size())
                    .setReplicas(each)
                    .setIsr(inSync)
                    .setLeader(inSync.isEmpty() ? -1 : inSync.get(0)));
            logs.put(new TopicPartition(name, partitions.size() - 1), new long[] {0, 0});
        }
        return update(name, partitions);
    }

    /** Replaces the partitions of a topic. */
    public FakeCluster update(String topic, List<UpdateMetadataPartitionState> partitions) {
        metadata.update(new UpdateMetadataRequestData()
                .setControllerId(live.get(0).id())
                .setLiveBrokers(live)
                .setTopicStates(List.of(
                        new UpdateMetadataTopicState().setTopicName(topic).setPartitionStates(partitions))));
        return this;
    }

    /** Gives a topic another id, as if it had been deleted and created again. Broker 1 leads its only partition. */
    public void recreate(String topic) {
        var partition = new UpdateMetadataPartitionState()
                .setLeader(1)
                .setReplicas(List.of(1))
                .setIsr(List.of(1));
        metadata.update(new UpdateMetadataRequestData()
                .setControllerId(live.get(0).id())
                .setLiveBrokers(live)
                .setTopicStates(List.of(new UpdateMetadataTopicState()
                        .setTopicName(topic)
                        .setTopicId(new Uuid(7, 7))
                        .setPartitionStates(List.of(partition)))));
    }

    /**
     * Adds a group.
     *
     * @param partition of {@code __consumer_offsets}, whose leader coordinates the group
     */
    public FakeCluster group(
            String id, int partition, Map<TopicPartition, Long> committed, DescribedGroupMember... members) {
        DescribedGroup description = new DescribedGroup()
                .setGroupId(id)
                .setProtocolType("consumer")
                .setGroupState(members.length == 0 ? "Empty" : "Stable")
                .setMembers(List.of(members));
        byId.put(id, new Group(partition, description, committed));
        return this;
    }

    /** Answers requests of another type. */
    @SuppressWarnings("unchecked")
    public <T extends ApiMessage> void sendResponse(Class<T> request, Function<T, ApiMessage> response) {
        responses.put(request, message -> response.apply((T) message));
    }

    private int partitionOf(String group) {
        return byId.containsKey(group) ? byId.get(group).partition() : 0;
    }

    @Override
    public BrokerClient apply(int timeoutMs) {
        EndPoint address = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "host", 9092);
        return new BrokerClient(
                (id, endPoint, clientId) -> new Link(id),
                id -> metadata.image().brokers().containsKey(id) ? address : null,
                "console",
                timeoutMs);
    }

    private final class Link implements BrokerLink {
        private final int brokerId;

        Link(int brokerId) {
            this.brokerId = brokerId;
        }

        @Override
        public ScheduledExecutorService loop() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void send(ApiMessage request, short version, int timeoutMs, ResponseHandler handler) {
            if (silent.contains(brokerId)) {
                handler.onFailure(
                        new LinkException(LinkException.Cause.DISCONNECTED, "Broker " + brokerId + " is silent"));
                return;
            }
            pass(request, version);
            ApiMessage response = respond(brokerId, request);
            pass(response, version);
            handler.onResponse(response, () -> {});
        }

        @Override
        public void close() {
            // There is no connection.
        }
    }

    private static void pass(ApiMessage message, short version) {
        ByteBuf bytes = Unpooled.buffer();
        message.write(new MessageWriter(bytes), version);
        message.read(new MessageReader(bytes), version);
    }

    private ApiMessage respond(int brokerId, ApiMessage request) {
        if (responses.containsKey(request.getClass())) {
            return responses.get(request.getClass()).apply(request);
        } else if (request instanceof DescribeEncryptionRequestData describe) {
            DescribeEncryptionResponseData all = encryption.get(brokerId);
            return new DescribeEncryptionResponseData()
                    .setErrorCode(all.errorCode())
                    .setMasterKeyProblem(all.masterKeyProblem())
                    .setReplicas(all.replicas().stream()
                            .filter(log -> describe.topics().contains(log.topic()))
                            .toList());
        } else if (request instanceof DescribeAuditLogRequestData) {
            return new DescribeAuditLogResponseData();
        } else if (request instanceof DescribeTierRequestData) {
            return tier.get(brokerId);
        } else if (request instanceof ApiVersionsRequestData asked) {
            boolean own = encryption.containsKey(brokerId)
                    && asked.clientSoftwareName().equals(ApiKeys.OWN_CLIENT_SOFTWARE);
            return new ApiVersionsResponseData()
                    .setApiKeys(Arrays.stream(ApiKeys.values())
                            .filter(api -> api != ApiKeys.DESCRIBE_TIER || tier.containsKey(brokerId))
                            .filter(api -> KAFKA_4.contains(api)
                                    ? hasKafka4Groups
                                    : api.isPrivate()
                                            ? own
                                            : ApiKeys.zkBrokerApis().contains(api))
                            .map(api -> new ApiVersionsResponseData.ApiVersion()
                                    .setApiKey(api.id)
                                    .setMaxVersion(api.latestVersion()))
                            .toList());
        } else if (request instanceof ListGroupsRequestData) {
            return new ListGroupsResponseData()
                    .setGroups(byId.values().stream()
                            .filter(group -> coordinates(brokerId, group))
                            .map(group -> new ListedGroup()
                                    .setGroupId(group.description().groupId())
                                    .setProtocolType(group.description().protocolType())
                                    .setGroupState(group.description().groupState()))
                            .toList());
        } else if (request instanceof DescribeGroupsRequestData describe) {
            return new DescribeGroupsResponseData()
                    .setGroups(describe.groups().stream()
                            .map(id -> description(brokerId, id))
                            .toList());
        } else if (request instanceof OffsetFetchRequestData fetch) {
            return committed(fetch.groupId());
        } else if (request instanceof ListOffsetsRequestData list) {
            return offsets(brokerId, list);
        } else if (request instanceof FetchRequestData fetch) {
            return message(fetch.topics().get(0).partitions().get(0).fetchOffset());
        }
        throw new AssertionError("No answer for " + request);
    }

    /** All messages were written at the time 0. */
    private static FetchResponseData message(long offset) {
        MemoryRecords batch = new RecordBatchBuilder(Compression.NONE)
                .baseOffset(offset)
                .append(0, null, new byte[1])
                .build();
        return new FetchResponseData()
                .setResponses(List.of(
                        new FetchableTopicResponse().setPartitions(List.of(new PartitionData().setRecords(batch)))));
    }

    private boolean coordinates(int brokerId, Group group) {
        return metadata.image()
                        .partition(InternalTopics.GROUP_METADATA, group.partition())
                        .leader()
                == brokerId;
    }

    private DescribedGroup description(int brokerId, String id) {
        Group group = byId.get(id);
        if (group == null) {
            return new DescribedGroup().setGroupId(id).setGroupState("Dead");
        }
        return coordinates(brokerId, group)
                ? group.description()
                : new DescribedGroup().setGroupId(id).setErrorCode(Errors.NOT_COORDINATOR.code());
    }

    private OffsetFetchResponseData committed(String id) {
        Map<TopicPartition, Long> committed =
                byId.containsKey(id) ? byId.get(id).committed() : Map.of();
        return new OffsetFetchResponseData()
                .setTopics(committed.entrySet().stream()
                        .map(each -> new OffsetFetchResponseTopic()
                                .setName(each.getKey().topic())
                                .setPartitions(List.of(new OffsetFetchResponsePartition()
                                        .setPartitionIndex(each.getKey().partition())
                                        .setCommittedOffset(each.getValue()))))
                        .toList());
    }

    private long offset(TopicPartition tp, long time) {
        if (time == PartitionOffsets.EARLIEST_LOCAL) {
            return localStarts.getOrDefault(tp, logs.get(tp)[0]);
        }
        return logs.get(tp)[time == PartitionOffsets.EARLIEST ? 0 : 1];
    }

    private ListOffsetsResponseData offsets(int brokerId, ListOffsetsRequestData request) {
        return new ListOffsetsResponseData()
                .setTopics(request.topics().stream()
                        .map(topic -> new ListOffsetsTopicResponse()
                                .setName(topic.name())
                                .setPartitions(topic.partitions().stream()
                                        .map(partition -> {
                                            TopicPartition tp =
                                                    new TopicPartition(topic.name(), partition.partitionIndex());
                                            boolean leads = metadata.image()
                                                            .partition(tp.topic(), tp.partition())
                                                            .leader()
                                                    == brokerId;
                                            return new ListOffsetsPartitionResponse()
                                                    .setPartitionIndex(tp.partition())
                                                    .setErrorCode((leads ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER)
                                                            .code())
                                                    .setOffset(offset(tp, partition.timestamp()));
                                        })
                                        .toList()))
                        .toList());
    }
}
