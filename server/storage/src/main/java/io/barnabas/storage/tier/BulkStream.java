package io.barnabas.storage.tier;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/** A stream that has to implement only the read into an array. */
public abstract class BulkStream extends InputStream {
    /** Reads at least one byte and at most {@code length}, which is positive. Returns -1 at the end. */
    protected abstract int readSome(byte[] target, int offset, int length) throws IOException;

    @Override
    public final int read(byte[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        return length == 0 ? 0 : readSome(target, offset, length);
    }

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return readSome(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
}
