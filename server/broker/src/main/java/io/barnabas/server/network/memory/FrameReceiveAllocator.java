package io.barnabas.server.network.memory;

import io.barnabas.server.network.frame.FrameAccumulator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.function.IntFunction;

/**
 * Lets a socket read directly into the buffer of the current frame, so that its bytes are not copied later. Without a
 * current frame, the size of a read adapts to the previous reads and their number of requests. So a client that sends
 * very many small requests gets the same time as the others.
 *
 * <p>A connection that has stopped reading gets an empty buffer. Netty's epoll transport ignores {@code autoRead} when the peer has closed
 * or reset the connection, and reads until a read returns nothing. Without the empty buffer, the requests of thousands of closed
 * connections would be read without a reservation, instead of waiting in their sockets.
 */
public final class FrameReceiveAllocator implements RecvByteBufAllocator {
    /** The number of requests after which a connection stops reading in one iteration of its event loop. */
    static final int MAX_REQUESTS_PER_TURN = 64;

    private static final int MIN_BYTES = 512;
    private static final int FIRST_BYTES = 2 * 1024;
    /** The largest read of a connection that may have to wait for memory. No limit counts what it has read by then. */
    private static final int SCARCE_BYTES = 4 * 1024;

    private static final int MAX_READS_PER_TURN = 4;

    private static final AdaptiveRecvByteBufAllocator ADAPTIVE = adaptive();

    private final FrameAccumulator accumulator;
    private int limitBytes = FIRST_BYTES;
    private int requests;
    private boolean isPaused;

    public FrameReceiveAllocator(FrameAccumulator accumulator) {
        this.accumulator = accumulator;
    }

    private static AdaptiveRecvByteBufAllocator adaptive() {
        AdaptiveRecvByteBufAllocator allocator =
                new AdaptiveRecvByteBufAllocator(MIN_BYTES, FIRST_BYTES, FrameAccumulator.FREE_BYTES);
        allocator.maxMessagesPerRead(MAX_READS_PER_TURN);
        return allocator;
    }

    /** Leaves all bytes in the socket, or ends that. Switch {@code autoRead} off for the same time, or the event loop polls the socket. */
    public void setPaused(boolean paused) {
        isPaused = paused;
    }

    /** Counts a request that has begun in this iteration. */
    public void onRequest() {
        requests++;
    }

    /** Ends the iteration. The next one reads less if this one read too many requests. */
    public void onTurnEnd() {
        if (requests > MAX_REQUESTS_PER_TURN) {
            limitBytes = Math.max(MIN_BYTES, limitBytes / 2);
        } else if (requests < MAX_REQUESTS_PER_TURN / 2) {
            limitBytes = Math.min(FrameAccumulator.FREE_BYTES, limitBytes * 2);
        }
        requests = 0;
    }

    @Override
    @SuppressWarnings("deprecation") // Netty still declares this method with the old type.
    public Handle newHandle() {
        return new FrameHandle((ExtendedHandle) ADAPTIVE.newHandle(), accumulator::readBuffer);
    }

    /**
     * Returns the allocator for the TLS records of an encrypted connection, from which the frames are decrypted. It has the same limits.
     */
    public RecvByteBufAllocator ofRecords(ByteBufAllocator allocator) {
        return () -> new FrameHandle((ExtendedHandle) ADAPTIVE.newHandle(), allocator::ioBuffer);
    }

    private final class FrameHandle extends DelegatingHandle implements ExtendedHandle {
        private final ExtendedHandle adaptive;
        private final IntFunction<ByteBuf> buffers;

        FrameHandle(ExtendedHandle adaptive, IntFunction<ByteBuf> buffers) {
            super(adaptive);
            this.adaptive = adaptive;
            this.buffers = buffers;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            int maxBytes = accumulator.mayHaveToWait() ? Math.min(limitBytes, SCARCE_BYTES) : limitBytes;
            return isPaused ? Unpooled.EMPTY_BUFFER : buffers.apply(Math.min(maxBytes, adaptive.guess()));
        }

        /** Netty takes a read of no bytes for the end of the input, but with an empty buffer it means nothing. */
        @Override
        public void lastBytesRead(int bytes) {
            super.lastBytesRead(isPaused ? 0 : bytes);
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
            return requests < MAX_REQUESTS_PER_TURN && adaptive.continueReading(maybeMoreData);
        }
    }
}
