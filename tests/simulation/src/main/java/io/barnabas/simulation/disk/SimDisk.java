package io.barnabas.simulation.disk;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.files.Inode;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.coordination.RegistrationMemory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** The disks of one machine: two log directories on a volume each, and the broker's stored registration. */
public final class SimDisk implements RegistrationMemory {
    private final Map<String, SimVolume> volumes = new TreeMap<>();
    private final List<Path> paths = new ArrayList<>();
    private final Map<TopicPartition, LogFiles> logs = new LinkedHashMap<>();
    private final Set<TopicPartition> hitByErrors = new HashSet<>();
    private final Set<String> tieredTopics = new HashSet<>();
    private long rememberedEpoch = -1;
    private long progress;
    private int errorsToThrow;
    private int boots;

    /** @param time gives files their modification times */
    public SimDisk(Time time) {
        for (String directory : List.of("/d0", "/d1")) {
            SimVolume volume = new SimVolume(time);
            volumes.put(directory, volume);
            paths.add(new SimFileSystem(volume).getPath(directory));
        }
    }

    /** The log directories. */
    public List<Path> paths() {
        return paths;
    }

    /** The volumes, in the order of {@link #paths}. */
    public List<SimVolume> volumes() {
        return List.copyOf(volumes.values());
    }

    /** The log directories that exist, for the checker. */
    public List<Inode> directories() {
        return volumes.entrySet().stream()
                .map(each -> each.getValue().find(each.getKey()))
                .filter(Objects::nonNull)
                .toList();
    }

    /** The files of a partition, null if no broker has opened its log or the last one has deleted it. */
    public LogFiles log(TopicPartition partition) {
        return logs.get(partition);
    }

    /** The logs of this topic may lack their oldest records, because it is tiered or is going to be. */
    public void expectTiering(String topic) {
        tieredTopics.add(topic);
    }

    LogFiles logOrNew(TopicPartition partition) {
        return logs.computeIfAbsent(partition, key -> new LogFiles(key, volumes, tieredTopics.contains(key.topic())));
    }

    void onDeleted(TopicPartition partition) {
        logs.remove(partition);
    }

    /** Whether a volume has failed, or is going to. */
    public boolean isFailing() {
        return volumes.values().stream().anyMatch(SimVolume::isFailing);
    }

    /** A process is about to start. All failed volumes work again, with their data intact. Nothing is in the page cache. */
    public void beforeStart() {
        logs.values().forEach(LogFiles::beforeRecovery);
        volumes.values().forEach(SimVolume::repair);
        volumes.values().forEach(SimVolume::emptyPageCache);
    }

    /** This many of the next appends to the clients' topics throw an {@link Error}, as if a codec could not be loaded. */
    public void breakAppends(int count) {
        errorsToThrow = count;
    }

    boolean breaksAppends() {
        return errorsToThrow > 0;
    }

    /** Whether an append to this partition has ever thrown an {@link Error}. */
    public boolean hasThrownError(TopicPartition partition) {
        return hitByErrors.contains(partition);
    }

    /**
     * Spares a producer's first batch. Clients do not retry after UNKNOWN_SERVER_ERROR, and a log accepts any sequence
     * number of an unknown producer, as Apache's does. So the next batch in flight would rightly leave a gap.
     */
    void throwIfAppendFails(TopicPartition partition, MemoryRecords records) {
        if (errorsToThrow == 0 || InternalTopics.contains(partition.topic())) {
            return;
        }
        RecordBatch batch = records.firstBatch();
        if (batch != null && batch.baseSequence() != 0) {
            errorsToThrow--;
            hitByErrors.add(partition);
            throw new UnsatisfiedLinkError("simulated, in an append to " + partition);
        }
    }

    /** Flushes a random subset of the files, like the kernel's write-back. */
    public void writeBack(Random random) {
        volumes.values().forEach(volume -> volume.writeBack(random));
    }

    /** The identity of the mounts. A kill does not change it. */
    public String mount() {
        return "boot " + boots;
    }

    /** The machine starts again, and happens to have lost nothing. */
    public void reboot() {
        boots++;
    }

    /** Simulates a power loss. The files of each log then end before the first batch that is lost or damaged. */
    public void losePower(Random random) {
        Map<LogFiles, List<StoredBatch>> before = new LinkedHashMap<>();
        logs.values().forEach(log -> before.put(log, log.batches()));
        volumes.values().forEach(volume -> volume.losePower(random));
        before.forEach(LogFiles::onPowerLoss);
        reboot();
    }

    /** Replaces all volumes with empty ones, while the broker is down. The files of each log then end at offset 0. */
    public void wipe() {
        volumes.values().forEach(SimVolume::wipe);
        rememberedEpoch = -1;
        progress = 0;
    }

    @Override
    public OptionalLong lastBrokerEpoch() {
        return rememberedEpoch < 0 ? OptionalLong.empty() : OptionalLong.of(rememberedEpoch);
    }

    @Override
    public void remember(long brokerEpoch) {
        rememberedEpoch = brokerEpoch;
    }

    @Override
    public long progress() {
        return progress;
    }

    @Override
    public void rememberProgress(long count) {
        progress = count;
    }
}
