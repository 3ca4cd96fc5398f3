package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Samples;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the files that earlier commits have put beside the segments of a log. */
class LogSamplesTest {
    private static final String STRAY = "log-dir/rare-0." + "0".repeat(32) + "-stray";

    @TempDir
    Path dir;

    private UnifiedLog log;

    @AfterEach
    void closeLog() {
        if (log != null) {
            log.close();
        }
    }

    private void load(Path copy, long endOffset) throws IOException {
        var checkpoint = new LogLoader.Checkpoint(endOffset, 0, endOffset, true);
        log = new LogLoader(new LogFixture(dir).context(), copy, LogConfig.of(Map.of()), checkpoint).load();
    }

    private static void assertSameText(Path sample, Path folder) throws IOException {
        assertEquals(Files.readString(sample), Files.readString(folder.resolve(sample.getFileName())));
    }

    @Test
    void shouldKeepTheMarksOfErasures() throws IOException {
        // Given
        Path orders = Samples.FIRST.path("log-dir/orders-0");
        var metadata = new PartitionMetadataFile(orders);
        var withOpen = new ErasureMark(2, Set.of(new Uuid(1, 2)));

        // When
        withOpen.write(dir);
        new PartitionMetadataFile(dir).writeWithErasureMark(metadata.read().orElseThrow());

        // Then
        assertEquals(withOpen, ErasureMark.read(Samples.FIRST.path(STRAY)));
        assertSameText(Samples.FIRST.path(STRAY + "/erasure.mark"), dir);
        assertEquals(new ErasureMark(0, Set.of(Uuid.fromString("YsnG_lJ7RxC_K2DBm3dFsQ"))), ErasureMark.read(orders));
        assertTrue(metadata.namesErasureMark());
        assertSameText(orders.resolve("partition.metadata"), dir);
        assertTrue(Files.exists(orders.resolve(LogFileNames.EMPTY_BATCHES)));
    }

    @Test
    void shouldReadTheEpochsOfRemoteRecords() throws IOException {
        assertEquals(List.of(new EpochEntry(0, 0)), TierEpochs.read(Samples.FIRST.path("log-dir/history-0"), 3));
    }

    @Test
    void shouldAgreeWithTheChecksumOfATransactionIndex() throws IOException {
        // Given
        Path copy = Samples.FIRST.copy("log-dir/payments-0", dir);

        // When
        load(copy, 6);
        var checksum = log.logSegments().get(4).txnIndex().checksum();

        // Then
        assertEquals(1, checksum.entries());
        assertEquals(checksum, TxnIndexChecksums.expected(Samples.FIRST.path("log-dir/payments-0"), 4));
        assertEquals(3, log.abortedTransactions(0, 6).get(0).firstOffset());
        log.flush();
        assertSameText(Samples.FIRST.path("log-dir/payments-0/txnindex-checkpoint"), copy);
    }

    @Test
    void shouldFollowTheMarksOfADamagedLog() throws IOException {
        // Given
        Path copy = Samples.FIRST.copy("log-dir/damaged-0", dir);
        assertTrue(new RollMarkFiles(LogFileNames.list(copy)).isAnyBetween(1, 2));

        // When
        load(copy, 3);

        // Then
        assertTrue(log.hasGaps());
        assertEquals(-1, log.repair().lastOffsetOfSkippableGap());
        assertEquals(9, log.repair().incompleteBelow());
        assertFalse(Files.exists(copy.resolve("00000000000000000000.indexing")), "the indexes were rebuilt");
    }

    @Test
    void shouldKnowThatAGapIsSkippable() throws IOException {
        load(Samples.SECOND.copy("log-dir/damaged-0", dir), 3);
        assertEquals(1, log.repair().lastOffsetOfSkippableGap());
    }

    @Test
    void shouldFindAVanishedSegmentInTheList() throws IOException {
        // Given
        Path sample = Samples.SECOND.path("log-dir/damaged-0");

        // When / Then
        assertEquals(Set.of(1L), new SegmentList().readVanished(sample, LogFileNames.list(sample)));
    }
}
