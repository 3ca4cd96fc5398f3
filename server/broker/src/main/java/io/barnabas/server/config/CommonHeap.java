package io.barnabas.server.config;

import java.util.ArrayList;
import java.util.List;

/**
 * The heap that state, connections and requests share. Each of them alone can reach its {@link HeapBudget}, but the heap is too small
 * for all three budgets at once. Each has a minimum that the others cannot take, and reserves beyond its limit.
 */
public record CommonHeap(HeapShare state, HeapShare connections, HeapShare requests) {
    /** Divides a part of {@link HeapBudget#sharedBytes}. */
    public static CommonHeap of(long sharedBytes) {
        long bytes = HeapBudget.COMMON.of(sharedBytes);
        List<HeapShare> all = new ArrayList<>();
        all.add(new HeapShare(sharedBytes / 4, HeapBudget.STATE.of(sharedBytes), bytes, all));
        all.add(new HeapShare(
                HeapBudget.CONNECTIONS.of(sharedBytes), HeapBudget.connectionBytes(sharedBytes), bytes, all));
        all.add(new HeapShare(sharedBytes / 16, HeapBudget.REQUESTS.of(sharedBytes), bytes, all));
        return new CommonHeap(all.get(0), all.get(1), all.get(2));
    }
}
