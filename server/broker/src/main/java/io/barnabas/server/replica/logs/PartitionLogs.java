package io.barnabas.server.replica.logs;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.DiskState;
import io.barnabas.storage.log.LogRepair;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.manager.KeptLog;
import io.barnabas.storage.manager.LogDirAtStart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Gives {@code ReplicaManager} access to the logs of this broker. Methods may access the disk. */
public interface PartitionLogs {
    /**
     * A log directory.
     *
     * @param path absolute path
     * @param error NONE, or KAFKA_STORAGE_ERROR when it failed
     * @param totalBytes size of its volume, -1 when unknown
     * @param usableBytes room left on its volume, -1 when unknown
     * @param partitions the logs in it, by partition
     */
    record Directory(
            String path,
            Errors error,
            long totalBytes,
            long usableBytes,
            Map<TopicPartition, LogDescription> partitions) {}

    /**
     * A log, as DescribeLogDirs reports it.
     *
     * @param sizeInBytes the size of its segments
     * @param future whether it is to replace the present log when it has caught up
     * @param offsetLag records it is behind: a future log behind the present one
     */
    record LogDescription(long sizeInBytes, long logEndOffset, boolean future, long offsetLag) {
        /** A log that lags behind nothing. */
        LogDescription(long sizeInBytes, long logEndOffset, boolean future) {
            this(sizeInBytes, logEndOffset, future, 0);
        }
    }

    /** Identifies the last batch of a log. */
    record LastBatch(long lastOffset, long crc) {
        public static LastBatch of(RecordBatch batch) {
            return new LastBatch(batch.lastOffset(), batch.crc());
        }
    }

    /** Which directories were shut down cleanly before this start. */
    List<LogDirAtStart> atStart();

    /** Reads the settings of those partitions that have no log yet. If that fails, they get none. May block briefly. */
    void prepare(Set<TopicPartition> partitions);

    /**
     * The partition's log, created if there is none.
     *
     * @param topicId the topic's id, {@link Uuid#ZERO_UUID} when unknown
     * @param isNew whether the controller calls the replica new; else a log that is missing may be in a directory that
     *     failed, and is not created elsewhere
     * @throws io.barnabas.common.protocol.ApiException KAFKA_STORAGE_ERROR, INCONSISTENT_TOPIC_ID
     */
    PartitionLog getOrCreate(TopicPartition topicPartition, Uuid topicId, boolean isNew);

    /** Sets the listener for the moment when logs that were refused can be created. It is called on any thread. Call once. */
    void setFreeSpaceListener(Runnable listener);

    /** Calls the listener for refused logs, because one of them can be created now. */
    void requestRoles();

    /** Renames the log's directory at once and deletes its files later. Does nothing if there is no log. */
    void delete(TopicPartition topicPartition);

    /** Makes the renames of {@link #delete} durable, with one fsync for each log directory that had any. */
    void flushDeletions();

    /** Whether {@link #flushDeletions} had to skip the deletion of this partition's log, because its disk is stalled. */
    boolean isDeletionDelayed(TopicPartition topicPartition);

    /** The state of the disks that the partition uses, or could get its log on. It does not access them. */
    DiskState diskState(TopicPartition topicPartition);

    /** Whether the disk of any directory is stalled. It does not access them. */
    boolean isAnyDiskStalled();

    /**
     * Closes a loaded log that has no role, and keeps it as a stray directory. Does nothing if there is no log.
     *
     * @param reason a sentence for the warning
     * @throws io.barnabas.common.protocol.ApiException KAFKA_STORAGE_ERROR
     */
    void setAside(TopicPartition topicPartition, String reason);

    /**
     * Allows or forbids a clean shutdown. While this is false, a shutdown counts as a crash, so that the controller does not rely on these
     * logs afterwards.
     */
    void allowCleanShutdown(boolean allowed);

    /**
     * Deletes a log from earlier times that may bring erased records back. Call it when a move adds this broker to a partition that has a
     * leader.
     *
     * @param inSync the number of in-sync replicas, which this broker is not among
     */
    void deleteIfOutdated(TopicPartition topicPartition, Uuid topicId, int inSync);

    /**
     * Decides whether the partition's log is {@link LogRepair#isWithheld withheld}. Call it before a new log gets records.
     *
     * @throws io.barnabas.common.protocol.ApiException KAFKA_STORAGE_ERROR
     */
    void withholdIfOutdated(TopicPartition topicPartition);

    /**
     * The withheld log that was set aside, while the partition's log is only a shorter copy of it.
     *
     * @throws io.barnabas.common.protocol.ApiException KAFKA_STORAGE_ERROR
     */
    Optional<KeptLog> kept(TopicPartition topicPartition);

    /**
     * Sets the copy aside, and makes the kept log the partition's log again.
     *
     * @throws io.barnabas.common.protocol.ApiException KAFKA_STORAGE_ERROR
     */
    void putBack(KeptLog kept);

    /** Deletes the withheld logs that were set aside, if their new copies are in sync and have their records. */
    void deleteReplaced(Predicate<TopicPartition> isInSync);

    /** The repair state of the partition's log: which records it lacks. Empty if there is no log. It does not access the disk. */
    Optional<LogRepair> repair(TopicPartition topicPartition);

    /** Drops what {@link #prepare} has read for a deleted topic. */
    void forget(String topic);

    /** The topic ids of the loaded logs that have one. It does not access the disk. */
    Map<TopicPartition, Uuid> topicIds();

    /** The topic id of a loaded log; {@link Uuid#ZERO_UUID} if there is none. */
    Uuid topicId(TopicPartition topicPartition);

    /** The last batch of the partition's log; empty if it has no loaded log, or no records in it. */
    Optional<LastBatch> lastBatch(TopicPartition topicPartition);

    /** All directories with their logs. */
    List<Directory> describe();

    /** Whether a log may be moved to the directory of that path: NONE, LOG_DIR_NOT_FOUND or KAFKA_STORAGE_ERROR. */
    Errors checkDirectory(String directory);

    /** Sets the directory in which to create the log of a partition that has no log yet. */
    void prefer(TopicPartition topicPartition, String directory);

    /**
     * Begins a copy of the partition's log in another directory. It replaces an earlier copy.
     *
     * @param onMoved receives the copy when it takes the place of the log, in an event of the partition's owner
     * @throws io.barnabas.common.protocol.ApiException KAFKA_STORAGE_ERROR, LOG_DIR_NOT_FOUND
     */
    LogMove beginMove(TopicPartition topicPartition, String directory, Consumer<PartitionLog> onMoved);

    /** Writes the high watermarks of all logs to the checkpoint files (replication-offset-checkpoint). */
    void checkpointHighWatermarks();
}
