package io.barnabas.console.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.console.access.User;
import io.barnabas.console.page.JsonText;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The subjects of one topic that a user may see, with their latest versions.
 *
 * @param problem the reason why subjects are missing; empty if none are
 */
public record TopicSubjects(List<Latest> subjects, String problem) {
    /** Each one takes a request, and a topic can have a subject for each type of its records. */
    static final int MAX_SUBJECTS = 10;

    /** The latest version of a subject, and the address of the page with all versions. */
    public record Latest(String subject, String address, String version, String id, String type, String text) {}

    /**
     * Finds {@code TOPIC-value}, {@code TOPIC-key}, and the subjects {@code TOPIC-RECORD} of TopicRecordNameStrategy.
     *
     * @param registry null if the broker has none
     */
    public static TopicSubjects read(JsonSource registry, String topic, User user) {
        List<Latest> found = new ArrayList<>();
        if (registry == null) {
            return new TopicSubjects(found, "This broker has no schema registry.");
        }
        String prefix = topic + "-";
        try {
            // The name of a record has no hyphen. So orders-eu-value belongs to the topic orders-eu.
            List<String> names = JsonValues.strings(registry.get("/subjects")).stream()
                    .filter(name -> name.startsWith(prefix) && name.indexOf('-', prefix.length()) < 0)
                    .filter(name -> SubjectPage.isVisible(name, user))
                    .sorted()
                    .toList();
            for (String name : names.subList(0, Math.min(names.size(), MAX_SUBJECTS))) {
                found.add(latest(registry, name));
            }
            return new TopicSubjects(
                    found,
                    names.size() > MAX_SUBJECTS ? "The topic has more subjects. The page Schemas lists all." : "");
        } catch (IOException e) {
            return new TopicSubjects(found, e.getMessage());
        }
    }

    private static Latest latest(JsonSource registry, String subject) throws IOException {
        String encoded = URLEncoder.encode(subject, UTF_8).replace("+", "%20");
        Map<String, Object> schema = JsonValues.object(registry.get("/subjects/" + encoded + "/versions/latest"));
        String text = JsonValues.text(schema, "schema");
        String type = JsonValues.text(schema, "schemaType");
        return new Latest(
                subject,
                SubjectPage.address(subject, ""),
                JsonValues.text(schema, "version"),
                JsonValues.text(schema, "id"),
                type.isEmpty() ? "AVRO" : type,
                Objects.requireNonNullElse(JsonText.format(text), text));
    }
}
