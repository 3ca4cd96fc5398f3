package io.barnabas.tools.compacted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.partition.ReplicaReader;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.security.ClientSecurity;
import io.barnabas.tools.ScriptedBroker;
import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RemoteReplicaTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Uuid TOPIC_ID = new Uuid(1, 1);

    @Test
    void shouldRepeatAFetchAfterThrottlingAndAClosedConnection() throws IOException {
        // Given
        Iterator<FetchResponseData> responses = Arrays.asList(
                        new FetchResponseData().setThrottleTimeMs(1),
                        null,
                        response(new PartitionData().setHighWatermark(7)))
                .iterator();
        try (ScriptedBroker broker = new ScriptedBroker(Map.of());
                ReplicaReader reader = reader(broker)) {
            broker.serve(ApiKeys.FETCH, request -> responses.next());

            // When, Then
            assertEquals(7, new RemoteReplica(reader, PARTITION).fetch(0, 1).highWatermark());
        }
    }

    @Test
    void shouldFailIfTheBrokerClosesEveryConnection() throws IOException {
        assertReadFails(Map.of(), "broker 1 does not answer");
    }

    @Test
    void shouldNotTakeARedirectionForAnEmptyLog() throws IOException {
        PartitionData data = new PartitionData().setLastStableOffset(5).setPreferredReadReplica(2);
        assertReadFails(Map.of(ApiKeys.FETCH, response(data)), "the replica selector of broker 1");
    }

    @Test
    void shouldNotTakeAnEmptiedReplicaForACompactedOne() throws IOException {
        PartitionData data = new PartitionData().setLastStableOffset(0);
        assertReadFails(Map.of(ApiKeys.FETCH, response(data)), "the last stable offset of broker 1 has gone back");
    }

    private static void assertReadFails(Map<ApiKeys, ApiMessage> responses, String reason) throws IOException {
        // Given
        try (ScriptedBroker broker = new ScriptedBroker(responses);
                ReplicaReader reader = reader(broker)) {
            Replica replica = new RemoteReplica(reader, PARTITION);

            // When
            IOException failure = assertThrows(IOException.class, () -> new CommittedReader(replica, 5, 1).from(0));

            // Then
            assertTrue(failure.getMessage().startsWith(reason), failure::getMessage);
        }
    }

    private static ReplicaReader reader(ScriptedBroker broker) {
        return new ReplicaReader(
                new Node(1, "localhost", broker.port()), ClientSecurity.PLAINTEXT, Map.of("t", TOPIC_ID), 0);
    }

    private static FetchResponseData response(PartitionData data) {
        return new FetchResponseData()
                .setResponses(List.of(
                        new FetchableTopicResponse().setTopicId(TOPIC_ID).setPartitions(List.of(data))));
    }
}
