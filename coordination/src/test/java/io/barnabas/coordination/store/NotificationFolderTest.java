package io.barnabas.coordination.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore.Write;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NotificationFolderTest {
    private static final int BROKERS = 3;
    private static final int NOTIFICATIONS = 600;
    private static final List<Write> ANNOUNCEMENT = List.of(Write.createSequential("/changes/change_", null));

    /** Requests, responses and watches wait here, so that the brokers' work overlaps as it does on a network. */
    private final Queue<Runnable> network = new ArrayDeque<>();

    private long createdMs = Time.SYSTEM.milliseconds() - 2 * NotificationFolder.LIFETIME_MS;
    private final InMemoryMetadataServer server = new InMemoryMetadataServer(network::add, () -> createdMs);

    @Test
    void shouldDeleteExpiredNotificationsWithAFewRequestsForEach() {
        // Given
        server.write(List.of(Write.create("/changes", null)));
        for (int i = 0; i < NOTIFICATIONS; i++) {
            server.write(ANNOUNCEMENT);
        }
        for (int i = 0; i < BROKERS; i++) {
            follow(new NotificationFolder(
                    server.connect(network::add, network::add, Runnable::run),
                    Time.SYSTEM,
                    "/changes",
                    "change_",
                    (name, data) -> CompletableFuture.completedFuture(null)));
        }
        deliverAll();
        long before = server.requests();

        // When
        createdMs = Time.SYSTEM.milliseconds();
        server.write(ANNOUNCEMENT);
        deliverAll();

        // Then
        assertEquals(
                1,
                server.dump().keySet().stream()
                        .filter(path -> path.startsWith("/changes/"))
                        .count());
        long requests = server.requests() - before;
        assertTrue(requests < 3 * BROKERS * NOTIFICATIONS, requests + " requests");
    }

    private static void follow(NotificationFolder folder) {
        folder.listNew(() -> follow(folder));
    }

    private void deliverAll() {
        while (!network.isEmpty()) {
            network.remove().run();
        }
    }
}
