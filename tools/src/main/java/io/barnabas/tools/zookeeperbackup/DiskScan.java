package io.barnabas.tools.zookeeperbackup;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.broker.FileRegistrationMemory;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicNames;
import io.barnabas.server.BrokerIdentity;
import io.barnabas.server.config.AuthorizerConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.LogRetentionConfigs;
import io.barnabas.server.handler.NewTopics;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import io.barnabas.storage.log.checkpoint.CleanShutdownFile;
import io.barnabas.storage.log.checkpoint.MetaProperties;
import io.barnabas.storage.log.checkpoint.OffsetCheckpointFile;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.tools.LogDirLock;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Takes the {@link Inventory} of a stopped broker. It writes nothing, and fails instead of leaving out a log that it cannot read. */
final class DiskScan {

    private static final String WITHOUT_DIRECTORY =
            "if the disk is lost, remove the directory from log.dirs. If the broker"
                    + " has no disk left, it needs no inventory: declare it with --lost.";

    /** The log of a migration to KRaft. It is no topic. */
    private static final String KRAFT_METADATA = "__cluster_metadata";

    private final List<Inventory.Log> logs = new ArrayList<>();
    private final Map<TopicPartition, Path> unfinishedCopies = new HashMap<>();
    private long lastRanMs;

    private DiskScan() {}

    /**
     * Reads the log directories of a broker.
     *
     * @throws TerseException if the broker runs, or if a directory is missing or cannot be read
     */
    static Inventory of(KafkaConfig config, long nowMs) {
        List<Path> dirs = config.logDirs().stream().map(Path::toAbsolutePath).toList();
        DiskScan scan = new DiskScan();
        String clusterId = null;
        for (Path dir : dirs) {
            try {
                clusterId = clusterIdOf(dir);
                throwIfInUse(dir);
                scan.directory(dir);
                throwIfInUse(dir);
            } catch (IOException e) {
                throw new TerseException(
                        "Could not read the log directory " + dir + ": " + e,
                        "run this command as the broker's user. Repair the disk; " + WITHOUT_DIRECTORY);
            }
        }
        scan.throwIfOnlyCopy();
        BrokerIdentity identity = BrokerIdentity.remembered(dirs);
        identity.throwIfOtherCluster(clusterId);
        int id = identity.brokerId(config.brokerId(), () -> {
            throw new TerseException("Neither the settings nor a meta.properties has a broker.id.");
        });
        // The counter is gone with the first directory. Encrypted logs still show a Barnabas broker, and only it can
        // compare them.
        long progress = Math.max(
                new FileRegistrationMemory(dirs.get(0)).progress(),
                scan.logs.stream().anyMatch(Inventory.Log::encrypted) ? 1 : 0);
        Inventory.Broker broker = new Inventory.Broker(
                id,
                clusterId,
                nowMs,
                Math.min(scan.lastRanMs, nowMs),
                progress,
                dirs.stream().map(Path::toString).toList(),
                settings(config));
        return new Inventory(broker, scan.logs);
    }

    /** Reads the cluster id of a directory. A mount point without its volume has none, and must not pass as an empty disk. */
    private static String clusterIdOf(Path dir) throws IOException {
        return new BrokerMetadataCheckpoint(dir)
                .read()
                .flatMap(MetaProperties::clusterId)
                .orElseThrow(() -> new TerseException(
                        dir + " has no " + BrokerMetadataCheckpoint.NAME + " with a cluster.id.",
                        "mount its volume; " + WITHOUT_DIRECTORY));
    }

    private static void throwIfInUse(Path dir) throws IOException {
        if (LogDirLock.isHeld(dir)) {
            throw new TerseException("A broker is using " + dir + ". Stop all brokers before you take inventories.");
        }
    }

