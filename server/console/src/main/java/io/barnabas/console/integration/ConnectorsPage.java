package io.barnabas.console.integration;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.config.UrlSecrets;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The connectors of Kafka Connect. Their settings are not shown, because they contain passwords. The broker asks with its own
 * credentials, and errors can quote records, so the page is for administrators.
 */
public final class ConnectorsPage implements Page {
    private static final String RUNNING = "RUNNING";

    private final JsonSource connect;
    private final boolean actions;
    private final int brokerId;
    private final Templates templates;

    /**
     * @param connect null if the broker has no address of it
     * @param actions whether the page offers to restart connectors
     */
    public ConnectorsPage(JsonSource connect, boolean actions, int brokerId, Templates templates) {
        this.connect = connect;
        this.actions = actions;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /**
     * A connector.
     *
     * @param type source or sink
     * @param tasks for example {@code 2 of 3}
     * @param failures the first lines of errors, each with the connector or task that failed
     */
    public record ConnectorRow(
            String name, String type, String state, boolean isHealthy, String tasks, List<String> failures) {}

    /** The content of the page. The problem is empty if the connectors are known. */
    public record Connectors(boolean hasConnect, boolean hasActions, String problem, List<ConnectorRow> rows) {}

    @Override
    public Response show(Request request, User user) {
        if (connect != null && !user.isAdministrator()) {
            return Response.text(
                    403, user.refusal(AclOperation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME));
        }
        Frame frame = new Frame(Section.CONNECTORS.title(), Section.CONNECTORS, user, brokerId);
        return templates.render("connectors", frame, connectors());
    }

    private Connectors connectors() {
        if (connect == null) {
            return new Connectors(false, actions, "", List.of());
        }
        try {
            List<ConnectorRow> rows = new ArrayList<>();
            new TreeMap<>(JsonValues.object(connect.get("/connectors?expand=status")))
                    .forEach((name, connector) -> rows.add(row(
                            name, JsonValues.object(JsonValues.object(connector).get("status")))));
            return new Connectors(true, actions, "", rows);
        } catch (IOException e) {
            return new Connectors(true, actions, e.getMessage(), List.of());
        }
    }

    private static ConnectorRow row(String name, Map<String, Object> status) {
        Map<String, Object> connector = JsonValues.object(status.get("connector"));
        List<Map<String, Object>> tasks = JsonValues.list(status.get("tasks")).stream()
                .map(JsonValues::object)
                .toList();
        List<String> failures = new ArrayList<>();
        addFailure("", connector, failures);
        tasks.forEach(task -> addFailure("Task " + JsonValues.text(task, "id") + ": ", task, failures));
        long running = tasks.stream()
                .filter(task -> RUNNING.equals(JsonValues.text(task, "state")))
                .count();
        String state = JsonValues.text(connector, "state");
        return new ConnectorRow(
                name,
                JsonValues.text(status, "type"),
                state,
                state.equals(RUNNING) && running == tasks.size(),
                running + " of " + tasks.size(),
                failures);
    }

    private static void addFailure(String part, Map<String, Object> status, List<String> failures) {
        String trace = JsonValues.text(status, "trace");
        if (!trace.isEmpty()) {
            failures.add(part + UrlSecrets.hide(trace.lines().findFirst().orElse("")));
        }
    }
}
