package io.barnabas.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.storage.log.RewrittenLogs;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowerLogTest {
    @Test
    void shouldKeepWhatAFollowerTruncatesBelowItsHighWatermark(@TempDir Path root) throws IOException {
        try (RewrittenLogs logs = new RewrittenLogs(root).start()) {
            // Given
            logs.append(3, "a");
            Partition partition = new Partition(RewrittenLogs.TP, 0, 1, () -> 0, broker -> true);
            partition.makeFollower(new LeaderAndIsrState(1, 1, 1, 1, List.of(1), List.of(0, 1)), logs.log());

            // When
            new FollowerLog(partition, 1).truncateToEpochEnd(new EpochEndOffset(0, 1));

            // Then
            assertEquals(1, logs.log().logEndOffset());
            assertEquals(List.of(1L, 2L), logs.strayOffsets());
        }
    }
}
