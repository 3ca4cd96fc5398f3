package io.barnabas.feature.tier.reads;

import static io.barnabas.feature.tier.reads.RemoteReadFixture.RECORDS;
import static io.barnabas.feature.tier.reads.RemoteReadFixture.add;
import static io.barnabas.feature.tier.reads.RemoteReadFixture.assertError;
import static io.barnabas.feature.tier.reads.RemoteReadFixture.offsets;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.LegacyBatchBuilder;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.TimestampType;
import io.barnabas.feature.tier.rules.MetadataReplay;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import io.barnabas.storage.tier.RemoteStore.Index;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads of remote records. A batch has 170 bytes, and a chunk has six of them. */
class RemoteReaderTest {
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

    @ParameterizedTest
    @ValueSource(ints = {1, 400, 100_000})
    void shouldReadEveryRecordFromEveryOffset(int maxBytes) {
        // Given
        tier.append(20).roll().append(3).roll().nextEpoch().append(17).tier();

        // When / Then
        for (long from = 0; from < 40; from++) {
            assertEquals(range(from, 40), tier.consume(from, maxBytes, new ArrayList<>()));
        }
        assertEquals(8, tier.readsOf(RECORDS));
        assertEquals(2, tier.readsOf(Index.OFFSET));
    }

    @Test
    void shouldFindRecordsBeforeTheOffsetOfAFollowersIndexEntry() {
        // Given
        tier.append(28).tier();
        // Apache's followers index the last offset of each append, with the position of its first batch.
        ByteBuffer index = ByteBuffer.allocate(24);
        for (int first = 7; first < 28; first += 7) {
            index.putInt(first + 6).putInt(first * 170);
        }
        tier.damage(0, Index.OFFSET, bytes -> index.array());

        // When / Then
        for (long from = 27; from >= 0; from--) {
            assertEquals(List.of(from), offsets(tier.read(from, 1)));
        }
    }

    @Test
    void shouldSliceAChunkWithManyMarksAndABatchThatIsLargerThanTheWindow() {
        // Given
        tier.append(LongStream.range(0, 300)
                .mapToObj(offset ->
                        tier.batch(offset, offset == 200 ? 300_000 : 100).build())
                .toArray(MemoryRecords[]::new));
        tier.tier();
        tier.damage(0, Index.OFFSET, bytes -> new byte[0]);

        // When / Then
        assertEquals(range(3, 103), offsets(tier.read(3, 17_169)));
        assertEquals(range(150, 200), offsets(tier.read(150, 100_000)));
        assertEquals(range(200, 300), offsets(tier.read(200, 1_000_000)));
        assertEquals(range(0, 300), tier.consume(0, 8_300, new ArrayList<>()));
    }

    @Test
    void shouldReadMessagesOfOldFormats() {
        // Given
        tier.append(1);
        tier.append(new LegacyBatchBuilder((byte) 1, Compression.NONE, TimestampType.CREATE_TIME)
                .append(tier.batch(1, 100).build().records().iterator().next())
                .build());
        tier.append(1).tier();

        // When / Then
        assertEquals(range(0, 3), offsets(tier.read(0, 1000)));
    }

    @Test
    void shouldStayWithinTheByteLimitKafka19795() {
        // Given
        tier.append(6).tier();
        tier.read(0, 1);

        // When
        FetchDataInfo two = tier.reader.tryRead(tier.log, 1, 509, FetchIsolation.HIGH_WATERMARK, false, 1000);
        FetchDataInfo none = tier.reader.tryRead(tier.log, 1, 169, FetchIsolation.HIGH_WATERMARK, false, 1000);

        // Then
        assertEquals(List.of(1L, 2L), offsets(two));
        assertEquals(List.of(), offsets(none));
        assertTrue(none.firstEntryIncomplete());
    }

