package io.barnabas.server.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.security.scram.ScramClient;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.ListenerSettings;
import io.barnabas.server.security.mechanism.ScramServer.Account;
import io.barnabas.server.security.plugin.ListenerPlugins;
import io.barnabas.server.security.sasl.SaslServerAuthenticator.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.Test;

/** The lifetime of a login, and its repetition. */
class SaslServerAuthenticatorTest {
    private static final ScramMechanism SCRAM = ScramMechanism.SCRAM_SHA_256;
    private static final ScramCredential CREDENTIAL = ScramCredential.ofPassword(SCRAM, "right", new byte[8], 4096);
    private static final long SESSION_MS = 60_000;
    private static final long TOKEN_MS = 30_000;

    private final ManualTime time = new ManualTime();
    private final Map<String, Account> tokens = new HashMap<>(Map.of("id", new Account(CREDENTIAL, "alice", TOKEN_MS)));
    private final SaslServerAuthenticator server = server();

    private SaslServerAuthenticator server() {
        KafkaConfig config = KafkaConfig.of(Map.of(
                "zookeeper.connect", "zk:2181",
                "sasl.enabled.mechanisms", "SCRAM-SHA-256,SCRAM-SHA-512",
                "connections.max.reauth.ms", "" + SESSION_MS));
        SaslServerFactory factory = new SaslServerFactory(
                new ListenerSettings(config, "EXTERNAL"),
                new BrokerLogins(config, "EXTERNAL"),
                (mechanism, name, isToken) -> isToken ? tokens.get(name) : new Account(CREDENTIAL, name, null));
        return new SaslServerAuthenticator(factory.create(ListenerPlugins.NONE), Runnable::run, time);
    }

    private Step logIn(String name, boolean isToken) throws SaslException {
        ScramClient client = new ScramClient(SCRAM, name, "right", isToken, () -> "nonce");
        List<Step> steps = new ArrayList<>();
        assertTrue(server.choose(SCRAM.mechanismName()));
        server.evaluate(client.evaluateChallenge(new byte[0]), Runnable::run, steps::add);
        server.evaluate(client.evaluateChallenge(steps.get(0).token()), Runnable::run, steps::add);
        return steps.get(1);
    }

    @Test
    void shouldLimitTheBytesThatWaitForALoginThread() {
        // Given
        SaslServers servers = new SaslServers(
                Map.of("PLAIN", new SaslServers.Mechanism(() -> new PlainServer(Map.of()), true, 0, name -> name)),
                ListenerPlugins.NONE);
        List<Runnable> waiting = new ArrayList<>();
        List<Step> steps = new ArrayList<>();
        Runnable logIn = () -> {
            SaslServerAuthenticator login = new SaslServerAuthenticator(servers, waiting::add, time);
            login.choose("PLAIN");
            login.evaluate(
                    "x".repeat(SaslServers.MAX_WAITING_BYTES / 2 + 1).getBytes(UTF_8), Runnable::run, steps::add);
        };
        // When, then
        logIn.run();
        logIn.run();
        assertEquals(1, waiting.size());
        assertTrue(steps.get(0).refusal().contains("too many logins"));
        assertTrue(steps.get(0).undecided(), "a client would take a refusal as final");
        waiting.remove(0).run();
        logIn.run();
        assertEquals(1, waiting.size());
    }

    @Test
    void shouldExpireUntilTheClientLogsInAgain() throws SaslException {
        // Given
        assertEquals(SESSION_MS, logIn("alice", false).sessionLifetimeMs());
        // When, then
        time.pass(SESSION_MS, TimeUnit.MILLISECONDS);
        assertFalse(server.isExpired());
        time.pass(1, TimeUnit.MILLISECONDS);
        assertTrue(server.isExpired());
        assertNull(logIn("alice", false).refusal());
        assertFalse(server.isExpired());
    }

    @Test
    void shouldRefuseALoginThatThrowsAnErrorOnALoginThread() {
        // Given
        SaslServers.Mechanism broken = new SaslServers.Mechanism(
                () -> {
                    throw new NoClassDefFoundError("thrown by a test");
                },
                true,
                0,
                name -> name);
        SaslServerAuthenticator login = new SaslServerAuthenticator(
                new SaslServers(Map.of("GSSAPI", broken), ListenerPlugins.NONE), Runnable::run, time);
        List<Step> steps = new ArrayList<>();
        // When
        login.choose("GSSAPI");
        login.evaluate(new byte[0], Runnable::run, steps::add);
        // Then
        assertEquals(
                "Authentication failed: the broker could not check the login",
                steps.get(0).refusal());
    }

    @Test
    void shouldRefuseAnotherPrincipal() throws SaslException {
        // Given
        logIn("alice", false);
        // When
        Step step = logIn("admin", false);
        // Then
        assertEquals("Cannot change principals during re-authentication from User:alice to User:admin", step.refusal());
        assertFalse(server.isComplete());
    }

    @Test
    void shouldRefuseAnotherMechanism() throws SaslException {
        // Given
        logIn("alice", false);
        // When, then
        assertFalse(server.choose("SCRAM-SHA-512"));
        assertFalse(server.isComplete());
    }

    @Test
    void shouldLogInTheOwnerOfATokenUntilItExpires() throws SaslException {
        // When
        Step step = logIn("id", true);
        // Then
        assertEquals("User:alice", server.principal().toString());
        assertTrue(server.isByToken());
        assertEquals(TOKEN_MS, step.sessionLifetimeMs());
    }

    @Test
    void shouldExpireWhenItsTokenEndsEarly() throws SaslException {
        // Given
        logIn("id", true);
        assertFalse(server.isExpired());
        // When
        tokens.clear();
        // Then
        assertTrue(server.isExpired());
    }
}
