package io.barnabas.server.replica.logs;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.Tiering;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Keeps topics with tiered storage (KIP-405) off this broker. It would take its first local segment for the start of the log
 * and pass that offset on as a leader. Apache's brokers would then delete all remote segments.
 */
public final class TieredTopics {
    private TieredTopics() {}

    static String refusal(String topic) {
        return "The topic " + topic
                + " has remote.storage.enable=true, but this broker has no remote store. Serving it"
                + " would make the cluster delete its remote segments. Give this broker the store of the others: see"
                + " docs/operate/tiered-storage.md.";
    }

    /**
     * Checks the log directories without changing them. Skips those that cannot be listed.
     *
     * @throws IOException if one has a partition of a tiered topic
     */
    public static void throwIfStoredIn(List<Path> logDirs, Function<String, Map<String, String>> overrides)
            throws IOException {
        for (Path dir : logDirs) {
            String[] names = dir.toFile().list();
            for (String name : names == null ? new String[0] : names) {
                // A replica that was moved away may still wait for its deletion, under a longer name.
                Optional<TopicPartition> partition = LogFileNames.partition(name)
                        .filter(each -> LogFileNames.directoryName(each).equals(name));
                if (partition.isPresent()
                        && Tiering.isOn(overrides.apply(partition.get().topic()))) {
                    throw new IOException("Cannot load " + dir.resolve(name) + ". "
                            + refusal(partition.get().topic()));
                }
            }
        }
    }
}
