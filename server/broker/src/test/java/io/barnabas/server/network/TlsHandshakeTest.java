package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.security.SecurityProtocol;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients that begin TLS handshakes and do not end them, or begin them again and again. */
@Timeout(60)
class TlsHandshakeTest {
    private static final int IDLE_CLIENTS = 2_000;

    @Test
    void shouldServeOthersDuringThousandsOfIdleHandshakes() {
        byte[] hello = TestSecurity.clientHello();
        try (AttackedBroker broker = new AttackedBroker(SecurityProtocol.SSL, Time.SYSTEM)) {
            for (int i = 0; i < IDLE_CLIENTS; i++) {
                // The broker has answered some of them.
                broker.connect().send(hello, 0, i % 20 == 0 ? hello.length : 1 + i % (hello.length - 1));
            }
            broker.assertOpen(IDLE_CLIENTS);
            broker.assertHarmless(IDLE_CLIENTS + " idle handshakes");
        }
    }

    @Test
    void shouldRefuseASecondHandshake() throws IOException {
        assertTrue(isClosedAfterHandshakes("TLSv1.2", 1));
    }

    /** With TLS 1.3, the method of a second handshake asks for new keys. */
    @Test
    void shouldLimitRequestsForNewKeys() throws IOException {
        assertFalse(isClosedAfterHandshakes("TLSv1.3", ClientSslHandler.MAX_EMPTY_RECORDS / 2));
        assertTrue(isClosedAfterHandshakes("TLSv1.3", ClientSslHandler.MAX_EMPTY_RECORDS + 1));
    }

    /** Collects what is written, so that many records arrive with one read. */
    private static final class BatchingSocket extends Socket {
        private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
        private boolean collecting;

        BatchingSocket(int port) throws IOException {
            super(InetAddress.getLoopbackAddress(), port);
            setSoTimeout(10_000);
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(byte[] bytes, int from, int length) throws IOException {
                    (collecting ? batch : out).write(bytes, from, length);
                }
            };
        }
    }

    /** BoringSSL has its own limit, but only for records that follow each other. */
    @Test
    void shouldLimitRequestsForNewKeysBetweenOtherRecords() throws IOException {
        // Given
        try (TestSocketServer broker = new TestSocketServer.Builder()
                        .security(TestSecurity.listener(SecurityProtocol.SSL))
                        .start();
                BatchingSocket socket = new BatchingSocket(broker.port());
                TestClient client = TestSecurity.connect(SecurityProtocol.SSL, new TestClient(socket))) {
            client.requestMetadata(0);
            socket.collecting = true;
            for (int i = 0; i <= ClientSslHandler.MAX_EMPTY_RECORDS; i++) {
                ((SSLSocket) client.socket).startHandshake();
                client.send(TestClient.metadata(i));
            }
            socket.collecting = false;
            // When
            socket.batch.writeTo(socket.getOutputStream());
            // Then
            assertTrue(client.isClosedByServer());
        }
    }

    private static boolean isClosedAfterHandshakes(String version, int handshakes) throws IOException {
        try (TestSocketServer broker = new TestSocketServer.Builder()
                        .security(TestSecurity.listener(SecurityProtocol.SSL))
                        .start();
                TestClient client = TestSecurity.connect(SecurityProtocol.SSL, broker.connect())) {
            SSLSocket socket = (SSLSocket) client.socket;
            socket.setEnabledProtocols(new String[] {version});
            client.requestMetadata(1);
            try {
                for (int i = 0; i < handshakes; i++) {
                    socket.startHandshake();
                }
                client.requestMetadata(2);
                return false;
            } catch (IOException | RuntimeException closed) {
                return client.isClosedByServer();
            }
        }
    }
}
