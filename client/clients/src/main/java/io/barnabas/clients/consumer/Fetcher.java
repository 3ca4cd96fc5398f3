package io.barnabas.clients.consumer;

import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.ClientRequest;
import io.barnabas.clients.ClientResponse;
import io.barnabas.clients.Metadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.PartitionMetadata;
import io.barnabas.clients.TopicMetadata;
import io.barnabas.clients.VersionRange;
import io.barnabas.clients.errors.TopicAuthorizationException;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.FetchPartition;
import io.barnabas.common.message.FetchRequestData.FetchTopic;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.compression.BufferSupplier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Fetches records from the leaders, with one request per broker at a time, and buffers them until the consumer takes
 * them. It sends the next request while the consumer processes the last response.
 *
 * <p>A request names all partitions of its leader, each at the end of its buffered records. A request for only the partitions without
 * buffered records would wait {@code fetch.max.wait.ms} if those are idle, and the busy partitions would wait behind it.
 */
final class Fetcher {
    private static final String LOGGER = "org.apache.kafka.clients.consumer.internals.FetchCollector";
    private static final int LAST_VERSION_BY_NAME = 12;
    private static final int NO_SESSION = -1;
    private static final int IDLE_BUFFERS = 4;

    private final ConsumerConfig config;
    private final NetworkClient client;
    private final Metadata metadata;
    private final Positions positions;
    private final int requestTimeoutMs;
    private final ClientLogger log;
    private final BufferSupplier buffers = new BufferSupplier(IDLE_BUFFERS);
    private final FetchBuffer buffered;
    private final Set<Integer> fetchingNodes = new HashSet<>();
    /** The value of {@link #served} when a partition last got records. */
    private final Map<TopicPartition, Long> lastServed = new HashMap<>();

    private long served;
    private RuntimeException failure;

    Fetcher(
            ConsumerConfig config,
            NetworkClient client,
            Metadata metadata,
            Positions positions,
            int requestTimeoutMs,
            ClientLogger log) {
        this.config = config;
        this.client = client;
        this.metadata = metadata;
        this.positions = positions;
        this.requestTimeoutMs = requestTimeoutMs;
        this.log = log;
        this.buffered = new FetchBuffer(positions);
    }

    /**
     * Sends a fetch request to each leader that has none in flight, and at most one buffered response.
     *
     * @return the ms until an unreachable leader may be tried again; no event reports this
     */
    long sendFetches() {
        Map<Node, List<TopicPartition>> byLeader = new HashMap<>();
        for (TopicPartition partition : positions.readable()) {
            Node leader = metadata.cluster().leader(partition);
            if (leader == null) {
                metadata.requestUpdate();
            } else if (!fetchingNodes.contains(leader.id()) && buffered.hasRoomFor(leader.id(), partition)) {
                byLeader.computeIfAbsent(leader, node -> new ArrayList<>()).add(partition);
            }
        }
        long waitMs = Long.MAX_VALUE;
        for (Map.Entry<Node, List<TopicPartition>> entry : byLeader.entrySet()) {
            Node leader = entry.getKey();
            if (client.ready(leader)) {
                send(leader, entry.getValue());
            } else if (client.isUnavailable(leader)) {
                waitMs = Math.min(waitMs, client.connectionDelayMs(leader));
            }
        }
        return waitMs;
    }

    private void send(Node leader, List<TopicPartition> partitions) {
        Map<TopicPartition, Long> offsets = buffered.endOffsets(partitions);
        Map<Uuid, String> names = new HashMap<>();
        List<FetchTopic> topics = new ArrayList<>();
        boolean allHaveIds = true;
        // The leader fills its response in the order of the request, so the partitions must take turns at the front.
        partitions.sort(Comparator.comparing(partition -> lastServed.getOrDefault(partition, 0L)));
        for (TopicPartition partition : partitions) {
            TopicMetadata topic = metadata.cluster().topic(partition.topic());
            allHaveIds &= !topic.id().equals(Uuid.ZERO_UUID);
            names.put(topic.id(), topic.name());
            if (topics.isEmpty() || !topics.get(topics.size() - 1).topic().equals(topic.name())) {
                topics.add(new FetchTopic()
                        .setTopic(topic.name())
                        .setTopicId(topic.id())
                        .setPartitions(new ArrayList<>()));
            }
            topics.get(topics.size() - 1).partitions().add(wanted(partition, offsets.get(partition)));
        }
        FetchRequestData request = new FetchRequestData()
                .setMaxWaitMs(config.number(ConsumerConfig.FETCH_MAX_WAIT_MS))
                .setMinBytes(config.number(ConsumerConfig.FETCH_MIN_BYTES))
                .setMaxBytes(config.number(ConsumerConfig.FETCH_MAX_BYTES))
                .setIsolationLevel((byte) (config.readCommitted() ? 1 : 0))
                .setSessionEpoch(NO_SESSION)
                .setTopics(topics);
        VersionRange versions = VersionRange.of(ApiKeys.FETCH);
        fetchingNodes.add(leader.id());
        client.send(new ClientRequest(
                leader.id(),
                ApiKeys.FETCH,
                version -> request,
                FetchResponseData::new,
                allHaveIds ? versions : versions.upTo(LAST_VERSION_BY_NAME),
                requestTimeoutMs,
                response -> onResponse(response, offsets, names)));
    }

