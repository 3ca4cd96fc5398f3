package io.barnabas.server.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.server.security.mechanism.AbstractSaslServer;
import io.barnabas.server.security.mechanism.LoginRefusedException;
import java.security.MessageDigest;
import java.util.Map;

/** The server's side of PLAIN (RFC 4616), with Apache's messages. */
final class PlainServer extends AbstractSaslServer {
    private static final String FAILED = "Authentication failed: ";
    private static final int FIELDS = 3;

    private final Map<String, String> passwords;
    private String claimedUser;
    private String user;

    /** @param passwords the passwords by user name */
    PlainServer(Map<String, String> passwords) {
        super("PLAIN");
        this.passwords = passwords;
    }

    @Override
    public byte[] evaluateResponse(byte[] response) throws LoginRefusedException {
        String[] fields = new String(response, UTF_8).split("\0", -1);
        if (fields.length != FIELDS) {
            throw new LoginRefusedException(
                    "Invalid SASL/PLAIN response: expected 3 tokens, got " + Math.min(fields.length, FIELDS + 1));
        }
        String actsFor = fields[0];
        String name = fields[1];
        String password = fields[2];
        if (name.isEmpty()) {
            throw new LoginRefusedException(FAILED + "username not specified");
        }
        if (password.isEmpty()) {
            throw new LoginRefusedException(FAILED + "password not specified");
        }
        String expected = passwords.get(name);
        claimedUser = expected == null ? null : name;
        // An unknown user takes as long as a wrong password.
        boolean matches =
                MessageDigest.isEqual(password.getBytes(UTF_8), (expected == null ? "" : expected).getBytes(UTF_8));
        if (expected == null || !matches) {
            throw new LoginRefusedException(FAILED + "Invalid username or password");
        }
        if (!actsFor.isEmpty() && !actsFor.equals(name)) {
            throw new LoginRefusedException(
                    FAILED + "Client requested an authorization id that is different from username");
        }
        user = name;
        return new byte[0];
    }

    @Override
    public String claimedUser() {
        return claimedUser;
    }

    @Override
    public boolean isComplete() {
        return user != null;
    }

    @Override
    public String getAuthorizationID() {
        return user;
    }
}
