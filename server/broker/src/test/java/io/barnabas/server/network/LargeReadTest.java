package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Await;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataRequestData.MetadataRequestTopic;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.protocol.ApiKeys;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class LargeReadTest {
    private static long waitingThreads() {
        return Thread.getAllStackTraces().values().stream()
                .filter(stack -> Arrays.stream(stack)
                        .anyMatch(frame -> frame.getClassName().equals(LargeRead.class.getName())))
                .count();
    }

    @Test
    void shouldLetOnlyARequestWithMuchHeapWaitForItsTurn() {
        try (TestSocketServer server = TestSocketServer.start();
                TestClient client = server.connect()) {
            // Given three other threads that read such requests
            List<LargeRead> others = List.of(new LargeRead(), new LargeRead(), new LargeRead());
            others.forEach(LargeRead::awaitTurn);
            try {
                // When
                client.send(TestClient.produce(1, 1_000_000));
                client.receive(ApiKeys.PRODUCE, TestClient.PRODUCE_VERSION, 1, new ProduceResponseData());
                var topics = Collections.nCopies(20_000, new MetadataRequestTopic().setName("t"));
                client.send(TestClient.frame(
                        ApiKeys.METADATA, TestClient.METADATA_VERSION, 2, new MetadataRequestData().setTopics(topics)));

                // Then
                Await.until("the network thread waits", () -> waitingThreads() == 1);
            } finally {
                others.forEach(LargeRead::close);
            }
            MetadataResponseData response =
                    client.receive(ApiKeys.METADATA, TestClient.METADATA_VERSION, 2, new MetadataResponseData());
            assertEquals(TestSocketServer.CLUSTER_ID, response.clusterId());
        }
    }
}
