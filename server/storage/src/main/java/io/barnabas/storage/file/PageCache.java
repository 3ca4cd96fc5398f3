package io.barnabas.storage.file;

import io.barnabas.common.concurrent.ThreadRules;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Loads parts of files into the operating system's page cache, and estimates how long they stay there. */
public final class PageCache {
    /** The time for which bytes count as cached after they were written or loaded. */
    public static final long LIFETIME_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int BUFFER_BYTES = 64 * 1024;

    private PageCache() {}

    /** Whether bytes that were written or loaded at this monotonic time still count as cached. */
    public static boolean stillHas(long usedNs, long nowNs) {
        return nowNs - usedNs < LIFETIME_NS;
    }

    /**
     * Waits until a part of a file is cached, as far as the file goes.
     *
     * @param path the name of the open file, as far as it is known
     */
    public static void load(Path path, FileChannel file, long position, long bytes) throws IOException {
        assert ThreadRules.mayBlock();
        boolean isSent = bytes > BUFFER_BYTES && path.getFileSystem() == FileSystems.getDefault() && Linux.canSend();
        if (isSent && Linux.isCached(path, position, bytes)) {
            return;
        }
        ByteBuffer buffer = ByteBuffer.allocate(isSent ? 0 : (int) Math.min(bytes, BUFFER_BYTES));
        for (long done = 0; done < bytes; ) {
            long loaded = isSent
                    ? file.transferTo(position + done, bytes - done, Linux.NULL_DEVICE)
                    : file.read(buffer.clear().limit((int) Math.min(bytes - done, BUFFER_BYTES)), position + done);
            if (loaded <= 0) {
                return;
            }
            done += loaded;
        }
    }

    /**
     * Two ways around a copy on Linux. A sendfile to {@code /dev/null} loads pages. For pages that are there already, that would add
     * a quarter to the CPU time of their fetch, so mincore checks a sample first.
     */
    private static final class Linux {
        /** The first Java that warns about the use of {@code sun.misc.Unsafe}. */
        private static final int JAVA_WITHOUT_UNSAFE = 24;

        /** The distance between the pages of the sample. The kernel evicts in the order of use, so smaller gaps are rare. */
        private static final int SAMPLE_SPACING_BYTES = 256 * 1024;

        /** Null on other systems. It stays open. */
        static final @Nullable FileChannel NULL_DEVICE = openNullDevice(FileSystems.getDefault());

        /** Null if mappings cannot be ended. They would then keep deleted segments on the disk until a garbage collection. */
        private static final @Nullable Unmapper UNMAPPER = findUnmapper();

        private record Unmapper(Object unsafe, Method invokeCleaner) {}

        private static @Nullable FileChannel openNullDevice(FileSystem system) {
            if (!System.getProperty("os.name").equals("Linux")) {
                return null;
            }
            Path device = system.getPath("/dev/null");
            try {
                return Files.isRegularFile(device) ? null : FileChannel.open(device, StandardOpenOption.WRITE);
            } catch (IOException e) {
                return null;
            }
        }

        private static @Nullable Unmapper findUnmapper() {
            if (Runtime.version().feature() >= JAVA_WITHOUT_UNSAFE) {
                return null;
            }
            try {
                Class<?> unsafe = Class.forName("sun.misc.Unsafe");
                Field instance = unsafe.getDeclaredField("theUnsafe");
                instance.setAccessible(true);
                return new Unmapper(instance.get(null), unsafe.getMethod("invokeCleaner", ByteBuffer.class));
            } catch (ReflectiveOperationException | RuntimeException e) {
                return null;
            }
        }

        static boolean canSend() {
            return NULL_DEVICE != null && NULL_DEVICE.isOpen();
        }

        /** False in doubt. No byte of the mapping is touched, so a concurrent truncation causes no SIGBUS. */
        static boolean isCached(Path path, long position, long bytes) {
            if (UNMAPPER == null) {
                return false;
            }
            // A channel of its own, because mapping a writable one would extend a file that was just truncated.
            try (FileChannel readOnly = FileChannel.open(path, StandardOpenOption.READ)) {
                MappedByteBuffer mapping = readOnly.map(FileChannel.MapMode.READ_ONLY, position, bytes);
                try {
                    // From the end, because the search for the position has loaded the first page.
                    for (int at = mapping.limit() - 1; at >= 0; at -= SAMPLE_SPACING_BYTES) {
                        if (!mapping.slice(at, 1).isLoaded()) {
                            return false;
                        }
                    }
                    return true;
                } finally {
                    UNMAPPER.invokeCleaner().invoke(UNMAPPER.unsafe(), mapping);
                }
            } catch (IOException | ReflectiveOperationException e) {
                return false;
            }
        }
    }
}
