package io.barnabas.connect.avro;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.schema.SchemaType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** A registry that accepts every schema and remembers the subjects. */
public final class MemoryRegistry implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The schema with id N is at index N - 1. */
    public final List<String> schemas = new CopyOnWriteArrayList<>();

    final List<String> subjects = new CopyOnWriteArrayList<>();
    /** The statuses with which the next requests fail. */
    final Queue<Integer> failures = new ConcurrentLinkedQueue<>();
    /** The end of the message of those failures. */
    volatile String reason = "";
    /** The version of each schema in each subject. Null if the subjects do not exist. */
    public volatile Integer version;

    private final HttpServer server;
    private final SchemaType type;

    /** @param type the type of all schemas */
    public MemoryRegistry(SchemaType type) throws IOException {
        this.type = type;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        serve("/schemas/", this::find);
        serve("/subjects/", this::register);
        serve("/subjects/t-value/versions/latest", this::latest);
        server.start();
    }

    private void serve(String path, HttpHandler handler) {
        server.createContext(path, exchange -> {
            Integer failure = failures.poll();
            if (failure == null) {
                handler.handle(exchange);
            } else {
                respond(exchange, failure, Map.of("error_code", failure, "message", "Failure " + failure + reason));
            }
        });
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void find(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (path.endsWith("/versions") || path.endsWith("/ids")) {
            respond(exchange, 200, List.of());
            return;
        }
        // The last group of a GUID is the id.
        int id = Integer.parseInt(path.replaceAll(".*[/-]", ""));
        if (id > schemas.size()) {
            respond(exchange, 404, Map.of("error_code", 40403, "message", "Schema " + id + " not found"));
        } else {
            respond(exchange, 200, Map.of("schema", schemas.get(id - 1), "schemaType", type, "guid", new UUID(0, id)));
        }
    }

    private void latest(HttpExchange exchange) throws IOException {
        respond(exchange, 200, Map.of("id", schemas.size(), "schema", schemas.get(schemas.size() - 1)));
    }

    private void register(HttpExchange exchange) throws IOException {
        if (!exchange.getRequestURI().getPath().endsWith("/versions")) {
            respond(
                    exchange,
                    version == null ? 404 : 200,
                    version == null ? Map.of("error_code", 40401) : Map.of("version", version));
            return;
        }
        String schema = JSON.readTree(exchange.getRequestBody()).get("schema").textValue();
        subjects.add(exchange.getRequestURI().getPath().split("/")[2]);
        if (!schemas.contains(schema)) {
            schemas.add(schema);
        }
        respond(exchange, 200, Map.of("id", schemas.indexOf(schema) + 1));
    }

    private static void respond(HttpExchange exchange, int status, Object body) throws IOException {
        byte[] bytes = JSON.writeValueAsString(body).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
