package io.barnabas.server.replica.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.controlplane.FakeLinks;
import io.barnabas.server.link.BrokerClient;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherReplicasTest {
    private static final EndPoint END_POINT = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "host", 9092);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @ParameterizedTest
    @CsvSource({
        "NONE, true, true",
        "KAFKA_STORAGE_ERROR, false, false",
        "NOT_LEADER_OR_FOLLOWER, failed, failed",
        "UNKNOWN_SERVER_ERROR, true, failed",
        "TOPIC_AUTHORIZATION_FAILED, true, failed"
    })
    void shouldTakeNoErrorForProofOfAWholeLog(Errors error, String isWhole, String isProved) {
        // Given
        FakeLinks links = new FakeLinks();
        OtherReplicas others = new OtherReplicas(new BrokerClient(links, id -> END_POINT, "test", 1_000));
        var results = List.of(others.isWhole(2, ORDERS), others.isProvedWhole(2, ORDERS));
        links.last().sent.remove().respond(new ApiVersionsResponseData());

        // When
        var topic = new ListOffsetsTopicResponse()
                .setPartitions(List.of(new ListOffsetsPartitionResponse().setErrorCode(error.code())));
        links.last().sent.forEach(sent -> sent.respond(new ListOffsetsResponseData().setTopics(List.of(topic))));

        // Then
        assertEquals(
                List.of(isWhole, isProved),
                results.stream()
                        .map(result -> result.isCompletedExceptionally() ? "failed" : "" + result.getNow(null))
                        .toList());
    }
}
