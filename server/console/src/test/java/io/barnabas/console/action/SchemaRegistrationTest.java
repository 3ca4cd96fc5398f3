package io.barnabas.console.action;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.User;
import io.barnabas.console.integration.JsonSource;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.server.handler.Auditor;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SchemaRegistrationTest {
    private static final Pattern TOKEN = Pattern.compile("name=\"token\" value=\"([^\"]+)\"");
    private static final String LATEST = "GET /subjects/s/versions/latest";
    private static final String CHECK = "POST /compatibility/subjects/s/versions?verbose=true";
    private static final String REGISTER = "POST /subjects/s/versions";

    private final Map<String, Object> responses = new HashMap<>(Map.of(
            LATEST,
            version(1),
            CHECK,
            Map.of("is_compatible", true),
            REGISTER,
            Map.of(),
            "GET /config/s?defaultToGlobal=true",
            Map.of("compatibilityLevel", "FULL")));
    private final Map<String, Map<String, ?>> bodies = new HashMap<>();
    private final JsonSource registry = new JsonSource() {
        @Override
        public Object get(String path) throws IOException {
            return send("GET", path, null);
        }

        @Override
        public Object send(String method, String path, Map<String, ?> body) throws IOException {
            bodies.put(method + " " + path, body);
            return Optional.ofNullable(responses.get(method + " " + path))
                    .orElseThrow(() -> new NotFoundException(path));
        }
    };
    private final Set<String> denied = new HashSet<>();
    private final User user = FakeUser.without("alice", denied);
    private final ActionPages pages = new ActionPages(Time.SYSTEM, 1, new Templates(), Auditor.NONE);

    private static Map<String, ?> version(long number) {
        return Map.of(
                "version",
                number,
                "schemaType",
                "PROTOBUF",
                "schema",
                "same\nold",
                "references",
                List.of(Map.of("name", "a.proto", "subject", "a", "version", 2L)));
    }

    private String preview() {
        return Html.of(new SchemaRegistration(registry, pages, 1, new Templates())
                .show(Html.request("subject", "s", "type", "PROTOBUF", "schema", "same\r\n<new>"), user));
    }

    private String confirm(String preview) {
        Matcher token = TOKEN.matcher(preview);
        assertTrue(token.find(), preview);
        return Html.visible(pages.confirm(Html.request("token", token.group(1)), user));
    }

    private static void assertRefused(String reason, String page) {
        assertTrue(page.contains(reason) && !TOKEN.matcher(page).find(), page);
    }

    @Test
    void shouldShowTheDifferenceAndRegisterWithTheReferencesOfTheLatestVersion() {
        String preview = preview();
        assertTrue(preview.contains("<del>- old</del>") && preview.contains("<ins>+ &lt;new&gt;</ins>"), preview);
        assertTrue(preview.contains("passes the compatibility check with the rule FULL"), preview);
        assertFalse(bodies.containsKey(REGISTER));

        confirm(preview);

        assertEquals(
                Map.of(
                        "schemaType",
                        "PROTOBUF",
                        "schema",
                        "same\n<new>",
                        "references",
                        version(1).get("references")),
                bodies.get(REGISTER));
    }

    @Test
    void shouldOfferNothingForAKnownOrIncompatibleSchema() {
        responses.put("POST /subjects/s", version(7));
        assertRefused("already, as version 7", preview());

        responses.put(CHECK, Map.of("is_compatible", false, "messages", List.of("A field is gone")));
        assertRefused("A field is gone", preview());
    }

    @Test
    void shouldRefuseIfAnotherVersionHasAppearedSinceThePreview() {
        responses.remove(LATEST);
        String preview = preview();

        responses.put(LATEST, version(1));

        assertRefused("has changed since the preview", confirm(preview));
        assertFalse(bodies.containsKey(REGISTER));
    }

    @Test
    void shouldCheckThePermissionBeforeItUsesTheBrokersLogin() {
        String preview = preview();
        bodies.clear();

        denied.add("ALTER CLUSTER kafka-cluster");

        assertRefused("has no permission", confirm(preview));
        assertRefused("has no permission", preview());
        assertEquals(Map.of(), bodies);
    }
}
