package io.barnabas.registry.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.barnabas.http.Request;
import io.barnabas.registry.election.Identity;
import io.barnabas.registry.election.Leader;
import io.barnabas.registry.service.RegistryException;
import io.barnabas.registry.storage.MemoryTopic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class LeaderGateTest {
    @Test
    void shouldStopWaitingForAFrozenLeaderWhenAnotherIsElected() throws IOException {
        InetAddress local = InetAddress.getByName("127.0.0.1");
        try (ServerSocket frozen = new ServerSocket(0, 1, local)) {
            // Given a leader that never answers, and is replaced after the request went to it
            AtomicReference<Leader> leader = new AtomicReference<>(leaderAt(frozen.getLocalPort()));
            LeaderGate gate = new LeaderGate(
                    timeoutMs -> Optional.of(leader.getAndSet(leaderAt(1))), MemoryTopic.newStore(), () -> null);
            Call call =
                    new Call(new Request("DELETE", "/config", Map.of(), name -> null, local, null), null, List.of());

            // When
            RegistryException failure =
                    assertThrows(RegistryException.class, () -> gate.only(null).handle(call));

            // Then
            assertEquals(50003, failure.error().code());
            assertTrue(failure.getMessage().contains("another leader was elected"), failure.getMessage());
        }
    }

    @Test
    void shouldFailRatherThanCutOffAResponseThatIsTooLarge() throws IOException {
        // Given
        InetAddress local = InetAddress.getByName("127.0.0.1");
        HttpServer leader = HttpServer.create(new InetSocketAddress(local, 0), 1);
        leader.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(new byte[17 * 1024 * 1024]);
            exchange.close();
        });
        leader.start();
        LeaderGate gate = new LeaderGate(
                timeoutMs -> Optional.of(leaderAt(leader.getAddress().getPort())), MemoryTopic.newStore(), () -> null);
        Call call = new Call(new Request("DELETE", "/config", Map.of(), name -> null, local, null), null, List.of());

        try {
            // When
            RegistryException failure =
                    assertThrows(RegistryException.class, () -> gate.only(null).handle(call));

            // Then
            assertTrue(failure.getMessage().contains("is above 16777216 bytes"), failure.getMessage());
        } finally {
            leader.stop(0);
        }
    }

    private static Leader leaderAt(int port) {
        return new Leader(new Identity("http", "127.0.0.1", port, true), false);
    }
}
