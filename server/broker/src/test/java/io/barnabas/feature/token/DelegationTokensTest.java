package io.barnabas.feature.token;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.config.Password;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.scram.ScramClient;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.metadata.DelegationToken;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.security.KafkaPrincipal;
import io.barnabas.server.security.mechanism.ScramServer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.log4j.AppenderSkeleton;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.spi.LoggingEvent;
import org.junit.jupiter.api.Test;

class DelegationTokensTest {
    private static final KafkaPrincipal ALICE = new KafkaPrincipal("User", "alice");
    private static final KafkaPrincipal BOB = new KafkaPrincipal("User", "bob");
    private static final KafkaPrincipal CAROL = new KafkaPrincipal("User", "carol");
    private static final long DAY_MS = 86_400_000;
    private static final DelegationTokens.Settings SETTINGS =
            new DelegationTokens.Settings(new Password("the-secret"), 7 * DAY_MS, DAY_MS, 3_600_000, 18_000);

    private final FakeDelegationTokenStore store = new FakeDelegationTokenStore();
    private final ManualLoop timers = new ManualLoop();
    private final DelegationTokens tokens = broker();
    private long nowMs = 1_000_000;
    private long aheadMs;

    private DelegationTokens broker() {
        Time time = new Time() {
            @Override
            public long milliseconds() {
                return nowMs + aheadMs;
            }

            @Override
            public long expiryTimeMs() {
                return nowMs;
            }

            @Override
            public long nanoseconds() {
                return nowMs * 1_000_000;
            }
        };
        DelegationTokens broker = new DelegationTokens(SETTINGS, store, time, Uuid::randomUuid, timers);
        broker.start(() -> false);
        return broker;
    }

    /** A token of Alice that Bob may renew. */
    private SignedToken create() {
        return tokens.create(ALICE, ALICE, List.of(BOB), -1).join();
    }

    private static Errors error(CompletableFuture<?> refused) {
        assertTrue(refused.isCompletedExceptionally());
        return Errors.forException(refused.handle((value, failure) -> failure).join());
    }

    @Test
    void shouldLimitTheBytesOfTheTokensOfOneOwner() {
        // Given
        List<KafkaPrincipal> renewers = List.of(new KafkaPrincipal("User", "x".repeat(32_000)));
        SignedToken last = null;
        long tokenBytes = 512 + 48 + 2L * renewers.get(0).toString().length();
        for (int i = 0; i < DelegationTokens.MAX_BYTES_PER_OWNER / tokenBytes; i++) {
            last = tokens.create(ALICE, ALICE, renewers, -1).join();
        }
        // When, then
        assertEquals(Errors.POLICY_VIOLATION, error(tokens.create(ALICE, ALICE, renewers, -1)));
        assertNotNull(tokens.create(BOB, BOB, renewers, -1).join());
        tokens.expire(ALICE, last.hmac(), -1).join();
        assertNotNull(tokens.create(ALICE, ALICE, renewers, -1).join());
    }

    @Test
    void shouldAllowMoreTokensWithALargerHeap() {
        assertEquals(4 << 20, DelegationTokens.maxBytesPerOwner(256 << 20));
        assertEquals(48 << 20, DelegationTokens.maxBytesPerOwner(6L << 30));
    }

    @Test
    void shouldComputeTheHmacsOfApache() {
        // Given: recorded with Apache Kafka 3.9.2 and this key.
        store.tokens.put(
                "MZoAJt6uRK2Uxx11D49HVg",
                new DelegationToken(
                        "MZoAJt6uRK2Uxx11D49HVg", "User:alice", "User:alice", List.of(), 1, nowMs + 1, nowMs + 1));
        // When
        store.notifyBrokers();
        // Then
        assertEquals(
                "Kdbz5jo78rRnxbglEdK94asA0AXL/lzNupbaCBIXZ6nutTVfWAtie2WOk4dAEPjaUk/2gRkWrmOq6d5/66zeVw==",
                Base64.getEncoder()
                        .encodeToString(tokens.all().iterator().next().hmac()));
    }

