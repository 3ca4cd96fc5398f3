package io.barnabas.feature.encryption;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads a small file with keys or a token. */
final class SecretFile {
    private static final int MAX_BYTES = 1024 * 1024;

    private SecretFile() {}

    /**
     * Reads the file, with one character for each byte.
     *
     * @throws IOException with a sentence that names the file
     */
    static String read(Path file) throws IOException {
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(MAX_BYTES + 1);
        } catch (NoSuchFileException e) {
            throw new IOException(file + " does not exist.", e);
        } catch (AccessDeniedException e) {
            throw new IOException("The user " + System.getProperty("user.name") + " may not read " + file + ".", e);
        } catch (IOException e) {
            throw new IOException(file + " cannot be read: " + e.getMessage() + ".", e);
        }
        if (content.length > MAX_BYTES) {
            throw new IOException(file + " has more than " + MAX_BYTES + " bytes.");
        }
        return new String(content, ISO_8859_1);
    }
}
