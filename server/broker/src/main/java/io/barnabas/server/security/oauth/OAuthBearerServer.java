package io.barnabas.server.security.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.server.security.mechanism.AbstractSaslServer;
import io.barnabas.server.security.mechanism.LoginRefusedException;
import javax.security.sasl.SaslException;

/** The server's side of OAUTHBEARER: one message with a token, and a response in JSON if it is refused. */
public final class OAuthBearerServer extends AbstractSaslServer {
    private static final String SEPARATOR = "\1";
    private static final String BEARER = "auth=Bearer ";
    private static final String INVALID_TOKEN = "{\"status\":\"invalid_token\"}";

    private final TokenValidator validator;
    private TokenValidator.Token token;
    private boolean refused;

    public OAuthBearerServer(TokenValidator validator) {
        super("OAUTHBEARER");
        this.validator = validator;
    }

    @Override
    public byte[] evaluateResponse(byte[] response) throws SaslException {
        if (refused) {
            // The client has confirmed that it read the answer.
            throw new LoginRefusedException(INVALID_TOKEN);
        }
        try {
            token = validator.validate(bearerToken(new String(response, UTF_8)));
            return new byte[0];
        } catch (InvalidTokenException e) {
            refused = true;
            return INVALID_TOKEN.getBytes(UTF_8);
        }
    }

    /**
     * The token in a message {@code n,[a=NAME],^Aauth=Bearer TOKEN^A[NAME=VALUE^A]...^A}
     *
     * @throws SaslException if the message has another form
     */
    public static String bearerToken(String message) throws SaslException {
        String[] parts = message.split(SEPARATOR, -1);
        boolean complete = message.startsWith("n,") && message.endsWith(SEPARATOR + SEPARATOR);
        for (String part : parts) {
            if (complete && part.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
                return part.substring(BEARER.length()).trim();
            }
        }
        throw new SaslException("Invalid OAUTHBEARER client first message");
    }

    @Override
    public boolean isComplete() {
        return token != null;
    }

    @Override
    public String getAuthorizationID() {
        return token.principalName();
    }

    @Override
    public Object getNegotiatedProperty(String name) {
        return name.equals(CREDENTIAL_EXPIRES_MS) ? (Object) token.expiresMs() : null;
    }
}
