package io.barnabas.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageCacheTest {
    private static final int BYTES = 300_000;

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
}
