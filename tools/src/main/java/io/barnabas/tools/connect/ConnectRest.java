package io.barnabas.tools.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.common.concurrent.Sleep;
import io.barnabas.common.config.UrlSecrets;
import io.barnabas.common.rest.RestClient;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;

/** The REST API of a Kafka Connect worker. */
final class ConnectRest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern PLUGIN = Pattern.compile("PluginDesc\\{klass=class ([^,]*),[^}]*}");
    private static final String VALIDATION_HINT = "\nYou can also find the above list of errors at the endpoint"
            + " `/connector-plugins/{connectorType}/config/validate`";
    private static final RestClient CLIENT =
            new RestClient(null, true, new RestClient.Limits(90_000, 90_000, 32 << 20));
    private static final int ATTEMPTS = 50;
    private static final long BACKOFF_MS = 200;

    private final URI address;

    /** An answer's status and its JSON; a missing node if it has none. */
    record Response(int status, JsonNode body) {
        boolean isSuccess() {
            return status / 100 == 2;
        }

        /** The reason of an error. Where Connect prints full plugin descriptions, only their class names are kept. */
        String message() {
            String message = UrlSecrets.hide(body.path("message").asText("HTTP status " + status));
            return PLUGIN.matcher(message).replaceAll("$1").replace(VALIDATION_HINT, "");
        }
    }

    /** @param address a URL such as {@code http://127.0.0.1:8083} */
    ConnectRest(URI address) {
        this.address = address;
    }

    static String connectorPath(String connector) {
        return "/connectors/"
                + URLEncoder.encode(connector, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /**
     * Sends a request. The workers refuse changes during a rebalance, so it is retried then.
     *
     * @param body an object that becomes JSON, or null
     */
    Response send(String method, String path, Object body) throws IOException {
        Response response = sendOnce(method, path, body);
        for (int i = 1; i < ATTEMPTS && response.status() == HttpURLConnection.HTTP_CONFLICT; i++) {
            Sleep.unlessInterrupted(BACKOFF_MS);
            response = sendOnce(method, path, body);
        }
        return response;
    }

    /** The JSON of a successful answer. */
    JsonNode get(String path) throws IOException {
        Response response = send("GET", path, null);
        if (!response.isSuccess()) {
            throw new TerseException(response.message());
        }
        return response.body();
    }

    private Response sendOnce(String method, String path, Object body) throws IOException {
        URL url = address.resolve(path).toURL();
        RestClient.Response response = body == null
                ? CLIENT.send(method, url, null, Map.of(), null)
                : CLIENT.send(
                        method, url, null, Map.of("Content-Type", "application/json"), JSON.writeValueAsBytes(body));
        return new Response(response.status(), JSON.readTree(response.body()));
    }
}
