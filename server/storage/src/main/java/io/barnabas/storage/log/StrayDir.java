package io.barnabas.storage.log;

import io.barnabas.common.TopicPartition;
import io.barnabas.storage.log.segment.LogFileNames;
import java.nio.file.Path;

/**
 * A directory with a log, or the tail of one, that was set aside for the operator.
 *
 * @param partition the partition according to the directory's name, in which a very long topic name is cut short
 * @param bytes the size of all its files
 */
public record StrayDir(TopicPartition partition, Path path, long bytes) {
    /** Whether it may be of this partition. Several very long topic names can have the same beginning. */
    public boolean mayBeOf(TopicPartition other) {
        return partition.partition() == other.partition()
                && LogFileNames.isOf(other.topic(), path.getFileName().toString());
    }

    /** Whether {@link #partition} may have only the beginning of the topic's name. */
    public boolean mayBeShortened() {
        return path.getFileName().toString().length() == LogFileNames.MAX_DIR_NAME;
    }
}
