package io.barnabas.feature.tier.metadata;

import static io.barnabas.storage.tier.MetadataRecords.TOPIC;

import io.barnabas.common.ManualTime;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.LeaveTierRequestData;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataEndpoint;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.TopicAdmin;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.feature.FeatureContext;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.controlplane.FakeLinks;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.metadata.MetadataCache;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** The leaders of {@code __remote_log_metadata}, played on one thread. Only partition 0 has records, and fetches wait for them for ever. */
public final class MetadataCluster {
    private static final int STEP_MS = 10;

    public final FakeLinks links = new FakeLinks();
    /** The batches by offset, with one record each. */
    public final List<MemoryRecords> log = new ArrayList<>();

    final List<NewTopic> creations = new ArrayList<>();
    public final Map<String, String> topicSettings = new HashMap<>();
    List<Integer> replicas = List.of(1, 2, 3);
    Errors creationError = Errors.TOPIC_ALREADY_EXISTS;
    Errors fetchError = Errors.NONE;
    /** The next produce requests, which take effect although their connection breaks. */
    int lostResponses;
    /** The records by which the high watermark of a new leader lags. */
    public int lag;

    /** Plays the brokers that get LeaveTier. It returns null until the response is ready. */
    public BiFunction<Integer, LeaveTierRequestData, ApiMessage> leaveTier = (broker, request) -> null;

    int logStart;
    public int requests;

    public final MetadataCache cache = new MetadataCache();
    public final ManualTime time = new ManualTime();
    private final KafkaConfig config;
    private Uuid topicId = new Uuid(7, 0);
    private int partitions;
    private int leader;
    private int epoch;

    public MetadataCluster(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("zookeeper.connect", "localhost:1");
        config = KafkaConfig.of(all);
        elect(1);
    }

