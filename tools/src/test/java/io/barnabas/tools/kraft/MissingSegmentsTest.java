package io.barnabas.tools.kraft;

import static io.barnabas.tools.kraft.StoppedFixture.T0;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.log.checkpoint.OffsetCheckpointFile;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An in-sync replica with three segments of two records each, of which somebody has deleted files. */
@Tag("slow")
class MissingSegmentsTest extends FixtureTest {

    private Path log;

    @BeforeEach
    void writeLog() throws IOException {
        log = cluster.logDir(1, 0).resolve("t-0");
        for (long base : List.of(10L, 12L, 14L)) {
            ByteBuffer first = batch(base);
            byte[] index =
                    ByteBuffer.allocate(8).putInt(1).putInt(first.remaining()).array();
            ByteBuffer both = ByteBuffer.allocate(2 * first.remaining());
            Files.write(
                    file(base, LogFileNames.LOG),
                    both.put(first).put(batch(base + 1)).array());
            Files.write(file(base, LogFileNames.INDEX), index);
        }
        Files.writeString(log.resolve("leader-epoch-checkpoint"), "0\n1\n5 10\n");
        checkpoint(OffsetCheckpointFile.RECOVERY_POINT, 16);
    }

    private static ByteBuffer batch(long offset) {
        return new RecordBatchBuilder(Compression.NONE)
                .baseOffset(offset)
                .append(0, null, new byte[1])
                .build()
                .buffer();
    }

    private Path file(long base, String suffix) {
        return LogFileNames.file(log, base, suffix);
    }

    private void checkpoint(String name, long offset) throws IOException {
        new OffsetCheckpointFile(cluster.logDir(1, 0), name).write(Map.of(T0, offset));
    }

    private void deleteSegment(long base) throws IOException {
        Files.delete(file(base, LogFileNames.LOG));
        Files.delete(file(base, LogFileNames.INDEX));
    }

    private void assertGapAt(long offset) {
        cluster.broker(1).refused("t-0 (up to 2 records from offset " + offset + ")");
    }

    @Test
    void shouldAcceptACompleteLogWhateverItsIndexesSay() throws Exception {
        cluster.broker(1).succeeded();
        Files.delete(file(10, LogFileNames.INDEX));
        Files.write(file(12, LogFileNames.INDEX), new byte[] {0, 0, 0, 1, 0, 0, 0, 7});
        Files.write(file(14, LogFileNames.INDEX), new byte[] {0, 0, 0, 1, 1, 0, 0, 0});
        cluster.broker(1).succeeded();
    }

    @Test
    void shouldRefuseALogWithoutItsOldestSegmentUnlessItWasDue() throws Exception {
        deleteSegment(10);
        assertGapAt(10);
        checkpoint(OffsetCheckpointFile.LOG_START_OFFSET, 12);
        cluster.broker(1).succeeded();
    }

    @Test
    void shouldAcceptATieredLogThatBeginsInTheStore() throws Exception {
        cluster.config("topics/t", Map.of("remote.storage.enable", "true"));
        deleteSegment(10);
        cluster.broker(1).succeeded();
    }

    @Test
    void shouldRefuseALogWithoutAMiddleSegmentUnlessItIsCompacted() throws Exception {
        deleteSegment(12);
        assertGapAt(12);
        cluster.broker(1, "--override", "log.cleanup.policy=compact").succeeded();
        cluster.config("topics/t", Map.of("cleanup.policy", "delete,compact"));
        cluster.broker(1).succeeded();
    }

    @Test
    void shouldRefuseACompactedLogWithAnIndexOrAMarkOfAMissingSegment() throws Exception {
        checkpoint(OffsetCheckpointFile.CLEANER, 14);
        Files.delete(file(12, LogFileNames.LOG));
        assertGapAt(12);
        Files.move(file(12, LogFileNames.INDEX), file(12, LogFileNames.MISSING));
        assertGapAt(12);
        Files.delete(file(12, LogFileNames.MISSING));
        cluster.broker(1).succeeded();
    }

    @Test
    void shouldRefuseALogWithoutItsNewestSegmentUnlessTheLossIsAccepted() throws Exception {
        deleteSegment(14);
        assertGapAt(14);
        String output = cluster.broker(1, "--accept-gaps").succeeded();
        assertTrue(output.contains("t-0 (up to 2 records from offset 14): they are missing here"), output);
    }

    @Test
    void shouldCountTheRecordsOfAllGapsOnce() throws Exception {
        Files.delete(file(10, LogFileNames.LOG));
        Files.delete(file(14, LogFileNames.LOG));
        cluster.broker(1).refused("t-0 (up to 4 records from offset 10)");
    }

    @Test
    void shouldWarnOfGapsWithoutATraceOnlyInTopicsThatCanHaveThem() throws Exception {
        assertFalse(cluster.broker(1).succeeded().contains("leaves no trace"));
        cluster.config("topics/t", Map.of("cleanup.policy", "compact"));
        assertTrue(cluster.broker(1).succeeded().contains("leaves no trace in these topics: t"));
    }
}
