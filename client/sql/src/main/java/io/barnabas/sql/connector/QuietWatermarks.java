package io.barnabas.sql.connector;

import java.time.Duration;
import java.time.InstantSource;
import org.apache.flink.api.common.eventtime.TimestampAssigner;
import org.apache.flink.api.common.eventtime.TimestampAssignerSupplier;
import org.apache.flink.api.common.eventtime.Watermark;
import org.apache.flink.api.common.eventtime.WatermarkGenerator;
import org.apache.flink.api.common.eventtime.WatermarkGeneratorSupplier;
import org.apache.flink.api.common.eventtime.WatermarkOutput;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.table.data.RowData;

/**
 * The progress of time in one partition. When no records arrive, time goes on from the last record at the speed of a clock, so
 * that windows end without further records. A partition that has been empty for a while does not hold back the others.
 */
final class QuietWatermarks implements WatermarkGenerator<RowData>, WatermarkOutput {
    /**
     * Flink asks five times a second. After a longer pause, such as a wait for the registry, the partition was not quiet: its
     * records were not read. They would be late if the pause counted.
     */
    private static final long MAX_STEP_MS = 1000;

    private final WatermarkGenerator<RowData> records;
    private final InstantSource clock;
    private final long emptyForMs;
    /** When the quiet time was last counted or reset. */
    private long countedMs;
    /** The time since the last record. Until then, since this object was made. */
    private long quietMs;
    /** The time of the last record, less the allowed delay. */
    private long recordTime = Long.MIN_VALUE;

    /** @param emptyFor how long a partition holds back the others until its first record */
    QuietWatermarks(WatermarkGenerator<RowData> records, Duration emptyFor, InstantSource clock) {
        this.records = records;
        this.emptyForMs = emptyFor.toMillis();
        this.clock = clock;
        this.countedMs = clock.millis();
    }

    private record Strategy(WatermarkStrategy<RowData> records, Duration emptyFor)
            implements WatermarkStrategy<RowData> {
        private static final long serialVersionUID = 1;

        @Override
        public WatermarkGenerator<RowData> createWatermarkGenerator(WatermarkGeneratorSupplier.Context context) {
            return new QuietWatermarks(records.createWatermarkGenerator(context), emptyFor, InstantSource.system());
        }

        @Override
        public TimestampAssigner<RowData> createTimestampAssigner(TimestampAssignerSupplier.Context context) {
            return records.createTimestampAssigner(context);
        }
    }

    /** Adds these rules to the watermarks that a table declares. */
    static WatermarkStrategy<RowData> extend(WatermarkStrategy<RowData> strategy, Duration emptyFor) {
        return new Strategy(strategy, emptyFor);
    }

    @Override
    public void onEvent(RowData event, long eventTimestamp, WatermarkOutput output) {
        records.onEvent(event, eventTimestamp, this);
        countedMs = clock.millis();
        quietMs = 0;
    }

    @Override
    public void onPeriodicEmit(WatermarkOutput output) {
        records.onPeriodicEmit(this);
        long nowMs = clock.millis();
        quietMs += Math.min(nowMs - countedMs, MAX_STEP_MS);
        countedMs = nowMs;
        if (recordTime != Long.MIN_VALUE) {
            output.emitWatermark(new Watermark(recordTime + quietMs));
        } else if (quietMs >= emptyForMs) {
            output.markIdle();
        }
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
