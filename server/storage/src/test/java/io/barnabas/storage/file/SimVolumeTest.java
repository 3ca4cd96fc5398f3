package io.barnabas.storage.file;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import io.barnabas.storage.log.checkpoint.AtomicFile;
import io.barnabas.storage.space.NoSpace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A volume that is too kind would hide bugs, and one that is too cruel would invent them. */
class SimVolumeTest {
    private static final String MISSING = "missing";

    private interface Work {
        void on(Path file) throws IOException;
    }

    private static Path file(SimVolume volume) {
        return new SimFileSystem(volume).getPath("/file");
    }

    /** Returns every content that the file had after a power failure, in many attempts. */
    private static Set<String> afterPowerFailures(Work work) throws IOException {
        Set<String> contents = new TreeSet<>();
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            SimVolume volume = new SimVolume(Time.SYSTEM);
            Path file = file(volume);
            work.on(file);
            volume.losePower(random);
            contents.add(Files.exists(file) ? Files.readString(file) : MISSING);
        }
        return contents;
    }

    @Test
    void shouldKeepWhatIsFlushed() throws IOException {
        assertEquals(Set.of("new"), afterPowerFailures(file -> {
            new AtomicFile(file).write("old", true);
            new AtomicFile(file).write("new", true);
        }));
    }

    @Test
    void shouldLoseNamesAndContentThatAreNotFlushed() throws IOException {
        assertEquals(Set.of(MISSING, "", "\0\0\0", "new"), afterPowerFailures(file -> new AtomicFile(file)
                .write("new", false)));
    }

    @Test
    void shouldUndoARenameOrLoseTheNewContent() throws IOException {
        assertEquals(Set.of("old", "", "\0\0\0", "new"), afterPowerFailures(file -> {
            new AtomicFile(file).write("old", true);
            new AtomicFile(file).write("new", false);
        }));
    }

    @Test
    void shouldKeepInTheWorstCaseOnlyNamesAndContentWithAnFsyncOfTheirOwn() throws IOException {
        // Given
        SimVolume volume = new SimVolume(Time.SYSTEM);
        Path file = Files.writeString(file(volume), "old");
        Path directory = Files.createDirectory(file.resolveSibling("directory"));
        volume.flushAll();
        Files.writeString(file, "new");
        Path renamed = Files.move(file, file.resolveSibling("renamed"));
        new AtomicFile(directory.resolve("flushed")).write("kept", true);

        // When
        volume.loseAllUnflushed();

        // Then
        assertEquals("old", Files.readString(file));
        assertFalse(Files.exists(renamed));
        assertEquals("kept", Files.readString(directory.resolve("flushed")));
    }

    @Test
    void shouldTearAWriteAtASectorAndKeepALaterWrite() throws IOException {
        // When
        Set<String> contents = afterPowerFailures(file -> {
            try (FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                out.write(ByteBuffer.wrap("a".repeat(100).getBytes(US_ASCII)));
                out.write(ByteBuffer.wrap("b".getBytes(US_ASCII)));
            }
        });

        // Then
        assertTrue(contents.contains("a".repeat(64)));
        assertTrue(contents.contains("a".repeat(64) + "\0".repeat(36) + "b"));
    }

    @Test
    void shouldTakeAStepAroundEachChangeOfANameAndWithinEachWrite() throws IOException {
        // Given
        SimVolume volume = new SimVolume(Time.SYSTEM);
        List<String> states = new ArrayList<>();
        volume.setStepListener(() -> states.add(volume.find("/").children().values().stream()
                .map(file -> file + "=" + US_ASCII.decode(file.content()))
                .findAny()
                .orElse(MISSING)));

        // When
        new AtomicFile(file(volume)).write("abcd", false);

        // Then
        assertEquals(List.of(MISSING, "/file.tmp=", "/file.tmp=ab", "/file.tmp=abcd", "/file=abcd"), states);
    }

    @Test
    void shouldWriteAsMuchAsFits() throws IOException {
        // Given
        SimVolume volume = new SimVolume(Time.SYSTEM);
        volume.fill(3);

        // When
        IOException failure = assertThrows(IOException.class, () -> Files.writeString(file(volume), "abcdef"));

        // Then
        assertTrue(NoSpace.isIn(failure));
        assertEquals("abc", Files.readString(file(volume)));
    }

    @Test
    void shouldTearTheWriteDuringWhichItFails() throws IOException {
        // Given
        SimVolume volume = new SimVolume(Time.SYSTEM);
        volume.failAfter(2, () -> {});

        // When
        assertThrows(IOException.class, () -> Files.writeString(file(volume), "abcdef"));

        // Then
        assertThrows(IOException.class, () -> Files.readString(file(volume)));
        volume.repair();
        assertEquals("abc", Files.readString(file(volume)));
    }
}
