package io.barnabas.coordination.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.zookeeper.SessionEvents;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.coordination.zookeeper.ZooKeeperConnector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ZooKeeperMetadataStoreTest extends MetadataStoreContract {
    private static final AtomicInteger CHROOTS = new AtomicInteger();
    private static final int DEFAULT_MAX_BYTES = 0xfffff;
    private static TestingServer zookeeper;

    private final String chroot = "/test/" + CHROOTS.incrementAndGet();
    private final List<MetadataStore> stores = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        zookeeper = new TestingServer();
    }

    @AfterAll
    static void stop() throws IOException {
        zookeeper.close();
    }

    @AfterEach
    void close() {
        stores.forEach(MetadataStore::close);
    }

    @Override
    MetadataStore connect() {
        MetadataStore store = ZooKeeperConnector.connect(config(zookeeper.getConnectString() + chroot, 10_000));
        stores.add(store);
        return store;
    }

    private static ZooKeeperConfig config(String connect, int connectionTimeoutMs) {
        return new ZooKeeperConfig(connect, 10_000, connectionTimeoutMs, false, Map.of());
    }

    private static String failure(String connect) {
        return assertThrows(CoordinationException.class, () -> ZooKeeperConnector.connect(config(connect, 1_000)))
                .getMessage();
    }

    private static String refusal(MetadataStore store, Write... writes) {
        CompletionException thrown =
                assertThrows(CompletionException.class, () -> Await.value(store.multi(List.of(writes))));
        assertEquals(Errors.INVALID_REQUEST, Errors.forException(thrown), thrown::toString);
        return thrown.getCause().getMessage();
    }

    @Test
    void shouldRefuseWritesAndTransactionsAboveZooKeepersLimit() {
        // Given
        MetadataStore store = connect();
        byte[] half = new byte[DEFAULT_MAX_BYTES / 2];
        int largest = DEFAULT_MAX_BYTES - 128 - (chroot + "/a").length();

        // When
        Await.value(store.multi(List.of(Write.create("/a", new byte[largest]))));

        // Then
        assertEquals(
                "The change of /a needs 1048576 bytes, but ZooKeeper accepts at most 1048575. Make it smaller, or raise"
                        + " -Djute.maxbuffer on all ZooKeeper servers and brokers.",
                refusal(store, Write.setData("/a", new byte[largest + 1], 0)));
        refusal(store, Write.create("/b", half), Write.create("/c", half));
        refusal(store, Write.delete("/" + "é".repeat(half.length), 0));
        assertEquals(largest, Await.value(store.get("/a")).data().length);
    }

    @Test
    void shouldReadNodesThatDoNotFitIntoOneReply() {
        // Given
        MetadataStore store = connect();
        List<String> paths = IntStream.range(0, 8).mapToObj(i -> "/n" + i).toList();
        paths.forEach(path -> Await.value(store.multi(List.of(Write.create(path, new byte[DEFAULT_MAX_BYTES / 4])))));
        assertEquals(
                8,
                Await.value(store.getAll(paths)).stream()
                        .flatMap(Optional::stream)
                        .count());
        SessionEvents events = new SessionEvents();
        store.addSessionStateListener(events);

        // When
        assertEquals(8, Await.value(store.getAll(paths)).size());

        // Then
        assertEquals(List.of(), events.seen());
    }

    @Test
    void shouldTakeTheLimitFromJuteMaxBuffer() {
        // Given
        MetadataStore store;
        System.setProperty("jute.maxbuffer", "0x10000");
        try {
            store = connect();
        } finally {
            System.clearProperty("jute.maxbuffer");
        }

        // When
        String message = refusal(store, Write.create("/a", new byte[70_000]));

        // Then
        assertTrue(message.contains("at most 65536"), message);
    }

    @Test
    void shouldNameTheServerThatDoesNotListen() throws IOException {
        int port;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }

        String message = failure("127.0.0.1:" + port);

        assertEquals(
                "No connection to ZooKeeper at 127.0.0.1:" + port
                        + " within 1000 ms: nothing listens on 127.0.0.1:"
                        + port
                        + ". Start ZooKeeper first (bin/zookeeper-server-start.sh config/zookeeper.properties), or correct"
                        + " zookeeper.connect.",
                message);
    }

    @Test
    void shouldNameTheHostThatIsUnknown() {
        assertTrue(failure("no-such-host.invalid:2181").contains("the host name no-such-host.invalid is unknown"));
    }

    @Test
    void shouldSayThatItIsNotZooKeeper() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Thread server = new Thread(() -> respondLikeAWebServer(socket));
            server.setDaemon(true);
            server.start();

            String message = failure("127.0.0.1:" + socket.getLocalPort());

            assertTrue(message.contains("answers, but it is not ZooKeeper"), message);
        }
    }

    private static void respondLikeAWebServer(ServerSocket socket) {
        while (!socket.isClosed()) {
            try (var accepted = socket.accept()) {
                accepted.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(UTF_8));
            } catch (IOException e) {
                // The socket is closed when the test ends; the loop sees it.
            }
        }
    }

    @Test
    void shouldSayWhichRightIsMissingForSecureZnodes() {
        ZooKeeperConfig secure =
                new ZooKeeperConfig(zookeeper.getConnectString() + chroot, 10_000, 10_000, true, Map.of());

        String message = assertThrows(CoordinationException.class, () -> ZooKeeperConnector.connect(secure))
                .getMessage();

        assertTrue(message.contains("zookeeper.set.acl"), message);
    }

    @Test
    void shouldKeepItsSessionWhileNoServerRunsForLongerThanTheTimeout() throws Exception {
        // After the restart the client must be back within this time, and it pauses for up to 2 s between attempts.
        int timeoutMs = 5_000;
        InstanceSpec frequentTicks = new InstanceSpec(null, -1, -1, -1, true, 1, timeoutMs / 4, -1);
        try (TestingServer server = new TestingServer(frequentTicks, true)) {
            MetadataStore store = ZooKeeperConnector.connect(
                    new ZooKeeperConfig(server.getConnectString(), timeoutMs, 10_000, false, Map.of()));
            stores.add(store);
            long session = store.sessionId();
            store.multi(List.of(Write.createEphemeral("/registration", new byte[0])))
                    .get(10, TimeUnit.SECONDS);

            CompletableFuture<String> changed = new CompletableFuture<>();
            store.get("/registration", changed::complete).get(10, TimeUnit.SECONDS);

            server.stop();
            // The timeout must really pass: nothing else can be waited for.
            assertThrows(TimeoutException.class, () -> store.exists("/registration", null)
                    .get(2L * timeoutMs, TimeUnit.MILLISECONDS));
            server.restart();

            assertEquals(
                    session,
                    store.get("/registration").get(10, TimeUnit.SECONDS).stat().ephemeralOwner());
            assertEquals(session, store.sessionId());
            // The watch fires, because the node may have changed meanwhile.
            assertEquals("/registration", changed.get(10, TimeUnit.SECONDS));
        }
    }

    @Test
    void shouldRefuseAConnectStringThatIsNone() {
        assertTrue(failure("").contains("names no server"));
        assertTrue(failure("localhost:x").contains("whose port x is not a number"));
        assertTrue(failure("h1:2181/a,h2:2181/a").contains("belongs once at the end"));
    }
}
