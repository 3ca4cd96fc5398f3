package io.barnabas.feature.audit;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.handler.Auditor.Subject;
import io.barnabas.server.security.AclAdmin;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Adds the denials of another authorizer to the audit log. A resource that is only left out of a list is no denial. */
record AuditedAuthorizer(Authorizer decider, AuditLog log) implements Authorizer {
    @Override
    public boolean authorize(
            AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit) {
        boolean isAllowed = decider.authorize(request, operation, type, name, audit);
        if (!isAllowed && audit.logIfDenied()) {
            addDenial(request, operation, type, name);
        }
        return isAllowed;
    }

    @Override
    public boolean authorizeByResourceType(AuthorizableRequest request, AclOperation operation, ResourceType type) {
        boolean isAllowed = decider.authorizeByResourceType(request, operation, type);
        if (!isAllowed) {
            addDenial(request, operation, type, "");
        }
        return isAllowed;
    }

    private void addDenial(AuthorizableRequest request, AclOperation operation, ResourceType type, String name) {
        Subject subject = new Subject(request.operationName(), type.title(), name);
        log.add(new Entry(Entry.DENIAL, Actor.of(request), subject, "DENIED", Map.of("permission", operation.title())));
    }

    @Override
    public Object rulesVersion() {
        return decider.rulesVersion();
    }

    @Override
    public boolean mayBlock() {
        return decider.mayBlock();
    }

    @Override
    public Map<String, CompletableFuture<?>> start(List<EndPoint> endPoints) {
        return decider.start(endPoints);
    }

    @Override
    public Optional<AclAdmin> acls() {
        return decider.acls();
    }
}
