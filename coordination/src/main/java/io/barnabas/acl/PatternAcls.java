package io.barnabas.acl;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.ResourcePattern;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The ACLs of one resource pattern. They are sorted by principal, because there can be thousands. */
final class PatternAcls {
    private static final Comparator<AccessControlEntry> BY_PRINCIPAL =
            Comparator.comparing(AccessControlEntry::principal);

    private final ResourcePattern pattern;
    private final AccessControlEntry[] entries;

    PatternAcls(ResourcePattern pattern, Collection<AccessControlEntry> entries) {
        this.pattern = pattern;
        this.entries = entries.toArray(AccessControlEntry[]::new);
        Arrays.sort(this.entries, BY_PRINCIPAL);
    }

    ResourcePattern pattern() {
        return pattern;
    }

    List<AccessControlEntry> entries() {
        return List.of(entries);
    }

    Set<String> principals() {
        Set<String> principals = new HashSet<>();
        for (AccessControlEntry entry : entries) {
            principals.add(entry.principal());
        }
        return principals;
    }

    /** The entry that denies the operation, or else one that allows it, or else null. */
    AccessControlEntry deciding(AclClient client, AclOperation operation) {
        AccessControlEntry own = deciding(client.principal(), client, operation);
        if (own != null && own.permissionType() == AclPermissionType.DENY) {
            return own;
        }
        AccessControlEntry general = deciding(AccessControlEntry.EVERYBODY, client, operation);
        return own == null || general != null && general.permissionType() == AclPermissionType.DENY ? general : own;
    }

    private AccessControlEntry deciding(String principal, AclClient client, AclOperation operation) {
        AccessControlEntry permission = null;
        for (int i = first(principal);
                i < entries.length && entries[i].principal().equals(principal);
                i++) {
            AccessControlEntry entry = entries[i];
            boolean denies = entry.permissionType() == AclPermissionType.DENY;
            int operations = denies ? operation.deniedBy() : operation.allowedBy();
            if ((entry.operation().bit() & operations) != 0 && client.isAt(entry.host())) {
                if (denies) {
                    return entry;
                }
                permission = permission == null ? entry : permission;
            }
        }
        return permission;
    }

    /** Whether there is an entry of this type for the operation itself, or for all operations. */
    boolean has(AclPermissionType type, AclClient client, AclOperation operation) {
        return has(type, client.principal(), client, operation)
                || has(type, AccessControlEntry.EVERYBODY, client, operation);
    }

    private boolean has(AclPermissionType type, String principal, AclClient client, AclOperation operation) {
        for (int i = first(principal);
                i < entries.length && entries[i].principal().equals(principal);
                i++) {
            AccessControlEntry entry = entries[i];
            if (entry.permissionType() == type
                    && (entry.operation().bit() & operation.deniedBy()) != 0
                    && client.isAt(entry.host())) {
                return true;
            }
        }
        return false;
    }

    /** The index of the principal's first entry, or of the first one after its place. */
    private int first(String principal) {
        int low = 0;
        int high = entries.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries[middle].principal().compareTo(principal) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
