package io.barnabas.registry.service;

import io.barnabas.registry.model.Config;
import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.Contract;
import io.barnabas.registry.model.GuidOwners;
import io.barnabas.registry.model.Guids;
import io.barnabas.registry.model.Mode;
import io.barnabas.registry.model.RegistryState;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.registry.storage.Change;
import io.barnabas.registry.storage.Store;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** Handles the schemas that clients send: finds them, checks them and registers them. All methods throw {@link RegistryException}. */
public final class Registrations {
    private static final int MAX_ATTEMPTS = 5;
    private static final String INVALID_SUBJECTS = "__GLOBAL";
    private static final Comparator<SchemaReference> NORMAL_ORDER = Comparator.comparing(SchemaReference::subject)
            .thenComparingInt(SchemaReference::version)
            .thenComparing(SchemaReference::name);

    private final Store store;
    private final Settings settings;
    private final SchemaTexts texts;
    private final Matches matches;
    private final Compatibility compatibility;

    public Registrations(Store store, Settings settings, SchemaTexts texts) {
        this.store = store;
        this.settings = settings;
        this.texts = texts;
        this.matches = new Matches(texts);
        this.compatibility = new Compatibility(texts, settings.validatesAvroDefaults());
    }

    private Draft draft(Subject subject, NewSchema schema) {
        if (subject.isContext()
                || subject.name().equals(INVALID_SUBJECTS)
                || subject.name().chars().anyMatch(Character::isISOControl)) {
            throw new RegistryException(
                    RegistryError.INVALID_SUBJECT, "The specified subject '" + subject + "' is not valid");
        }
        Content content = schema.content();
        Contract sent = content.contract();
        Content latest = store.read(state -> state.latest(subject))
                .map(SchemaVersion::content)
                .orElse(null);
        if (content.text().isBlank()) {
            if (latest == null || sent.equals(Contract.NONE) && schema.tags().isEmpty()) {
                throw RegistryException.invalidSchema("Empty schema");
            }
            content = latest;
        }
        content = content.withReferences(texts.numbered(subject, content.references()));
        content = new Tags(texts, subject).apply(schema.tags(), content, latest);
        Config config = settings.effective(subject);
        // An import copies versions as they are.
        Contract contract = isImporting(subject)
                ? sent.withoutEmptyParts()
                : config.complete(latest == null ? sent : sent.orElse(latest.contract()));
        return new Draft(
                subject, config, content.withContract(contract), sent, schema.normalize() || config.normalizes());
    }

    private boolean isImporting(Subject subject) {
        return store.read(state -> state.modeFor(subject)) == Mode.IMPORT;
    }

    /** The versions that a request can mean, the newest first. */
    private List<SchemaVersion> candidates(Subject subject, int number, boolean includeDeleted) {
        return store.read(state -> state.versions(subject).descendingMap().values().stream()
                .filter(version -> includeDeleted || !version.isDeleted())
                .filter(version -> number <= 0 || version.version() == number)
                .toList());
    }

    /** The version that the metadata of a request names; 0 if it names none. */
    private static int statedVersion(Draft draft) {
        String text = draft.sent().property(Contract.VERSION);
        return text != null && text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    }

    /**
     * The version of a subject that has a schema.
     *
     * @throws RegistryException if the subject or the schema is invalid
     */
    public Optional<SchemaVersion> lookUp(Subject subject, NewSchema schema, boolean includeDeleted) {
        Draft draft = draft(subject, schema);
        return matches.lookUp(draft, candidates(subject, statedVersion(draft), includeDeleted));
    }

    /**
     * Returns the version that makes a registration unnecessary, if there is one. Any registry can find it, not only the leader.
     *
     * @throws RegistryException if the subject or the schema is invalid
     */
    public Optional<SchemaVersion> existing(Subject subject, NewSchema schema) {
        return existing(draft(subject, schema), schema);
    }

    private Optional<SchemaVersion> existing(Draft draft, NewSchema schema) {
        if (demandsNewVersion(draft, schema)) {
            return Optional.empty();
        }
        int number = schema.version() > 0 ? schema.version() : statedVersion(draft);
        List<SchemaVersion> versions = candidates(draft.subject(), 0, false).stream()
                .limit(schema.version() == Schemas.LATEST ? 1 : Long.MAX_VALUE)
                .filter(version -> schema.id() < 0 || schema.id() == version.id())
                .filter(version -> schema.version() != Schemas.LATEST || needsNoNumber(version, draft))
                .toList();
        Function<IntPredicate, Optional<SchemaVersion>> among = numbers -> matches.registered(
                draft,
                versions.stream()
                        .filter(version -> numbers.test(version.version()))
                        .toList());
        Optional<SchemaVersion> named = number > 0 ? among.apply(other -> other == number) : Optional.empty();
        // A client that edits a version and sends it back also sends its old number in the metadata.
        return schema.version() > 0 ? named : named.or(() -> among.apply(other -> other > number));
    }

    /**
     * Whether a request must create a version even if an equal one exists. A number in the request is a compare-and-set, except in an
     * import, which may be repeated.
     */
    private static boolean demandsNewVersion(Draft draft, NewSchema schema) {
        String stated = draft.sent().property(Contract.VERSION);
        return schema.id() < 0 && (schema.version() > 0 || stated != null && stated.matches("0|-[0-9]+"));
    }

    /** Whether the latest version will do for the version -1. A request that would inherit its contract gets a numbered copy. */
    private static boolean needsNoNumber(SchemaVersion latest, Draft draft) {
        Contract contract = latest.content().contract();
        return contract.property(Contract.VERSION) != null
                || contract.equals(draft.sent().withoutEmptyParts());
    }

