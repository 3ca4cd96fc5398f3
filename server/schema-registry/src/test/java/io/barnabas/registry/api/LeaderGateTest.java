package io.barnabas.registry.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.http.Request;
import io.barnabas.registry.election.Identity;
import io.barnabas.registry.election.Leader;
import io.barnabas.registry.service.RegistryException;
import io.barnabas.registry.storage.MemoryTopic;
import java.io.IOException;
import java.net.InetAddress;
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
                    timeoutMs -> Optional.of(leader.getAndSet(leaderAt(1))), MemoryTopic.newStore(), null);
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

    private static Leader leaderAt(int port) {
        return new Leader(new Identity("http", "127.0.0.1", port, true), false);
    }
}
