package io.barnabas.feature.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.metadata.DelegationToken;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A delegation token with its HMAC, which is the password of clients that log in with the token. */
public final class SignedToken {
    private final DelegationToken token;
    private final byte[] hmac;
    /** The SCRAM credentials, computed for the first login. They depend on the HMAC only, so a renewed token keeps them. */
    private final Map<ScramMechanism, ScramCredential> credentials;

    SignedToken(DelegationToken token, byte[] hmac) {
        this(token, hmac, new ConcurrentHashMap<>(2));
    }

    private SignedToken(DelegationToken token, byte[] hmac, Map<ScramMechanism, ScramCredential> credentials) {
        this.token = token;
        this.hmac = hmac;
        this.credentials = credentials;
    }

    /** The same token after a change. */
    SignedToken with(DelegationToken changed) {
        return new SignedToken(changed, hmac, credentials);
    }

    /** The token without its secret. */
    public DelegationToken token() {
        return token;
    }

    /** The secret. The caller must neither change it nor write it to a log. */
    public byte[] hmac() {
        return hmac;
    }

    ScramCredential credential(ScramMechanism mechanism) {
        ScramCredential credential = credentials.get(mechanism);
        if (credential == null) {
            // Nobody can guess an HMAC, so the salt need not be random.
            credential = ScramCredential.ofPassword(
                    mechanism,
                    Base64.getEncoder().encodeToString(hmac),
                    token.id().getBytes(UTF_8),
                    ScramMechanism.MIN_ITERATIONS);
            credentials.put(mechanism, credential);
        }
        return credential;
    }

    /** Describes the token without its HMAC. */
    @Override
    public String toString() {
        return token.toString();
    }
}
