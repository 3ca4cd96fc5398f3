package io.barnabas.registry.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.Contract;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.parser.SchemaParser;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the version that means the same as a schema, however the client and the registry that stored it have spelled it. */
final class Matches {
    private static final Fingerprint UNREADABLE = new Fingerprint(null, null, null, null, false);

    private final SchemaTexts texts;
    /** The fingerprints of stored versions, so that each is parsed once. An entry goes when the registry's state forgets its version. */
    private final Map<SchemaVersion, Fingerprint> fingerprints = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * Hashes of the forms of a text.
     *
     * @param resolved the hash of the text with its references written out; null unless it is Avro
     * @param resolvedNormalized the same, normalized; null unless it is Avro with references
     * @param mayBeReordered whether its registry may have sorted it, for normalization or unasked as Karapace does
     */
    private record Fingerprint(
            ByteBuffer canonical,
            ByteBuffer normalized,
            ByteBuffer resolved,
            ByteBuffer resolvedNormalized,
            boolean mayBeReordered) {}

    Matches(SchemaTexts texts) {
        this.texts = texts;
    }

    /**
     * The version that a registration need not create again.
     *
     * @param versions the newest first
     */
    Optional<SchemaVersion> registered(Draft draft, List<SchemaVersion> versions) {
        return inSameForm(draft, versions)
                .or(() -> byContract(draft, withReferences(draft, versions), isComplete(draft)))
                .or(() -> byContract(draft, inOtherOrder(draft, versions), isComplete(draft)));
    }

    /** Finds the version for a lookup. That creates nothing, so more versions match than for a registration. */
    Optional<SchemaVersion> lookUp(Draft draft, List<SchemaVersion> versions) {
        return inSameForm(draft, versions)
                .or(() -> byContract(draft, withSameSchema(draft, versions, true), contract -> true))
                .or(() -> byContract(draft, withReferences(draft, versions), contract -> true))
                .or(() -> byContract(draft, inOtherOrder(draft, versions), contract -> true));
    }

    private Optional<SchemaVersion> inSameForm(Draft draft, List<SchemaVersion> versions) {
        Content sent = draft.content().withContract(draft.sent());
        // Most requests repeat a stored text, and need no parsing.
        return withContract(versions, draft.sent())
                .filter(version -> version.content().withContract(draft.sent()).equals(sent))
                .findFirst()
                .or(() -> byContract(draft, withSameSchema(draft, versions, false), isComplete(draft)));
    }

    private static Predicate<Contract> isComplete(Draft draft) {
        return contract -> draft.config().complete(contract).equals(contract);
    }

    /**
     * Chooses among versions with the same schema by their contracts.
     *
     * @param suffices whether a version with another contract will do for a request without one
     */
    private static Optional<SchemaVersion> byContract(
            Draft draft, List<SchemaVersion> versions, Predicate<Contract> suffices) {
        return withContract(versions, draft.sent())
                .findFirst()
                .or(() -> withContract(versions, draft.content().contract()).findFirst())
                .or(() -> versions.stream()
                        .filter(version -> draft.sent().equals(Contract.NONE)
                                && suffices.test(version.content().contract()))
                        .findFirst());
    }

    /** Returns the versions with this contract. Exact matches come before those that differ in {@link Contract#VERSION}. */
    private static Stream<SchemaVersion> withContract(List<SchemaVersion> versions, Contract contract) {
        Contract wanted = unnumbered(contract);
        return versions.stream()
                .filter(version -> unnumbered(version.content().contract()).equals(wanted))
                .sorted(Comparator.comparing(
                        version -> !version.content().contract().equals(contract)));
    }

    private static Contract unnumbered(Contract contract) {
        return contract.withProperty(Contract.VERSION, null).withoutEmptyParts();
    }

    private List<SchemaVersion> withSameSchema(Draft draft, List<SchemaVersion> versions, boolean isLookup) {
        Content content = draft.content();
        Fingerprint wanted = fingerprint(draft.subject(), content);
        return versions.stream()
                .filter(version -> version.content().type().equals(content.type()))
                .filter(version -> {
                    Fingerprint stored = fingerprint(version);
                    List<SchemaReference> references = version.content().references();
                    boolean isSame = draft.normalize() || isLookup && stored.mayBeReordered()
                            ? wanted.normalized().equals(stored.normalized())
                                    && Set.copyOf(content.references()).equals(Set.copyOf(references))
                                    && texts.resolve(draft.subject(), content.references())
                                            .equals(texts.resolve(draft.subject(), references))
                            : wanted.canonical().equals(stored.canonical())
                                    && content.references().equals(references);
                    return isSame
                            || content.references().isEmpty()
                                    && wanted.canonical().equals(stored.resolved());
                })
                .toList();
    }

    /**
     * The versions with references that an Avro schema has written out, with its properties in any order. They are tried late, because a
     * subject can also have the written-out schema, under another id.
     */
    private List<SchemaVersion> withReferences(Draft draft, List<SchemaVersion> versions) {
        Content content = draft.content();
        if (!content.references().isEmpty() || !content.type().equals(SchemaType.AVRO.name())) {
            return List.of();
        }
        ByteBuffer wanted = fingerprint(draft.subject(), content).normalized();
        return versions.stream()
                .filter(version -> wanted.equals(fingerprint(version).resolvedNormalized()))
                .toList();
    }

    /**
     * The versions that differ from an Avro schema only in the order of properties and aliases. They are tried last, so that each order
     * that is already stored keeps its id.
     */
    private List<SchemaVersion> inOtherOrder(Draft draft, List<SchemaVersion> versions) {
        Content content = draft.content();
        if (!content.type().equals(SchemaType.AVRO.name())) {
            return List.of();
        }
        ByteBuffer wanted = fingerprint(draft.subject(), content).normalized();
        return versions.stream()
                .filter(version -> version.content().type().equals(content.type()))
                .filter(version -> version.content().references().equals(content.references()))
                .filter(version -> wanted.equals(fingerprint(version).normalized()))
                .toList();
    }

    private Fingerprint fingerprint(SchemaVersion version) {
        Fingerprint known = fingerprints.get(version);
        if (known == null) {
            try {
                known = fingerprint(version.subject(), version.content());
            } catch (RegistryException e) {
                // It exceeds a limit, or a schema that it uses is gone. Its exact text is still found.
                known = UNREADABLE;
            }
            fingerprints.put(version, known);
        }
        return known;
    }

    private Fingerprint fingerprint(Subject subject, Content content) {
        ParsedSchema schema = texts.parse(subject, content);
        ByteBuffer canonical = hash(schema.canonicalText());
        ByteBuffer normalized = hash(schema.normalizedText());
        return schema instanceof AvroSchema avro
                ? new Fingerprint(
                        canonical,
                        normalized,
                        hash(avro.resolvedText()),
                        content.references().isEmpty() ? null : resolvedNormalized(avro),
                        !content.text().equals(avro.canonicalText()))
                : new Fingerprint(canonical, normalized, null, null, canonical.equals(normalized));
    }

    private static ByteBuffer resolvedNormalized(AvroSchema avro) {
        try {
            return hash(SchemaParser.parse(SchemaText.of(SchemaType.AVRO, avro.resolvedText()))
                    .normalizedText());
        } catch (InvalidSchemaException e) {
            // Written out, it exceeds a limit. So no request can have this form.
            return null;
        }
    }

    private static ByteBuffer hash(String text) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("The JDK does not support SHA-256", e);
        }
    }
}
