package io.barnabas.registry.service;

import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.RegistryState;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.registry.storage.Store;
import io.barnabas.schema.BoundedCache;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.parser.SchemaParser;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Parses schemas together with the registered ones that they use. */
public final class SchemaTexts {
    private static final int MAX_REFERENCED = 1_000;
    private static final int LATEST = -1;
    private static final int MAX_CACHED = 200;
    /** The most characters of all cached schemas. A parsed schema takes many times the memory of its text. */
    private static final int MAX_CACHED_CHARS = 1 << 20;

    private final Store store;
    private final BoundedCache<SchemaText, Parsed> parsed =
            new BoundedCache<>(MAX_CACHED, MAX_CACHED_CHARS, Parsed::chars);

    private record Parsed(ParsedSchema schema, long chars) {}

    public SchemaTexts(Store store) {
        this.store = store;
    }

    /**
     * Parses a schema.
     *
     * @param subject names the context in which its references are looked up
     * @throws RegistryException if it is not valid
     */
    public ParsedSchema parse(Subject subject, Content content) {
        SchemaText text = new SchemaText(
                type(content.type()), content.text(), content.references(), resolve(subject, content.references()));
        Parsed known = parsed.get(text);
        if (known == null) {
            try {
                known = new Parsed(SchemaParser.parse(text), text.chars());
            } catch (InvalidSchemaException e) {
                throw invalid(subject, content, e);
            }
            parsed.put(text, known);
        }
        return known.schema();
    }

    /** The texts that references lead to, by name. If they lead to several versions of a name, their order decides. */
    Map<String, String> resolve(Subject subject, List<SchemaReference> references) {
        return store.read(state -> new Resolution(state).resolve(subject, references));
    }

    static RegistryException invalid(Subject subject, Content content, InvalidSchemaException e) {
        return RegistryException.invalidSchema("Invalid schema of type " + content.type() + " for subject '" + subject
                + "', details: " + e.getMessage());
    }

    private static SchemaType type(String name) {
        return Arrays.stream(SchemaType.values())
                .filter(type -> type.name().equals(name))
                .findFirst()
                .orElseThrow(() -> RegistryException.invalidSchema(
                        "Invalid schema type " + name + ". Valid types are AVRO, JSON and PROTOBUF."));
    }

    /** The references with numbers in place of "latest". */
    List<SchemaReference> numbered(Subject subject, List<SchemaReference> references) {
        List<SchemaReference> numbered = new ArrayList<>(references.size());
        for (SchemaReference reference : references) {
            numbered.add(
                    reference.version() == LATEST
                            ? new SchemaReference(
                                    reference.name(),
                                    reference.subject(),
                                    store.read(state -> find(state, subject, reference))
                                            .version())
                            : reference);
        }
        return List.copyOf(numbered);
    }

    private static SchemaVersion find(RegistryState state, Subject from, SchemaReference reference) {
        Subject target = from.resolve(reference.subject());
        Optional<SchemaVersion> found = reference.version() == LATEST
                ? state.latest(target)
                : Optional.ofNullable(state.versions(target).get(reference.version()));
        return found.orElseThrow(() -> RegistryException.invalidSchema("No schema reference found for subject \""
                + reference.subject() + "\" and version " + reference.version()));
    }

    /** Collects the texts of all schemas that one uses, also indirectly. */
    private static final class Resolution {
        private final RegistryState state;
        private final Map<String, String> texts = new LinkedHashMap<>();
        private final Set<SchemaReference> visited = new HashSet<>();

        Resolution(RegistryState state) {
            this.state = state;
        }

        Map<String, String> resolve(Subject from, List<SchemaReference> references) {
            for (SchemaReference reference : references) {
                if (!visited.add(reference)) {
                    continue;
                }
                if (visited.size() > MAX_REFERENCED) {
                    throw RegistryException.invalidSchema(
                            "The schema uses more than " + MAX_REFERENCED + " other schemas");
                }
                SchemaVersion found = find(state, from, reference);
                resolve(found.subject(), found.content().references());
                texts.putIfAbsent(reference.name(), found.content().text());
            }
            return texts;
        }
    }
}
