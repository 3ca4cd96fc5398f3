package io.barnabas.common.record.compression;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * Gathers bytes into the blocks of a codec. The buffers grow with the data, because allocating them for a whole block takes longer than
 * compressing a small batch.
 */
abstract class BlockOutput extends OutputStream {
    private static final int FIRST_BYTES = 2048;

    private final int blockBytes;
    private byte[] pending = new byte[FIRST_BYTES];
    private byte[] compressed = new byte[0];
    private int size;
    private boolean closed;

    /** @param blockBytes the uncompressed size of all blocks but the last; a power of two, and at least 2 KiB */
    BlockOutput(int blockBytes) {
        this.blockBytes = blockBytes;
    }

    /** Compresses and writes the first {@code size} bytes, which are at least one. */
    abstract void writeBlock(byte[] block, int size) throws IOException;

    /** Ends the data after the last block, and closes its target. */
    abstract void finish() throws IOException;

    /** A reused array of at least this length for {@link #writeBlock}. */
    final byte[] compressedBuffer(int minBytes) {
        if (compressed.length < minBytes) {
            compressed = new byte[minBytes];
        }
        return compressed;
    }

    @Override
    public final void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public final void write(byte[] source, int offset, int length) throws IOException {
        int from = offset;
        int left = length;
        while (left > 0) {
            if (size == blockBytes) {
                writeBlock(pending, size);
                size = 0;
            } else if (size == pending.length) {
                pending = Arrays.copyOf(pending, 2 * size);
            }
            int n = Math.min(left, pending.length - size);
            System.arraycopy(source, from, pending, size, n);
            size += n;
            from += n;
            left -= n;
        }
    }

    @Override
    public final void close() throws IOException {
        if (!closed) {
            closed = true;
            if (size > 0) {
                writeBlock(pending, size);
            }
            finish();
        }
    }
}
