package io.barnabas.tools.topicbackup;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32C;

/** Collects an object in the pieces in which it is written. One growing array would need three times the memory. */
final class ObjectBuffer extends OutputStream {
    private final List<byte[]> pieces = new ArrayList<>();
    private final CRC32C checksum = new CRC32C();
    private int size;

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        pieces.add(Arrays.copyOfRange(bytes, offset, offset + length));
        checksum.update(bytes, offset, length);
        size += length;
    }

    int size() {
        return size;
    }

    long checksum() {
        return checksum.getValue();
    }

    InputStream open() {
        return new SequenceInputStream(Collections.enumeration(
                pieces.stream().map(ByteArrayInputStream::new).toList()));
    }
}
