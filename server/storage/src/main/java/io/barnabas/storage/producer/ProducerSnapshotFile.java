package io.barnabas.storage.producer;

import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.record.RecordBatch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Kafka's snapshot file, version 1, all big-endian: version (int16), CRC-32C of what follows it (uint32), number of
 * producers (int32), then per producer: id (int64), epoch (int16), last sequence (int32), last offset (int64), last
 * minus first offset of the last batch (int32), timestamp (int64), coordinator epoch (int32), first offset of the open
 * transaction or -1 (int64). Of the last five batches only the newest is kept.
 */
public final class ProducerSnapshotFile {
    static final short VERSION = 1;
    static final int CRC_OFFSET = 2;
    static final int ENTRIES_OFFSET = 6;
    static final int HEADER_SIZE = 10;

    /** The bytes of one producer in the file. */
    public static final int ENTRY_SIZE = 46;

    private static final int ENTRIES_PER_READ = 1024;

    private ProducerSnapshotFile() {}

    /**
     * Reads a snapshot.
     *
     * @throws CorruptSnapshotException when version, checksum or length are wrong
     */
    public static List<ProducerStateEntry> read(Path file) throws IOException {
        return parse(ByteBuffer.wrap(Files.readAllBytes(file)));
    }

    /**
     * Parses the content of a snapshot file, which begins at index 0 of the buffer.
     *
     * @throws CorruptSnapshotException when version, checksum or length are wrong
     */
    public static List<ProducerStateEntry> parse(ByteBuffer bytes) throws CorruptSnapshotException {
        if (bytes.limit() < HEADER_SIZE) {
            throw new CorruptSnapshotException(
                    "Snapshot failed schema validation: " + bytes.limit() + " bytes are too few");
        }
        short version = bytes.getShort();
        if (version != VERSION) {
            throw new CorruptSnapshotException("Snapshot contained an unknown file version " + version);
        }
        int crc = bytes.getInt();
        int computed = crcOf(bytes);
        if (crc != computed) {
            throw new CorruptSnapshotException("Snapshot is corrupt (CRC is no longer valid). Stored crc: "
                    + Integer.toUnsignedLong(crc) + ". Computed crc: " + Integer.toUnsignedLong(computed));
        }
        int count = bytes.getInt();
        if (count < 0 || (long) count * ENTRY_SIZE != bytes.remaining()) {
            throw new CorruptSnapshotException(
                    "Snapshot failed schema validation: " + count + " producers in " + bytes.remaining() + " bytes");
        }
        List<ProducerStateEntry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            entries.add(readEntry(bytes));
        }
        return entries;
    }

    /**
     * Returns the first offset of the open transactions in a snapshot of any size; {@code Long.MAX_VALUE} if there are none.
     *
     * @throws CorruptSnapshotException when version, checksum or length are wrong
     */
    public static long firstOpenOffset(InputStream in) throws IOException {
        ByteBuffer header = ByteBuffer.wrap(in.readNBytes(HEADER_SIZE));
        if (header.limit() < HEADER_SIZE || header.getShort() != VERSION) {
            throw new CorruptSnapshotException("Snapshot has no valid header");
        }
        CRC32C crc = new CRC32C();
        crc.update(header.array(), ENTRIES_OFFSET, HEADER_SIZE - ENTRIES_OFFSET);
        long first = Long.MAX_VALUE;
        for (int left = header.getInt(ENTRIES_OFFSET); left > 0; left -= ENTRIES_PER_READ) {
            ByteBuffer entries = ByteBuffer.allocate(Math.min(left, ENTRIES_PER_READ) * ENTRY_SIZE);
            if (in.readNBytes(entries.array(), 0, entries.limit()) < entries.limit()) {
                throw new CorruptSnapshotException("Snapshot is too short");
            }
            crc.update(entries.array());
            while (entries.hasRemaining()) {
                first = Math.min(
                        first, readEntry(entries).currentTxnFirstOffset().orElse(first));
            }
        }
        if ((int) crc.getValue() != header.getInt(CRC_OFFSET)) {
            throw new CorruptSnapshotException("Snapshot is corrupt (CRC is no longer valid)");
        }
        return first;
    }

    private static ProducerStateEntry readEntry(ByteBuffer bytes) {
        long producerId = bytes.getLong();
        short epoch = bytes.getShort();
        int lastSequence = bytes.getInt();
        long lastOffset = bytes.getLong();
        int offsetDelta = bytes.getInt();
        long timestamp = bytes.getLong();
        int coordinatorEpoch = bytes.getInt();
        long txnFirstOffset = bytes.getLong();
        ProducerStateEntry entry =
                new ProducerStateEntry(producerId, epoch, coordinatorEpoch, timestamp, txnFirstOffset);
        if (lastOffset >= 0) {
            entry.addBatch(
                    epoch,
                    RecordBatch.NO_PARTITION_LEADER_EPOCH,
                    new BatchMetadata(lastSequence, lastOffset, offsetDelta, timestamp));
        }
        return entry;
    }

    /** Writes a snapshot over what may be there; with {@code sync} it is on the disk when this returns. */
    public static void write(Path file, Collection<ProducerStateEntry> entries, boolean sync) throws IOException {
        ByteBuffer bytes =
                ByteBuffer.allocate(Math.addExact(HEADER_SIZE, Math.multiplyExact(entries.size(), ENTRY_SIZE)));
        bytes.putShort(VERSION).putInt(0).putInt(entries.size());
        for (ProducerStateEntry entry : entries) {
            writeEntry(bytes, entry);
        }
        bytes.flip();
        bytes.putInt(CRC_OFFSET, crcOf(bytes));
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            if (sync) {
                assert ThreadRules.mayBlock();
                channel.force(true);
            }
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    private static void writeEntry(ByteBuffer bytes, ProducerStateEntry entry) {
        bytes.putLong(entry.producerId());
        bytes.putShort(entry.producerEpoch());
        bytes.putInt(entry.lastSeq());
        bytes.putLong(entry.lastDataOffset());
        bytes.putInt(entry.lastOffsetDelta());
        bytes.putLong(entry.lastTimestamp());
        bytes.putInt(entry.coordinatorEpoch());
        bytes.putLong(entry.currentTxnFirstOffset().orElse(-1L));
    }

    private static int crcOf(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(ENTRIES_OFFSET, bytes.limit() - ENTRIES_OFFSET));
        return (int) crc.getValue();
    }
}
