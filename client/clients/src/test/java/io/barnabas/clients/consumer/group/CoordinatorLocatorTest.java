package io.barnabas.clients.consumer.group;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.ClientResponse;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoordinatorLocatorTest {
    /** Partition n has its only replica on broker n, and all of these brokers are down. */
    private static ClientResponse offsetsTopic(int partitions) {
        MetadataResponseTopic topic = new MetadataResponseTopic()
                .setName("__consumer_offsets")
                .setPartitions(IntStream.range(0, partitions)
                        .mapToObj(index -> new MetadataResponsePartition()
                                .setPartitionIndex(index)
                                .setLeaderId(-1)
                                .setReplicaNodes(List.of(index)))
                        .toList());
        MetadataResponseData metadata = new MetadataResponseData()
                .setBrokers(List.of(new MetadataResponseBroker().setNodeId(99).setHost("localhost")))
                .setTopics(List.of(topic));
        return new ClientResponse(99, metadata, (short) 12, 1, null);
    }

    /** The hash code of "a" is 97, and that of "polygenelubricants" is the smallest integer. */
    @ParameterizedTest
    @CsvSource({
        "a, 50, broker 47 is down",
        "polygenelubricants, 50, broker 0 is down",
        "a, 0, offsets.topic.replication.factor"
    })
    void shouldSayWhyAGroupHasNoCoordinator(String group, int partitions, String reason) {
        String why = CoordinatorLocator.why(group, offsetsTopic(partitions));

        assertTrue(why.contains(reason), why);
    }
}
