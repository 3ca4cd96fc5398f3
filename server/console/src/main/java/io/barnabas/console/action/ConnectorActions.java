package io.barnabas.console.action;

import io.barnabas.console.access.User;
import io.barnabas.console.integration.JsonSource;
import io.barnabas.console.page.Section;
import io.barnabas.http.Request;
import io.barnabas.server.handler.Auditor.Subject;
import java.io.IOException;
import java.util.List;

/** Pauses, resumes and restarts connectors of Kafka Connect. The broker asks with its own credentials, so it is for administrators. */
final class ConnectorActions {
    private final JsonSource connect;

    /** @param connect null if the broker has no address of it */
    ConnectorActions(JsonSource connect) {
        this.connect = connect;
    }

    ActionPlan planPause(Request request, User user) {
        String effect =
                "Its tasks copy nothing until you resume it. Data that expire in the meantime are never copied.";
        return plan(request, user, "Pause", effect, "PUT", "/pause");
    }

    ActionPlan planResumption(Request request, User user) {
        return plan(request, user, "Resume", "Its tasks continue where they have stopped.", "PUT", "/resume");
    }

    ActionPlan planRestart(Request request, User user) {
        String effect = "The connector and all its tasks stop, and continue at their last committed offsets.";
        return plan(request, user, "Restart", effect, "POST", "/restart?includeTasks=true");
    }

    private ActionPlan plan(Request request, User user, String verb, String effect, String method, String command) {
        String operation = verb + "Connector";
        Checks.administrator(user, operation);
        if (connect == null) {
            throw new ActionException("This broker does not know Kafka Connect. Set barnabas.connect.url.");
        }
        String name = request.parameter("connector");
        String path = "/connectors/" + JsonSource.segment(name);
        try {
            // It fails if there is no such connector.
            connect.get(path + "/status");
        } catch (IOException e) {
            throw new ActionException(e.getMessage());
        }
        return new ActionPlan(
                new Subject(operation, "Connector", name),
                verb + " connector " + name,
                List.of(effect),
                List.of(),
                List.of(),
                Section.CONNECTORS.path(),
                confirming -> {
                    Checks.administrator(confirming, operation);
                    try {
                        connect.send(method, path + command, null);
                        return List.of();
                    } catch (JsonSource.RefusedException e) {
                        throw new ActionException(e.getMessage());
                    } catch (IOException e) {
                        return List.of(e.getMessage());
                    }
                });
    }
}
