package io.barnabas.feature.tier.reads;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** Streams a chunk from the store into a file, and checks every batch on the way. No batch has to fit into the heap. */
final class ChunkDownload {
    private static final int WINDOW_BYTES = 128 * 1024;

    /** The bytes of a batch that are parsed: its header, and the record of a transaction marker. */
    private static final int HEAD_BYTES = 1024;

    private static final int MARK_SPACING_BYTES = 8 * 1024;

    /** The first bytes that a checksum covers, in format 2 and in older ones. */
    private static final int CHECKED_FROM = 21;

    private static final int LEGACY_CHECKED_FROM = 16;

    private final ChunkRange range;
    private final InputStream in;
    private final FileChannel file;
    private final ByteBuffer window;
    private final Checksum crc = new CRC32C();
    private final Checksum legacyCrc = new CRC32();
    private final IntStream.Builder markPositions = IntStream.builder();
    private final LongStream.Builder markOffsets = LongStream.builder();
    private final List<AbortedTxn> aborted = new ArrayList<>();
    private final Map<Long, Long> open = new HashMap<>();
    private int receivedBytes;
    private int position;
    private long nextOffset;
    private long recordsEndOffset = -1;
    private boolean hasEmptyBatches;
    private boolean hasIndexedOffset;

    private ChunkDownload(ChunkRange range, InputStream in, FileChannel file) {
        this.range = range;
        this.in = in;
        this.file = file;
        this.window =
                ByteBuffer.allocate(Math.min(WINDOW_BYTES, range.sizeBytes())).limit(0);
        this.nextOffset = range.segment().startOffset();
        this.hasIndexedOffset = range.position() == 0;
    }

    /**
     * Downloads a chunk. The caller closes its channel.
     *
     * @param path the file's name until it is open. Without a name it vanishes with the process, and no later broker can find it
     * @throws IOException also if the object or its index is damaged or too short
     */
    static Chunk run(RemoteStore store, ChunkRange range, Path path) throws IOException {
        FileChannel file = FileChannel.open(path, CREATE, TRUNCATE_EXISTING, READ, WRITE);
        Chunk chunk = null;
        try {
            Files.delete(path);
            int length = range.sizeBytes() + (range.isLast() ? 0 : Long.BYTES);
            Chunk checked;
            try (InputStream in = store.readLog(range.segment(), range.position(), length)) {
                checked = new ChunkDownload(range, in, file).receive();
            }
            chunk = checked;
            return checked;
        } finally {
            if (chunk == null) {
                file.close();
            }
        }
    }

    private Chunk receive() throws IOException {
        for (long nextMark = 0; position < range.sizeBytes(); ) {
            int start = position;
            receiveBatch();
            if (start >= nextMark) {
                markPositions.add(start);
                markOffsets.add(nextOffset - 1);
                nextMark = (long) start + MARK_SPACING_BYTES;
            }
        }
        check(hasIndexedOffset, "the offset index does not fit the batches");
        // No checksum covers a batch's offset. Only the next batch shows that the last one's has grown.
        if (!range.isLast()) {
            byte[] following = in.readNBytes(Long.BYTES);
            check(
                    following.length == Long.BYTES && ByteBuffer.wrap(following).getLong() >= nextOffset,
                    "the next batch does not follow");
        }
        return new Chunk(
                range,
                new FileRecords(file, 0, range.sizeBytes(), new AtomicInteger()),
                nextOffset,
                recordsEndOffset,
                hasEmptyBatches,
                new Chunk.Marks(
                        markPositions.build().toArray(), markOffsets.build().toArray()),
                aborted,
                open);
    }

    private void receiveBatch() throws IOException {
        int leftBytes = range.sizeBytes() - position;
        check(leftBytes >= RecordBatch.HEADER_SIZE_UP_TO_MAGIC, "a batch is cut");
        fill(Math.min(leftBytes, HEAD_BYTES));
        RecordBatch batch = new RecordBatch(window, window.position());
        int size = batch.sizeInBytes();
        check(size <= leftBytes, "a batch is cut");
        boolean isLegacy = batch.magic() < RecordBatch.MAGIC_VALUE_V2;
        // The header of a compressed message in an old format has only its last offset.
        checkOffsets(isLegacy && batch.isCompressed() ? nextOffset : batch.headerOffset(), batch.lastOffset());
        if (batch.count() == 0) {
            hasEmptyBatches = true;
        } else {
            recordsEndOffset = nextOffset;
            if (batch.isTransactional()) {
                track(batch);
            }
        }
        long expected = batch.crc();
        Checksum checksum = isLegacy ? legacyCrc : crc;
        int skipped = isLegacy ? LEGACY_CHECKED_FROM : CHECKED_FROM;
        checksum.reset();
        window.position(window.position() + skipped);
        for (int rest = size - skipped; rest > 0; ) {
            fill(1);
            int bytes = Math.min(rest, window.remaining());
            checksum.update(window.array(), window.position(), bytes);
            window.position(window.position() + bytes);
            rest -= bytes;
        }
        check(checksum.getValue() == expected, "a checksum is wrong");
        position += size;
    }

    private void checkOffsets(long first, long last) throws IOException {
        RemoteSegment segment = range.segment();
        check(first >= nextOffset && last >= first && last <= segment.endOffset(), "an offset is out of order");
        // Readers of the indexed offset begin here. If no batch had it, they might skip records of the chunk before.
        hasIndexedOffset |= first <= range.indexedOffset() && range.indexedOffset() <= last;
        nextOffset = last + 1;
    }

    private void track(RecordBatch batch) throws IOException {
        if (!batch.isControlBatch()) {
            open.putIfAbsent(batch.producerId(), batch.baseOffset());
            return;
        }
        check(batch.sizeInBytes() <= HEAD_BYTES && batch.isValid(), "a transaction marker is invalid");
        EndTransactionMarker marker = batch.endTransactionMarker();
        if (marker != null) {
            Long first = open.remove(batch.producerId());
            if (first != null && marker.controlType() == ControlRecordType.ABORT) {
                aborted.add(new AbortedTxn(batch.producerId(), first, batch.lastOffset(), -1));
            }
        }
    }

    /** Makes the window have at least this many bytes, and writes the new ones to the file. */
    private void fill(int bytes) throws IOException {
        if (window.remaining() >= bytes) {
            return;
        }
        window.compact();
        int wanted = Math.min(window.remaining(), range.sizeBytes() - receivedBytes);
        if (in.readNBytes(window.array(), window.position(), wanted) < wanted) {
            throw new EOFException(
                    "The object is shorter than " + range.segment().sizeBytes() + " bytes");
        }
        for (ByteBuffer fresh = window.slice(window.position(), wanted); fresh.hasRemaining(); ) {
            receivedBytes += file.write(fresh, receivedBytes);
        }
        window.limit(window.position() + wanted).position(0);
    }

    private void check(boolean isRight, String damage) throws IOException {
        if (!isRight) {
            throw new IOException("It is damaged at position " + (range.position() + position) + ": " + damage);
        }
    }
}
