package io.barnabas.storage.log.checkpoint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A partition's {@code leader-epoch-checkpoint}. A line is {@code epoch startOffset}. */
public final class LeaderEpochCheckpointFile implements LeaderEpochCheckpoint {
    public static final String NAME = "leader-epoch-checkpoint";

    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogLoader");

    private volatile AtomicFile file;

    public LeaderEpochCheckpointFile(Path partitionDirectory) {
        this.file = new AtomicFile(partitionDirectory.resolve(NAME));
    }

    /** Reads the entries. It returns none if the file is malformed: a log whose epochs are lost finds them in its batches. */
    @Override
    public List<Line> read() throws IOException {
        Path path = file.file();
        String content = file.read();
        try {
            return parse(path, content);
        } catch (IOException e) {
            LOG.warn("{}. The leader epochs are read from the log instead", e.getMessage());
            return List.of();
        }
    }

    /**
     * The entries in the text of a file. Null has none.
     *
     * @throws IOException if it is malformed
     */
    public static List<Line> parse(Path path, @Nullable String content) throws IOException {
        List<Line> entries = new ArrayList<>();
        for (String line : CheckpointLines.parse(path, content)) {
            String[] parts = line.split("\\s+");
            if (parts.length != 2) {
                throw new IOException("Malformed line in checkpoint file (" + path + "): " + line);
            }
            entries.add(new Line((int) CheckpointLines.number(path, parts[0]), CheckpointLines.number(path, parts[1])));
        }
        return entries;
    }

    @Override
    public void write(List<Line> entries) throws IOException {
        file.write(format(entries), false);
    }

    /** The text of a file with these entries. */
    public static String format(List<Line> entries) {
        List<String> lines = new ArrayList<>(entries.size());
        for (Line entry : entries) {
            lines.add(entry.epoch() + " " + entry.startOffset());
        }
        return CheckpointLines.format(lines);
    }

    @Override
    public void flush() throws IOException {
        AtomicFile.flush(file.file());
    }

    @Override
    public void delete() throws IOException {
        Files.deleteIfExists(file.file());
    }

    @Override
    public void updateParent(Path partitionDirectory) {
        file = new AtomicFile(partitionDirectory.resolve(NAME));
    }
}
