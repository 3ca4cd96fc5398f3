package io.barnabas.console.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.JsonText;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One subject of the schema registry, with the text of one version. */
public final class SubjectPage implements Page {
    public static final String PATH = "/schema";
    private static final String SUBJECT = "subject";
    private static final String VERSION = "version";
    private static final String LATEST = "latest";
    /** Only names that a topic can have: with a context, such as {@code :.:}, the registry has other names for a subject. */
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

    /** A version and the page that shows it. */
    public record VersionLink(String version, String address, boolean isSelected) {}

    /**
     * The content of the page.
     *
     * @param problem the reason why there is nothing else; empty if there is none
     * @param versions the newest is the first
     * @param references for example {@code Address: address-value 2}
     */
    public record Subject(
            String name,
            String problem,
            List<VersionLink> versions,
            String id,
            String type,
            String compatibility,
            List<String> references,
            String text) {}

    /**
     * The address of a subject's page.
     *
     * @param version empty for the latest one
     */
    static String address(String subject, String version) {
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
        Subject subject;
        try {
            subject = subject(name, request.parameter(VERSION));
        } catch (IOException e) {
            subject = new Subject(name, e.getMessage(), List.of(), "", "", "", List.of(), "");
        }
        return templates.render("subject", new Frame(name, Section.SCHEMAS, user, brokerId), subject);
    }

    private Subject subject(String name, String wanted) throws IOException {
        String encoded = URLEncoder.encode(name, UTF_8).replace("+", "%20");
        String versions = "/subjects/" + encoded + "/versions";
        Map<String, Object> schema = JsonValues.object(
                registry.get(versions + "/" + (wanted.isEmpty() ? LATEST : URLEncoder.encode(wanted, UTF_8))));
        String shown = JsonValues.text(schema, VERSION);
        List<VersionLink> links = new ArrayList<>();
        for (String version : JsonValues.strings(registry.get(versions))) {
            links.add(new VersionLink(version, address(name, version), version.equals(shown)));
        }
        Collections.reverse(links);
        Map<String, Object> config = JsonValues.object(registry.get("/config/" + encoded + "?defaultToGlobal=true"));
        String text = JsonValues.text(schema, "schema");
        String json = JsonText.format(text);
        String type = JsonValues.text(schema, "schemaType");
        return new Subject(
                name,
                "",
                links,
                JsonValues.text(schema, "id"),
                type.isEmpty() ? "AVRO" : type,
                JsonValues.text(config, "compatibilityLevel"),
                JsonValues.list(schema.get("references")).stream()
                        .map(JsonValues::object)
                        .map(reference -> JsonValues.text(reference, "name") + ": "
                                + JsonValues.text(reference, SUBJECT) + " " + JsonValues.text(reference, VERSION))
                        .toList(),
                json == null ? text : json);
    }
}
