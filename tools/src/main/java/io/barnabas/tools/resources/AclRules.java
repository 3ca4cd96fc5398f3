package io.barnabas.tools.resources;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Converts between ACLs and the rules in {@code spec.authorization.acls} of a {@code KafkaUser}. */
final class AclRules {
    private static final Map<String, ResourceType> TYPES = Map.of(
            "topic", ResourceType.TOPIC,
            "group", ResourceType.GROUP,
            "cluster", ResourceType.CLUSTER,
            "transactionalId", ResourceType.TRANSACTIONAL_ID);
    private static final Map<String, PatternType> PATTERNS =
            Map.of("literal", PatternType.LITERAL, "prefix", PatternType.PREFIXED);
    private static final Map<String, AclPermissionType> PERMISSIONS =
            Map.of("allow", AclPermissionType.ALLOW, "deny", AclPermissionType.DENY);
    private static final Map<String, AclOperation> OPERATIONS =
            EnumSet.range(AclOperation.ALL, AclOperation.IDEMPOTENT_WRITE).stream()
                    .collect(Collectors.toMap(AclOperation::title, operation -> operation));
    private static final ResourcePattern CLUSTER =
            ResourcePattern.literal(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);

    /** An order that does not depend on the broker, so that two exports of a cluster are equal. */
    static final Comparator<AclBinding> ORDER = Comparator.comparing(
                    (AclBinding acl) -> acl.pattern().resourceType())
            .thenComparing(acl -> acl.pattern().name())
            .thenComparing(acl -> acl.pattern().patternType())
            .thenComparing(acl -> acl.entry().permissionType())
            .thenComparing(acl -> acl.entry().host())
            .thenComparing(acl -> acl.entry().operation());

    private AclRules() {}

    /** Returns the ACLs of a rule, one for each of its operations. */
    static List<AclBinding> read(YamlNode rule, String principal) {
        rule.only("resource", "operations", "operation", "type", "host");
        ResourcePattern pattern = pattern(rule.get("resource").only("type", "name", "patternType"));
        String host = rule.get("host").textOr(AccessControlEntry.ANY_HOST);
        AclPermissionType permission = rule.get("type").isAbsent()
                ? AclPermissionType.ALLOW
                : rule.get("type").oneOf(PERMISSIONS);
        // The versions before v1 also have the singular.
        YamlNode single = rule.get("operation");
        if (!single.isAbsent() && !rule.get("operations").isAbsent()) {
            throw single.mistake("cannot be used together with operations.");
        }
        return (single.isAbsent() ? rule.get("operations").items() : List.of(single))
                .stream()
                        .map(operation -> new AclBinding(
                                pattern,
                                new AccessControlEntry(principal, host, operation.oneOf(OPERATIONS), permission)))
                        .toList();
    }

    private static ResourcePattern pattern(YamlNode resource) {
        ResourceType type = resource.get("type").oneOf(TYPES);
        YamlNode patternType = resource.get("patternType");
        return type == ResourceType.CLUSTER
                ? CLUSTER
                : new ResourcePattern(
                        type,
                        resource.get("name").nonEmptyText(),
                        patternType.isAbsent() ? PatternType.LITERAL : patternType.oneOf(PATTERNS));
    }

    /** Whether a rule can express the ACL, whatever its principal. No other ACL is ever removed. */
    static boolean fits(AclBinding acl) {
        ResourcePattern pattern = acl.pattern();
        return TYPES.containsValue(pattern.resourceType())
                && (pattern.resourceType() != ResourceType.CLUSTER || pattern.equals(CLUSTER))
                && !pattern.name().isEmpty()
                && !acl.entry().host().isEmpty()
                && OPERATIONS.containsValue(acl.entry().operation());
    }

    /** Returns the rules for ACLs of one principal that {@link #fits} accepts. ACLs that differ only in the operation share a rule. */
    static List<Map<String, Object>> write(List<AclBinding> acls) {
        Map<Map<String, Object>, List<String>> operations = new LinkedHashMap<>();
        for (AclBinding acl : acls) {
            Map<String, Object> resource = new LinkedHashMap<>();
            resource.put("type", word(TYPES, acl.pattern().resourceType()));
            if (!acl.pattern().equals(CLUSTER)) {
                resource.put("name", acl.pattern().name());
                resource.put("patternType", word(PATTERNS, acl.pattern().patternType()));
            }
            Map<String, Object> rule = new LinkedHashMap<>(Map.of("resource", resource));
            if (isDenial(acl)) {
                rule.put("type", "deny");
            }
            if (!acl.entry().host().equals(AccessControlEntry.ANY_HOST)) {
                rule.put("host", acl.entry().host());
            }
            operations
                    .computeIfAbsent(rule, first -> new ArrayList<>())
                    .add(acl.entry().operation().title());
        }
        List<Map<String, Object>> rules = new ArrayList<>();
        operations.forEach((shared, titles) -> {
            Map<String, Object> rule = new LinkedHashMap<>(shared);
            rule.put("operations", titles);
            rules.add(rule);
        });
        return rules;
    }

    private static <T> String word(Map<String, T> meanings, T meaning) {
        return meanings.keySet().stream()
                .filter(word -> meanings.get(word).equals(meaning))
                .findFirst()
                .orElseThrow();
    }

    static boolean isDenial(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.DENY;
    }

    static boolean isOfCluster(AclBinding acl) {
        return acl.pattern().resourceType() == ResourceType.CLUSTER;
    }

    /** Describes an ACL without its principal: {@code ALLOW Read on Topic prefix "billing." from 10.0.0.7}. */
    static String text(AclBinding acl) {
        AccessControlEntry entry = acl.entry();
        ResourcePattern pattern = acl.pattern();
        return entry.permissionType() + " " + entry.operation().title() + " on "
                + pattern.resourceType().title()
                + (pattern.patternType() == PatternType.PREFIXED ? " prefix" : "")
                + (pattern.equals(CLUSTER) ? "" : " \"" + pattern.name() + "\"")
                + (entry.host().equals(AccessControlEntry.ANY_HOST) ? "" : " from " + entry.host());
    }
}
