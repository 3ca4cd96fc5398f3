package io.barnabas.common.record.compression;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.xxhash.XXHashFactory;

/** Writes one frame of independent 64 KiB blocks without checksums, as Kafka's producers do. */
final class Lz4FrameOutput extends BlockOutput {
    /** The frame's flags: version 01, blocks independent, no checksums, no content size. */
    private static final byte FLG = 0x60;
    /** The frame's block descriptor: blocks of at most 64 KiB. */
    private static final byte BD = 0x40;
    /** The size of the frame's header: magic number 4, FLG, BD, checksum 1. */
    private static final int HEADER_SIZE = 7;

    private final OutputStream out;
    private final LZ4Compressor compressor;

    /**
     * Begins a frame and writes its header.
     *
     * @param wrongChecksum whether the checksum of the header covers the magic number, too, as in magic 0
     */
    Lz4FrameOutput(OutputStream out, int level, boolean wrongChecksum) throws IOException {
        super(Lz4.BLOCK_SIZE);
        this.out = out;
        LZ4Factory factory = LZ4Factory.fastestInstance();
        this.compressor = level == Lz4.FAST ? factory.fastCompressor() : factory.highCompressor(level);
        byte[] header =
                littleEndian(HEADER_SIZE).putInt(Lz4.MAGIC).put(FLG).put(BD).array();
        int from = wrongChecksum ? 0 : Integer.BYTES;
        int checksum = XXHashFactory.fastestInstance().hash32().hash(header, from, HEADER_SIZE - 1 - from, 0);
        header[HEADER_SIZE - 1] = (byte) (checksum >> 8);
        out.write(header);
    }

    @Override
    void writeBlock(byte[] pending, int size) throws IOException {
        byte[] compressed = compressedBuffer(4 + compressor.maxCompressedLength(size));
        int length = compressor.compress(pending, 0, size, compressed, 4);
        ByteBuffer block = ByteBuffer.wrap(compressed).order(ByteOrder.LITTLE_ENDIAN);
        if (length < size) {
            block.putInt(0, length);
            out.write(compressed, 0, 4 + length);
        } else {
            block.putInt(0, size | Lz4.INCOMPRESSIBLE_MASK);
            out.write(compressed, 0, 4);
            out.write(pending, 0, size);
        }
    }

    @Override
    void finish() throws IOException {
        out.write(new byte[4]); // end mark
        out.close();
    }

    private static ByteBuffer littleEndian(int capacity) {
        return ByteBuffer.allocate(capacity).order(ByteOrder.LITTLE_ENDIAN);
    }
}
