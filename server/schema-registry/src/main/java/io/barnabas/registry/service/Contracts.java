package io.barnabas.registry.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.registry.model.Contract;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Checks metadata and rules in requests. Clients cannot read a version whose contract has another shape. */
public final class Contracts {
    private static final Set<String> KINDS = Set.of("TRANSFORM", "CONDITION");
    private static final List<String> MIGRATION_MODES = List.of("UPGRADE", "DOWNGRADE", "UPDOWN");
    private static final String DEFAULT_MODE = "WRITEREAD";
    private static final List<String> OTHER_MODES = List.of("WRITE", "READ", DEFAULT_MODE);

    private Contracts() {}

    /**
     * Checks the metadata and the rule set of a request, and returns them as a contract.
     *
     * @throws RegistryException if a part has the wrong shape
     */
    public static Contract checked(JsonNode metadata, JsonNode ruleSet) {
        if (!isMap(metadata, any -> true)
                || !isMap(metadata.path("tags"), Contracts::isList)
                || !isMap(metadata.path("properties"), JsonNode::isValueNode)
                || !isList(metadata.path("sensitive"))) {
            throw new RegistryException(
                    RegistryError.UNPROCESSABLE_CONTENT,
                    "Metadata has a list of tags for each path, a text for each property, and a list sensitive");
        }
        if (!isMap(ruleSet, any -> true)) {
            throw invalidRules("it must be an object");
        }
        ruleSet.forEachEntry((name, rules) -> {
            if (name.endsWith("Rules") && !isAbsent(rules)) {
                checkRules(name, rules);
            }
        });
        return Contract.of(metadata, ruleSet);
    }

    private static void checkRules(String list, JsonNode rules) {
        if (!rules.isArray()) {
            throw invalidRules(list + " must be a list");
        }
        Set<String> names = new HashSet<>();
        for (JsonNode rule : rules) {
            if (!rule.path("name").isTextual() || !names.add(rule.get("name").asText())) {
                throw invalidRules("each rule needs a name of its own");
            }
            if (!rule.path("type").isTextual()
                    || !isOneOf(rule.path("kind"), KINDS)
                    || !isList(rule.path("tags"))
                    || !isMap(rule.path("params"), JsonNode::isValueNode)) {
                throw invalidRules("the rule " + rule.get("name") + " has a wrong type, kind, tags or params");
            }
            // Clients never execute a rule whose mode belongs to another list.
            List<String> modes = list.equals("migrationRules") ? MIGRATION_MODES : OTHER_MODES;
            if (!modes.contains(rule.path("mode").asText(DEFAULT_MODE))) {
                throw invalidRules("the rule " + rule.get("name") + " in " + list + " needs one of the modes " + modes);
            }
        }
    }

    private static boolean isAbsent(JsonNode node) {
        return node.isMissingNode() || node.isNull();
    }

    private static boolean isOneOf(JsonNode node, Set<String> values) {
        return isAbsent(node) || values.contains(node.asText());
    }

    private static boolean isList(JsonNode node) {
        return isAbsent(node) || node.isArray() && node.valueStream().allMatch(JsonNode::isTextual);
    }

    private static boolean isMap(JsonNode node, Predicate<JsonNode> isValue) {
        return isAbsent(node) || node.isObject() && node.valueStream().allMatch(isValue);
    }

    private static RegistryException invalidRules(String reason) {
        return new RegistryException(RegistryError.INVALID_RULE_SET, "Invalid rule set: " + reason);
    }
}
