package io.barnabas.common.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingFilesTest {
    @Test
    void shouldReadAFileOnlyUpToTheLimit(@TempDir Path dir) throws IOException {
        int limit = 16 * 1024 * 1024;
        Path file = Files.write(dir.resolve("store"), new byte[limit]);
        assertEquals(limit, SettingFiles.read(file).length);

        Files.write(file, new byte[1], StandardOpenOption.APPEND);

        assertEquals(
                "it has more than 16 MiB",
                assertThrows(FileSystemException.class, () -> SettingFiles.read(file))
                        .getReason());
    }
}
