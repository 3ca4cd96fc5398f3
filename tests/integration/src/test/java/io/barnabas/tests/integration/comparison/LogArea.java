package io.barnabas.tests.integration.comparison;

import io.barnabas.tests.integration.comparison.World.Topic;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopicCollection;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.MutableRecordBatch;

/** Steps that read logs and delete records. */
final class LogArea implements Area {
    private static final int FIRST_FETCH_BY_ID = 13;
    private static final int WHOLE = 1_000_000;
    private static final int LATEST = -1;
    private static final int MAX_TIMESTAMP = -3;

    private final World world;
    private final Choices choices;

    LogArea(World world) {
        this.world = world;
        this.choices = world.choices();
    }

    @Override
    public Step next() {
        Topic topic = choices.oneOf(world.topics());
        int partition = choices.between(0, topic.partitions() - (choices.percent(97) ? 1 : 0));
        return switch (choices.between(0, 9)) {
            case 0 -> deleteRecords(topic.name(), partition);
            case 1 -> endOfEpoch(topic.name(), partition);
            case 2 -> world.isForgotten(topic.name(), partition) ? everything() : producers(topic.name(), partition);
            case 3, 4 -> listOffsets(topic.name(), partition);
            // A fetch response ends at a segment boundary, and the boundaries depend on rejected batches.
            default -> topic.segmented() ? everything() : fetch(topic.name(), partition);
        };
    }

    private Step fetch(String topic, int partition) {
        int version = choices.between(4, 17);
        FetchPartition from = new FetchPartition()
                .setPartition(partition)
                .setFetchOffset(choices.percent(30) ? 0 : choices.between(-1, world.lastOffset(topic, partition) + 2))
                .setPartitionMaxBytes(choices.oneOf(0, 100, 1_000, 1_000_000));
        if (version >= 9 && choices.percent(20)) {
            from.setCurrentLeaderEpoch(choices.between(0, 1));
        }
        if (version >= 12 && choices.percent(10)) {
            from.setLastFetchedEpoch(choices.between(0, 1));
        }
        FetchRequestData request = new FetchRequestData()
                .setMaxBytes(choices.oneOf(0, 500, 1_000_000))
                .setIsolationLevel((byte) choices.between(0, 1));
        if (version < FIRST_FETCH_BY_ID) {
            request.setTopics(List.of(new FetchTopic().setTopic(topic).setPartitions(List.of(from))));
            return side -> side.send(request, version);
        }
        return side -> {
            Uuid id = side.topicId(topic);
            FetchTopic byId = new FetchTopic().setTopicId(id).setPartitions(List.of(from));
            return side.send(request.duplicate().setTopics(List.of(byId)), version)
                    .about(topic);
        };
    }

    /** Reads all records of a random partition, like a new consumer. */
    Step everything() {
        Topic topic = choices.oneOf(world.topics());
        return everythingOf(topic.name(), choices.between(0, topic.partitions() - 1));
    }

    Step everythingOf(String topic, int partition) {
        return side -> {
            StringBuilder text = new StringBuilder();
            long offset = side.logStart(topic, partition);
            while (true) {
                long next = offset;
                for (MutableRecordBatch batch : read(side, topic, partition, offset)) {
                    text.append("\n    ").append(RecordsText.of(batch));
                    next = batch.nextOffset();
                }
                if (next == offset) {
                    return new Exchange("read all of " + topic + "-" + partition, text.toString(), null);
                }
                offset = next;
            }
        };
    }

    private static Iterable<MutableRecordBatch> read(Side side, String topic, int partition, long offset) {
        FetchPartition from = new FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(WHOLE);
        FetchRequestData request = new FetchRequestData()
                .setMaxBytes(WHOLE)
                .setTopics(List.of(new FetchTopic().setTopic(topic).setPartitions(List.of(from))));
        FetchResponseData response =
                (FetchResponseData) side.send(request, FIRST_FETCH_BY_ID - 1).response();
        return ((MemoryRecords) response.responses().get(0).partitions().get(0).records()).batches();
    }

    private Step listOffsets(String topic, int partition) {
        int version = choices.between(1, 9);
        long time = choices.percent(60)
                ? choices.between(-6, -1)
                : Batches.FIRST_TIME + choices.between(-10, world.lastOffset(topic, partition) + 10);
        if ((time > 0 || time == MAX_TIMESTAMP) && world.isCut(topic, partition)) {
            // Apache's lookup by timestamp finds deleted records, and misses others because of them.
            time = LATEST;
        }
        ListOffsetsPartition asked =
                new ListOffsetsPartition().setPartitionIndex(partition).setTimestamp(time);
        ListOffsetsRequestData request = new ListOffsetsRequestData()
                .setReplicaId(-1)
                .setTopics(List.of(new ListOffsetsTopic().setName(topic).setPartitions(List.of(asked))));
        if (version >= 2) {
            request.setIsolationLevel((byte) choices.between(0, 1));
        }
        return side -> side.send(request, version);
    }

    private Step deleteRecords(String topic, int partition) {
        int offset = choices.between(-2, world.lastOffset(topic, partition) + 2);
        world.cut(topic, partition);
        DeleteRecordsRequestData request = new DeleteRecordsRequestData()
                .setTimeoutMs(30_000)
                .setTopics(List.of(new DeleteRecordsTopic()
                        .setName(topic)
                        .setPartitions(List.of(new DeleteRecordsPartition()
                                .setPartitionIndex(partition)
                                .setOffset(offset)))));
        int version = choices.between(0, 2);
        return side -> side.send(request, version);
    }

    private Step endOfEpoch(String topic, int partition) {
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData()
                .setReplicaId(-1)
                .setTopics(new OffsetForLeaderTopicCollection(List.of(new OffsetForLeaderTopic()
                                .setTopic(topic)
                                .setPartitions(List.of(new OffsetForLeaderPartition()
                                        .setPartition(partition)
                                        .setCurrentLeaderEpoch(choices.between(-1, 1))
                                        .setLeaderEpoch(choices.between(-1, 2)))))
                        .iterator()));
        int version = choices.between(2, 4);
        return side -> side.send(request, version);
    }

    private Step producers(String topic, int partition) {
        DescribeProducersRequestData request = new DescribeProducersRequestData()
                .setTopics(List.of(new TopicRequest().setName(topic).setPartitionIndexes(List.of(partition))));
        return side -> side.send(request, 0);
    }
}
