package io.barnabas.coordination.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Await;
import io.barnabas.coordination.zookeeper.ZooKeeperRoles.Server;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers that are hard to get from a real server. {@code MonitoringIT} has the others. */
class ZooKeeperRolesTest {
    private static ZooKeeperRoles roles(String connect, int timeoutMs) {
        return new ZooKeeperRoles(new ZooKeeperConfig(connect + "/chroot", 1, 1, false, Map.of()), timeoutMs);
    }

    @ParameterizedTest
    @CsvSource({
        "srvr is not executed because it is not in the whitelist., unknown, true",
        "Zookeeper version: 3.9, unknown, true",
        "HTTP/1.1 400 Bad Request, unreachable, false"
    })
    void shouldNameNoRoleThatTheServerDoesNotName(String answer, String role, boolean answers) throws IOException {
        try (ServerSocket port = new ServerSocket(0)) {
            // When
            CompletableFuture<List<Server>> read =
                    CompletableFuture.supplyAsync(roles("127.0.0.1:" + port.getLocalPort(), 30_000)::read);
            port.setSoTimeout(30_000);
            try (Socket client = port.accept()) {
                assertEquals("srvr", new String(client.getInputStream().readNBytes(4), UTF_8));
                client.getOutputStream().write(answer.getBytes(UTF_8));
            }

            // Then
            assertEquals(role, Await.value(read).get(0).role());
            assertEquals(answers, Await.value(read).get(0).responds());
        }
    }

    @Test
    void shouldGiveUpOnASilentServer() throws IOException {
        try (ServerSocket port = new ServerSocket(0)) {
            String address = "127.0.0.1:" + port.getLocalPort();

            assertEquals("unreachable", roles(address, 100).read().get(0).role());
        }
    }
}
