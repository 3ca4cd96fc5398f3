package io.barnabas.console.integration;

import io.barnabas.console.access.User;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The subjects of one topic that a user may see, with their latest versions.
 *
 * @param problem the reason why subjects are missing; empty if none are
 */
public record TopicSubjects(List<Latest> subjects, String problem) {
    /** The most subjects that are shown. Each takes a request, and a topic can have a subject for each type of its records. */
    static final int MAX_SUBJECTS = 10;

    /** The latest version of a subject. */
    public record Latest(String subject, SubjectClient.Version version) {}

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
                found.add(new Latest(name, new SubjectClient(registry, name).version(SubjectClient.LATEST)));
            }
            return new TopicSubjects(
                    found,
                    names.size() > MAX_SUBJECTS ? "The topic has more subjects. The page Schemas lists all." : "");
        } catch (IOException e) {
            return new TopicSubjects(found, JsonSource.reason(e, user));
        }
    }
}
