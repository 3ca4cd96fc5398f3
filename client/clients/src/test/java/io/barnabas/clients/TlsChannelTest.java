package io.barnabas.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.errors.SslAuthenticationException;
import io.barnabas.common.security.tls.TlsConfig.ClientAuth;
import io.barnabas.common.security.tls.TlsContext;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two ends of a connection whose sockets take and return a few bytes at a time. */
@Timeout(120)
@Tag("slow")
class TlsChannelTest {
    private static final int MAX_BUFFERED_BYTES = 5000;

    private final long seed = Long.getLong("seed", 1);
    private final Random random = new Random(seed);

    /** One direction of the network. */
    private final class Wire {
        private final ByteBuffer bytes = ByteBuffer.allocate(MAX_BUFFERED_BYTES);
        private boolean closed;
        private boolean congested = true;

        int write(ByteBuffer from) {
            return transfer(from, bytes, congested ? random.nextInt(MAX_BUFFERED_BYTES) : MAX_BUFFERED_BYTES);
        }

        int read(ByteBuffer into) {
            bytes.flip();
            int count = transfer(bytes, into, random.nextInt(MAX_BUFFERED_BYTES));
            bytes.compact();
            return count == 0 && closed && bytes.position() == 0 ? -1 : count;
        }

        private static int transfer(ByteBuffer from, ByteBuffer into, int maxBytes) {
            int count = Math.min(maxBytes, Math.min(from.remaining(), into.remaining()));
            into.put(from.slice(from.position(), count));
            from.position(from.position() + count);
            return count;
        }
    }

    private record Socket(Wire in, Wire out) implements ByteChannel {
        @Override
        public int read(ByteBuffer into) {
            return in.read(into);
        }

        @Override
        public int write(ByteBuffer from) {
            return out.write(from);
        }

        @Override
        public boolean isOpen() {
            return !out.closed;
        }

        @Override
        public void close() {
            out.closed = true;
        }
    }

    private final Wire toServer = new Wire();
    private final Wire toClient = new Wire();
    private TlsChannel client;
    private TlsChannel server;

    private void connect(Map<String, String> clientSettings, ClientAuth clientAuth) throws IOException {
        TlsContext context = TestTls.client(clientSettings);
        client = new TlsChannel(new Socket(toClient, toServer), context.newClientEngine("localhost", 9093));
        server = new TlsChannel(
                new Socket(toServer, toClient), TestTls.server(clientAuth).newServerEngine());
    }

    private void shakeHands() throws IOException {
        boolean done = false;
        while (!done) {
            done = client.handshake();
            done &= server.handshake();
        }
    }

    private byte[] randomBytes(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Sends frames of two parts from one end to the other. */
    private void exchange(TlsChannel from, TlsChannel to) throws IOException {
        for (int round = 0; round < 20; round++) {
            byte[] head = randomBytes(random.nextInt(100));
            byte[] body = randomBytes(1 + random.nextInt(60_000));
            ByteBuffer[] frame = {ByteBuffer.wrap(head), ByteBuffer.wrap(body)};
            ByteArrayOutputStream expected = new ByteArrayOutputStream();
            expected.write(head);
            expected.write(body);
            ByteBuffer received = ByteBuffer.allocate(head.length + body.length);
            boolean written = false;
            while (!written || received.hasRemaining()) {
                written = written || from.write(frame);
                int limit = Math.min(received.capacity(), received.position() + 1 + random.nextInt(40_000));
                to.read(received.limit(limit));
                received.limit(received.capacity());
            }
            assertArrayEquals(expected.toByteArray(), received.array(), () -> "seed " + seed);
            assertTrue(from.flush());
        }
    }

    @Test
    void shouldCarryFramesOverASocketThatTakesAFewBytesAtATime() throws IOException {
        connect(TestTls.withCertificate(), ClientAuth.REQUIRED);

        shakeHands();

        exchange(client, server);
        exchange(server, client);
        exchange(client, server);
    }

    @Test
    void shouldTellThePeerTheEnd() throws IOException {
        // Given
        connect(TestTls.trusting(), ClientAuth.NONE);
        shakeHands();
        exchange(server, client);

        // When
        while (toServer.bytes.position() > 0) {
            server.read(ByteBuffer.allocate(10));
        }
        client.close();

        // Then
        int count = 0;
        while (count == 0) {
            count = server.read(ByteBuffer.allocate(10));
        }
        assertEquals(-1, count);
    }

    @Test
    void shouldRefuseAnUntrustedCertificate() throws IOException {
        connect(Map.of(), ClientAuth.NONE);

        RefusedException refused = assertThrows(RefusedException.class, this::shakeHands);

        assertInstanceOf(SslAuthenticationException.class, refused.failure());
        assertTrue(refused.failure().getCause().getMessage().contains("PKIX path building failed"), refused.toString());
    }

    @Test
    void shouldReportThatTheServerRefusesTheClientAfterTheHandshake() throws IOException {
        // Given TLS 1.3, in which the client finishes first
        connect(TestTls.trusting(), ClientAuth.REQUIRED);
        assertThrows(RefusedException.class, this::shakeHands);

        // When the socket takes the whole alert: closing does not wait for it
        toClient.congested = false;
        server.close();

        // Then
        assertThrows(RefusedException.class, () -> {
            while (client.read(ByteBuffer.allocate(10)) == 0) {
                client.write(new ByteBuffer[] {ByteBuffer.allocate(10)});
            }
        });
    }

    @Test
    void shouldNotWaitForAPeerThatHasClosedTheConnection() throws IOException {
        connect(TestTls.trusting(), ClientAuth.NONE);
        toClient.closed = true;

        assertThrows(EOFException.class, () -> {
            while (!client.handshake()) {
                toServer.bytes.clear();
            }
        });
    }
}
