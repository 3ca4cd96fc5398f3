package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ShareAcknowledgeRequestData;
import io.barnabas.common.message.ShareAcknowledgeResponseData;
import io.barnabas.common.message.ShareFetchRequestData;
import io.barnabas.common.message.ShareFetchResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.share.rules.delivery.AcknowledgeType;
import io.barnabas.simulation.client.ShareWitness.Item;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** The session of a share consumer with one broker. One request is in flight at a time. */
final class SimShareSession {
    private static final int VERSION = 2;
    private static final int MAX_WAIT_MS = 400;
    private static final int MAX_BYTES = 4_000;
    private static final int LONGER_THAN_A_LOCK_MS = 2_000;

    /** Each of these records is released until the broker gives it up. */
    private static final int POISON_ONE_IN = 31;

    private final SimClient client;
    private final ShareJob job;
    private final int broker;
    private final Runnable onError;
    private final Random random;

    /** The acquired offsets, and whether each has a record. */
    private final Map<PartitionId, SortedMap<Long, Boolean>> held = new TreeMap<>();

    private Set<PartitionId> partitions = Set.of();
    private int epoch;
    private boolean busy;

    /** @param onError called if the broker may not be the leader */
    SimShareSession(SimClient client, ShareJob job, int broker, Runnable onError) {
        this.client = client;
        this.job = job;
        this.broker = broker;
        this.onError = onError;
        this.random = client.queue.random();
    }

    /** Sends the next request, unless one is in flight. */
    void step(Set<PartitionId> wanted, boolean troubled) {
        if (busy || wanted.isEmpty() && held.isEmpty()) {
            return;
        }
        busy = true;
        int choice = held.isEmpty() ? -1 : random.nextInt(20);
        if (choice == 0 && troubled) {
            client.later(LONGER_THAN_A_LOCK_MS, () -> busy = false);
        } else if (choice >= 15) {
            acknowledge(epoch++, true);
        } else if (choice >= 12 || wanted.isEmpty()) {
            acknowledge(epoch++, false);
        } else {
            fetch(wanted);
        }
    }

    /** A session that is busy ends with its connection. */
    void close() {
        if (!busy && epoch > 0) {
            held.values().removeIf(unfinished -> random.nextBoolean());
            acknowledge(-1, false);
            job.witness().onClosing(client.name, broker);
        }
        busy = true;
    }

    private Map<Item, AcknowledgeType> verdicts(boolean renews) {
        Map<Item, AcknowledgeType> verdicts = new LinkedHashMap<>();
        held.forEach((partition, offsets) -> offsets.forEach((offset, isRecord) -> verdicts.put(
                new Item(job.partitions().get(partition), offset),
                renews ? AcknowledgeType.RENEW : isRecord ? verdict(offset) : AcknowledgeType.GAP)));
        if (!renews) {
            held.clear();
        }
        return verdicts;
    }

    private AcknowledgeType verdict(long offset) {
        int choice = random.nextInt(12);
        if (choice == 0 || offset % POISON_ONE_IN == 1) {
            return AcknowledgeType.RELEASE;
        }
        return choice == 1 ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT;
    }

    private <T> List<T> batches(
            Map<Item, AcknowledgeType> verdicts, PartitionId partition, BiFunction<Long, List<Byte>, T> batch) {
        return verdicts.entrySet().stream()
                .filter(each ->
                        each.getKey().partition().equals(job.partitions().get(partition)))
                .map(each -> batch.apply(
                        each.getKey().offset(), List.of((byte) each.getValue().ordinal())))
                .toList();
    }

