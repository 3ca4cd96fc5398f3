package io.barnabas.sql.job;

import io.barnabas.sql.format.TopicFormat;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.apache.flink.util.InstantiationUtil;

/**
 * The facts about an INSERT that must stay the same for its checkpoints to be valid.
 *
 * @param plan Flink's plan, which includes views and options, with the types of the columns and the time zone
 * @param formats by topic, with null for an empty one. A later sample of the records could have other columns.
 * @param topicIds by topic
 */
record Definition(String plan, Map<String, TopicFormat> formats, Map<String, String> topicIds) implements Serializable {
    private static final String FILE = "definition";

    /** Returns null if the folder has none. */
    static Definition read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return null;
        }
        try {
            return InstantiationUtil.deserializeObject(Files.readAllBytes(file), Definition.class.getClassLoader());
        } catch (IOException | ClassNotFoundException e) {
            throw new IOException("Cannot read " + file + ": " + e);
        }
    }

    void write(Path folder) throws IOException {
        Path next = Files.createDirectories(folder).resolve(FILE + ".new");
        Files.write(next, InstantiationUtil.serializeObject(this));
        Files.move(next, folder.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
    }
}
