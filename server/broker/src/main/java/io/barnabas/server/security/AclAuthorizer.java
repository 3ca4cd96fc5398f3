package io.barnabas.server.security;

import io.barnabas.acl.AclClient;
import io.barnabas.acl.AclDecision;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.coordination.AclStore;
import io.barnabas.server.config.AuthorizerConfig;
import java.util.Optional;

/**
 * Decides by ACLs, like {@code kafka.security.authorizer.AclAuthorizer}. A decision reads an immutable set of ACLs and
 * takes no lock.
 */
public final class AclAuthorizer implements Authorizer {
    /** The audit of a check for any resource of a type. It has no references to a named resource. */
    private static final Audit SOME = new Audit(0, true);

    private final AuthorizerConfig config;
    private final AclStore store;
    private final AuthorizerLogger log;

    /** @param store started, so that no request is decided without the ACLs */
    public AclAuthorizer(AuthorizerConfig config, AclStore store, AuthorizerLogger log) {
        this.config = config;
        this.store = store;
        this.log = log;
    }

    @Override
    public boolean authorize(
            AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit) {
        AclClient client = clientOf(request);
        boolean allowed = isSuperUser(client);
        if (!allowed) {
            AclDecision decision = store.acls().decide(client, operation, type, name);
            allowed = decision.isAllowed(config.allowEveryoneIfNoAclIsFound());
            log.reason(client, operation, type, name, decision, allowed);
        }
        log.decision(request, operation, type, name, audit, allowed);
        return allowed;
    }

    @Override
    public boolean authorizeByResourceType(AuthorizableRequest request, AclOperation operation, ResourceType type) {
        AclClient client = clientOf(request);
        if (isSuperUser(client)) {
            return true;
        }
        boolean allowed = store.acls().allowSome(client, operation, type, config.allowEveryoneIfNoAclIsFound());
        log.decision(request, operation, type, null, SOME, allowed);
        return allowed;
    }

    private static AclClient clientOf(AuthorizableRequest request) {
        return new AclClient(
                request.principal().toString(), () -> request.clientAddress().getHostAddress());
    }

    private boolean isSuperUser(AclClient client) {
        boolean superUser = config.superUsers().contains(client.principal());
        if (superUser) {
            log.superUser(client.principal());
        }
        return superUser;
    }

    @Override
    public Object rulesVersion() {
        return store.acls().version();
    }

    @Override
    public Optional<AclAdmin> acls() {
        return Optional.of(new AclAdmin.Stored(store));
    }
}
