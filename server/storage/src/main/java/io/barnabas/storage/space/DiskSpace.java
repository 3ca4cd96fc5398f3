package io.barnabas.storage.space;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The free space of a log directory. Producers' records stop at the reserve ({@code barnabas.log.dir.reserved.bytes},
 * at most a tenth of the volume). Coordinators' records, the tier's metadata and checkpoints may use the reserve down
 * to a quarter, indexes and new logs all of it. More space is needed to resume than to stop.
 *
 * <p>Appends are cheap. Each check of the volume grants a number of bytes, and the next check follows when they are
 * used. {@link #look} also checks once a second, because other programs use the volume too. Thread-safe.
 */
public final class DiskSpace {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");
    private static final long MIB = 1024 * 1024;

    /** The backoff after an error that the volume's own figures do not explain, such as an exceeded quota. */
    private static final long BLIND_BACKOFF_MS = 10_000;

    private final String directory;
    private final Volume volume;
    private final long wantedReserve;
    private final Time time;
    private final AtomicLong granted = new AtomicLong();
    private volatile boolean full;
    private volatile boolean exhausted;

    @GuardedBy("this")
    private long blindUntilMs = Long.MIN_VALUE;

    private volatile Room room = Room.UNKNOWN;
    private volatile Runnable onFull = () -> {};
    private volatile Runnable onFreeSpace = () -> {};

    /**
     * Creates the tracker without checking the volume.
     *
     * @param directory the directory's name in log lines
     * @param reserve free bytes to keep; 0 to continue until the volume is full
     */
    public DiskSpace(String directory, Volume volume, long reserve, Time time) {
        this.directory = directory;
        this.volume = volume;
        this.wantedReserve = reserve;
        this.time = time;
    }

    /** Sets the listeners for a full volume and for free space again. They must not block. */
    public void setListeners(Runnable becameFull, Runnable hasRoom) {
        onFull = becameFull;
        onFreeSpace = hasRoom;
    }

    /**
     * The space of the volume, in bytes.
     *
     * @param usableBytes what this process may still write
     */
    public record Room(long usableBytes, long totalBytes) {
        /** The value before the first check, or after a failed one. */
        public static final Room UNKNOWN = new Room(-1, -1);
    }

    /** The space at the last check. It does not access the volume, which could block. */
    public Room lastRoom() {
        return room;
    }

    /** Whether producers' records are refused. */
    public boolean isFull() {
        return full;
    }

    /** Whether even the reserve is used up. */
    public boolean isExhausted() {
        return exhausted;
    }

    /**
     * Whether this many bytes may be appended. If so, they count as used.
     *
     * @param fromReserve whether the write may use the reserve
     */
    public boolean admits(int bytes, boolean fromReserve) {
        if (full && !fromReserve) {
            return false;
        }
        if (granted.addAndGet(-bytes) < 0) {
            look();
        }
        return fromReserve ? !exhausted : !full;
    }

    /** Whether this many bytes fit if the reserve may be used. They do not count as used. */
    public boolean hasRoomFor(long bytes) {
        return fits(bytes, reserve -> reserve / 4);
    }

    /**
     * Whether this many bytes of a segment's copy fit without stopping other writers. They do not count as used. A copy stays out of the
     * reserve, so that producers go on. On a full volume producers are refused anyway, so the copy only has to leave room for the
     * coordinators. In both cases it stops a quarter above their limit, because they go on writing while the copy exists.
     */
    public boolean hasRoomForCopy(long bytes) {
        return fits(bytes, reserve -> (full ? reserve / 4 : reserve) * 5 / 4);
    }

    /** @param keptFree computes the bytes that must stay free from the size of the reserve */
    private boolean fits(long bytes, LongUnaryOperator keptFree) {
        try {
            long reserve = Math.min(wantedReserve, volume.totalBytes() / 10);
            return volume.usableBytes() - keptFree.applyAsLong(reserve) >= bytes;
        } catch (IOException e) {
            LOG.debug("The volume of {} does not tell its room", directory, e);
            return true;
        }
    }

    /** Checks the volume. It must be called periodically, because there are no appends to a full directory. */
    public synchronized void look() {
        long usable;
        long reserve;
        long margin;
        try {
            usable = volume.usableBytes();
            long total = volume.totalBytes();
            room = new Room(usable, total);
            reserve = Math.min(wantedReserve, total / 10);
            margin = Math.max(reserve / 4, Math.min(MIB, total / 100));
        } catch (IOException e) {
            LOG.debug("The volume of {} does not tell its room", directory, e);
            room = Room.UNKNOWN;
            granted.set(MIB);
            return;
        }
        if (time.milliseconds() < blindUntilMs) {
            return;
        }
        exhausted = usable < (exhausted ? reserve / 4 + margin / 4 : reserve / 4);
        long floor = full ? reserve / 4 : reserve;
        granted.set(Math.min(Math.max(0, usable - floor), Math.max(reserve / 2, MIB)));
        if (!full && usable < reserve) {
            begin(usable, reserve, reserve + margin);
        } else if (full && usable >= reserve + margin) {
            end(usable);
        }
    }

    /** Marks the volume as full, because a write that was granted has failed for lack of space. */
    public synchronized void onNoSpace() {
        long usable = 0;
        long total = 0;
        try {
            usable = volume.usableBytes();
            total = volume.totalBytes();
        } catch (IOException e) {
            LOG.debug("The volume of {} does not tell its room", directory, e);
        }
        long reserve = Math.min(wantedReserve, total / 10);
        long margin = Math.max(reserve / 4, Math.min(MIB, total / 100));
        if (usable >= reserve + margin) {
            blindUntilMs = time.milliseconds() + BLIND_BACKOFF_MS;
        }
        exhausted = true;
        granted.set(0);
        if (!full) {
            begin(usable, reserve, reserve + margin);
        }
    }

    /** Whether an error with an unknown text is caused by a full volume. */
    public boolean isBehind(IOException failure) {
        if (NoSpace.isForce(failure)) {
            return false;
        }
        if (NoSpace.isIn(failure)) {
            return true;
        }
        try {
            return volume.usableBytes() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private void begin(long usable, long reserve, long resumeAt) {
        full = true;
        LOG.warn(
                "Log directory {} is full: {} bytes are free on its volume, {} are reserved "
                        + "(barnabas.log.dir.reserved.bytes). It takes no records from producers until {} bytes are free, "
                        + "so its leaders hand over to in-sync replicas that have room. Fetches and deletions continue",
                directory,
                usable,
                reserve,
                resumeAt);
        onFull.run();
    }

    private void end(long usable) {
        full = false;
        exhausted = false;
        LOG.info(
                "Log directory {} has disk space again: {} bytes are free on its volume. Producers can " + "continue",
                directory,
                usable);
        onFreeSpace.run();
    }
}
