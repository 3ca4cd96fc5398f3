package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.model.Guids;
import io.barnabas.registry.model.RegistryState;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.registry.service.RegistryException;
import io.barnabas.registry.service.Schemas;
import io.barnabas.registry.service.Settings;
import io.barnabas.registry.storage.Store;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Routes below {@code /schemas} and {@code /contexts}: schemas of all subjects. */
final class SchemaRoutes {
    private static final String ALL_CONTEXTS = ":*:";

    private final Store store;
    private final Schemas schemas;
    private final Settings settings;
    private final SchemaView view;

    SchemaRoutes(Store store, Settings settings, SchemaView view) {
        this.store = store;
        this.schemas = new Schemas(store);
        this.settings = settings;
        this.view = view;
    }

    void addTo(Router router) {
        router.add("GET", "/schemas", this::list);
        router.add(
                "GET",
                "/schemas/types",
                call -> ApiResponse.json(
                        SchemaJson.array().add("JSON").add("PROTOBUF").add("AVRO")));
        router.add("GET", "/schemas/ids/*", this::byId);
        router.add("GET", "/schemas/ids/*/schema", call -> ApiResponse.text(view.text(call, schema(call))));
        router.add("GET", "/schemas/ids/*/subjects", this::subjects);
        router.add("GET", "/schemas/ids/*/versions", this::subjectVersions);
        router.add("GET", "/schemas/guids/*", this::byGuid);
        router.add("GET", "/schemas/guids/*/ids", this::idsOfGuid);
        router.add("GET", "/contexts", this::contexts);
    }

    private ApiResponse contexts(Call call) {
        ArrayNode names = SchemaJson.array();
        call.page(store.read(RegistryState::contexts)).forEach(names::add);
        return ApiResponse.json(names);
    }

    private ApiResponse list(Call call) {
        boolean includeDeleted = call.flag("deleted");
        boolean onlyLatest = call.flag("latestOnly");
        List<SchemaVersion> found = new ArrayList<>();
        Predicate<Subject> hasPrefix = startingWith(call, call.request().parameter("subjectPrefix"));
        Map<Subject, List<Subject>> aliases =
                call.flag("aliases") ? store.read(state -> state.aliases(hasPrefix)) : Map.of();
        for (SchemaVersion version : select(
                store,
                v -> (includeDeleted || !v.isDeleted())
                        && (hasPrefix.test(v.subject()) || aliases.containsKey(v.subject())))) {
            int last = found.size() - 1;
            if (onlyLatest && last >= 0 && found.get(last).subject().equals(version.subject())) {
                found.remove(last);
            }
            found.add(version);
        }
        ArrayNode json = SchemaJson.array();
        String ruleType = call.request().parameter("ruleType");
        found.removeIf(
                version -> !ruleType.isEmpty() && !version.content().contract().hasRuleOfType(ruleType));
        for (SchemaVersion version : call.page(found)) {
            ObjectNode element = SchemaJson.of(version, schemas.guidOf(version));
            aliases.getOrDefault(version.subject(), List.of())
                    .forEach(alias -> element.withArrayProperty("aliases").add(alias.toString()));
            json.add(element);
        }
        return ApiResponse.json(json);
    }

    /**
     * The test whether the name of a subject starts with a text.
     *
     * @param prefix begins with {@code :*:} for subjects of all contexts
     */
    static Predicate<Subject> startingWith(Call call, String prefix) {
        boolean all = prefix.startsWith(ALL_CONTEXTS);
        Subject start = call.subject(all ? prefix.substring(ALL_CONTEXTS.length()) : prefix);
        return subject -> (all || subject.context().equals(start.context()))
                && subject.name().startsWith(start.name());
    }

    /** The versions of all contexts that fulfil a condition, sorted by qualified subject and number. */
    static List<SchemaVersion> select(Store store, Predicate<SchemaVersion> condition) {
        List<SchemaVersion> found = store.read(state -> state.selectAll(condition));
        found.sort(Comparator.comparing(version -> version.subject().toString()));
        return found;
    }

    private List<SchemaVersion> versions(Call call) {
        return schemas.byId(
                call.id(), settings.resolveAlias(call.subject(call.request().parameter("subject"))));
    }

    private SchemaVersion schema(Call call) {
        return versions(call).get(0);
    }

    private List<SchemaVersion> versionsOfGuid(Call call) {
        String text = call.arguments().get(0);
        return schemas.byGuid(
                Guids.parse(text).orElseThrow(() -> RegistryException.schemaNotFound(text)), call.subject(""));
    }

    private ApiResponse byGuid(Call call) {
        // A GUID does not tell the client in which context to look for the references.
        SchemaVersion version = SchemaView.qualified(versionsOfGuid(call).get(0));
        return ApiResponse.json(view.json(call, version, SchemaJson::withoutSubject));
    }

    private ApiResponse idsOfGuid(Call call) {
        return ApiResponse.json(SchemaJson.array()
                .addAll(versionsOfGuid(call).stream()
                        .map(version -> SchemaJson.object()
                                .put("context", version.subject().context())
                                .put("id", version.id()))
                        .distinct()
                        .toList()));
    }

    private ApiResponse byId(Call call) {
        SchemaVersion schema = schema(call);
        ObjectNode json = view.json(call, schema, SchemaJson::withoutSubject);
        if (call.flag("fetchMaxId")) {
            json.put("maxId", schemas.maxId(schema.subject()));
        }
        return ApiResponse.json(json);
    }

    private List<SchemaVersion> visible(Call call) {
        return versions(call).stream()
                .filter(version -> !version.isDeleted() || call.flag("deleted"))
                .sorted((one, other) -> one.subject().compareTo(other.subject()))
                .toList();
    }

    private ApiResponse subjects(Call call) {
        ArrayNode names = SchemaJson.array();
        call.page(visible(call).stream()
                        .map(version -> version.subject().toString())
                        .distinct()
                        .toList())
                .forEach(names::add);
        return ApiResponse.json(names);
    }

    private ApiResponse subjectVersions(Call call) {
        ArrayNode json = SchemaJson.array();
        for (SchemaVersion version : call.page(visible(call))) {
            json.addObject().put("subject", version.subject().toString()).put("version", version.version());
        }
        return ApiResponse.json(json);
    }
}
