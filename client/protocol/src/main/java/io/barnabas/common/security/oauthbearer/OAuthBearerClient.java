package io.barnabas.common.security.oauthbearer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.security.sasl.AbstractSaslClient;
import java.util.Map;
import javax.security.sasl.SaslException;

/** The client's side of OAUTHBEARER (RFC 7628) with extensions (KIP-342). */
final class OAuthBearerClient extends AbstractSaslClient {
    private static final char SEPARATOR = 1;

    private enum State {
        START,
        TOKEN_SENT,
        REFUSED,
        COMPLETE
    }

    private final String token;
    private final Map<String, String> extensions;
    private State state = State.START;

    OAuthBearerClient(String token, Map<String, String> extensions) {
        super("OAUTHBEARER");
        this.token = token;
        this.extensions = extensions;
    }

    @Override
    public boolean isComplete() {
        return state == State.COMPLETE;
    }

    @Override
    public byte[] evaluateChallenge(byte[] challenge) throws SaslException {
        switch (state) {
            case START:
                state = State.TOKEN_SENT;
                return firstMessage();
            case TOKEN_SENT:
                if (challenge.length == 0) {
                    state = State.COMPLETE;
                    return null;
                }
                // The challenge explains why the token is refused.
                // The server ends the exchange after this answer (RFC 7628, section 3.2.3).
                state = State.REFUSED;
                return new byte[] {SEPARATOR};
            default:
                throw new SaslException("The exchange is complete");
        }
    }

    private byte[] firstMessage() {
        StringBuilder message = new StringBuilder("n,,")
                .append(SEPARATOR)
                .append("auth=Bearer ")
                .append(token)
                .append(SEPARATOR);
        extensions.forEach(
                (name, value) -> message.append(name).append('=').append(value).append(SEPARATOR));
        return message.append(SEPARATOR).toString().getBytes(UTF_8);
    }
}
