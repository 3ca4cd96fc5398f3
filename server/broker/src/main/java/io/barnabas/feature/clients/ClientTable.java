package io.barnabas.feature.clients;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * A bounded table of clients that keeps the heavy ones. Not thread-safe.
 *
 * <p>A full table evicts its lighter half, and subtracts the median weight from the others (Misra-Gries). So a client with more than
 * 2/capacity of the total weight stays, however many names pass through, and however heavy the earlier clients were.
 *
 * <p>No count is lost. An evicted client is added to the sum for its user and address. These sums are bounded in the same way, and an
 * evicted one is added to the sum of all others.
 */
final class ClientTable {
    private static final int CLIENTS_PER_ORIGIN = 4;

    private final int capacity;
    private final Map<ClientKey, ClientUsage> clients = new HashMap<>();
    private final Map<ClientKey, ClientUsage> origins = new HashMap<>();
    /** Has one entry at most. */
    private final Map<ClientKey, ClientUsage> others = new HashMap<>();

    /** @param capacity the maximum number of clients. A quarter as many sums are kept in addition */
    ClientTable(int capacity) {
        this.capacity = capacity;
    }

    /** Returns the client's counters in the current window. The table does not keep the key. */
    ClientUsage usage(ClientKey key, long nowMs) {
        if (clients.size() >= capacity && !clients.containsKey(key)) {
            evict(clients, nowMs, (client, usage) -> origin(client.origin(), nowMs)
                    .add(usage));
        }
        return getOrAdd(clients, key, nowMs);
    }

    private ClientUsage origin(ClientKey key, long nowMs) {
        if (origins.size() >= capacity / CLIENTS_PER_ORIGIN && !origins.containsKey(key)) {
            evict(origins, nowMs, (origin, usage) -> getOrAdd(others, new ClientKey(), nowMs)
                    .add(usage));
        }
        return getOrAdd(origins, key, nowMs);
    }

    private static ClientUsage getOrAdd(Map<ClientKey, ClientUsage> rows, ClientKey key, long nowMs) {
        ClientUsage usage = rows.get(key);
        if (usage == null) {
            usage = new ClientUsage();
            rows.put(key.copy(), usage);
        }
        usage.advanceTo(nowMs);
        return usage;
    }

    private static void evict(
            Map<ClientKey, ClientUsage> rows, long nowMs, BiConsumer<ClientKey, ClientUsage> evicted) {
        rows.values().forEach(usage -> usage.advanceTo(nowMs));
        long[] weights =
                rows.values().stream().mapToLong(ClientUsage::weight).sorted().toArray();
        long median = weights[weights.length / 2];
        for (var entries = rows.entrySet().iterator(); entries.hasNext(); ) {
            var row = entries.next();
            if (row.getValue().weight() > median) {
                row.getValue().reduceWeight(median);
            } else {
                evicted.accept(row.getKey(), row.getValue());
                entries.remove();
            }
        }
    }

    /** Visits the clients and the sums, with their counters in the current window. */
    void forEach(long nowMs, BiConsumer<ClientKey, ClientUsage> action) {
        BiConsumer<ClientKey, ClientUsage> visit = (key, usage) -> {
            usage.advanceTo(nowMs);
            action.accept(key, usage);
        };
        clients.forEach(visit);
        origins.forEach(visit);
        others.forEach(visit);
    }
}
