package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.Contract;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.registry.service.Deletions;
import io.barnabas.registry.service.NewSchema;
import io.barnabas.registry.service.Registrations;
import io.barnabas.registry.service.RegistryError;
import io.barnabas.registry.service.RegistryException;
import io.barnabas.registry.service.SchemaTexts;
import io.barnabas.registry.service.Schemas;
import io.barnabas.registry.service.Settings;
import io.barnabas.registry.storage.Store;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Routes below {@code /subjects} and {@code /compatibility}. */
final class SubjectRoutes {
    private final Store store;
    private final Settings settings;
    private final Schemas schemas;
    private final Registrations registrations;
    private final SchemaView view;
    private final Deletions deletions;
    private final LeaderGate leader;

    SubjectRoutes(Store store, Settings settings, SchemaTexts texts, LeaderGate leader) {
        this.store = store;
        this.settings = settings;
        this.schemas = new Schemas(store);
        this.registrations = new Registrations(store, settings, texts);
        this.view = new SchemaView(texts, schemas);
        this.deletions = new Deletions(store);
        this.leader = leader;
    }

    void addTo(Router router) {
        router.add("GET", "/subjects", this::list);
        router.add("POST", "/subjects/*", this::lookUp);
        router.add("DELETE", "/subjects/*", leader.only(this::deleteSubject));
        router.add("GET", "/subjects/*/versions", this::versions);
        router.add("POST", "/subjects/*/versions", this::register);
        router.add("GET", "/subjects/*/versions/*", call -> responseTo(call, version(call)));
        router.add("DELETE", "/subjects/*/versions/*", leader.only(this::deleteVersion));
        router.add("GET", "/subjects/*/versions/*/schema", call -> ApiResponse.text(view.text(call, version(call))));
        router.add("GET", "/subjects/*/versions/*/referencedby", this::referencedBy);
        router.add("POST", "/subjects/*/versions/*/tags", leader.only(this::changeTags));
        router.add("GET", "/subjects/*/metadata", this::latestWithMetadata);
        router.add("POST", "/compatibility/subjects/*/versions", this::checkAll);
        router.add("POST", "/compatibility/subjects/*/versions/*", this::checkOne);
    }

    private Subject subject(Call call) {
        return settings.resolveAlias(call.subject());
    }

    private ApiResponse responseTo(Call call, SchemaVersion version) {
        return ApiResponse.json(view.json(call, version, SchemaJson::of));
    }

    private static Predicate<SchemaVersion> visible(Call call) {
        boolean onlyDeleted = call.flag("deletedOnly");
        boolean includeDeleted = call.flag("deleted");
        return version -> onlyDeleted ? version.isDeleted() : includeDeleted || !version.isDeleted();
    }

    private ApiResponse list(Call call) {
        boolean hasPrefix = call.request().parameters().containsKey("subjectPrefix");
        String prefix = hasPrefix || call.context() != null ? call.request().parameter("subjectPrefix") : ":*:";
        Predicate<Subject> isWanted = SchemaRoutes.startingWith(call, prefix);
        ArrayNode names = SchemaJson.array();
        call.page(SchemaRoutes.select(store, visible(call).and(version -> isWanted.test(version.subject()))).stream()
                        .map(SchemaVersion::subject)
                        .distinct()
                        .filter(subject -> !call.flag("deletedOnly")
                                || schemas.liveVersions(subject).isEmpty())
                        .map(Subject::toString)
                        .toList())
                .forEach(names::add);
        return ApiResponse.json(names);
    }

    private ApiResponse versions(Call call) {
        List<SchemaVersion> found = store.read(state -> state.select(subject(call), visible(call)));
        if (found.isEmpty()) {
            // Another registry may have written it a moment ago.
            store.catchUp();
            found = store.read(state -> state.select(subject(call), visible(call)));
        }
        if (found.isEmpty()) {
            throw RegistryException.subjectNotFound(subject(call));
        }
        ArrayNode numbers = SchemaJson.array();
        call.page(found).forEach(version -> numbers.add(version.version()));
        return ApiResponse.json(numbers);
    }

    private SchemaVersion version(Call call) {
        return schemas.version(subject(call), call.version(), call.flag("deleted"));
    }

