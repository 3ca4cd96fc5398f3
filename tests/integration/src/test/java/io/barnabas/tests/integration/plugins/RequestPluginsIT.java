package io.barnabas.tests.integration.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks for both products, and what only Barnabas does: time limits, and the console. */
@Tag("slow")
class RequestPluginsIT extends RequestPluginChecks {
    private static final String AUTHORIZER = "com.example.plugins.PrefixAuthorizer";

    private final int httpPort = Ports.free();

    @Override
    Product product() {
        return Product.BARNABAS;
    }

    @Override
    List<String> furtherSettings() {
        return List.of("barnabas.plugin.timeout.ms=8000", "barnabas.http.listener=127.0.0.1:" + httpPort);
    }

    @ParameterizedTest
    @CsvSource({
        "throws, failed: java.lang.IllegalStateException: The policy server is down",
        "hangs, did not answer within 8000 ms"
    })
    void shouldCloseTheConnectionInsteadOfExecutingTheRequest(String topic, String reason) throws Exception {
        try (Admin once = Admin.create(Map.of("bootstrap.servers", broker.bootstrap(), "retries", "0"))) {
            // When
            var outcome = once.createTopics(
                    List.of(new NewTopic("beside-" + topic, 1, (short) 1), new NewTopic(topic, 1, (short) 1)));
            assertNull(write("app", "meanwhile"));

            // Then: the client has used up its retries, and has got no denial
            assertInstanceOf(TimeoutException.class, failure(outcome.all()));
        }
        broker.process().awaitLine("is not executed. The plugin " + AUTHORIZER + " " + reason, LIMIT);
        assertFalse(admin.listTopics().names().get().contains("beside-" + topic));
    }

    @Test
    void shouldRefuseATopicIfThePolicyDoesNotAnswer() throws Exception {
        Throwable failure = create(new NewTopic("slow-policy", 1, (short) 1));

        assertTrue(failure.getMessage().contains("com.example.plugins.EchoPolicy"), failure::getMessage);
        assertFalse(admin.listTopics().names().get().contains("slow-policy"));
    }

    @Test
    void shouldAskTheSameAuthorizerInTheConsole() throws Exception {
        // Given
        assertNull(write("app", "shown"));

        // When, then
        assertEquals(200, get("/topic?name=shown").statusCode());
        assertEquals(503, get("/messages?topic=throws").statusCode());
        String metrics = get("/metrics").body();
        assertTrue(metrics.contains("class=\"" + AUTHORIZER + "\""), metrics);
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + path))
                                .timeout(LIMIT)
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }
}