    @Test
    void shouldPassGapsAtTheEndsOfSegmentsKafka15388() {
        // Given
        tier.append(4).roll().append(2).roll().append(tier.batch(20, 100).build());
        tier.append(3).tier();
        tier.compactEnd(0, 2);
        tier.compactEnd(1, 2);
        tier.compactEnd(2, 1);

        // When / Then
        assertEquals(List.of(0L, 1L, 20L, 21L, 22L, 24L), tier.consume(0, 1000, new ArrayList<>()));
        assertEquals(20, search(1002).offset());
        assertEquals(TimestampAndOffset.NOT_FOUND, search(1023));
    }

    @Test
    void shouldServeAnEmptyBatchOnlyBetweenTwoOthers() throws IOException {
        // Given
        appendEmpty(2).append(1);
        appendEmpty(1).append(1);
        appendEmpty(2).append(1);
        appendEmpty(40).roll();
        appendEmpty(2).roll().append(1);
        appendEmpty(1).tier();

        // When / Then
        assertEquals(List.of(2L, 3L, 4L), batches(tier.read(0, 1000)));
        assertEquals(List.of(2L), batches(tier.read(1, 300)));
        assertEquals(List.of(7L), batches(tier.read(5, 1000)));
        assertEquals(List.of(50L), batches(tier.read(8, 1000)));
        assertEquals(List.of(52L), batches(tier.read(51, 1000)));
        assertEquals(List.of(7L), batches(tier.read(7, 1000)));
    }

    @Test
    void shouldServeTheEmptyBatchAtTheEndOfTheLogAlone() throws IOException {
        // Given
        tier.append(1);
        appendEmpty(3).tier();
        tier.log.truncateTo(4);

        // When
        FetchDataInfo read = tier.read(1, 1000);

        // Then
        assertEquals(List.of(3L), batches(read));
        assertEquals(FetchDataInfo.Cut.ONLY_EMPTY_BATCH, read.cut());
    }

    /** Appends what an erasure leaves of batches. */
    private RemoteReadFixture appendEmpty(int batches) {
        for (int i = 0; i < batches; i++) {
            ByteBuffer header = ByteBuffer.allocate(RecordBatch.RECORD_BATCH_OVERHEAD);
            header.put(tier.batch(tier.log.logEndOffset(), 0).build().buffer().slice(0, header.capacity()));
            header.putInt(8, header.capacity() - 12).putInt(header.capacity() - 4, 0);
            CRC32C crc = new CRC32C();
            crc.update(header.position(21));
            tier.append(
                    new MemoryRecords(header.putInt(17, (int) crc.getValue()).clear()));
        }
        return tier;
    }

    private static List<Long> batches(FetchDataInfo read) throws IOException {
        List<Long> offsets = new ArrayList<>();
        for (FileBatchCursor cursor = ((FileRecords) read.records()).batches(0); cursor.next(); ) {
            offsets.add(cursor.header().lastOffset());
        }
        return offsets;
    }

    /** The positions are in the length, offset, checksum and value of batches, also at the edges of chunks. */
    @ParameterizedTest
    @CsvSource({"351,1", "347,1", "347,-1", "357,1", "450,1", "857,1", "1027,-1", "1027,1", "3237,1"})
    void shouldFailInsteadOfServingDamagedRecords(int position, int amount) {
        // Given
        tier.append(20).tier();
        Runnable repair = tier.damage(0, RECORDS, add(position, amount));
        List<Long> consumed = new ArrayList<>();

        // When
        assertError(Errors.UNKNOWN_SERVER_ERROR, () -> tier.consume(0, 1000, consumed));

        // Then
        assertEquals(range(0, consumed.size()), consumed);
        assertTrue(consumed.size() <= position / 170);
        repair.run();
        tier.pass(StoreReads.FAILURE_LIFETIME_MS);
        assertEquals(range(0, 20), tier.consume(0, 1000, new ArrayList<>()));
    }