    private void acknowledge(int sessionEpoch, boolean renews) {
        List<PartitionId> named = List.copyOf(held.keySet());
        Map<Item, AcknowledgeType> verdicts = verdicts(renews);
        ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData()
                .setGroupId(job.group())
                .setMemberId(client.name)
                .setShareSessionEpoch(sessionEpoch)
                .setIsRenewAck(renews);
        for (PartitionId id : named) {
            var partition = new ShareAcknowledgeRequestData.AcknowledgePartition()
                    .setPartitionIndex(id.index())
                    .setAcknowledgementBatches(batches(
                            verdicts, id, (offset, types) -> new ShareAcknowledgeRequestData.AcknowledgementBatch()
                                    .setFirstOffset(offset)
                                    .setLastOffset(offset)
                                    .setAcknowledgeTypes(types)));
            request.topics()
                    .add(new ShareAcknowledgeRequestData.AcknowledgeTopic()
                            .setTopicId(id.topicId())
                            .setPartitions(List.of(partition)));
        }
        Consumer<TopicPartition> confirm = job.witness().onAcknowledging(client.name, broker, verdicts);
        Consumer<ShareAcknowledgeResponseData> onResponse = response -> {
            onResponded(response.errorCode());
            response.responses().forEach(topic -> topic.partitions().stream()
                    .filter(each -> each.errorCode() == Errors.NONE.code())
                    .forEach(each -> confirm.accept(new TopicPartition(job.topic(), each.partitionIndex()))));
        };
        client.send(broker, request, VERSION, onResponse, this::onLost);
    }

    private void fetch(Set<PartitionId> wanted) {
        Set<PartitionId> named = new TreeSet<>(wanted);
        named.removeAll(partitions);
        named.addAll(held.keySet());
        Set<PartitionId> forgotten = new TreeSet<>(partitions);
        forgotten.removeAll(wanted);
        partitions = wanted;
        Map<Item, AcknowledgeType> verdicts = verdicts(false);
        ShareFetchRequestData request = new ShareFetchRequestData()
                .setGroupId(job.group())
                .setMemberId(client.name)
                .setShareSessionEpoch(epoch++)
                .setMaxWaitMs(MAX_WAIT_MS)
                .setMinBytes(1)
                .setMaxBytes(1 + random.nextInt(MAX_BYTES))
                .setMaxRecords(1 + random.nextInt(20))
                .setBatchSize(1 + random.nextInt(10))
                .setShareAcquireMode((byte) random.nextInt(2))
                .setForgottenTopicsData(
                        PartitionId.toTopics(forgotten, (id, indexes) -> new ShareFetchRequestData.ForgottenTopic()
                                .setTopicId(id)
                                .setPartitions(indexes)));
        for (PartitionId id : named) {
            var partition = new ShareFetchRequestData.FetchPartition()
                    .setPartitionIndex(id.index())
                    .setAcknowledgementBatches(
                            batches(verdicts, id, (offset, types) -> new ShareFetchRequestData.AcknowledgementBatch()
                                    .setFirstOffset(offset)
                                    .setLastOffset(offset)
                                    .setAcknowledgeTypes(types)));
            request.topics()
                    .add(new ShareFetchRequestData.FetchTopic()
                            .setTopicId(id.topicId())
                            .setPartitions(List.of(partition)));
        }
        Consumer<TopicPartition> confirm = job.witness().onAcknowledging(client.name, broker, verdicts);
        Consumer<ShareFetchResponseData> onResponse = response -> {
            onResponded(response.errorCode());
            response.responses().forEach(topic -> topic.partitions()
                    .forEach(
                            each -> onFetched(new PartitionId(topic.topicId(), each.partitionIndex()), each, confirm)));
        };
        client.send(broker, request, VERSION, onResponse, this::onLost);
    }

    private void onFetched(
            PartitionId id, ShareFetchResponseData.PartitionData data, Consumer<TopicPartition> confirm) {
        TopicPartition partition = job.partitions().get(id);
        if (data.acknowledgeErrorCode() == Errors.NONE.code()) {
            confirm.accept(partition);
        }
        if (data.errorCode() != Errors.NONE.code()) {
            onError.run();
        }
        if (data.acquiredRecords().isEmpty()) {
            return;
        }
        SortedMap<Long, Boolean> offsets = held.computeIfAbsent(id, key -> new TreeMap<>());
        data.acquiredRecords().forEach(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                .forEach(offset -> offsets.put(offset, false)));
        for (RecordBatch batch : ((MemoryRecords) data.records()).batches()) {
            for (Record record : batch) {
                if (offsets.replace(record.offset(), true) != null) {
                    job.witness().onDelivered(partition, batch);
                }
            }
        }
    }

    private void onResponded(short errorCode) {
        busy = false;
        if (errorCode != Errors.NONE.code()) {
            onLost();
        }
    }

    private void onLost() {
        busy = false;
        epoch = 0;
        partitions = Set.of();
        held.clear();
        onError.run();
    }

    @Override
    public String toString() {
        return "epoch " + epoch + " with " + partitions + (busy ? ", busy" : "");
    }
}