    private void directory(Path dir) throws IOException {
        for (String name : List.of(OffsetCheckpointFile.RECOVERY_POINT, OffsetCheckpointFile.HIGH_WATERMARK)) {
            if (Files.exists(dir.resolve(name))) {
                lastRanMs = Math.max(
                        lastRanMs, Files.getLastModifiedTime(dir.resolve(name)).toMillis());
            }
        }
        boolean isClean = new CleanShutdownFile(dir).exists();
        Map<TopicPartition, Long> recoveryPoints = checkpoint(dir, OffsetCheckpointFile.RECOVERY_POINT);
        Map<TopicPartition, Long> starts = checkpoint(dir, OffsetCheckpointFile.LOG_START_OFFSET);
        Map<TopicPartition, Long> cleaned = checkpoint(dir, OffsetCheckpointFile.CLEANER);
        for (String name : new TreeSet<>(LogFileNames.list(dir))) {
            Path folder = dir.resolve(name);
            TopicPartition partition = partitionOf(folder).orElse(null);
            if (partition != null && LogFileNames.isMarked(name, LogFileNames.FUTURE_DIR)) {
                unfinishedCopies.put(partition, folder);
            } else if (partition != null && name.equals(LogFileNames.directoryName(partition))) {
                new LogScan(folder, recoveryPoints.getOrDefault(partition, 0L), isClean)
                        .read(
                                partition,
                                cleaned.getOrDefault(partition, -1L),
                                starts.getOrDefault(partition, Long.MAX_VALUE))
                        .ifPresent(logs::add);
            }
        }
    }

    private static Optional<TopicPartition> partitionOf(Path folder) {
        return LogFileNames.partition(folder.getFileName().toString())
                .filter(each -> TopicNames.isValid(each.topic())
                        && !each.topic().equals(KRAFT_METADATA)
                        && each.partition() <= PartitionImage.MAX_INDEX
                        && !Files.isRegularFile(folder));
    }

    /** Reads a checkpoint file. A damaged one counts as empty, as for a broker. */
    private static Map<TopicPartition, Long> checkpoint(Path dir, String name) {
        try {
            return new OffsetCheckpointFile(dir, name).read();
        } catch (IOException e) {
            return Map.of();
        }
    }

    /** Refuses the copy of a move between directories whose original is gone. A broker would ignore it, and delete it later. */
    private void throwIfOnlyCopy() {
        logs.forEach(log -> unfinishedCopies.remove(log.name()));
        unfinishedCopies.forEach((partition, folder) -> {
            throw new TerseException(
                    folder + " is left from a move between log directories, and the original is missing.",
                    "it may be the last copy. To use it, rename it to " + LogFileNames.directoryName(partition)
                            + ". Otherwise move it out of the log directory.");
        });
    }

    private static Inventory.Settings settings(KafkaConfig config) {
        Map<String, Inventory.InternalTopic> internal = new TreeMap<>();
        for (String name : List.of(
                InternalTopics.GROUP_METADATA,
                InternalTopics.TRANSACTION_STATE,
                InternalTopics.SHARE_GROUP_STATE,
                MetadataRecords.TOPIC)) {
            var topic = NewTopics.creation(name, config);
            internal.put(name, new Inventory.InternalTopic(topic.numPartitions(), new TreeMap<>(topic.configs())));
        }
        Map<String, String> defaults = new TreeMap<>(config.topicConfigDefaults());
        defaults.keySet().retainAll(BrokerDefaults.NAMES);
        return new Inventory.Settings(
                config.minInsyncReplicas(),
                config.brokerIdGenerationEnable() ? config.reservedBrokerMaxId() : Integer.MAX_VALUE,
                config.zooKeeper().setAcl(),
                !config.originals().getOrDefault("authorizer.class.name", "").isBlank(),
                AuthorizerConfig.of(config).allowEveryoneIfNoAclIsFound(),
                internal,
                defaults,
                config.get(LogRetentionConfigs.LOG_RETENTION_CHECK_INTERVAL_MS));
    }
}
