package io.barnabas.console.integration;

import io.barnabas.console.page.JsonText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The requests about one subject of the schema registry. They block and fail as {@link JsonSource#get} does. */
public final class SubjectClient {
    static final String LATEST = "latest";

    private final JsonSource registry;
    private final String segment;
    private final String path;

    public SubjectClient(JsonSource registry, String subject) {
        this.registry = registry;
        this.segment = JsonSource.segment(subject);
        this.path = "/subjects/" + segment;
    }

    /** A schema that another one uses, under a name. */
    public record Reference(String name, String subject, String version) {}

    /**
     * A schema of the subject.
     *
     * @param number empty until it is registered, like the id
     * @param type AVRO, JSON or PROTOBUF
     */
    public record Version(String number, String id, String type, String schema, List<Reference> references) {
        /** The schema, formatted for display. The registry stores JSON without line breaks. */
        public String text() {
            return Objects.requireNonNullElse(JsonText.format(schema), schema);
        }

        private Map<String, ?> json() {
            List<?> used = references.stream()
                    .map(each -> Map.of(
                            "name", each.name(), "subject", each.subject(), "version", Long.valueOf(each.version())))
                    .toList();
            return Map.of("schemaType", type, "schema", schema, "references", used);
        }
    }

    /** The numbers of the versions, beginning with the newest. */
    List<String> versions() throws IOException {
        List<String> versions = new ArrayList<>(JsonValues.strings(registry.get(path + "/versions")));
        Collections.reverse(versions);
        return versions;
    }

    Version version(String number) throws IOException {
        Map<String, Object> json = JsonValues.object(registry.get(path + "/versions/" + JsonSource.segment(number)));
        return new Version(
                JsonValues.text(json, "version"),
                JsonValues.text(json, "id"),
                type(json),
                JsonValues.text(json, "schema"),
                JsonValues.list(json.get("references")).stream()
                        .map(JsonValues::object)
                        .map(each -> new Reference(
                                JsonValues.text(each, "name"),
                                JsonValues.text(each, "subject"),
                                JsonValues.text(each, "version")))
                        .toList());
    }

    static String type(Map<String, Object> schema) {
        String type = JsonValues.text(schema, "schemaType");
        return type.isEmpty() ? "AVRO" : type;
    }

    /** Null if the subject does not exist. */
    public Version latest() throws IOException {
        try {
            return version(LATEST);
        } catch (JsonSource.NotFoundException e) {
            return null;
        }
    }

    /** The rule for new versions, such as BACKWARD. */
    public String compatibility() throws IOException {
        return JsonValues.text(
                JsonValues.object(registry.get("/config/" + segment + "?defaultToGlobal=true")), "compatibilityLevel");
    }

    /** The reasons why the registry would refuse a schema; empty if there are none. */
    public List<String> objections(Version schema) throws IOException {
        Map<String, Object> result = JsonValues.object(
                registry.send("POST", "/compatibility" + path + "/versions?verbose=true", schema.json()));
        if (Boolean.TRUE.equals(result.get("is_compatible"))) {
            return List.of();
        }
        List<String> reasons = JsonValues.strings(result.get("messages")).stream()
                // These only repeat the old text and the rule.
                .filter(reason -> !reason.startsWith("{oldSchema:") && !reason.startsWith("{validateFields:"))
                .map(reason -> reason.replaceFirst("^\\{oldSchemaVersion: (\\d+)}$", "This concerns version $1."))
                .toList();
        return reasons.isEmpty() ? List.of("The registry gives no reason.") : reasons;
    }

    /** The number of the version that has this schema; null if there is none. */
    public String find(Version schema) throws IOException {
        try {
            return JsonValues.text(JsonValues.object(registry.send("POST", path, schema.json())), "version");
        } catch (JsonSource.NotFoundException e) {
            return null;
        }
    }

    public void register(Version schema) throws IOException {
        registry.send("POST", path + "/versions", schema.json());
    }
}
