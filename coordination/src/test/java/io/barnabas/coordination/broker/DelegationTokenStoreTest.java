package io.barnabas.coordination.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Await;
import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.DelegationTokenStore;
import io.barnabas.coordination.TopicAdminConfig;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.InMemoryMetadataStore;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.metadata.DelegationToken;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Delegation tokens of several brokers that share a store. */
class DelegationTokenStoreTest {
    private static final DelegationToken TOKEN =
            new DelegationToken("t1", "User:alice", "User:admin", List.of("User:bob"), 10, 20, 30);

    private final ExecutorService executor = Executors.newSingleThreadExecutor();
    private final InMemoryMetadataServer server = new InMemoryMetadataServer(executor, System::currentTimeMillis);
    private final List<ClusterCoordination> started = new ArrayList<>();

    @AfterEach
    void stop() {
        started.forEach(ClusterCoordination::close);
        executor.shutdownNow();
    }

    private ClusterCoordination join(MetadataStore store) {
        CoordinationEnvironment environment = new CoordinationEnvironment(
                Time.SYSTEM,
                bound -> 0,
                Uuid::randomUuid,
                endPoint -> CompletableFuture.completedFuture(BrokerProbe.Finding.UNREACHABLE),
                new NoRegistrationMemory(),
                new SystemThreads(),
                new Metrics());
        ClusterCoordination cluster = new StoreClusterCoordination(
                store, environment, new TopicAdminConfig(1, (short) 1, true, (topic, configs) -> {}));
        started.add(cluster);
        return cluster;
    }

    /** The tokens that one broker knows. */
    private static final class Known implements DelegationTokenStore.Listener {
        final Map<String, DelegationToken> tokens = new ConcurrentHashMap<>();

        @Override
        public void onReload(Collection<DelegationToken> all) {
            tokens.clear();
            all.forEach(token -> tokens.put(token.id(), token));
        }

        @Override
        public void onChange(String tokenId, Optional<DelegationToken> token) {
            token.ifPresentOrElse(present -> tokens.put(tokenId, present), () -> tokens.remove(tokenId));
        }
    }

    private static Known following(DelegationTokenStore store) {
        Known known = new Known();
        Await.value(store.follow(known));
        return known;
    }

    private String data(String path) {
        return new String(server.peek(path).data(), UTF_8);
    }

    @Test
    void shouldReadAllTokensAgainAfterAnInvalidNotification() {
        // Given
        DelegationTokenStore writer = join(server.connect()).delegationTokenStore();
        Known known = following(writer);
        Await.value(writer.alter("t1", none -> Optional.of(TOKEN)));
        Await.until("created", () -> known.tokens.containsKey("t1"));

        // When
        server.write(List.of(
                Write.delete("/delegation_token/tokens/t1", 0),
                Write.createSequential("/delegation_token/token_changes/token_change_", null)));

        // Then
        Await.until("deleted", known.tokens::isEmpty);
    }

    @Test
    void shouldNotifyOtherBrokersOfEveryChange() {
        // Given
        DelegationTokenStore writer = join(server.connect()).delegationTokenStore();
        following(writer);
        Known other = following(join(server.connect()).delegationTokenStore());

        // When / Then
        Await.value(writer.alter("t1", none -> Optional.of(TOKEN)));
        Await.until("created", () -> TOKEN.equals(other.tokens.get("t1")));
        assertEquals(
                "{\"issueTimestamp\":10,\"renewers\":[\"User%3Abob\"],\"tokenRequester\":\"User%3Aadmin\",\"tokenId\":"
                        + "\"t1\",\"owner\":\"User%3Aalice\",\"expiryTimestamp\":20,\"maxTimestamp\":30,\"version\":3}",
                data("/delegation_token/tokens/t1"));
        assertEquals("t1", data("/delegation_token/token_changes/token_change_0000000000"));

        DelegationToken renewed = TOKEN.withExpiresMs(25);
        Await.value(writer.alter("t1", token -> token.map(present -> present.withExpiresMs(25))));
        Await.until("renewed", () -> renewed.equals(other.tokens.get("t1")));

        Await.value(writer.alter("t1", token -> Optional.empty()));
        Await.until("deleted", other.tokens::isEmpty);
        assertNull(server.peek("/delegation_token/tokens/t1"));
    }

    @Test
    void shouldHaveNoFoldersUntilTokensAreFollowed() {
        ClusterCoordination cluster = join(server.connect());
        assertNull(server.peek("/delegation_token"));
        following(cluster.delegationTokenStore());
        assertNotNull(server.peek("/delegation_token/tokens"));
        assertNotNull(server.peek("/delegation_token/token_changes"));
    }

    @Test
    void shouldReadAllTokensAgainAfterANewSession() {
        // Given
        InMemoryMetadataStore store = server.connect();
        DelegationTokenStore writer = join(server.connect()).delegationTokenStore();
        following(writer);
        Await.value(writer.alter("t1", none -> Optional.of(TOKEN)));
        Known known = following(join(store).delegationTokenStore());
        assertEquals(Map.of("t1", TOKEN), known.tokens);

        // When
        store.expireUnnoticed();
        Await.value(writer.alter("t1", token -> Optional.empty()));
        // The notifications are deleted after 15 minutes.
        server.write(List.of(
                Write.delete("/delegation_token/token_changes/token_change_0000000000", MetadataStore.ANY_VERSION),
                Write.delete("/delegation_token/token_changes/token_change_0000000001", MetadataStore.ANY_VERSION)));
        assertEquals(Map.of("t1", TOKEN), known.tokens);
        store.learnOfExpiry();

        // Then
        Await.until("deleted", known.tokens::isEmpty);
        Await.value(writer.alter("t1", none -> Optional.of(TOKEN)));
        Await.until("created again", () -> known.tokens.containsKey("t1"));
    }

    @Test
    void shouldTreatAnInvalidTokenLikeADeletedOne() {
        // Given
        DelegationTokenStore writer = join(server.connect()).delegationTokenStore();
        Known known = following(writer);
        Await.value(writer.alter("t1", none -> Optional.of(TOKEN)));
        Await.until("created", () -> known.tokens.containsKey("t1"));

        // When
        server.write(List.of(
                Write.setData("/delegation_token/tokens/t1", "{".getBytes(UTF_8), MetadataStore.ANY_VERSION),
                Write.createSequential("/delegation_token/token_changes/token_change_", "t1".getBytes(UTF_8))));

        // Then
        Await.until("refused", known.tokens::isEmpty);
    }

    @Test
    void shouldApplyAChangeOnceWhenTheReplyIsLost() {
        // Given
        InMemoryMetadataStore store = server.connect();
        DelegationTokenStore writer = join(store).delegationTokenStore();
        following(writer);
        Await.value(writer.alter("t1", none -> Optional.of(TOKEN)));

        // When
        store.loseReplies(1);
        Optional<DelegationToken> deleted = Await.value(writer.alter("t1", token -> {
            assertEquals(Optional.of(TOKEN), token);
            return Optional.empty();
        }));

        // Then
        assertEquals(Optional.empty(), deleted);
        assertNull(server.peek("/delegation_token/token_changes/token_change_0000000002"));
    }

    @Test
    void shouldFailWithTheReasonOfARefusedChange() {
        DelegationTokenStore writer = join(server.connect()).delegationTokenStore();
        following(writer);
        CompletableFuture<?> refused = writer.alter("t1", none -> {
            throw new IllegalStateException("no such token");
        });
        assertEquals(
                "no such token",
                assertThrows(CompletionException.class, () -> Await.value(refused))
                        .getCause()
                        .getMessage());
    }
}
