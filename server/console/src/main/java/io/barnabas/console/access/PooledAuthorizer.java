package io.barnabas.console.access;

import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.server.plugin.PluginPool;
import io.barnabas.server.security.Authorizer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Asks the broker's authorizer for HTTP clients. A third-party one is asked on threads that serve only them.
 *
 * @param pool null if the authorizer never blocks
 */
public record PooledAuthorizer(Authorizer authorizer, PluginPool pool) {
    /** Does not block. Fails with a {@code PluginException} if a plugin does. */
    <T> CompletableFuture<T> submit(Function<Authorizer, T> question) {
        return pool == null
                ? CompletableFuture.completedFuture(question.apply(authorizer))
                : pool.submit(() -> question.apply(authorizer));
    }

    /** Waits for the answer. Throws a {@code PluginException} if a plugin fails. */
    <T> T call(Function<Authorizer, T> question) {
        assert pool == null || ThreadRules.mayBlock();
        try {
            return submit(question).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /**
     * All ACLs; empty without an authorizer.
     *
     * @throws io.barnabas.common.protocol.ApiException if a plugin cannot list them
     */
    public Optional<List<AclBinding>> acls() {
        return call(asked -> asked.acls().map(acls -> acls.describe(AclBindingFilter.ANY)));
    }
}
