package io.barnabas.common.record.compression;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.xerial.snappy.SnappyError;

/**
 * snappy in the framing of the xerial library: the magic {@code 0x82 SNAPPY 0}, two versions (int32 each), then blocks of length
 * (int32) and one snappy block each. Data without this magic is one bare snappy block, as librdkafka writes it.
 */
public final class Snappy {
    private Snappy() {}

    public static OutputStream compress(OutputStream out) throws IOException {
        try {
            // Loads the library here, and not in the middle of a write.
            org.xerial.snappy.Snappy.maxCompressedLength(0);
            return new SnappyBlockOutput(out);
        } catch (LinkageError | SnappyError e) {
            throw NativeLibrary.SNAPPY.cannotLoad(e);
        }
    }

    public static InputStream decompress(ByteBuffer data, BufferSupplier buffers) throws IOException {
        try {
            // Loads the library here, and not in the middle of a read.
            org.xerial.snappy.Snappy.maxCompressedLength(0);
            return new SnappyBlockInput(data, buffers);
        } catch (LinkageError | SnappyError e) {
            throw NativeLibrary.SNAPPY.cannotLoad(e);
        }
    }
}
