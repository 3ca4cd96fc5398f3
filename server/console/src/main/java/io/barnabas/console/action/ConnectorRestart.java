package io.barnabas.console.action;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.console.access.User;
import io.barnabas.console.integration.JsonSource;
import io.barnabas.console.page.Section;
import io.barnabas.http.Request;
import io.barnabas.server.handler.Auditor.Subject;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.List;

/** Restarts a connector of Kafka Connect with its tasks. The broker asks with its own credentials, so it is for administrators. */
final class ConnectorRestart implements Action {
    private final JsonSource connect;

    /** @param connect null if the broker has no address of it */
    ConnectorRestart(JsonSource connect) {
        this.connect = connect;
    }

    @Override
    public Plan plan(Request request, User user) {
        requirePermission(user);
        if (connect == null) {
            throw new ActionException("This broker does not know Kafka Connect. Set barnabas.connect.url.");
        }
        String name = request.parameter("connector");
        String path = "/connectors/" + URLEncoder.encode(name, UTF_8).replace("+", "%20");
        try {
            // It fails if there is no such connector.
            connect.get(path + "/status");
        } catch (IOException e) {
            throw new ActionException(e.getMessage());
        }
        return new Plan(
                new Subject("RestartConnector", "Connector", name),
                "Restart connector " + name,
                List.of("The connector and all its tasks stop, and continue at their last committed offsets."),
                List.of(),
                List.of(),
                Section.CONNECTORS.path(),
                confirming -> {
                    requirePermission(confirming);
                    try {
                        connect.post(path + "/restart?includeTasks=true");
                        return List.of();
                    } catch (IOException e) {
                        return List.of(e.getMessage());
                    }
                });
    }

    private static void requirePermission(User user) {
        Checks.permission(
                user, ApiKeys.DESCRIBE_CLUSTER, AclOperation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }
}
