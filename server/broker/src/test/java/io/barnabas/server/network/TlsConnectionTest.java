package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.message.MetadataResponseData;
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
import org.junit.jupiter.params.provider.ValueSource;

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

    /** A producer with acks=0 closes its connection at once, also if the disk is slow. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldBeginTheRequestsOfAClientThatHasClosedItsSocket(boolean usesTls) throws Exception {
        // Given
        int requests = 20;
        BlockingQueue<RequestContext> begun = new LinkedBlockingQueue<>();
        try (TestSocketServer broker = new TestSocketServer.Builder()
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
                if (i == 1) {
                    // Meanwhile the broker sees the end of the connection, while the other requests are still waiting.
                    assertNull(begun.poll(200, TimeUnit.MILLISECONDS), "the second request waits for the first");
                }
                next.noResponse();
            }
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
