package io.barnabas.server.security.mechanism;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramFields;
import io.barnabas.common.security.scram.ScramFormulas;
import io.barnabas.common.security.scram.ScramMechanism;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.security.sasl.SaslException;

/** The server's side of a SCRAM exchange. It checks every field that the client sends. */
public final class ScramServer extends AbstractSaslServer {
    /** The name of the extension by which a client says that it logs in with a delegation token. */
    private static final String TOKEN_EXTENSION = "tokenauth=true";

    /**
     * The largest message that is accepted; real ones have about 200 bytes. The server keeps parts of the first one before the client has
     * proved anything.
     */
    private static final int MAX_MESSAGE_BYTES = 4096;
    /** Finds the credential of a user or a delegation token. */
    @FunctionalInterface
    public interface Credentials {
        /**
         * Returns the account with this name, or null if there is none.
         *
         * @param name the user, or the id of the token
         */
        Account find(String name, boolean isToken);
    }

    /**
     * A credential and the user that it belongs to.
     *
     * @param user the user, or the owner of the token
     * @param expiresMs when it expires, in milliseconds since 1970; null for never
     */
    public record Account(ScramCredential credential, String user, Long expiresMs) {}

    private enum State {
        START,
        FIRST_SENT,
        COMPLETE,
        FAILED
    }

    private final ScramFormulas formulas;
    private final Credentials credentials;
    private final String serverNonce;
    private State state = State.START;
    private Account account;
    private boolean isToken;
    private BooleanSupplier revoked;
    private String clientNonce;
    /** The client's nonce, followed by the server's. */
    private String nonce;

    private byte[] gs2Header;
    /** Both first messages, which both sides sign. */
    private String firstMessages;

    /**
     * Creates the server of one exchange.
     *
     * @param nonces fresh random text without commas
     */
    public ScramServer(ScramMechanism mechanism, Credentials credentials, Supplier<String> nonces) {
        super(mechanism.mechanismName());
        this.formulas = new ScramFormulas(mechanism);
        this.credentials = credentials;
        this.serverNonce = nonces.get();
    }

    @Override
    public String claimedUser() {
        return account == null ? null : account.user();
    }

    @Override
    public boolean isComplete() {
        return state == State.COMPLETE;
    }

    @Override
    public String getAuthorizationID() {
        if (!isComplete()) {
            throw new IllegalStateException("The client is not authenticated");
        }
        return account.user();
    }

    @Override
    public Object getNegotiatedProperty(String name) {
        return switch (name) {
            case CREDENTIAL_EXPIRES_MS -> account.expiresMs();
            case BY_DELEGATION_TOKEN -> isToken;
            case CREDENTIAL_REVOKED -> revoked;
            default -> null;
        };
    }

    @Override
    public byte[] evaluateResponse(byte[] response) throws SaslException {
        State before = state;
        // A failed exchange cannot be continued.
        state = State.FAILED;
        if (response.length > MAX_MESSAGE_BYTES) {
            throw new SaslException("Invalid SCRAM message: it has more than " + MAX_MESSAGE_BYTES + " bytes");
        }
        byte[] answer;
        if (before == State.START) {
            answer = first(new String(response, UTF_8));
            state = State.FIRST_SENT;
        } else if (before == State.FIRST_SENT) {
            answer = last(new String(response, UTF_8));
            state = State.COMPLETE;
        } else {
            throw new SaslException("The exchange is over");
        }
        return answer;
    }

    private byte[] first(String message) throws SaslException {
        // gs2-cbind-flag "," [authzid] "," client-first-message-bare
        int flagEnd = message.indexOf(',');
        int headerEnd = message.indexOf(',', flagEnd + 1);
        if (flagEnd < 0 || headerEnd < 0 || !message.substring(0, flagEnd).matches("[ny]")) {
            throw new SaslException("Invalid SCRAM message: channel binding is not supported");
        }
        String bare = message.substring(headerEnd + 1);
        gs2Header = message.substring(0, headerEnd + 1).getBytes(UTF_8);
        ScramFields fields = new ScramFields(bare);
        String user = ScramFields.unescape(fields.take('n'));
        clientNonce = fields.take('r');
        isToken = fields.rest().contains(TOKEN_EXTENSION);
        throwIfForOther(message.substring(flagEnd + 1, headerEnd), user);
        account = credentials.find(user, isToken);
        if (account == null || clientNonce.isEmpty()) {
            throw new SaslException("Unknown user");
        }
        revoked = isToken ? () -> credentials.find(user, true) == null : null;
        nonce = clientNonce + serverNonce;
        String answer = "r=" + nonce + ",s="
                + Base64.getEncoder().encodeToString(account.credential().salt()) + ",i="
                + account.credential().iterations();
        firstMessages = bare + "," + answer;
        return answer.getBytes(UTF_8);
    }

    /** Refuses an authorization id that names another user. */
    private static void throwIfForOther(String authorizationField, String user) throws SaslException {
        boolean forOther = !authorizationField.isEmpty()
                && !(authorizationField.startsWith("a=")
                        && ScramFields.unescape(authorizationField.substring(2)).equals(user));
        if (forOther) {
            throw new SaslException("A client may only log in as itself");
        }
    }

    /**
     * Whether the client has sent the nonce of this exchange. Clients on librdkafka before 2.6.1 repeat their part of the nonce. Apache's
     * broker accepts that too.
     */
    private boolean isNonce(String sent) {
        return sent.equals(nonce) || sent.equals(clientNonce + nonce);
    }

    private byte[] last(String message) throws SaslException {
        ScramFields fields = new ScramFields(message);
        byte[] binding = fields.takeBase64('c');
        String sentNonce = fields.take('r');
        int proofStart = message.lastIndexOf(",p=");
        if (!Arrays.equals(binding, gs2Header) || !isNonce(sentNonce) || proofStart < 0) {
            throw new SaslException("The final message does not belong to this exchange");
        }
        byte[] proof = new ScramFields(message.substring(proofStart + 1)).takeBase64('p');
        byte[] signed = (firstMessages + "," + message.substring(0, proofStart)).getBytes(UTF_8);
        ScramCredential credential = account.credential();
        byte[] signature = formulas.hmac(credential.storedKey(), signed);
        if (proof.length != signature.length
                || !MessageDigest.isEqual(formulas.hash(ScramFormulas.xor(signature, proof)), credential.storedKey())) {
            throw new SaslException("Wrong password");
        }
        return ("v=" + Base64.getEncoder().encodeToString(formulas.hmac(credential.serverKey(), signed)))
                .getBytes(UTF_8);
    }
}
