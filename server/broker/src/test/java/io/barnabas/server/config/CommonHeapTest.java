package io.barnabas.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.coordinator.common.CoordinatorMemory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommonHeapTest {
    /** The serial collector keeps a thirtieth of the heap empty. */
    private static long usableBytes(long heapMib) {
        return (heapMib << 20) / 30 * 29;
    }

    private static void use(HeapShare share, long bytes) {
        share.measureWith(() -> bytes);
    }

    /** docs/reference/limits.md names these numbers. */
    @ParameterizedTest
    @CsvSource({"256, 19", "512, 33", "1024, 56", "6144, 391"})
    void shouldLeaveHeapWhenAllBudgetsAndReservesAreUsedInAnyOrder(long heapMib, long leftMib) {
        long sharedBytes = HeapBudget.sharedBytes(usableBytes(heapMib));
        for (int order = 0; order < 6; order++) {
            // Given
            CommonHeap heap = CommonHeap.of(sharedBytes);
            List<HeapShare> shares = new ArrayList<>(List.of(heap.state(), heap.connections(), heap.requests()));
            Collections.swap(shares, 0, order % 3);
            Collections.swap(shares, 1, 1 + order / 3);

            // When
            long sum = 0;
            for (HeapShare share : shares) {
                use(share, share.limitBytes());
                sum += share.limitBytes();
            }
            sum += 4 * heap.state().maxBytes() / CoordinatorMemory.RESERVE_DIVISOR
                    + heap.requests().maxBytes() / 8
                    + Math.min(
                            heap.connections().maxBytes() / 8,
                            heap.connections().maxBytes() - HeapBudget.CONNECTIONS.of(sharedBytes))
                    + HeapBudget.SMALL_REQUESTS.of(sharedBytes)
                    + HeapBudget.UNSENT_RESPONSES.of(sharedBytes) / 8 * 9
                    + HeapBudget.FETCH_SESSIONS.of(sharedBytes)
                    + HeapBudget.clientIdBytes(sharedBytes)
                    + Math.min(HeapBudget.CLEANER.of(sharedBytes), 128 << 20);

            // Then
            assertEquals(leftMib, (usableBytes(heapMib) - sum) >> 20);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {256, 512, 1024, 6144})
    void shouldGiveEachItsWholeBudgetWhileTheOthersHoldTheirMinimum(long heapMib) {
        long sharedBytes = HeapBudget.sharedBytes(usableBytes(heapMib));

        CommonHeap heap = CommonHeap.of(sharedBytes);

        assertEquals(HeapBudget.STATE.of(sharedBytes), heap.state().limitBytes());
        assertEquals(HeapBudget.connectionBytes(sharedBytes), heap.connections().limitBytes());
        assertEquals(HeapBudget.REQUESTS.of(sharedBytes), heap.requests().limitBytes());
    }

    /** A million offsets take 120 MiB, and 10,000 TLS connections 79 MiB. */
    @ParameterizedTest
    @CsvSource({"512, 120, 0, 111", "512, 0, 79, 88", "512, 120, 79, 80", "512, 400, 96, 27", "1024, 120, 79, 235"})
    void shouldLeaveRequestsTheRestAndAtLeastTheirMinimum(long heapMib, long state, long connections, long requests) {
        CommonHeap heap = CommonHeap.of(HeapBudget.sharedBytes(usableBytes(heapMib)));

        use(heap.state(), state << 20);
        use(heap.connections(), connections << 20);

        assertEquals(requests, heap.requests().limitBytes() >> 20);
    }
}
