package io.barnabas.console.access;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.KafkaPrincipal;
import java.net.InetAddress;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Makes users with some permissions. */
public final class FakeUser {
    private FakeUser() {}

    /** A user that may do everything except, for example, {@code READ GROUP billing}. The set can change later. */
    public static User without(String name, Set<String> denied) {
        return expiring(name, denied, () -> false);
    }

    /** A user like that of {@link #without}, whose token can expire. */
    public static User expiring(String name, Set<String> denied, BooleanSupplier expired) {
        Authorizer authorizer = new Authorizer() {
            @Override
            public boolean authorize(
                    AuthorizableRequest request,
                    AclOperation operation,
                    ResourceType type,
                    String resource,
                    Audit audit) {
                return !denied.contains(operation + " " + type + " " + resource);
            }

            @Override
            public boolean authorizeByResourceType(
                    AuthorizableRequest request, AclOperation operation, ResourceType type) {
                throw new UnsupportedOperationException();
            }
        };
        return new User(
                new HttpLogins.Login(new KafkaPrincipal("User", name), expired, false),
                InetAddress.getLoopbackAddress(),
                new User.Origin("PLAINTEXT", SecurityProtocol.PLAINTEXT, new PooledAuthorizer(authorizer, null)));
    }
}
