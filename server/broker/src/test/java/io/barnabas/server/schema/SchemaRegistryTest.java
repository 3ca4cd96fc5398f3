package io.barnabas.server.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.common.record.SchemaId;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.SchemaRegistryConfig;
import io.barnabas.storage.validation.SchemaIds.Result;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A small HTTP server plays the registry. */
class SchemaRegistryTest {
    private final Set<Integer> registered = ConcurrentHashMap.newKeySet();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile int failure;
    private volatile CountDownLatch gate = new CountDownLatch(0);
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task);
            thread.setDaemon(true);
            return thread;
        }));
        server.createContext("/schemas/ids/", this::respond);
        server.start();
    }

    @AfterEach
    void stop() {
        gate.countDown();
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        int id = Integer.parseInt(path.substring(path.lastIndexOf('/') + 1));
        // The context .eu has the subject payments-value, with the id 9.
        boolean exists = registered.contains(id)
                || (id == 9
                        && "subject=payments-value"
                                .equals(exchange.getRequestURI().getQuery()));
        requests.add(id + " " + exchange.getRequestHeaders().getFirst("Authorization"));
        try {
            assertTrue(gate.await(10, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
        int status = failure != 0 ? failure : exists ? 200 : 404;
        byte[] body = (exists
                        ? "{\"schema\":\"\\\"string\\\"\"}"
                        : "{\"error_code\":40403,\"message\":\"Schema not found\"}")
                .getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private SchemaRegistry registry(String... settings) {
        return registry(new SchemaRegistry.Times(10_000, 1), settings);
    }

    private static SchemaRegistry registry(SchemaRegistry.Times times, String... settings) {
        Map<String, String> all = new HashMap<>(Map.of("zookeeper.connect", "localhost:2181"));
        for (String setting : settings) {
            int equals = setting.indexOf('=');
            all.put(setting.substring(0, equals), setting.substring(equals + 1));
        }
        return new SchemaRegistry(new RegistryServers(SchemaRegistryConfig.of(KafkaConfig.of(all))), times);
    }

    @Test
    void shouldRememberOnlyTheIdsThatExist() {
        // Given
        SchemaRegistry registry = registry("confluent.schema.registry.url=" + url());
        registered.add(1);

        // When
        assertFalse(registry.isKnown(SchemaId.of(1)));
        assertEquals(Result.EXISTS, registry.query(SchemaId.of(1)).join());
        assertEquals(Result.UNKNOWN, registry.query(SchemaId.of(2)).join());

        // Then
        assertTrue(registry.isKnown(SchemaId.of(1)));
        assertFalse(registry.isKnown(SchemaId.of(2)));
        registered.add(2);
        assertEquals(Result.EXISTS, registry.query(SchemaId.of(2)).join());
    }

    /** The first question was sent before the registration, the second one came after it. */
    @Test
    void shouldNotGiveAnOldAnswerToANewQuestion() {
        // Given
        SchemaRegistry registry = registry("confluent.schema.registry.url=" + url());
        gate = new CountDownLatch(1);
        CompletableFuture<Result> early = registry.query(SchemaId.of(5));
        while (requests.isEmpty()) {
            Thread.onSpinWait();
        }

        // When
        registered.add(5);
        CompletableFuture<Result> late = registry.query(SchemaId.of(5));
        gate.countDown();

        // Then
        assertEquals(Result.EXISTS, late.join());
        assertEquals(Result.EXISTS, early.join(), "an unknown id is looked up twice");
        assertTrue(registry.isKnown(SchemaId.of(5)));
    }

    @Test
    void shouldAskTheNextServerWithTheCredentials() throws IOException {
        // Given
        int closed;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = socket.getLocalPort();
        }
        registered.add(1);
        String urls = "confluent.schema.registry.url=http://127.0.0.1:" + closed + ",";

        // When
        assertEquals(
                Result.EXISTS,
                registry(
                                urls + url(),
                                "confluent.basic.auth.credentials.source=USER_INFO",
                                "confluent.basic.auth.user.info=alice:secret")
                        .query(SchemaId.of(1))
                        .join());
        assertEquals(
                Result.EXISTS,
                registry(urls + url().replace("//", "//bob:secret@"))
                        .query(SchemaId.of(1))
                        .join());

        // Then
        assertEquals(List.of("1 Basic YWxpY2U6c2VjcmV0", "1 Basic Ym9iOnNlY3JldA=="), requests);
    }

    @Test
    void shouldAskOneQuestionAtATimeWhileTheRegistryFails() {
        // Given
        SchemaRegistry registry = registry("confluent.schema.registry.url=" + url());
        failure = 500;
        assertEquals(Result.NONE, registry.query(SchemaId.of(1)).join());
        gate = new CountDownLatch(1);

        // When
        List<CompletableFuture<Result>> answers = new ArrayList<>();
        for (int id = 10; id < 20; id++) {
            answers.add(registry.query(SchemaId.of(id)));
        }

        // Then
        assertEquals(9, answers.stream().filter(CompletableFuture::isDone).count());

        // When
        failure = 0;
        gate.countDown();

        // Then
        assertEquals(Result.UNKNOWN, answers.get(0).join());
        assertEquals(Result.UNKNOWN, registry.query(SchemaId.of(30)).join());
    }

    @Test
    void shouldGiveUpASilentRegistryInTime() {
        gate = new CountDownLatch(1);
        SchemaRegistry registry = registry(new SchemaRegistry.Times(50, 1), "confluent.schema.registry.url=" + url());
        assertEquals(Result.NONE, registry.query(SchemaId.of(1)).join());
    }

    /** Such as a proxy's, or one for a wrong path. */
    @Test
    void shouldNotTakeEveryNotFoundForAnUnknownSchema() {
        SchemaRegistry registry = registry("confluent.schema.registry.url=" + url() + "/wrong");
        assertEquals(Result.NONE, registry.query(SchemaId.of(1)).join());
    }

    @Test
    void shouldLookUpGuids() {
        SchemaId guid = new SchemaId(0, new UUID(1, 2));
        SchemaRegistry registry = registry("confluent.schema.registry.url=" + url());
        assertEquals(Result.UNKNOWN, registry.query(guid).join(), "the registry has no GUIDs");
        assertEquals(
                Result.NONE,
                registry("confluent.schema.registry.url=" + url() + "/wrong")
                        .query(guid)
                        .join());

        server.createContext("/schemas/guids/00000000-0000-0001-0000-000000000002", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });

        assertEquals(Result.EXISTS, registry.query(guid).join());
        assertTrue(registry.isKnown(guid));
        assertFalse(registry.isKnown(new SchemaId(0, new UUID(1, 3))));
    }

    @Test
    void shouldFindAnIdInTheContextOfItsSubjectOnly() {
        // Given
        SchemaRegistry registry = registry("confluent.schema.registry.url=" + url());
        registered.add(1);
        SchemaId payment = SchemaId.of(9).in("payments-value");

        // When
        assertEquals(Result.EXISTS, registry.query(payment).join());
        assertEquals(Result.UNKNOWN, registry.query(payment.in("users-value")).join());
        assertEquals(
                Result.EXISTS,
                registry.query(SchemaId.of(1).in("payments-value")).join());

        // Then
        assertTrue(registry.isKnown(payment));
        assertFalse(registry.isKnown(SchemaId.of(9)));
        assertTrue(registry.isKnown(SchemaId.of(1)), "an id of the default context is known for all topics");
    }
}
