package io.barnabas.coordination.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.InMemoryMetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.ClusterIdZNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which data a broker accepts: at its start, and when it connects again. */
class KnownDataTest {
    private long nowMs;
    private final InMemoryMetadataServer server = new InMemoryMetadataServer(Runnable::run, () -> nowMs++);
    private final InMemoryMetadataStore store = server.connect();

    private void create(String... paths) {
        server.write(Stream.of(paths).map(path -> Write.create(path, null)).toList());
    }

    private void delete(String... paths) {
        server.write(Stream.of(paths).map(path -> Write.delete(path, 0)).toList());
    }

    private String refusalOfTheStart() {
        return assertThrows(CompletionException.class, () -> ClusterRoot.inspect(store)
                        .join())
                .getMessage();
    }

    @Test
    void shouldAcceptAServerOnWhichTheNewestZnodeWasDeleted() {
        // Given
        create("/a", "/a/b", "/a/b/c");
        store.get("/a/b/c").join();
        store.suspend();

        // When
        delete("/a/b/c", "/a/b");

        // Then
        assertTrue(store.reconnect());
    }

    @Test
    void shouldReadNothingUntilTheClusterIdIsBack() {
        // Given
        create(ClusterIdZNode.PARENT);
        List<Write> id = List.of(Write.create(ClusterIdZNode.PATH, ClusterIdZNode.encode("c")));
        server.write(id);
        assertEquals(Optional.of("c"), ClusterRoot.inspect(store).join());
        delete(ClusterIdZNode.PATH);

        // When
        store.expire();
        var read = store.children("/");

        // Then
        assertFalse(read.isDone());
        assertTrue(store.connectionProblem().orElseThrow().contains("has no /cluster/id"));
        server.write(id);
        assertTrue(store.learnOfExpiry());
        assertTrue(read.isDone());
    }

    @Test
    void shouldRecogniseAnAnchorWithoutDataByItsCreation() {
        // Given
        create("/kafka-acl");
        store.anchor("/kafka-acl", store.get("/kafka-acl").join());
        store.suspend();

        // When
        delete("/kafka-acl");
        create("/kafka-acl");

        // Then
        assertFalse(store.reconnect());
    }

    @Test
    void shouldNotStartAboveAClusterInTheChrootBarnabas() {
        create("/barnabas", "/barnabas/cluster", "/barnabas/cluster/id");

        assertTrue(refusalOfTheStart().contains("has the chroot /barnabas"));
    }

    @Test
    void shouldNotFoundAClusterInTheFolderOfAnother() {
        create("/unclean_starts");

        assertTrue(refusalOfTheStart().contains("folder /barnabas of another cluster"));
    }
}
