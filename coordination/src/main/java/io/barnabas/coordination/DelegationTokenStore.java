package io.barnabas.coordination;

import io.barnabas.metadata.DelegationToken;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** The delegation tokens of the cluster ({@code /delegation_token}). Futures complete on the store's thread. */
public interface DelegationTokenStore {
    /** Receives the tokens on the store's thread, in order. It must not block. */
    interface Listener {
        /** Receives all tokens. Called at first and whenever changes may have been missed. */
        void onReload(Collection<DelegationToken> tokens);

        /** Receives a token that this broker or another has created, changed or deleted. It is empty if it was deleted. */
        void onChange(String tokenId, Optional<DelegationToken> token);
    }

    /**
     * Begins to follow the tokens, and creates the folders if they are missing.
     *
     * @return completes when the listener has all tokens; failures are logged and retried
     */
    CompletableFuture<Void> follow(Listener listener);

    /**
     * Creates, changes or deletes a token and notifies all brokers.
     *
     * @param change gets the stored token and returns the new one, both empty for none. After a concurrent write, it is
     *     applied again, so it must depend on its argument only. An exception from it fails the future.
     * @return the token as it is now; fails with a {@link CoordinationException} if the store refuses the write or does
     *     not answer, or if concurrent writes win too often
     */
    CompletableFuture<Optional<DelegationToken>> alter(String tokenId, UnaryOperator<Optional<DelegationToken>> change);
}
