package io.barnabas.server.security.mechanism;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.security.scram.ScramClient;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramFormulas;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.server.security.mechanism.ScramServer.Account;
import io.barnabas.server.security.mechanism.ScramServer.Credentials;
import java.util.Base64;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The messages of Apache's client and librdkafka must stay within the limit on their length. */
class ScramTest {
    private static final String USER = "a=b,c";
    private static final byte[] SALT = "salt".getBytes(UTF_8);

    private static ScramCredential credential(ScramMechanism mechanism) {
        return ScramCredential.ofPassword(mechanism, "pencil", SALT, 4096);
    }

    private static Credentials only(ScramMechanism mechanism) {
        return (name, isToken) -> name.equals(USER) ? new Account(credential(mechanism), USER, null) : null;
    }

    private static ScramClient client(ScramMechanism mechanism, String password) {
        return new ScramClient(mechanism, USER, password, false, () -> "client-nonce");
    }

    private static void exchange(SaslClient client, SaslServer server) throws SaslException {
        byte[] message = client.evaluateChallenge(new byte[0]);
        while (!server.isComplete()) {
            message = client.evaluateChallenge(server.evaluateResponse(message));
        }
    }

    private static org.apache.kafka.common.security.scram.internals.ScramMechanism apaches(ScramMechanism mechanism) {
        return org.apache.kafka.common.security.scram.internals.ScramMechanism.forMechanismName(
                mechanism.mechanismName());
    }

    @ParameterizedTest
    @EnumSource
    void shouldLogInWithTheRightPasswordOnly(ScramMechanism mechanism) throws SaslException {
        ScramServer server = new ScramServer(mechanism, only(mechanism), () -> "server");
        ScramClient client = client(mechanism, "pencil");
        exchange(client, server);
        assertTrue(client.isComplete());
        assertEquals(USER, server.getAuthorizationID());

        ScramServer other = new ScramServer(mechanism, only(mechanism), () -> "server");
        assertThrows(SaslException.class, () -> exchange(client(mechanism, "pen"), other));
        assertFalse(other.isComplete());
    }

