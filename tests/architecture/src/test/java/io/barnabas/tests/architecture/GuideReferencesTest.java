package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks that the guides and headings exist to which messages, alerts, scripts and settings files send their readers. It knows three forms:
 * {@code docs/repair/disks.md}, {@code docs/repair/disks.md#full-disks} and {@code "Full disks" in docs/repair/disks.md}.
 */
class GuideReferencesTest {
    private static final Pattern REFERENCE =
            Pattern.compile("(?:(?:\"([^\"]+)\"|'([^']+)') in )?(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");

    @Test
    void shouldHaveEveryGuideAndHeadingThatTheProductNames() throws IOException {
        List<Path> files = new ArrayList<>(Sources.mainJava());
        files.addAll(Sources.below(Sources.top().resolve("config")));
        files.addAll(Sources.below(Sources.top().resolve("bin")));
        List<String> missing = new ArrayList<>();
        int headings = 0;
        for (Path file : files) {
            for (MatchResult reference : references(Files.readString(file))) {
                Path guide = Sources.top().resolve(reference.group(3));
                String title = reference.group(1) != null ? reference.group(1) : reference.group(2);
                String anchor = title != null ? anchor(title) : reference.group(4);
                headings += anchor == null ? 0 : 1;
                if (!Files.exists(guide) || (anchor != null && !anchors(guide).contains(anchor))) {
                    missing.add(Sources.top().relativize(file) + ": " + reference.group());
                }
            }
        }

        assertEquals("", String.join("\n", missing));
        assertTrue(headings > 50, "the references to headings were found: " + headings);
    }

    @Test
    void shouldLinkEveryAlertToItsEntryInTheRunbook() throws IOException {
        String[] rules = Files.readString(Sources.top().resolve("config/monitoring/kafka-alerts.yml"))
                .split("- alert: ");
        assertTrue(rules.length > 30, "the alerts were found: " + rules.length);
        for (String rule : List.of(rules).subList(1, rules.length)) {
            String name = rule.lines().findFirst().orElseThrow();
            assertTrue(rule.contains("runbook_url: docs/repair/alerts.md#" + anchor(name) + "\n"), name);
        }
    }

    /** Also finds a reference that spans several string literals, or several lines of a comment. */
    private static List<MatchResult> references(String source) {
        if (!source.contains(".md")) {
            return List.of();
        }
        String text = source.replaceAll("\"\\s*\\+\\s*\"", "")
                .replace("\\\"", "\"")
                .replaceAll("\\n\\s*(?:#|\\*|//)?\\s*", " ");
        return REFERENCE.matcher(text).results().toList();
    }

    private static List<String> anchors(Path guide) throws IOException {
        return Files.readString(guide)
                .replaceAll("(?s)```.*?```", "")
                .lines()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> anchor(line.substring(line.indexOf(' ') + 1)))
                .toList();
    }

    /** The anchor that GitHub and the site make of a heading. */
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }
}
