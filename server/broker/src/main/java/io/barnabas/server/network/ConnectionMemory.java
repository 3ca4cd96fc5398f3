package io.barnabas.server.network;

import io.barnabas.common.network.FrameMemory;

/**
 * The memory that one connection holds for the frame it receives. The frame's size decides which of the {@link
 * MemoryPools} it comes from.
 */
final class ConnectionMemory implements FrameMemory {
    private final MemoryPools pools;
    private final MemoryLease usual;
    private final MemoryLease large;
    private MemoryLease ofArrivingFrame;

    ConnectionMemory(MemoryPools pools, Runnable wakeUp) {
        this.pools = pools;
        this.usual = new MemoryLease(pools.usual(), wakeUp);
        this.large = new MemoryLease(pools.large(), wakeUp);
        this.ofArrivingFrame = usual;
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
