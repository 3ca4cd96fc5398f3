package io.barnabas.tools.kraft;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.metadata.KRaftExport;
import io.barnabas.storage.log.checkpoint.AtomicFile;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Properties;

/**
 * The {@code meta.properties} of a broker's or a controller's directory, in either mode.
 *
 * <p>A converted file contains the original, so one atomic write converts a directory, and another undoes that. It has no
 * {@code directory.id}. KRaft adds one before it does anything else, and drops our keys. That shows that it has opened the directory.
 */
final class MetaFile {

    /** The folder of KRaft's metadata log. */
    static final String METADATA_LOG = "__cluster_metadata-0";

    private static final String ORIGINAL = "barnabas.export.original";

    private final Path dir;
    private final AtomicFile file;
    private final String content;
    private final Properties properties = new Properties();

    /** Reads the file. A missing one counts as empty. */
    MetaFile(Path dir) throws IOException {
        this.dir = dir;
        this.file = new AtomicFile(dir.resolve(BrokerMetadataCheckpoint.NAME));
        this.content = Objects.requireNonNullElse(file.read(), "");
        properties.load(new StringReader(content));
    }

    Path dir() {
        return dir;
    }

    /** The value of a key; empty if there is none. */
    String get(String key) {
        return properties.getProperty(key, "").trim();
    }

    /** The id of the broker or controller; empty if there is none. */
    String nodeId() {
        return get(isForKRaft() ? "node.id" : "broker.id");
    }

    boolean isForKRaft() {
        return get("version").equals("1");
    }

    /** Whether this export has written the file. */
    boolean isOf(KRaftExport export) {
        return get(BrokerMetadataCheckpoint.EXPORT_ID).equals(export.id().toString());
    }

    /** Whether a broker in KRaft mode has started on the directory. It also accepts one that is not converted. */
    boolean wasOpenedByKRaft() {
        return Files.exists(dir.resolve(METADATA_LOG))
                || (isForKRaft()
                        && (get(ORIGINAL).isEmpty() || !get("directory.id").isEmpty()));
    }

    /** Writes the file for KRaft, forced to the device. It keeps the file of ZooKeeper mode, also if it is repeated. */
    void convert(String clusterId, int nodeId, KRaftExport export) throws IOException {
        String original = isForKRaft() ? get(ORIGINAL) : Base64.getEncoder().encodeToString(content.getBytes(UTF_8));
        List<String> lines = List.of(
                "# Written by kafka-kraft-export.sh",
                "version=1",
                "cluster.id=" + clusterId,
                "node.id=" + nodeId,
                BrokerMetadataCheckpoint.EXPORT_ID + "=" + export.id(),
                ORIGINAL + "=" + original);
        file.write(String.join("\n", lines) + "\n", true);
    }

    /** Puts the original back, forced to the device. An unconverted file is written too, which removes what a crash has left. */
    void undo() throws IOException {
        file.write(isForKRaft() ? new String(Base64.getDecoder().decode(get(ORIGINAL)), UTF_8) : content, true);
    }
}
