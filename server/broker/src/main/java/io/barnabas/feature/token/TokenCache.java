package io.barnabas.feature.token;

import io.barnabas.coordination.DelegationTokenStore;
import io.barnabas.metadata.DelegationToken;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The tokens of the cluster as this broker knows them, by id and by HMAC. The store's thread changes it. */
final class TokenCache implements DelegationTokenStore.Listener {
    private final TokenKey key;
    private final Map<String, SignedToken> byId = new ConcurrentHashMap<>();
    private final Map<ByteBuffer, String> idByHmac = new ConcurrentHashMap<>();

    TokenCache(TokenKey key) {
        this.key = key;
    }

    @Override
    public void onReload(Collection<DelegationToken> tokens) {
        Set<String> deleted = new HashSet<>(byId.keySet());
        for (DelegationToken token : tokens) {
            deleted.remove(token.id());
            put(token);
        }
        deleted.forEach(this::remove);
    }

    @Override
    public void onChange(String tokenId, Optional<DelegationToken> token) {
        token.ifPresentOrElse(this::put, () -> remove(tokenId));
    }

    private void put(DelegationToken token) {
        SignedToken known = byId.get(token.id());
        if (known != null) {
            byId.put(token.id(), known.with(token));
            return;
        }
        SignedToken signed = new SignedToken(token, key.hmac(token.id()));
        byId.put(token.id(), signed);
        idByHmac.put(ByteBuffer.wrap(signed.hmac()), token.id());
    }

    private void remove(String tokenId) {
        SignedToken removed = byId.remove(tokenId);
        if (removed != null) {
            idByHmac.remove(ByteBuffer.wrap(removed.hmac()));
        }
    }

    /** The token with this id, or null. */
    SignedToken get(String tokenId) {
        return byId.get(tokenId);
    }

    /** The token with this HMAC, or null. */
    SignedToken find(byte[] hmac) {
        String id = idByHmac.get(ByteBuffer.wrap(hmac));
        return id == null ? null : byId.get(id);
    }

    Collection<SignedToken> all() {
        return byId.values();
    }
}
