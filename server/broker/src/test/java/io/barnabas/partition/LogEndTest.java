package io.barnabas.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.metadata.RestoredEpochs;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import org.junit.jupiter.api.Test;

/** The end of its log that a replica reports. The controller elects the replica with the highest one. */
class LogEndTest {
    private final PartitionFixture replica = new PartitionFixture();
    private final Partition partition = replica.partition;

    @Test
    void shouldReportTheEpochOfTheLastRecordAndNotOfALaterLeadership() {
        replica.lead(3, 1);
        assertEquals(new EpochEndOffset(-1, 0), partition.logEnd(3));

        replica.append(2);
        replica.lead(4, 1);
        assertEquals(new EpochEndOffset(3, 2), partition.logEnd(4));

        partition.deleteRecords(2);
        assertEquals(new EpochEndOffset(-1, 2), partition.logEnd(4));
    }

    @Test
    void shouldReportTheEndOfAKeptLogWhileThereIsOne() {
        replica.follow(-1, 3);

        partition.setKeptEnd(new EpochEndOffset(2, 50));
        assertEquals(new EpochEndOffset(2, 50), partition.logEnd(3));
        partition.setKeptEnd(null);
        assertEquals(new EpochEndOffset(-1, 0), partition.logEnd(3));
    }

    @Test
    void shouldReportAForkUntilThereIsALeaderAgain() {
        // Given: records that were written before the restore of ZooKeeper was noticed
        replica.lead(3, 1);
        replica.append(2);
        int comparison = RestoredEpochs.ofComparison(3);

        // When / Then
        replica.follow(-1, comparison);
        assertEquals(new EpochEndOffset(RestoredEpochs.FORKED, 2), partition.logEnd(-1));
        replica.follow(-1, comparison + 1);
        assertEquals(new EpochEndOffset(RestoredEpochs.FORKED, 2), partition.logEnd(-1));
        replica.follow(0, comparison + 2);
        assertEquals(new EpochEndOffset(3, 2), partition.logEnd(-1));
    }

    @Test
    void shouldReportNoForkIfTheLogHasNotGrown() {
        replica.log.appendAsLeader(Batches.of("a"), 3);
        replica.lead(3, 1);

        replica.follow(-1, RestoredEpochs.ofComparison(3));

        assertEquals(new EpochEndOffset(3, 1), partition.logEnd(-1));
    }

    @Test
    void shouldReportNoForkIfTheLogHasOnlyFetchedOlderRecords() {
        replica.follow(0, 3);
        replica.log.appendAsLeader(Batches.of("a"), 2);
        replica.lead(4, 1);

        replica.follow(-1, RestoredEpochs.ofComparison(4));

        assertEquals(new EpochEndOffset(2, 1), partition.logEnd(-1));
    }
}
