package io.barnabas.registry.service;

import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.Mode;
import io.barnabas.registry.model.RegistryState;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.registry.storage.Change;
import io.barnabas.registry.storage.Store;
import io.barnabas.schema.CompatibilityLevel;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.protobuf.ProtobufSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Registers schemas, and finds registered ones. */
public final class Schemas {
    /** Stands for the newest version in requests. */
    public static final int LATEST = -1;

    private static final int MAX_ATTEMPTS = 5;
    private static final String INVALID_SUBJECTS = "__GLOBAL";

    private final Store store;
    private final SchemaTexts texts;
    private final Compatibility compatibility;

    public Schemas(Store store, CompatibilityLevel defaultLevel) {
        this.store = store;
        this.texts = new SchemaTexts(store);
        this.compatibility = new Compatibility(store, texts, defaultLevel);
    }

    Compatibility compatibility() {
        return compatibility;
    }

    /**
     * Checks a schema and brings it into the form in which it is stored. For a new schema, this is the canonical form.
     *
     * @throws RegistryException if it is not valid
     */
    public Content content(Subject subject, NewSchema schema) {
        if (subject.isContext()
                || subject.name().equals(INVALID_SUBJECTS)
                || subject.name().chars().anyMatch(Character::isISOControl)) {
            throw new RegistryException(42208, "The specified subject '" + subject + "' is not valid");
        }
        if (schema.text().isBlank()) {
            throw RegistryException.invalidSchema("Empty schema");
        }
        Content sent = new Content(
                schema.type(), schema.text(), texts.numbered(subject, schema.references()), schema.contract());
        if (find(subject, sent, false).isPresent()) {
            // Most requests are about registered schemas. They need no parsing.
            return sent;
        }
        Content canonical = canonical(subject, sent);
        if (find(subject, canonical, false).isPresent()) {
            return canonical;
        }
        return inOtherLayout(subject, canonical)
                .orElseGet(() -> store.read(state -> state.idOf(subject, sent)) == null ? canonical : sent);
    }

    private Content canonical(Subject subject, Content content) {
        return content.withText(texts.parse(subject, content).canonicalText());
    }

    /** The same schema as a registry of another kind has stored it in the subject. */
    private Optional<Content> inOtherLayout(Subject subject, Content canonical) {
        List<SchemaVersion> newestFirst = store.read(
                state -> List.copyOf(state.versions(subject).descendingMap().values()));
        return newestFirst.stream()
                .map(SchemaVersion::content)
                .filter(stored -> hasCanonicalForm(subject, stored, canonical))
                .findFirst();
    }

    private boolean hasCanonicalForm(Subject subject, Content stored, Content canonical) {
        try {
            return canonical(subject, stored).equals(canonical);
        } catch (RegistryException e) {
            // Another registry may have accepted a schema that this one cannot parse.
            return false;
        }
    }

    /**
     * A version with its schema in the format that a client asks for.
     *
     * @param format {@code serialized} turns Protobuf into a descriptor in Base64; other formats and types keep the stored text
     */
    public SchemaVersion formatted(SchemaVersion version, String format) {
        Content stored = version.content();
        if (!format.equals("serialized") || !stored.type().equals(SchemaType.PROTOBUF.name())) {
            return version;
        }
        String text = ((ProtobufSchema) texts.parse(version.subject(), stored)).serializedText();
        return version.withContent(stored.withText(text));
    }

    /** The version of a subject with a content. */
    public Optional<SchemaVersion> find(Subject subject, Content content, boolean includeDeleted) {
        return store.read(state -> find(state, subject, content, includeDeleted));
    }

    private static Optional<SchemaVersion> find(
            RegistryState state, Subject subject, Content content, boolean includeDeleted) {
        return state.versions(subject).descendingMap().values().stream()
                .filter(version -> includeDeleted || !version.isDeleted())
                .filter(version -> version.content().equals(content))
                .findFirst();
    }

