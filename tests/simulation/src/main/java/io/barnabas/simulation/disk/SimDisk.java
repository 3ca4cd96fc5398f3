package io.barnabas.simulation.disk;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.coordination.RegistrationMemory;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** The disks of one machine: two log directories and the broker's stored registration. */
public final class SimDisk implements RegistrationMemory {
    private final List<String> directories = List.of("/d0", "/d1");
    private final Map<String, LogFiles> logs = new TreeMap<>();
    private final Set<String> failed = new HashSet<>();
    private final Set<TopicPartition> hitByErrors = new HashSet<>();
    private final int minInSyncReplicas;
    private long rememberedEpoch = -1;
    private int errorsToThrow;

    /** @param minInSyncReplicas of every topic */
    public SimDisk(int minInSyncReplicas) {
        this.minInSyncReplicas = minInSyncReplicas;
    }

    int minInSyncReplicas() {
        return minInSyncReplicas;
    }

    public List<String> directories() {
        return directories;
    }

    /** All logs, in a fixed order. */
    public Collection<LogFiles> logs() {
        return logs.values();
    }

    /** The log of a partition, null when there is none. */
    public LogFiles log(TopicPartition partition) {
        return logs.get(partition.toString());
    }

    LogFiles create(TopicPartition partition) {
        String directory = directories.get(Math.floorMod(partition.hashCode(), directories.size()));
        throwIfFailed(directory);
        LogFiles files = new LogFiles(partition, directory);
        logs.put(partition.toString(), files);
        return files;
    }

    void delete(TopicPartition partition) {
        logs.remove(partition.toString());
    }

    /** The directory gives errors from now on, until it is replaced. */
    public void fail(String directory) {
        failed.add(directory);
    }

    public boolean isFailed(String directory) {
        return failed.contains(directory);
    }

    /** Makes all failed directories work again, with their data intact. */
    public void repair() {
        failed.clear();
    }

    void throwIfFailed(String directory) {
        if (failed.contains(directory)) {
            throw new ApiException(Errors.KAFKA_STORAGE_ERROR, "Log directory " + directory + " failed");
        }
    }

    /** This many of the next appends to the clients' topics throw an {@link Error}, as if a codec could not be loaded. */
    public void breakAppends(int count) {
        errorsToThrow = count;
    }

    /** Whether an append to this partition has ever thrown an {@link Error}. */
    public boolean hasThrownError(TopicPartition partition) {
        return hitByErrors.contains(partition);
    }

    /**
     * Spares a producer's first batch. Clients do not retry after UNKNOWN_SERVER_ERROR, and a log accepts any sequence
     * number of an unknown producer, as Apache's does. So the next batch in flight would rightly leave a gap.
     */
    void throwIfAppendFails(LogFiles files, MemoryRecords records) {
        throwIfFailed(files.directory);
        if (errorsToThrow == 0 || InternalTopics.contains(files.topicPartition.topic())) {
            return;
        }
        RecordBatch batch = records.firstBatch();
        if (batch != null && batch.baseSequence() != 0) {
            errorsToThrow--;
            hitByErrors.add(files.topicPartition);
            throw new UnsatisfiedLinkError("simulated, in an append to " + files.topicPartition);
        }
    }

    /** Everything that was written is on the device, as after a clean stop. */
    public void sync() {
        logs.values().forEach(LogFiles::sync);
    }

    /** Flushes a random subset of the logs, like the kernel's write-back. */
    public void writeBack(Random random) {
        for (LogFiles log : logs.values()) {
            if (random.nextInt(3) > 0) {
                log.sync();
            }
        }
    }

    /** Simulates a power loss: each log loses a random part of its unflushed end. */
    public void losePower(Random random) {
        for (LogFiles log : logs.values()) {
            long unflushed = log.endOffset() - log.flushedEnd;
            if (unflushed > 0) {
                log.loseFrom(log.flushedEnd + (long) (random.nextDouble() * (unflushed + 1)));
            }
        }
    }

    @Override
    public OptionalLong lastBrokerEpoch() {
        return rememberedEpoch < 0 ? OptionalLong.empty() : OptionalLong.of(rememberedEpoch);
    }

    @Override
    public void remember(long brokerEpoch) {
        rememberedEpoch = brokerEpoch;
    }
}
