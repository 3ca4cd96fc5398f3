package io.barnabas.feature.audit;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A file of lines and its predecessors {@code NAME.1} to {@code NAME.9}, which only their owner may read. Not thread-safe.
 *
 * <p>Log4j's rolling file would not do: it hides failed writes, leaves half a line on a full disk, and sets no permissions. This one is open
 * only during a write, so an operator may move or delete it at any time.
 */
final class RollingFile {
    private static final int PARTS = 10;

    private static final Set<OpenOption> OPTIONS = Set.of(
            StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);

    private final Path path;
    private final long maxPartBytes;

    /**
     * Creates the file if it does not exist.
     *
     * @param maxBytes the limit for all parts together
     * @throws IOException if it cannot be written
     */
    RollingFile(Path path, long maxBytes) throws IOException {
        this.path = path;
        this.maxPartBytes = maxBytes / PARTS;
        open(path).close();
        if (isPosix(path)) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
        }
    }

    /** Opens a file, and creates it for its owner alone. */
    static FileChannel open(Path file) throws IOException {
        return FileChannel.open(file, OPTIONS, permissions(file, "rw-------"));
    }

    /** The attributes of a new file or directory. On Windows it inherits its permissions. */
    static FileAttribute<?>[] permissions(Path file, String permissions) {
        return isPosix(file)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    private static boolean isPosix(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    String name() {
        return path.getFileName().toString();
    }

    /**
     * Appends the lines, all or none.
     *
     * @param lines the lines without line breaks, which together are smaller than a part
     */
    void append(List<byte[]> lines) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(
                1 + lines.stream().mapToInt(line -> line.length + 1).sum());
        if (Files.exists(path) && Files.size(path) + bytes.capacity() > maxPartBytes) {
            roll();
        }
        try (FileChannel channel = open(path)) {
            long size = channel.size();
            if (size > 0 && !endsWithLineBreak(channel, size)) {
                // A crash has cut the last line, which must not damage the next one.
                bytes.put((byte) '\n');
            }
            lines.forEach(line -> bytes.put(line).put((byte) '\n'));
            bytes.flip();
            try {
                while (bytes.hasRemaining()) {
                    channel.write(bytes, size + bytes.position());
                }
            } catch (IOException e) {
                channel.truncate(size);
                throw e;
            }
        }
    }

    private static boolean endsWithLineBreak(FileChannel channel, long size) throws IOException {
        ByteBuffer last = ByteBuffer.allocate(1);
        channel.read(last, size - 1);
        return last.get(0) == '\n';
    }

    /** Renames only the parts before the first gap, so that the retries of a failed roll delete no further parts. */
    private void roll() throws IOException {
        int free = 1;
        while (free < PARTS - 1 && Files.exists(part(free))) {
            free++;
        }
        for (int number = free; number > 0; number--) {
            Files.move(part(number - 1), part(number), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** The paths that the parts can have, the newest first. Any thread may call this. */
    List<Path> parts() {
        return IntStream.range(0, PARTS).mapToObj(this::part).toList();
    }

    private Path part(int number) {
        return number == 0 ? path : path.resolveSibling(name() + "." + number);
    }
}
