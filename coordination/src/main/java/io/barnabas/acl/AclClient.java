package io.barnabas.acl;

import io.barnabas.common.acl.AccessControlEntry;
import java.util.function.Supplier;

/**
 * The client that wants to do something.
 *
 * @param principal {@code Type:name}
 * @param host its address as text; used only if an ACL names a host
 */
public record AclClient(String principal, Supplier<String> host) {
    boolean isAt(String hostOfEntry) {
        return hostOfEntry.equals(AccessControlEntry.ANY_HOST) || hostOfEntry.equals(host.get());
    }
}
