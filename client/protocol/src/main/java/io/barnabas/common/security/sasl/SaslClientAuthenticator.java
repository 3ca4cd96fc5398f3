package io.barnabas.common.security.sasl;

import io.barnabas.common.message.SaslAuthenticateRequestData;
import io.barnabas.common.message.SaslAuthenticateResponseData;
import io.barnabas.common.message.SaslHandshakeRequestData;
import io.barnabas.common.message.SaslHandshakeResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/**
 * The requests by which a client logs in to a broker: SaslHandshake, then SaslAuthenticate until both sides are satisfied
 * (KIP-43, KIP-152). The caller sends them and passes on the responses. The same requests on an open connection
 * authenticate it again (KIP-368).
 */
public final class SaslClientAuthenticator {
    /** The newest version that all brokers since Kafka 2.2 serve. It has the session lifetime. */
    public static final short AUTHENTICATE_VERSION = 1;

    private static final byte[] NOTHING = new byte[0];

    private final SaslClient client;
    private long sessionLifetimeMs;

    public SaslClientAuthenticator(SaslClient client) {
        this.client = client;
    }

    /** The first request. */
    public ApiMessage handshake() {
        return new SaslHandshakeRequestData().setMechanism(client.getMechanismName());
    }

    /**
     * The request after this response, or null if the login is complete.
     *
     * @throws ApiException if the broker refuses the login, or cannot prove that it knows the password
     */
    public ApiMessage next(ApiMessage response) {
        try {
            if (response instanceof SaslHandshakeResponseData handshake) {
                throwIfRefused(handshake);
                return token(client.hasInitialResponse() ? client.evaluateChallenge(NOTHING) : NOTHING);
            }
            SaslAuthenticateResponseData authenticate = (SaslAuthenticateResponseData) response;
            Errors error = Errors.forCode(authenticate.errorCode());
            if (error != Errors.NONE) {
                String reason = authenticate.errorMessage();
                throw new ApiException(error, reason == null ? error.message() : reason);
            }
            sessionLifetimeMs = authenticate.sessionLifetimeMs();
            byte[] answer = client.isComplete() ? null : client.evaluateChallenge(authenticate.authBytes());
            if (answer == null && !client.isComplete()) {
                throw new SaslException("The broker ended the exchange too early");
            }
            return answer == null ? null : token(answer);
        } catch (SaslException e) {
            throw new ApiException(
                    Errors.SASL_AUTHENTICATION_FAILED,
                    "Authentication with SASL mechanism " + client.getMechanismName() + " failed: " + e.getMessage(),
                    e);
        }
    }

    /** How long the broker accepts requests without another login, in milliseconds; 0 for ever. */
    public long sessionLifetimeMs() {
        return sessionLifetimeMs;
    }

    private void throwIfRefused(SaslHandshakeResponseData handshake) {
        Errors error = Errors.forCode(handshake.errorCode());
        if (error == Errors.UNSUPPORTED_SASL_MECHANISM) {
            throw new ApiException(
                    error,
                    "Client SASL mechanism '" + client.getMechanismName()
                            + "' not enabled in the server, enabled mechanisms are " + handshake.mechanisms());
        }
        if (error != Errors.NONE) {
            throw new ApiException(error);
        }
    }

    private static ApiMessage token(byte[] bytes) {
        return new SaslAuthenticateRequestData().setAuthBytes(bytes);
    }
}
