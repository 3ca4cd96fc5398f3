package io.barnabas.sql.connector;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.common.eventtime.Watermark;
import org.apache.flink.api.common.eventtime.WatermarkGenerator;
import org.apache.flink.api.common.eventtime.WatermarkOutput;
import org.apache.flink.table.data.RowData;
import org.junit.jupiter.api.Test;

class QuietWatermarksTest {
    private static final Duration EMPTY_FOR = Duration.ofSeconds(5);

    private long nowMs = 1_000_000;
    private final List<String> emitted = new ArrayList<>();
    private final WatermarkOutput output = new WatermarkOutput() {
        @Override
        public void emitWatermark(Watermark watermark) {
            emitted.add(String.valueOf(watermark.getTimestamp()));
        }

        @Override
        public void markIdle() {
            emitted.add("idle");
        }

        @Override
        public void markActive() {
            emitted.add("active");
        }
    };
    /** The watermark is the time of the newest record. */
    private final QuietWatermarks watermarks = new QuietWatermarks(
            new WatermarkGenerator<>() {
                private long newest = Long.MIN_VALUE;

                @Override
                public void onEvent(RowData event, long timestamp, WatermarkOutput target) {
                    newest = Math.max(newest, timestamp);
                }

                @Override
                public void onPeriodicEmit(WatermarkOutput target) {
                    target.emitWatermark(new Watermark(newest));
                }
            },
            EMPTY_FOR,
            () -> Instant.ofEpochMilli(nowMs));

    @Test
    void shouldGoOnWithoutRecords() {
        // Given
        watermarks.onEvent(null, 500, output);
        watermarks.onPeriodicEmit(output);

        // When
        nowMs += 300;
        watermarks.onPeriodicEmit(output);

        // Then
        assertEquals(List.of("500", "800"), emitted);
    }

    @Test
    void shouldNotGoOnWhileTheSourceWaitsForTheRegistry() {
        // Given
        watermarks.onEvent(null, 500, output);

        // When
        nowMs += 60_000;
        watermarks.onPeriodicEmit(output);

        // Then
        assertEquals(List.of("1500"), emitted);
    }

    @Test
    void shouldNotHoldBackOthersWhenEmpty() {
        // When
        for (int second = 0; second <= EMPTY_FOR.toSeconds(); second++) {
            watermarks.onPeriodicEmit(output);
            nowMs += 1000;
        }

        // Then
        assertEquals(List.of("idle"), emitted);
    }
}
