package io.barnabas.server.network.memory;

import io.barnabas.server.network.frame.FrameAccumulator;
import io.barnabas.server.network.frame.FrameMemory;
import io.barnabas.server.security.KafkaPrincipal;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * The memory that one connection holds for the frame it receives. The client and the frame's size decide which of the {@link
 * MemoryPools} it comes from. It also keeps a complete frame that waits for heap.
 */
public final class ConnectionMemory implements FrameMemory {
    /** A request that is read again when its heap is granted. Until then it has no objects. */
    public record Postponed(ByteBuf frame, int reservedBytes, FairMemory.Claim heap) {}

    private final Runnable wakeUp;
    private MemoryPools.Halves pools;
    private MemoryLease usual;
    private MemoryLease large;
    private MemoryLease ofArrivingFrame;
    private @Nullable Postponed postponed;

    public ConnectionMemory(MemoryPools.Halves pools, Runnable wakeUp) {
        this.wakeUp = wakeUp;
        use(pools, KafkaPrincipal.ANONYMOUS, KafkaPrincipal.ANONYMOUS);
    }

    /**
     * Changes the pools. Call it only between two frames.
     *
     * @param turn see {@link MemoryLease#turn}
     */
    public void use(MemoryPools.Halves newPools, KafkaPrincipal user, Object turn) {
        pools = newPools;
        usual = new MemoryLease(pools.usual(), user, turn, wakeUp);
        large = new MemoryLease(pools.large(), user, turn, wakeUp);
        ofArrivingFrame = usual;
    }

    /**
     * Whether there is no memory for pipelining. A connection may pipeline into only half of a pool, so that a few producers whose appends
     * wait for a slow disk cannot fill it. A postponed request has its memory already.
     */
    public boolean isExceeded() {
        return postponed == null && (pools.isExceeded() || usual.holdsScarceBytes() || large.holdsScarceBytes());
    }

    @Override
    public int reservationFor(int bufferBytes, int frameBytes) {
        return pools.ofFrame(frameBytes).reservationFor(bufferBytes, Integer.BYTES + frameBytes);
    }

    @Override
    public boolean isWanted(int frameBytes) {
        return pools.ofFrame(frameBytes).hasWaiting();
    }

    @Override
    public boolean reserve(int bytes, int frameBytes) {
        ofArrivingFrame = pools.ofFrame(frameBytes) == pools.large() ? large : usual;
        return ofArrivingFrame.reserve(bytes);
    }

    @Override
    public void release(int bytes) {
        ofArrivingFrame.release(bytes);
    }

    /** The lease that holds the memory of the current or last frame. */
    public MemoryLease ofArrivingFrame() {
        return ofArrivingFrame;
    }

    /** The lease that counts small unanswered requests. */
    public MemoryLease usual() {
        return usual;
    }

    /** Bytes of the pool that the arriving frame uses. */
    public long heldBytes() {
        return ofArrivingFrame.heldBytes();
    }

    /**
     * Whether closing the connection would help others. A request that waits for its user's heap is only in the way of other users,
     * because the next request of the same user would wait too.
     */
    public boolean isInTheWay() {
        RequestMemory pool = ofArrivingFrame == large ? pools.large() : pools.usual();
        return postponed == null ? pool.hasWaiting() : pool.hasWaitingExcept(ofArrivingFrame.user);
    }

    /** Takes the heap of a request and returns true, or keeps its frame until the heap is granted. */
    public boolean takeOrPostpone(FairMemory.Claim heap, ByteBuf frame, int reservedBytes) {
        if (!heap.takeOrWait(wakeUp)) {
            postponed = new Postponed(frame, reservedBytes, heap);
        }
        return postponed == null;
    }

    public boolean hasPostponed() {
        return postponed != null;
    }

    public boolean waitsForHeap() {
        return postponed != null && !postponed.heap().isGranted();
    }

    /** See {@link FairMemory.Claim#recheck}. */
    public boolean recheckPostponed() {
        return postponed == null || postponed.heap().recheck();
    }

    /** Hands the postponed request over to the caller, if there is one. */
    @Nullable
    public Postponed takePostponed() {
        Postponed taken = postponed;
        postponed = null;
        return taken;
    }

    /** The reason to close a connection that holds wanted memory. */
    public String describeStall(FrameAccumulator accumulator) {
        String request = postponed != null
                ? "that waits for heap"
                : "of " + accumulator.announcedBytes() + " bytes of which " + accumulator.bufferedBytes()
                        + " have arrived";
        return "it holds " + heldBytes() + " bytes for a request " + request
                + ", without progress, while other connections wait for memory";
    }

    /** Cancels any wait for memory when the connection is closed. */
    public void close() {
        Postponed dropped = takePostponed();
        if (dropped != null) {
            dropped.heap().release();
            dropped.frame().release();
            release(dropped.reservedBytes());
        }
        usual.close();
        large.close();
    }
}
