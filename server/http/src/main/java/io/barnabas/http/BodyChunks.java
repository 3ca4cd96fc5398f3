package io.barnabas.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedInput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Cuts a {@link Body} into the chunks that go to the client, and compresses it if wanted. */
final class BodyChunks implements ChunkedInput<ByteBuf> {
    private static final int MIN_CHUNK_BYTES = 32 * 1024;
    private static final int GZIP_BUFFER_BYTES = 8 * 1024;

    private final Body body;
    private final boolean compress;
    private final Runnable onPart;
    private final Runnable onReady;
    private final Forwarding target = new Forwarding();
    private OutputStream out = target;
    private boolean ended;
    private boolean closed;
    private long progress;

    /**
     * @param onPart called before each part of the body
     * @param onReady called when there is more to read after {@link #readChunk} has returned null
     */
    BodyChunks(Body body, boolean compress, Runnable onPart, Runnable onReady) {
        this.onPart = onPart;
        this.onReady = onReady;
        this.body = body;
        this.compress = compress;
    }

    /** A gzip stream at the fastest level, which already shrinks metrics to a twentieth. */
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, GZIP_BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }

        void end() {
            def.end();
        }
    }

    /** Writes to the present chunk. */
    private static final class Forwarding extends OutputStream {
        private OutputStream chunk;

        @Override
        public void write(int value) throws IOException {
            chunk.write(value);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            chunk.write(bytes, offset, length);
        }
    }

    @Override
    public boolean isEndOfInput() {
        return ended;
    }

    @Override
    @Deprecated
    public ByteBuf readChunk(ChannelHandlerContext context) throws IOException {
        return readChunk(context.alloc());
    }

    @Override
    public ByteBuf readChunk(ByteBufAllocator allocator) throws IOException {
        if (!ended && !body.isReady(onReady)) {
            return null;
        }
        ByteBuf chunk = allocator.buffer(2 * MIN_CHUNK_BYTES);
        try (ByteBufOutputStream bytes = new ByteBufOutputStream(chunk)) {
            target.chunk = bytes;
            if (compress && out == target) {
                out = new FastGzip(target);
            }
            while (!ended && chunk.readableBytes() < MIN_CHUNK_BYTES && body.isReady(onReady)) {
                onPart.run();
                ended = !body.writePart(out);
            }
            if (ended) {
                out.close();
            }
        } catch (IOException | RuntimeException e) {
            chunk.release();
            throw e;
        }
        progress += chunk.readableBytes();
        return chunk;
    }

    @Override
    public long length() {
        return -1;
    }

    @Override
    public long progress() {
        return progress;
    }

    /** Frees the memory of the compression, also if the client has left early. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        ended = true;
        body.close();
        if (out instanceof FastGzip gzip) {
            gzip.end();
        }
    }
}