    /**
     * Registers a schema, unless the subject has it already.
     *
     * @param content of the schema, see {@link #content}
     * @throws RegistryException if it is not allowed
     */
    public SchemaVersion register(Subject subject, NewSchema schema, Content content) {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            SchemaVersion registered = store.write(() -> decide(subject, schema, content));
            if (store.read(state -> state.byId(subject.context(), registered.id()).stream()
                    .allMatch(version -> version.content().equals(content)))) {
                return registered;
            }
            // A registry of another kind, which was the leader until now, has given the same id. Its client may know
            // it.
            store.write(() -> new Store.Decision<>(List.of(Change.remove(registered)), null));
        }
        throw new RegistryException(50001, "Another registry gives the same ids. Only one may be the leader.");
    }

    private Store.Decision<SchemaVersion> decide(Subject subject, NewSchema schema, Content content) {
        Optional<SchemaVersion> existing = find(subject, content, false);
        if (existing.isPresent()
                && (schema.id() < 0 || schema.id() == existing.get().id())) {
            return Store.Decision.unchanged(existing.get());
        }
        Mode mode = store.read(state -> state.modeFor(subject));
        Settings.throwIfReadOnly(subject, mode);
        if (mode == Mode.IMPORT) {
            return store.read(state -> decideImport(state, subject, schema, content));
        }
        if (schema.id() >= 0) {
            throw RegistryException.notPermitted("Subject " + subject + " is not in import mode");
        }
        throwIfIncompatible(subject, content);
        return store.read(state -> decideNext(state, subject, schema, content));
    }

    private static Store.Decision<SchemaVersion> decideImport(
            RegistryState state, Subject subject, NewSchema schema, Content content) {
        if (schema.id() < 0) {
            throw RegistryException.notPermitted("Subject " + subject + " is not in read-write mode");
        }
        if (state.byId(subject.context(), schema.id()).stream()
                .anyMatch(version -> !version.content().equals(content))) {
            throw RegistryException.notPermitted("Overwrite new schema with id " + schema.id() + " is not permitted.");
        }
        int version = schema.version() > 0 ? schema.version() : nextVersion(state, subject);
        SchemaVersion old = state.versions(subject).get(version);
        // Records can also contain the id of a version that is only soft deleted.
        if (old != null && old.id() != schema.id()) {
            throw RegistryException.notPermitted("Version " + version + " of subject " + subject + " has the id "
                    + old.id() + ". Delete it permanently, or import another version.");
        }
        SchemaVersion imported = new SchemaVersion(subject, version, schema.id(), content, false, null);
        return new Store.Decision<>(List.of(Change.put(imported)), imported);
    }

    private static int nextVersion(RegistryState state, Subject subject) {
        return state.versions(subject).isEmpty() ? 1 : state.versions(subject).lastKey() + 1;
    }

    private void throwIfIncompatible(Subject subject, Content content) {
        List<String> reasons = reasonsAgainst(subject, content, liveVersions(subject));
        if (!reasons.isEmpty()) {
            throw new RegistryException(
                    409,
                    "Schema being registered is incompatible with an earlier schema for subject \"" + subject
                            + "\", details: " + reasons);
        }
    }

    private static Store.Decision<SchemaVersion> decideNext(
            RegistryState state, Subject subject, NewSchema schema, Content content) {
        int version = nextVersion(state, subject);
        if (schema.version() > 0 && schema.version() != version) {
            throw RegistryException.invalidSchema("Version is not one more than previous version");
        }
        Integer knownId = state.idOf(subject, content);
        int id = knownId == null ? state.maxId(subject) + 1 : knownId;
        SchemaVersion next = new SchemaVersion(subject, version, id, content, false, null);
        List<Change> changes = new ArrayList<>(List.of(Change.put(next)));
        // The new version replaces a deleted one with the same content.
        state.versions(subject).values().stream()
                .filter(old -> old.isDeleted() && old.content().equals(content))
                .map(Change::remove)
                .forEach(changes::add);
        return new Store.Decision<>(changes, next);
    }

    /**
     * Why a schema is not compatible with versions of its subject.
     *
     * @param previous the oldest first
     */
    public List<String> reasonsAgainst(Subject subject, Content content, List<SchemaVersion> previous) {
        ParsedSchema candidate = texts.parse(subject, content);
        return compatibility.reasonsAgainst(subject, candidate, previous);
    }

    public List<SchemaVersion> liveVersions(Subject subject) {
        return store.read(state -> state.select(subject, version -> !version.isDeleted()));
    }

    /**
     * A version of a subject.
     *
     * @param version from 1, or {@link #LATEST}
     * @throws RegistryException if there is none
     */
    public SchemaVersion version(Subject subject, int version, boolean includeDeleted) {
        return orElseCaughtUp(() -> store.read(state -> version == LATEST
                        ? latest(state, subject, includeDeleted)
                        : Optional.ofNullable(state.versions(subject).get(version))
                                .filter(found -> includeDeleted || !found.isDeleted())))
                .orElseThrow(() -> isKnown(subject, includeDeleted)
                        ? RegistryException.versionNotFound(version)
                        : RegistryException.subjectNotFound(subject));
    }

    private static Optional<SchemaVersion> latest(RegistryState state, Subject subject, boolean includeDeleted) {
        return includeDeleted
                ? Optional.ofNullable(state.versions(subject).lastEntry()).map(Map.Entry::getValue)
                : state.latest(subject);
    }

    private boolean isKnown(Subject subject, boolean includeDeleted) {
        return store.read(state ->
                state.versions(subject).values().stream().anyMatch(version -> includeDeleted || !version.isDeleted()));
    }

    /** Another registry may have written a moment ago what this one does not know yet. */
    private <T> Optional<T> orElseCaughtUp(Supplier<Optional<T>> question) {
        Optional<T> answer = question.get();
        if (answer.isEmpty()) {
            store.catchUp();
            answer = question.get();
        }
        return answer;
    }

    /**
     * The versions with an id.
     *
     * @param hint a subject that uses the id, or the context in which to look; empty if the client does not know it
     * @throws RegistryException if there are none
     */
    public List<SchemaVersion> byId(int id, String hint) {
        Subject subject = Subject.parse(hint);
        return orElseCaughtUp(() -> Optional.of(store.read(state -> byId(state, id, subject)))
                        .filter(found -> !found.isEmpty()))
                .orElseThrow(() -> RegistryException.schemaNotFound(id));
    }

    /** A consumer knows only the subject of its topic. The schema may be in another context, copied there with its id. */
    private static List<SchemaVersion> byId(RegistryState state, int id, Subject subject) {
        if (subject.isInDefaultContext() && !subject.isContext()) {
            for (String context : state.contexts()) {
                List<SchemaVersion> found = state.byId(context, id);
                if (found.stream().anyMatch(version -> version.subject().name().equals(subject.name()))) {
                    return List.copyOf(found);
                }
            }
        }
        List<SchemaVersion> found = state.byId(subject.context(), id);
        boolean isMeant = subject.isInDefaultContext()
                || subject.isContext()
                || found.stream().anyMatch(version -> version.subject().equals(subject));
        return isMeant ? List.copyOf(found) : List.of();
    }

    /** The highest id in the context of a subject. */
    public int maxId(Subject subject) {
        return store.read(state -> state.maxId(subject));
    }

    /** The ids of the schemas that use a version directly. */
    public List<Integer> referencedBy(SchemaVersion version) {
        return store.read(state -> referencing(state, version).stream()
                .map(SchemaVersion::id)
                .distinct()
                .sorted()
                .toList());
    }

    static List<SchemaVersion> referencing(RegistryState state, SchemaVersion target) {
        List<SchemaVersion> found = new ArrayList<>();
        for (String context : state.contexts()) {
            found.addAll(state.select(
                    new Subject(context, ""),
                    version -> !version.isDeleted()
                            && version.content().references().stream()
                                    .anyMatch(reference -> reference.version() == target.version()
                                            && SchemaTexts.target(version.subject(), reference)
                                                    .equals(target.subject()))));
        }
        return found;
    }
}