    private FetchPartition wanted(TopicPartition partition, long offset) {
        PartitionMetadata known = metadata.cluster().partition(partition);
        return new FetchPartition()
                .setPartition(partition.partition())
                .setCurrentLeaderEpoch(known.leaderEpoch())
                .setFetchOffset(offset)
                .setPartitionMaxBytes(config.number(ConsumerConfig.MAX_PARTITION_FETCH_BYTES));
    }

    private void onResponse(ClientResponse response, Map<TopicPartition, Long> offsets, Map<Uuid, String> names) {
        fetchingNodes.remove(response.nodeId());
        if (response.isFailure()) {
            metadata.requestUpdate();
            if (response.failure().error() == Errors.UNSUPPORTED_VERSION) {
                failure = response.failure();
            }
            return;
        }
        FetchResponseData data = response.as();
        if (data.errorCode() != Errors.NONE.code()) {
            metadata.requestUpdate();
            return;
        }
        Map<TopicPartition, Long> needed = buffered.endOffsets(offsets.keySet());
        List<CompletedFetch> fetches = new ArrayList<>();
        for (FetchableTopicResponse topic : data.responses()) {
            String name = response.version() > LAST_VERSION_BY_NAME ? names.get(topic.topicId()) : topic.topic();
            for (PartitionData result : topic.partitions()) {
                TopicPartition partition = new TopicPartition(name, result.partitionIndex());
                Long asked = offsets.get(partition);
                if (asked != null && asked.equals(needed.get(partition))) {
                    onResult(partition, asked, result, fetches);
                }
            }
        }
        buffered.add(response.nodeId(), fetches);
        lastServed.keySet().removeIf(partition -> !positions.isAssigned(partition));
    }

    private void onResult(TopicPartition partition, long offset, PartitionData result, List<CompletedFetch> into) {
        Errors error = Errors.forCode(result.errorCode());
        if (error != Errors.NONE && offset != positions.offset(partition)) {
            // The buffered records come first, and a reset would skip them. The error returns when they are consumed.
            return;
        }
        switch (error) {
            case NONE -> onData(partition, offset, result, into);
            case OFFSET_OUT_OF_RANGE -> onOutOfRange(partition, offset);
            case TOPIC_AUTHORIZATION_FAILED -> failure = new TopicAuthorizationException(Set.of(partition.topic()));
            case CORRUPT_MESSAGE ->
                failure = new ApiException(
                        error,
                        "Encountered corrupt message when fetching offset " + offset + " for topic-partition "
                                + partition);
            default -> metadata.requestUpdate();
        }
    }

    private void onData(TopicPartition partition, long offset, PartitionData result, List<CompletedFetch> into) {
        if (!(result.records() instanceof MemoryRecords records) || records.sizeInBytes() == 0) {
            return;
        }
        lastServed.put(partition, ++served);
        into.add(new CompletedFetch(
                partition,
                offset,
                positions.offsetEpoch(partition),
                records,
                result.abortedTransactions(),
                config,
                buffers));
    }

    private void onOutOfRange(TopicPartition partition, long offset) {
        if (config.resetStrategy() == OffsetResetStrategy.NONE) {
            failure = new ApiException(
                    Errors.OFFSET_OUT_OF_RANGE,
                    "Fetch position " + offset + " is out of range with no configured reset policy for partition "
                            + partition);
        } else {
            log.info(
                    LOGGER,
                    "Fetch position " + offset + " is out of range for partition " + partition + ", resetting offset");
            positions.reset(partition, config.resetStrategy());
        }
    }

    /** Removes and returns a failure that {@code poll} must throw; null when there is none. */
    RuntimeException takeFailure() {
        RuntimeException taken = failure;
        failure = null;
        return taken;
    }

    /** The oldest fetch with records to return, or null. Drops fetches that are no longer needed. */
    CompletedFetch next() {
        return buffered.next();
    }

    /** Drops the fetched records. */
    void close() {
        buffered.clear();
    }
}
