package io.barnabas.storage.encryption;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/**
 * The plaintext of an encrypted file. Positions and sizes leave out the header. Any thread may read at a position, and one at a time may
 * write. It cannot be mapped or sent by sendfile.
 */
public final class EncryptedChannel extends FileChannel {
    private static final int STAGE_BYTES = 128 * 1024;
    /** Each thread's buffer for the ciphertext of a write. The caller's buffers must stay as they are. */
    private static final ThreadLocal<ByteBuffer> STAGES =
            ThreadLocal.withInitial(() -> ByteBuffer.allocate(STAGE_BYTES));

    private final FileChannel file;
    private final int headerBytes;
    private final Keystream keystream;
    private long position;

    /** The cipher of a file. */
    interface Keystream {
        /**
         * Reserves the positions for a write.
         *
         * @throws IllegalStateException if a position was used before
         */
        void reserve(long position, int bytes);

        /** Encrypts or decrypts the remaining bytes of {@code from}. The two buffers may share their memory. */
        void apply(long position, ByteBuffer from, ByteBuffer to);
    }

    EncryptedChannel(FileChannel file, int headerBytes, Keystream keystream) {
        this.file = file;
        this.headerBytes = headerBytes;
        this.keystream = keystream;
    }

    @Override
    public int read(ByteBuffer target, long at) throws IOException {
        int start = target.position();
        int read = file.read(target, headerBytes + at);
        if (read > 0) {
            keystream.apply(at, target.slice(start, read), target.slice(start, read));
        }
        return read;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        int read = read(target, position);
        position += Math.max(0, read);
        return read;
    }

    @Override
    public int write(ByteBuffer source, long at) throws IOException {
        return write(new ByteBuffer[] {source}, 0, 1, at);
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        int written = write(sources, offset, length, position);
        position += written;
        return written;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        return (int) write(new ByteBuffer[] {source}, 0, 1);
    }

    /** Takes as much as fits into the stage, and writes all of that or fails. */
    private int write(ByteBuffer[] sources, int offset, int length, long at) throws IOException {
        ByteBuffer stage = STAGES.get().clear();
        for (int i = offset; i < offset + length && stage.hasRemaining(); i++) {
            int bytes = Math.min(stage.remaining(), sources[i].remaining());
            if (bytes > 0) {
                keystream.reserve(at + stage.position(), bytes);
                keystream.apply(at + stage.position(), sources[i].slice(sources[i].position(), bytes), stage);
                sources[i].position(sources[i].position() + bytes);
            }
        }
        stage.flip();
        while (stage.hasRemaining()) {
            file.write(stage, headerBytes + at + stage.position());
        }
        return stage.limit();
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public FileChannel position(long newPosition) {
        position = newPosition;
        return this;
    }

    @Override
    public long size() throws IOException {
        return Math.max(0, file.size() - headerBytes);
    }

    /**
     * Truncates the file and forces it to the device. The log goes on in a new segment, which batches that a power failure brings back
     * would overlap.
     */
    @Override
    public FileChannel truncate(long size) throws IOException {
        file.truncate(headerBytes + size);
        file.force(true);
        return this;
    }

    @Override
    public void force(boolean metaData) throws IOException {
        file.force(metaData);
    }

    @Override
    protected void implCloseChannel() throws IOException {
        file.close();
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferTo(long at, long count, WritableByteChannel target) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long at, long count) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long at, long size) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock lock(long at, long size, boolean shared) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock tryLock(long at, long size, boolean shared) {
        throw new UnsupportedOperationException();
    }
}
