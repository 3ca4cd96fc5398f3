package io.barnabas.tools.topicbackup;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Quantities;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import io.barnabas.storage.log.checkpoint.CleanShutdownFile;
import io.barnabas.storage.log.checkpoint.MetaProperties;
import io.barnabas.storage.log.checkpoint.OffsetCheckpointFile;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** {@code --restore-broker}: fills the empty log directories of one broker with its logs of a {@link ClusterPlan}. */
final class BrokerRestore {
    /**
     * The folder of each log directory in which logs are written. A log is moved out when it is complete, and the folder is deleted last.
     * So it also shows that an interrupted restore may be continued.
     */
    private static final String UNFINISHED = "unfinished-restore";

    private static final Set<String> IGNORED = Set.of("lost+found", LogDir.LOCK_FILE);
    private static final int COMMITS_PER_BATCH = 100;

    private final ClusterPlan plan;
    private final int brokerId;
    private final Map<Path, List<ClusterPlan.Log>> logsByDir = new LinkedHashMap<>();

    /** @throws TerseException if the plan has no such broker, or a directory has other files than those of an unfinished restore */
    BrokerRestore(ClusterPlan plan, int brokerId, List<Path> dirs) throws IOException {
        this.plan = plan;
        this.brokerId = brokerId;
        if (!plan.brokers().contains(brokerId)) {
            throw new TerseException("The settings have broker.id=" + brokerId + ", but the plan is for the brokers "
                    + plan.brokers() + ".");
        }
        Map<Path, Long> sizes = new HashMap<>();
        dirs.forEach(dir -> logsByDir.put(dir, new ArrayList<>()));
        throwIfNotEmpty();
        for (ClusterPlan.Log log : plan.logsOf(brokerId)) {
            // An earlier attempt may have had other directories.
            Path dir = dirs.stream()
                    .filter(each -> Files.exists(each.resolve(LogFileNames.directoryName(log.name()))))
                    .findFirst()
                    .orElseGet(() -> Collections.min(dirs, Comparator.comparing(each -> sizes.getOrDefault(each, 0L))));
            logsByDir.get(dir).add(log);
            sizes.merge(dir, log.saved().bytes() + 1, Long::sum);
        }
    }

    private void throwIfNotEmpty() throws IOException {
        boolean isUnfinished = logsByDir.keySet().stream().anyMatch(dir -> Files.exists(dir.resolve(UNFINISHED)));
        for (Path dir : logsByDir.keySet()) {
            List<String> names = new ArrayList<>(Files.exists(dir) ? LogFileNames.list(dir) : List.of());
            names.removeAll(IGNORED);
            if (names.isEmpty() || names.equals(List.of(UNFINISHED))) {
                continue;
            }
            boolean isOfPlan = new BrokerMetadataCheckpoint(dir)
                    .read()
                    .filter(meta -> meta.clusterId().equals(Optional.of(plan.clusterId()))
                            && meta.brokerId().equals(OptionalInt.of(brokerId)))
                    .isPresent();
            if (!isOfPlan || !isUnfinished) {
                throw new TerseException(
                        "The log directory " + dir + " is not empty. Nothing was changed.",
                        isOfPlan
                                ? "this broker is restored already. zookeeper-backup.sh --inventory writes its inventory again."
                                : "a restore deletes nothing. Check log.dirs, or move the files away.");
            }
        }
    }

    /** One line for each directory. */
    List<String> describe() {
        return logsByDir.entrySet().stream()
                .map(each ->
                        each.getKey() + ": " + Quantities.count(each.getValue().size(), "log") + " with "
                                + Quantities.bytes(ClusterPlan.Log.bytes(each.getValue())))
                .toList();
    }

    List<JsonObject> json() {
        return logsByDir.entrySet().stream()
                .map(each -> new JsonObject()
                        .with("logDir", each.getKey().toString())
                        .with("logCount", each.getValue().size())
                        .with("sizeBytes", ClusterPlan.Log.bytes(each.getValue())))
                .toList();
    }

