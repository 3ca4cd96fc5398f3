package io.barnabas.storage.tier;

import static java.nio.file.FileVisitOption.FOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.storage.file.PlatformFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.function.Consumer;

/** Keeps objects as files in a folder, such as a network mount. It never creates the folder itself. */
final class FolderStore implements ObjectStore {
    /** Ends the name of a file while it is written. Deleting the key also deletes what a crash has left of it. */
    static final String UNFINISHED = ".tmp";

    private static final int BUFFER_BYTES = 128 * 1024;

    private final Path root;
    private final boolean isPrivate;

    FolderStore(Path root) {
        this(root, false);
    }

    /** @param isPrivate whether only their owner may read new files and folders. Otherwise the umask decides */
    FolderStore(Path root, boolean isPrivate) {
        this.root = root;
        this.isPrivate =
                isPrivate && root.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private FileAttribute<?>[] ifPrivate(String permissions) {
        return isPrivate
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    @Override
    public void put(String key, long sizeBytes, Content content) throws IOException {
        requireRoot();
        Path file = root.resolve(key);
        Path folder = requireNonNull(file.getParent());
        Path unfinished = root.resolve(key + UNFINISHED);
        try (InputStream in = content.open()) {
            try {
                createFolder(folder);
                write(unfinished, sizeBytes, in);
                PlatformFiles.rename(unfinished, file);
            } catch (AccessDeniedException e) {
                throw new IOException(
                        "The user " + System.getProperty("user.name") + " may not write " + e.getFile()
                                + ". Change the owner or the permissions of the folder.",
                        e);
            } finally {
                PlatformFiles.deleteIfExists(unfinished);
            }
        }
        PlatformFiles.flushDirectory(folder);
    }

    private void write(Path file, long sizeBytes, InputStream in) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, Set.of(CREATE, TRUNCATE_EXISTING, WRITE), ifPrivate("rw-------"))) {
            OutputStream out = Channels.newOutputStream(channel);
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int read; (read = in.read(buffer)) >= 0; ) {
                out.write(buffer, 0, read);
            }
            if (channel.size() != sizeBytes) {
                throw new IOException("The source of " + file + " has changed during the copy");
            }
            assert ThreadRules.mayBlock();
            channel.force(true);
        }
    }

    /** Flushes each parent even if the folder exists: its creator may have crashed before it did so. */
    private void createFolder(Path folder) throws IOException {
        if (folder.equals(root)) {
            return;
        }
        Path parent = requireNonNull(folder.getParent());
        createFolder(parent);
        try {
            Files.createDirectory(folder, ifPrivate("rwx------"));
        } catch (FileAlreadyExistsException expected) {
            // An earlier object is in it.
        }
        PlatformFiles.flushDirectory(parent);
    }

    @Override
    public InputStream get(String key, long position, long length) throws IOException {
        return new RangeStream(FileChannel.open(root.resolve(key), READ), position, position + length);
    }

    @Override
    public void delete(String key) throws IOException {
        requireRoot();
        Path file = root.resolve(key);
        PlatformFiles.deleteIfExists(root.resolve(key + UNFINISHED));
        PlatformFiles.deleteIfExists(file);
        Path folder = requireNonNull(file.getParent());
        while (!folder.equals(root) && deleteIfEmpty(folder)) {
            folder = requireNonNull(folder.getParent());
        }
        flushNearest(folder);
    }

    /** Another deletion may have emptied and removed the folder meanwhile. Then its parent has the change. */
    private void flushNearest(Path folder) throws IOException {
        try {
            PlatformFiles.flushDirectory(folder);
        } catch (NoSuchFileException e) {
            if (folder.equals(root)) {
                throw e;
            }
            flushNearest(requireNonNull(folder.getParent()));
        }
    }

    /** A put that loses its new folder to this call fails, and its segment is copied again. */
    private static boolean deleteIfEmpty(Path folder) {
        if (Files.isSymbolicLink(folder)) {
            // It could be deleted although its target has objects.
            return false;
        }
        try {
            Files.deleteIfExists(folder);
            return true;
        } catch (IOException notEmpty) {
            return false;
        }
    }

    @Override
    public void list(String folder, Consumer<Entry> consumer) throws IOException {
        requireRoot();
        Files.walkFileTree(root.resolve(folder), Set.of(FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                String key = root.relativize(file)
                        .toString()
                        .replace(root.getFileSystem().getSeparator(), "/");
                consumer.accept(new Entry(
                        key, attributes.size(), attributes.lastModifiedTime().toMillis()));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
    }

    @Override
    public boolean isMounted() {
        return true;
    }

    private void requireRoot() throws IOException {
        if (!Files.isDirectory(root)) {
            throw new IOException(
                    "The folder " + root
                            + " does not exist. Mount its volume. If the cluster has no remote segments yet, create the folder.");
        }
    }

    private static final class RangeStream extends BulkStream {
        private final FileChannel file;
        private final long end;
        private long position;

        RangeStream(FileChannel file, long position, long end) {
            this.file = file;
            this.position = position;
            this.end = end;
        }

        @Override
        protected int readSome(byte[] target, int offset, int length) throws IOException {
            if (position == end) {
                return -1;
            }
            // The JDK keeps a native buffer of the size of each thread's largest read.
            int size = (int) Math.min(Math.min(length, BUFFER_BYTES), end - position);
            int read = file.read(ByteBuffer.wrap(target, offset, size), position);
            position += Math.max(read, 0);
            return read;
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
