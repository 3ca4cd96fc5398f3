package io.barnabas.coordinator.common;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The estimated heap that groups, committed offsets and transactional ids take in all active shards of a broker. They outlive the
 * requests that made them, by days or for ever. The state of producers counts against the same limit. Any thread may call it.
 *
 * <p>Stored state is always loaded, so the sum can exceed the limit. Known groups then grow out of a {@link Reserve}, however far the
 * limit is exceeded.
 */
public final class CoordinatorMemory {
    /** The limit divided by the size of a reserve. */
    public static final int RESERVE_DIVISOR = 16;

    /** The least that the open transactions of all shards may hold beyond the limit. One shard cannot take it all. */
    private static final long MIN_OPEN_BYTES = 4 << 20;

    private final long limitBytes;
    private final LongSupplier otherBytes;
    private final Runnable refusalListener;
    private final Reserve reserve;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong openBytes = new AtomicLong();

    /**
     * Creates an empty account with a limit.
     *
     * @param otherBytes the part of the limit that others take, such as producers
     * @param refusalListener runs whenever something is refused
     */
    public CoordinatorMemory(long limitBytes, LongSupplier otherBytes, Runnable refusalListener) {
        this.limitBytes = limitBytes;
        this.otherBytes = otherBytes;
        this.refusalListener = refusalListener;
        this.reserve = new Reserve(limitBytes / RESERVE_DIVISOR);
    }

    /** Creates an account that does not count the state of producers. */
    public CoordinatorMemory(long limitBytes) {
        this(limitBytes, () -> 0, () -> {});
    }

    void add(long change) {
        bytes.addAndGet(change);
    }

    void addOpen(long change) {
        openBytes.addAndGet(change);
    }

    /** Whether the open transactions of all shards may hold this much more, although the limit is reached. */
    boolean fitsOpenReserve(long moreBytes) {
        return openBytes.get() + moreBytes <= Math.max(MIN_OPEN_BYTES, limitBytes / RESERVE_DIVISOR);
    }

    /** The bytes of the coordinators alone. */
    public long bytes() {
        return bytes.get();
    }

    /** Whether this many more bytes fit within the limit. If so, nothing of the reserve is in use any more. */
    boolean hasRoom(long moreBytes) {
        boolean hasRoom = bytes.get() + otherBytes.getAsLong() + moreBytes < limitBytes;
        if (hasRoom) {
            reserve.renew();
        }
        return hasRoom;
    }

    Reserve reserve() {
        return reserve;
    }

    void onRefusal() {
        refusalListener.run();
    }
}
