package io.barnabas.server.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.ApiVersionsResponseData.ApiVersion;
import io.barnabas.common.message.ListGroupsRequestData;
import io.barnabas.common.message.ListGroupsResponseData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.metadata.EndPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BrokerClientTest {
    private static final int BROKER = 1;
    private static final int NO_BROKER = 2;

    private final ScheduledThreadPoolExecutor loop = new ScheduledThreadPoolExecutor(1);
    private final List<Link> links = new ArrayList<>();
    private final BrokerClient client = client(BrokerClient.DEFAULT_TIMEOUT_MS);
    /** Why the broker does not answer; null if it does. */
    private LinkException.Cause failure;

    private short knownVersion = 3;
    private int port = 9092;
    private boolean registered = true;
    private int lastVersion;
    private int lastTimeoutMs;

    @AfterEach
    void stop() {
        loop.shutdownNow();
    }

    private BrokerClient client(int timeoutMs) {
        return new BrokerClient(
                this::open,
                id -> id == NO_BROKER || !registered
                        ? null
                        : new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "host", port),
                "test",
                timeoutMs);
    }

    private BrokerLink open(int brokerId, EndPoint endPoint, String clientId) {
        Link link = new Link();
        links.add(link);
        return link;
    }

    private final class Link implements BrokerLink {
        private boolean closed;

        @Override
        public ScheduledExecutorService loop() {
            return loop;
        }

        @Override
        public void send(ApiMessage request, short version, int timeoutMs, ResponseHandler handler) {
            if (closed || failure != null) {
                handler.onFailure(new LinkException(closed ? LinkException.Cause.CLOSED : failure, "no answer"));
            } else if (request instanceof ApiVersionsRequestData) {
                handler.onResponse(
                        new ApiVersionsResponseData()
                                .setApiKeys(List.of(new ApiVersion()
                                        .setApiKey(new ListGroupsRequestData().apiKey())
                                        .setMaxVersion(knownVersion))),
                        () -> {});
            } else {
                lastVersion = version;
                lastTimeoutMs = timeoutMs;
                handler.onResponse(new ListGroupsResponseData(), () -> {});
            }
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private ListGroupsResponseData sendRequest(int brokerId) {
        return BrokerClient.await(
                client.send(brokerId, new ListGroupsRequestData(), 4, (ListGroupsResponseData response) -> response));
    }

    @Test
    void shouldUseTheNewestVersionThatBothBrokersKnow() {
        sendRequest(BROKER);
        assertEquals(3, lastVersion);
        knownVersion = 9;
        sendRequest(BROKER + 10);
        assertEquals(4, lastVersion);
    }

    @Test
    void shouldWaitAsLongAsItsOwnerAllows() {
        sendRequest(BROKER);
        assertEquals(5_000, lastTimeoutMs);
        BrokerClient.await(client(25_000).send(BROKER, new ListGroupsRequestData(), 4, r -> r));
        assertEquals(25_000, lastTimeoutMs);
    }

    @Test
    void shouldNotAskABrokerThatIsNotRunning() {
        assertNull(sendRequest(NO_BROKER));
    }

    @Test
    void shouldConnectAgainAfterTheConnectionBroke() {
        failure = LinkException.Cause.DISCONNECTED;
        assertNull(sendRequest(BROKER));
        failure = null;
        assertNotNull(sendRequest(BROKER));
    }

    @Test
    void shouldFollowABrokerToItsNewAddress() {
        sendRequest(BROKER);
        port++;
        knownVersion = 2;

        assertNotNull(sendRequest(BROKER));
        assertTrue(links.get(0).closed);
        assertEquals(2, lastVersion);
    }

    @Test
    void shouldReadTheVersionsAgainAfterABrokerWasAway() {
        sendRequest(BROKER);
        registered = false;
        assertNull(sendRequest(BROKER));
        knownVersion = 4;
        registered = true;

        assertNotNull(sendRequest(BROKER));
        assertEquals(4, lastVersion);
        assertTrue(links.get(0).closed);
    }

    @Test
    void shouldSendAFixedVersionAtOnceAfterATimeOut() {
        failure = LinkException.Cause.TIMED_OUT;
        assertNull(BrokerClient.await(client.sendInVersion(BROKER, new ListGroupsRequestData(), (short) 4)));
        failure = null;

        assertNotNull(BrokerClient.await(client.sendInVersion(BROKER, new ListGroupsRequestData(), (short) 4)));
        assertEquals(4, lastVersion);
    }

    @Test
    void shouldNotWaitForASilentBrokerAgainAndAgain() {
        // Given
        failure = LinkException.Cause.TIMED_OUT;
        assertNull(sendRequest(BROKER));
        failure = null;

        // When
        assertNull(sendRequest(BROKER));
        assertNull(sendRequest(BROKER));

        // Then
        assertEquals(1, links.size());
        loop.getQueue().forEach(Runnable::run);
        assertNotNull(sendRequest(BROKER));
    }
}
