package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.model.RegistryState;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.registry.service.Schemas;
import io.barnabas.registry.storage.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Routes below {@code /schemas} and {@code /contexts}: schemas of all subjects. */
final class SchemaRoutes {
    private static final String ALL_CONTEXTS = ":*:";

    private final Store store;
    private final Schemas schemas;

    SchemaRoutes(Store store, Schemas schemas) {
        this.store = store;
        this.schemas = schemas;
    }

    void addTo(Router router) {
        router.add("GET", "/schemas", this::list);
        router.add(
                "GET",
                "/schemas/types",
                call -> Answer.json(
                        SchemaJson.array().add("JSON").add("PROTOBUF").add("AVRO")));
        router.add("GET", "/schemas/ids/*", this::byId);
        router.add(
                "GET",
                "/schemas/ids/*/schema",
                call -> Answer.text(schema(call).content().text()));
        router.add("GET", "/schemas/ids/*/subjects", this::subjects);
        router.add("GET", "/schemas/ids/*/versions", this::subjectVersions);
        router.add("GET", "/contexts", this::contexts);
    }

    private Answer contexts(Call call) {
        ArrayNode names = SchemaJson.array();
        call.page(store.read(RegistryState::contexts)).forEach(names::add);
        return Answer.json(names);
    }

    private Answer list(Call call) {
        boolean includeDeleted = call.flag("deleted");
        boolean onlyLatest = call.flag("latestOnly");
        List<SchemaVersion> found = new ArrayList<>();
        for (SchemaVersion version : startingWith(
                store, call, call.request().parameter("subjectPrefix"), v -> includeDeleted || !v.isDeleted())) {
            int last = found.size() - 1;
            if (onlyLatest && last >= 0 && found.get(last).subject().equals(version.subject())) {
                found.remove(last);
            }
            found.add(version);
        }
        ArrayNode json = SchemaJson.array();
        call.page(found).forEach(version -> json.add(SchemaJson.of(version)));
        return Answer.json(json);
    }

    /**
     * The versions of all subjects whose names start with a text, in order.
     *
     * @param prefix begins with {@code :*:} for subjects of all contexts
     */
    static List<SchemaVersion> startingWith(Store store, Call call, String prefix, Predicate<SchemaVersion> condition) {
        boolean all = prefix.startsWith(ALL_CONTEXTS);
        Subject start = call.subject(all ? prefix.substring(ALL_CONTEXTS.length()) : prefix);
        return store.read(state -> {
            List<SchemaVersion> found = new ArrayList<>();
            for (String context : all ? state.contexts() : List.of(start.context())) {
                found.addAll(state.select(
                        new Subject(context, ""),
                        version -> version.subject().name().startsWith(start.name()) && condition.test(version)));
            }
            return found;
        });
    }

    private List<SchemaVersion> versions(Call call) {
        return schemas.byId(
                call.id(), call.subject(call.request().parameter("subject")).toString());
    }

    private SchemaVersion schema(Call call) {
        return schemas.formatted(versions(call).get(0), call.format());
    }

    private Answer byId(Call call) {
        SchemaVersion schema = schema(call);
        ObjectNode json = SchemaJson.of(schema.content());
        if (call.flag("fetchMaxId")) {
            json.put("maxId", schemas.maxId(schema.subject()));
        }
        return Answer.json(json);
    }

    private List<SchemaVersion> visible(Call call) {
        return versions(call).stream()
                .filter(version -> !version.isDeleted() || call.flag("deleted"))
                .sorted((one, other) -> one.subject().compareTo(other.subject()))
                .toList();
    }

    private Answer subjects(Call call) {
        ArrayNode names = SchemaJson.array();
        call.page(visible(call).stream()
                        .map(version -> version.subject().toString())
                        .distinct()
                        .toList())
                .forEach(names::add);
        return Answer.json(names);
    }

    private Answer subjectVersions(Call call) {
        ArrayNode json = SchemaJson.array();
        for (SchemaVersion version : call.page(visible(call))) {
            json.addObject().put("subject", version.subject().toString()).put("version", version.version());
        }
        return Answer.json(json);
    }
}
