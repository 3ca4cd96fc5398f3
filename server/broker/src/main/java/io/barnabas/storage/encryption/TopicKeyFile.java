package io.barnabas.storage.encryption;

import io.barnabas.storage.encryption.MasterKey.Wrapped;
import io.barnabas.storage.log.checkpoint.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The file {@code encryption.key} in a partition's directory: a version, the name of the master key and the wrapped key, each on a line. */
public final class TopicKeyFile {
    /** The name of the file. */
    public static final String NAME = "encryption.key";

    private static final String VERSION = "0";

    private TopicKeyFile() {}

    /**
     * Empty if there is no such file.
     *
     * @throws KeyUnavailableException if it has another format
     */
    public static Optional<Wrapped> read(Path partitionDirectory) throws IOException {
        Path file = partitionDirectory.resolve(NAME);
        String content = new AtomicFile(file).read();
        if (content == null) {
            return Optional.empty();
        }
        List<String> lines = content.lines().toList();
        if (lines.size() != 3 || !lines.get(0).equals(VERSION)) {
            throw new KeyUnavailableException(file + " is no key file of version " + VERSION + ".");
        }
        return Optional.of(new Wrapped(lines.get(1), lines.get(2)));
    }

    /** It is on the device when this returns. */
    public static void write(Path partitionDirectory, Wrapped key) throws IOException {
        new AtomicFile(partitionDirectory.resolve(NAME))
                .write(VERSION + "\n" + key.masterKey() + "\n" + key.ciphertext() + "\n", true);
    }
}
