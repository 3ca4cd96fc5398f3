package io.barnabas.feature.encryption;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.KeyWrap;
import io.barnabas.storage.encryption.MasterKey.Wrapped;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyFileTest {
    private static final byte[] KEY = KeyWrap.newKey(new Random(1));
    private static final String ZEROS = "A".repeat(43) + "=";

    @TempDir
    Path folder;

    private Path file;
    private KeyFile keys;

    @BeforeEach
    void nameTheFile() {
        file = folder.resolve("master.keys");
        keys = new KeyFile(file);
    }

    @Test
    @Tag("slow")
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "It has no mkfifo")
    void shouldReportAFileThatHangsAsUnavailable() throws Exception {
        // Given: a named pipe without a writer, which blocks its reader
        assertEquals(0, new ProcessBuilder("mkfifo", file.toString()).start().waitFor());

        // When
        KeyUnavailableException thrown = assertThrows(KeyUnavailableException.class, () -> keys.wrap(KEY));
        // A writer that comes and goes releases the reader.
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)
                .close();

        // Then
        assertTrue(thrown.getMessage().contains(file + " has timed out"), thrown::getMessage);
    }

    @Test
    void shouldWrapWithTheNewestKeyAndUnwrapWithAny() throws IOException {
        // Given
        String first = KeyFile.create(file);
        Wrapped old = keys.wrap(KEY);

        // When
        String second = KeyFile.addKey(file);
        Wrapped current = keys.wrap(KEY);

        // Then
        assertNotEquals(first, second);
        assertEquals(first, old.masterKey());
        assertEquals(second, current.masterKey());
        assertEquals(first, keys.wrap(KEY, first).masterKey());
        assertThrows(KeyUnavailableException.class, () -> keys.wrap(KEY, "file:00000000"));
        assertArrayEquals(KEY, keys.unwrap(old));
        assertArrayEquals(KEY, keys.unwrap(current));
        if (!OS.WINDOWS.isCurrentOs()) {
            assertEquals("rw-------", mode());
        }
    }

    /** Log directories have the name, so it must stay the same in every release. */
    @Test
    void shouldReadAFileThatAnOperatorHasWritten() throws IOException {
        Files.writeString(file, "# ours\r\n\r\n  " + ZEROS + " # without a line end");
        Wrapped wrapped = keys.wrap(KEY);
        KeyFile.addKey(file);

        assertEquals("file:66687aad", wrapped.masterKey());
        assertArrayEquals(KEY, keys.unwrap(wrapped));
        assertNotEquals("file:66687aad", keys.wrap(KEY).masterKey());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void shouldKeepTheModeAndALinkWhenAddingAKey() throws IOException {
        KeyFile.create(file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);

        String name = KeyFile.addKey(link);

        assertEquals(name, keys.wrap(KEY).masterKey());
        assertEquals("r--r-----", mode());
        assertTrue(Files.isSymbolicLink(link));
    }

    @Test
    void shouldNeverLoseAKey() throws IOException {
        KeyFile.create(file);
        String content = Files.readString(file);
        Path ofAnotherCommand = Files.createFile(folder.resolve("master.keys.tmp"));

        assertThrows(FileAlreadyExistsException.class, () -> KeyFile.create(file));
        assertThrows(IOException.class, () -> KeyFile.addKey(file));

        assertEquals(content, Files.readString(file));
        assertTrue(Files.exists(ofAnotherCommand));
    }

    @Test
    void shouldSayWhichKeyIsMissingAndWhy() throws IOException {
        Files.writeString(file, ZEROS);
        Wrapped wrapped = keys.wrap(KEY);
        String subject = "The master key file:66687aad ";
        assertEquals(
                subject + "in " + file + " does not fit: the wrapped key was changed.",
                failure(new Wrapped(wrapped.masterKey(), "!" + wrapped.ciphertext())));

        Files.writeString(file, "#\n" + ZEROS.substring(4));
        assertEquals(
                subject + "is not available. Line 2 of " + file + " is no key of 32 bytes in Base64.",
                failure(wrapped));
        assertThrows(IOException.class, () -> KeyFile.addKey(file));

        Files.writeString(file, "# nothing");
        assertEquals(subject + "is not available. " + file + " has no key.", failure(wrapped));

        Files.delete(file);
        assertEquals(subject + "is not available. " + file + " does not exist.", failure(wrapped));

        KeyFile.create(file);
        assertEquals(subject + "is missing from " + file + ".", failure(wrapped));
    }

    private String failure(Wrapped wrapped) {
        return assertThrows(KeyUnavailableException.class, () -> keys.unwrap(wrapped))
                .getMessage();
    }

    private String mode() throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void shouldKeepItsKeysWhenAnEditorAddsAByteOrderMark(String encoding) throws IOException {
        // Given
        KeyFile.create(file);
        Wrapped old = keys.wrap(KEY);
        Files.write(file, ("\uFEFF" + Files.readString(file)).getBytes(encoding));

        // When
        KeyFile.addKey(file);

        // Then
        assertArrayEquals(KEY, keys.unwrap(old));
    }
}