    TierMetadata start(long maxHeapBytes) {
        FeatureContext context = new FeatureContext(
                1,
                () -> config,
                cache,
                null,
                null,
                links,
                id -> id > 0 ? new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "localhost", id) : null,
                null,
                time,
                null,
                null);
        TierMetadata metadata = new TierMetadata(context, new Loop(links.loop, time), maxHeapBytes);
        metadata.start(services().topicAdmin(), services().configStore());
        run(STEP_MS);
        return metadata;
    }

    public ApiServices services() {
        Object store = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {TopicAdmin.class, ConfigStore.class},
                (proxy, method, args) -> method.getName().equals("read")
                        ? CompletableFuture.completedFuture(Map.copyOf(topicSettings))
                        : onCreation(
                                (NewTopic) ((Collection<?>) args[0]).iterator().next()));
        return new ApiServices(
                null, cache, null, (TopicAdmin) store, null, (ConfigStore) store, null, null, null, null, null);
    }

    private Map<String, CompletableFuture<?>> onCreation(NewTopic topic) {
        creations.add(topic);
        if (creationError != Errors.NONE) {
            return Map.of(TOPIC, CompletableFuture.failedFuture(creationError.exception()));
        }
        create(topic.numPartitions());
        return Map.of(TOPIC, CompletableFuture.completedFuture(null));
    }

    /** Replaces the topic with an empty one. */
    public void create(int partitionCount) {
        log.clear();
        partitions = partitionCount;
        topicId = new Uuid(7, topicId.leastSignificantBits() + 1);
        epoch = -1;
        elect(1);
    }

    public void elect(int newLeader) {
        leader = newLeader;
        epoch++;
        UpdateMetadataRequestData update = new UpdateMetadataRequestData().setControllerId(1);
        UpdateMetadataBroker broker = new UpdateMetadataBroker().setId(1);
        broker.endpoints()
                .add(new UpdateMetadataEndpoint()
                        .setHost("localhost")
                        .setPort(1)
                        .setListener("PLAINTEXT"));
        update.liveBrokers().add(broker);
        UpdateMetadataTopicState topic =
                new UpdateMetadataTopicState().setTopicName(TOPIC).setTopicId(topicId);
        for (int index = 0; index < partitions; index++) {
            topic.partitionStates()
                    .add(new UpdateMetadataPartitionState()
                            .setTopicName(TOPIC)
                            .setPartitionIndex(index)
                            .setLeader(leader)
                            .setLeaderEpoch(epoch)
                            .setIsr(replicas)
                            .setReplicas(replicas));
        }
        if (partitions > 0) {
            update.topicStates().add(topic);
        }
        cache.update(update);
    }

    public void append(byte[] value) {
        log.add(new RecordBatchBuilder(Compression.NONE)
                .baseOffset(log.size())
                .partitionLeaderEpoch(epoch)
                .append(0, (byte[]) null, value)
                .build());
    }

    /** Lets time pass, and responds to all requests that can be answered. */
    public void run(long ms) {
        for (long passed = 0; passed < ms; passed += STEP_MS) {
            time.pass(STEP_MS, TimeUnit.MILLISECONDS);
            links.loop.advance(STEP_MS);
            while (List.copyOf(links.opened).stream().anyMatch(this::serve)) {
                requests++;
                links.loop.run();
            }
        }
    }

    private boolean serve(FakeLinks.Link link) {
        if (link.sent.isEmpty()) {
            return false;
        }
        if (link.closed) {
            link.sent.remove().fail(LinkException.Cause.CLOSED);
            return true;
        }
        ApiMessage response = respond(link.brokerId, link.sent.element().request());
        if (response instanceof ProduceResponseData && lostResponses-- > 0) {
            link.sent.remove().fail(LinkException.Cause.DISCONNECTED);
        } else if (response != null) {
            link.sent.remove().respond(response);
        }
        return response != null;
    }

    private ApiMessage respond(int broker, ApiMessage request) {
        Errors error = broker == leader ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER;
        if (request instanceof FetchRequestData fetch) {
            return fetch(fetch.topics().get(0), error);
        } else if (request instanceof ListOffsetsRequestData offsets) {
            return listOffsets(offsets.topics().get(0).partitions().get(0), error);
        } else if (request instanceof ProduceRequestData produce) {
            return produce(produce, error);
        } else if (request instanceof LeaveTierRequestData leave) {
            return leaveTier.apply(broker, leave);
        }
        return new ApiVersionsResponseData();
    }

    private ApiMessage produce(ProduceRequestData request, Errors error) {
        if (error == Errors.NONE && request.acks() == -1) {
            MemoryRecords records = (MemoryRecords)
                    request.topicData().iterator().next().partitionData().get(0).records();
            ByteBuffer value = records.records().iterator().next().value();
            byte[] bytes = new byte[value.remaining()];
            value.get(bytes);
            append(bytes);
        }
        ProduceResponseData response = new ProduceResponseData();
        response.responses()
                .add(new ProduceResponseData.TopicProduceResponse()
                        .setName(TOPIC)
                        .setPartitionResponses(List.of(
                                new ProduceResponseData.PartitionProduceResponse().setErrorCode(error.code()))));
        return response;
    }

    private ApiMessage listOffsets(ListOffsetsRequestData.ListOffsetsPartition wanted, Errors error) {
        boolean isStart = wanted.timestamp() == -2;
        ListOffsetsResponseData.ListOffsetsPartitionResponse partition =
                new ListOffsetsResponseData.ListOffsetsPartitionResponse()
                        .setPartitionIndex(wanted.partitionIndex())
                        .setErrorCode((lag > 0 && !isStart ? Errors.OFFSET_NOT_AVAILABLE : error).code())
                        .setOffset(wanted.partitionIndex() > 0 ? 0 : isStart ? logStart : log.size());
        return new ListOffsetsResponseData()
                .setTopics(List.of(new ListOffsetsResponseData.ListOffsetsTopicResponse()
                        .setName(TOPIC)
                        .setPartitions(List.of(partition))));
    }

    /** Returns one batch, so that a load takes many fetches. */
    private ApiMessage fetch(FetchRequestData.FetchTopic topic, Errors error) {
        FetchRequestData.FetchPartition wanted = topic.partitions().get(0);
        int offset = (int) wanted.fetchOffset();
        FetchResponseData.PartitionData data = new FetchResponseData.PartitionData().setRecords(MemoryRecords.EMPTY);
        if (!topic.topicId().equals(topicId)) {
            data.setErrorCode(Errors.UNKNOWN_TOPIC_ID.code());
        } else if (error != Errors.NONE || fetchError != Errors.NONE) {
            data.setErrorCode((error != Errors.NONE ? error : fetchError).code());
        } else if (offset < logStart) {
            data.setErrorCode(Errors.OFFSET_OUT_OF_RANGE.code());
        } else if (wanted.lastFetchedEpoch() != RecordBatch.NO_PARTITION_LEADER_EPOCH
                && (offset > log.size()
                        || log.get(offset - 1).firstBatch().partitionLeaderEpoch() != wanted.lastFetchedEpoch())) {
            data.setDivergingEpoch(
                    new FetchResponseData.EpochEndOffset().setEpoch(0).setEndOffset(0));
        } else if (offset < log.size() - lag) {
            data.setRecords(log.get(offset));
        } else {
            return null;
        }
        return new FetchResponseData()
                .setResponses(List.of(new FetchResponseData.FetchableTopicResponse().setPartitions(List.of(data))));
    }
}
