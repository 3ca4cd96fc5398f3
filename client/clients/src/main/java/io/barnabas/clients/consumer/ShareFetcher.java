package io.barnabas.clients.consumer;

import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.ClusterMetadata;
import io.barnabas.clients.Metadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.consumer.group.ShareMembership;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import io.barnabas.common.message.ShareFetchResponseData.PartitionData;
import io.barnabas.common.message.ShareGroupHeartbeatResponseData.TopicPartitions;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.compression.BufferSupplier;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Acquires and acknowledges a share consumer's records. It asks one leader at a time and never prefetches, because every acquired
 * record uses up one of its deliveries, even if the application never sees it.
 */
final class ShareFetcher<K, V> {
    private static final String LOGGER = "org.apache.kafka.clients.consumer.internals.ShareConsumeRequestManager";
    private static final int IDLE_BUFFERS = 4;

    private final ConsumerConfig config;
    private final NetworkClient client;
    private final Metadata metadata;
    private final ShareMembership membership;
    private final RecordReader<K, V> reader;
    private final ClientLogger log;
    private final BufferSupplier buffers = new BufferSupplier(IDLE_BUFFERS);
    private final Map<Node, ShareSession> sessions = new HashMap<>();
    private final Map<TopicPartition, AcquiredOffsets> acquired = new HashMap<>();
    /** The session of the last fetch. */
    private ShareSession session;

    private int turn;
    private int emptyFetches;
    private long backoffUntilMs = Long.MIN_VALUE;
    private RuntimeException failure;

    ShareFetcher(
            ConsumerConfig config,
            NetworkClient client,
            Metadata metadata,
            ShareMembership membership,
            RecordReader<K, V> reader,
            ClientLogger log) {
        this.config = config;
        this.client = client;
        this.metadata = metadata;
        this.membership = membership;
        this.reader = reader;
        this.log = log;
    }

    /** Waits briefly for the network, and keeps the membership alive. */
    void round() {
        membership.tick();
        client.poll(Math.max(1, config.retryBackoff().initialMs()));
    }

    /** Fetches from the next leader, or waits briefly if none is ready. Call {@link #commit} before. */
    ConsumerRecords<K, V> fetch(int maxRecords, long maxWaitMs) {
        if (!acquired.values().stream().allMatch(AcquiredOffsets::isAcknowledged)) {
            throw new IllegalStateException("Acknowledge all records of a poll before the next poll.");
        }
        acquired.clear();
        if (failure != null) {
            RuntimeException thrown = failure;
            failure = null;
            throw thrown;
        }
        Map<Node, Map<TopicPartition, Uuid>> byLeader = assignedByLeader();
        sessions.keySet().retainAll(byLeader.keySet());
        List<Node> ready = byLeader.keySet().stream().filter(client::ready).toList();
        if (ready.isEmpty() || client.nowMs() < backoffUntilMs) {
            round();
            return ConsumerRecords.empty();
        }
        turn = (turn + 1) % ready.size();
        Node leader = ready.get(turn);
        session = sessions.computeIfAbsent(
                leader, node -> new ShareSession(client, node, config, membership.memberId(), this::round));
        // A leader may wait for records only if the other leaders had none.
        long waitMs = emptyFetches < ready.size() - 1
                ? 0
                : Math.min(maxWaitMs, config.number(ConsumerConfig.FETCH_MAX_WAIT_MS) / ready.size());
        Map<TopicPartition, List<ConsumerRecord<K, V>>> records = new LinkedHashMap<>();
        try {
            session.fetch(byLeader.get(leader), maxRecords, (int) waitMs)
                    .forEach((partition, data) -> read(partition, data, records));
        } catch (ApiException e) {
            onError("broker " + leader.id(), e);
        }
        emptyFetches = acquired.isEmpty() ? Math.min(emptyFetches + 1, ready.size()) : 0;
        return new ConsumerRecords<>(records);
    }

    private Map<Node, Map<TopicPartition, Uuid>> assignedByLeader() {
        ClusterMetadata cluster = metadata.cluster();
        Map<Uuid, String> names = new HashMap<>();
        cluster.topics().values().forEach(topic -> names.put(topic.id(), topic.name()));
        Map<Node, Map<TopicPartition, Uuid>> byLeader = new HashMap<>();
        for (TopicPartitions topic : membership.assignment()) {
            String name = names.get(topic.topicId());
            for (int index : topic.partitions()) {
                Node leader = name == null ? null : cluster.leader(new TopicPartition(name, index));
                if (leader == null || client.isUnavailable(leader)) {
                    metadata.requestUpdate();
                } else {
                    byLeader.computeIfAbsent(leader, node -> new HashMap<>())
                            .put(new TopicPartition(name, index), topic.topicId());
                }
            }
        }
        return byLeader;
    }

    private void read(
            TopicPartition partition, PartitionData data, Map<TopicPartition, List<ConsumerRecord<K, V>>> into) {
        if (data.errorCode() != Errors.NONE.code()) {
            onError(partition.toString(), Errors.forCode(data.errorCode()).exception(data.errorMessage()));
        } else if (!data.acquiredRecords().isEmpty() && data.records() instanceof MemoryRecords batches) {
            AcquiredOffsets offsets = new AcquiredOffsets(partition, data.acquiredRecords());
            List<ConsumerRecord<K, V>> records = offsets.read(batches, reader, buffers);
            acquired.put(partition, offsets);
            if (!records.isEmpty()) {
                into.put(partition, records);
            }
            if (offsets.failure() != null) {
                failure = offsets.failure();
            }
        }
    }

    /** Handles a fetch error. A fatal one is thrown by the next fetch, because other partitions may have acquired records. */
    private void onError(String source, ApiException error) {
        metadata.requestUpdate();
        backoffUntilMs = client.nowMs() + config.retryBackoff().initialMs();
        if (error.error() == Errors.UNKNOWN_SERVER_ERROR) {
            // Brokers also answer this while the group's state of a partition is not initialized.
            log.warn(LOGGER, "The fetch from " + source + " failed and is retried: " + error.getMessage());
        } else if (!error.error().retriable()) {
            failure = error;
        }
    }

    void acknowledge(ConsumerRecord<K, V> record, AcknowledgeType type) {
        AcquiredOffsets offsets = acquired.get(new TopicPartition(record.topic(), record.partition()));
        if (offsets == null || !offsets.acknowledge(record.offset(), type)) {
            throw new IllegalStateException("The record is not from the last poll, or is already acknowledged.");
        }
    }

    void releaseRest() {
        acquired.values().forEach(AcquiredOffsets::releaseRest);
    }

    /** @throws AcknowledgementFailedException if the leader does not confirm all acknowledgements */
    void commit() {
        Map<TopicPartition, List<AcknowledgementBatch>> batches = new HashMap<>();
        acquired.forEach((partition, offsets) -> batches.put(partition, offsets.takeUnsent()));
        batches.values().removeIf(List::isEmpty);
        Map<TopicPartition, Errors> errors = batches.isEmpty() ? Map.of() : session.acknowledge(batches);
        if (!errors.isEmpty()) {
            throw new AcknowledgementFailedException(errors);
        }
    }
}
