package io.barnabas.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class PlatformFilesTest {
    private int attempts;

    @Test
    void shouldRepeatAChangeWhileAnotherProcessBlocksIt() throws IOException {
        // When
        PlatformFiles.change(
                () -> {
                    attempts++;
                    if (attempts == 1) {
                        throw new AccessDeniedException("topic-0");
                    } else if (attempts == 2) {
                        throw new FileSystemException("0.log", null, "The file is used by another process");
                    }
                },
                true);

        // Then
        assertEquals(3, attempts);
    }

    @Test
    void shouldNotRepeatWhereNoProcessCanBlockAChange() {
        // When
        assertThrows(AccessDeniedException.class, () -> PlatformFiles.change(this::failWithoutAccess, false));

        // Then
        assertEquals(1, attempts);
    }

    @Test
    void shouldNotRepeatWhatCannotSucceed() {
        // When
        assertThrows(NoSuchFileException.class, () -> PlatformFiles.change(this::failWithoutFile, true));

        // Then
        assertEquals(1, attempts);
    }

    private void failWithoutAccess() throws IOException {
        attempts++;
        throw new AccessDeniedException("topic-0");
    }

    private void failWithoutFile() throws IOException {
        attempts++;
        throw new NoSuchFileException("0.log");
    }
}
