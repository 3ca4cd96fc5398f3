package io.barnabas.storage.log;

import io.barnabas.common.Uuid;
import io.barnabas.storage.log.checkpoint.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The erasures whose records a log does not have. The file lies beside the segments, so a restored log brings its old mark along. Apache
 * Kafka ignores it. Its lines are the version, the count, and the ids.
 *
 * @param finished the count of the topic's finished erasures, from the first on
 * @param further the ids of erasures that were still open
 */
public record ErasureMark(long finished, Set<Uuid> further) {
    /** The mark of a log without the file. */
    static final ErasureMark NONE = new ErasureMark(0, Set.of());

    public static final String NAME = "erasure.mark";

    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");
    private static final String VERSION = "0";

    /** Reads the mark of a log. A missing or damaged file counts as no erasures. */
    static ErasureMark read(Path directory) throws IOException {
        String content = new AtomicFile(directory.resolve(NAME)).read();
        List<String> lines = content == null ? List.of() : content.lines().toList();
        try {
            if (lines.size() < 2 || !lines.get(0).equals(VERSION)) {
                throw new IllegalArgumentException("it lacks the version or the count");
            }
            return new ErasureMark(
                    Long.parseLong(lines.get(1)),
                    lines.stream().skip(2).map(Uuid::fromString).collect(Collectors.toSet()));
        } catch (IllegalArgumentException e) {
            LOG.warn("Ignoring the damaged file {}: {}", directory.resolve(NAME), e.getMessage());
            return NONE;
        }
    }

    /** Writes the mark and forces it to the device. */
    void write(Path directory) throws IOException {
        String ids = further.stream().map(id -> id + "\n").sorted().collect(Collectors.joining());
        new AtomicFile(directory.resolve(NAME)).write(VERSION + "\n" + finished + "\n" + ids, true);
    }
}
