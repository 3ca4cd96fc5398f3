package io.barnabas.registry.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The metadata and the rules that make a schema a data contract. Both parts are in a normal form, without nulls and empty lists, so that
 * contracts with the same meaning are equal. They must not be changed.
 *
 * @param metadata an object with {@code tags}, {@code properties} and {@code sensitive}; null if it is not given
 * @param ruleSet an object with lists of rules, such as {@code domainRules}, which clients execute; null if it is not
 *     given
 */
public record Contract(ObjectNode metadata, ObjectNode ruleSet) {
    public static final Contract NONE = new Contract(null, null);
    /** The property that repeats the number of the version, and so lets the same schema be registered again. */
    public static final String VERSION = "confluent:version";

    private static final String PROPERTIES = "properties";

    /** Reads the contract of a request or a record. */
    public static Contract read(JsonNode fields) {
        return of(fields.get("metadata"), fields.get("ruleSet"));
    }

    /** Returns a contract in the normal form. A part that is not a JSON object counts as not given. */
    public static Contract of(JsonNode metadata, JsonNode ruleSet) {
        return new Contract(
                metadata instanceof ObjectNode object ? sorted(object) : null,
                ruleSet instanceof ObjectNode object ? normalRules(object) : null);
    }

    /** Returns metadata or a rule in the normal form. All lists of metadata and of a rule are sets, and all their values are texts. */
    private static ObjectNode sorted(ObjectNode object) {
        Map<String, JsonNode> sorted = new TreeMap<>();
        object.forEachEntry((key, value) -> {
            JsonNode normal = normal(value);
            if (isGiven(normal)) {
                sorted.put(key, normal);
            }
        });
        return object.objectNode().setAll(sorted);
    }

    private static JsonNode normal(JsonNode value) {
        if (value instanceof ArrayNode array) {
            Set<String> texts = new TreeSet<>();
            array.forEach(element -> texts.add(element.asText()));
            ArrayNode sorted = array.arrayNode();
            texts.forEach(sorted::add);
            return sorted;
        }
        if (value instanceof ObjectNode object) {
            return sorted(object);
        }
        return value.isNull() ? value : JsonNodeFactory.instance.textNode(value.asText());
    }

    private static boolean isGiven(JsonNode value) {
        return value.isContainerNode() ? !value.isEmpty() : !value.isNull();
    }

    private static ObjectNode normalRules(ObjectNode ruleSet) {
        ObjectNode normal = ruleSet.objectNode();
        ruleSet.forEachEntry((key, value) -> {
            if (!value.isArray() && isGiven(value)) {
                normal.set(key, value);
                return;
            }
            for (JsonNode element : value) {
                if (element instanceof ObjectNode rule) {
                    normal.withArrayProperty(key)
                            .add(sorted(rule)
                                    .put("disabled", rule.path("disabled").asBoolean()));
                }
            }
        });
        return normal;
    }

    /** Adds the parts that are given to a response or a record. */
    public ObjectNode addTo(ObjectNode json) {
        if (metadata != null) {
            json.set("metadata", metadata);
        }
        return ruleSet == null ? json : json.set("ruleSet", ruleSet);
    }

    /** The value of a property of the metadata, or null. */
    public String property(String name) {
        return metadata == null ? null : metadata.path(PROPERTIES).path(name).textValue();
    }

    /**
     * Returns the contract with a property of the metadata set or removed.
     *
     * @param value null to remove the property
     */
    public Contract withProperty(String name, String value) {
        if (value == null && property(name) == null) {
            return this;
        }
        ObjectNode changed = metadata == null ? JsonNodeFactory.instance.objectNode() : metadata.deepCopy();
        ObjectNode properties =
                changed.get(PROPERTIES) instanceof ObjectNode object ? object : changed.putObject(PROPERTIES);
        properties.put(name, value);
        return new Contract(sorted(changed), ruleSet);
    }

    /** Takes each part that is not given from another contract. */
    public Contract orElse(Contract other) {
        return new Contract(metadata == null ? other.metadata : metadata, ruleSet == null ? other.ruleSet : ruleSet);
    }

    /** Returns the contract as it is stored: without empty parts. In a request, an empty part says that nothing is to be inherited. */
    public Contract withoutEmptyParts() {
        return new Contract(
                metadata == null || metadata.isEmpty() ? null : metadata,
                ruleSet == null || ruleSet.isEmpty() ? null : ruleSet);
    }

    /** Merges this contract with a later one. The later one wins for each path with tags, each property, and each name of a rule. */
    public Contract mergedWith(Contract later) {
        return of(merged(metadata, later.metadata), merged(ruleSet, later.ruleSet));
    }

    private static ObjectNode merged(ObjectNode earlier, ObjectNode later) {
        if (earlier == null || later == null) {
            return earlier == null ? later : earlier;
        }
        ObjectNode merged = earlier.deepCopy();
        later.forEachEntry((key, value) -> {
            if (merged.get(key) instanceof ObjectNode map && value instanceof ObjectNode more) {
                map.setAll(more);
            } else if (merged.get(key) instanceof ArrayNode list && value instanceof ArrayNode more) {
                Map<String, JsonNode> byName = new LinkedHashMap<>();
                for (JsonNode element : list.addAll(more)) {
                    String name = element.path("name").asText(element.asText());
                    byName.remove(name);
                    byName.put(name, element);
                }
                list.removeAll().addAll(byName.values());
            } else {
                merged.set(key, value);
            }
        });
        return merged;
    }

    public boolean hasRuleOfType(String type) {
        return ruleSet != null
                && ruleSet.valueStream()
                        .flatMap(JsonNode::valueStream)
                        .anyMatch(rule -> rule.path("type").asText().equals(type));
    }

    /** Returns the contract without the rules of these names. */
    public Contract withoutRules(Set<String> names) {
        ObjectNode rest = ruleSet == null ? null : ruleSet.deepCopy();
        if (rest != null) {
            for (JsonNode rules : rest) {
                if (rules instanceof ArrayNode list) {
                    list.removeIf(rule -> names.contains(rule.path("name").asText()));
                }
            }
        }
        return of(metadata, rest);
    }
}
