package io.barnabas.server;

import io.barnabas.common.ShellWord;
import io.barnabas.common.config.DataFolder;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.startup.Folders;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import io.barnabas.storage.log.checkpoint.MetaProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log directory in the shipped settings of Barnabas 1.0.0 and of Apache Kafka. A broker that changes from those to today's shipped
 * settings must not serve its partitions empty while their records are still there.
 */
final class FormerLogDir {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.KafkaServer");
    private static final Path FORMER = Path.of("/tmp/kafka-logs");
    private static final String ALL_STEPS = "\"Before you upgrade\" in CHANGELOG.md";

    private FormerLogDir() {}

    /**
     * Checks a broker whose log directories are in the {@link DataFolder}, and have no data.
     *
     * @throws StartupException if the former directory has this broker's data. The message has the steps that move it
     */
    static void throwIfLeftBehind(KafkaConfig config, String clusterId) {
        DataFolder.path().ifPresent(data -> throwIfLeftBehind(config, clusterId, data, FORMER));
    }

    static void throwIfLeftBehind(KafkaConfig config, String clusterId, Path data, Path former) {
        List<Path> dirs = config.logDirs();
        if (!dirs.stream()
                .allMatch(dir -> Folders.isInside(dir, data) && read(dir).isEmpty())) {
            return;
        }
        // A broker without a configured id takes the one that is stored with its data.
        MetaProperties found = read(former)
                .filter(meta -> config.brokerId() < 0 || meta.brokerId().orElse(-1) == config.brokerId())
                .orElse(null);
        if (found == null) {
            return;
        }
        Path dir = dirs.get(0);
        if (found.clusterId().equals(Optional.of(clusterId))) {
            // mv would put the data below a directory that exists.
            String move = (Files.exists(dir) ? "rmdir " + ShellWord.quote(dir) + " && " : "") + "mv "
                    + ShellWord.quote(former) + " " + ShellWord.quote(dir);
            throw new StartupException(
                    dir + " is empty, but " + former + " has the data of this broker. Stop any broker that"
                            + " still uses it, run this command, and start again:\n" + move + "\n" + ALL_STEPS
                            + " also moves the data of ZooKeeper and Connect.");
        }
        LOG.warn(
                "Starting without data in {}. {} has the data of another cluster. To go on with that one, see {}",
                dir,
                former,
                ALL_STEPS);
    }

    private static Optional<MetaProperties> read(Path dir) {
        try {
            return new BrokerMetadataCheckpoint(dir).read();
        } catch (IOException e) {
            // The former directory may belong to another user, or to a KRaft cluster.
            return Optional.empty();
        }
    }
}
