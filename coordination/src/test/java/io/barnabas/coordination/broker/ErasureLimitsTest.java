package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.coordination.ErasureStore;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.ErasureZNode;
import io.barnabas.coordination.znode.PersistentZNodes;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.Erasure.State;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One user's erasures leave room for those of the others. */
@Tag("slow")
class ErasureLimitsTest {
    private static final KeyHashes KEYS = KeyHashes.of(new byte[KeyHashes.SECRET_BYTES], List.of(new byte[1]));

    private final InMemoryMetadataServer server = new InMemoryMetadataServer(Runnable::run, () -> 0);
    private final ErasureStore erasures = new StoreErasureStore(server.connect());
    private List<Erasure.Topic> topics = List.of();
    private long count;

    @BeforeEach
    void createFolders() {
        StoreFutures.createMissing(server.connect(), PersistentZNodes.paths()).join();
        StoreFutures.createMissing(server.connect(), ErasureZNode.FOLDERS).join();
    }

    private Erasure next(String user) {
        count++;
        return new Erasure(new Uuid(1, count), user, "", 1, topics, State.OPEN, count, -1);
    }

    /** Returns how many requests were taken. */
    private int openAsManyAsPossible(String user) {
        int taken = 0;
        while (!erasures.create(next(user), KEYS).isCompletedExceptionally()) {
            taken++;
        }
        return taken;
    }

    private void storeEnded(String user, int number) {
        for (int i = 0; i < number; i++) {
            Erasure ended = next(user).ended(State.DONE, count);
            server.write(List.of(Write.create(ErasureZNode.path(ended.id()), ErasureZNode.encode(ended))));
        }
    }

    private void erase(String user) {
        Erasure erasure = next(user);
        erasures.create(erasure, KEYS).join();
        erasures.end(erasures.read(erasure.id()).join().orElseThrow(), State.DONE, count)
                .join();
    }

    private Map<String, Long> keptByUser() {
        return erasures.all().join().stream().collect(Collectors.groupingBy(Erasure::principal, Collectors.counting()));
    }

    @Test
    void shouldLeaveRoomForTheOpenErasuresOfOtherUsers() {
        assertEquals(
                List.of(100, 50, 25, 13, 6, 3, 2, 1, 0),
                Stream.of("abcdefghi".split("")).map(this::openAsManyAsPossible).toList());
    }

    @Test
    void shouldStoreOneRequestOfAUserAtATime() {
        // Given
        Queue<Runnable> network = new ArrayDeque<>();
        ErasureStore slow = new StoreErasureStore(server.connect(network::add, network::add, Runnable::run));

        // When
        List<CompletableFuture<Void>> requests = Stream.of("tenant", "tenant", "admin")
                .map(user -> slow.create(next(user), KEYS))
                .toList();
        while (!network.isEmpty()) {
            network.remove().run();
        }

        // Then
        assertTrue(requests.get(1).isCompletedExceptionally());
        assertEquals(Map.of("tenant", 1L, "admin", 1L), keptByUser());
    }

    @Test
    void shouldPushOutOnlyTheOwnReceiptsOfAUser() {
        storeEnded("admin", 3);
        storeEnded("tenant", 1_004);

        erase("tenant");

        assertEquals(Map.of("admin", 3L, "tenant", 1_000L), keptByUser());
    }

    @Test
    void shouldTakeFromTheUsersWithTheMostReceiptsWhenAllTogetherHaveTooMany() {
        storeEnded("admin", 4);
        Stream.of("a", "b", "c", "d", "e").forEach(user -> storeEnded(user, 1_000));

        erase("admin");

        assertEquals(Map.of("admin", 5L, "a", 999L, "b", 999L, "c", 999L, "d", 999L, "e", 999L), keptByUser());
    }

    @Test
    void shouldTakeFromTheUserWithTheLargestReceiptsWhenAllTogetherAreTooLarge() {
        storeEnded("admin", 50);
        topics = List.of(new Erasure.Topic("wide", Uuid.ZERO_UUID, Collections.nCopies(10_000, 0L)));
        storeEnded("tenant", 30);
        topics = List.of();

        erase("admin");

        assertEquals(Map.of("admin", 51L, "tenant", 26L), keptByUser());
    }

    @Test
    void shouldKeepTheReceiptsOfAnErasureThatWasOpenForLong() {
        Erasure slow = next("admin");
        erasures.create(slow, KEYS).join();
        storeEnded("admin", 1_000);

        erasures.end(erasures.read(slow.id()).join().orElseThrow(), State.DONE, count + 1)
                .join();

        assertTrue(erasures.read(slow.id()).join().isPresent());
    }

    @Test
    void shouldReadAnEndedErasureOnlyOnce() {
        storeEnded("admin", 50);
        erasures.all().join();
        long before = server.requests();

        assertEquals(50, erasures.all().join().size());

        assertEquals(2, server.requests() - before);
    }
}