    @Test
    void shouldFailForAnObjectThatEndsBetweenTwoBatches() {
        // Given
        tier.append(4).tier();
        tier.damage(0, RECORDS, bytes -> Arrays.copyOf(bytes, 340));

        // When / Then
        assertError(Errors.UNKNOWN_SERVER_ERROR, () -> tier.read(2, 1000));
        assertFalse(tier.dir.isOffline());
    }

    /** The sixth entry, at position 40, would begin the second chunk. */
    @ParameterizedTest
    @CsvSource({"43,-1", "42,1", "43,5", "46,4", "44,-128", "14,8", "11,9", "0,1", "150,1"})
    void shouldPassOverAnIndexEntryThatDoesNotFitItsNeighbours(int position, int amount) {
        // Given
        tier.append(20).tier();
        tier.damage(0, Index.OFFSET, add(position, amount));

        // When / Then
        for (long from = 19; from >= 0; from--) {
            assertEquals(range(from, 20), tier.consume(from, 1000, new ArrayList<>()));
        }
    }

    /** The sixth entry, at position 40, begins the second chunk. */
    @ParameterizedTest
    @CsvSource({"47,1", "47,2"})
    void shouldFailForADamagedOffsetIndexAndDownloadItAgain(int position, int amount) {
        // Given
        tier.append(20).tier();
        Runnable repair = tier.damage(0, Index.OFFSET, add(position, amount));

        // When / Then
        assertError(Errors.UNKNOWN_SERVER_ERROR, () -> tier.read(6, 1));
        repair.run();
        tier.pass(StoreReads.FAILURE_LIFETIME_MS);
        assertEquals(List.of(6L), offsets(tier.read(6, 1)));
    }

    @Test
    void shouldNotSkipRecordsForAnIndexEntryThatIsPlausibleButTooLow() {
        // Given
        tier.append(20).tier();
        tier.damage(0, Index.OFFSET, bytes -> add(3, -2).apply(Arrays.copyOfRange(bytes, 40, 48)));

        // When / Then
        assertError(Errors.UNKNOWN_SERVER_ERROR, () -> tier.read(4, 1));
    }

