package io.barnabas.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.barnabas.clients.BootstrapException.Cause;
import io.barnabas.common.Node;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.ClientSecurity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.Selector;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two bootstrap servers: the first takes connections and never answers, nothing listens at the second. */
class ConnectionsTest {
    private static final long BOOTSTRAP_TIMEOUT_MS = 3000;

    private ServerSocket silent;
    private Selector selector;
    private Node first;
    private Node second;

    @BeforeEach
    void start() throws IOException {
        selector = Selector.open();
        silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        first = new Node(-1, "127.0.0.1", silent.getLocalPort());
        try (ServerSocket closed = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            second = new Node(-2, "127.0.0.1", closed.getLocalPort());
        }
    }

    @AfterEach
    void stop() throws IOException {
        silent.close();
        selector.close();
    }

    private Connections connections(Node... servers) {
        ClientSettings settings = new ClientSettings(
                "test",
                30_000,
                new Backoff(50, 1000),
                new Backoff(100, 1000),
                10_000,
                BOOTSTRAP_TIMEOUT_MS,
                1,
                -1,
                -1,
                ClientSecurity.PLAINTEXT);
        return new Connections(settings, List.of(servers), selector, new ClientLogger(""));
    }

    private static void refuse(Connections connections, Node server, long nowMs) {
        connections.maybeConnect(server, nowMs);
        connections.onLost(connections.get(server.id()), nowMs);
    }

    @Test
    void shouldTryTheNextServerWhenTheFirstIsSilentForAMoment() {
        Connections connections = connections(first, second);
        connections.maybeConnect(first, 0);
        assertEquals(first, connections.leastLoaded(ClusterMetadata.empty(), 100));
        assertEquals(150, connections.timeToNextDeadlineMs(100));
        assertEquals(second, connections.leastLoaded(ClusterMetadata.empty(), 250));
    }

    @Test
    void shouldCloseATlsConnectionThatIsStillConnecting() throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        engine.beginHandshake();
        Connection connection = Connection.start(
                first,
                (InetSocketAddress) silent.getLocalSocketAddress(),
                new SocketBuffers(-1, -1),
                engine,
                selector,
                0);

        connection.close();

        assertEquals(Connection.State.CLOSED, connection.state());
    }

    @Test
    void shouldTryTheNextServerWhenTheFirstRefuses() {
        Connections connections = connections(second, first);
        refuse(connections, second, 1);
        assertNull(connections.bootstrapFailure(2));
        assertEquals(first, connections.leastLoaded(ClusterMetadata.empty(), 2));
    }

    @Test
    void shouldGiveUpEarlyOnlyWhenEveryServerRefuses() {
        Connections refused = connections(second);
        refuse(refused, second, 0);
        assertNull(refused.bootstrapFailure(BOOTSTRAP_TIMEOUT_MS - 1));
        assertNotNull(refused.bootstrapFailure(BOOTSTRAP_TIMEOUT_MS));

        Connections oneSilent = connections(first, second);
        oneSilent.maybeConnect(first, 0);
        refuse(oneSilent, second, 250);
        assertNull(oneSilent.bootstrapFailure(BOOTSTRAP_TIMEOUT_MS));
        assertEquals(
                List.of(Cause.NO_RESPONSE, Cause.REFUSED),
                oneSilent.bootstrapFailure(30_000).failures().stream()
                        .map(BootstrapException.Failure::cause)
                        .toList());
    }

    @Test
    void shouldForgetARefusedLoginWhenItCanBeTriedAgain() {
        // Given
        ApiException refusal = Errors.SASL_AUTHENTICATION_FAILED.exception();
        Connections connections = connections(first);
        connections.maybeConnect(first, 0);

        // When
        connections.onRefused(connections.get(first.id()), refusal, 0);

        // Then
        assertSame(refusal, connections.refusal(first.id(), 99));
        assertSame(refusal, connections.refusal(ClusterMetadata.empty(), 99));
        assertNull(connections.refusal(first.id(), 100));
        connections.maybeConnect(first, 100);
        connections.get(first.id()).ready(Long.MAX_VALUE);
        connections.onConnected(connections.get(first.id()));
        connections.onLost(connections.get(first.id()), 200);
        assertNull(connections.refusal(first.id(), 201));
    }
}
