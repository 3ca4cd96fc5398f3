package io.barnabas.tools.acls;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourcePatternFilter;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.tools.OptionException;
import io.barnabas.tools.Options;
import io.barnabas.tools.ToolException;
import io.barnabas.tools.UsageException;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The resources and entries that a command line describes. */
final class AclArguments {
    private static final ResourcePatternFilter THE_CLUSTER =
            ResourcePatternFilter.of(ResourcePattern.literal(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME));

    /** Options that name resources, in the order in which Apache's command considers them. */
    private static final Map<String, ResourceType> NAMED = new LinkedHashMap<>();

    /** The valid operations of each resource type, in the order of Apache's hash sets. */
    private static final Map<ResourceType, String> OPERATIONS = new EnumMap<>(Map.of(
            ResourceType.TOPIC,
            "Read, All, AlterConfigs, DescribeConfigs, Delete, Write, Alter, Create, Describe",
            ResourceType.GROUP,
            "Read, Describe, Delete, All",
            ResourceType.CLUSTER,
            "All, AlterConfigs, DescribeConfigs, IdempotentWrite, Alter, ClusterAction, Create, Describe",
            ResourceType.TRANSACTIONAL_ID,
            "Describe, Write, All",
            ResourceType.DELEGATION_TOKEN,
            "Describe, All",
            ResourceType.USER,
            "CreateTokens, DescribeTokens, All"));

    static {
        NAMED.put(AclCommandOptions.TOPIC, ResourceType.TOPIC);
        NAMED.put(AclCommandOptions.GROUP, ResourceType.GROUP);
        NAMED.put(AclCommandOptions.TRANSACTIONAL_ID, ResourceType.TRANSACTIONAL_ID);
        NAMED.put(AclCommandOptions.DELEGATION_TOKEN, ResourceType.DELEGATION_TOKEN);
        NAMED.put(AclCommandOptions.USER, ResourceType.USER);
    }

    private final Options options;

    AclArguments(Options options) {
        this.options = options;
    }

    /** The resources to list; none for all. */
    Set<ResourcePatternFilter> resources() {
        PatternType patternType = patternType();
        Set<ResourcePatternFilter> resources = new LinkedHashSet<>();
        NAMED.forEach((option, type) -> options.values(option)
                .forEach(name -> resources.add(new ResourcePatternFilter(type, name.trim(), patternType))));
        if (patternType == PatternType.LITERAL
                && (options.has(AclCommandOptions.CLUSTER) || options.has(AclCommandOptions.IDEMPOTENT))) {
            resources.add(THE_CLUSTER);
        }
        return resources;
    }

