package io.barnabas.storage.log.checkpoint;

import static java.util.Objects.requireNonNull;

import io.barnabas.storage.file.PlatformFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code .kafka_cleanshutdown} of a log directory. If it exists, the last shutdown was clean and no recovery
 * is necessary. It is deleted as soon as loading begins.
 */
public final class CleanShutdownFile {
    public static final String NAME = ".kafka_cleanshutdown";

    private static final Pattern BROKER_EPOCH = Pattern.compile("\"brokerEpoch\":(\\d{1,18})\\b");

    private final AtomicFile file;

    public CleanShutdownFile(Path directory) {
        this.file = new AtomicFile(directory.resolve(NAME));
    }

    public boolean exists() {
        return Files.exists(file.file());
    }

    /** The broker epoch in the marker; -1 if there is none. */
    public long brokerEpoch() throws IOException {
        String text = file.read();
        Matcher epoch = BROKER_EPOCH.matcher(text == null ? "" : text);
        return epoch.find() ? Long.parseLong(epoch.group(1)) : -1;
    }

    /**
     * Writes the marker.
     *
     * @param brokerEpoch the epoch of the broker's last registration (KIP-966). Apache's brokers write -1 with
     *     ZooKeeper
     */
    public void write(long brokerEpoch) throws IOException {
        file.write("{\"version\":0,\"brokerEpoch\":" + brokerEpoch + "}", true);
    }

    public void delete() throws IOException {
        if (Files.deleteIfExists(file.file())) {
            PlatformFiles.flushDirectory(
                    requireNonNull(file.file().toAbsolutePath().getParent()));
        }
    }
}