    void execute(BackupStore store, Transfer transfer) throws IOException, InterruptedException {
        List<FileChannel> locks = new ArrayList<>();
        try {
            for (Path dir : logsByDir.keySet()) {
                Files.createDirectories(dir);
                FileChannel lock = FileChannel.open(
                        dir.resolve(LogDir.LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                locks.add(lock);
                if (lock.tryLock() == null) {
                    throw new TerseException("A broker or another restore is using " + dir + ".");
                }
            }
            throwIfNotEmpty();
            writeDirectories(store, transfer);
        } finally {
            for (FileChannel lock : locks) {
                lock.close();
            }
        }
    }

    private void writeDirectories(BackupStore store, Transfer transfer) throws IOException, InterruptedException {
        List<Map.Entry<Path, ClusterPlan.Log>> missing = new ArrayList<>();
        for (var each : logsByDir.entrySet()) {
            Path dir = each.getKey();
            Files.createDirectories(dir.resolve(UNFINISHED));
            // The cluster id comes before any log. So no broker that is started too early takes these logs into another
            // cluster.
            new BrokerMetadataCheckpoint(dir).write(MetaProperties.of(brokerId, plan.clusterId()));
            each.getValue().stream()
                    .filter(log -> !Files.exists(dir.resolve(LogFileNames.directoryName(log.name()))))
                    .forEach(log -> missing.add(Map.entry(dir, log)));
        }
        List<List<Record>> commits = plan.commits();
        transfer.forEach("logs", missing, each -> writeLog(each.getKey(), each.getValue(), commits, store, transfer));
        for (var each : logsByDir.entrySet()) {
            Path dir = each.getKey();
            PlatformFiles.flushDirectory(dir);
            checkpoint(dir, OffsetCheckpointFile.LOG_START_OFFSET, each.getValue(), SavedPartition::start);
            checkpoint(dir, OffsetCheckpointFile.RECOVERY_POINT, each.getValue(), SavedPartition::end);
            checkpoint(dir, OffsetCheckpointFile.HIGH_WATERMARK, each.getValue(), SavedPartition::end);
            // All logs are flushed, so the first start need not read them.
            new CleanShutdownFile(dir).write(-1);
        }
        for (Path dir : logsByDir.keySet()) {
            PlatformFiles.deleteTree(dir.resolve(UNFINISHED));
            PlatformFiles.flushDirectory(dir);
        }
    }

    private static void writeLog(
            Path dir, ClusterPlan.Log log, List<List<Record>> commits, BackupStore store, Transfer transfer)
            throws IOException, InterruptedException {
        String name = LogFileNames.directoryName(log.name());
        Path folder = dir.resolve(UNFINISHED).resolve(name);
        PlatformFiles.deleteTree(folder);
        Files.createDirectory(folder);
        try (LogWriter writer = new LogWriter(folder, log.topic(), log.saved().start())) {
            store.readUpToCut(log.saved(), batch -> {
                transfer.count(batch.sizeInBytes());
                writer.add(batch);
            });
            if (log.name().topic().equals(InternalTopics.GROUP_METADATA)) {
                List<Record> records = commits.get(log.name().partition());
                for (int from = 0; from < records.size(); from += COMMITS_PER_BATCH) {
                    List<Record> part = records.subList(from, Math.min(records.size(), from + COMMITS_PER_BATCH));
                    writer.add(MemoryRecords.withRecords(Compression.NONE, part).firstBatch());
                }
            }
            writer.finish(log.saved().end());
        }
        PlatformFiles.rename(folder, dir.resolve(name));
    }

    private static void checkpoint(
            Path dir, String file, List<ClusterPlan.Log> logs, ToLongFunction<SavedPartition> offset)
            throws IOException {
        new OffsetCheckpointFile(dir, file)
                .write(logs.stream()
                        .collect(Collectors.toMap(ClusterPlan.Log::name, log -> offset.applyAsLong(log.saved()))));
    }
}
