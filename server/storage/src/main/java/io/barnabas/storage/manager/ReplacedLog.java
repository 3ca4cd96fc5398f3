package io.barnabas.storage.manager;

import io.barnabas.common.Uuid;
import io.barnabas.storage.log.checkpoint.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The note in a stray directory whose log is being copied anew, and may be deleted afterwards. The file names its directory, so it does
 * not count in a log that an operator has put back.
 *
 * @param lastEpoch the leader epoch of the log's last record
 */
public record ReplacedLog(long startOffset, long endOffset, int lastEpoch) {
    private static final String NAME = "replaced";
    private static final Pattern CONTENT = Pattern.compile("(.+) (\\d{1,18}) (\\d{1,18}) (-?\\d{1,9})");

    public void write(Path stray, Uuid topicId) throws IOException {
        new AtomicFile(stray.resolve(NAME))
                .write(owner(stray, topicId) + " " + startOffset + " " + endOffset + " " + lastEpoch, true);
    }

    /** Reads the note. Returns empty if the directory has no valid one for this topic. */
    static Optional<ReplacedLog> read(Path stray, Uuid topicId) throws IOException {
        return Optional.ofNullable(new AtomicFile(stray.resolve(NAME)).read())
                .map(CONTENT::matcher)
                .filter(Matcher::matches)
                .filter(note -> note.group(1).equals(owner(stray, topicId)))
                .map(note -> new ReplacedLog(
                        Long.parseLong(note.group(2)), Long.parseLong(note.group(3)), Integer.parseInt(note.group(4))));
    }

    private static String owner(Path stray, Uuid topicId) {
        return stray.getFileName() + " " + topicId;
    }
}
