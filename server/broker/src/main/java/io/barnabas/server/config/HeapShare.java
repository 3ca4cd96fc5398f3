package io.barnabas.server.config;

import java.util.List;
import java.util.function.LongSupplier;

/** One part of the {@link CommonHeap}. Its limit falls from a maximum to a minimum as the other parts grow. Thread-safe. */
public final class HeapShare {
    private final long minBytes;
    private final long maxBytes;
    private final long commonBytes;
    private final List<HeapShare> all;
    private volatile LongSupplier usedBytes = () -> 0;

    HeapShare(long minBytes, long maxBytes, long commonBytes, List<HeapShare> all) {
        this.minBytes = minBytes;
        this.maxBytes = maxBytes;
        this.commonBytes = commonBytes;
        this.all = all;
    }

    /** A share whose limit never changes. */
    public static HeapShare fixed(long bytes) {
        return new HeapShare(bytes, bytes, bytes, List.of());
    }

    /** Tells the other shares where to read this one's use. They read it on any thread, and with their locks held. */
    public void measureWith(LongSupplier bytes) {
        usedBytes = bytes;
    }

    /** The limit while the other shares hold little. */
    public long maxBytes() {
        return maxBytes;
    }

    /** The limit at this moment. Nobody is told when it changes. */
    public long limitBytes() {
        long rest = commonBytes;
        for (HeapShare share : all) {
            rest -= share == this ? 0 : Math.max(share.minBytes, share.usedBytes.getAsLong());
        }
        return Math.max(minBytes, Math.min(maxBytes, rest));
    }
}
