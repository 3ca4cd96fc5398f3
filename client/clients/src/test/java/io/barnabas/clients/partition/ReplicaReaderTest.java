package io.barnabas.clients.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.clients.FakeBroker;
import io.barnabas.clients.VersionRange;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.FetchTopic;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.ClientSecurity;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaReaderTest {
    @ParameterizedTest
    @ValueSource(ints = {12, 13})
    void shouldMatchResultsToPartitionsByTopicNameOrId(int fetchVersion) throws IOException {
        // Given a broker that returns each fetch offset as the high watermark
        Map<TopicPartition, Long> offsets =
                Map.of(new TopicPartition("a", 0), 1L, new TopicPartition("a", 1), 2L, new TopicPartition("b", 0), 3L);
        Map<String, Uuid> ids = Map.of("a", new Uuid(1, 1), "b", new Uuid(2, 2));
        Map<TopicPartition, Long> highWatermarks = new HashMap<>();
        try (FakeBroker broker = new FakeBroker();
                ReplicaReader reader = new ReplicaReader(node(broker), ClientSecurity.PLAINTEXT, ids, 0)) {
            broker.serve(
                    ApiKeys.FETCH, VersionRange.of(ApiKeys.FETCH).upTo(fetchVersion), request -> new FetchResponseData()
                            .setResponses(((FetchRequestData) request)
                                    .topics().stream()
                                            .map(ReplicaReaderTest::echo)
                                            .toList()));

            // When
            reader.fetch(offsets, 1, false)
                    .forEach((partition, data) -> highWatermarks.put(partition, data.highWatermark()));
        }

        // Then
        assertEquals(offsets, highWatermarks);
    }

    private static Node node(FakeBroker broker) {
        URI address = URI.create("//" + broker.address());
        return new Node(0, address.getHost(), address.getPort());
    }

    private static FetchableTopicResponse echo(FetchTopic topic) {
        return new FetchableTopicResponse()
                .setTopic(topic.topic())
                .setTopicId(topic.topicId())
                .setPartitions(topic.partitions().stream()
                        .map(wanted -> new PartitionData()
                                .setPartitionIndex(wanted.partition())
                                .setHighWatermark(wanted.fetchOffset()))
                        .toList());
    }
}
