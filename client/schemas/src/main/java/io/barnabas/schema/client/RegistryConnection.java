package io.barnabas.schema.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.Sleep;
import io.barnabas.common.rest.RestClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Sends requests to the first address of the registry that answers. */
final class RegistryConnection {
    private static final String CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";
    private static final String ACCEPT = CONTENT_TYPE + ", application/json";
    private static final Map<String, String> GET_HEADERS = Map.of("Accept", ACCEPT);
    private static final Map<String, String> POST_HEADERS = Map.of("Accept", ACCEPT, "Content-Type", CONTENT_TYPE);
    private static final Backoff BACKOFF = new Backoff(100, 2_000);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<RegistrySettings.Address> addresses;
    private final RestClient client;
    private final Duration retryTimeout;
    private final Consumer<String> notices;
    /** The index of the address that answered last. */
    private volatile int current;

    RegistryConnection(RegistrySettings settings, Duration retryTimeout, Consumer<String> notices) {
        this.retryTimeout = retryTimeout;
        this.notices = notices;
        addresses = settings.addresses();
        client = settings.client();
    }

    /**
     * The registry's answer. After a temporary error, the next address is asked.
     *
     * @param body what to post, or null to get
     * @throws SchemaRegistryException if the registry refuses the request or no address answers in time
     */
    JsonNode request(String path, JsonNode body) {
        long deadline = System.nanoTime() + retryTimeout.toNanos();
        for (int attempt = 1; ; attempt++) {
            try {
                JsonNode answer = requestOnce(path, body);
                if (attempt > 1) {
                    notices.accept("The schema registry answers again.");
                }
                return answer;
            } catch (SchemaRegistryException e) {
                if (!e.isRetriable() || System.nanoTime() - deadline >= 0) {
                    throw e;
                }
                if (attempt == 1) {
                    notices.accept(e.getMessage() + " Retrying for up to " + retryTimeout.toSeconds() + " s.");
                }
                Sleep.unlessInterrupted(BACKOFF.afterFailures(attempt));
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
    }

    private JsonNode requestOnce(String path, JsonNode body) {
        SchemaRegistryException failure = null;
        int first = current;
        for (int i = 0; i < addresses.size(); i++) {
            int index = (first + i) % addresses.size();
            try {
                JsonNode answer = request(addresses.get(index), path, body);
                current = index;
                return answer;
            } catch (IOException e) {
                failure = new SchemaRegistryException(
                        "The schema registry does not answer at " + addresses + ": " + e.getMessage()
                                + ". Start it, or correct " + RegistrySettings.URL + ".",
                        0,
                        e);
            } catch (SchemaRegistryException e) {
                if (!e.isRetriable()) {
                    throw e;
                }
                failure = e;
            }
        }
        throw failure;
    }

    private JsonNode request(RegistrySettings.Address address, String path, JsonNode body) throws IOException {
        URL url = URI.create(address.url() + path).toURL();
        RestClient.Response response = body == null
                ? client.send("GET", url, address.authorization(), GET_HEADERS, null)
                : client.send("POST", url, address.authorization(), POST_HEADERS, JSON.writeValueAsBytes(body));
        JsonNode answer = json(response.body());
        if (response.status() / 100 != 2) {
            throw refused(address, response.status(), answer);
        }
        if (answer == null) {
            throw new SchemaRegistryException(
                    address + " is not a schema registry: its answer is not JSON. Check " + RegistrySettings.URL,
                    response.status(),
                    null);
        }
        return answer;
    }

    /** Null if the bytes are not JSON. */
    private static JsonNode json(byte[] bytes) throws IOException {
        try {
            JsonNode node = JSON.readTree(bytes);
            return node.isMissingNode() ? null : node;
        } catch (JsonProcessingException e) {
            return null;
        }
    }

    private static SchemaRegistryException refused(RegistrySettings.Address address, int status, JsonNode answer) {
        if (answer != null && answer.has("error_code")) {
            return new SchemaRegistryException(
                    answer.path("message").asText(), answer.path("error_code").asInt(status), null);
        }
        String advice =
                switch (status) {
                    case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN ->
                        ". Check basic.auth.credentials.source and basic.auth.user.info.";
                    case HttpURLConnection.HTTP_NOT_FOUND -> ". Check " + RegistrySettings.URL + ".";
                    default -> ".";
                };
        return new SchemaRegistryException(
                "The schema registry at " + address + " refused the request with HTTP status " + status + advice,
                status,
                null);
    }
}
