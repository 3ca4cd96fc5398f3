package io.barnabas.sql.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.client.SchemaRegistryException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
class RegistryTest {
    private static final String UNKNOWN = "{'error_code':40401}";

    private static final Map<String, String> NOBODY = Map.of("schema.registry.url", "http://127.0.0.1:1");

    @Test
    @Timeout(60)
    void shouldNeedOnlyARegistryThatTheUserConfigured() {
        assertNull(new Registry(NOBODY, Duration.ofHours(1), false).latest("t-value"));
        assertThrows(SchemaRegistryException.class, () -> new Registry(NOBODY, Duration.ZERO, true).latest("t-value"));
    }

    @Test
    void shouldWaitForASlowRegistryAtTheDefaultAddress() throws IOException {
        byte[] answer = "{\"id\":7,\"version\":1,\"schema\":\"\\\"int\\\"\"}".getBytes(StandardCharsets.UTF_8);
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setExecutor(CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS));
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        try {
            var slow = Map.of(
                    "schema.registry.url",
                    "http://127.0.0.1:" + server.getAddress().getPort());

            assertEquals(SchemaId.of(7), new Registry(slow, Duration.ZERO, false).latest("t-value"));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void shouldFindSchemasAndNewerVersionsInTheContextOfTheSubject() throws IOException {
        Map<String, String> answers = Map.of(
                "/schemas/ids/1?subject=t-value", "{'schema':'old'}",
                "/schemas/ids/2?subject=t-value", "{'schema':'new'}",
                "/schemas/ids/1/versions?deleted=true&subject=t-value", "[{'subject':':.eu:t-value'}]",
                "/subjects/%3A.eu%3At-value/versions/latest", "{'id':2,'version':2,'schema':'new'}",
                "/subjects/%3A.eu%3At-value?deleted=true", "{'version':1}");
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            String answer = answers.getOrDefault(exchange.getRequestURI().toString(), UNKNOWN);
            exchange.sendResponseHeaders(answer.equals(UNKNOWN) ? 404 : 200, 0);
            exchange.getResponseBody().write(answer.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            Registry registry = new Registry(Map.of("schema.registry.url", url), Duration.ZERO, true);

            assertEquals("old", registry.toRead("t-value").apply(SchemaId.of(1)).text());
            assertEquals(
                    "old", registry.toWrite("t-value").apply(SchemaId.of(1)).text());
            assertEquals(SchemaId.of(2), registry.newer("t-value", SchemaId.of(1)));
            assertTrue(registry.hasSubject("t-value", SchemaId.of(1)));
            assertFalse(registry.hasSubject("t-key", SchemaId.of(1)));
        } finally {
            server.stop(0);
        }
    }
}