    /**
     * Registers a schema, unless the subject has it already.
     *
     * @param named the subject, or an alias of it
     * @throws RegistryException if the schema is invalid or incompatible, or the subject's mode does not allow it
     */
    public SchemaVersion register(Subject named, NewSchema schema) {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            SchemaVersion registered = store.write(() -> decide(settings.resolveAlias(named), schema));
            if (store.read(state -> state.byId(registered.subject().context(), registered.id()).stream()
                    .allMatch(version -> version.content().equals(registered.content())))) {
                return registered;
            }
            // A registry of another kind, which was the leader until now, has given the same id. Its client may know
            // it.
            store.write(() -> new Store.Decision<>(List.of(Change.remove(registered)), null));
        }
        throw new RegistryException(
                RegistryError.STORE_ERROR, "Another registry gives the same ids. Only one may be the leader.");
    }

    private Store.Decision<SchemaVersion> decide(Subject subject, NewSchema schema) {
        Draft draft = draft(subject, schema);
        Optional<SchemaVersion> existing = existing(draft, schema);
        if (existing.isPresent()) {
            return Store.Decision.unchanged(existing.get());
        }
        Settings.throwIfReadOnly(subject, store.read(state -> state.modeFor(subject)));
        if (isImporting(subject)) {
            Content content = toStore(draft, draft.content());
            return store.read(state -> decideImport(state, subject, schema, content));
        }
        if (schema.id() >= 0) {
            throw RegistryException.notPermitted("Subject " + subject + " is not in import mode");
        }
        int version = store.read(state -> nextVersion(state, subject));
        if (schema.version() > 0 ? schema.version() != version : statedVersion(draft) > version) {
            throw RegistryException.invalidSchema("Version is not one more than previous version");
        }
        List<String> reasons = compatibility.reasonsAgainst(draft, store.read(state -> state.liveVersions(subject)));
        if (!reasons.isEmpty()) {
            throw new RegistryException(
                    RegistryError.INCOMPATIBLE_SCHEMA,
                    "Schema being registered is incompatible with an earlier schema for subject \"" + subject
                            + "\", details: " + reasons);
        }
        Contract contract = draft.content().contract();
        if (schema.version() != 0 || contract.property(Contract.VERSION) != null) {
            contract = contract.withProperty(Contract.VERSION, Integer.toString(version));
        }
        Content content = toStore(draft, draft.content().withContract(contract));
        return store.read(state -> decideNext(state, subject, version, content));
    }

    /** The canonical or normalized form, unless the schema has an id as the client has spelled it. */
    private Content toStore(Draft draft, Content content) {
        ParsedSchema parsed = texts.parse(draft.subject(), content);
        Content stored = content;
        if (draft.normalize()) {
            List<SchemaReference> sorted = content.references().stream()
                    .distinct()
                    .sorted(NORMAL_ORDER)
                    .toList();
            boolean keepsMeaning =
                    texts.resolve(draft.subject(), sorted).equals(texts.resolve(draft.subject(), content.references()));
            stored = content.withText(parsed.normalizedText())
                    .withReferences(keepsMeaning ? sorted : content.references());
        } else if (store.read(state -> state.idOf(draft.subject(), content)) == null) {
            stored = content.withText(parsed.canonicalText());
        }
        // The other form can be longer, and exceed a limit that readers apply.
        texts.parse(draft.subject(), stored);
        return stored;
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
        return put(state, subject, version, schema.id(), content);
    }

    private static int nextVersion(RegistryState state, Subject subject) {
        return state.versions(subject).isEmpty() ? 1 : state.versions(subject).lastKey() + 1;
    }

    private static Store.Decision<SchemaVersion> decideNext(
            RegistryState state, Subject subject, int version, Content content) {
        Integer knownId = state.idOf(subject, content);
        if (knownId == null && state.maxId(subject) == Integer.MAX_VALUE) {
            throw RegistryException.notPermitted("The context of subject " + subject + " has no higher id left");
        }
        Store.Decision<SchemaVersion> decision =
                put(state, subject, version, knownId == null ? state.maxId(subject) + 1 : knownId, content);
        // The new version replaces a deleted one with the same content, unless a schema still uses that one.
        state.versions(subject).values().stream()
                .filter(old -> old.isDeleted() && old.content().equals(content))
                .filter(old -> state.referencing(old, true).isEmpty())
                .map(Change::remove)
                .forEach(decision.changes()::add);
        return decision;
    }

    private static Store.Decision<SchemaVersion> put(
            RegistryState state, Subject subject, int version, int id, Content content) {
        List<SchemaVersion> sameId = state.byId(subject.context(), id);
        Guids guids = sameId.isEmpty()
                ? new GuidOwners(state).forNew(subject, content)
                : sameId.get(0).guids();
        SchemaVersion added = new SchemaVersion(subject, version, id, guids, content);
        List<Change> changes = new ArrayList<>();
        if (!subject.isInDefaultContext() && !state.isDeclared(subject.context())) {
            changes.add(Change.context(subject.context()));
        }
        changes.add(Change.put(added));
        return new Store.Decision<>(changes, added);
    }

    /**
     * Returns the reasons why a schema could not follow these versions of its subject; none if it could.
     *
     * @param previous the oldest first
     * @throws RegistryException if the subject or the schema is invalid
     */
    public List<String> reasonsAgainst(Subject subject, NewSchema schema, List<SchemaVersion> previous) {
        return compatibility.reasonsAgainst(draft(subject, schema), previous);
    }
}
