package io.barnabas.common.record.compression;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Gathers 32 KiB at a time and writes each as one snappy block. */
final class SnappyBlockOutput extends BlockOutput {
    static final byte[] MAGIC = {(byte) 0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0};
    static final int HEADER_SIZE = 16;
    private static final int VERSION = 1;
    private static final int BLOCK_SIZE = 32 * 1024;

    private final OutputStream out;

    SnappyBlockOutput(OutputStream out) throws IOException {
        super(BLOCK_SIZE);
        this.out = out;
        out.write(ByteBuffer.allocate(HEADER_SIZE)
                .put(MAGIC)
                .putInt(VERSION)
                .putInt(VERSION)
                .array());
    }

    @Override
    void writeBlock(byte[] pending, int size) throws IOException {
        byte[] compressed = compressedBuffer(4 + org.xerial.snappy.Snappy.maxCompressedLength(size));
        int length = org.xerial.snappy.Snappy.compress(pending, 0, size, compressed, 4);
        ByteBuffer.wrap(compressed).putInt(0, length);
        out.write(compressed, 0, 4 + length);
    }

    @Override
    void finish() throws IOException {
        out.close();
    }
}
