package io.barnabas.tools.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.BaseCommand;
import io.barnabas.cli.Syntax;
import io.barnabas.common.concurrent.Sleep;
import io.barnabas.common.config.UrlSecrets;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.connect.ConnectRest.Response;
import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** The connectors of {@code bin/barnabas}, which passes the address of the worker before the subcommand. */
@Command(
        name = "barnabas",
        description = "Starts, removes and lists the connectors of a Connect worker.",
        subcommands = {ConnectorCommand.Load.class, ConnectorCommand.Unload.class, ConnectorCommand.Status.class},
        footer = {
            "# Start a connector",
            "barnabas load file-source",
            "# Show the state of the connectors",
            "barnabas status"
        })
public final class ConnectorCommand extends BaseCommand {
    private static final long START_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(60);
    /** A task reports that it runs before it has met its first record, at which a wrong converter or table makes it fail. */
    private static final long TRIAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long BACKOFF_MS = 100;
    private static final String FAILED = "FAILED";
    private static final String RUNNING = "RUNNING";
    private static final String CAUSE = "Caused by: ";

    private final LongSupplier nanoTime;
    private ConnectRest rest;

    ConnectorCommand(PrintStream out, PrintStream err) {
        this(out, err, System::nanoTime);
    }

    ConnectorCommand(PrintStream out, PrintStream err, LongSupplier nanoTime) {
        super(Syntax.STANDARD, out, err);
        this.nanoTime = nanoTime;
    }

    public static void main(String[] args) {
        exit(new ConnectorCommand(System.out, System.err), args);
    }

    @Parameters(index = "0", paramLabel = "URL", hidden = true)
    void worker(URI address) {
        rest = new ConnectRest(address);
    }

    @Command(
            name = "load",
            description = "Starts a connector, or gives it new settings, and waits until it runs.",
            footer = {"# Start the connector of config/connect-file-source.properties", "barnabas load file-source"})
    static final class Load implements Callable<Integer> {
        @ParentCommand
        ConnectorCommand parent;

        @Parameters(index = "0", paramLabel = "CONNECTOR", description = "The name of the connector.")
        String connector;

        @Parameters(index = "1", paramLabel = "FILE", description = "Its settings, as properties or JSON.")
        Path file;

        @Override
        public Integer call() throws IOException {
            return parent.load(connector, file);
        }
    }

    @Command(
            name = "unload",
            description = "Removes a connector.",
            footer = {"# Remove the connector file-source", "barnabas unload file-source"})
    static final class Unload implements Callable<Integer> {
        @ParentCommand
        ConnectorCommand parent;

        @Parameters(index = "0", paramLabel = "CONNECTOR", description = "The name of the connector.")
        String connector;

        @Override
        public Integer call() throws IOException {
            return parent.unload(connector);
        }
    }

    @Command(
            name = "status",
            description = "Prints the state of each connector.",
            footer = {"# Show the state of the connectors", "barnabas status"})
    static final class Status implements Callable<Integer> {
        @ParentCommand
        ConnectorCommand parent;

        @Override
        public Integer call() throws IOException {
            return parent.showAll();
        }
    }

    @Override
    protected int failed(Exception failure) {
        if (failure instanceof IOException) {
            err.println("Connect did not answer: " + failure);
            return FAILURE;
        }
        return super.failed(failure);
    }

    private int load(String connector, Path file) throws IOException {
        Map<String, String> settings = ConnectorFile.read(file, Path.of("").toAbsolutePath());
        settings.put("name", connector);
        out.println("Loading " + connector);
        String path = ConnectRest.connectorPath(connector);
        Response response = rest.send("PUT", path + "/config", settings);
        if (!response.isSuccess()) {
            throw new TerseException(connector + " was not loaded: " + response.message());
        }
        boolean isNew = response.status() == HttpURLConnection.HTTP_CREATED;
        if (!isNew) {
            // New settings alone do not restart what has failed.
            rest.send("POST", path + "/restart?includeTasks=true&onlyFailed=true", null);
        }
        String state = show(connector, awaitStart(path + "/status", isNew));
        // New settings do not resume a connector that an operator has paused or stopped.
        if (Set.of(RUNNING, "PAUSED", "STOPPED").contains(state)) {
            return SUCCESS;
        }
        err.println("For details, run: bin/barnabas log connect");
        return FAILURE;
    }

    /**
     * Returns the status when the connector and its tasks have run for a while, when one of them has failed, or after the time-out.
     *
     * @param isNew if false, a failure must last for a while too, because Connect reports the failure of the old settings at first
     */
    private JsonNode awaitStart(String path, boolean isNew) throws IOException {
        long start = nanoTime.getAsLong();
        long lastNotRunning = start;
        long lastNotFailed = start;
        while (true) {
            JsonNode status = rest.send("GET", path, null).body();
            long now = nanoTime.getAsLong();
            if (!state(status).equals(RUNNING) || status.path("tasks").isEmpty()) {
                lastNotRunning = now;
            }
            if (!state(status).equals(FAILED)) {
                lastNotFailed = now;
            }
            if ((state(status).equals(FAILED) && (isNew || now - lastNotFailed >= TRIAL_NANOS))
                    || now - lastNotRunning >= TRIAL_NANOS
                    || now - start > START_LIMIT_NANOS) {
                return status;
            }
            Sleep.unlessInterrupted(BACKOFF_MS);
        }
    }

    private int unload(String connector) throws IOException {
        Response response = rest.send("DELETE", ConnectRest.connectorPath(connector), null);
        if (!response.isSuccess()) {
            throw new TerseException(response.message());
        }
        out.println(connector + " is [REMOVED]");
        return SUCCESS;
    }

    private int showAll() throws IOException {
        boolean failed = false;
        for (var connector : rest.get("/connectors?expand=status").properties()) {
            failed |= show(connector.getKey(), connector.getValue().path("status"))
                    .equals(FAILED);
        }
        return failed ? PROBLEMS : SUCCESS;
    }

    /** Prints the state, and the reason of a failure. Returns the state. */
    private String show(String connector, JsonNode status) {
        String state = state(status);
        out.println(connector + " is [" + state + "]");
        if (state.equals(FAILED)) {
            err.println("    " + reason(status));
        }
        return state;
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
        return UrlSecrets.hide(cause)
                .lines()
                .findFirst()
                .orElse("The reason is in the log of Connect.")
                .replace(CAUSE, "");
    }
}
