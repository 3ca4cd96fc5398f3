package io.barnabas.console.action;

import io.barnabas.console.access.User;
import io.barnabas.console.integration.DiffView;
import io.barnabas.console.integration.JsonSource;
import io.barnabas.console.integration.SubjectClient;
import io.barnabas.console.integration.SubjectClient.Version;
import io.barnabas.console.integration.SubjectPage;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.server.handler.Auditor.Subject;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/**
 * The preview of a new schema, with the registry's compatibility check and the difference to the latest version. Unlike other previews it
 * repeats the form, so that a refused text can be corrected. The broker asks with its own credentials, so it is for administrators.
 */
public final class SchemaRegistration implements Page {
    private static final String OPERATION = "RegisterSchema";

    private final JsonSource registry;
    private final ActionPages actions;
    private final int brokerId;
    private final Templates templates;

    /** @param registry null if the broker has none */
    SchemaRegistration(JsonSource registry, ActionPages actions, int brokerId, Templates templates) {
        this.registry = registry;
        this.actions = actions;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /**
     * The content of the page.
     *
     * @param latest null if the subject is new, or unknown
     * @param verdict the result of the checks in one sentence
     * @param objections the registry's reasons against the schema
     * @param token confirms the registration; null if it is not possible
     */
    public record Check(
            String subject, Version schema, Version latest, String verdict, List<String> objections, String token) {
        public List<DiffView.Line> changes() {
            return DiffView.of(latest == null ? "" : latest.text(), schema.text());
        }
    }

    @Override
    public Response show(Request request, User user) {
        try {
            Checks.administrator(user, OPERATION);
        } catch (ActionException e) {
            return actions.impossible(e.getMessage(), user);
        }
        String subject = request.parameter("subject").strip();
        if (registry == null || subject.isEmpty()) {
            return actions.impossible(
                    registry == null
                            ? "This broker has no schema registry. Set confluent.schema.registry.url."
                            : "Enter a subject, such as orders-value.",
                    user);
        }
        // Browsers send line breaks as CR LF.
        String text = request.parameter("schema").replace("\r\n", "\n");
        Version entered = new Version("", "", request.parameter("type"), text, List.of());
        Check check;
        try {
            check = check(subject, entered, user);
        } catch (IOException e) {
            check = new Check(subject, entered, null, e.getMessage(), List.of(), null);
        }
        return templates.render("register", new Frame(title(subject), Section.SCHEMAS, user, brokerId), check);
    }

    private Check check(String subject, Version entered, User user) throws IOException {
        SubjectClient client = new SubjectClient(registry, subject);
        Version latest = client.latest();
        Version schema = latest == null || !latest.type().equals(entered.type())
                ? entered
                : new Version("", "", entered.type(), entered.schema(), latest.references());
        List<String> objections = client.objections(schema);
        String rule = client.compatibility();
        if (!objections.isEmpty()) {
            String verdict = "The schema is invalid"
                    + (latest == null ? "." : ", or breaks the compatibility rule " + rule + ".");
            return new Check(subject, schema, latest, verdict, objections, null);
        }
        String known = latest == null ? null : client.find(schema);
        if (known != null) {
            String verdict = "The subject has this schema already, as version " + known + ".";
            return new Check(subject, schema, latest, verdict, List.of(), null);
        }
        ActionPlan plan = new ActionPlan(
                new Subject(OPERATION, "Subject", subject),
                title(subject),
                List.of(),
                List.of(),
                List.of(),
                SubjectPage.address(subject, ""),
                confirming -> register(client, schema, latest, confirming));
        String verdict = latest == null
                ? "The schema is valid, and becomes the first version of a new subject."
                : "The schema passes the compatibility check with the rule " + rule + ".";
        return new Check(subject, schema, latest, verdict, List.of(), actions.offer(plan, user));
    }

    private static List<String> register(SubjectClient client, Version schema, Version latest, User user) {
        Checks.administrator(user, OPERATION);
        try {
            if (!Objects.equals(client.latest(), latest)) {
                throw new ActionException(
                        "The subject has changed since the preview. Start again to see the difference.");
            }
            client.register(schema);
            return List.of();
        } catch (JsonSource.RefusedException e) {
            throw new ActionException(e.getMessage());
        } catch (IOException e) {
            return List.of(e.getMessage());
        }
    }

    private static String title(String subject) {
        return "Register a schema for " + subject;
    }
}
