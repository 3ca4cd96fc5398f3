package io.barnabas.tests.integration.comparison;

import java.util.List;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.record.MemoryRecords;

/** Produce requests for one partition: the next batch, an earlier one again, or a broken one. */
final class Writes {
    private static final int FIRST_WITH_ZSTD = 7;

    private final World world;
    private final Choices choices;
    private final Batches batches;

    Writes(World world) {
        this.world = world;
        this.choices = world.choices();
        this.batches = new Batches(choices);
    }

    /** @param producer null for a batch without a producer's id */
    Step next(String topic, int partition, Producer producer) {
        String place = topic + "-" + partition;
        MemoryRecords again = producer != null && choices.percent(15) ? producer.earlier(place) : null;
        MemoryRecords next = again != null ? again : batches.good(producer == null ? null : producer.next(place));
        boolean good = choices.percent(93);
        MemoryRecords records = good ? next : batches.odd(next);
        // A version without zstd, or impossible acks, would be a second mistake.
        int version = choices.between(good ? 3 : FIRST_WITH_ZSTD, 11);
        ProduceRequestData request = new ProduceRequestData()
                .setTransactionalId(producer == null ? null : producer.transactionalId())
                .setAcks((short) (choices.percent(98) || !good || version < FIRST_WITH_ZSTD ? choices.oneOf(-1, 1) : 2))
                .setTimeoutMs(30_000)
                .setTopicData(new TopicProduceDataCollection(List.of(new TopicProduceData()
                                .setName(topic)
                                .setPartitionData(List.of(new PartitionProduceData()
                                        .setIndex(partition)
                                        .setRecords(records))))
                        .iterator()));
        return Step.send(request, version, response -> {
            PartitionProduceResponse written = ((ProduceResponseData) response)
                    .responses()
                    .iterator()
                    .next()
                    .partitionResponses()
                    .get(0);
            if (written.errorCode() == 0) {
                world.wrote(topic, partition, written.baseOffset());
                if (good && producer != null) {
                    producer.wrote(place, records);
                }
            }
        });
    }
}
