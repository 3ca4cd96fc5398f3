package io.barnabas.console.integration;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One subject of the schema registry, with the text of one version and its difference to the version before. */
public final class SubjectPage implements Page {
    public static final String PATH = "/schema";
    private static final String SUBJECT = "subject";
    private static final String VERSION = "version";
    /**
     * Matches the subjects of a topic. It accepts only valid topic names, because a context such as {@code :.:} gives a subject further
     * names.
     */
    private static final Pattern OF_TOPIC = Pattern.compile("([a-zA-Z0-9._-]+)-(key|value)");

    private final JsonSource registry;
    private final int brokerId;
    private final Templates templates;

    /** @param registry null if the broker has none */
    public SubjectPage(JsonSource registry, int brokerId, Templates templates) {
        this.registry = registry;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /**
     * The content of the page.
     *
     * @param problem the reason why there is nothing else; empty if there is none
     * @param versions the newest is the first
     * @param previous the version before the one that is shown; null if there is none
     * @param changes the differences from the previous version
     */
    public record Subject(
            String name,
            String problem,
            List<String> versions,
            SubjectClient.Version shown,
            String compatibility,
            String previous,
            List<DiffView.Line> changes) {}

    /**
     * The address of a subject's page.
     *
     * @param version empty for the latest one
     */
    public static String address(String subject, String version) {
        return Address.of(PATH, SUBJECT, subject, VERSION, version);
    }

    /**
     * Whether a page may show a subject. The broker asks the registry with its own credentials, so the user's permissions in Kafka
     * decide: readers of a topic see its subjects, and administrators see all.
     */
    static boolean isVisible(String subject, User user) {
        Matcher ofTopic = OF_TOPIC.matcher(subject);
        return user.isAdministrator()
                || (ofTopic.matches() && user.maySee(AclOperation.READ, ResourceType.TOPIC, ofTopic.group(1)));
    }

    @Override
    public Response show(Request request, User user) {
        String name = request.parameter(SUBJECT);
        if (registry == null) {
            return Response.text(404, "This broker has no schema registry.");
        }
        if (!isVisible(name, user)) {
            return Response.text(
                    403, user.principal() + " may neither read the topic of this subject nor alter the cluster.");
        }
        String version = request.parameter(VERSION);
        // A proxy in front of the registry may decode slashes and resolve dots, and so reach another subject.
        if (!version.matches("(-?[0-9]+|latest)?")) {
            return Response.text(400, "The version must be a number.");
        }
        Subject subject;
        try {
            subject = subject(name, version);
        } catch (IOException e) {
            subject = new Subject(name, JsonSource.reason(e, user), List.of(), null, "", null, List.of());
        }
        return templates.render("subject", new Frame(name, Section.SCHEMAS, user, brokerId), subject);
    }

    private Subject subject(String name, String wanted) throws IOException {
        SubjectClient client = new SubjectClient(registry, name);
        SubjectClient.Version shown = client.version(wanted.isEmpty() ? SubjectClient.LATEST : wanted);
        List<String> versions = client.versions();
        int index = versions.indexOf(shown.number());
        String previous = index >= 0 && index + 1 < versions.size() ? versions.get(index + 1) : null;
        return new Subject(
                name,
                "",
                versions,
                shown,
                client.compatibility(),
                previous,
                previous == null
                        ? List.of()
                        : DiffView.of(client.version(previous).text(), shown.text()));
    }
}
