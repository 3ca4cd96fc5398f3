package io.barnabas.storage.log.checkpoint;

import io.barnabas.common.NewerFormatException;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A log directory's {@code meta.properties}, version 0. */
public final class BrokerMetadataCheckpoint {
    public static final String NAME = "meta.properties";

    /** The key that {@code kafka-kraft-export.sh} adds to a converted file. KRaft drops it at its first start. */
    public static final String EXPORT_ID = "barnabas.export.id";

    private static final String PLAIN = "0";
    /**
     * The version that marks a directory with encrypted logs. Apache Kafka refuses to start with it. Otherwise it would take encrypted
     * segments for damaged ones, and cut them to zero bytes.
     */
    private static final String ENCRYPTED = "100";

    private static final Pattern VERSION_LINE = Pattern.compile("(?m)^[ \\t]*version[ \\t]*[=: ][ \\t]*(\\d+).*\\R?");

    /** Thrown when the directory belongs to a KRaft cluster. */
    public static final class KRaftException extends IOException {
        private static final long serialVersionUID = 1L;

        KRaftException(String message) {
            super(message);
        }
    }

    private final AtomicFile file;

    public BrokerMetadataCheckpoint(Path directory) {
        this.file = new AtomicFile(directory.resolve(NAME));
    }

    /**
     * The content; empty if there is no file.
     *
     * @throws KRaftException if it was written in KRaft mode; the message says what to do
     * @throws IOException if the file is unreadable or invalid
     */
    public Optional<MetaProperties> read() throws IOException {
        String content = file.read();
        if (content == null || content.isBlank()) {
            return Optional.empty();
        }
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(content));
        } catch (IllegalArgumentException e) {
            throw new IOException("Failed to read " + file.file() + ": " + e.getMessage(), e);
        }
        String version = properties.getProperty("version", "").trim();
        if (properties.containsKey(EXPORT_ID)) {
            throw new KRaftException(
                    "kafka-kraft-export.sh has converted this directory for KRaft. Start Apache Kafka 4 on"
                            + " it, or return with kafka-kraft-export.sh --undo. See docs/migrate/kafka-4-export.md.");
        }
        if (version.equals("1")) {
            throw new KRaftException(file.file()
                    + " has version=1: the directory was formatted for a KRaft cluster, or exported to one, "
                    + "and this broker works with ZooKeeper. Keep Apache Kafka on this broker: its data cannot be "
                    + "taken over. For a new cluster, set log.dirs to another directory.");
        }
        if (version.matches("\\d{3,9}") && Integer.parseInt(version) > Integer.parseInt(ENCRYPTED)) {
            throw new IOException(new NewerFormatException(file.file(), Integer.parseInt(version)).getMessage());
        }
        if (!version.equals(PLAIN) && !version.equals(ENCRYPTED)) {
            throw new IOException(file.file() + " has version=" + version + ", but only version 0 is known. "
                    + "Check that log.dirs names a Kafka log directory of a ZooKeeper cluster.");
        }
        return Optional.of(new MetaProperties(
                brokerId(properties.getProperty("broker.id")),
                Optional.ofNullable(properties.getProperty("cluster.id")).map(String::trim),
                Optional.ofNullable(properties.getProperty("directory.id")).map(String::trim)));
    }

    /** Replaces the content, forced to the device. */
    public void write(MetaProperties meta) throws IOException {
        Properties properties = new Properties();
        properties.setProperty("version", PLAIN);
        meta.brokerId().ifPresent(id -> properties.setProperty("broker.id", Integer.toString(id)));
        meta.clusterId().ifPresent(id -> properties.setProperty("cluster.id", id));
        meta.directoryId().ifPresent(id -> properties.setProperty("directory.id", id));
        StringWriter content = new StringWriter();
        properties.store(content, "");
        file.write(content.toString(), true);
    }

    /** Whether the directory may have encrypted logs. */
    public boolean isMarked() throws IOException {
        Matcher version = VERSION_LINE.matcher(Objects.requireNonNullElse(file.read(), ""));
        return version.find() && version.group(1).equals(ENCRYPTED);
    }

    /** Sets or removes the mark for encrypted logs, forced to the device. The other lines stay. */
    public void mark(boolean encrypted) throws IOException {
        String others = VERSION_LINE
                .matcher(Objects.requireNonNullElse(file.read(), ""))
                .replaceAll("")
                .strip();
        file.write(others + "\nversion=" + (encrypted ? ENCRYPTED : PLAIN) + "\n", true);
    }

    private OptionalInt brokerId(@Nullable String value) throws IOException {
        if (value == null) {
            return OptionalInt.empty();
        }
        try {
            return OptionalInt.of(Integer.parseInt(value.trim()));
        } catch (NumberFormatException e) {
            throw new IOException(file.file() + " has broker.id=" + value + ", which is not a number", e);
        }
    }
}
