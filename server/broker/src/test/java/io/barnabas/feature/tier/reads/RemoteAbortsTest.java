package io.barnabas.feature.tier.reads;

import static io.barnabas.common.record.ControlRecordType.ABORT;
import static io.barnabas.common.record.ControlRecordType.COMMIT;
import static io.barnabas.feature.tier.reads.RemoteReadFixture.RECORDS;
import static io.barnabas.feature.tier.reads.RemoteReadFixture.assertError;
import static io.barnabas.feature.tier.reads.RemoteReadFixture.offsets;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import io.barnabas.storage.tier.RemoteStore.Index;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads of remote records with {@code read_committed}. */
class RemoteAbortsTest {
    @TempDir
    Path root;

    private RemoteReadFixture tier;

    @BeforeEach
    void setUp() throws IOException {
        tier = new RemoteReadFixture(root);
    }

    @AfterEach
    void tearDown() {
        tier.close();
    }

    @Test
    void shouldReadNoIndexForRecordsWithoutOpenTransactionsKafka16780() {
        // Given
        tier.appendInTransaction(1).end(1, ABORT).appendInTransaction(1).end(1, COMMIT);
        tier.roll().append(1).roll().append(1).tier();

        // When / Then
        assertEquals(List.of("1:0-1"), aborted(0));
        assertEquals(List.of(), aborted(2));
        tier.settle();
        assertEquals(tier.reads.size(), tier.readsOf(RECORDS));
    }

    @Test
    void shouldStopAtTheFirstSegmentAtWhoseEndTheTransactionIsOver() {
        // Given
        tier.appendInTransaction(1).roll().append(1).roll().end(1, COMMIT);
        tier.roll().append(1).roll().append(1).tier();

        // When / Then
        assertEquals(List.of(), aborted(0));
        assertEquals(2, tier.readsOf(Index.TRANSACTION));
    }

    @Test
    void shouldStopThereAlsoWithVeryManyProducers() throws IOException {
        // Given
        tier.appendInTransaction(1).roll().end(1, COMMIT);
        tier.roll().append(1).roll().append(1).tier();
        Path file = root.resolve("snapshot");
        ProducerSnapshotFile.write(
                file, Collections.nCopies(30_000, tier.log.activeProducers().get(0)), false);
        byte[] snapshot = Files.readAllBytes(file);
        for (int segment = 1; segment < tier.segments.size(); segment++) {
            tier.damage(segment, Index.PRODUCER_SNAPSHOT, bytes -> snapshot);
        }

        // When / Then
        assertEquals(List.of(), aborted(0));
        assertEquals(1, tier.readsOf(Index.TRANSACTION));
    }

    @Test
    void shouldNotTrustASnapshotWithAWrongChecksum() {
        // Given
        tier.appendInTransaction(1).roll().append(1).roll().end(1, ABORT).tier();
        tier.damage(1, Index.PRODUCER_SNAPSHOT, bytes -> RemoteReadFixture.add(bytes.length - 1, 9)
                .apply(bytes));

        // When / Then
        assertEquals(List.of("1:0-2"), aborted(0));
    }

    @Test
    void shouldFindAbortsInLaterChunksInLaterSegmentsAndInTheLocalLog() {
        // Given
        for (long producer = 1; producer <= 4; producer++) {
            tier.appendInTransaction(producer);
        }
        tier.append(6)
                .end(1, ABORT)
                .end(4, COMMIT)
                .roll()
                .appendInTransaction(4)
                .end(4, ABORT)
                .end(2, ABORT);
        tier.roll().end(3, ABORT).tierRolled();

        // When / Then
        assertEquals(List.of("1:0-10", "2:1-14", "3:2-15"), aborted(0));
        assertEquals(List.of("4:12-13"), aborted(12));
    }

    @Test
    void shouldSearchFurtherIfASnapshotIsDamaged() {
        // Given
        tier.appendInTransaction(1).roll().end(1, ABORT).tier();
        tier.damage(0, Index.PRODUCER_SNAPSHOT, bytes -> new byte[0]);

        // When / Then
        assertEquals(List.of("1:0-1"), aborted(0));
    }

    @Test
    void shouldNotTakeAMissingSegmentForOneWithoutAborts() {
        // Given
        tier.appendInTransaction(1).roll().end(1, ABORT).tier();
        Runnable restoreIndex = tier.damage(1, Index.TRANSACTION, bytes -> new byte[0]);
        Runnable restoreSnapshot = tier.damage(1, Index.PRODUCER_SNAPSHOT, bytes -> null);

        // When / Then
        assertError(Errors.UNKNOWN_SERVER_ERROR, () -> aborted(0));
        restoreIndex.run();
        restoreSnapshot.run();
        tier.pass(StoreReads.FAILURE_LIFETIME_MS);
        assertEquals(List.of("1:0-1"), aborted(0));
    }

    @Test
    void shouldFailForALostTransactionIndexThatTheMetadataPromises() {
        // Given
        tier.marksTxnIndexes = true;
        tier.appendInTransaction(1).roll().end(1, ABORT).tier();
        Runnable restore = tier.damage(1, Index.TRANSACTION, bytes -> new byte[0]);

        // When / Then
        assertError(Errors.UNKNOWN_SERVER_ERROR, () -> aborted(0));
        restore.run();
        tier.pass(StoreReads.FAILURE_LIFETIME_MS);
        assertEquals(List.of("1:0-1"), aborted(0));
    }

    /** The positions are in the version, the producer id and the first offset. -1 empties the file. */
    @ParameterizedTest
    @ValueSource(ints = {1, 9, 17, -1})
    void shouldBuildADamagedTransactionIndexAgainBeforeTheCopy(int position) throws IOException {
        // Given
        tier.appendInTransaction(1).roll().end(1, ABORT).roll().append(1);
        Path file = root.resolve("orders-0/00000000000000000001.txnindex");
        Files.write(
                file,
                position < 0 ? new byte[0] : RemoteReadFixture.add(position, 1).apply(Files.readAllBytes(file)));

        // When: the first round ends at the damage
        tier.tierRolled();
        tier.tierRolled();

        // Then
        assertTrue(tier.log.localStartOffset() > 1);
        assertEquals(List.of("1:0-1"), aborted(0));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 34, 50})
    void shouldFailForATransactionIndexThatLacksEntries(int remainingBytes) {
        // Given
        tier.appendInTransaction(1)
                .end(1, ABORT)
                .appendInTransaction(1)
                .end(1, ABORT)
                .appendInTransaction(2);
        tier.append(6).end(2, ABORT).tier();
        tier.damage(0, Index.TRANSACTION, bytes -> Arrays.copyOf(bytes, remainingBytes));

        // When / Then
        assertError(Errors.UNKNOWN_SERVER_ERROR, () -> aborted(0));
    }

    @Test
    void shouldEndAtTheLastStableOffsetAndNotKeepAnUndecidedResult() {
        // Given: a replica that has lost the marker in an unclean election
        tier.append(2).appendInTransaction(1).roll().append(1).end(1, COMMIT).tierRolled();
        tier.log.truncateTo(4);
        assertEquals(List.of(0L, 1L), offsets(tier.read(0, 10_000, FetchIsolation.TXN_COMMITTED)));

        // When
        tier.nextEpoch().end(1, ABORT);

        // Then
        assertEquals(List.of("1:2-4"), aborted(0));
    }

    private List<String> aborted(long offset) {
        return tier.read(offset, 10_000, FetchIsolation.TXN_COMMITTED).abortedTransactions().stream()
                .map(txn -> txn.producerId() + ":" + txn.firstOffset() + "-" + txn.lastOffset())
                .toList();
    }
}
