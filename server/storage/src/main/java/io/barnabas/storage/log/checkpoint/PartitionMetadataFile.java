package io.barnabas.storage.log.checkpoint;

import io.barnabas.common.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** A partition's {@code partition.metadata}. It holds the topic id, which distinguishes topics with the same name. */
public final class PartitionMetadataFile {
    public static final String NAME = "partition.metadata";

    private static final String VERSION_KEY = "version: ";
    private static final String TOPIC_ID_KEY = "topic_id: ";
    /** The line that says that the log has an erasure mark. Apache Kafka reads only the two lines before it. */
    private static final String ERASURE_MARK_LINE = "\nerasure_mark: true";

    private volatile AtomicFile file;

    public PartitionMetadataFile(Path partitionDirectory) {
        this.file = new AtomicFile(partitionDirectory.resolve(NAME));
    }

    /**
     * The topic id; empty if the file is missing, or empty itself, as a crash of the machine may leave it.
     *
     * @throws IllegalStateException the file is malformed: a matter of this partition, not of the disk
     */
    public Optional<Uuid> read() throws IOException {
        String content = file.read();
        if (content == null || content.isBlank()) {
            return Optional.empty();
        }
        String[] lines = content.split("\\R");
        if (lines.length < 2
                || !lines[0].startsWith(VERSION_KEY)
                || !lines[1].startsWith(TOPIC_ID_KEY)
                || !"0".equals(lines[0].substring(VERSION_KEY.length()).trim())) {
            throw new IllegalStateException("Malformed partition metadata file (" + file.file()
                    + "): expected 'version: 0' and " + "'topic_id: <id>' but found: " + content);
        }
        try {
            Uuid topicId =
                    Uuid.fromString(lines[1].substring(TOPIC_ID_KEY.length()).trim());
            if (topicId.equals(Uuid.ZERO_UUID)) {
                throw new IllegalArgumentException("the id is zero");
            }
            return Optional.of(topicId);
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException("Malformed topic ID in partition metadata file (" + file.file() + ")", e);
        }
    }

    /** Writes the topic id. It survives a crash of the machine only after {@link #flush}. */
    public void write(Uuid topicId) throws IOException {
        file.write(lines(topicId), false);
    }

    /** Writes the topic id, and that the log has an erasure mark. Returns when it is on the device. */
    public void writeWithErasureMark(Uuid topicId) throws IOException {
        file.write(lines(topicId) + ERASURE_MARK_LINE, true);
    }

    /** Whether {@link #writeWithErasureMark} has written the file. */
    public boolean namesErasureMark() throws IOException {
        String content = file.read();
        return content != null && content.contains(ERASURE_MARK_LINE);
    }

    private static String lines(Uuid topicId) {
        return VERSION_KEY + "0\n" + TOPIC_ID_KEY + topicId;
    }

    public void flush() throws IOException {
        AtomicFile.flush(file.file());
    }

    /** Follows a rename of the partition's directory that has already happened. */
    public void updateParent(Path partitionDirectory) {
        file = new AtomicFile(partitionDirectory.resolve(NAME));
    }
}
