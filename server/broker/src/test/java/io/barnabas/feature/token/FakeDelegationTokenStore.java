package io.barnabas.feature.token;

import io.barnabas.coordination.DelegationTokenStore;
import io.barnabas.metadata.DelegationToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Tokens that several brokers share. Changes are applied at once, and others are notified when the test says so. */
public final class FakeDelegationTokenStore implements DelegationTokenStore {
    public final Map<String, DelegationToken> tokens = new TreeMap<>();
    private final List<Listener> listeners = new ArrayList<>();
    private boolean available = true;

    /** Changes get no answer any more. */
    void becomeUnavailable() {
        available = false;
    }

    /** Notifies all brokers. */
    void notifyBrokers() {
        listeners.forEach(listener -> listener.onReload(tokens.values()));
    }

    @Override
    public CompletableFuture<Void> follow(Listener listener) {
        listeners.add(listener);
        listener.onReload(tokens.values());
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Optional<DelegationToken>> alter(
            String tokenId, UnaryOperator<Optional<DelegationToken>> change) {
        if (!available) {
            return new CompletableFuture<>();
        }
        return CompletableFuture.completedFuture(Optional.ofNullable(tokens.get(tokenId)))
                .thenApply(change)
                .thenApply(token -> {
                    token.ifPresentOrElse(present -> tokens.put(tokenId, present), () -> tokens.remove(tokenId));
                    return token;
                });
    }
}
