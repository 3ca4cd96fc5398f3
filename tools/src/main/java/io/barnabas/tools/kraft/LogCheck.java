package io.barnabas.tools.kraft;

import io.barnabas.common.Quantities;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.coordination.export.StoppedCluster.Partition;
import io.barnabas.coordination.export.StoppedCluster.Topic;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.Tiering;
import io.barnabas.storage.log.ErasureMark;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpointFile;
import io.barnabas.storage.log.checkpoint.OffsetCheckpointFile;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.stopped.StoppedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Compares the logs of a broker with the znodes. KRaft trusts every in-sync replica, and starts one empty if it does not find its log. */
final class LogCheck {

    static final String REMOTE_METADATA = io.barnabas.storage.tier.MetadataRecords.TOPIC;

    private final ExportPlan plan;
    private final Map<ConfigEntity, Map<String, String>> configs;
    private final boolean hasTier;
    private final Map<TopicPartition, Replica> replicas = new TreeMap<>();
    private final Set<TopicPartition> found = new HashSet<>();
    private final Map<Path, Uuid> withoutId = new LinkedHashMap<>();

    /**
     * A replica that the znodes assign to this broker.
     *
     * @param isTrusted whether it must have all committed records
     */
    private record Replica(Uuid topicId, int leaderEpoch, boolean isTrusted) {}

    LogCheck(
            ExportPlan plan,
            int brokerId,
            List<Topic> topics,
            Map<ConfigEntity, Map<String, String>> configs,
            Set<Integer> lost) {
        this.plan = plan;
        this.configs = configs;
        this.hasTier = topics.stream().anyMatch(topic -> topic.name().equals(REMOTE_METADATA));
        for (Topic topic : topics) {
            for (Partition partition : topic.partitions()) {
                if (partition.assignment().replicas().contains(brokerId)) {
                    LeaderAndIsr state = partition.state();
                    // An eligible replica takes the place of a leader that the export may yet declare lost.
                    boolean isEligible = partition.eligible() != null
                            && partition.eligible().eligible().contains(brokerId);
                    boolean isTrusted = state != null
                            && !lost.contains(brokerId)
                            && (isEligible || state.isr().contains(brokerId));
                    int epoch = state == null ? LeaderAndIsr.INITIAL_LEADER_EPOCH : state.leaderEpoch();
                    replicas.put(partition.name(), new Replica(topic.id().orElse(Uuid.ZERO_UUID), epoch, isTrusted));
                }
            }
        }
    }

    /** Checks all directories of the broker. */
    void check(List<Path> dirs) throws IOException {
        for (Path dir : dirs) {
            Map<TopicPartition, Long> starts =
                    hasTier ? new OffsetCheckpointFile(dir, OffsetCheckpointFile.LOG_START_OFFSET).read() : Map.of();
            for (String name : new TreeSet<>(LogFileNames.list(dir))) {
                if (Files.isDirectory(dir.resolve(name))) {
                    checkFolder(dir.resolve(name), name, starts);
                }
            }
        }
        replicas.forEach((partition, replica) -> {
            if (replica.isTrusted() && !found.contains(partition)) {
                plan.refuseUntilRun(
                        "In-sync replicas of this broker are in none of its log directories",
                        partition,
                        "wait until all replicas are in sync. But check first that log.dirs names all directories.");
            } else if (!found.contains(partition)) {
                plan.lose(
                        "Logs are missing, and will be copied from their leaders. Check that log.dirs names all directories",
                        partition);
            }
        });
    }

    /**
     * Finds the in-sync replicas that lack segments. As a leader, such a replica would truncate the others or hide their records.
     *
     * @param defaultPolicy the broker's {@code log.cleanup.policy}
     * @param areAccepted whether the operator has accepted the loss
     */
    void checkSegments(Path dir, String defaultPolicy, boolean areAccepted) throws IOException {
        SegmentCheck segments = new SegmentCheck(dir);
        for (Map.Entry<TopicPartition, Replica> replica : replicas.entrySet()) {
            TopicPartition partition = replica.getKey();
            Path folder = dir.resolve(LogFileNames.directoryName(partition));
            if (!replica.getValue().isTrusted() || !Files.isDirectory(folder)) {
                continue;
            }
            Map<String, String> settings = configs.getOrDefault(ConfigEntity.topic(partition.topic()), Map.of());
            boolean isCompacted =
                    settings.getOrDefault("cleanup.policy", defaultPolicy).contains("compact");
            Optional<String> gap = segments.gaps(folder, partition, Tiering.isOn(settings), isCompacted)
                    .map(gaps -> folder + " (up to " + Quantities.count(gaps.records(), "record") + " from offset "
                            + gaps.firstOffset() + ")");
            if (isCompacted || Tiering.isOn(settings) || Files.exists(folder.resolve(ErasureMark.NAME))) {
                plan.warn(
                        "A segment that was deleted by hand with its index leaves no trace in these topics",
                        partition.topic(),
                        "If that may have happened here, name this broker in --lost when you export the metadata.");
            }
            if (gap.isPresent() && areAccepted) {
                plan.loseRecords(gap.get() + ": they are missing here, and all replicas lose them if this one leads.");
            } else if (gap.isPresent()) {
                plan.refuse(
                        "Logs of in-sync replicas lack records, because segments are missing or damaged",
                        gap.get(),
                        "Put the files back, or name this broker in --lost when you export the metadata. If no replica"
                                + " has these records, add --accept-gaps.");
            }
        }
    }

