package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.ApiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A log whose offset index cannot be opened. A test cannot use up the descriptors of its JVM. So the file is missing, and
 * its path brings the system's words into the exception.
 */
class LogWithoutDescriptorsTest {
    private static final Map<String, String> DENSE_INDEX = Map.of("index.interval.bytes", "1");

    private LogFixture fixture;
    private UnifiedLog log;
    private Path index;
    private Path hiddenIndex;

    @BeforeEach
    void setUp(@TempDir Path root) throws IOException {
        fixture = new LogFixture(root.resolve("Too many open files"));
        UnifiedLog before = fixture.create(DENSE_INDEX);
        for (int i = 0; i < 3; i++) {
            fixture.append(before, 1, 10);
        }
        before.close();
        log = fixture.loadClean(DENSE_INDEX, 3);
        index = fixture.directory().resolve("00000000000000000000.index");
        hiddenIndex = root.resolve("hidden");
        Files.move(index, hiddenIndex);
    }

    @Test
    void shouldAppendEachOffsetOnceAndKeepTheDirectory() throws IOException {
        for (int i = 0; i < 3; i++) {
            fixture.append(log, 1, 10);
        }

        Files.move(hiddenIndex, index);
        assertEquals(List.of(0L, 1L, 2L, 3L, 4L, 5L), LogFixture.offsets(log, 0));
        assertFalse(fixture.dir.isOffline());
    }

    @Test
    void shouldNotContinueWithAHalfTruncatedLog() throws IOException {
        // A truncation would build a missing index again. A directory cannot be opened either.
        Files.createDirectory(index);

        assertThrows(ApiException.class, () -> log.truncateTo(1));

        assertTrue(fixture.dir.isOffline());
    }
}