    private ApiResponse referencedBy(Call call) {
        ArrayNode ids = SchemaJson.array();
        call.page(schemas.referencedBy(schemas.version(subject(call), call.version(), true)))
                .forEach(ids::add);
        return ApiResponse.json(ids);
    }

    private ApiResponse latestWithMetadata(Call call) {
        List<String> keys = call.parameters("key");
        List<String> values = call.parameters("value");
        if (keys.size() != values.size()) {
            throw new RegistryException(RegistryError.BAD_REQUEST, "Each key needs a value");
        }
        Map<String, String> properties = new HashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            properties.put(keys.get(i), values.get(i));
        }
        return responseTo(call, schemas.latestWith(subject(call), properties, call.flag("deleted")));
    }

    private ApiResponse lookUp(Call call) {
        NewSchema schema = SchemaJson.read(call);
        boolean includeDeleted = call.flag("deleted");
        return responseTo(
                call,
                schemas.orElseCaughtUp(() -> registrations.lookUp(subject(call), schema, includeDeleted))
                        .orElseThrow(() -> schemas.notFoundIn(subject(call), includeDeleted)));
    }

    private ApiResponse register(Call call) {
        NewSchema schema = SchemaJson.read(call);
        return registrations
                .existing(subject(call), schema)
                .map(version -> registered(call, schema, version))
                .orElseGet(() -> leader.only(onLeader -> register(call, schema)).handle(call));
    }

    private ApiResponse changeTags(Call call) {
        Content old = version(call).content();
        int next = schemas.version(subject(call), Schemas.LATEST, true).version() + 1;
        return register(call, SchemaJson.readTagging(call.content(), old, next));
    }

    private ApiResponse register(Call call, NewSchema schema) {
        return registered(call, schema, registrations.register(call.subject(), schema));
    }

    /** Builds the response to a registration. It includes the schema if the registry may have added to it. */
    private ApiResponse registered(Call call, NewSchema schema, SchemaVersion version) {
        ObjectNode json = SchemaJson.object().put("id", version.id());
        return ApiResponse.json(
                version.content().contract().equals(Contract.NONE)
                                && schema.tags().isEmpty()
                        ? json.put("guid", schemas.guidOf(version).toString())
                        : json.put("version", version.version())
                                .setAll(view.json(call, version, SchemaJson::withoutSubject)));
    }

    private ApiResponse deleteSubject(Call call) {
        ArrayNode numbers = SchemaJson.array();
        deletions.deleteSubject(subject(call), call.flag("permanent")).forEach(numbers::add);
        return ApiResponse.json(numbers);
    }

    private ApiResponse deleteVersion(Call call) {
        int deleted = deletions.deleteVersion(subject(call), call.version(), call.flag("permanent"));
        return ApiResponse.text(Integer.toString(deleted));
    }

    private ApiResponse checkAll(Call call) {
        return check(call, schemas.liveVersions(subject(call)));
    }

    private ApiResponse checkOne(Call call) {
        int number = call.version();
        List<SchemaVersion> live = schemas.liveVersions(subject(call));
        if (number == Schemas.LATEST) {
            return check(call, live.subList(Math.max(0, live.size() - 1), live.size()));
        }
        List<SchemaVersion> named =
                live.stream().filter(version -> version.version() == number).toList();
        if (named.isEmpty()) {
            throw RegistryException.versionNotFound(number);
        }
        return check(call, named);
    }

    private ApiResponse check(Call call, List<SchemaVersion> previous) {
        boolean isVerbose = call.flag("verbose");
        List<String> reasons;
        try {
            reasons = registrations.reasonsAgainst(subject(call), SchemaJson.read(call), previous);
        } catch (RegistryException e) {
            if (!isVerbose || e.error() != RegistryError.INVALID_SCHEMA) {
                throw e;
            }
            reasons = List.of(e.getMessage());
        }
        ObjectNode json = SchemaJson.object().put("is_compatible", reasons.isEmpty());
        if (isVerbose) {
            ArrayNode messages = json.putArray("messages");
            reasons.forEach(messages::add);
        }
        return ApiResponse.json(json);
    }
}
