package io.barnabas.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageCacheTest {
    private static final int BYTES = 300_000;
    private static final String NO_COLD_PAGES = "skipped: this file system does not show which pages are cached";

    @Test
    void shouldNeitherExtendAShorterFileNorLeaveItMapped(@TempDir Path directory) throws IOException {
        Path path = Files.write(directory.resolve("segment"), new byte[BYTES]);
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            PageCache.load(path, file, 1, BYTES - 1);
            PageCache.load(path, file, 1, 2 * BYTES);
            PageCache.load(directory.resolve("renamed"), file, 0, BYTES);

            assertEquals(BYTES, file.size());
            Path mappings = Path.of("/proc/self/maps");
            assertFalse(Files.exists(mappings) && Files.readString(mappings).contains(path.toString()));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The broker samples the page cache only on Linux")
    void shouldLoadAGapBetweenCachedPages(int missing, @TempDir(factory = TempDirFactory.Standard.class) Path directory)
            throws IOException {
        // Given a file with a hole, whose pages are not cached before they are read
        assumeTrue(Files.getFileStore(directory).type().matches("ext4|xfs|btrfs"), NO_COLD_PAGES);
        int partBytes = 256 * 1024;
        Path path = Files.createFile(directory.resolve("segment"));
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            for (long part = 0; part < 5; part++) {
                file.write(ByteBuffer.allocate(part == missing ? 0 : partBytes), part * partBytes);
            }
            MappedByteBuffer range = file.map(FileChannel.MapMode.READ_ONLY, 0, 4L * partBytes);
            assumeFalse(range.isLoaded(), NO_COLD_PAGES);

            // When
            PageCache.load(path, file, 0, range.limit());

            // Then
            assertTrue(range.isLoaded());
        }
    }
}
