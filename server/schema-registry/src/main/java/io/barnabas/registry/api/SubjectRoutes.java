package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.registry.service.Deletions;
import io.barnabas.registry.service.NewSchema;
import io.barnabas.registry.service.RegistryException;
import io.barnabas.registry.service.Schemas;
import io.barnabas.registry.storage.Store;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Routes below {@code /subjects} and {@code /compatibility}. */
final class SubjectRoutes {
    private final Store store;
    private final Schemas schemas;
    private final Deletions deletions;
    private final LeaderGate leader;

    SubjectRoutes(Store store, Schemas schemas, LeaderGate leader) {
        this.store = store;
        this.schemas = schemas;
        this.deletions = new Deletions(store);
        this.leader = leader;
    }

    void addTo(Router router) {
        router.add("GET", "/subjects", this::list);
        router.add("POST", "/subjects/*", this::lookUp);
        router.add("DELETE", "/subjects/*", leader.only(this::deleteSubject));
        router.add("GET", "/subjects/*/versions", this::versions);
        router.add("POST", "/subjects/*/versions", this::register);
        router.add("GET", "/subjects/*/versions/*", call -> Answer.json(SchemaJson.of(version(call))));
        router.add("DELETE", "/subjects/*/versions/*", leader.only(this::deleteVersion));
        router.add(
                "GET",
                "/subjects/*/versions/*/schema",
                call -> Answer.text(version(call).content().text()));
        router.add("GET", "/subjects/*/versions/*/referencedby", this::referencedBy);
        router.add("POST", "/compatibility/subjects/*/versions", this::checkAll);
        router.add("POST", "/compatibility/subjects/*/versions/*", this::checkOne);
    }

    private static Predicate<SchemaVersion> visible(Call call) {
        boolean onlyDeleted = call.flag("deletedOnly");
        boolean includeDeleted = call.flag("deleted");
        return version -> onlyDeleted ? version.isDeleted() : includeDeleted || !version.isDeleted();
    }

    private Answer list(Call call) {
        boolean hasPrefix = call.request().parameters().containsKey("subjectPrefix");
        String prefix = hasPrefix || !call.context().equals(Subject.DEFAULT_CONTEXT)
                ? call.request().parameter("subjectPrefix")
                : ":*:";
        ArrayNode names = SchemaJson.array();
        call.page(SchemaRoutes.startingWith(store, call, prefix, visible(call)).stream()
                        .map(version -> version.subject().toString())
                        .distinct()
                        .toList())
                .forEach(names::add);
        return Answer.json(names);
    }

    private Answer versions(Call call) {
        List<SchemaVersion> found = store.read(state -> state.select(call.subject(), visible(call)));
        if (found.isEmpty()) {
            // Another registry may have written it a moment ago.
            store.catchUp();
            found = store.read(state -> state.select(call.subject(), visible(call)));
        }
        if (found.isEmpty()) {
            throw RegistryException.subjectNotFound(call.subject());
        }
        ArrayNode numbers = SchemaJson.array();
        call.page(found).forEach(version -> numbers.add(version.version()));
        return Answer.json(numbers);
    }

    private SchemaVersion version(Call call) {
        return schemas.formatted(schemas.version(call.subject(), call.version(), call.flag("deleted")), call.format());
    }

    private Answer referencedBy(Call call) {
        ArrayNode ids = SchemaJson.array();
        call.page(schemas.referencedBy(schemas.version(call.subject(), call.version(), true)))
                .forEach(ids::add);
        return Answer.json(ids);
    }

    private Answer lookUp(Call call) {
        Content content = schemas.content(call.subject(), SchemaJson.read(call.content()));
        boolean includeDeleted = call.flag("deleted");
        Optional<SchemaVersion> found = schemas.find(call.subject(), content, includeDeleted);
        if (found.isEmpty()) {
            store.catchUp();
            found = schemas.find(call.subject(), content, includeDeleted);
        }
        if (found.isEmpty()) {
            schemas.version(call.subject(), Schemas.LATEST, includeDeleted);
            throw new RegistryException(40403, "Schema not found");
        }
        return Answer.json(SchemaJson.of(schemas.formatted(found.get(), call.format())));
    }

    private Answer register(Call call) {
        Subject subject = call.subject();
        NewSchema schema = SchemaJson.read(call.content());
        Content content = schemas.content(subject, schema);
        Optional<SchemaVersion> existing =
                schemas.find(subject, content, false).filter(version -> schema.id() < 0 || schema.id() == version.id());
        return existing.isPresent()
                ? registered(existing.get())
                : leader.only(onLeader -> registered(schemas.register(subject, schema, content)))
                        .handle(call);
    }

    private static Answer registered(SchemaVersion version) {
        ObjectNode json = SchemaJson.object().put("id", version.id());
        if (version.content().contract() != null) {
            json.put("version", version.version()).setAll(SchemaJson.of(version.content()));
        }
        return Answer.json(json);
    }

    private Answer deleteSubject(Call call) {
        ArrayNode numbers = SchemaJson.array();
        deletions.deleteSubject(call.subject(), call.flag("permanent")).forEach(numbers::add);
        return Answer.json(numbers);
    }

    private Answer deleteVersion(Call call) {
        int deleted = deletions.deleteVersion(call.subject(), call.version(), call.flag("permanent"));
        return Answer.text(Integer.toString(deleted));
    }

    private Answer checkAll(Call call) {
        return check(call, schemas.liveVersions(call.subject()));
    }

    private Answer checkOne(Call call) {
        int number = call.version();
        List<SchemaVersion> live = schemas.liveVersions(call.subject());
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

    private Answer check(Call call, List<SchemaVersion> previous) {
        boolean isVerbose = call.flag("verbose");
        List<String> reasons;
        try {
            Content content = schemas.content(call.subject(), SchemaJson.read(call.content()));
            reasons = schemas.reasonsAgainst(call.subject(), content, previous);
        } catch (RegistryException e) {
            if (!isVerbose || e.code() != 42201) {
                throw e;
            }
            reasons = List.of(e.getMessage());
        }
        ObjectNode json = SchemaJson.object().put("is_compatible", reasons.isEmpty());
        if (isVerbose) {
            ArrayNode messages = json.putArray("messages");
            reasons.forEach(messages::add);
        }
        return Answer.json(json);
    }
}
