package io.barnabas.storage.log;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.compression.BufferSupplier;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.space.DiskSpace;
import io.barnabas.storage.space.FileDescriptors;
import io.barnabas.storage.space.NoSpace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of the {@code log.dirs}. The file {@code .lock} gives one broker exclusive use. The first disk error takes the
 * directory offline permanently.
 */
public final class LogDir implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");
    /** The file that a running broker has locked. */
    public static final String LOCK_FILE = ".lock";

    private static final int MAX_GAP_BACKOFF_TICKS = 256;

    /** The place of the {@link #stamp} in the lock file. The first byte belongs to the {@link #probe}. */
    private static final int STAMP_POSITION = 1;

    private static final int MAX_STAMP_BYTES = 512;

    /** Thrown when another broker uses the directory. */
    public static final class InUseException extends IOException {
        private static final long serialVersionUID = 1L;

        InUseException(String message) {
            super(message);
        }
    }

    private final Path path;
    private final Object namesLock = new Object();
    private final DiskSpace space;
    private final DiskThreads threads;
    private final DiskReaders readers;
    private final DiskReaders replicaReaders;
    /** The decompression buffers that all logs of the directory share. At most 1 MiB is kept. */
    private final BufferSupplier decompressionBuffers = new BufferSupplier(16);

    private final StrayDirs strays = new StrayDirs();
    private final DiskWatch watch = new DiskWatch();
    private final Set<TopicPartition> unflushedDeletions = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean offline = new AtomicBoolean();

    /** The calls of {@link #isGapReportDue} since a log got a gap; -1 while no log has one. */
    private final AtomicLong gapTicks = new AtomicLong(-1);

    private volatile Consumer<LogDir> onFailure = dir -> {};
    private volatile KeyFiles keys;
    private volatile @Nullable FileChannel lockChannel;
    private volatile boolean hasOtherVolumes;
    private volatile boolean stamped;
    private volatile boolean wasFull;
    private volatile boolean wasExhausted;
    private volatile boolean stampWithdrawn;

    /**
     * Creates the object without accessing the disk.
     *
     * @param space the room left on its volume
     * @param pools creates a pool with this name and number of threads
     */
    public LogDir(Path path, DiskSpace space, BiFunction<String, Integer, ExecutorService> pools) {
        this.path = path;
        this.space = space;
        this.threads = new DiskThreads(path);
        this.readers = new DiskReaders(pools.apply("log-reader-" + path, DiskReaders.THREADS));
        this.replicaReaders = new DiskReaders(pools.apply("log-reader-replicas-" + path, DiskReaders.THREADS));
        this.keys = new KeyFiles(List.of(this));
    }

    /** The key files, which all directories of a broker share. */
    KeyFiles keys() {
        return keys;
    }

    public void share(KeyFiles ofBroker) {
        keys = ofBroker;
    }

    public StrayDirs strays() {
        return strays;
    }

    DiskThreads threads() {
        return threads;
    }

    /** How long the threads that write to it have been busy. See {@link io.barnabas.common.concurrent.MeasuredPool#busyNs}. */
    public long writersBusyNs() {
        return threads.busyNs();
    }

    /** Tracks whether its disk responds. */
    public DiskWatch watch() {
        return watch;
    }

    /**
     * Sets whether the broker has directories on other volumes. Nothing announces the first write that hangs, and on an event loop it would
     * stop their clients too.
     */
    public void setHasOtherVolumes(boolean exist) {
        hasOtherVolumes = exist;
    }

    /** Whether writes must not run on an event loop. */
    boolean writesMayBlock() {
        return hasOtherVolumes || threads.isSlow() || watch.mayBlock();
    }

    /** Writes a byte to {@code .lock} and waits until the device has it. An error is a response too. */
    public void probe() {
        FileChannel channel = lockChannel;
        try {
            if (channel != null) {
                channel.write(ByteBuffer.wrap(new byte[] {'\n'}), 0);
                assert ThreadRules.mayBlock();
                channel.force(false);
            }
        } catch (IOException e) {
            LOG.debug("The probe of log directory {} failed", path, e);
        }
    }

    /** Followers have threads and limits of their own. Behind consumers of old records they would delay producers, and leave the ISR. */
    DiskReaders readers(FetchIsolation isolation) {
        return isolation == FetchIsolation.LOG_END ? replicaReaders : readers;
    }

    /** Stops the threads that read and write its logs. */
    public void stopThreads() {
        readers.stop();
        replicaReaders.stop();
        threads.stop();
    }

    /** The free space on its volume. */
    public DiskSpace space() {
        return space;
    }

    /** Creates the exception for an append or a new log that does not fit on the volume. */
    public DiskFullException full(String what, @Nullable IOException cause) {
        return new DiskFullException(what + ": log directory " + path + " is full", cause);
    }

    /** Creates the exception for work that has to wait for file descriptors. */
    public static DiskFullException withoutDescriptors(String what, @Nullable IOException cause) {
        return new DiskFullException(what + ": the broker has too few file descriptors", cause);
    }

    public Path path() {
        return path;
    }

    /** The buffers for the validation of compressed batches. */
    BufferSupplier decompressionBuffers() {
        return decompressionBuffers;
    }

    /** True once the disk has failed. Its partitions cannot be served any more. */
    public boolean isOffline() {
        return offline.get();
    }

    /** Sets the listener for a disk failure. It is called once, on the thread that detected it. */
    public void setFailureListener(Consumer<LogDir> listener) {
        onFailure = listener;
    }

    /**
     * Creates the directory if it is missing, and makes sure that this process can write to it.
     *
     * @throws IOException if it cannot be created, read or written
     */
    public void create() throws IOException {
        if (!Files.isDirectory(path)) {
            LOG.info("Log directory {} not found, creating it.", path);
            Files.createDirectories(path);
        }
        if (!Files.isReadable(path) || !Files.isWritable(path)) {
            throw new IOException(path + " is not a readable and writable log directory. "
                    + "Give the broker's user access to it, or change log.dirs.");
        }
    }

    /**
     * Takes {@code .lock}.
     *
     * @throws InUseException if another broker uses it; the message names the directory and says what to do
     * @throws IOException if the disk fails
     */
    public synchronized void lock() throws IOException {
        lockChannel = FileChannel.open(
                path.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        FileLock lock;
        try {
            lock = lockChannel.tryLock();
        } catch (OverlappingFileLockException e) {
            lock = null;
        }
        if (lock == null) {
            lockChannel.close();
            throw new InUseException("Failed to acquire lock on file .lock in " + path
                    + ". Another broker has this directory open. "
                    + "Stop that broker first, or set log.dirs to another directory. "
                    + "A stopped broker keeps the lock while this disk hangs.");
        }
    }

    /**
     * Leaves a line in {@code .lock} that the next process finds only if this one is killed: a stop or a disk failure erases it. It is not
     * flushed, because it means nothing after a power cut.
     */
    public void stamp(String line) {
        stamped = true;
        tryWriteStamp(line);
        if (stampWithdrawn) {
            eraseStamp();
        }
    }

    /** Erases the {@link #stamp} for the rest of this run, because the directory may lose records in a way that no recovery sees. */
    public void withdrawStamp() {
        stampWithdrawn = true;
        eraseStamp();
    }

    /** Reads and erases the {@link #stamp} of the last process. It is empty if there is none. */
    public String takeStamp() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(MAX_STAMP_BYTES);
        FileChannel channel = requireNonNull(lockChannel);
        if (channel.size() > STAMP_POSITION) {
            // Closing another channel of the file would release the lock.
            channel.read(bytes, STAMP_POSITION);
            channel.truncate(STAMP_POSITION);
        }
        String text = StandardCharsets.US_ASCII.decode(bytes.flip()).toString();
        return text.lines().findFirst().orElse("");
    }

    private void eraseStamp() {
        if (stamped) {
            // Unlike a truncation, this changes only the page cache of a failing disk.
            tryWriteStamp("");
        }
    }

    private void tryWriteStamp(String line) {
        // A failure is reported only after this write. If it blocks, the directory must lose its leaders as a hanging
        // one.
        watch.begin();
        try {
            requireNonNull(lockChannel).write(StandardCharsets.US_ASCII.encode(line + "\n"), STAMP_POSITION);
        } catch (IOException e) {
            LOG.debug("Could not write to the lock file of log directory {}", path, e);
        } finally {
            watch.end();
        }
    }

    /** Whether a file or the directory of one log is missing, while this directory is there. An unmounted volume lacks the lock file. */
    public boolean isOnlyFileMissing(Path logDirectory, IOException failure) {
        return PlatformFiles.isMissing(failure)
                && (Files.isDirectory(logDirectory) || Files.exists(path.resolve(LOCK_FILE)));
    }

    /**
     * Creates or renames the folder of a log, unless another topic has its name. No other log takes a name in between.
     *
     * @throws NameCollisionException as {@link #checkName}
     */
    public void takeName(String name, PlatformFiles.Change change) throws IOException {
        synchronized (namesLock) {
            checkName(name);
            change.run();
        }
    }

    /**
     * Checks that a name does not lead to the folder of another topic. It asks the disk, because that log may not be loaded, and may have
     * no topic id.
     *
     * @throws NameCollisionException if the disk ignores case, and has the name in another spelling
     */
    public void checkName(String name) throws IOException {
        if (Files.exists(path.resolve(name))) {
            List<String> spellings = LogFileNames.list(path).stream()
                    .filter(name::equalsIgnoreCase)
                    .toList();
            if (!spellings.isEmpty() && !spellings.contains(name)) {
                throw new NameCollisionException(name, path.resolve(spellings.get(0)));
            }
        }
    }

    /** Records that the directory of a log was renamed for its deletion. */
    public void onDeletion(TopicPartition tp) {
        unflushedDeletions.add(tp);
    }

    /** Whether the deletion of this partition's log is not durable, because the disk is stalled. */
    public boolean delaysDeletion(TopicPartition tp) {
        return watch.state().isStalled() && unflushedDeletions.contains(tp);
    }

    /** Makes the renames of deleted logs durable with one fsync, so that a power failure brings none of them back. Skips a stalled disk. */
    public void flushDeletions() {
        if (isOffline() || unflushedDeletions.isEmpty() || watch.state().isStalled()) {
            return;
        }
        Set<TopicPartition> renamed = Set.copyOf(unflushedDeletions);
        watch.begin();
        try {
            PlatformFiles.flushDirectory(path);
            unflushedDeletions.removeAll(renamed);
        } catch (IOException e) {
            LOG.error("Deleted logs may come back after a power failure", failed("Error while flushing", e));
        } finally {
            watch.end();
        }
    }

    /** Records that a log in this directory needs its role again, for example because it lacks segments. It restarts the backoff. */
    void onGap() {
        gapTicks.set(0);
    }

    /**
     * Whether the roles of logs with gaps should be requested again. The controller sends none to a replica that has refused its last one.
     * Call it once a second: the backoff doubles, up to four minutes. It starts anew when the disk becomes full or has room again, because
     * that changes which replicas should lead.
     */
    public boolean isGapReportDue(BooleanSupplier hasGaps) {
        if (wasFull != space.isFull() || wasExhausted != space.isExhausted()) {
            wasFull = space.isFull();
            wasExhausted = space.isExhausted();
            onGap();
        }
        long ticks = gapTicks.updateAndGet(before -> before < 0 ? before : before + 1);
        if (ticks <= 0 || (Long.bitCount(ticks) > 1 && ticks % MAX_GAP_BACKOFF_TICKS != 0)) {
            return false;
        }
        if (hasGaps.getAsBoolean()) {
            return true;
        }
        gapTicks.compareAndSet(ticks, -1);
        return false;
    }

    /** Records that the disk has failed or is full. Returns the exception that the caller must throw. */
    public ApiException failed(String what, IOException cause) {
        if (NoSpace.lacksDescriptors(cause)) {
            FileDescriptors.PROCESS.warn(what + " in " + path);
            return withoutDescriptors(what, cause);
        }
        if (space.isBehind(cause)) {
            LOG.debug("{}; no room in log directory {}", what, path, cause);
            space.onNoSpace();
            return full(what, cause);
        }
        // An interrupt closes the channel that the thread uses. The disk is not at fault.
        if (!(cause instanceof ClosedByInterruptException)) {
            takeOffline(what, cause);
        }
        return new ApiException(Errors.KAFKA_STORAGE_ERROR, what + " in dir " + path, cause);
    }

    /** Stops using the directory until the next start, even if the disk is only full. */
    public void takeOffline(String what, IOException cause) {
        if (offline.compareAndSet(false, true)) {
            LOG.error("{}; log directory {} is taken offline: {}", what, path, cause.toString());
            LOG.debug("Stack trace of the failure in log directory {}", path, cause);
            // After a failed fsync, the page cache may have records that the device never gets.
            withdrawStamp();
            onFailure.accept(this);
        }
    }

    /** Releases {@code .lock}. */
    @Override
    public synchronized void close() throws IOException {
        if (lockChannel != null) {
            eraseStamp();
            lockChannel.close();
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
