package io.barnabas.server.network.response;

import io.barnabas.storage.encryption.EncryptedChannel;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Reads parts of files piece by piece as the client takes them, because encrypted connections and files cannot use sendfile. The
 * channel is not writable until the last piece is on its way. So a client gets no further responses before that, and one that
 * does not read holds about one piece.
 */
public final class FileChunker extends ChannelDuplexHandler {
    private static final int PIECE_BYTES = 64 * 1024;
    /** The bit of this handler in the writability of the channel. */
    private static final int WRITABILITY = 1;

    /** The part of a file that is being sent, and everything behind it. */
    private final Queue<Waiting> waiting = new ArrayDeque<>();

    private final boolean allFiles;
    private long sentBytes;
    private int unsentBytes;
    private boolean scheduled;

    private record Waiting(Object message, ChannelPromise promise) {}

    /** @param allFiles false to leave the files that are not encrypted to sendfile */
    public FileChunker(boolean allFiles) {
        this.allFiles = allFiles;
    }

    /** Whether parts of a response are still in this handler, and not in the channel's buffer. */
    static boolean holdsBack(ChannelOutboundBuffer outbound) {
        return !outbound.getUserDefinedWritability(WRITABILITY);
    }

    private boolean isRead(Object message) {
        return message instanceof SharedFileRegion region && (allFiles || region.file() instanceof EncryptedChannel);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (waiting.isEmpty() && !isRead(message)) {
            context.write(message, promise);
            return;
        }
        if (waiting.isEmpty()) {
            setWritable(context, false);
        }
        waiting.add(new Waiting(message, promise));
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        sendPieces(context);
        context.flush();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        for (Waiting next = waiting.poll(); next != null; next = waiting.poll()) {
            ReferenceCountUtil.release(next.message());
            next.promise().tryFailure(new ClosedChannelException());
        }
        context.fireChannelInactive();
    }

    private void sendPieces(ChannelHandlerContext context) {
        while (unsentBytes < PIECE_BYTES && !waiting.isEmpty()) {
            Waiting next = waiting.peek();
            if (!isRead(next.message())) {
                waiting.remove();
                context.write(next.message(), next.promise());
            } else if (!sendPiece(context, (SharedFileRegion) next.message(), next.promise())) {
                return;
            }
        }
        if (waiting.isEmpty()) {
            setWritable(context, true);
        }
    }

    /** Reads and writes the next piece of a file. Returns whether the file could be read. */
    private boolean sendPiece(ChannelHandlerContext context, SharedFileRegion region, ChannelPromise promise) {
        int bytes = (int) Math.min(PIECE_BYTES, region.count() - sentBytes);
        ByteBuf piece;
        try {
            piece = read(context, region, region.position() + sentBytes, bytes);
        } catch (IOException e) {
            // The client has a part of the response already.
            context.fireExceptionCaught(e);
            return false;
        }
        sentBytes += bytes;
        unsentBytes += bytes;
        boolean isLast = sentBytes == region.count();
        if (isLast) {
            waiting.remove();
            region.release();
            sentBytes = 0;
        }
        context.write(piece).addListener(sent -> onSent(context, sent, bytes, isLast ? promise : null));
        return true;
    }

    private static ByteBuf read(ChannelHandlerContext context, SharedFileRegion region, long position, int bytes)
            throws IOException {
        ByteBuf piece = context.alloc().directBuffer(bytes);
        boolean complete = false;
        try {
            while (piece.readableBytes() < bytes) {
                int read = piece.writeBytes(
                        region.file(), position + piece.readableBytes(), bytes - piece.readableBytes());
                if (read < 0) {
                    throw new EOFException("log segment ends before the records that it should have");
                }
            }
            complete = true;
            return piece;
        } finally {
            if (!complete) {
                piece.release();
            }
        }
    }

    private void onSent(ChannelHandlerContext context, Future<?> sent, int bytes, @Nullable ChannelPromise promise) {
        unsentBytes -= bytes;
        if (promise != null && !promise.isVoid()) {
            if (sent.isSuccess()) {
                promise.trySuccess();
            } else {
                promise.tryFailure(sent.cause());
            }
        }
        if (!waiting.isEmpty() && !scheduled) {
            scheduled = true;
            // Not at once: this is called in the middle of a flush.
            context.executor().execute(() -> {
                scheduled = false;
                flush(context);
            });
        }
    }

    private static void setWritable(ChannelHandlerContext context, boolean writable) {
        ChannelOutboundBuffer buffer = context.channel().unsafe().outboundBuffer();
        if (buffer != null) {
            buffer.setUserDefinedWritability(WRITABILITY, writable);
        }
    }
}
