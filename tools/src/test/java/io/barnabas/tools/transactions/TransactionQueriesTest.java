package io.barnabas.tools.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.clients.admin.Admin;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeProducersResponseData;
import io.barnabas.common.message.DescribeProducersResponseData.PartitionResponse;
import io.barnabas.common.message.DescribeProducersResponseData.ProducerState;
import io.barnabas.common.message.DescribeProducersResponseData.TopicResponse;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.tools.ScriptedCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TransactionQueriesTest {
    @Test
    void shouldSortProducersById() throws Exception {
        // Given
        PartitionResponse partition = new PartitionResponse()
                .setActiveProducers(Stream.of(1000, 9, 17)
                        .map(id -> new ProducerState().setProducerId(id))
                        .toList());
        TopicResponse topic = new TopicResponse().setName("t").setPartitions(List.of(partition));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ScriptedCluster cluster = new ScriptedCluster();
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            cluster.serve(ApiKeys.DESCRIBE_PRODUCERS, (broker, request) -> new DescribeProducersResponseData()
                    .setTopics(List.of(topic)));

            // When
            new TransactionQueries(admin)
                    .describeProducers(new TopicPartition("t", 0), 3)
                    .printText(new PrintStream(out, true, UTF_8));
        }

        // Then
        assertEquals(
                List.of("ProducerId", "9", "17", "1000"),
                out.toString(UTF_8).lines().map(row -> row.split("\\s")[0]).toList());
    }
}
