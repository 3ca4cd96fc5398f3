package io.barnabas.storage.log;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Timer;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.IntSupplier;

/**
 * The services and settings that a log needs.
 *
 * @param topicPartition whose log it is
 * @param logDir the directory its own directory lies in
 * @param scheduler runs what may wait: forcing a rolled segment to the device, deleting files
 * @param time the broker's clock
 * @param producerIdExpirationMs {@code producer.id.expiration.ms} as it is now
 * @param flushes gets how long it took to force segments to the device
 */
public record LogContext(
        TopicPartition topicPartition,
        LogDir logDir,
        ScheduledExecutorService scheduler,
        Time time,
        IntSupplier producerIdExpirationMs,
        Timer flushes) {}
