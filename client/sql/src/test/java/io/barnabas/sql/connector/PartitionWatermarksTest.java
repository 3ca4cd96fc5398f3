package io.barnabas.sql.connector;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.flink.api.common.eventtime.Watermark;
import org.apache.flink.api.common.eventtime.WatermarkGenerator;
import org.apache.flink.api.common.eventtime.WatermarkOutput;
import org.apache.flink.table.data.RowData;
import org.junit.jupiter.api.Test;

class PartitionWatermarksTest {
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
    private PartitionWatermarks watermarks = restored(Long.MIN_VALUE);

    /** The watermark is the time of the newest record. */
    private PartitionWatermarks restored(long time) {
        return new PartitionWatermarks(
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
                time,
                () -> Instant.ofEpochMilli(nowMs));
    }

    /** The broker reports the partition's end once a second. */
    private void report(int seconds, boolean isAtEnd) {
        for (int i = 0; i < seconds; i++) {
            nowMs += 1000;
            watermarks.onProgress(isAtEnd, output);
        }
    }

    @Test
    void shouldGoOnAfterARestartWithoutHoldingBackOthers() {
        watermarks = restored(500);

        report(5, true);

        assertEquals(List.of("1500", "2500", "3500", "4500", "5500", "idle"), emitted);
    }

    @Test
    void shouldGoOnWithoutRecords() {
        watermarks.onEvent(null, 500);

        report(2, true);

        assertEquals(List.of("1500", "2500"), emitted);
    }

    @Test
    void shouldNotGoOnBeforeTheEndOfThePartition() {
        watermarks.onEvent(null, 500);

        report(2, false);

        assertEquals(List.of("500", "500"), emitted);
    }

    @Test
    void shouldWaitForProducersAfterAnOutageOfTheBrokerOrTheRegistry() {
        // Given
        watermarks.onEvent(null, 500);

        // When: the first report ends an outage of 40 seconds
        nowMs += 39_000;
        report(200, true);

        // Then
        assertEquals(Collections.nCopies(41, "500"), emitted.subList(0, 41));
        assertEquals("2500", emitted.get(41));
        assertEquals("239500", emitted.get(199));
    }

    @Test
    void shouldNotHoldBackOthersWhenEmpty() {
        report(5, true);

        assertEquals(List.of("active", "active", "active", "active", "idle"), emitted);
    }

    @Test
    void shouldHoldBackOthersWhileRecordsAreUnread() {
        report(5, true);
        emitted.clear();

        report(10, false);

        assertEquals(Collections.nCopies(10, "active"), emitted);
    }
}
