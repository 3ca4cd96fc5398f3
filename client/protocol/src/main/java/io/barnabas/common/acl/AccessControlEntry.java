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

    /** The advice for an entry that {@link #matchesNoHost}. */
    public static final String HOST_ADVICE =
            "The host of an ACL must be * or one IP address, such as 10.0.0.7 or 2001:db8:0:0:0:0:0:7. Ranges and names match no client.";

    /** Whether the entry can take effect: its principal has a type, and it has no value that is for filters only. */
    public boolean isValid() {
        return principal.indexOf(':') >= 0
                && operation != AclOperation.UNKNOWN
                && operation != AclOperation.ANY
                && (permissionType == AclPermissionType.ALLOW || permissionType == AclPermissionType.DENY);
    }

    /** Whether this is a DENY that protects nothing, because no client has its host. */
    public boolean deniesNobody() {
        return permissionType == AclPermissionType.DENY && matchesNoHost();
    }

    /**
     * Whether no client can have this entry's host. Brokers compare the host as text with the client's
     * address in Java's notation. So neither a range nor a name ever matches, and {@code ::1} must be {@code 0:0:0:0:0:0:0:1}.
     */
    public boolean matchesNoHost() {
        String decimal = "(0|[1-9][0-9]{0,2})";
        String hex = "(0|[1-9a-f][0-9a-f]{0,3})";
        return !host.equals(ANY_HOST)
                && !host.matches(decimal + "(\\." + decimal + "){3}|" + hex + "(:" + hex + "){7}(%[^/]+)?");
    }

    /** Uses the format of Apache's commands. */
    @Override
    public String toString() {
        return "(principal=" + principal + ", host=" + host + ", operation=" + operation + ", permissionType="
                + permissionType + ")";
    }
}
