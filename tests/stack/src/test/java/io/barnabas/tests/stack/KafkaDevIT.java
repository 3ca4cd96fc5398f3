package io.barnabas.tests.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code bin/kafka-dev.sh}. */
@Tag("slow")
class KafkaDevIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Test
    void shouldRunAllServersInOneProcess(@TempDir Path work) throws IOException, InterruptedException {
        // Given
        int registryPort = Ports.free();
        String options = "--port 0 --zookeeper-port 0 --registry-port " + registryPort;
        try (RunningProcess servers = Installation.start(work, "kafka-dev.sh", options.split(" "))) {
            servers.awaitLine("Kafka is ready at localhost:", LIMIT);

            // When: the registry stores the schema in the broker
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://localhost:" + registryPort + "/subjects/orders-value/versions"))
                    .header("Content-Type", "application/json")
                    .timeout(LIMIT)
                    .POST(HttpRequest.BodyPublishers.ofString("{\"schema\":\"\\\"int\\\"\"}"))
                    .build();
            String answer = HttpClient.newHttpClient()
                    .send(request, BodyHandlers.ofString())
                    .body();

            // Then
            assertTrue(answer.contains("\"id\":1"), answer);
            assertEquals(1, servers.out().size(), servers::transcript);
        }
    }
}
