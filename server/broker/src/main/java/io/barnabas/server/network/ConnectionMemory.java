package io.barnabas.server.network;

import io.barnabas.common.network.FrameMemory;

/**
 * The memory that one connection holds for the frame it receives. The client and the frame's size decide which of the {@link
 * MemoryPools} it comes from.
 */
final class ConnectionMemory implements FrameMemory {
    private final Runnable wakeUp;
    private MemoryPools.Halves pools;
    private MemoryLease usual;
    private MemoryLease large;
    private MemoryLease ofArrivingFrame;

    ConnectionMemory(MemoryPools.Halves pools, Runnable wakeUp) {
        this.wakeUp = wakeUp;
        use(pools);
    }

    /** Changes the pools. Call it only between two frames. */
    void use(MemoryPools.Halves newPools) {
        pools = newPools;
        usual = new MemoryLease(pools.usual(), wakeUp);
        large = new MemoryLease(pools.large(), wakeUp);
        ofArrivingFrame = usual;
    }

    /** Whether one of the pools has exceeded its capacity. */
    boolean isExceeded() {
        return pools.isExceeded();
    }

    @Override
    public boolean reserve(int bytes, int frameBytes) {
        ofArrivingFrame = frameBytes > MemoryPools.MAX_USUAL_BYTES ? large : usual;
        return ofArrivingFrame.reserve(bytes);
    }

    @Override
    public void release(int bytes) {
        ofArrivingFrame.release(bytes);
    }

    /** The lease that holds the memory of the current or last frame. */
    MemoryLease ofArrivingFrame() {
        return ofArrivingFrame;
    }

    /** The lease that counts small unanswered requests. */
    MemoryLease usual() {
        return usual;
    }

    /** Bytes of the pool that the arriving frame uses. */
    long heldBytes() {
        return ofArrivingFrame.heldBytes();
    }

    /** Whether other connections wait for memory of the pool that the arriving frame uses. */
    boolean isWanted() {
        return (ofArrivingFrame == large ? pools.large() : pools.usual()).hasWaiting();
    }

    /** Cancels any wait for memory when the connection is closed. */
    void close() {
        usual.close();
        large.close();
    }
}
