package io.barnabas.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.zookeeper.ZooKeeperSession.Delivery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.curator.framework.imps.DefaultACLProvider;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Testable;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The events of the login and the connection, without a server. */
@Tag("slow")
class ZooKeeperSessionTest {
    private static final int SHORT_TIMEOUT_MS = 50;
    private static final int LONG_TIMEOUT_MS = 60_000;
    private static final long SESSION = 7;

    private final SessionEvents notified = new SessionEvents();
    private final List<Long> resumed = Collections.synchronizedList(new ArrayList<>());
    private final AtomicInteger closedSockets = new AtomicInteger();
    private final Metrics metrics = new Metrics();
    private final List<BiConsumer<Integer, Supplier<String>>> unanswered = new ArrayList<>();
    private ZooKeeperSession session;
    private int timeoutMs;
    private volatile ZooKeeper.States state = ZooKeeper.States.CONNECTED;
    private volatile Watcher watcher;

    /** A client that never reaches a server. The test sends its events. */
    private final class Client extends ZooKeeper {
        Client() throws IOException {
            super("127.0.0.1:1", timeoutMs, event -> {}, new PlainClientConfig());
        }

        @Override
        public long getSessionId() {
            return SESSION;
        }

        @Override
        public int getSessionTimeout() {
            return timeoutMs;
        }

        @Override
        public States getState() {
            return state;
        }

        @Override
        public Testable getTestable() {
            return new Testable() {
                @Override
                public void injectSessionExpiration() {
                    throw new UnsupportedOperationException();
                }

                @Override
                public void queueEvent(WatchedEvent event) {
                    throw new UnsupportedOperationException();
                }

                @Override
                public void closeSocket() {
                    closedSockets.incrementAndGet();
                }
            };
        }
    }

    private ZooKeeper connect(String servers, Watcher events, ResumingZooKeeperFactory.Resumption resumption)
            throws IOException {
        watcher = events;
        resumed.add(resumption.id());
        return new Client();
    }

    private void send(KeeperState event) {
        watcher.process(new WatchedEvent(EventType.None, event, null));
    }

    private CompletableFuture<Void> start(int sessionTimeoutMs) {
        timeoutMs = sessionTimeoutMs;
        session = new ZooKeeperSession(
                "127.0.0.1:1",
                new ResumingZooKeeperFactory(this::connect, timeoutMs),
                new DefaultACLProvider(),
                true,
                new SessionMetrics(metrics));
        session.addListener(notified);
        return session.start();
    }

    private void connectAndLogIn(int sessionTimeoutMs) {
        start(sessionTimeoutMs);
        send(KeeperState.SyncConnected);
        send(KeeperState.SaslAuthenticated);
    }

    @AfterEach
    void close() {
        session.close();
    }

    @Test
    void shouldBeConnectedAfterTheLogin() {
        CompletableFuture<Void> connected = start(LONG_TIMEOUT_MS);

        send(KeeperState.SyncConnected);
        assertFalse(connected.isDone());

        send(KeeperState.SaslAuthenticated);
        assertTrue(connected.isDone());
        assertEquals(SESSION, session.id());
    }

    @Test
    void shouldLogInAgainWithTheSameClientIfItLives() {
        // Given
        connectAndLogIn(LONG_TIMEOUT_MS);
        send(KeeperState.Disconnected);

        // When
        send(KeeperState.AuthFailed);
        send(KeeperState.SyncConnected);

        // Then
        Await.until("a new connection", () -> closedSockets.get() == 1);
        assertEquals(List.of("suspended"), notified.seen());
        assertEquals(List.of(0L), resumed);
        send(KeeperState.SaslAuthenticated);
        assertEquals(List.of("suspended", "reconnected"), notified.seen());
        assertEquals(
                "2 SyncConnects, 2 SaslAuthentications, 1 Disconnects, 1 AuthFailures, 0 Expires",
                Stream.of("SyncConnects", "SaslAuthentications", "Disconnects", "AuthFailures", "Expires")
                        .map(event -> count(event) + " " + event)
                        .collect(Collectors.joining(", ")));
    }

    @Test
    void shouldLimitOnlyTheRequestsThatBeginWithoutAConnection() {
        // Given
        int limit = 10_000;
        connectAndLogIn(LONG_TIMEOUT_MS);
        List<CompletableFuture<String>> reads = new ArrayList<>(read(limit + 1));

        // When
        replyToAll(Code.CONNECTIONLOSS);
        send(KeeperState.Disconnected);
        reads.addAll(read(limit));
        CompletableFuture<String> beyond = read(1).get(0);
        send(KeeperState.SaslAuthenticated);
        replyToAll(Code.OK);

        // Then
        assertEquals(
                0,
                reads.stream()
                        .filter(CompletableFuture::isCompletedExceptionally)
                        .count());
        assertTrue(Futures.all(reads).isDone());
        assertTrue(beyond.isCompletedExceptionally());
    }

    private List<CompletableFuture<String>> read(int count) {
        ZooKeeperSession.Call<String> call = (curator, onReply) -> unanswered.add(onReply);
        return Stream.generate(() -> session.send("/a", Delivery.REPEATED, call))
                .limit(count)
                .toList();
    }

    private void replyToAll(Code code) {
        var replies = List.copyOf(unanswered);
        unanswered.clear();
        replies.forEach(onReply -> onReply.accept(code.intValue(), () -> "data"));
    }

    private long count(String event) {
        MetricName name = MetricName.of("kafka.server", "SessionExpireListener", "ZooKeeper" + event + "PerSec");
        return ((Meter) metrics.get(name)).count();
    }

    @Test
    void shouldGiveTheSessionUpIfLoginsAreRefusedForLongerThanItsTimeout() {
        // Given
        connectAndLogIn(SHORT_TIMEOUT_MS);
        state = ZooKeeper.States.AUTH_FAILED;

        // When
        send(KeeperState.AuthFailed);
        assertEquals(List.of("suspended"), notified.seen());
        Await.until("a client that resumes, a second later", () -> resumed.equals(List.of(0L, SESSION)));
        send(KeeperState.AuthFailed);

        // Then
        assertEquals(List.of("suspended", "lost"), notified.seen());
        Await.until("a third client", () -> resumed.size() == 3);
        assertEquals(0, resumed.get(2));
    }

    @Test
    void shouldReportTheLossOnlyWhenAServerRefusesToResumeTheSession() {
        // Given
        connectAndLogIn(LONG_TIMEOUT_MS);
        Watcher first = watcher;

        // When
        send(KeeperState.Expired);
        first.process(new WatchedEvent(EventType.None, KeeperState.SaslAuthenticated, null));

        // Then: the late event of the replaced client is ignored.
        assertEquals(List.of("suspended"), notified.seen());
        send(KeeperState.Expired);
        assertEquals(List.of("suspended", "lost"), notified.seen());
        assertEquals(List.of(0L, SESSION, 0L), resumed);
    }

    @Test
    void shouldFailTheStartIfTheLoginHasNoUser() {
        CompletableFuture<Void> connected = start(LONG_TIMEOUT_MS);
        state = ZooKeeper.States.AUTH_FAILED;

        send(null);

        assertTrue(connected.isCompletedExceptionally());
    }
}
