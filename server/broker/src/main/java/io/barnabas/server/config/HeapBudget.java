package io.barnabas.server.config;

/**
 * The parts of a broker's heap that clients can fill. They are in one place because their sum, with all reserves, must stay below
 * the heap. docs/reference/limits.md adds them up.
 */
public enum HeapBudget {
    /** State, requests and connections together, without their reserves. See {@link CommonHeap}. */
    COMMON(40),
    /** Groups, offsets, transactional ids and producer ids. Their four reserves are 7 more. */
    STATE(27),
    /** The objects of requests in progress. Their reserve is 2 more. */
    REQUESTS(16),
    SMALL_REQUESTS(1),
    UNSENT_RESPONSES(1),
    /** A small heap gives them more: see {@link #connectionBytes}. */
    CONNECTIONS(6),
    FETCH_SESSIONS(4),
    /** The usage that quotas track for each client id. A small heap gives them more: see {@link #clientIdBytes}. */
    CLIENT_IDS(4),
    /** The log cleaner's map of keys, unless {@code log.cleaner.dedupe.buffer.size} is set. */
    CLEANER(4);

    /** The heap that a broker needs for itself, however small the heap is. */
    private static final long BASE_BYTES = 48 << 20;

    private final int sixtyFourths;

    HeapBudget(int sixtyFourths) {
        this.sixtyFourths = sixtyFourths;
    }

    /** The bytes of this process's heap that the budgets divide. */
    public static long sharedBytes() {
        return sharedBytes(Runtime.getRuntime().maxMemory());
    }

    /** The bytes that the budgets divide in a heap of this size. */
    public static long sharedBytes(long heapBytes) {
        return Math.max(heapBytes - BASE_BYTES, heapBytes / 2);
    }

    /** This part of {@link #sharedBytes}. */
    public long bytes() {
        return of(sharedBytes());
    }

    public long of(long sharedBytes) {
        return sharedBytes / 64 * sixtyFourths;
    }

    /** The heap for connections. From a heap of 512 MB on, it has room for 10,000 with TLS. */
    public static long connectionBytes(long sharedBytes) {
        return Math.max(CONNECTIONS.of(sharedBytes), Math.min(96 << 20, sharedBytes / 4));
    }

    /** The heap for the client ids of quotas. It always has room for 10,000. */
    public static long clientIdBytes(long sharedBytes) {
        return Math.max(CLIENT_IDS.of(sharedBytes), 40_000_000);
    }
}
