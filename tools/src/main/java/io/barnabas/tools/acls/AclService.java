package io.barnabas.tools.acls;

import io.barnabas.clients.admin.Admin;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.concurrent.Futures;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** The ACLs of a cluster. */
interface AclService extends AutoCloseable {
    /** The ACLs that the filter selects. */
    List<AclBinding> describe(AclBindingFilter filter) throws ExecutionException, InterruptedException;

    void create(Collection<AclBinding> acls) throws ExecutionException, InterruptedException;

    /** Deletes the ACLs that a filter selects. */
    void delete(Collection<AclBindingFilter> filters) throws ExecutionException, InterruptedException;

    @Override
    void close();

    /** Returns a service that sends its requests to the brokers. */
    static AclService of(Admin admin) {
        return new AclService() {
            @Override
            public List<AclBinding> describe(AclBindingFilter filter) throws ExecutionException, InterruptedException {
                return admin.describeAcls(filter).get();
            }

            @Override
            public void create(Collection<AclBinding> acls) throws ExecutionException, InterruptedException {
                await(admin.createAcls(acls).values());
            }

            @Override
            public void delete(Collection<AclBindingFilter> filters) throws ExecutionException, InterruptedException {
                await(admin.deleteAcls(filters).values());
            }

            @Override
            public void close() {
                admin.close();
            }
        };
    }

    /** Waits for all futures, and fails if one has failed. */
    static void await(Collection<? extends CompletableFuture<?>> futures)
            throws ExecutionException, InterruptedException {
        Futures.all(futures).get();
    }
}
