package io.barnabas.registry.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.schema.CompatibilityLevel;
import java.util.Arrays;
import java.util.Optional;

/**
 * The settings that apply to a subject.
 *
 * @param fields the JSON fields as in records and answers; they include a valid level
 */
public record Config(ObjectNode fields) {
    public static final String LEVEL = "compatibilityLevel";
    public static final String ALIAS = "alias";
    public static final String NORMALIZE = "normalize";
    public static final String VALIDATE_FIELDS = "validateFields";
    public static final String GROUP = "compatibilityGroup";
    public static final String DEFAULT_METADATA = "defaultMetadata";
    public static final String DEFAULT_RULES = "defaultRuleSet";
    public static final String OVERRIDE_METADATA = "overrideMetadata";
    public static final String OVERRIDE_RULES = "overrideRuleSet";

    /** The level of this name, in upper or lower case. */
    public static Optional<CompatibilityLevel> level(String name) {
        return Arrays.stream(CompatibilityLevel.values())
                .filter(level -> level.name().equalsIgnoreCase(name))
                .findFirst();
    }

    /** These settings, replaced one by one by those of a record. A null changes nothing. */
    public Config overriddenBy(ObjectNode stored) {
        if (stored == null) {
            return this;
        }
        ObjectNode merged = fields.objectNode().setAll(fields);
        merged.remove(ALIAS);
        stored.forEachEntry((name, value) -> {
            if (name.equals(LEVEL) ? level(value.asText()).isPresent() : !value.isNull()) {
                merged.set(name, value);
            }
        });
        return new Config(merged);
    }

    public CompatibilityLevel level() {
        return level(fields.path(LEVEL).asText()).orElseThrow();
    }

    public boolean normalizes() {
        return fields.path(NORMALIZE).asBoolean();
    }

    public boolean validatesFields() {
        return fields.path(VALIDATE_FIELDS).asBoolean();
    }

    /** The property of the metadata that divides versions into groups, which need not be compatible with each other; or empty. */
    public String group() {
        return fields.path(GROUP).asText();
    }

    /** A contract with the defaults before it and the overrides after it. */
    public Contract complete(Contract own) {
        return contract(DEFAULT_METADATA, DEFAULT_RULES)
                .mergedWith(own)
                .mergedWith(contract(OVERRIDE_METADATA, OVERRIDE_RULES))
                .withoutEmptyParts();
    }

    private Contract contract(String metadata, String rules) {
        return Contract.of(fields.get(metadata), fields.get(rules));
    }
}
