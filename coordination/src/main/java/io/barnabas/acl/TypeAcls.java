package io.barnabas.acl;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The ACLs of one resource type, indexed by resource and by principal. Immutable. */
final class TypeAcls {
    static final TypeAcls EMPTY = new TypeAcls(new SharingMap<>(), PrefixTable.EMPTY, new SharingMap<>());

    private final SharingMap<PatternAcls> literals;
    private final PrefixTable prefixes;
    private final SharingMap<Set<ResourcePattern>> byPrincipal;

    private TypeAcls(
            SharingMap<PatternAcls> literals, PrefixTable prefixes, SharingMap<Set<ResourcePattern>> byPrincipal) {
        this.literals = literals;
        this.prefixes = prefixes;
        this.byPrincipal = byPrincipal;
    }

    /**
     * Returns a copy with these changes.
     *
     * @param changes new entries of patterns of this type; none for a pattern that has no ACLs any more
     */
    TypeAcls with(Map<ResourcePattern, Set<AccessControlEntry>> changes) {
        Map<String, PatternAcls> newLiterals = new HashMap<>();
        Map<String, PatternAcls> newPrefixes = new HashMap<>();
        Map<String, Set<ResourcePattern>> newPatterns = new HashMap<>();
        changes.forEach((pattern, entries) -> {
            PatternAcls before = get(pattern);
            PatternAcls after = entries.isEmpty() ? null : new PatternAcls(pattern, entries);
            (pattern.patternType() == PatternType.LITERAL ? newLiterals : newPrefixes).put(pattern.name(), after);
            Set<String> principalsBefore = before == null ? Set.of() : before.principals();
            Set<String> principalsAfter = after == null ? Set.of() : after.principals();
            for (String principal : principalsBefore) {
                if (!principalsAfter.contains(principal)) {
                    copyOfPatterns(principal, newPatterns).remove(pattern);
                }
            }
            for (String principal : principalsAfter) {
                if (!principalsBefore.contains(principal)) {
                    copyOfPatterns(principal, newPatterns).add(pattern);
                }
            }
        });
        newPatterns.replaceAll((principal, patterns) -> patterns.isEmpty() ? null : patterns);
        return new TypeAcls(literals.with(newLiterals), prefixes.with(newPrefixes), byPrincipal.with(newPatterns));
    }

    private Set<ResourcePattern> copyOfPatterns(String principal, Map<String, Set<ResourcePattern>> copies) {
        return copies.computeIfAbsent(principal, key -> new HashSet<>(patternsOf(key)));
    }

    private Set<ResourcePattern> patternsOf(String principal) {
        Set<ResourcePattern> patterns = byPrincipal.get(principal);
        return patterns == null ? Set.of() : patterns;
    }

    /** The ACLs of exactly this pattern, or null. */
    PatternAcls get(ResourcePattern pattern) {
        return pattern.patternType() == PatternType.LITERAL
                ? literals.get(pattern.name())
                : prefixes.get(pattern.name());
    }

    void forEach(Consumer<PatternAcls> action) {
        literals.forEach(action);
        prefixes.forEach(action);
    }

    /** The patterns that apply to a resource. */
    List<PatternAcls> applyingTo(String name) {
        List<PatternAcls> applying = new ArrayList<>();
        for (String literal : List.of(name, ResourcePattern.WILDCARD)) {
            PatternAcls acls = literals.get(literal);
            if (acls != null) {
                applying.add(acls);
            }
        }
        prefixes.forEachPrefixOf(name, applying::add);
        return applying;
    }

    /** Whether the client may do this with at least one resource of the type. See {@link Acls#allowSome}. */
    boolean allowSome(AclClient client, AclOperation operation, boolean withoutAcls) {
        PatternAcls all = literals.get(ResourcePattern.WILDCARD);
        if (all != null && all.has(AclPermissionType.DENY, client, operation)) {
            return false;
        }
        return withoutAcls
                || allowSome(client.principal(), client, operation)
                || allowSome(AccessControlEntry.EVERYBODY, client, operation);
    }

    private boolean allowSome(String principal, AclClient client, AclOperation operation) {
        for (ResourcePattern pattern : patternsOf(principal)) {
            // Apache's authorizer does not consider here that one operation includes another.
            if (get(pattern).has(AclPermissionType.ALLOW, client, operation) && !isDenied(pattern, client, operation)) {
                return true;
            }
        }
        return false;
    }

    /** Whether everything to which the pattern applies is denied. */
    private boolean isDenied(ResourcePattern pattern, AclClient client, AclOperation operation) {
        boolean literal = pattern.patternType() == PatternType.LITERAL;
        if (literal && pattern.name().equals(ResourcePattern.WILDCARD)) {
            return false;
        }
        List<PatternAcls> covering = new ArrayList<>();
        if (literal) {
            covering.add(literals.get(pattern.name()));
        }
        prefixes.forEachPrefixOf(pattern.name(), covering::add);
        return covering.stream().anyMatch(acls -> acls.has(AclPermissionType.DENY, client, operation));
    }
}
