package io.barnabas.feature.tier.reads;

import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.space.DiskSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;

/** The share of one log directory in the {@link ChunkCache}. */
final class CacheDir {
    /** The cache, whose monitor guards this object and its chunks. */
    final Object lock;

    final LogDir dir;

    /** Loads files into the page cache, and closes them. Both may wait for the disk. */
    final Executor disk;

    /** The size of its chunks, including those that are being downloaded. */
    long usedBytes;

    /** The size of its complete chunks. */
    long writtenBytes;

    private DiskSpace.Room seen = DiskSpace.Room.UNKNOWN;
    private long limitBytes = Long.MAX_VALUE;

    CacheDir(Object lock, LogDir dir, Executor disk) {
        this.lock = lock;
        this.dir = dir;
        this.disk = disk;
    }

    /**
     * Returns the file for a download: the usual one, or a temporary one if the volume has no space at all. That is in memory where the
     * system offers it. A full directory has only one chunk at a time. It blocks, and needs no lock.
     */
    Path placeFor(Path usual, int bytes) throws IOException {
        long usableBytes = dir.space().lastRoom().usableBytes();
        if (!dir.space().isExhausted() && (usableBytes < 0 || usableBytes >= bytes)) {
            return usual;
        }
        Path memory = usual.getFileSystem().getPath("/dev/shm");
        return Files.isWritable(memory)
                ? Files.createTempFile(memory, "tier-cache", null)
                : Files.createTempFile("tier-cache", null);
    }

    /**
     * Returns the most bytes that the cache may have here: half of what would be free above the reserve without it. So it gives way as
     * the logs grow, and is never the reason why producers are refused.
     */
    long limitBytes(long reservedBytes) {
        assert Thread.holdsLock(lock);
        DiskSpace.Room room = dir.space().lastRoom();
        // Only with a new measurement. An old one does not count the latest chunks.
        if (!room.equals(seen) && !room.equals(DiskSpace.Room.UNKNOWN)) {
            seen = room;
            limitBytes = (writtenBytes + room.usableBytes() - Math.min(reservedBytes, room.totalBytes() / 10)) / 2;
        }
        return dir.space().isFull() || dir.isOffline() ? 0 : limitBytes;
    }
}
