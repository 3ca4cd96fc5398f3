package io.barnabas.tools.topicbackup;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DownloadsTest {
    private final List<Integer> items =
            IntStream.range(0, 4 * Downloads.IN_FLIGHT).boxed().toList();
    private final List<Integer> received = new ArrayList<>();

    @Test
    void shouldKeepSixteenRequestsInFlightAndTheirOrder() throws IOException {
        // With one barrier for all, a late thread could wait for requests that are sent only after its own response.
        List<CyclicBarrier> together =
                Stream.generate(() -> new CyclicBarrier(16)).limit(items.size()).toList();
        try (Downloads downloads = new Downloads()) {
            downloads.inOrder(
                    items,
                    item -> 1,
                    item -> {
                        assertDoesNotThrow(() -> together.get(item / 16).await(30, TimeUnit.SECONDS));
                        return item;
                    },
                    (item, response) -> received.add(response.get()));
        }

        assertEquals(items, received);
    }

    @Test
    void shouldRequestLargeObjectsOneByOneAlsoAfterAFailure() throws IOException {
        AtomicInteger requested = new AtomicInteger();
        try (Downloads downloads = new Downloads()) {
            assertThrows(
                    IOException.class,
                    () -> downloads.inOrder(
                            items,
                            item -> Integer.MAX_VALUE,
                            item -> {
                                throw new IOException();
                            },
                            (item, response) -> response.get()));

            downloads.inOrder(
                    items, item -> Integer.MAX_VALUE, item -> requested.getAndIncrement(), (item, response) -> {
                        response.get();
                        received.add(requested.get() - 1);
                    });
        }

        assertEquals(items, received);
    }
}
