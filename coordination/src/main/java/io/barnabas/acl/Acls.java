package io.barnabas.acl;

import io.barnabas.acl.AclDecision.Outcome;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** An immutable set of ACLs, and the decisions that follow from it. Fast with 100,000 ACLs. */
public final class Acls {
    /** No ACLs. */
    public static final Acls EMPTY = new Acls(new EnumMap<>(ResourceType.class));

    private final Map<ResourceType, TypeAcls> byType;
    private final Object version = new Object();

    private Acls(Map<ResourceType, TypeAcls> byType) {
        this.byType = byType;
    }

    /** The given ACLs. */
    public static Acls of(Collection<AclBinding> bindings) {
        Map<ResourcePattern, Set<AccessControlEntry>> entries = new HashMap<>();
        for (AclBinding binding : bindings) {
            entries.computeIfAbsent(binding.pattern(), pattern -> new LinkedHashSet<>())
                    .add(binding.entry());
        }
        return EMPTY.with(entries);
    }

    /** A copy in which these patterns have these entries. An empty set removes a pattern. */
    public Acls with(Map<ResourcePattern, Set<AccessControlEntry>> changes) {
        Map<ResourceType, Map<ResourcePattern, Set<AccessControlEntry>>> changesByType =
                new EnumMap<>(ResourceType.class);
        changes.forEach((pattern, entries) -> changesByType
                .computeIfAbsent(pattern.resourceType(), type -> new HashMap<>())
                .put(pattern, entries));
        Map<ResourceType, TypeAcls> changed = new EnumMap<>(byType);
        changesByType.forEach((type, ofType) -> changed.put(type, ofType(type).with(ofType)));
        return new Acls(changed);
    }

    /** Identifies this set, without keeping its memory in use. */
    public Object version() {
        return version;
    }

    private TypeAcls ofType(ResourceType type) {
        return byType.getOrDefault(type, TypeAcls.EMPTY);
    }

    /** The ACLs that the filter selects. */
    public List<AclBinding> matching(AclBindingFilter filter) {
        List<AclBinding> found = new ArrayList<>();
        Consumer<PatternAcls> select = acls -> {
            if (filter.pattern().matches(acls.pattern())) {
                for (AccessControlEntry entry : acls.entries()) {
                    if (filter.entry().matches(entry)) {
                        found.add(new AclBinding(acls.pattern(), entry));
                    }
                }
            }
        };
        ResourcePattern only = filter.pattern().onlyPattern();
        if (only == null) {
            byType.values().forEach(acls -> acls.forEach(select));
        } else {
            PatternAcls acls = ofType(only.resourceType()).get(only);
            if (acls != null) {
                select.accept(acls);
            }
        }
        return found;
    }

    /** Whether the client may do this with the resource. One denial outweighs all permissions. */
    public AclDecision decide(AclClient client, AclOperation operation, ResourceType type, String name) {
        List<PatternAcls> applying = ofType(type).applyingTo(name);
        if (applying.isEmpty()) {
            return AclDecision.NO_ACLS;
        }
        AclDecision decision = AclDecision.NOT_ALLOWED;
        for (PatternAcls acls : applying) {
            AccessControlEntry entry = acls.deciding(client, operation);
            if (entry != null && entry.permissionType() == AclPermissionType.DENY) {
                return new AclDecision(Outcome.DENIED, new AclBinding(acls.pattern(), entry));
            }
            if (entry != null && decision == AclDecision.NOT_ALLOWED) {
                decision = new AclDecision(Outcome.ALLOWED, new AclBinding(acls.pattern(), entry));
            }
        }
        return decision;
    }

    /**
     * Whether the client may do this with at least one resource of the type, existing or not (KIP-679).
     *
     * @param withoutAcls the answer for a resource without ACLs
     */
    public boolean allowSome(AclClient client, AclOperation operation, ResourceType type, boolean withoutAcls) {
        return ofType(type).allowSome(client, operation, withoutAcls);
    }
}
