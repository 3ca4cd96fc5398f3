package io.barnabas.tools.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.connect.ConnectRest.Answer;
import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Connectors of {@code bin/barnabas}, which calls it with the worker's address and one of: {@code load CONNECTOR FILE},
 * {@code unload CONNECTOR}, {@code status}.
 */
public final class ConnectorCommand {
    private static final long START_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final String FAILED = "FAILED";
    private static final String RUNNING = "RUNNING";
    private static final String CAUSE = "Caused by: ";

    private final ConnectRest rest;
    private final PrintStream out;
    private final PrintStream err;

    ConnectorCommand(URI address, PrintStream out, PrintStream err) {
        this.rest = new ConnectRest(address);
        this.out = out;
        this.err = err;
    }

    public static void main(String[] args) {
        boolean success = new ConnectorCommand(URI.create(args[0]), System.out, System.err).run(args);
        System.exit(success ? 0 : 1);
    }

    boolean run(String[] args) {
        try {
            return switch (args[1]) {
                case "load" -> load(args[2], Path.of(args[3]));
                case "unload" -> unload(args[2]);
                default -> showAll();
            };
        } catch (TerseException e) {
            err.println(e.getMessage());
        } catch (IOException e) {
            err.println("Connect did not answer: " + e);
        }
        return false;
    }

    private boolean load(String connector, Path file) throws IOException {
        Map<String, String> settings = ConnectorFile.read(file, Path.of("").toAbsolutePath());
        settings.put("name", connector);
        out.println("Loading " + connector);
        String path = ConnectRest.connectorPath(connector);
        Answer answer = rest.send("PUT", path + "/config", settings);
        if (!answer.isSuccess()) {
            throw new TerseException(connector + " was not loaded: " + answer.message());
        }
        if (answer.status() != HttpURLConnection.HTTP_CREATED) {
            // New settings alone do not restart what has failed.
            rest.send("POST", path + "/restart?includeTasks=true&onlyFailed=true", null);
        }
        return show(connector, awaitStart(path + "/status"));
    }

    /** Returns the status when the connector and its tasks run, when one of them has failed, or after the time-out. */
    private JsonNode awaitStart(String path) throws IOException {
        long deadline = System.nanoTime() + START_LIMIT_NANOS;
        while (true) {
            Answer answer = rest.send("GET", path, null);
            String state = state(answer.body());
            boolean hasTasks = !answer.body().path("tasks").isEmpty();
            if (state.equals(FAILED) || state.equals(RUNNING) && hasTasks || System.nanoTime() > deadline) {
                return answer.body();
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private boolean unload(String connector) throws IOException {
        Answer answer = rest.send("DELETE", ConnectRest.connectorPath(connector), null);
        if (!answer.isSuccess()) {
            throw new TerseException(answer.message());
        }
        out.println(connector + " is [REMOVED]");
        return true;
    }

    private boolean showAll() throws IOException {
        rest.get("/connectors?expand=status")
                .properties()
                .forEach(connector ->
                        show(connector.getKey(), connector.getValue().path("status")));
        return true;
    }

    /** Prints the state, and the reason of a failure. */
    private boolean show(String connector, JsonNode status) {
        String state = state(status);
        out.println(connector + " is [" + state + "]");
        if (state.equals(FAILED)) {
            err.println("    " + reason(status));
        }
        return !state.equals(FAILED);
    }

    /** The state of the connector, or of the first task in another state. */
    static String state(JsonNode status) {
        String state = status.path("connector").path("state").asText("UNASSIGNED");
        if (!state.equals(RUNNING)) {
            return state;
        }
        for (JsonNode task : status.path("tasks")) {
            if (!task.path("state").asText().equals(RUNNING)) {
                return task.path("state").asText();
            }
        }
        return state;
    }

    /** The innermost cause in the first stack trace. */
    static String reason(JsonNode status) {
        String trace = status.path("connector").path("trace").asText("");
        for (JsonNode task : status.path("tasks")) {
            trace = trace.isEmpty() ? task.path("trace").asText("") : trace;
        }
        String cause = trace.substring(Math.max(0, trace.lastIndexOf(CAUSE)));
        return cause.lines()
                .findFirst()
                .orElse("The reason is in the log of Connect.")
                .replace(CAUSE, "");
    }
}
