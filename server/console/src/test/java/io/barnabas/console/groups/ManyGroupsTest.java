package io.barnabas.console.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.OffsetFetchRequestData;
import io.barnabas.common.message.OffsetFetchResponseData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.ResponseHandler;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ManyGroupsTest {
    private final BlockingQueue<ResponseHandler> waiting = new LinkedBlockingQueue<>();

    /** A link fails with more than 1,000 waiting requests, and four pages and the sampler share it. */
    @Test
    void shouldNotOverfillTheLinkToACoordinator() throws Exception {
        // Given
        FakeCluster cluster = new FakeCluster(1).topic("__consumer_offsets", List.of(1));
        EndPoint address = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "host", 9092);
        BrokerClient brokers = new BrokerClient((id, endPoint, clientId) -> new Link(), id -> address, "console", 1);
        ClusterGroups groups = new ClusterGroups(brokers, cluster.metadata::image, id -> 0, cluster.time);
        List<String> ids = IntStream.range(0, 1_234).mapToObj(Integer::toString).toList();
        FutureTask<Integer> read = new FutureTask<>(() -> groups.committed(ids).size());
        Thread page = new Thread(read);

        // When
        page.start();
        Await.until("the page waits", () -> !waiting.isEmpty() && page.getState() == Thread.State.WAITING);
        int atOnce = waiting.size();
        for (int i = 0; i < ids.size(); i++) {
            waiting.poll(1, TimeUnit.MINUTES).onResponse(new OffsetFetchResponseData(), () -> {});
        }

        // Then
        assertEquals(ids.size(), read.get(1, TimeUnit.MINUTES));
        assertTrue(5 * atOnce < 1_000, atOnce + " requests at once");
    }

    private final class Link implements BrokerLink {
        @Override
        public ScheduledExecutorService loop() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void send(ApiMessage request, short version, int timeoutMs, ResponseHandler handler) {
            if (request instanceof OffsetFetchRequestData) {
                waiting.add(handler);
            } else {
                handler.onResponse(new ApiVersionsResponseData(), () -> {});
            }
        }

        @Override
        public void close() {
            // There is no connection.
        }
    }
}
