package io.barnabas.common.record.compression;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdInputStream;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.util.Native;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Zstandard frames (RFC 8878, KIP-110) by zstd-jni. */
public final class Zstd {
    private Zstd() {}

    /**
     * Returns a stream that compresses into {@code out}.
     *
     * @param level -131072 to 22
     * @throws CodecUnavailableException if the native library cannot be loaded
     */
    public static OutputStream compress(OutputStream out, int level) throws IOException {
        try {
            Native.load();
            return new ZstdOutput(out, level);
        } catch (LinkageError e) {
            throw NativeLibrary.ZSTD.cannotLoad(e);
        }
    }

    /**
     * Returns a decompressing stream, which holds native memory until it is closed.
     *
     * @throws CodecUnavailableException if the native library cannot be loaded
     */
    public static InputStream decompress(ByteBuffer data) throws IOException {
        try {
            return new ZstdInputStreamNoFinalizer(new ByteBufferInput(data), RecyclingBufferPool.INSTANCE);
        } catch (LinkageError e) {
            throw NativeLibrary.ZSTD.cannotLoad(e);
        }
    }

    /**
     * Returns a decompressing stream, which holds native memory until it is closed or collected.
     *
     * @throws CodecUnavailableException if the native library cannot be loaded
     */
    public static InputStream decompressUntilCollected(ByteBuffer data) throws IOException {
        try {
            return new ZstdInputStream(new ByteBufferInput(data), RecyclingBufferPool.INSTANCE);
        } catch (LinkageError e) {
            throw NativeLibrary.ZSTD.cannotLoad(e);
        }
    }
}
