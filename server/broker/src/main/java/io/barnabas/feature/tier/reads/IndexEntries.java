package io.barnabas.feature.tier.reads;

import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Streams the entries of a remote index, so that its size does not matter to the heap. */
final class IndexEntries implements Closeable {
    private static final int ENTRIES_PER_READ = 2048;

    private final RemoteStore.Index index;
    private final int entryBytes;
    private final ByteBuffer buffer;
    private final InputStream in;

    IndexEntries(RemoteStore store, RemoteSegment segment, RemoteStore.Index index, int entryBytes) throws IOException {
        this.index = index;
        this.entryBytes = entryBytes;
        this.buffer = ByteBuffer.allocate(entryBytes * ENTRIES_PER_READ).limit(0);
        this.in = store.readIndex(segment, index);
    }

    /** Whether another entry follows. The caller then takes all of its fields from {@link #fields}. */
    boolean hasNext() throws IOException {
        if (!buffer.hasRemaining()) {
            buffer.clear().limit(in.readNBytes(buffer.array(), 0, buffer.capacity()));
            check(buffer.limit() % entryBytes == 0);
        }
        return buffer.hasRemaining();
    }

    ByteBuffer fields() {
        return buffer;
    }

    /** Throws unless a condition holds that every intact index meets. These files have no checksums. */
    void check(boolean isPlausible) throws IOException {
        if (!isPlausible) {
            throw new IOException("Its " + index + " index is damaged");
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
