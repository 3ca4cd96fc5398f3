package io.barnabas.server.security;

import static java.util.stream.Collectors.groupingBy;

import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.coordination.AclStore;
import io.barnabas.coordination.AclStore.Deletion;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Reads and changes the ACLs of an {@link Authorizer}, on the threads that may ask it. Errors are {@code ApiException}s. */
public interface AclAdmin {
    List<AclBinding> describe(AclBindingFilter filter);

    /** Adds ACLs, with one outcome for each. */
    List<CompletableFuture<Void>> create(AuthorizableRequest caller, List<AclBinding> bindings);

    /** Deletes the ACLs that the filters select, with one outcome for each filter. */
    List<CompletableFuture<List<Deletion>>> delete(AuthorizableRequest caller, List<AclBindingFilter> filters);

    /** The ACLs in ZooKeeper. */
    record Stored(AclStore store) implements AclAdmin {
        @Override
        public List<AclBinding> describe(AclBindingFilter filter) {
            return store.acls().matching(filter);
        }

        @Override
        public List<CompletableFuture<Void>> create(AuthorizableRequest caller, List<AclBinding> bindings) {
            return store.create(bindings);
        }

        @Override
        public List<CompletableFuture<List<Deletion>>> delete(
                AuthorizableRequest caller, List<AclBindingFilter> filters) {
            var byFilter = store.delete(filters).thenApply(all -> all.stream().collect(groupingBy(Deletion::filter)));
            return IntStream.range(0, filters.size())
                    .mapToObj(index -> byFilter.thenApply(found -> found.getOrDefault(index, List.of())))
                    .toList();
        }
    }
}
