package io.barnabas.storage.encryption;

import io.barnabas.common.NewerFormatException;
import io.barnabas.storage.encryption.MasterKey.Wrapped;
import io.barnabas.storage.log.checkpoint.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The file {@code encryption.key} in a partition's directory: a version, the name of the master key and the wrapped key, each on a line.
 * Version 1 has a further line for each older key.
 *
 * @param olderKeys each wrapped by the present topic key, in Base64. So a log needs only one master key, and one call of it
 */
public record TopicKeyFile(Wrapped wrapped, List<String> olderKeys) {
    /** The name of the file. */
    public static final String NAME = "encryption.key";

    private static final int FIXED_LINES = 3;

    /**
     * Reads the key file of a partition. Returns empty if there is none.
     *
     * @throws KeyUnavailableException if it has another format
     */
    public static Optional<TopicKeyFile> read(Path partitionDirectory) throws IOException {
        Path file = partitionDirectory.resolve(NAME);
        String content = new AtomicFile(file).read();
        if (content == null) {
            return Optional.empty();
        }
        List<String> lines = content.lines().toList();
        if (!lines.isEmpty() && lines.get(0).matches("[2-9]|[1-9]\\d{1,8}")) {
            throw new KeyUnavailableException(new NewerFormatException(file, Long.parseLong(lines.get(0))));
        }
        if (lines.size() < FIXED_LINES || !lines.get(0).equals(version(lines.size() - FIXED_LINES))) {
            throw new KeyUnavailableException(file + " is no key file of version 0 or 1.");
        }
        return Optional.of(
                new TopicKeyFile(new Wrapped(lines.get(1), lines.get(2)), lines.subList(FIXED_LINES, lines.size())));
    }

    /** Writes the key file and forces it to the device. */
    public void write(Path partitionDirectory) throws IOException {
        List<String> lines = new ArrayList<>(List.of(version(olderKeys.size()), masterKey(), wrapped.ciphertext()));
        lines.addAll(olderKeys);
        new AtomicFile(partitionDirectory.resolve(NAME)).write(String.join("\n", lines) + "\n", true);
    }

    /** The name of the master key that the directory needs. */
    public String masterKey() {
        return wrapped.masterKey();
    }

    private static String version(int olderKeys) {
        return olderKeys == 0 ? "0" : "1";
    }
}
