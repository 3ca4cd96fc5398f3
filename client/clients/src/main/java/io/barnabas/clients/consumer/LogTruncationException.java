package io.barnabas.clients.consumer;

import io.barnabas.common.TopicPartition;

/**
 * After a change of leader, the log was truncated below a position (KIP-320), and {@code auto.offset.reset=none}
 * forbids choosing another one. Some records that were read no longer exist.
 */
public final class LogTruncationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LogTruncationException(TopicPartition partition, long position) {
        super(
                "Detected log truncation for partition " + partition + " at position " + position
                        + " with no configured reset policy: seek to where you want to go on",
                null,
                false,
                false);
    }
}
