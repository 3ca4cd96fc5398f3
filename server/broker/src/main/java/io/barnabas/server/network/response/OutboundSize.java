package io.barnabas.server.network.response;

import io.netty.buffer.ByteBuf;
import io.netty.channel.FileRegion;
import io.netty.channel.MessageSizeEstimator;

/**
 * Estimates the size of unsent messages, including file regions. Netty ignores those because they take no memory. Counting them
 * holds back the next request of a client that does not read its fetched records.
 */
public final class OutboundSize implements MessageSizeEstimator {
    public static final OutboundSize INSTANCE = new OutboundSize();

    private static final Handle HANDLE = message -> {
        if (message instanceof ByteBuf buffer) {
            return buffer.readableBytes();
        }
        return message instanceof FileRegion region ? (int) Math.min(region.count(), Integer.MAX_VALUE) : 0;
    };

    private OutboundSize() {}

    @Override
    public Handle newHandle() {
        return HANDLE;
    }
}
