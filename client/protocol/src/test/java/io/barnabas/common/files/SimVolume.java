package io.barnabas.common.files;

import io.barnabas.common.Time;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.NoSuchFileException;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The files of one device, and its faults. Paths are absolute, with slashes.
 *
 * <p>Like ext4 and XFS, it keeps creations, renames, deletions and truncations in a journal. A power failure loses any
 * number of the newest entries, and every fsync commits all entries. The content of a file is safe only after an fsync
 * of that file.
 *
 * <p>The page cache keeps a sector for twelve seconds after its last use. Any other read needs the device.
 */
public final class SimVolume extends FileStore {
    private static final long TOTAL_BYTES = 1L << 30;
    private static final long CACHED_NS = 12_000_000_000L;

    private final Time time;
    /** Undoes each entry of the journal that is not committed. */
    private final List<Runnable> journal = new ArrayList<>();

    private final Set<Inode> dirty = new LinkedHashSet<>();
    private final Inode root;
    private long committed;
    private long changes;
    private long usableBytes = TOTAL_BYTES;
    private int operationsUntilFailure = -1;
    private boolean dead;
    private Runnable failureListener;
    private Listener listener = new Listener() {};
    private long emptiedNs = Long.MIN_VALUE;
    private Consumer<String> deviceReadListener = read -> {};
    private Runnable stepListener = () -> {};

    /** Sees what reaches the files. */
    public interface Listener {
        /** The file has these bytes now. */
        default void onWritten(Inode file, long position, byte[] bytes) {}

        default void onTruncated(Inode file) {}

        /** The file is on the device, and its fsync has not returned yet. */
        default void onForced(Inode file) throws IOException {}

        /** The files are as the power failure has left them. */
        default void onPowerLoss() {}
    }

    /** A missing file is common, and a stack trace is slow. */
    private static final class Missing extends NoSuchFileException {
        private static final long serialVersionUID = 1L;

        Missing(String path) {
            super(path);
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }

    /** @param time gives files their modification times */
    public SimVolume(Time time) {
        this(time, null);
    }

    private SimVolume(Time time, Comparator<String> names) {
        this.time = time;
        this.root = new Inode(true, names);
    }

    /** Creates a volume that keeps the spelling of a name, but finds it in any case, as those of macOS and Windows do. */
    public static SimVolume ignoringCase(Time time) {
        return new SimVolume(time, String.CASE_INSENSITIVE_ORDER);
    }

    public void setListener(Listener newListener) {
        listener = newListener;
    }

    /** The listener gets a description of each read that is not served by the page cache. */
    public void setDeviceReadListener(Consumer<String> newListener) {
        deviceReadListener = newListener;
    }

    /**
     * The listener runs before and after each creation, truncation, rename and deletion, and when half of a write is done. An exception of
     * the listener ends the operation there, as a kill of the process does.
     */
    public void setStepListener(Runnable newListener) {
        stepListener = newListener;
    }

    /** The next read of any sector needs the device. Unflushed writes are not lost. */
    public void emptyPageCache() {
        emptiedNs = time.nanoseconds();
    }

    /** Grows with every change of a name or of content. */
    public long changes() {
        return changes;
    }

    /** The file or directory, null if there is none. It also works after a failure. */
    public Inode find(String path) {
        Inode found = root;
        for (int start = 1; found != null && start < path.length(); ) {
            int slash = path.indexOf('/', start);
            int end = slash < 0 ? path.length() : slash;
            found = found.children == null ? null : found.children.get(path.substring(start, end));
            start = end + 1;
        }
        return found;
    }

    // ---------------------------------------------------------------- faults

    /** Another program fills the volume. Writes use up the rest, and the last one is written in part. */
    public void fill(long leftBytes) {
        usableBytes = leftBytes;
    }

    /** The other program deletes its files. */
    public void makeRoom() {
        usableBytes = TOTAL_BYTES;
    }

    /**
     * The device fails after this many more changes and fsyncs. If the last one is a write, it is torn. From then on
     * nothing can be read or changed.
     *
     * @param onFailure runs at the start of the last operation
     */
    public void failAfter(int operations, Runnable onFailure) {
        if (!isFailing()) {
            failureListener = onFailure;
            operationsUntilFailure = operations;
        }
    }

    private boolean isFailed() {
        return operationsUntilFailure == 0;
    }

    /** Whether the device has failed, or is going to. */
    public boolean isFailing() {
        return operationsUntilFailure >= 0;
    }

    /** The device works again, with its data intact, unless it is dead. */
    public void repair() {
        operationsUntilFailure = dead ? 0 : -1;
    }

    /** A dead device fails at once, and a restart does not repair it. */
    public void setDead(boolean isDead) {
        dead = isDead;
        repair();
    }

    /** Commits the journal and flushes some of the files, like the kernel's write-back. */
    public void writeBack(Random random) {
        commit();
        for (Inode file : List.copyOf(dirty)) {
            if (random.nextInt(3) > 0) {
                flush(file);
            }
        }
    }

    /** Loses a random part of what was not flushed. */
    public void losePower(Random random) {
        int kept = random.nextInt(journal.size() + 1);
        while (journal.size() > kept) {
            journal.remove(journal.size() - 1).run();
        }
        commit();
        dirty.forEach(file -> file.losePower(random, committed));
        dirty.clear();
        changes++;
        listener.onPowerLoss();
    }

    /** Flushes all files and directories, as the command {@code sync} does. */
    public void flushAll() {
        commit();
        root.flushTree();
        dirty.clear();
    }

