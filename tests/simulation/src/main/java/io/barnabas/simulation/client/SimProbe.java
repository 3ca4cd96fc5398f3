package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ElectLeadersRequestData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.simulation.world.SimNetwork;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * Writes one record with acks=all to each partition at a fixed interval, and notes which were acknowledged. It never retries, and always
 * knows the real leader, which is the best that a client can do. A record is identified by its timestamp, the time when it was sent.
 */
public final class SimProbe extends SimClient {
    public static final long INTERVAL_MS = 4_000;

    private static final int PRODUCE_VERSION = 9;
    private static final int ELECT_VERSION = 2;
    private static final byte UNCLEAN = 1;

    private final ToIntFunction<TopicPartition> leaderOf;
    private final Map<TopicPartition, List<Long>> acknowledged = new HashMap<>();
    private List<TopicPartition> partitions = List.of();

    /** @param leaderOf the leader that ZooKeeper names, or -1 */
    public SimProbe(SimNetwork network, int node, ToIntFunction<TopicPartition> leaderOf) {
        super(network, "probe", node, List.of());
        this.leaderOf = leaderOf;
        write();
    }

    public void writeTo(List<TopicPartition> newPartitions) {
        partitions = newPartitions;
    }

    /** Returns the timestamps of the partition's acknowledged records. */
    public List<Long> acknowledged(TopicPartition partition) {
        return acknowledged.computeIfAbsent(partition, key -> new ArrayList<>());
    }

    /** Asks for an unclean election in each partition that has no leader. */
    public void electUncleanly(int controller) {
        ElectLeadersRequestData request =
                new ElectLeadersRequestData().setElectionType(UNCLEAN).setTopicPartitions(null);
        send(controller, request, ELECT_VERSION, response -> {}, () -> {});
    }

    private void write() {
        long nowMs = queue.nowMs();
        Map<Integer, Map<String, TopicProduceData>> byLeader = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            RecordBatchBuilder records = new RecordBatchBuilder(Compression.NONE);
            records.append(nowMs, null, new byte[0]);
            byLeader.computeIfAbsent(leaderOf.applyAsInt(partition), leader -> new TreeMap<>())
                    .computeIfAbsent(partition.topic(), topic -> new TopicProduceData().setName(topic))
                    .partitionData()
                    .add(new PartitionProduceData()
                            .setIndex(partition.partition())
                            .setRecords(records.build()));
        }
        byLeader.remove(-1);
        byLeader.forEach((leader, topics) -> {
            ProduceRequestData request =
                    new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS / 2);
            request.topicData().addAll(topics.values());
            this.<ProduceResponseData>send(
                    leader, request, PRODUCE_VERSION, response -> note(response, nowMs), () -> {});
        });
        later(INTERVAL_MS, this::write);
    }

    private void note(ProduceResponseData response, long sentMs) {
        response.responses().forEach(topic -> topic.partitionResponses().stream()
                .filter(partition -> partition.errorCode() == Errors.NONE.code())
                .forEach(partition -> acknowledged(new TopicPartition(topic.name(), partition.index()))
                        .add(sentMs)));
    }
}