    @Test
    void shouldUseAnotherCopyOfASegmentThatFails() {
        // Given
        tier.append(4).tier();
        tier.copyAgain(0, 3);
        tier.damage(0, RECORDS, add(100, 1));

        // When / Then
        assertEquals(range(0, 4), offsets(tier.read(0, 1000)));
        assertEquals(2, tier.readsOf(RECORDS));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReportAFailedReadUntilItIsRepairedOrLongAgo(boolean isRepaired) {
        // Given
        tier.append(4).tier();
        Runnable repair = tier.damage(0, RECORDS, add(100, 1));
        assertError(Errors.UNKNOWN_SERVER_ERROR, () -> tier.read(0, 1000));
        tier.pass(599_000);
        assertTrue(tier.reader.problems().get(tier.log.topicPartition()).startsWith("Could not read "));

        // When
        if (isRepaired) {
            repair.run();
            tier.read(0, 1000);
        } else {
            tier.pass(1_000);
        }

        // Then
        assertTrue(tier.reader.problems().isEmpty());
    }

    @Test
    void shouldNotCallAFailingStoreForEachFetch() {
        // Given
        tier.append(4).tier();
        tier.damage(0, RECORDS, bytes -> null);

        // When
        for (int i = 0; i < 10; i++) {
            assertError(Errors.UNKNOWN_SERVER_ERROR, () -> tier.read(0, 1000));
        }

        // Then
        assertEquals(1, tier.readsOf(RECORDS));
    }

    @Test
    void shouldCatchUpWithTheMetadataBeforeItMissesASegmentKafka16105() {
        // Given
        tier.append(2).tier();
        tier.replay = new MetadataReplay();
        tier.isLoaded = false;
        assertError(Errors.REPLICA_NOT_AVAILABLE, () -> tier.read(0, 1000));
        tier.isLoaded = true;

        // When / Then
        assertEquals(range(0, 2), offsets(tier.read(0, 1000)));
        assertEquals(1, tier.catchUps);
    }

    @Test
    void shouldFailForAMissingSegmentInsteadOfSkippingIt() {
        // Given
        tier.append(2).roll().append(2).tier();
        tier.replay = new MetadataReplay();
        tier.caughtUp = tier.replay;
        RemoteReadFixture.publish(tier.segments.get(1), tier.replay);

        // When / Then
        assertError(Errors.UNKNOWN_SERVER_ERROR, () -> tier.read(0, 1000));
        assertError(Errors.UNKNOWN_SERVER_ERROR, () -> tier.read(0, 1000));
        assertError(Errors.UNKNOWN_SERVER_ERROR, () -> search(1001));
        assertEquals(1, tier.catchUps);
    }

    @Test
    void shouldFindEveryTimeWithoutBlockingKafka15859() {
        // Given
        tier.append(20).roll().append(3).roll().nextEpoch().append(17).tier();
        assertFalse(tier.reader.search(tier.log, 1030, 40).isDone());

        // When / Then
        assertEquals(new TimestampAndOffset(1030, 30, 1), search(1030));
        assertEquals(1, tier.readsOf(Index.TIMESTAMP));
        assertEquals(1, tier.readsOf(RECORDS));
        for (long offset = 0; offset < 40; offset++) {
            assertEquals(offset, search(1000 + offset).offset());
        }
        assertEquals(TimestampAndOffset.NOT_FOUND, search(1040));
        tier.log.maybeIncrementLogStartOffset(9);
        assertEquals(9, search(0).offset());
    }

    @Test
    void shouldFailASearchThatADamagedTimeIndexWouldMakeSkipRecords() {
        // Given
        tier.append(20).tier();
        tier.damage(0, Index.TIMESTAMP, bytes -> add(11, 12).apply(Arrays.copyOf(bytes, 12)));

        // When / Then
        assertError(Errors.UNKNOWN_SERVER_ERROR, () -> search(1003));
    }

    @Test
    void shouldEndASearchInAStoreThatHangs() {
        // Given
        tier.append(2).tier();
        CompletableFuture<TimestampAndOffset> found = tier.reader.search(tier.log, 0, 2);
        tier.thread.run();

        // When
        tier.pass(20_000);

        // Then
        assertTrue(found.isCompletedExceptionally());
    }

    @Test
    void shouldFindTheLargestTimestampFromTheLogStartOnKafka17552() {
        // Given
        for (long timestamp : List.of(5_000L, 9_000L, 6_000L, 7_000L, 7_000L, 6_999L)) {
            tier.append(new RecordBatchBuilder(Compression.NONE)
                    .baseOffset(tier.log.logEndOffset())
                    .partitionLeaderEpoch(0)
                    .append(timestamp, (byte[]) null, new byte[100])
                    .build());
        }
        tier.roll().append(2).tier();

        // When / Then
        assertEquals(TimestampAndOffset.NOT_FOUND, await(tier.reader.searchMax(tier.log, 9_001, 8)));
        assertEquals(List.of(), tier.reads);
        assertEquals(new TimestampAndOffset(9_000, 1, 0), await(tier.reader.searchMax(tier.log, 9_000, 8)));
        tier.log.maybeIncrementLogStartOffset(2);
        assertEquals(new TimestampAndOffset(7_000, 3, 0), await(tier.reader.searchMax(tier.log, 0, 8)));
        assertEquals(TimestampAndOffset.NOT_FOUND, await(tier.reader.searchMax(tier.log, 7_001, 8)));
    }

    private TimestampAndOffset search(long timestamp) {
        return await(tier.reader.search(tier.log, timestamp, tier.log.localStartOffset()));
    }

    private TimestampAndOffset await(CompletableFuture<TimestampAndOffset> found) {
        while (!found.isDone()) {
            tier.settle();
            tier.pass(10);
        }
        try {
            return found.join();
        } catch (CompletionException e) {
            throw (RuntimeException) e.getCause();
        }
    }

    private static List<Long> range(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }
}
