package io.barnabas.connect.elasticsearch;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.barnabas.common.rest.RestClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.connect.errors.ConnectException;

/** Sends requests to the first server of the cluster that answers. Used by one thread. */
final class SearchClient {
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    /** Enough for the results of about 100,000 documents. */
    private static final int MAX_RESPONSE_MIB = 32;

    private final List<URI> urls;
    private final HttpClient http;
    private final int readTimeoutMs;
    private final String authorization;
    private int current;

    SearchClient(ElasticsearchSinkConfig config) {
        urls = config.urls();
        readTimeoutMs = config.getInt(ElasticsearchSinkConfig.READ_TIMEOUT);
        authorization = config.username() == null
                ? null
                : RestClient.basic(config.username() + ":" + config.password().value());
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Duration.ofMillis(config.getInt(ElasticsearchSinkConfig.CONNECTION_TIMEOUT)));
        if (urls.stream().anyMatch(url -> url.getScheme().equals("https"))) {
            DefaultSslEngineFactory tls = new DefaultSslEngineFactory();
            tls.configure(config.tls());
            builder.sslContext(tls.sslContext())
                    .sslParameters(tls.createClientSslEngine(null, -1, "https").getSSLParameters());
        }
        http = builder.build();
    }

    /**
     * A response other than "try again later".
     *
     * @param body the JSON text; a missing node if there is none
     */
    record Response(URI server, int status, JsonNode body) {
        /** The failure of a request that will fail again. */
        ConnectException failure(String request) {
            String hint =
                    switch (status) {
                        case 401 ->
                            " Check " + ElasticsearchSinkConfig.USERNAME + " and " + ElasticsearchSinkConfig.PASSWORD
                                    + ".";
                        case 403 -> " The user lacks a permission, or the index is read-only.";
                        default -> "";
                    };
            return new ConnectException(
                    server + " refused " + request + ": " + reason(status, body.path("error")) + "." + hint);
        }
    }

    /** The status and cause of an error in a response. */
    static String reason(int status, JsonNode error) {
        StringBuilder text = new StringBuilder("status ").append(status);
        for (JsonNode cause = error; cause.hasNonNull("reason"); cause = cause.path("caused_by")) {
            text.append(", ").append(cause.path("type").asText()).append(": ");
            text.append(cause.path("reason").asText());
        }
        return text.toString();
    }

    /** The path of an index, with the slash at the start. */
    static String path(String index) {
        return "/" + URLEncoder.encode(index, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Whether a status means that the same request may succeed later. */
    static boolean isTemporary(int status) {
        return status == 408 || status == 429 || status >= 500;
    }

    /**
     * Sends a request.
     *
     * @param path the path, with the slash at the start
     * @param body parts of the body; no body if it is empty
     * @throws UnavailableException if no answer arrives, or one that asks to try again later
     */
    Response send(String method, String path, String contentType, List<byte[]> body) throws UnavailableException {
        URI server = urls.get(current);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server + path))
                .header("Content-Type", contentType)
                .method(method, publisher(body));
        if (authorization != null) {
            request.header("Authorization", authorization);
        }
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        // The time limit of HttpRequest ends with the header of the response. This one includes the body.
        CompletableFuture<HttpResponse<Void>> answer = http.sendAsync(
                request.build(),
                BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(bytes -> add(content, bytes))));
        try {
            HttpResponse<Void> response = answer.get(readTimeoutMs, TimeUnit.MILLISECONDS);
            return checked(new Response(server, response.statusCode(), parse(content.toByteArray())));
        } catch (TimeoutException e) {
            answer.cancel(true);
            useNextServer();
            throw new UnavailableException(server + " did not answer within " + readTimeoutMs + " ms", e);
        } catch (ExecutionException e) {
            useNextServer();
            String reason = e.getCause().getMessage();
            throw new UnavailableException(
                    server + " does not answer: " + (reason == null ? "connection refused" : reason), e.getCause());
        } catch (InterruptedException e) {
            answer.cancel(true);
            Thread.currentThread().interrupt();
            throw new ConnectException("The task was stopped while it waited for " + server + ".", e);
        }
    }

    /** The exception closes the connection and fails the request. */
    private static void add(ByteArrayOutputStream content, byte[] part) {
        if (content.size() + part.length > MAX_RESPONSE_MIB << 20) {
            throw new ConnectException("its response has more than " + MAX_RESPONSE_MIB + " MiB. Check "
                    + ElasticsearchSinkConfig.URL + ", or lower " + ElasticsearchSinkConfig.BATCH_SIZE);
        }
        content.writeBytes(part);
    }

    private Response checked(Response response) throws UnavailableException {
        if (isTemporary(response.status())) {
            useNextServer();
            throw new UnavailableException(response.server() + " is busy or not ready: "
                    + reason(response.status(), response.body().path("error")));
        }
        return response;
    }

    private void useNextServer() {
        current = (current + 1) % urls.size();
    }

    /** A missing node if the text is not JSON. */
    static JsonNode parse(byte[] text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            // Proxies answer with HTML if the server behind them is not ready.
            // The status says whether this is temporary.
            return MissingNode.getInstance();
        }
    }

    /** A body of known length, without a copy. Some proxies refuse bodies without a length. */
    private static BodyPublisher publisher(List<byte[]> body) {
        long length = body.stream().mapToLong(part -> part.length).sum();
        return length == 0
                ? BodyPublishers.noBody()
                : BodyPublishers.fromPublisher(BodyPublishers.ofByteArrays(body), length);
    }
}