    @ParameterizedTest
    @EnumSource
    void shouldServeApachesClient(ScramMechanism mechanism) throws Exception {
        CallbackHandler answers = callbacks -> {
            for (var callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName(USER);
                } else if (callback instanceof PasswordCallback password) {
                    password.setPassword("pencil".toCharArray());
                } else if (callback instanceof ScramExtensionsCallback extensions) {
                    extensions.extensions(Map.of());
                }
            }
        };
        ScramServer server = new ScramServer(mechanism, only(mechanism), () -> "server");
        exchange(new ScramSaslClient(apaches(mechanism), answers), server);
        assertTrue(server.isComplete());
    }

    @ParameterizedTest
    @EnumSource
    void shouldLogInToApachesServer(ScramMechanism mechanism) throws Exception {
        CallbackHandler answers = callbacks -> {
            for (var callback : callbacks) {
                if (callback instanceof ScramCredentialCallback wanted) {
                    wanted.scramCredential(ScramCredentialUtils.credentialFromString(
                            credential(mechanism).encode()));
                } else if (callback instanceof NameCallback name) {
                    assertEquals(USER, name.getDefaultName());
                }
            }
        };
        ScramClient client = client(mechanism, "pencil");
        exchange(client, new ScramSaslServer(apaches(mechanism), Map.of(), answers));
        assertTrue(client.isComplete());
    }

    @ParameterizedTest
    @EnumSource
    void shouldStoreTheCredentialThatApacheStores(ScramMechanism mechanism) throws Exception {
        ScramFormatter formatter = new ScramFormatter(apaches(mechanism));
        byte[] salted = formatter.hi(ScramFormatter.normalize("pencil"), SALT, 4096);
        byte[] clientKey = formatter.clientKey(salted);

        ScramCredential ours = credential(mechanism);

        assertArrayEquals(formatter.storedKey(clientKey), ours.storedKey());
        assertArrayEquals(formatter.serverKey(salted), ours.serverKey());
        assertEquals(
                ScramCredentialUtils.credentialToString(new org.apache.kafka.common.security.scram.ScramCredential(
                        SALT, ours.storedKey(), ours.serverKey(), 4096)),
                ours.encode());
        assertEquals(ours.encode(), ScramCredential.decode(ours.encode()).encode());
    }

    @Test
    void shouldRefuseAFinalMessageWithAnotherNonceOrBinding() throws SaslException {
        String right = finalMessage();
        String otherBinding = right.replace("c=biws", "c=" + Base64.getEncoder().encodeToString("y,,".getBytes(UTF_8)));
        for (String wrong : new String[] {
            otherBinding, right.replace("r=client-nonceserver", "r=client-nonce"), right.replaceAll(",p=.*", ""), ""
        }) {
            ScramServer server = begun();
            assertThrows(SaslException.class, () -> server.evaluateResponse(wrong.getBytes(UTF_8)), wrong);
            assertThrows(SaslException.class, () -> server.evaluateResponse(right.getBytes(UTF_8)), "second attempt");
        }
        ScramServer server = begun();
        server.evaluateResponse(right.getBytes(UTF_8));
        assertTrue(server.isComplete());
    }

    @Test
    void shouldServeLibrdkafkaThatRepeatsItsNonce() throws SaslException {
        // Given
        ScramServer server =
                new ScramServer(ScramMechanism.SCRAM_SHA_256, only(ScramMechanism.SCRAM_SHA_256), () -> "server");
        String bare = "n=a=3Db=2Cc,r=client-";
        String answer = new String(server.evaluateResponse(("n,," + bare).getBytes(UTF_8)), UTF_8);

        // When
        String last = "c=biws,r=client-client-server";
        ScramFormulas formulas = new ScramFormulas(ScramMechanism.SCRAM_SHA_256);
        byte[] clientKey = formulas.clientKey(formulas.hi("pencil".getBytes(UTF_8), SALT, 4096));
        byte[] signed = String.join(",", bare, answer, last).getBytes(UTF_8);
        byte[] proof = ScramFormulas.xor(clientKey, formulas.hmac(formulas.hash(clientKey), signed));
        server.evaluateResponse((last + ",p=" + Base64.getEncoder().encodeToString(proof)).getBytes(UTF_8));

        // Then
        assertTrue(server.isComplete());
    }

    private static ScramServer begun() throws SaslException {
        ScramServer server =
                new ScramServer(ScramMechanism.SCRAM_SHA_256, only(ScramMechanism.SCRAM_SHA_256), () -> "server");
        server.evaluateResponse(client(ScramMechanism.SCRAM_SHA_256, "pencil").evaluateChallenge(new byte[0]));
        return server;
    }

    private static String finalMessage() throws SaslException {
        ScramClient client = client(ScramMechanism.SCRAM_SHA_256, "pencil");
        ScramServer server =
                new ScramServer(ScramMechanism.SCRAM_SHA_256, only(ScramMechanism.SCRAM_SHA_256), () -> "server");
        byte[] first = server.evaluateResponse(client.evaluateChallenge(new byte[0]));
        return new String(client.evaluateChallenge(first), UTF_8);
    }

    @Test
    void shouldNotLetAUserActForAnother() {
        ScramServer server =
                new ScramServer(ScramMechanism.SCRAM_SHA_256, only(ScramMechanism.SCRAM_SHA_256), () -> "server");
        assertThrows(
                SaslException.class, () -> server.evaluateResponse("n,a=admin,n=a=3Db=2Cc,r=nonce".getBytes(UTF_8)));
    }

    @Test
    void shouldNotShowSecretsInErrorsOrText() {
        ScramCredential credential = credential(ScramMechanism.SCRAM_SHA_512);
        assertEquals("ScramCredential[iterations=4096]", credential.toString());
        String damaged = credential.encode().replace("stored_key=", "stored_key=*");
        String message = assertThrows(IllegalArgumentException.class, () -> ScramCredential.decode(damaged))
                .getMessage();
        assertFalse(message.contains("*"), message);
    }

    @Test
    void shouldRefuseAHugeNonce() throws SaslException {
        // Given
        ScramMechanism mechanism = ScramMechanism.SCRAM_SHA_256;
        ScramServer server = new ScramServer(mechanism, only(mechanism), () -> "server");
        ScramClient client = new ScramClient(mechanism, USER, "pencil", false, () -> "n".repeat(5_000));
        byte[] first = client.evaluateChallenge(new byte[0]);
        // When, then
        assertThrows(SaslException.class, () -> server.evaluateResponse(first));
    }
}
