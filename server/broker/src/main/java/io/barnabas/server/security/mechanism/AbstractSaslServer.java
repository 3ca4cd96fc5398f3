package io.barnabas.server.security.mechanism;

import javax.security.sasl.SaslServer;

/** A server mechanism without a security layer of its own. Kafka uses TLS for that. */
public abstract class AbstractSaslServer implements SaslServer {
    /**
     * The negotiated property with the time at which the client's credential expires, as a {@code Long} in milliseconds
     * since 1970. It is null if the credential does not expire.
     */
    public static final String CREDENTIAL_EXPIRES_MS = "CREDENTIAL.EXPIRES.MS";

    /** The negotiated property that is {@code true} if the client logged in with a delegation token (KIP-48). */
    public static final String BY_DELEGATION_TOKEN = "BY.DELEGATION.TOKEN";

    /**
     * The negotiated property with a {@code BooleanSupplier} that tells whether the client's credential has been revoked
     * since the login. It is null if a revocation does not end the login.
     */
    public static final String CREDENTIAL_REVOKED = "CREDENTIAL.REVOKED";

    private final String mechanismName;

    protected AbstractSaslServer(String mechanismName) {
        this.mechanismName = mechanismName;
    }

    /**
     * The user that the client has claimed to be, also after a refusal. It is null unless that user exists, because an unknown name may be a
     * password in the wrong field.
     */
    public String claimedUser() {
        return null;
    }

    @Override
    public final String getMechanismName() {
        return mechanismName;
    }

    @Override
    public final byte[] unwrap(byte[] incoming, int offset, int length) {
        throw new IllegalStateException(mechanismName + " has no security layer");
    }

    @Override
    public final byte[] wrap(byte[] outgoing, int offset, int length) {
        throw new IllegalStateException(mechanismName + " has no security layer");
    }

    @Override
    public Object getNegotiatedProperty(String name) {
        return null;
    }

    @Override
    public void dispose() {
        // Nothing is held.
    }
}
