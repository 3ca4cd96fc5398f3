package io.barnabas.registry.service;

import io.barnabas.registry.model.Config;
import io.barnabas.registry.model.Contract;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.schema.CompatibilityLevel;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.avro.AvroSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Decides whether a schema may become the next version of its subject. */
final class Compatibility {
    private static final int MAX_QUOTED_CHARS = 10_240;
    /** The property of the metadata that lists, with commas, the names that no field may have. */
    private static final String RESERVED = "confluent:reserved";

    private static final String RESERVED_PREFIX = "$$";

    private final SchemaTexts texts;
    private final boolean validatesAvroDefaults;

    /**
     * Creates a checker.
     *
     * @param validatesAvroDefaults whether to check them also without normalization
     */
    Compatibility(SchemaTexts texts, boolean validatesAvroDefaults) {
        this.texts = texts;
        this.validatesAvroDefaults = validatesAvroDefaults;
    }

    /**
     * Returns the reasons why a schema is not allowed in its subject.
     *
     * @param previous the versions to compare it with, the oldest first
     * @return the reasons, followed by the version that they are about; empty if it is allowed
     * @throws RegistryException if it is not valid as a new schema
     */
    List<String> reasonsAgainst(Draft draft, List<SchemaVersion> previous) {
        Config config = draft.config();
        Contract contract = draft.content().contract();
        ParsedSchema candidate = validated(draft);
        List<SchemaVersion> group = inGroup(previous, config.group(), contract);
        List<String> reasons = config.validatesFields() ? reservations(candidate, contract, previous) : List.of();
        CompatibilityLevel level = config.level();
        if (!reasons.isEmpty() || level == CompatibilityLevel.NONE) {
            return reasons;
        }
        int oldest = level.isTransitive() ? 0 : Math.max(0, group.size() - 1);
        for (int i = group.size() - 1; i >= oldest; i--) {
            SchemaVersion old = group.get(i);
            reasons = old.content().type().equals(candidate.type().name())
                    ? level.reasonsAgainst(candidate, texts.parse(old.subject(), old.content()))
                    : List.of("Incompatible because of different schema type");
            if (!reasons.isEmpty()) {
                return explained(reasons, old, config);
            }
        }
        return List.of();
    }

    private ParsedSchema validated(Draft draft) {
        ParsedSchema schema = texts.parse(draft.subject(), draft.content());
        try {
            schema.validateAsNew();
            if (schema instanceof AvroSchema avro && (validatesAvroDefaults || draft.normalize())) {
                avro.validateDefaults();
            }
        } catch (InvalidSchemaException e) {
            throw SchemaTexts.invalid(draft.subject(), draft.content(), e);
        }
        if (draft.config().validatesFields()
                && schema.topLevelFields().stream().anyMatch(name -> name.startsWith(RESERVED_PREFIX))) {
            throw RegistryException.invalidSchema("Names of fields must not begin with " + RESERVED_PREFIX);
        }
        return schema;
    }

    /** Returns the versions in the contract's compatibility group. Those that lack the property are a group too. */
    private static List<SchemaVersion> inGroup(List<SchemaVersion> versions, String property, Contract contract) {
        String group = contract.property(property);
        return versions.stream()
                .filter(version -> property.isEmpty()
                        || Objects.equals(group, version.content().contract().property(property)))
                .toList();
    }

    private static List<String> reservations(ParsedSchema schema, Contract contract, List<SchemaVersion> previous) {
        Set<String> reserved = reserved(contract);
        List<String> reasons = new ArrayList<>();
        reserved.stream()
                .filter(schema.topLevelFields()::contains)
                .forEach(name -> reasons.add("The field " + name + " has a name that " + RESERVED + " lists"));
        if (!previous.isEmpty()) {
            reserved(previous.get(previous.size() - 1).content().contract()).stream()
                    .filter(name -> !reserved.contains(name))
                    .forEach(name -> reasons.add("The name " + name + " must stay in " + RESERVED));
        }
        return reasons;
    }

    private static Set<String> reserved(Contract contract) {
        String names = contract.property(RESERVED);
        return names == null
                ? Set.of()
                : Arrays.stream(names.split(","))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> explained(List<String> reasons, SchemaVersion old, Config config) {
        List<String> explained = new ArrayList<>(reasons);
        String text = old.content().text();
        explained.add("{oldSchemaVersion: " + old.version() + "}");
        explained.add(
                text.length() > MAX_QUOTED_CHARS
                        ? "{oldSchema: <truncated> '" + text.substring(0, MAX_QUOTED_CHARS) + "...'}"
                        : "{oldSchema: '" + text + "'}");
        explained.add("{validateFields: '" + config.validatesFields() + "', compatibility: '" + config.level() + "'}");
        return explained;
    }
}