    private void checkFolder(Path folder, String name, Map<TopicPartition, Long> starts) throws IOException {
        TopicPartition partition = LogFileNames.partition(name).orElse(null);
        if (partition == null) {
            if (!name.equals("remote-log-index-cache")) {
                plan.refuse("Apache Kafka does not start with folders that are no logs", folder, "Move them away.");
            }
        } else if (LogFileNames.isMarked(name, LogFileNames.FUTURE_DIR)) {
            plan.refuseUntilRun("Logs are moving between directories", folder, "let the moves end.");
        } else if (name.equals(LogFileNames.directoryName(partition))) {
            checkLog(folder, partition, starts.get(partition));
        }
    }

    private void checkLog(Path folder, TopicPartition partition, Long logStart) throws IOException {
        Replica replica = replicas.get(partition);
        Optional<Uuid> id;
        try {
            id = new PartitionMetadataFile(folder).read();
        } catch (IllegalStateException e) {
            plan.refuse(
                    "Logs have an invalid " + PartitionMetadataFile.NAME,
                    folder,
                    "Delete that file. This command writes it again.");
            found.add(partition);
            return;
        }
        boolean isOtherTopic = replica != null && id.isPresent() && !id.get().equals(replica.topicId());
        if (replica == null || (isOtherTopic && !replica.isTrusted())) {
            plan.loseRecords(folder + " (" + Quantities.bytes(sizeOf(folder))
                    + "): Kafka 4 sets it aside, because the znodes do not assign it to this broker.");
        } else if (!found.add(partition)) {
            plan.refuse("Partitions have a log in two directories", partition, "Move the outdated one away.");
        } else if (isOtherTopic || lastEpoch(folder) > replica.leaderEpoch()) {
            plan.refuse(
                    "Logs have another topic id or a newer leader epoch than the znodes",
                    folder,
                    "ZooKeeper or this disk may be an old copy. Repair the cluster first: see docs/operate/backup-zookeeper.md.");
        } else if (replica.isTrusted()
                && !StoppedLog.of(folder).offsets(LogFileNames.INCOMPLETE).isEmpty()) {
            plan.refuseUntilRun(
                    "Logs of in-sync replicas are being copied anew after a damage",
                    folder,
                    "wait until all replicas are in sync.");
        } else if (logStart != null
                && !Tiering.isOn(configs.getOrDefault(ConfigEntity.topic(partition.topic()), Map.of()))
                && logStart
                        < StoppedLog.of(folder).offsets(LogFileNames.LOG).stream()
                                .findFirst()
                                .orElse(0L)) {
            plan.refuseUntilRun(
                    "Logs begin in the remote store, which Kafka 4 would not read for them",
                    folder,
                    "set remote.storage.enable=true for their topics, or delete those records with kafka-delete-records.sh.");
        } else if (id.isEmpty()) {
            withoutId.put(folder, replica.topicId());
        }
    }

    private static long sizeOf(Path folder) throws IOException {
        long bytes = 0;
        for (long base : StoppedLog.of(folder).offsets(LogFileNames.LOG)) {
            bytes += Files.size(LogFileNames.file(folder, base, LogFileNames.LOG));
        }
        return bytes;
    }

    private static int lastEpoch(Path folder) throws IOException {
        return new LeaderEpochCheckpointFile(folder)
                .read().stream()
                        .mapToInt(LeaderEpochCheckpoint.Line::epoch)
                        .max()
                        .orElse(-1);
    }

    String summary() {
        return Quantities.count(found.size(), "log") + ", " + Quantities.count(withoutId.size()) + " without "
                + PartitionMetadataFile.NAME;
    }

    /** Writes the missing topic ids, as a broker would. KRaft sets a log without one aside. */
    void writeTopicIds() throws IOException {
        for (Map.Entry<Path, Uuid> log : withoutId.entrySet()) {
            PartitionMetadataFile file = new PartitionMetadataFile(log.getKey());
            file.write(log.getValue());
            file.flush();
        }
    }
}
