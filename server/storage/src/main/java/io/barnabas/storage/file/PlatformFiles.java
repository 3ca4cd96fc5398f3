package io.barnabas.storage.file;

import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Sleep;
import io.barnabas.common.concurrent.ThreadRules;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Renames, resizes and deletes files of a log, and makes their names durable.
 *
 * <p>On Windows a process that has opened a file can block its rename and its deletion. Virus scanners and backups do so for
 * a moment. There an operation is repeated for up to a second before it fails.
 */
public final class PlatformFiles {
    private static final boolean WINDOWS = File.separatorChar == '\\';
    private static final int ATTEMPTS = 50;
    private static final long BACKOFF_MS = 20;

    /** A change that has no effect if it fails. */
    @FunctionalInterface
    public interface Change {
        void run() throws IOException;
    }

    private PlatformFiles() {}

    /** Gives a file or directory another name in one step. It replaces a file of that name. */
    public static void rename(Path from, Path to) throws IOException {
        change(() -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE), WINDOWS);
    }

    /**
     * Lets {@link #rename} take the name of an obsolete file that readers may still have open. Windows cannot replace such a file, and
     * may keep its name after a deletion. So there it first gets a unique name with the same suffix.
     */
    public static void freeName(Path file) throws IOException {
        if (isOnWindowsDisk(file) && Files.isRegularFile(file)) {
            Path aside = file.resolveSibling(Uuid.randomUuid() + "-" + file.getFileName());
            try {
                rename(file, aside);
                deleteIfExists(aside);
            } catch (NoSuchFileException e) {
                // Another thread has just deleted it.
            }
        }
    }

    /**
     * Renames a directory with files that may be open.
     *
     * @param closeFiles closes the files until their next use. It is called on Windows only, which cannot rename a directory
     *     while a file in it is open.
     */
    public static void renameInUse(Path from, Path to, Change closeFiles) throws IOException {
        Change rename = () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        change(
                WINDOWS
                        ? () -> {
                            closeFiles.run();
                            rename.run();
                        }
                        : rename,
                WINDOWS);
    }

    /** Whether an operation has failed because a file or its directory does not exist. */
    public static boolean isMissing(IOException failure) {
        // Only resize() throws the second one, and also for other reasons.
        return failure instanceof NoSuchFileException
                || (failure instanceof FileNotFoundException
                        && String.valueOf(failure.getMessage()).contains("No such file"));
    }

    public static void deleteIfExists(Path file) throws IOException {
        change(() -> Files.deleteIfExists(file), WINDOWS);
    }

    /** Deletes a directory with all that is in it, if it exists. */
    public static void deleteTree(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        List<Path> paths;
        try (Stream<Path> tree = Files.walk(directory)) {
            paths = new ArrayList<>(tree.toList());
        }
        for (int i = paths.size() - 1; i >= 0; i--) {
            deleteIfExists(paths.get(i));
        }
    }

    /** Gives a file these sizes in bytes, one after the other. A missing file is created, and added bytes are zeros. */
    public static void resize(Path file, long... sizes) throws IOException {
        if (file.getFileSystem() == FileSystems.getDefault()) {
            // A channel can extend a file only with a write, which takes a block of the disk for each empty index.
            try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
                for (long size : sizes) {
                    out.setLength(size);
                }
            }
            return;
        }
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (long size : sizes) {
                if (out.truncate(size).size() < size) {
                    out.write(ByteBuffer.allocate(1), size - 1);
                }
            }
        }
    }

    /** Makes the names in a directory survive a crash of the machine. Windows has no operation for this. */
    public static void flushDirectory(Path directory) throws IOException {
        if (!isOnWindowsDisk(directory)) {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                assert ThreadRules.mayBlock();
                channel.force(true);
            }
        }
    }

    /** Another file system, such as a simulated one, behaves the same on every platform. */
    private static boolean isOnWindowsDisk(Path path) {
        return path.getFileSystem().getSeparator().equals("\\");
    }

    /**
     * Runs a change, and optionally retries it while another process blocks it.
     *
     * @param repeat whether other processes can block the change for a moment
     */
    static void change(Change change, boolean repeat) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                change.run();
                return;
            } catch (FileSystemException e) {
                if (!repeat || !isBlocked(e) || attempt == ATTEMPTS) {
                    throw e;
                }
                Sleep.unlessInterrupted(BACKOFF_MS);
            }
        }
    }

    /**
     * Whether the failure may come from another process that has the file open. A deleted file keeps its name, and a sharing violation has
     * no class of its own.
     */
    private static boolean isBlocked(FileSystemException failure) {
        return failure instanceof AccessDeniedException
                || failure instanceof DirectoryNotEmptyException
                || failure.getClass() == FileSystemException.class;
    }
}
