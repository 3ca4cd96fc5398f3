package io.barnabas.coordination.failure;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 1 is cut off from broker 2, which answers a request with the same bytes. */
class StoreRelayTest {
    private final WatchedCluster cluster = new WatchedCluster();
    private final StoreRelay relay;
    private Runnable onAccept = () -> {};
    private int handled;

    StoreRelayTest() {
        List.of(1, 2).forEach(cluster::start);
        relay = cluster.broker(1).relay;
        cluster.broker(2).relay.setAcceptor(() -> {
            onAccept.run();
            return request -> {
                handled++;
                return CompletableFuture.completedFuture(request);
            };
        });
        cluster.cut(1, 2);
        cluster.pass(10_000);
    }

    private CompletableFuture<byte[]> call(byte... request) {
        CompletableFuture<byte[]> response = relay.call(2, () -> request);
        cluster.pass(0);
        return response;
    }

    @AfterEach
    void assertNothingIsLeft() {
        cluster.pass(0);
        assertEquals(Set.of(), cluster.names("/barnabas/relay/2"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, RelayedCall.CHUNK_BYTES, RelayedCall.CHUNK_BYTES + 1, 3_000_000})
    void shouldCarryMessagesOfAnySize(int size) {
        byte[] request = new byte[size];
        new Random(size).nextBytes(request);

        assertArrayEquals(request, call(request).getNow(null));
        assertEquals(1, handled);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldFailAtOnceIfEitherSideLosesAReply(int broker) {
        cluster.broker(broker).store.loseReplies(1);

        assertTrue(call().isCompletedExceptionally());
        assertArrayEquals(new byte[0], call().getNow(null));
    }

    @Test
    void shouldNotHandleARequestThatIsGivenUpWhileItIsRead() {
        CompletableFuture<byte[]> response = relay.call(2, () -> new byte[1]);
        onAccept = () -> response.cancel(false);

        cluster.pass(0);

        assertEquals(0, handled);
    }

    @Test
    void shouldStayNeededAfterTheRepairUntilItsCallsHaveEnded() {
        // Given
        cluster.broker(2).loop.pause(true);
        CompletableFuture<byte[]> response = call();
        cluster.heal(1, 2);
        cluster.pass(10_000);
        assertTrue(relay.isNeeded(2));

        // When
        response.cancel(false);
        cluster.pass(0);

        // Then
        assertFalse(relay.isNeeded(2));
    }

    @Test
    void shouldLimitItsCallsAndEndThemWithTheRegistration() {
        // Given
        cluster.broker(2).loop.pause(true);
        var open = Stream.generate(this::call).limit(StoreRelay.MAX_CALLS).toList();
        assertTrue(call().isCompletedExceptionally());
        assertTrue(open.stream().noneMatch(CompletableFuture::isDone));

        // When
        cluster.reregister(1);

        // Then
        assertTrue(open.stream().allMatch(CompletableFuture::isCompletedExceptionally));
    }
}
