package io.barnabas.tests.integration.accident;

import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.WireClient;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.RecordBatch;
import org.apache.kafka.common.record.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** Writes and reads the partitions of the topic at one broker. A client would wait for metadata, and hide what each broker does. */
final class Partitions {
    static final String TOPIC = "t";

    private static final int PRODUCE_VERSION = 7;
    /** The last version with which only a leader answers. */
    private static final int FETCH_VERSION = 10;

    private static final int PRODUCE_LIMIT_MS = 5_000;

    private Partitions() {}

    /** Returns the offset of the record, or -1 if the broker has not acknowledged it. */
    static long write(ClusterBroker broker, int partition, int acks, String value) {
        MemoryRecords batch = MemoryRecords.withRecords(
                Compression.NONE, new SimpleRecord(System.currentTimeMillis(), value.getBytes(StandardCharsets.UTF_8)));
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) acks).setTimeoutMs(PRODUCE_LIMIT_MS);
        request.topicData()
                .add(new TopicProduceData()
                        .setName(TOPIC)
                        .setPartitionData(List.of(
                                new PartitionProduceData().setIndex(partition).setRecords(batch))));
        try (WireClient client = new WireClient(broker.port(), "accident")) {
            var answer = ((ProduceResponseData) client.sendRequest(request, PRODUCE_VERSION))
                    .responses()
                    .find(TOPIC)
                    .partitionResponses()
                    .get(0);
            return answer.errorCode() == 0 ? answer.baseOffset() : -1;
        } catch (UncheckedIOException e) {
            return -1;
        }
    }

    /** Returns the values below the end offset. It steps over the offsets whose fetch fails. */
    static Set<String> read(ClusterBroker leader, int partition, long endOffset) {
        Set<String> values = new HashSet<>();
        try (WireClient client = new WireClient(leader.port(), "accident")) {
            for (long offset = 0; offset < endOffset; offset++) {
                FetchPartition from = new FetchPartition()
                        .setPartition(partition)
                        .setFetchOffset(offset)
                        .setPartitionMaxBytes(1 << 20);
                FetchRequestData request = new FetchRequestData()
                        .setReplicaId(-1)
                        .setTopics(List.of(new FetchTopic().setTopic(TOPIC).setPartitions(List.of(from))));
                var answer = ((FetchResponseData) client.sendRequest(request, FETCH_VERSION))
                        .responses()
                        .get(0)
                        .partitions()
                        .get(0);
                if (answer.records() instanceof MemoryRecords records) {
                    values.addAll(values(records));
                    for (RecordBatch batch : records.batches()) {
                        offset = Math.max(offset, batch.lastOffset());
                    }
                }
            }
        }
        return values;
    }

    static Set<String> values(MemoryRecords records) {
        Set<String> values = new HashSet<>();
        records.records().forEach(record -> values.add(Utils.utf8(record.value())));
        return values;
    }
}
