package io.barnabas.server.network;

import io.barnabas.common.Time;

/**
 * The memory for requests. One half is for requests up to 1 MiB, the default limit of clients, and one for larger ones.
 * So very large requests cannot take the memory of the usual ones.
 */
record MemoryPools(RequestMemory usual, RequestMemory large) {
    /** 1 MiB of records, the default of max.request.size, and room for the fields around them. */
    static final int MAX_USUAL_BYTES = 1024 * 1024 + 64 * 1024;

    private static final int POOLS = 2;

    /** Pools that together have a capacity of so many bytes. */
    static MemoryPools ofCapacity(long bytes, Time time) {
        return new MemoryPools(new RequestMemory(bytes / POOLS, time), new RequestMemory(bytes / POOLS, time));
    }

    /** Whether one of the pools has exceeded its capacity. */
    boolean isExceeded() {
        return usual.isExceeded() || large.isExceeded();
    }

    /** Bytes granted at this moment. */
    long usedBytes() {
        return usual.usedBytes() + large.usedBytes();
    }

    /** Bytes that can be granted in total. */
    long capacity() {
        return usual.capacity() + large.capacity();
    }

    /** Connections that wait for memory. */
    int waiting() {
        return usual.waiting() + large.waiting();
    }

    /** The recent part of the time in which requests waited for memory, from 0 to 1. */
    double depletedRatio() {
        return Math.max(usual.depletedNs().rate(1), large.depletedNs().rate(1));
    }

    /** How long requests have waited for memory, milliseconds. */
    double depletedMs() {
        return (usual.depletedNs().count() + large.depletedNs().count()) / 1e6;
    }
}