    /**
     * Loses all that POSIX allows a power failure to lose. The journal saves nothing: a name survives only after an fsync of its own
     * directory.
     */
    public void loseAllUnflushed() {
        root.revertTree();
        commit();
        dirty.clear();
        changes++;
        listener.onPowerLoss();
    }

    /** An operator deletes a directory for good, if it exists. */
    public void erase(String path) {
        if (find(path) != null) {
            link(find(path.substring(0, path.lastIndexOf('/'))), path, null);
            commit();
        }
    }

    /** Replaces the device with an empty one. */
    public void wipe() {
        root.children.clear();
        commit();
        dirty.clear();
        changes++;
        repair();
    }

    // ---------------------------------------------------------------- operations

    Inode get(String path) throws NoSuchFileException {
        Inode found = find(path);
        if (found == null) {
            throw new Missing(path);
        }
        return found;
    }

    Inode create(String path, boolean isDirectory) throws IOException {
        if (find(path) != null) {
            throw new FileAlreadyExistsException(path);
        }
        Inode parent = parentOf(path);
        stepListener.run();
        beginOperation();
        if (usableBytes == 0) {
            throw noSpace();
        }
        Inode created = new Inode(isDirectory, root.children.comparator());
        created.modifiedMs = time.milliseconds();
        journal.add(link(parent, path, created));
        stepListener.run();
        return created;
    }

    void delete(String path) throws IOException {
        throwIfNotEmpty(get(path), path);
        stepListener.run();
        beginOperation();
        journal.add(link(parentOf(path), path, null));
        stepListener.run();
    }

    void rename(String from, String to) throws IOException {
        Inode moved = get(from);
        Inode parent = parentOf(to);
        throwIfNotEmpty(find(to), to);
        stepListener.run();
        beginOperation();
        Runnable restoreSource = link(parentOf(from), from, null);
        Runnable restoreTarget = link(parent, to, moved);
        journal.add(() -> {
            restoreTarget.run();
            restoreSource.run();
        });
        stepListener.run();
    }

    void onRead(Inode file, int position, int length) {
        long nowNs = time.nanoseconds();
        if (!file.use(position, length, Math.max(emptiedNs, nowNs - CACHED_NS), nowNs)) {
            deviceReadListener.accept(length + " bytes at " + position + " of " + file);
        }
    }

    /** Returns the number of bytes written, which is less than requested if the volume becomes full or fails. */
    int write(Inode file, long position, ByteBuffer source) throws IOException {
        beginOperation();
        if (!source.hasRemaining()) {
            return 0;
        }
        if (usableBytes == 0) {
            throw noSpace();
        }
        int wanted = isFailed() ? (source.remaining() + 1) / 2 : source.remaining();
        byte[] bytes = new byte[(int) Math.min(wanted, usableBytes)];
        source.get(bytes);
        usableBytes -= bytes.length;
        file.write(Math.toIntExact(position), bytes, journalEnd(), stepListener);
        file.use((int) position, bytes.length, 0, time.nanoseconds());
        onChanged(file);
        listener.onWritten(file, position, bytes);
        return bytes.length;
    }

    void truncate(Inode file, long size) throws IOException {
        if (size < file.size()) {
            stepListener.run();
            beginOperation();
            // The file undoes it, together with its later writes.
            journal.add(() -> {});
            file.truncate((int) size, journalEnd());
            listener.onTruncated(file);
            onChanged(file);
            stepListener.run();
        }
    }

    void force(Inode file) throws IOException {
        beginOperation();
        commit();
        flush(file);
        listener.onForced(file);
    }

    void throwIfFailed() throws IOException {
        if (isFailed()) {
            throw new IOException("Input/output error");
        }
    }

    private void beginOperation() throws IOException {
        throwIfFailed();
        if (operationsUntilFailure > 0 && --operationsUntilFailure == 0) {
            failureListener.run();
        }
    }

    private static IOException noSpace() {
        return new IOException("No space left on device");
    }

    private static void throwIfNotEmpty(Inode inode, String path) throws DirectoryNotEmptyException {
        if (inode != null && inode.children != null && !inode.children.isEmpty()) {
            throw new DirectoryNotEmptyException(path);
        }
    }

    private Inode parentOf(String path) throws NoSuchFileException {
        return get(path.substring(0, path.lastIndexOf('/')));
    }

    /** Sets an entry of a directory, or removes it for null. Returns the action that undoes this. */
    private Runnable link(Inode parent, String path, Inode inode) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        Inode before = inode == null ? parent.children.remove(name) : parent.children.put(name, inode);
        if (inode != null) {
            inode.parent = parent;
            inode.name = name;
        }
        changes++;
        return () -> link(parent, path, before);
    }

    private void onChanged(Inode file) {
        file.modifiedMs = time.milliseconds();
        dirty.add(file);
        changes++;
    }

    private void flush(Inode file) {
        file.flush();
        dirty.remove(file);
    }

    private long journalEnd() {
        return committed + journal.size();
    }

    private void commit() {
        committed = journalEnd();
        journal.clear();
    }

    // ---------------------------------------------------------------- FileStore

    @Override
    public long getTotalSpace() {
        return TOTAL_BYTES;
    }

    @Override
    public long getUsableSpace() {
        return usableBytes;
    }

    @Override
    public long getUnallocatedSpace() {
        return usableBytes;
    }

    @Override
    public String name() {
        return "simulated";
    }

    @Override
    public String type() {
        return name();
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
        return false;
    }

    @Override
    public boolean supportsFileAttributeView(String name) {
        return false;
    }

    @Override
    public <V extends FileStoreAttributeView> V getFileStoreAttributeView(Class<V> type) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Object getAttribute(String attribute) {
        throw new UnsupportedOperationException();
    }
}
