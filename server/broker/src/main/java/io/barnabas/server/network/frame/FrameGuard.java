package io.barnabas.server.network.frame;

import io.netty.buffer.ByteBuf;

/** Checks the first bytes of a large frame before memory is allocated for the rest. */
@FunctionalInterface
public interface FrameGuard {
    /** Lets every frame pass. */
    FrameGuard NONE = (head, frameBytes) -> {};

    /**
     * Checks a frame by its head.
     *
     * @param head the start of the frame without its length: at least {@link FrameAccumulator#HEAD_BYTES} minus 4
     *     bytes, with the reader index at 0 of the frame. Must not be kept or changed.
     * @param frameBytes the frame's announced length
     * @throws RuntimeException when it is not worth reading; the connection is closed
     */
    void check(ByteBuf head, int frameBytes);
}
