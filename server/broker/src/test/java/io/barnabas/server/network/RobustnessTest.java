package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.security.SecurityProtocol;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks on real sockets that an unauthenticated peer costs one connection and bounded memory, and that a normal producer is
 * still served.
 */
@Timeout(120)
@ParameterizedClass
@EnumSource(SecurityProtocol.class)
@Tag("slow")
class RobustnessTest {
    private final SecurityProtocol protocol;
    private final AttackedBroker broker;

    RobustnessTest(SecurityProtocol protocol) {
        this.protocol = protocol;
        this.broker = new AttackedBroker(protocol, Time.SYSTEM);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void shouldCloseOnGarbage() {
        long seed = Long.getLong("seed", 1);
        System.out.println("RobustnessTest.shouldCloseOnGarbage seed " + seed);
        Random random = new Random(seed);
        for (int i = 0; i < 50; i++) {
            // Given
            byte[] garbage = new byte[100 + random.nextInt(10_000)];
            random.nextBytes(garbage);
            garbage[0] = (byte) (garbage[0] | (random.nextBoolean() ? 0x80 : 0x40));
            try (TestClient client = broker.connect()) {
                // When
                client.trySend(garbage);
                // Then
                assertTrue(client.isClosedByServer(), "seed " + seed);
            }
        }
        broker.assertHarmless("garbage");
    }

    @Test
    void shouldCloseOnOtherProtocolsAndImpossibleLengths() {
        List<byte[]> heads = new ArrayList<>(List.of(
                "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
                "SSH-2.0-OpenSSH_9.2\r\n".getBytes(StandardCharsets.US_ASCII),
                "ruok".getBytes(StandardCharsets.US_ASCII),
                ByteBuffer.allocate(8).putInt(Integer.MAX_VALUE).array(),
                ByteBuffer.allocate(8)
                        .putInt(AttackedBroker.MAX_REQUEST_BYTES + 1)
                        .array(),
                ByteBuffer.allocate(8).putInt(-1).array(),
                ByteBuffer.allocate(8).putInt(Integer.MIN_VALUE).array(),
                new byte[4],
                ByteBuffer.allocate(11).putInt(7).array(),
                // A TLS record with an impossible message.
                new byte[] {0x16, 3, 1, 0, 4, 99, 0, 0, 0}));
        if (!protocol.usesTls()) {
            heads.add(TestSecurity.clientHello());
        }
        for (byte[] head : heads) {
            // Given
            try (TestClient client = broker.connect()) {
                // When
                client.trySend(head);
                // Then
                assertTrue(client.isClosedByServer(), Arrays.toString(head));
            }
        }
        broker.assertHarmless("other protocols");
    }

    @Test
    void shouldHoldLittleForIdleConnectionsAndHalfMessages() {
        // Given
        byte[] whole = protocol.usesTls() ? TestSecurity.clientHello() : TestClient.produce(1, 60_000);
        // When
        for (int i = 0; i < 400; i++) {
            TestClient client = broker.connect();
            if (i % 4 != 0) {
                client.send(whole, 0, 1 + i * 5 % (whole.length - 1));
            } else if (protocol == SecurityProtocol.PLAINTEXT) {
                client.requestMetadata(i);
            }
        }
        // Then
        broker.assertOpen(400);
        broker.assertHarmless("idle connections");
    }

    @Test
    void shouldStopReadingFromWhoDoesNotReadItsResponses() {
        // Given
        byte[] requests = new byte[200 * TestClient.metadata(1).length];
        for (int i = 0; i < 200; i++) {
            byte[] one = TestClient.metadata(i);
            System.arraycopy(one, 0, requests, i * one.length, one.length);
        }
        // When: each sends 100,000 requests if it can.
        List<Thread> senders = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            TestClient client = broker.connectSlowReader();
            Thread sender = new Thread(() -> {
                for (int j = 0; j < 500; j++) {
                    client.trySend(requests);
                }
            });
            sender.setDaemon(true);
            sender.start();
            senders.add(sender);
        }
        SocketServerTest.await(() -> senders.stream().noneMatch(s -> s.getState() == Thread.State.NEW));
        // Then
        broker.assertHarmless("slow readers");
    }
}
