package io.barnabas.storage.log;

import io.barnabas.common.TopicPartition;
import java.nio.file.Path;

/**
 * A directory with a log, or the tail of one, that was set aside for the operator.
 *
 * @param partition from the directory's name, in which a very long topic name is cut short
 * @param bytes of all its files
 */
public record StrayDir(TopicPartition partition, Path path, long bytes) {}
