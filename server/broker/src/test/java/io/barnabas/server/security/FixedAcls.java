package io.barnabas.server.security;

import io.barnabas.acl.Acls;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.coordination.AclStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** ACLs that stay as they are. Changes succeed and have no effect. */
public record FixedAcls(Acls acls) implements AclStore {
    @Override
    public CompletableFuture<Void> start() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public List<CompletableFuture<Void>> create(List<AclBinding> bindings) {
        return bindings.stream()
                .map(binding -> CompletableFuture.<Void>completedFuture(null))
                .toList();
    }

    @Override
    public CompletableFuture<List<Deletion>> delete(List<AclBindingFilter> filters) {
        return CompletableFuture.completedFuture(List.of());
    }
}
