package io.barnabas.storage.log;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Timer;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The services and settings that a log needs.
 *
 * @param logDir the directory its own directory lies in
 * @param scheduler runs what may wait: forcing a rolled segment to the device, deleting files
 * @param time the broker's clock
 * @param producerIdExpirationMs {@code producer.id.expiration.ms} as it is now
 * @param flushes gets how long it took to force segments to the device
 * @param tier the way to the remote segments; it gives null on a broker without tiered storage
 */
public record LogContext(
        TopicPartition topicPartition,
        LogDir logDir,
        ScheduledExecutorService scheduler,
        Time time,
        IntSupplier producerIdExpirationMs,
        Timer flushes,
        Supplier<@Nullable RemoteTier> tier) {
    private static final String REMOTE_LOG_METADATA = "__remote_log_metadata";

    /** Whether coordinators keep their state here. */
    boolean isInternal() {
        return InternalTopics.contains(topicPartition().topic());
    }

    /** Whether its records may use the reserve of a full volume. Without the tier's metadata, no segment could leave that volume. */
    boolean mayUseReserve() {
        return isInternal() || isTierMetadata();
    }

    boolean isTierMetadata() {
        return topicPartition().topic().equals(REMOTE_LOG_METADATA);
    }

    boolean isTierEnabled(LogConfig config) {
        return config.tiered() && mayBeTiered();
    }

    boolean mayBeTiered() {
        return !isInternal() && !isTierMetadata();
    }
}
