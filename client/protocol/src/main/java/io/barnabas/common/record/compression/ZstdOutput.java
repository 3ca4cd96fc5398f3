package io.barnabas.common.record.compression;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Compresses one frame. A stream of unknown length takes megabytes of native memory, and preparing that costs more than compressing a
 * small batch. So the data is collected, and a frame that ends within its first block is compressed in one call.
 */
final class ZstdOutput extends OutputStream {
    /** The size of a block, which the codec would hold back anyway. */
    private static final int BLOCK_BYTES = 128 * 1024;

    private final OutputStream out;
    private final int level;
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    /** Null until the data exceeds a block. */
    private OutputStream stream;

    private boolean isClosed;

    ZstdOutput(OutputStream out, int level) {
        this.out = out;
        this.level = level;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (length <= BLOCK_BYTES - pending.size()) {
            pending.write(bytes, offset, length);
            return;
        }
        if (stream == null) {
            stream = new ZstdOutputStreamNoFinalizer(out, RecyclingBufferPool.INSTANCE, level);
        }
        pending.writeTo(stream);
        pending.reset();
        stream.write(bytes, offset, length);
    }

    @Override
    public void close() throws IOException {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try (OutputStream last = stream == null ? out : stream) {
            byte[] rest = pending.toByteArray();
            last.write(stream == null ? com.github.luben.zstd.Zstd.compress(rest, level) : rest);
        }
    }
}
