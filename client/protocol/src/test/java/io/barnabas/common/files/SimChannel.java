package io.barnabas.common.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/** An open file or directory. It stays usable after a rename or a deletion, as on Linux. */
final class SimChannel extends FileChannel {
    private final SimVolume volume;
    private final Inode file;
    private long position;

    SimChannel(SimVolume volume, Inode file) {
        this.volume = volume;
        this.file = file;
    }

    private void throwIfClosed() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
    }

    @Override
    public int read(ByteBuffer target, long from) throws IOException {
        throwIfClosed();
        volume.throwIfFailed();
        if (from >= file.size()) {
            return -1;
        }
        int length = (int) Math.min(target.remaining(), file.size() - from);
        volume.onRead(file, (int) from, length);
        target.put(file.content().slice((int) from, length));
        return length;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        int read = read(target, position);
        position += Math.max(0, read);
        return read;
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int write(ByteBuffer source, long at) throws IOException {
        throwIfClosed();
        return volume.write(file, at, source);
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        int written = write(source, position);
        position += written;
        return written;
    }

    /** Writes one buffer at most, which a caller has to expect. */
    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        for (int i = offset; i < offset + length; i++) {
            if (sources[i].hasRemaining()) {
                return write(sources[i]);
            }
        }
        return 0;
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
        throwIfClosed();
        return file.size();
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        throwIfClosed();
        volume.truncate(file, size);
        position = Math.min(position, size);
        return this;
    }

    @Override
    public void force(boolean metaData) throws IOException {
        throwIfClosed();
        volume.force(file);
    }

    /** Always succeeds, because a simulated machine runs one process at a time. */
    @Override
    public FileLock tryLock(long from, long size, boolean shared) {
        return new FileLock(this, from, size, shared) {
            @Override
            public boolean isValid() {
                return isOpen();
            }

            @Override
            public void release() {}
        };
    }

    @Override
    protected void implCloseChannel() {}

    @Override
    public FileLock lock(long from, long size, boolean shared) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferTo(long from, long count, WritableByteChannel target) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long at, long count) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long from, long size) {
        throw new UnsupportedOperationException();
    }
}
