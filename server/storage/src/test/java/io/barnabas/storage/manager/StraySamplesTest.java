package io.barnabas.storage.manager;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Samples;
import io.barnabas.common.Uuid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StraySamplesTest {
    @Test
    void shouldKeepTheNoteOfAReplacedLog(@TempDir Path dir) throws IOException {
        // Given
        Path sample = Samples.FIRST.path("log-dir/rare-0." + "0".repeat(32) + "-stray");
        Path again = Files.createDirectory(dir.resolve(sample.getFileName()));
        var note = new ReplacedLog(10, 20, 3);

        // When
        note.write(again, new Uuid(3, 4));

        // Then
        assertEquals(Optional.of(note), ReplacedLog.read(sample, new Uuid(3, 4)));
        assertEquals(Files.readString(sample.resolve("replaced")), Files.readString(again.resolve("replaced")));
    }
}
