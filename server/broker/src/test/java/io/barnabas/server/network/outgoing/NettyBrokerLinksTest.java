package io.barnabas.server.network.outgoing;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.message.AlterPartitionRequestData;
import io.barnabas.common.message.AlterPartitionResponseData;
import io.barnabas.common.message.ControlledShutdownRequestData;
import io.barnabas.common.message.ControlledShutdownResponseData;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.UpdateMetadataResponseData;
import io.barnabas.common.network.NetworkTransport;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.RequestHeader;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.security.ClientSecurity;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.LinkFailure;
import io.barnabas.metadata.EncodedUpdateMetadata;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.UpdateMetadata;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.LinkException.Cause;
import io.barnabas.server.link.ResponseHandler;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NettyBrokerLinksTest {
    private static final int TIMEOUT_MS = 10_000;
    private static final short V3 = 3;

    private final BlockingQueue<Integer> refused = new LinkedBlockingQueue<>();
    private final NettyBrokerLinks links =
            new NettyBrokerLinks(1, 1, 2_000, refused::add, Time.SYSTEM, endPoint -> ClientSecurity.PLAINTEXT);

    /** The result of a request. */
    private record Outcome(ApiMessage response, Runnable release, LinkException failure) {
        Cause why() {
            assertNotNull(failure, "it was answered: " + response);
            return failure.why();
        }
    }

    private static final class Outcomes implements ResponseHandler {
        private final BlockingQueue<Outcome> queue = new LinkedBlockingQueue<>();

        @Override
        public void onResponse(ApiMessage response, Runnable release) {
            queue.add(new Outcome(response, release, null));
        }

        @Override
        public void onFailure(LinkException failure) {
            queue.add(new Outcome(null, null, failure));
        }

        Outcome next() throws InterruptedException {
            Outcome outcome = queue.poll(TIMEOUT_MS, TimeUnit.MILLISECONDS);
            assertNotNull(outcome, "neither answer nor failure came");
            return outcome;
        }
    }

    @AfterEach
    void close() {
        links.close();
    }

    private BrokerLink to(int port) {
        return links.open(2, new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "127.0.0.1", port), "1");
    }

    private static void send(BrokerLink link, Outcomes outcomes, int timeoutMs) {
        link.send(new ControlledShutdownRequestData().setBrokerId(1), V3, timeoutMs, outcomes);
    }

    private static byte[] shutDown(RequestHeader request) {
        return ScriptedPeer.frame(request, new ControlledShutdownResponseData().setErrorCode((short) 7));
    }

    @Test
    void shouldSetTheReceiveBufferBeforeConnecting() {
        // Given
        BrokerLink link = to(1);

        // When
        link.setReceiveBufferBytes(20_000);

        // Then
        int bytes = receiveBufferBytesOfNewSocket(link);
        assertTrue(bytes == 20_000 || bytes == 40_000, "Linux doubles the size, but it is " + bytes);
    }

    @Test
    void shouldFailOnItsEventLoopIfNoSocketCanBeOpened() throws Exception {
        // Given a class that Netty cannot instantiate, which fails like a lack of file descriptors
        NetworkTransport nio = NetworkTransport.nio();
        var transport = new NetworkTransport(nio.name(), nio.io(), nio.serverChannel(), Unopenable.class);
        try (var broken =
                new NettyBrokerLinks(1, 1, 2_000, id -> {}, Time.SYSTEM, to -> ClientSecurity.PLAINTEXT, transport)) {
            BrokerLink link =
                    broken.open(2, new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "127.0.0.1", 1), "1");
            Outcomes outcomes = new Outcomes();

            // When
            send(link, outcomes, 2 * TIMEOUT_MS);

            // Then
            assertEquals(Cause.UNREACHABLE, outcomes.next().why());
            assertFalse(link.loop().submit(ThreadRules::mayBlock).get());
        }
    }

    public abstract static class Unopenable extends NioSocketChannel {}

    @Test
    void shouldLeaveTheReceiveBufferToTheSystemWithoutASize() {
        // Given
        NettyBrokerLink link = (NettyBrokerLink) to(1);

        // When
        link.setReceiveBufferBytes(-1);

        // Then
        assertNull(link.bootstrap().config().options().get(ChannelOption.SO_RCVBUF));
    }

    @Test
    void shouldSendKeepalivesWithTheSelectorOfTheJdk() {
        // Given
        Channel channel = new NioSocketChannel();

        // When
        new LinkConnection((NettyBrokerLink) to(1), channel).readDirectly();

        // Then
        Integer idleS = channel.config().getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE));
        // Older JDKs for Windows lack the option.
        assertEquals(2, idleS == null ? 2 : idleS);
        assertTrue(channel.config().getOption(ChannelOption.SO_KEEPALIVE));
        channel.unsafe().closeForcibly();
    }

    @Test
    void shouldLimitTheWaitForAcknowledgementsOnlyAfterTheFirstResponse() throws Exception {
        assumeTrue(Epoll.isAvailable());
        try (ScriptedPeer peer = new ScriptedPeer(NettyBrokerLinksTest::shutDown)) {
            // Given
            NettyBrokerLink link = (NettyBrokerLink) to(peer.port());
            Channel channel = link.bootstrap()
                    .handler(new ChannelInboundHandlerAdapter())
                    .connect("127.0.0.1", peer.port())
                    .sync()
                    .channel();
            LinkConnection connection = new LinkConnection(link, channel);
            channel.pipeline().addLast(connection);
            assertEquals(0, channel.config().getOption(EpollChannelOption.TCP_USER_TIMEOUT));
            Outcomes outcomes = new Outcomes();

            // When
            link.loop()
                    .execute(() -> connection.sendNow(
                            new PendingRequest(new ControlledShutdownRequestData(), V3, 0, outcomes)));
            assertNotNull(outcomes.next().response());

            // Then
            assertEquals(8_000, channel.config().getOption(EpollChannelOption.TCP_USER_TIMEOUT));
            assertEquals(6, channel.config().getOption(EpollChannelOption.TCP_KEEPCNT));
        }
    }

    @Test
    void shouldReportLastingFailuresButNoTimeOutsBesideAWorkingConnection() throws Exception {
        ManualTime time = new ManualTime();
        try (var own = new NettyBrokerLinks(1, 1, 2_000, id -> {}, time, to -> ClientSecurity.PLAINTEXT);
                ScriptedPeer peer = new ScriptedPeer(NettyBrokerLinksTest::shutDown)) {
            // Given
            var working = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "127.0.0.1", peer.port());
            var closed = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "127.0.0.1", 1);
            own.followAddresses((id, listener) -> id == 2 ? working : closed);
            Outcomes outcomes = new Outcomes();
            send(own.open(2, working, "1"), outcomes, TIMEOUT_MS);
            outcomes.next();

            // When
            for (int seconds : List.of(0, 9, 1)) {
                assertEquals(List.of(), own.failures());
                time.pass(seconds, TimeUnit.SECONDS);
                own.onNotConnected(2, working, true, "no connection in time");
                send(own.open(3, closed, "1"), outcomes, TIMEOUT_MS);
                outcomes.next();
            }

            // Then
            assertEquals(
                    List.of(new LinkFailure(3, "127.0.0.1:1", time.milliseconds() - 10_000, "it refuses connections")),
                    own.failures());
        }
    }

    @Test
    void shouldReportAPeerThatClosesEachConnectionUntilItResponds() throws Exception {
        ManualTime time = new ManualTime();
        AtomicBoolean repaired = new AtomicBoolean();
        try (var own = new NettyBrokerLinks(1, 1, 2_000, id -> {}, time, to -> ClientSecurity.PLAINTEXT);
                ScriptedPeer peer = new ScriptedPeer(request -> repaired.get() ? shutDown(request) : new byte[0])) {
            // Given
            var endPoint = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "127.0.0.1", peer.port());
            own.followAddresses((id, listener) -> endPoint);
            BrokerLink link = own.open(2, endPoint, "1");
            Outcomes outcomes = new Outcomes();
            for (int i = 0; i < 2; i++) {
                time.pass(10, TimeUnit.SECONDS);
                send(link, outcomes, TIMEOUT_MS);
                outcomes.next();
            }
            assertEquals(1, own.failures().size());

            // When
            repaired.set(true);
            send(link, outcomes, TIMEOUT_MS);
            outcomes.next();

            // Then
            assertEquals(List.of(), own.failures());
        }
    }

    private static int receiveBufferBytesOfNewSocket(BrokerLink link) {
        Bootstrap bootstrap = ((NettyBrokerLink) link).bootstrap().handler(new ChannelInboundHandlerAdapter());
        Channel channel = bootstrap.register().syncUninterruptibly().channel();
        try {
            return channel.config().getOption(ChannelOption.SO_RCVBUF);
        } finally {
            channel.close().syncUninterruptibly();
        }
    }

    @Test
    void shouldGetAnswersInTheOrderOfRequests() throws Exception {
        try (ScriptedPeer peer = new ScriptedPeer(request -> request.api() == ApiKeys.ALTER_PARTITION
                ? ScriptedPeer.frame(request, new AlterPartitionResponseData().setErrorCode((short) 9))
                : shutDown(request))) {
            BrokerLink link = to(peer.port());
            Outcomes outcomes = new Outcomes();
            send(link, outcomes, TIMEOUT_MS);
            link.send(new AlterPartitionRequestData(), V3, TIMEOUT_MS, outcomes);
            send(link, outcomes, TIMEOUT_MS);

            assertEquals(7, ((ControlledShutdownResponseData) outcomes.next().response()).errorCode());
            assertEquals(9, ((AlterPartitionResponseData) outcomes.next().response()).errorCode());
            assertEquals(7, ((ControlledShutdownResponseData) outcomes.next().response()).errorCode());
            RequestHeader first = peer.requests.take();
            assertEquals("1", first.clientId());
            assertEquals(3, first.apiVersion());
            assertEquals(first.correlationId() + 1, peer.requests.take().correlationId());
            assertEquals(1, peer.connections(), "all over one connection");
            assertTrue(refused.isEmpty());
        }
    }

    @Test
    void shouldSendLargeSharedMetadataInChunksAndBeforeLaterRequests() throws Exception {
        List<PartitionImage> partitions = IntStream.range(0, 50_000)
                .mapToObj(index -> new PartitionImage(index, ReplicaAssignment.of(List.of(1, 2)))
                        .withRegistration(new PartitionRegistration(new LeaderAndIsr(1, List.of(1)), 1), 0))
                .toList();
        short version = 8;
        EncodedUpdateMetadata metadata = UpdateMetadata.encode(
                        MetadataImage.EMPTY, 1, version, true, Map.of("t", partitions), (topic, state) -> state)
                .withBrokerEpoch(42);
        assertEquals(42, metadata.decode().brokerEpoch());
        // The peer finds the second request only if the first has exactly the length that it announces.
        try (ScriptedPeer peer = new ScriptedPeer(request -> request.api() == ApiKeys.UPDATE_METADATA
                ? ScriptedPeer.frame(request, new UpdateMetadataResponseData())
                : shutDown(request))) {
            BrokerLink link = to(peer.port());
            Outcomes outcomes = new Outcomes();
            link.send(metadata, version, TIMEOUT_MS, outcomes);
            send(link, outcomes, TIMEOUT_MS);

            assertEquals(0, ((UpdateMetadataResponseData) outcomes.next().response()).errorCode());
            assertEquals(7, ((ControlledShutdownResponseData) outcomes.next().response()).errorCode());
            assertEquals(1, peer.connections());
        }
    }

    @Test
    void shouldKeepTheRecordsOfAFetchUntilTheyAreReleased() throws Exception {
        byte[] records = new byte[3_000_000];
        for (int i = 0; i < records.length; i++) {
            records[i] = (byte) (i * 31);
        }
        FetchResponseData fetched = new FetchResponseData();
        fetched.responses()
                .add(new FetchResponseData.FetchableTopicResponse()
                        .setTopic("t")
                        .setPartitions(List.of(new FetchResponseData.PartitionData()
                                .setRecords(new MemoryRecords(ByteBuffer.wrap(records))))));
        try (ScriptedPeer peer = new ScriptedPeer(request -> ScriptedPeer.frame(request, fetched))) {
            BrokerLink link = to(peer.port());
            Outcomes outcomes = new Outcomes();
            List<Outcome> answers = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                link.send(new FetchRequestData(), (short) 12, TIMEOUT_MS, outcomes);
            }
            for (int i = 0; i < 5; i++) {
                answers.add(outcomes.next());
            }
            for (Outcome answer : answers) {
                FetchResponseData response = (FetchResponseData) answer.response();
                ByteBuffer view = ((MemoryRecords)
                                response.responses().get(0).partitions().get(0).records())
                        .buffer();
                assertTrue(view.isDirect(), "a view of what came in, not a copy");
                byte[] got = new byte[view.remaining()];
                view.duplicate().get(got);
                assertArrayEquals(records, got);
                answer.release().run();
                answer.release().run();
            }
        }
    }

    @Test
    void shouldTellWhoRefuses() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        for (NetworkTransport transport : List.of(NetworkTransport.best(), NetworkTransport.nio())) {
            refused.clear();
            try (NettyBrokerLinks some = new NettyBrokerLinks(
                    1, 1, 2_000, refused::add, Time.SYSTEM, endPoint -> ClientSecurity.PLAINTEXT, transport)) {
                BrokerLink link =
                        some.open(2, new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "localhost", port), "1");
                Outcomes outcomes = new Outcomes();
                send(link, outcomes, TIMEOUT_MS);
                Outcome outcome = outcomes.next();

                assertEquals(Cause.REFUSED, outcome.why(), transport.name());
                assertTrue(outcome.failure().getMessage().contains("broker 2 at localhost:" + port));
                assertEquals(2, refused.poll(TIMEOUT_MS, TimeUnit.MILLISECONDS));
            }
        }
    }

    @Test
    void shouldFollowABrokerThatHasMoved() throws Exception {
        try (ScriptedPeer peer = new ScriptedPeer(NettyBrokerLinksTest::shutDown)) {
            int formerPort;
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                formerPort = free.getLocalPort();
            }
            links.followAddresses((brokerId, listener) ->
                    new EndPoint(listener, SecurityProtocol.PLAINTEXT, "127.0.0.1", peer.port()));
            BrokerLink link = to(formerPort);
            Outcomes outcomes = new Outcomes();
            send(link, outcomes, TIMEOUT_MS);
            assertEquals(Cause.REFUSED, outcomes.next().why());

            send(link, outcomes, TIMEOUT_MS);

            assertEquals(7, ((ControlledShutdownResponseData) outcomes.next().response()).errorCode());
        }
    }

    @Test
    void shouldNotCallRefusedWhatIsOnlyNotReached() throws Exception {
        BrokerLink unknown =
                links.open(2, new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "no-such-host.invalid", 9092), "1");
        Outcomes outcomes = new Outcomes();
        send(unknown, outcomes, TIMEOUT_MS);
        assertEquals(Cause.UNREACHABLE, outcomes.next().why());
        assertTrue(refused.isEmpty());
    }

    @Test
    void shouldGiveUpAfterTheTimeOutAndConnectAnew() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        try (ScriptedPeer peer = new ScriptedPeer(request -> asked.incrementAndGet() <= 2 ? null : shutDown(request))) {
            BrokerLink link = to(peer.port());
            Outcomes outcomes = new Outcomes();
            send(link, outcomes, TIMEOUT_MS);
            send(link, outcomes, 100);
            long beginNs = System.nanoTime();
            assertEquals(Cause.TIMED_OUT, outcomes.next().why());
            assertEquals(Cause.TIMED_OUT, outcomes.next().why(), "the connection is of no use for the other either");
            assertTrue(System.nanoTime() - beginNs < TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS) / 2);

            send(link, outcomes, TIMEOUT_MS);
            assertNull(outcomes.next().failure());
            assertEquals(2, peer.connections());
        }
    }

    @Test
    void shouldResetAConnectionThatItAbandonsWithARequest() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            // Given
            BrokerLink link = to(server.getLocalPort());
            send(link, new Outcomes(), TIMEOUT_MS);
            try (Socket socket = server.accept()) {
                socket.setSoTimeout(TIMEOUT_MS);
                DataInputStream in = new DataInputStream(socket.getInputStream());
                in.readFully(new byte[in.readInt()]);

                // When
                link.close();

                // Then
                assertThrows(SocketException.class, in::read);
            }
        }
    }

    @Test
    void shouldNotTakeWhatIsNoAnswer() throws Exception {
        List<ScriptedPeer.Responder> nonsense = List.of(
                request -> new byte[] {-1, -1, -1, -1},
                request -> new byte[] {127, -1, -1, -1, 0, 0, 0, 0},
                request -> new byte[] {0, 0, 0, 0},
                request -> new byte[] {0, 0, 0, 2, 0, 0},
                request -> shutDown(new RequestHeader(request.api(), V3, request.correlationId() + 1, "1")),
                request -> withBodyCut(shutDown(request)),
                request -> withBytesAppended(shutDown(request)),
                request -> ByteBuffer.allocate(64).put(shutDown(request)).array());
        for (int i = 0; i < nonsense.size(); i++) {
            try (ScriptedPeer peer = new ScriptedPeer(nonsense.get(i))) {
                BrokerLink link = to(peer.port());
                Outcomes outcomes = new Outcomes();
                send(link, outcomes, TIMEOUT_MS);
                if (i == nonsense.size() - 1) {
                    // A valid response with extra bytes after it. They can only affect the next request.
                    assertNull(outcomes.next().failure());
                } else {
                    assertEquals(Cause.MALFORMED, outcomes.next().why(), "case " + i);
                }
            }
        }
    }

    private static byte[] withBodyCut(byte[] frame) {
        byte[] cut = Arrays.copyOf(frame, frame.length - 1);
        ByteBuffer.wrap(cut).putInt(0, cut.length - Integer.BYTES);
        return cut;
    }

    private static byte[] withBytesAppended(byte[] frame) {
        byte[] longer = Arrays.copyOf(frame, frame.length + 3);
        ByteBuffer.wrap(longer).putInt(0, longer.length - Integer.BYTES);
        return longer;
    }

    @Test
    void shouldFailWhatIsInFlightWhenItIsClosed() throws Exception {
        try (ScriptedPeer peer = new ScriptedPeer(request -> null)) {
            BrokerLink link = to(peer.port());
            Outcomes outcomes = new Outcomes();
            send(link, outcomes, TIMEOUT_MS);
            assertNotNull(peer.requests.poll(TIMEOUT_MS, TimeUnit.MILLISECONDS));

            link.close();
            assertEquals(Cause.CLOSED, outcomes.next().why());
            send(link, outcomes, TIMEOUT_MS);
            assertEquals(Cause.CLOSED, outcomes.next().why());

            links.close();
            send(link, outcomes, TIMEOUT_MS);
            assertEquals(Cause.CLOSED, outcomes.next().why(), "even when its event loop is gone");
        }
    }

    @Test
    void shouldFailWhatIsInFlightWhenTheConnectionBreaksAndTakeTheNextRequest() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        try (ScriptedPeer peer =
                new ScriptedPeer(request -> asked.incrementAndGet() == 1 ? new byte[0] : shutDown(request))) {
            BrokerLink link = to(peer.port());
            Outcomes outcomes = new Outcomes();
            send(link, outcomes, TIMEOUT_MS);
            assertEquals(Cause.DISCONNECTED, outcomes.next().why());

            send(link, outcomes, TIMEOUT_MS);
            assertNull(outcomes.next().failure());
        }
    }

    @Test
    void shouldTellOfABrokerThatEndsAnIdleConnection() throws Exception {
        ScriptedPeer peer = new ScriptedPeer(NettyBrokerLinksTest::shutDown);
        BrokerLink link = to(peer.port());
        Outcomes outcomes = new Outcomes();
        send(link, outcomes, TIMEOUT_MS);
        assertNull(outcomes.next().failure());

        peer.close();
        assertEquals(2, refused.poll(TIMEOUT_MS, TimeUnit.MILLISECONDS), "told though nothing was asked");
    }

    @Test
    void shouldBoundTheRequestsWithoutAnAnswer() throws IOException {
        try (ScriptedPeer peer = new ScriptedPeer(request -> null)) {
            BrokerLink link = to(peer.port());
            Outcomes outcomes = new Outcomes();
            for (int i = 0; i < NettyBrokerLink.MAX_OUTSTANDING; i++) {
                send(link, outcomes, TIMEOUT_MS);
            }
            assertThrows(IllegalStateException.class, () -> send(link, outcomes, TIMEOUT_MS));
        }
    }
}
