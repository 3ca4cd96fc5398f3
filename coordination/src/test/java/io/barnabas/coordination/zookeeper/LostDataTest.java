package io.barnabas.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.store.ClusterRoot;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.ClusterIdZNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real server comes back at the same address, but with other data. */
@Tag("slow")
class LostDataTest {
    /** ZooKeeper's client pauses for up to 2 s between two attempts, and must resume its session in time after a restart. */
    private static final int SESSION_MS = 5_000;

    private final SessionEvents events = new SessionEvents();
    private final int port = InstanceSpec.getRandomPort();

    @TempDir
    Path folder;

    private TestingServer server;
    private MetadataStore store;

    @BeforeEach
    void start() throws Exception {
        serve("real", port);
        store = ZooKeeperConnector.connect(config(""));
        store.addSessionStateListener(events);
        found(store, "ours");
        Await.value(ClusterRoot.clusterId(store));
    }

    @AfterEach
    void stop() throws Exception {
        store.close();
        server.close();
    }

    private ZooKeeperConfig config(String chroot) {
        return new ZooKeeperConfig(server.getConnectString() + chroot, SESSION_MS, 30_000, false, Map.of());
    }

    private void serve(String data, int at) throws Exception {
        if (server != null) {
            server.close();
        }
        Path dir = Files.createDirectories(folder.resolve(data));
        server = new TestingServer(new InstanceSpec(dir.toFile(), at, -1, -1, false, 1, SESSION_MS / 2, -1), true);
    }

    private static void found(MetadataStore at, String clusterId) {
        Await.value(at.multi(List.of(
                Write.create(ClusterIdZNode.PARENT, null),
                Write.create(ClusterIdZNode.PATH, ClusterIdZNode.encode(clusterId)))));
    }

    /** Another user raises the zxid of that data, at an address that the store does not know. */
    private void overtake(String data, Optional<String> clusterId) throws Exception {
        serve(data, InstanceSpec.getRandomPort());
        try (MetadataStore other = ZooKeeperConnector.connect(config(""))) {
            clusterId.ifPresent(id -> found(other, id));
            for (int i = 0; i < 30; i++) {
                Await.value(other.multi(List.of(Write.createSequential("/other", new byte[0]))));
            }
        }
    }

    private void awaitProblem(String part) {
        Await.until(part, () -> store.connectionProblem().orElse("").contains(part));
    }

    @Test
    void shouldKeepItsSessionAndWatchesWhileTheServerIsEmpty() throws Exception {
        // Given
        long session = store.sessionId();
        CompletableFuture<String> watch = new CompletableFuture<>();
        Await.value(store.exists("/watched", watch::complete));

        // When
        serve("empty", port);
        awaitProblem("empty or has older data");
        CompletableFuture<?> read = store.get(ClusterIdZNode.PATH);
        // Curator replaces its client, which has the watch, when the outage outlasts the session timeout.
        Await.backOff(SESSION_MS);
        serve("real", port);

        // Then
        Await.value(read);
        assertEquals(session, store.sessionId());
        Await.value(store.multi(List.of(Write.create("/watched", null))));
        Await.value(watch);
        assertEquals(List.of("suspended", "reconnected"), events.seen());
        assertEquals(Optional.empty(), store.connectionProblem());
    }

    @Test
    void shouldSendNothingToAnotherClusterWithAHigherZxid() throws Exception {
        // Given
        overtake("foreign", Optional.of("theirs"));
        awaitProblem("No connection");
        CompletableFuture<?> write = store.multi(List.of(Write.create("/written", null)));

        // When
        serve("foreign", port);
        awaitProblem("another /cluster/id");

        // Then
        assertFalse(write.isDone());
        assertFalse(events.seen().contains("new"));
        serve("real", port);
        Await.value(write);
        assertEquals(List.of("suspended", "lost", "new"), events.seen());
    }

    @Test
    void shouldRefuseABackupWithAHigherZxid() throws Exception {
        // Given
        Await.value(store.multi(List.of(Write.create("/topics", null))));
        try (Stream<Path> files = Files.walk(folder.resolve("real"))) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        folder.resolve("backup").resolve(folder.resolve("real").relativize(file)));
            }
        }
        Await.value(store.multi(List.of(Write.create("/topics/new", null))));
        Await.value(store.get("/topics/new"));
        overtake("backup", Optional.empty());

        // When
        serve("backup", port);

        // Then
        awaitProblem("older data");
        serve("real", port);
        Await.value(store.get("/topics/new"));
    }

    @Test
    void shouldLeaveNoChrootInAServerThatTheBrokerRefuses() {
        assertThrows(
                IllegalStateException.class,
                () -> ZooKeeperConnector.connectBroker(config("/wrong"), new Metrics(), id -> {
                    throw new IllegalStateException("no cluster: " + id);
                }));

        assertTrue(Await.value(store.exists("/wrong", null)).isEmpty());
    }
}
