package io.barnabas.sql.connector;

import java.time.Duration;
import java.time.InstantSource;
import org.apache.flink.api.common.eventtime.Watermark;
import org.apache.flink.api.common.eventtime.WatermarkGenerator;
import org.apache.flink.api.common.eventtime.WatermarkOutput;
import org.apache.flink.table.data.RowData;

/**
 * Generates the watermarks of one partition. While the broker confirms that all records are read, the watermark advances from the last
 * record with the wall clock, so that windows end without further records. A partition that has been empty for a while is idle, and does
 * not hold back the others.
 */
final class PartitionWatermarks implements WatermarkOutput {
    /** A longer time between two reports is an outage: of the broker, of the registry or of this process. */
    private static final long MAX_STEP_MS = 1000;
    /** Twice the time after which a Java producer gives up a connection without responses. */
    private static final long MAX_GRACE_MS = 60_000;

    private final WatermarkGenerator<RowData> records;
    private final InstantSource clock;
    private final long emptyForMs;
    private final long restoredTime;
    private long reportedMs;
    private long quietSinceMs;
    /** The confirmed time without records. */
    private long quietMs;
    /** The time that producers still get to send what they have buffered in an outage. */
    private long graceMs;
    /** The time of the last record, less the allowed delay. */
    private long recordTime = Long.MIN_VALUE;

    /**
     * @param idleTimeout how long a partition holds back the others until its first record
     * @param restoredTime the {@link #watermark} of an earlier run, or {@link Long#MIN_VALUE}
     */
    PartitionWatermarks(
            WatermarkGenerator<RowData> records, Duration idleTimeout, long restoredTime, InstantSource clock) {
        this.records = records;
        this.emptyForMs = idleTimeout.toMillis();
        this.restoredTime = restoredTime;
        this.clock = clock;
        this.reportedMs = clock.millis();
        this.quietSinceMs = reportedMs;
    }

    void onEvent(RowData event, long timestamp) {
        records.onEvent(event, timestamp, this);
        quietSinceMs = clock.millis();
        quietMs = 0;
    }

    /** Emits the watermark after the broker has reported the partition's end. */
    void onProgress(boolean isAtEnd, WatermarkOutput output) {
        records.onPeriodicEmit(this);
        long nowMs = clock.millis();
        long stepMs = Math.max(0, nowMs - reportedMs);
        reportedMs = nowMs;
        if (stepMs > MAX_STEP_MS) {
            graceMs = Math.min(graceMs + stepMs, MAX_GRACE_MS);
        } else if (graceMs > 0) {
            graceMs -= stepMs;
        } else if (isAtEnd) {
            // Double speed makes up for an outage. Otherwise this partition would delay the others until its next
            // record.
            quietMs = Math.min(quietMs + 2 * stepMs, nowMs - quietSinceMs);
        }
        if (watermark() != Long.MIN_VALUE) {
            output.emitWatermark(new Watermark(watermark()));
        }
        // A restored time is behind by the time without a run, so it must not hold back the others either.
        if (recordTime == Long.MIN_VALUE && isAtEnd && graceMs <= 0 && quietMs >= emptyForMs) {
            output.markIdle();
        } else if (watermark() == Long.MIN_VALUE) {
            output.markActive();
        }
    }

    /** {@link Long#MIN_VALUE} if the partition has never had a record. */
    long watermark() {
        long start = recordTime == Long.MIN_VALUE ? restoredTime : recordTime;
        return start == Long.MIN_VALUE ? start : start + quietMs;
    }

    @Override
    public void emitWatermark(Watermark watermark) {
        recordTime = watermark.getTimestamp();
    }

    @Override
    public void markIdle() {
        // The rules above replace those of the declaration.
    }

    @Override
    public void markActive() {
        // As with markIdle.
    }
}