    private PatternType patternType() {
        String value = options.value(AclCommandOptions.PATTERN_TYPE, PatternType.LITERAL.name());
        return Arrays.stream(PatternType.values())
                .filter(type -> type != PatternType.UNKNOWN && type.name().equals(value.toUpperCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> OptionException.unparseable(AclCommandOptions.PATTERN_TYPE, value));
    }

    /**
     * The entries to add to each pattern.
     *
     * @throws UsageException if something is missing or does not fit
     */
    Map<ResourcePattern, Set<AccessControlEntry>> additions() {
        PatternType patternType = patternType();
        if (!patternType.isSpecific()) {
            throw new UsageException(
                    "A '--resource-pattern-type' value of '" + patternType + "' is not valid when adding acls.");
        }
        Map<ResourcePattern, Set<AccessControlEntry>> additions = new LinkedHashMap<>();
        entries().forEach((filter, entries) -> {
            if (entries.isEmpty()) {
                throw new UsageException(
                        "You must specify one of: --allow-principal, --deny-principal when trying to add ACLs.");
            }
            additions.put(filter.onlyPattern(), entries);
        });
        return additions;
    }

    /** The entries that the options describe for each resource; none for all entries of the resource. */
    Map<ResourcePatternFilter, Set<AccessControlEntry>> entries() {
        Map<ResourcePatternFilter, Set<AccessControlEntry>> entries = new LinkedHashMap<>();
        boolean producer = options.has(AclCommandOptions.PRODUCER);
        boolean consumer = options.has(AclCommandOptions.CONSUMER);
        Set<AccessControlEntry> described = producer || consumer ? Set.of() : entries(operations());
        Set<ResourcePatternFilter> resources = resources();
        if (resources.isEmpty()) {
            throw new UsageException("You must provide at least one resource: --topic <topic> or --cluster or --group "
                    + "<group> or --delegation-token <Delegation Token ID>");
        }
        if (!producer && !consumer) {
            resources.forEach(resource -> entries.put(resource, described));
        }
        if (producer) {
            add(entries, ResourceType.TOPIC, AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.CREATE);
            add(entries, ResourceType.TRANSACTIONAL_ID, AclOperation.WRITE, AclOperation.DESCRIBE);
            if (options.has(AclCommandOptions.IDEMPOTENT)) {
                entries.put(THE_CLUSTER, entries(List.of(AclOperation.IDEMPOTENT_WRITE)));
            }
        }
        if (consumer) {
            add(entries, ResourceType.TOPIC, AclOperation.READ, AclOperation.DESCRIBE);
            add(entries, ResourceType.GROUP, AclOperation.READ);
        }
        entries.forEach(AclArguments::throwIfUnsupported);
        return entries;
    }

    /** Adds entries for all resources of a type. */
    private void add(
            Map<ResourcePatternFilter, Set<AccessControlEntry>> entries,
            ResourceType type,
            AclOperation... operations) {
        for (ResourcePatternFilter resource : resources()) {
            if (resource.resourceType() == type) {
                entries.computeIfAbsent(resource, each -> new LinkedHashSet<>()).addAll(entries(List.of(operations)));
            }
        }
    }

    private static void throwIfUnsupported(ResourcePatternFilter resource, Set<AccessControlEntry> entries) {
        ResourceType type = resource.resourceType();
        for (AccessControlEntry entry : entries) {
            if (entry.operation() != AclOperation.ALL && !type.operations().contains(entry.operation())) {
                throw new UsageException("ResourceType " + type + " only supports operations " + OPERATIONS.get(type));
            }
        }
    }

    private Set<AclOperation> operations() {
        Set<AclOperation> operations = new LinkedHashSet<>();
        options.values(AclCommandOptions.OPERATION).forEach(name -> operations.add(AclOperation.ofTitle(name.trim())));
        return operations.isEmpty() ? Set.of(AclOperation.ALL) : operations;
    }

    private Set<AccessControlEntry> entries(Collection<AclOperation> operations) {
        Set<AccessControlEntry> entries = new LinkedHashSet<>();
        add(
                entries,
                AclPermissionType.ALLOW,
                principals(AclCommandOptions.ALLOW_PRINCIPAL),
                options.values(AclCommandOptions.ALLOW_HOST),
                operations);
        add(
                entries,
                AclPermissionType.DENY,
                principals(AclCommandOptions.DENY_PRINCIPAL),
                options.values(AclCommandOptions.DENY_HOST),
                operations);
        return entries;
    }

    private static void add(
            Set<AccessControlEntry> entries,
            AclPermissionType type,
            List<String> principals,
            List<String> hosts,
            Collection<AclOperation> operations) {
        for (String principal : principals) {
            for (AclOperation operation : operations) {
                if (operation == AclOperation.ANY) {
                    throw ToolException.illegal("operation must not be ANY");
                }
                for (String host : hosts.isEmpty() ? List.of(AccessControlEntry.ANY_HOST) : hosts) {
                    entries.add(new AccessControlEntry(principal, host.trim(), operation, type));
                }
            }
        }
    }

    /** The principals given for an option. */
    List<String> principals(String option) {
        return options.values(option).stream()
                .map(String::trim)
                .peek(principal -> {
                    if (principal.indexOf(':') < 0) {
                        throw ToolException.illegal(
                                "expected a string in format principalType:principalName but got " + principal);
                    }
                })
                .toList();
    }
}
