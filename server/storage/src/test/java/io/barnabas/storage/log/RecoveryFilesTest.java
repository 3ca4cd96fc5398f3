package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The names of files are given without their leading zeros. */
class RecoveryFilesTest {
    private final SimVolume volume = new SimVolume(Time.SYSTEM);
    private final Path directory = new SimFileSystem(volume).getPath("/orders-0");

    @BeforeEach
    void createDirectory() throws IOException {
        Files.createDirectory(directory);
    }

    private Path file(String name) {
        return directory.resolve("0".repeat(20 - name.indexOf('.')) + name);
    }

    private void create(String... names) throws IOException {
        for (String name : names) {
            Files.write(file(name), new byte[0]);
        }
    }

    private List<String> settle(RecoveryFiles.Keys keys) throws IOException {
        return new RecoveryFiles(directory, "", keys)
                .settle(LogFileNames.list(directory)).stream()
                        .map(name -> name.replaceFirst("^0+(?=\\d)", ""))
                        .sorted()
                        .toList();
    }

    private List<String> settle() throws IOException {
        return settle(file -> null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"notes.tmp", "notes.deleted", "notes.cleaned", ".cleaned"})
    void shouldDeleteATemporaryFileOfAnyName(String name) throws IOException {
        create("0.log", "0.index");
        Files.write(directory.resolve(name), new byte[0]);

        assertEquals(List.of("0.index", "0.log"), settle());
    }

    @Test
    void shouldDeleteTheIndexOfADeletedSegmentUnlessAnotherHasReplacedIt() throws IOException {
        create("0.log.deleted", "0.index", "5.log.deleted", "5.log", "5.index", "7.index", "7.timeindex.deleted");

        assertEquals(List.of("5.index", "5.log", "7.index"), settle());
    }

    @Test
    void shouldKeepTheRollMarkOfTheSegmentBeforeASwap() throws IOException {
        create("0.log", "5.unflushed", "5.log", "5.log.swap");

        assertEquals(List.of("0.log", "5.log", "5.unflushed"), settle());
    }

    @Test
    void shouldCompleteOnlyTheSwapsBelowAnUnfinishedSegment() throws IOException {
        create("0.log.swap", "5.log.swap", "5.index.cleaned", "7.log.swap");

        assertEquals(List.of("0.log"), settle());
    }

    @ParameterizedTest
    @ValueSource(strings = {"notes.cleaned", "0.cleaned", "00000000000000000000.notes.cleaned"})
    void shouldCompleteASwapBesideAForeignFileThatLooksUnfinished(String name) throws IOException {
        // Given the only copy of segment 0
        create("0.log.deleted", "0.log.swap");
        Files.write(directory.resolve(name), new byte[0]);

        // When, then
        assertEquals(List.of("0.log"), settle());
    }

    @ParameterizedTest
    @ValueSource(strings = {"copy.log.swap", "0.old.log.swap"})
    void shouldNotTakeAForeignFileForASwap(String name) throws IOException {
        // Given
        create("0.log");
        Files.write(directory.resolve(name), new byte[0]);
        Files.write(directory.resolve("partition.metadata"), new byte[0]);

        // When, then
        assertEquals(List.of("0.log", name, "partition.metadata"), settle());
    }

    @Test
    void shouldReplaceTheSegmentsThatASwapCoversAndKeepTheirSnapshots() throws IOException {
        // Given a swap with the offsets 2 to 5
        create("0.log", "2.log", "2.txnindex", "2.index.swap", "5.log", "5.snapshot", "6.log");
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE).baseOffset(5);
        ByteBuffer bytes = batch.append(0, new byte[1], new byte[1]).build().buffer();
        try (FileChannel swap =
                FileChannel.open(file("2.log.swap"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            swap.write(bytes);
        }

        // When, then
        assertEquals(List.of("0.log", "2.index", "2.log", "5.snapshot", "6.log"), settle());
    }

    @ParameterizedTest
    @CsvSource({
        "0.log 0.index 0.log.swap 0.index.cleaned, 0.index 0.log",
        "0.log.deleted 0.log.swap 0.index.swap 0.txnindex.swap, 0.index 0.log 0.txnindex"
    })
    void shouldLeaveTheSameFilesIfItIsKilledAfterEachChange(String found, String left) throws IOException {
        // Given
        create(found.split(" "));

        // When
        List<String> settled = null;
        while (settled == null) {
            long changes = volume.changes();
            volume.setStepListener(() -> {
                if (volume.changes() > changes) {
                    throw new IllegalStateException("Killed");
                }
            });
            try {
                settled = settle();
            } catch (IllegalStateException e) {
                assertEquals("Killed", e.getMessage());
            }
        }

        // Then
        assertEquals(List.of(left.split(" ")), settled);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.log", "5.log.swap"})
    void shouldChangeNothingIfAKeyDoesNotFit(String name) throws IOException {
        create("0.log", "5.log.swap", "7.log.deleted");

        assertThrows(
                IOException.class,
                () -> settle(file -> {
                    if (file.equals(file(name))) {
                        throw new IOException("The key does not fit");
                    }
                    return null;
                }));

        assertTrue(Files.exists(file("7.log.deleted")));
    }
}
