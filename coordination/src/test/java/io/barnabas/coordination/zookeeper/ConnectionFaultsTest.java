package io.barnabas.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The promises of {@link MetadataStore} that Curator's defaults would break, against a real server behind a faulty network. */
@Tag("slow")
class ConnectionFaultsTest {
    private static final int LONG_SESSION_MS = 20_000;
    private static final int SHORT_SESSION_MS = 4_000;

    private final SessionEvents events = new SessionEvents();
    private TestingServer server;
    private Relay relay;
    private MetadataStore observer;
    private MetadataStore store;

    @BeforeEach
    void start() throws Exception {
        server = new TestingServer(new InstanceSpec(null, -1, -1, -1, true, 1, SHORT_SESSION_MS / 4, -1), true);
        relay = new Relay(server.getPort());
        observer = connect(server.getConnectString(), LONG_SESSION_MS);
    }

    @AfterEach
    void stop() throws IOException {
        if (store != null) {
            store.close();
        }
        observer.close();
        relay.close();
        server.close();
    }

    private static MetadataStore connect(String address, int sessionTimeoutMs) {
        return ZooKeeperConnector.connect(new ZooKeeperConfig(address, sessionTimeoutMs, 30_000, false, Map.of()));
    }

    private void connectThroughRelay(int sessionTimeoutMs) {
        store = connect(relay.address(), sessionTimeoutMs);
        store.addSessionStateListener(events);
    }

    private static Code failure(CompletableFuture<?> answer) {
        return MetadataStoreException.codeOf(Await.value(answer.handle((value, thrown) -> thrown)));
    }

    @Test
    void shouldRepeatAReadButNotAWriteWhoseReplyWasLost() throws IOException {
        // Given
        connectThroughRelay(LONG_SESSION_MS);
        Await.value(store.multi(List.of(Write.create("/queue", null))));
        relay.loseReplies();
        CompletableFuture<?> write = store.multi(List.of(Write.createSequential("/queue/n", null)));
        CompletableFuture<List<String>> read = store.children("/queue");
        Await.until("the write", () -> !Await.value(observer.children("/queue")).isEmpty());

        // When
        relay.cut();
        relay.heal();

        // Then
        assertEquals(Code.CONNECTION_LOSS, failure(write));
        assertEquals(List.of("n0000000000"), Await.value(read));
        assertEquals(List.of("n0000000000"), Await.value(store.children("/queue")));
        assertEquals(List.of("suspended", "reconnected"), events.seen());
    }

    @Test
    void shouldLoseOnlyTwoConnectionsToAnOldServerWhoseRefusalsAreMissed() {
        // Given: like ZooKeeper 3.4, the relay disconnects when the watch is added or removed
        connectThroughRelay(LONG_SESSION_MS);

        // When: a standby tries twice, and cleans up after each failure
        for (int attempt = 0; attempt < 2; attempt++) {
            assertEquals(Code.CONNECTION_LOSS, failure(store.watchTree(Relay.FATAL_PATH, path -> {})));
            store.unwatchTree(Relay.FATAL_PATH);
            Await.value(store.sync());
        }

        // Then
        assertEquals(Code.UNSUPPORTED, failure(store.watchTree(Relay.FATAL_PATH, path -> {})));
        assertEquals(List.of("suspended", "reconnected", "suspended", "reconnected"), events.seen());
    }

    @Test
    void shouldKeepEphemeralZnodesAndWatchesOutOfTheNextSession() throws IOException {
        // Given
        connectThroughRelay(SHORT_SESSION_MS);
        long session = store.sessionId();
        Await.value(store.multi(List.of(Write.createEphemeral("/registration", null))));
        CompletableFuture<String> watch = new CompletableFuture<>();
        Await.value(store.exists("/waiting", watch::complete));
        relay.cut();
        Await.until("the suspension", () -> events.seen().contains("suspended"));
        CompletableFuture<?> ephemeral = store.multi(List.of(Write.createEphemeral("/late", null)));
        CompletableFuture<?> persistent = store.multi(List.of(Write.create("/waiting", null)));

        // When
        Await.until("the expiry", () -> Await.value(observer.exists("/registration", null))
                .isEmpty());
        relay.heal();

        // Then
        Await.value(persistent);
        assertEquals(List.of("suspended", "lost", "new"), events.seen().subList(0, 3));
        assertNotEquals(session, store.sessionId());
        assertEquals(Code.CONNECTION_LOSS, failure(ephemeral));
        assertTrue(Await.value(store.exists("/late", null)).isEmpty());
        assertFalse(watch.isDone());
    }

    @Test
    void shouldKeepTheSessionIfCuratorGivesUpAClientThatHasJustBegunToResumeIt() throws Exception {
        // Given
        ResumingZooKeeperFactory clients = new ResumingZooKeeperFactory(
                ResumingZooKeeperFactory.connector(new PlainClientConfig()), LONG_SESSION_MS);
        List<KeeperState> states = new CopyOnWriteArrayList<>();
        Watcher curator = event -> states.add(event.getState());
        ZooKeeper first = clients.newZooKeeper(relay.address(), LONG_SESSION_MS, curator, false);
        Await.until("the session", () -> states.contains(KeeperState.SyncConnected));
        clients.remember();
        relay.cut();
        first.getTestable().injectSessionExpiration();
        Await.until("the first expiry", () -> states.contains(KeeperState.Expired));
        ZooKeeper second = clients.newZooKeeper(relay.address(), LONG_SESSION_MS, curator, false);
        states.clear();

        // When
        second.getTestable().injectSessionExpiration();

        // Then
        Await.until("the second expiry", () -> states.contains(KeeperState.Expired));
        assertEquals(first.getSessionId(), clients.sessionId());
    }

    @Test
    void shouldCreateTheChrootWithoutData() {
        store = connect(server.getConnectString() + "/kafka/east", LONG_SESSION_MS);

        for (String folder : List.of("/kafka", "/kafka/east")) {
            assertNull(Await.value(observer.get(folder)).data());
        }
    }
}
