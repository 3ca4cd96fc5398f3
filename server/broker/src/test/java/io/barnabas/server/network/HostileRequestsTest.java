package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.RequestHeader;
import io.barnabas.common.security.SecurityProtocol;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Requests that claim to be larger than they are, or that are as large as they can be. Every listener decodes them alike. */
@Timeout(120)
@Tag("slow")
class HostileRequestsTest {
    /** A clock that runs five times as fast, because a request may stall for some seconds. */
    private static final Time FAST = new Time() {
        private final long startNs = System.nanoTime();

        @Override
        public long milliseconds() {
            return System.currentTimeMillis();
        }

        @Override
        public long nanoseconds() {
            return startNs + 5 * (System.nanoTime() - startNs);
        }
    };

    private AttackedBroker broker = new AttackedBroker(SecurityProtocol.PLAINTEXT, Time.SYSTEM);

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void shouldHoldLittleForManyHalfAnnouncedLargeRequests() {
        // Given
        broker.close();
        broker = new AttackedBroker(SecurityProtocol.PLAINTEXT, FAST);
        byte[] head = Arrays.copyOf(TestClient.produce(1, 100), 300_000);
        ByteBuffer.wrap(head).putInt(0, AttackedBroker.MAX_REQUEST_BYTES);
        // When
        for (int i = 0; i < 200; i++) {
            broker.connect().trySend(head);
        }
        // Then: usual requests have their half of the memory, and those that stall are closed to let the next ones try.
        try (TestClient usual = broker.connect()) {
            usual.send(TestClient.produce(1, 1024 * 1024));
            usual.receive();
        }
        SocketServerTest.await(() -> broker.connectionCount() < 190);
        assertTrue(broker.queuedRequestBytes() <= 10L * 1024 * 1024, () -> "reserved " + broker.queuedRequestBytes());
        broker.assertHarmless("half-announced 100 MB requests");
    }

    @Test
    void shouldFinishLargeRequestsThoughTheyExceedMemoryTogether() {
        // Given
        byte[] large = TestClient.produce(1, 6 * 1024 * 1024);
        int step = 512 * 1024;
        List<TestClient> clients = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            clients.add(broker.connect());
        }
        // When
        List<Thread> senders = clients.stream()
                .map(client -> new Thread(() -> {
                    for (int from = 0; from < large.length; from += step) {
                        client.send(large, from, Math.min(step, large.length - from));
                    }
                }))
                .toList();
        senders.forEach(Thread::start);
        // Then
        clients.forEach(TestClient::receive);
        SocketServerTest.await(() -> broker.queuedRequestBytes() == 0);
        broker.assertHarmless("large requests");
    }

    @Test
    void shouldRefuseTwentyMillionTaggedFieldsInAHeader() {
        // Given: all of them are really sent, or none.
        ByteBuf head = Unpooled.buffer();
        head.writeShort(ApiKeys.METADATA.id).writeShort(12).writeInt(1).writeShort(-1);
        head.writeBytes(new byte[] {(byte) 0x80, (byte) 0xda, (byte) 0xc4, 0x09});
        for (int sentBytes : new int[] {60_000_000, 100}) {
            try (TestClient client = broker.connect()) {
                // When
                sendPadded(client, ByteBufUtil.getBytes(head), 60_000_000, sentBytes);
                // Then
                assertTrue(sentBytes < 1000 || client.isClosedByServer());
            }
        }
        broker.memory.assertAllocationBounded("tagged fields");
        broker.assertHarmless("tagged fields");
    }

    @Test
    void shouldRefuseArraysClaimingTwoBillionElementsInEveryApiAndVersion() {
        byte[] claim = {0x7f, (byte) 0xff, (byte) 0xff, (byte) 0xff};
        byte[] compactClaim = {(byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 7};
        int sent = 0;
        for (ApiKeys api : ApiKeys.zkBrokerApis()) {
            for (short version = api.oldestVersion(); version <= api.latestVersion(); version++) {
                // Given
                boolean flexible = api.requestHeaderVersion(version) == 2;
                int[] offsets = version % 2 == 0
                        ? new int[] {0, 2, 5, 7, 10, 13, 18, 24}
                        : new int[] {1, 4, 6, 8, 12, 14, 21, 30};
                for (int offset : offsets) {
                    byte[] body = new byte[offset + 64];
                    byte[] count = flexible ? compactClaim : claim;
                    System.arraycopy(count, 0, body, offset, count.length);
                    try (TestClient client = broker.connect()) {
                        // When
                        client.trySend(request(api, version, body));
                        client.socket.shutdownOutput();
                        // Then: the connection is closed, whether or not the request could be parsed.
                        assertTrue(client.isClosedByServer(), api + " " + version);
                        sent++;
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            }
        }
        System.out.println(sent + " hostile requests");
        broker.assertHarmless("arrays");
    }

    @Test
    void shouldBoundTheObjectsOfARequestFullOfTinyElements() {
        // Given: 7 MB that are really there, in elements of as few bytes as the API allows.
        byte[] topics = new byte[7_000_000];
        ByteBuffer.wrap(topics).putInt(topics.length / 2 - 8);
        for (short version : new short[] {0, 1, 4}) {
            try (TestClient client = broker.connect()) {
                // When
                client.trySend(request(ApiKeys.METADATA, version, topics));
                // Then
                assertTrue(client.isClosedByServer());
            }
        }
        broker.memory.assertAllocationBounded("tiny elements");
        broker.assertHarmless("tiny elements");
    }

    @Test
    void shouldRefuseRequestsTooLargeForTheirApiBeforeReadingThem() {
        // Given
        byte[] head = new byte[100];
        ByteBuffer.wrap(head).putShort(ApiKeys.CREATE_TOPICS.id).putShort((short) 2);
        try (TestClient client = broker.connect()) {
            // When
            sendPadded(client, head, 20_000_000, 20_000_000);
            // Then
            assertTrue(client.isClosedByServer());
        }
        broker.memory.assertAllocationBounded("a large CreateTopics");
        broker.assertHarmless("a large CreateTopics");
    }

    /** Announces a frame, and sends its head and then zeros up to a number of bytes, as far as they are taken. */
    private static void sendPadded(TestClient client, byte[] head, int frameBytes, int sentBytes) {
        client.trySend(ByteBuffer.allocate(4 + head.length)
                .putInt(frameBytes)
                .put(head)
                .array());
        byte[] zeros = new byte[10_000];
        for (int sent = head.length; sent < sentBytes; sent += zeros.length) {
            client.trySend(zeros);
        }
    }

    private static byte[] request(ApiKeys api, short version, byte[] body) {
        ByteBuf buffer = Unpooled.buffer(body.length + 64);
        buffer.writeInt(0);
        new RequestHeader(api, version, 1, "rude").write(new MessageWriter(buffer));
        buffer.writeBytes(body);
        buffer.setInt(0, buffer.readableBytes() - 4);
        return ByteBufUtil.getBytes(buffer);
    }
}
