package io.barnabas.connect.elasticsearch;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;

/** Answers bulk requests as told, and otherwise with success. */
final class FakeSearchServer implements AutoCloseable {
    private final HttpServer server;
    private final Queue<Response> responses = new ArrayDeque<>();
    final List<Request> requests = new CopyOnWriteArrayList<>();

    record Request(String method, String path, String authorization, String body) {}

    private record Response(int status, String body) {}

    FakeSearchServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Determines the next answer that has not been determined yet. */
    void willRespond(int status, String body) {
        responses.add(new Response(status, body));
    }

    /** Like {@link #willRespond}, with one result for each action of a bulk request. */
    void willRespondWithItems(String... items) {
        willRespond(200, "{\"items\":[" + String.join(",", items) + "]}");
    }

    static String item(int status) {
        String type = status == 400 ? "mapper_parsing_exception" : "error_" + status;
        String reason = status == 400 ? "failed to parse field [n]" : "reason";
        return status < 300
                ? "{\"index\":{\"status\":" + status + "}}"
                : "{\"index\":{\"status\":" + status + ",\"error\":{\"type\":\"" + type + "\",\"reason\":\"" + reason
                        + "\"}}}";
    }

    static String conflict(long storedVersion) {
        return "{\"index\":{\"status\":409,\"error\":{\"reason\":\"[a]: version conflict, current version ["
                + storedVersion + "] is higher than the one provided [0]\"}}}";
    }

    private void handle(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        requests.add(new Request(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getPath(),
                exchange.getRequestHeaders().getFirst("Authorization"),
                body));
        Response response = responses.poll();
        if (response == null) {
            int actions =
                    (int) body.lines().filter(line -> line.contains("\"_id\"")).count();
            response = new Response(
                    200, "{\"items\":[" + String.join(",", Collections.nCopies(actions, item(201))) + "]}");
        }
        byte[] text = response.body().getBytes(StandardCharsets.UTF_8);
        boolean hasBody = !exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(response.status(), hasBody ? text.length : -1);
        if (hasBody) {
            exchange.getResponseBody().write(text);
        }
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
