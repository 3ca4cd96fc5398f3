package io.barnabas.storage.tier;

import io.barnabas.common.NewerFormatException;
import io.barnabas.storage.tier.RemoteStore.Index;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The beginning of an {@code .indexes} object, which describes the segment. The indexes follow it unchanged. All numbers are big-endian.
 *
 * <pre>
 * 4 bytes   "BTIX"
 * int32     version: 1
 * int32     size of the manifest
 * int32     size of the metadata record, followed by its value as in __remote_log_metadata
 * 6 times   int32 size, and the CRC-32C of every 64 KiB: of the .log object, the offset index, the time index, the producer
 *           snapshot, the transaction index and the leader epochs
 * int32     CRC-32C of all bytes before
 * </pre>
 *
 * @param indexes the checksums of the indexes, in the order of {@link #INDEXES}
 */
record Manifest(RemoteSegment segment, Checksums log, List<Checksums> indexes, int sizeBytes) {
    static final List<Index> INDEXES =
            List.of(Index.OFFSET, Index.TIMESTAMP, Index.PRODUCER_SNAPSHOT, Index.TRANSACTION, Index.LEADER_EPOCH);

    private static final int MAGIC = 0x42544958;
    private static final int VERSION = 1;
    private static final int PREFIX_BYTES = 3 * Integer.BYTES;
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    /** Enough for all but the checksums of the records, unless the segment has hundreds of epochs. */
    private static final int USUAL_BYTES = 4096;

    static byte[] encode(RemoteSegment segment, Checksums log, List<Checksums> indexes) throws IOException {
        byte[] record = MetadataRecords.encode(new MetadataRecord.Segment(segment));
        int size = PREFIX_BYTES
                + Integer.BYTES
                + record.length
                + log.encodedBytes()
                + indexes.stream().mapToInt(Checksums::encodedBytes).sum()
                + Integer.BYTES;
        if (size > MAX_BYTES) {
            throw new IOException("The description of the " + segment + " is too large: " + size + " bytes");
        }
        ByteBuffer out = ByteBuffer.allocate(size).putInt(MAGIC).putInt(VERSION).putInt(size);
        out.putInt(record.length).put(record);
        log.write(out);
        indexes.forEach(index -> index.write(out));
        return out.putInt(Checksums.crc(out.array(), out.position())).array();
    }

    /**
     * Downloads a manifest, usually with one request.
     *
     * @param logBytes the expected size of the segment
     */
    static Manifest read(ObjectStore objects, ObjectKey key, int logBytes) throws IOException {
        String name = key.indexes();
        byte[] bytes = download(objects, name, USUAL_BYTES + Integer.BYTES * Checksums.blocks(logBytes));
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (in.remaining() < PREFIX_BYTES || in.getInt() != MAGIC) {
            throw new DamagedObjectException(name, "it does not begin with a manifest");
        }
        int version = in.getInt();
        int size = in.getInt();
        if (version > VERSION) {
            throw new IOException(new NewerFormatException("The object " + name, version).getMessage());
        }
        if (version < VERSION || size <= PREFIX_BYTES || size > MAX_BYTES) {
            throw new DamagedObjectException(name, "its manifest has an impossible version or size");
        }
        if (size > in.limit()) {
            bytes = download(objects, name, size);
            in = ByteBuffer.wrap(bytes);
        }
        int crcAt = size - Integer.BYTES;
        if (size > in.limit() || in.getInt(crcAt) != Checksums.crc(bytes, crcAt)) {
            throw new DamagedObjectException(name, "the checksum of its manifest is wrong");
        }
        Manifest manifest = decode(in.position(PREFIX_BYTES), size);
        if (!ObjectKey.of(key.clusterId(), manifest.segment).equals(key)) {
            throw new DamagedObjectException(name, "it belongs to the " + manifest.segment);
        }
        return manifest;
    }

    private static byte[] download(ObjectStore objects, String name, int bytes) throws IOException {
        try (InputStream in = objects.get(name, 0, bytes)) {
            return in.readAllBytes();
        }
    }

    private static Manifest decode(ByteBuffer in, int size) {
        byte[] record = new byte[in.getInt()];
        in.get(record);
        Checksums log = Checksums.read(in);
        List<Checksums> indexes = new ArrayList<>();
        while (indexes.size() < INDEXES.size()) {
            indexes.add(Checksums.read(in));
        }
        var added = (MetadataRecord.Segment) MetadataRecords.decode(ByteBuffer.wrap(record));
        return new Manifest(added.segment(), log, indexes, size);
    }

    InputStream openIndex(ObjectStore objects, ObjectKey key, Index index) throws IOException {
        int number = INDEXES.indexOf(index);
        long start = sizeBytes
                + indexes.stream().limit(number).mapToLong(Checksums::sizeBytes).sum();
        Checksums checksums = indexes.get(number);
        return checksums.open(objects, key.indexes(), start, 0, checksums.sizeBytes());
    }
}
