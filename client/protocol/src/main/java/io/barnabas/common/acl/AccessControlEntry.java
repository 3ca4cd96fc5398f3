package io.barnabas.common.acl;

/**
 * A rule that allows or denies an operation for one principal.
 *
 * @param principal {@code Type:name}, or {@link #EVERYBODY}
 * @param host the client's address as text, or {@link #ANY_HOST}
 * @param operation the operation, or ALL
 * @param permissionType ALLOW or DENY
 */
public record AccessControlEntry(
        String principal, String host, AclOperation operation, AclPermissionType permissionType) {
    /** The principal that stands for all principals. */
    public static final String EVERYBODY = "User:*";

    /** The host that stands for all hosts. */
    public static final String ANY_HOST = "*";

    /** Whether the entry can take effect: its principal has a type, and it has no value that is for filters only. */
    public boolean isValid() {
        return principal.indexOf(':') >= 0
                && operation != AclOperation.UNKNOWN
                && operation != AclOperation.ANY
                && (permissionType == AclPermissionType.ALLOW || permissionType == AclPermissionType.DENY);
    }

    /** Uses the format of Apache's commands. */
    @Override
    public String toString() {
        return "(principal=" + principal + ", host=" + host + ", operation=" + operation + ", permissionType="
                + permissionType + ")";
    }
}
