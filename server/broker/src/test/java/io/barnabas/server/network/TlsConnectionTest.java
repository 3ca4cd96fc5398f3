package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.network.NetworkTransport;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.common.security.tls.TlsContext;
import io.barnabas.common.security.tls.TlsKeys;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.security.listener.ListenerSecurity;
import io.barnabas.server.security.listener.ListenerSecurity.LoginLimits;
import io.barnabas.server.security.plugin.ListenerPlugins;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code scripts/test-certificates} makes the certificate. */
@Timeout(60)
@Tag("slow")
class TlsConnectionTest {

    private static TlsConfig tls() throws URISyntaxException {
        String certificate = Path.of(
                        TlsConnectionTest.class.getResource("localhost.p12").toURI())
                .toString();
        return TlsConfig.of(ConfigDef.of(TlsKeys.ofClients())
                .parse(Map.of(
                        "ssl.keystore.location",
                        certificate,
                        "ssl.keystore.password",
                        "secret",
                        "ssl.truststore.location",
                        certificate,
                        "ssl.truststore.password",
                        "secret")));
    }

    private static ListenerSecurity security() throws URISyntaxException {
        return new ListenerSecurity(
                SecurityProtocol.SSL,
                TlsContext.forServer(tls()),
                UnaryOperator.identity(),
                null,
                new LoginLimits(Integer.MAX_VALUE, 0),
                ListenerPlugins.NONE);
    }

    /**
     * A producer with acks=0 closes its connection at once, also if the disk is slow. Its kernel then resets the connection when the
     * broker sends anything: a response, or the end of TLS.
     */
    @ParameterizedTest
    @CsvSource({
        "best, false, false", "best, false, true", "best, true, false",
        "nio, false, false", "nio, false, true", "nio, true, false"
    })
    void shouldBeginTheRequestsOfAClientThatHasClosedItsSocket(String transport, boolean usesTls, boolean answersFirst)
            throws Exception {
        // Given
        int requests = 20;
        BlockingQueue<RequestContext> begun = new LinkedBlockingQueue<>();
        try (TestSocketServer broker = new TestSocketServer.Builder()
                        .transport(transport.equals("nio") ? NetworkTransport.nio() : NetworkTransport.best())
                        .security(usesTls ? security() : ListenerSecurity.PLAINTEXT)
                        .with(ApiKeys.PRODUCE, false, (context, request) -> begun.add(context))
                        .start();
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), broker.port())) {
            // When
            try (TestClient client = new TestClient(
                    usesTls ? TlsContext.forClient(tls()).newClientSocket(socket, "localhost") : socket)) {
                client.requestMetadata(0);
                for (int i = 1; i <= requests; i++) {
                    client.send(TestClient.produce(i, 100));
                }
            }

            // Then
            for (int i = 1; i <= requests; i++) {
                RequestContext next = begun.poll(10, TimeUnit.SECONDS);
                assertNotNull(next, "request " + i);
                if (i <= 2) {
                    // Meanwhile the broker sees the end of the connection, while the other requests are still waiting.
                    assertNull(begun.poll(200, TimeUnit.MILLISECONDS), "a request waits for the one before");
                    assertEquals(1, broker.connectionCount(), "the connection counts while it has requests");
                }
                if (i == 1 && answersFirst) {
                    next.respond(new ProduceResponseData());
                } else {
                    next.noResponse();
                }
            }
            Await.until("the end of the connection", () -> broker.connectionCount() == 0);
        }
    }

    @Test
    void shouldDropTheRequestsBehindAResponseThatCannotBeSent() throws Exception {
        // Given
        int requests = 20;
        BlockingQueue<RequestContext> begun = new LinkedBlockingQueue<>();
        try (TestSocketServer broker = new TestSocketServer.Builder()
                .with(ApiKeys.PRODUCE, false, (context, request) -> begun.add(context))
                .start()) {
            try (TestClient client = broker.connect()) {
                client.requestMetadata(0);
                for (int i = 1; i <= requests; i++) {
                    client.send(TestClient.produce(i, 100));
                }
            }

            // When the broker answers until it has noticed the reset
            for (boolean connected = true; connected && broker.connectionCount() > 0; ) {
                RequestContext next = begun.poll(10, TimeUnit.MILLISECONDS);
                if (next != null) {
                    connected = next.isConnected();
                    next.respond(new ProduceResponseData());
                }
            }

            // Then no further request holds the connection
            Await.until("the end of the connection", () -> broker.connectionCount() == 0);
        }
    }

    @Test
    void shouldCloseWhenTheLastRequestEndsWithoutAResponse() throws Exception {
        // Given
        BlockingQueue<RequestContext> begun = new LinkedBlockingQueue<>();
        try (TestSocketServer broker = new TestSocketServer.Builder()
                        .security(security())
                        .with(ApiKeys.PRODUCE, true, (context, request) -> begun.add(context))
                        .start();
                TestClient client = new TestClient(
                        TlsContext.forClient(tls()).newClientSocket(new StaysOpen(broker.port()), "localhost"))) {
            client.send(TestClient.produce(1, 100));
            client.socket.shutdownOutput();
            RequestContext last = begun.take();
            assertNull(begun.poll(200, TimeUnit.MILLISECONDS), "meanwhile the broker sees the end of TLS");
            // When
            last.noResponse();
            // Then
            Await.until("the end of the connection", () -> broker.connectionCount() == 0);
        }
    }

    /** The JDK ends TLS and the socket below it together. Here only TLS ends. */
    private static final class StaysOpen extends Socket {
        StaysOpen(int port) throws IOException {
            super(InetAddress.getLoopbackAddress(), port);
            setSoTimeout(5_000);
        }

        @Override
        public void shutdownOutput() {}
    }

    /** Python's asyncio waits 30 s for the broker to close the socket. */
    @Test
    void shouldAnswerAndCloseWhenTheClientEndsTls() throws IOException, URISyntaxException {
        // Given
        int requests = 300;
        try (TestSocketServer broker =
                        new TestSocketServer.Builder().security(security()).start();
                TestClient client = new TestClient(
                        TlsContext.forClient(tls()).newClientSocket(new StaysOpen(broker.port()), "localhost"))) {
            for (int i = 0; i < requests; i++) {
                client.send(TestClient.metadata(i));
            }
            // When
            client.socket.shutdownOutput();
            // Then
            for (int i = 0; i < requests; i++) {
                client.receive(ApiKeys.METADATA, TestClient.METADATA_VERSION, i, new MetadataResponseData());
            }
            assertTrue(client.isClosedByServer());
        }
    }
}
