package io.barnabas.coordination;

import io.barnabas.acl.Acls;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.protocol.ApiException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The ACLs of the cluster ({@code /kafka-acl}). Changes fail with {@link ApiException}s. If the store does not answer in
 * time, the error is REQUEST_TIMED_OUT, and a change that has not been made by then is not made later.
 */
public interface AclStore {
    /**
     * The result of deleting one ACL.
     *
     * @param filter the index of the first filter that selected the ACL
     * @param acl the ACL
     * @param failure the reason why it still exists; empty if it was deleted
     */
    record Deletion(int filter, AclBinding acl, Optional<ApiException> failure) {}

    /**
     * Loads all ACLs and follows their changes from then on, also in later sessions. Call once. The future fails if they
     * cannot be loaded.
     */
    CompletableFuture<Void> start();

    /** The ACLs as last read. They stay while the store is away. Never blocks. */
    Acls acls();

    /** Adds ACLs, with one outcome for each. {@link #acls} has them when the outcome is there. */
    List<CompletableFuture<Void>> create(List<AclBinding> bindings);

    /** Deletes all ACLs that a filter selects. {@link #acls} does not have them any more when the future completes. */
    CompletableFuture<List<Deletion>> delete(List<AclBindingFilter> filters);
}
