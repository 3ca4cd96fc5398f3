package io.barnabas.console.integration;

import io.barnabas.common.Json;
import io.barnabas.common.rest.RestClient;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.server.rest.RestServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One of several servers with the same data, whichever answers first. */
final class RestSource implements JsonSource {
    private final String name;
    private final List<RestServer> servers;
    private final RestClient client;

    /** @param name the server's name in messages: the schema registry, or Kafka Connect */
    RestSource(String name, List<RestServer> servers, Optional<TlsConfig> tls) {
        this.name = name;
        this.servers = servers;
        this.client = RestClient.of(tls, RestServer.LIMITS);
    }

    @Override
    public Object get(String path) throws IOException {
        return send("GET", path, null);
    }

    @Override
    public Object send(String method, String path, Map<String, ?> body) throws IOException {
        IOException failure = null;
        for (RestServer server : servers) {
            RestClient.Response response;
            try {
                response = server.send(client, method, path, body == null ? null : Json.bytes(body));
            } catch (IOException e) {
                failure = new IOException(name + " does not answer at " + server.url() + ".", e);
                continue;
            }
            return json(server, response);
        }
        throw failure;
    }

    private Object json(RestServer server, RestClient.Response response) throws IOException {
        if (response.status() == HttpURLConnection.HTTP_ACCEPTED
                || response.status() == HttpURLConnection.HTTP_NO_CONTENT) {
            return null;
        }
        try {
            Object json = Json.value(response.body(), server.url().toString());
            if (response.status() == HttpURLConnection.HTTP_OK) {
                return json;
            }
            String message = JsonValues.text(JsonValues.object(json), "message");
            String code = JsonValues.text(JsonValues.object(json), "error_code");
            if (!message.isEmpty() || !code.isEmpty()) {
                String refusal = name + " refuses the request: " + (message.isEmpty() ? "error " + code : message);
                if (response.status() == HttpURLConnection.HTTP_NOT_FOUND) {
                    throw new NotFoundException(refusal);
                }
                throw response.status() < HttpURLConnection.HTTP_INTERNAL_ERROR
                        ? new RefusedException(refusal)
                        : new IOException(refusal);
            }
        } catch (IllegalArgumentException e) {
            // The status says enough.
        }
        throw new IOException(name + " at " + server.url() + " answers with the HTTP status " + response.status()
                + (response.status() == HttpURLConnection.HTTP_UNAUTHORIZED
                        ? ". Is the broker's login right?"
                        : ". Is the address right?"));
    }
}
