package io.barnabas.common.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Reads files with keys or certificates. A client can name any file in a dynamic setting, even {@code /dev/zero}. So the size is limited,
 * and callers must not repeat the message of a parser, which can quote the content.
 */
public final class SettingFiles {
    private static final int MAX_BYTES = 16 * 1024 * 1024;

    private static final Pattern KEY_MATERIAL =
            Pattern.compile("(?i)password.encoder(.old)?.secret|delegation.token.(secret|master).key");

    private SettingFiles() {}

    /**
     * Whether keys are derived from the setting or variable of this name. A byte order mark in its file stays a part of the secret, as in
     * Apache Kafka, because the passwords and tokens that were stored with it would not open otherwise.
     */
    public static boolean isKeyMaterial(String name) {
        return KEY_MATERIAL.matcher(name).find();
    }

    /** Returns the text of a file like {@link #read}, without byte order marks. Invalid UTF-8 is replaced, because PEM allows any comment. */
    public static String text(Path file) throws IOException {
        return new String(TextFiles.cleaned(file.toString(), read(file)), UTF_8);
    }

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
