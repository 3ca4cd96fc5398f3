package io.barnabas.tools;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Arrays;
import java.util.Locale;

/**
 * Buffers what a consumer prints, so that the consumer knows which records have reached standard output. Only {@link #writeOut} writes,
 * and only whole records. After a failed write nothing more is written, because the output would have a gap or a repeated part.
 */
public final class RecordOutput extends OutputStream {
    private final OutputStream target;
    private byte[] buffer = new byte[8192];
    private int size;
    /** Where the last whole record ends in the buffer. */
    private int whole;

    private IOException failure;

    public RecordOutput(OutputStream target) {
        this.target = target;
    }

    @Override
    public void write(int value) {
        reserve(1);
        buffer[size++] = (byte) value;
    }

    @Override
    public void write(byte[] bytes) {
        write(bytes, 0, bytes.length);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        reserve(length);
        System.arraycopy(bytes, from, buffer, size, length);
        size += length;
    }

    private void reserve(int length) {
        if (length > buffer.length - size) {
            buffer = Arrays.copyOf(buffer, Math.max(size + length, 2 * buffer.length));
        }
    }

    /** The bytes in the buffer. */
    public int size() {
        return size;
    }

    public void endRecord() {
        whole = size;
    }

    /** Drops the beginning of a record that cannot be finished. */
    public void dropRecord() {
        size = whole;
    }

    /** Writes the whole records in the buffer. Returns whether all records so far have been written. */
    public boolean writeOut() {
        if (failure == null && whole > 0) {
            try {
                target.write(buffer, 0, whole);
            } catch (IOException e) {
                failure = e;
            }
        }
        size -= whole;
        System.arraycopy(buffer, whole, buffer, 0, size);
        whole = 0;
        return failure == null;
    }

    /** Why a write has failed, or null. */
    public IOException failure() {
        return failure;
    }

    /**
     * Whether a write has failed because the reader has closed the pipe, as {@code head} does. Java has only the system's text of the
     * error, which is in the user's language. So this provokes the same error to learn its text. On Windows, a {@link Pipe} is a socket
     * and has other errors, but the texts for a real pipe name it.
     */
    public boolean isClosedPipe() {
        if (failure == null) {
            return false;
        }
        String text = String.valueOf(failure.getMessage());
        try {
            Pipe pipe = Pipe.open();
            pipe.source().close();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                sink.write(ByteBuffer.allocate(1));
            }
        } catch (IOException broken) {
            if (text.equals(broken.getMessage())) {
                return true;
            }
        }
        return text.toLowerCase(Locale.ROOT).contains("pipe");
    }
}