    @Test
    void shouldLogInWithATokenThatAnotherBrokerCreated() throws Exception {
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            // Given
            DelegationTokens other = broker();
            SignedToken token = create();
            assertNull(other.find(token.token().id(), mechanism));
            store.notifyBrokers();
            ScramClient client = new ScramClient(
                    mechanism,
                    token.token().id(),
                    Base64.getEncoder().encodeToString(token.hmac()),
                    true,
                    () -> "client-nonce");
            ScramServer server = new ScramServer(
                    mechanism, (name, isToken) -> isToken ? other.find(name, mechanism) : null, () -> "server-nonce");
            // When
            byte[] first = server.evaluateResponse(client.evaluateChallenge(new byte[0]));
            byte[] last = server.evaluateResponse(client.evaluateChallenge(first));
            client.evaluateChallenge(last);
            // Then
            assertTrue(client.isComplete());
            assertEquals("alice", server.getAuthorizationID());
            assertEquals(nowMs + DAY_MS, server.getNegotiatedProperty(ScramServer.CREDENTIAL_EXPIRES_MS));
        }
    }

    @Test
    void shouldRefuseLoginsWithDeletedAndExpiredTokens() {
        // Given
        String deleted = create().token().id();
        String expired = create().token().id();
        assertNotNull(tokens.find(deleted, ScramMechanism.SCRAM_SHA_256));
        // When / Then
        store.tokens.remove(deleted);
        store.notifyBrokers();
        assertNull(tokens.find(deleted, ScramMechanism.SCRAM_SHA_256));
        nowMs += DAY_MS;
        assertNotNull(tokens.find(expired, ScramMechanism.SCRAM_SHA_256));
        nowMs++;
        assertNull(tokens.find(expired, ScramMechanism.SCRAM_SHA_256));
        assertNull(tokens.find("no such token", ScramMechanism.SCRAM_SHA_256));
    }

    @Test
    void shouldLimitTheLifetime() {
        assertEquals(nowMs + 7 * DAY_MS, create().token().maxMs());
        assertEquals(nowMs + DAY_MS, create().token().expiresMs());
        DelegationToken brief =
                tokens.create(ALICE, ALICE, List.of(), 1_000).join().token();
        assertEquals(nowMs + 1_000, brief.maxMs());
        assertEquals(nowMs + 1_000, brief.expiresMs());
        assertEquals(
                nowMs + 7 * DAY_MS,
                tokens.create(ALICE, ALICE, List.of(), Long.MAX_VALUE)
                        .join()
                        .token()
                        .maxMs());
    }

    @Test
    void shouldLetOwnerAndRenewersSetTheExpiryTime() {
        // Given
        byte[] hmac = tokens.create(ALICE, CAROL, List.of(BOB), -1).join().hmac();
        nowMs += 1_000;
        // When / Then
        assertEquals(nowMs + DAY_MS, tokens.renew(ALICE, hmac, -1).join());
        assertEquals(nowMs + 5, tokens.renew(BOB, hmac, 5).join());
        assertEquals(
                nowMs - 1_000 + 7 * DAY_MS,
                tokens.renew(BOB, hmac, Long.MAX_VALUE).join());
        assertEquals(nowMs + 7, tokens.expire(ALICE, hmac, 7).join());
        assertEquals(nowMs + 7, store.tokens.values().iterator().next().expiresMs());
        assertEquals(Errors.DELEGATION_TOKEN_OWNER_MISMATCH, error(tokens.renew(CAROL, hmac, -1)));
        assertEquals(Errors.DELEGATION_TOKEN_OWNER_MISMATCH, error(tokens.expire(CAROL, hmac, -1)));
        assertEquals(Errors.DELEGATION_TOKEN_NOT_FOUND, error(tokens.renew(ALICE, new byte[64], -1)));
    }

    @Test
    void shouldNotReviveAnExpiredOrDeletedToken() {
        // Given
        byte[] expired = create().hmac();
        nowMs += DAY_MS + 1;
        byte[] deleted = create().hmac();
        // When / Then
        assertEquals(Errors.DELEGATION_TOKEN_EXPIRED, error(tokens.renew(ALICE, expired, -1)));
        assertEquals(Errors.DELEGATION_TOKEN_EXPIRED, error(tokens.expire(ALICE, expired, 5)));
        assertEquals(nowMs, tokens.expire(ALICE, expired, -1).join());
        store.tokens.clear();
        assertEquals(Errors.DELEGATION_TOKEN_NOT_FOUND, error(tokens.renew(ALICE, deleted, -1)));
        assertTrue(store.tokens.isEmpty());
    }

    @Test
    void shouldDeleteExpiredTokensOnTheControllerOnly() {
        // Given
        create();
        SignedToken renewed = create();
        nowMs += DAY_MS + 1;
        SignedToken fresh = create();
        // Another broker has renewed it, and the notification is still on its way.
        DelegationToken elsewhere = renewed.token().withExpiresMs(nowMs + 1);
        store.tokens.put(elsewhere.id(), elsewhere);
        // When / Then
        tokens.deleteExpired(() -> false);
        assertEquals(3, store.tokens.size());
        tokens.deleteExpired(() -> true);
        assertEquals(Map.of(elsewhere.id(), elsewhere, fresh.token().id(), fresh.token()), store.tokens);
        assertEquals(2, tokens.all().size());
    }

    @Test
    void shouldKeepTokensWhileTheClockIsAhead() {
        create();
        aheadMs = 400 * DAY_MS;

        tokens.deleteExpired(() -> true);

        assertEquals(1, store.tokens.size());
    }

    @Test
    void shouldEndAChangeWhenZooKeeperDoesNotAnswer() {
        // Given
        store.becomeUnavailable();
        // When
        CompletableFuture<SignedToken> created = tokens.create(ALICE, ALICE, List.of(), -1);
        timers.advance(17_999);
        assertFalse(created.isDone());
        timers.advance(1);
        // Then
        assertEquals(Errors.REQUEST_TIMED_OUT, error(created));
    }

    @Test
    void shouldComputeACredentialOnce() {
        // Given
        SignedToken token = create();
        var first = tokens.find(token.token().id(), ScramMechanism.SCRAM_SHA_512);
        // When
        tokens.renew(ALICE, token.hmac(), 5).join();
        // Then
        var second = tokens.find(token.token().id(), ScramMechanism.SCRAM_SHA_512);
        assertSame(first.credential(), second.credential());
        assertEquals(nowMs + 5, second.expiresMs());
    }

    @Test
    void shouldNeverShowASecret() {
        // Given
        List<String> texts = new ArrayList<>();
        AppenderSkeleton appender = new AppenderSkeleton() {
            @Override
            protected void append(LoggingEvent event) {
                texts.add(event.getRenderedMessage());
            }

            @Override
            public void close() {}

            @Override
            public boolean requiresLayout() {
                return false;
            }
        };
        Logger root = Logger.getRootLogger();
        Logger logger = Logger.getLogger("kafka.server.DelegationTokenManagerZk");
        root.addAppender(appender);
        logger.setLevel(Level.ALL);
        // When
        SignedToken token = create();
        tokens.renew(ALICE, token.hmac(), 5).join();
        tokens.expire(ALICE, token.hmac(), 5).join();
        texts.add(tokens.find(token.token().id(), ScramMechanism.SCRAM_SHA_256).toString());
        texts.add(store.tokens.toString());
        tokens.expire(ALICE, token.hmac(), -1).join();
        root.removeAppender(appender);
        logger.setLevel(null);
        texts.add(token.toString());
        texts.add(SETTINGS.toString());
        // Then
        assertTrue(texts.contains("Created a delegation token: " + token.token().id() + " for owner: User:alice"));
        assertEquals(8, texts.size());
        String all = texts.toString();
        assertFalse(all.contains("the-secret"), all);
        assertFalse(all.contains(Base64.getEncoder().encodeToString(token.hmac())), all);
        assertFalse(all.contains(java.util.Arrays.toString(token.hmac())), all);
        assertFalse(all.contains(new String(token.hmac(), UTF_8)), all);
    }

    @Test
    void shouldBeEnabledByAKeyWithTheNewOrTheOldName() {
        assertEquals(Optional.empty(), settings(Map.of()));
        assertEquals(Optional.empty(), settings(Map.of("delegation.token.secret.key", "")));
        assertEquals(
                "a",
                settings(Map.of("delegation.token.master.key", "a"))
                        .orElseThrow()
                        .secretKey()
                        .value());
        assertEquals(
                "b",
                settings(Map.of("delegation.token.master.key", "a", "delegation.token.secret.key", "b"))
                        .orElseThrow()
                        .secretKey()
                        .value());
    }

    private static Optional<DelegationTokens.Settings> settings(Map<String, String> given) {
        Map<String, String> all = new java.util.HashMap<>(given);
        all.put("zookeeper.connect", "localhost:2181");
        return DelegationTokens.Settings.of(KafkaConfig.of(all));
    }
}
