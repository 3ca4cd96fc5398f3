package io.barnabas.storage.tier;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/** The size of a file, and the CRC-32C of each of its blocks. With them, any range of its copy can be verified. */
record Checksums(int sizeBytes, int[] crcs) {
    static final int BLOCK_BYTES = 64 * 1024;

    static int blocks(int sizeBytes) {
        return (int) ((sizeBytes + (long) BLOCK_BYTES - 1) / BLOCK_BYTES);
    }

    static int crc(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    static Checksums of(ObjectStore.Content content) throws IOException {
        IntStream.Builder crcs = IntStream.builder();
        byte[] block = new byte[BLOCK_BYTES];
        int size = 0;
        try (InputStream in = content.open()) {
            for (int read; (read = in.readNBytes(block, 0, BLOCK_BYTES)) > 0; ) {
                crcs.add(crc(block, read));
                size = Math.addExact(size, read);
            }
        }
        return new Checksums(size, crcs.build().toArray());
    }

    static Checksums read(ByteBuffer in) {
        int size = in.getInt();
        int[] crcs = new int[blocks(size)];
        in.asIntBuffer().get(crcs);
        in.position(in.position() + Integer.BYTES * crcs.length);
        return new Checksums(size, crcs);
    }

    int encodedBytes() {
        return Integer.BYTES * (1 + crcs.length);
    }

    void write(ByteBuffer out) {
        out.putInt(sizeBytes);
        for (int crc : crcs) {
            out.putInt(crc);
        }
    }

    /**
     * Opens a range of the file with one request. The stream returns no byte of a block before it has checked all of the block.
     *
     * @param start the position of the file in the object
     */
    InputStream open(ObjectStore objects, String key, long start, int position, int length) throws IOException {
        if (position < 0 || length < 0 || length > sizeBytes - position) {
            throw new IOException(length + " bytes at " + position + " are outside of the " + sizeBytes + " of " + key);
        }
        if (length == 0) {
            return InputStream.nullInputStream();
        }
        int from = position - position % BLOCK_BYTES;
        long to = Math.min(sizeBytes, (long) blocks(position + length) * BLOCK_BYTES);
        return new Verified(key, objects.get(key, start + from, to - from), position, position + length);
    }

    private final class Verified extends BulkStream {
        private final String key;
        private final InputStream in;
        private final int end;
        private final byte[] block = new byte[Math.min(BLOCK_BYTES, sizeBytes)];
        private int position;
        private int verifiedEnd;

        Verified(String key, InputStream in, int position, int end) {
            this.key = key;
            this.in = in;
            this.position = position;
            this.end = end;
        }

        @Override
        protected int readSome(byte[] target, int offset, int length) throws IOException {
            if (position == end) {
                return -1;
            }
            if (position >= verifiedEnd) {
                readBlock(position / BLOCK_BYTES);
            }
            int count = Math.min(length, Math.min(end, verifiedEnd) - position);
            System.arraycopy(block, position % BLOCK_BYTES, target, offset, count);
            position += count;
            return count;
        }

        private void readBlock(int number) throws IOException {
            int start = number * BLOCK_BYTES;
            int length = Math.min(BLOCK_BYTES, sizeBytes - start);
            if (in.readNBytes(block, 0, length) < length) {
                throw new DamagedObjectException(key, "it is too short");
            }
            if (crc(block, length) != crcs[number]) {
                throw new DamagedObjectException(key, "a checksum is wrong");
            }
            verifiedEnd = start + length;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
