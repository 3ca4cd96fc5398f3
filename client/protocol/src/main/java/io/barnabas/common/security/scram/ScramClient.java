package io.barnabas.common.security.scram;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.security.sasl.AbstractSaslClient;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.function.Supplier;
import javax.security.sasl.SaslException;

/** The client's side of a SCRAM exchange. */
public final class ScramClient extends AbstractSaslClient {
    private static final String GS2_HEADER = "n,,";
    /** The most iterations that a server may demand. The limit keeps a hostile server from occupying the client's CPU. */
    private static final int MAX_ITERATIONS = 1_000_000;

    private enum State {
        START,
        FIRST_SENT,
        FINAL_SENT,
        COMPLETE
    }

    private final ScramFormulas formulas;
    private final String user;
    private final String password;
    private final boolean isToken;
    private final String nonce;
    private State state = State.START;
    private String firstMessageBare;
    private byte[] expectedSignature;

    /**
     * Creates the client of one exchange.
     *
     * @param user the user name, or the id of a delegation token
     * @param password the password, or the HMAC of the token in base64
     * @param isToken whether the client logs in with a delegation token (KIP-48)
     * @param nonces fresh random text without commas
     */
    public ScramClient(
            ScramMechanism mechanism, String user, String password, boolean isToken, Supplier<String> nonces) {
        super(mechanism.mechanismName());
        this.formulas = new ScramFormulas(mechanism);
        this.user = user;
        this.password = password;
        this.isToken = isToken;
        this.nonce = nonces.get();
    }

    @Override
    public boolean isComplete() {
        return state == State.COMPLETE;
    }

    @Override
    public byte[] evaluateChallenge(byte[] challenge) throws SaslException {
        switch (state) {
            case START:
                state = State.FIRST_SENT;
                firstMessageBare = "n=" + ScramFields.escape(user) + ",r=" + nonce + (isToken ? ",tokenauth=true" : "");
                return (GS2_HEADER + firstMessageBare).getBytes(UTF_8);
            case FIRST_SENT:
                state = State.FINAL_SENT;
                return finalMessage(new String(challenge, UTF_8));
            case FINAL_SENT:
                verify(new ScramFields(new String(challenge, UTF_8)));
                state = State.COMPLETE;
                return null;
            default:
                throw new SaslException("The exchange is complete");
        }
    }

    private byte[] finalMessage(String serverFirst) throws SaslException {
        ScramFields fields = new ScramFields(serverFirst);
        String serverNonce = fields.take('r');
        byte[] salt = fields.takeBase64('s');
        int iterations = iterations(fields.take('i'));
        if (!serverNonce.startsWith(nonce) || serverNonce.length() == nonce.length()) {
            throw new SaslException("The server's nonce does not continue the client's");
        }
        String withoutProof =
                "c=" + Base64.getEncoder().encodeToString(GS2_HEADER.getBytes(UTF_8)) + ",r=" + serverNonce;
        byte[] signed = (firstMessageBare + "," + serverFirst + "," + withoutProof).getBytes(UTF_8);
        byte[] salted = formulas.hi(password.getBytes(UTF_8), salt, iterations);
        byte[] clientKey = formulas.clientKey(salted);
        byte[] proof = ScramFormulas.xor(clientKey, formulas.hmac(formulas.hash(clientKey), signed));
        expectedSignature = formulas.hmac(formulas.serverKey(salted), signed);
        return (withoutProof + ",p=" + Base64.getEncoder().encodeToString(proof)).getBytes(UTF_8);
    }

    private static int iterations(String text) throws SaslException {
        try {
            int iterations = Integer.parseInt(text);
            if (iterations >= ScramMechanism.MIN_ITERATIONS && iterations <= MAX_ITERATIONS) {
                return iterations;
            }
        } catch (NumberFormatException e) {
            // Refused like a number out of range.
        }
        throw new SaslException("The server asks for " + text + " iterations. Allowed are "
                + ScramMechanism.MIN_ITERATIONS + " to " + MAX_ITERATIONS);
    }

    private void verify(ScramFields fields) throws SaslException {
        if (fields.is('e')) {
            throw new SaslException("The server refused the login: " + fields.take('e'));
        }
        if (!MessageDigest.isEqual(fields.takeBase64('v'), expectedSignature)) {
            throw new SaslException("The server does not know the password");
        }
    }
}
