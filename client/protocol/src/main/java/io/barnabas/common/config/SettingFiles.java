package io.barnabas.common.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads files with keys or certificates. A client can name any file in a dynamic setting, even {@code /dev/zero}. So the size is limited,
 * and callers must not repeat the message of a parser, which can quote the content.
 */
public final class SettingFiles {
    private static final int MAX_BYTES = 16 * 1024 * 1024;

    private SettingFiles() {}

    /**
     * Returns the content of a file.
     *
     * @throws FileSystemException if it cannot be opened, or has more than 16 MiB
     */
    public static byte[] read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(MAX_BYTES);
            if (in.read() >= 0) {
                throw new FileSystemException(file.toString(), null, "it has more than 16 MiB");
            }
            return content;
        }
    }
}
