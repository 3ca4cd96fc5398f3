package io.barnabas.clients.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.clients.FakeBroker;
import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LeaderClientTest {
    private static final long TIMEOUT_MS = 30_000;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final PartitionTarget BY_NAME = PartitionTarget.byName(ORDERS);

    private final FakeBroker broker = new FakeBroker().topic("orders", 1);
    private final LeaderClient client = LeaderClient.factory(
                    Map.of("bootstrap.servers", broker.address()), "test", List.of("orders"))
            .get();

    LeaderClientTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        client.close();
        broker.close();
    }

    @Test
    void shouldThrowAnErrorOnceAndThenFindTheNewLeader() throws Exception {
        try (FakeBroker next = new FakeBroker(broker)) {
            // Given a change of the leader that only repeated requests for metadata find
            AtomicInteger updates = new AtomicInteger();
            for (FakeBroker each : List.of(broker, next)) {
                each.serve(ApiKeys.METADATA, request -> {
                    if (updates.incrementAndGet() == 4) {
                        next.lead();
                    }
                    return each.metadata(request);
                });
            }
            broker.serve(
                    ApiKeys.FETCH,
                    request -> response(new PartitionData().setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code())));
            next.serve(ApiKeys.FETCH, request -> response(new PartitionData().setHighWatermark(7)));

            // When
            ApiException failure = assertThrows(ApiException.class, () -> fetch(leader(BY_NAME)));

            // Then
            assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, failure.error());
            assertEquals(1, Collections.frequency(broker.requested(), ApiKeys.FETCH));
            long deadlineMs = client.nowMs() + TIMEOUT_MS;
            long highWatermark = -1;
            while (highWatermark < 0) {
                PartitionLeader leader = client.awaitLeader(BY_NAME, deadlineMs);
                try {
                    highWatermark = fetch(leader).highWatermark();
                } catch (ApiException e) {
                    client.pause(10);
                }
            }
            assertEquals(7, highWatermark);
        }
    }

    @Test
    void shouldReportAFetchThatTheQuotaHasEmptied() throws InterruptedException {
        broker.serve(ApiKeys.FETCH, request -> new FetchResponseData().setThrottleTimeMs(250));
        PartitionLeader leader = leader(BY_NAME);

        ApiException failure = assertThrows(ApiException.class, () -> fetch(leader));

        assertEquals(Errors.THROTTLING_QUOTA_EXCEEDED, failure.error());
        assertEquals(250, leader.throttleMs());
    }

    @Test
    void shouldSendTheIsolationLevelAndTheLeaderEpochOfTheTarget() throws InterruptedException {
        List<String> requests = new CopyOnWriteArrayList<>();
        broker.serve(ApiKeys.FETCH, message -> {
            FetchRequestData request = (FetchRequestData) message;
            requests.add(request.isolationLevel() + " "
                    + request.topics().get(0).partitions().get(0).currentLeaderEpoch());
            return response(new PartitionData());
        });

        fetch(leader(BY_NAME));
        fetch(leader(PartitionTarget.committed(ORDERS, new Uuid(1, 1))));

        assertEquals(List.of("0 -1", "1 0"), requests);
    }

    @Test
    void shouldRefuseAnotherTopicWithTheSameName() {
        broker.serve(ApiKeys.METADATA, request -> {
            MetadataResponseData response = (MetadataResponseData) broker.metadata(request);
            response.topics().forEach(topic -> topic.setTopicId(new Uuid(2, 2)));
            return response;
        });

        ApiException failure =
                assertThrows(ApiException.class, () -> leader(PartitionTarget.committed(ORDERS, new Uuid(1, 1))));

        assertEquals(Errors.INCONSISTENT_TOPIC_ID, failure.error());
    }

    @Test
    void shouldTimeOutWithoutALeader() {
        broker.forget("orders");

        TimeoutException failure =
                assertThrows(TimeoutException.class, () -> client.awaitLeader(BY_NAME, client.nowMs() + 50));

        assertEquals("The leader of orders-0 did not answer in time", failure.getMessage());
    }

    private PartitionLeader leader(PartitionTarget target) throws InterruptedException {
        return client.awaitLeader(target, client.nowMs() + TIMEOUT_MS);
    }

    private static PartitionData fetch(PartitionLeader leader) throws InterruptedException {
        return leader.fetch(0, -1, 1, 0, TIMEOUT_MS);
    }

    private static FetchResponseData response(PartitionData data) {
        return new FetchResponseData().setResponses(List.of(new FetchableTopicResponse().setPartitions(List.of(data))));
    }
}
