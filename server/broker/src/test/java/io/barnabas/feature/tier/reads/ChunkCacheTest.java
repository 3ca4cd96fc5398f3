package io.barnabas.feature.tier.reads;

import static io.barnabas.feature.tier.reads.RemoteReadFixture.RECORDS;
import static io.barnabas.feature.tier.reads.RemoteReadFixture.assertError;
import static io.barnabas.feature.tier.reads.RemoteReadFixture.offsets;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.FileRecords;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limits of the cache. The chunk at offset 6 * N has 1020 bytes. */
class ChunkCacheTest {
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
    void shouldDoubleTheReadAheadAcrossSegments() {
        // Given
        tier.append(18).roll().append(18).roll().append(60).tier();
        List<Long> downloads = new ArrayList<>();

        // When
        for (long offset = 0; offset < 36; offset += 6) {
            tier.read(offset, 10_000);
            tier.settle();
            downloads.add(tier.readsOf(RECORDS));
        }

        // Then
        assertEquals(List.of(2L, 3L, 6L, 12L, 13L, 14L), downloads);
    }

    @Test
    void shouldDownloadOnceForAllReadersAndBoundTheDownloadsKafka19763() {
        // Given
        tier.set("remote.log.reader.threads", 2);
        tier.set("remote.log.reader.max.pending.tasks", 3);
        tierChunks(8);

        // When
        for (int round = 0; round < 2; round++) {
            for (long offset = 0; offset < 48; offset += 6) {
                assertEquals(500, tier.tryRead(offset, 1).pending().maxWaitMs());
            }
        }

        // Then
        assertEquals(2, tier.calls.size());
        tier.settle();
        assertEquals(5, tier.readsOf(RECORDS));
    }

    @Test
    void shouldStartNothingForAFetchThatWaitsForEnoughAlready() {
        // Given
        tierChunks(1);

        // When
        FetchDataInfo read = tier.reader.tryRead(tier.log, 0, 1000, FetchIsolation.HIGH_WATERMARK, true, 0);

        // Then
        assertEquals(0, read.pending().bytes());
        assertTrue(tier.calls.isEmpty());
    }

    @Test
    void shouldServeManyReadersWithATinyCacheKafka17184() {
        // Given
        tier.set("barnabas.tier.cache.bytes", 1);
        tier.set("remote.log.index.file.cache.total.size.bytes", 1);
        tier.append(48).tier();
        long[] next = {0, 12, 24, 36};

        // When
        for (int round = 0; round < 60; round++) {
            for (int i = 0; i < next.length; i++) {
                FetchDataInfo read = next[i] < 12L * (i + 1) ? tier.tryRead(next[i], 10_000) : null;
                next[i] += read == null || read.pending() != null
                        ? 0
                        : offsets(read).size();
            }
            tier.settle();
            assertTrue(tier.reader.cacheBytes() <= 1020);
            tier.pass(500);
        }

        // Then
        assertEquals("[12, 24, 36, 48]", Arrays.toString(next));
        assertEquals(8, tier.readsOf(RECORDS));
    }

    @Test
    void shouldPassAGapBetweenTwoChunksThatDoNotFitTogether() {
        // Given
        tier.set("barnabas.tier.cache.bytes", 1);
        tierChunks(2);
        tier.compactEnd(0, 1);

        // When
        for (int round = 0; round < 6 && tier.tryRead(5, 1).pending() != null; round++) {
            tier.settle();
            tier.pass(500);
        }

        // Then
        assertNull(tier.tryRead(5, 1).pending());
        assertEquals(List.of(6L), offsets(tier.read(5, 1)));
    }

    @Test
    void shouldEvictAChunkThatIsBeingSentOnlyAfterAMinute() {
        // Given
        tier.set("barnabas.tier.cache.bytes", 1020);
        tierChunks(2);
        FileRecords sent = (FileRecords) tier.read(0, 1).records();
        sent.countSender(1);

        // When
        for (int second = 0; second < 59; second++) {
            assertNotNull(tier.tryRead(6, 1).pending());
            tier.pass(1_000);
            tier.settle();
        }

        // Then
        assertTrue(sent.channel().isOpen());
        tier.pass(1_000);
        assertEquals(List.of(6L), offsets(tier.read(6, 1)));
        assertFalse(sent.channel().isOpen());
    }

    @Test
    void shouldNotLetOneReaderKeepTheWholeCache() {
        // Given
        tier.set("barnabas.tier.cache.bytes", 2040);
        tierChunks(3);
        tier.read(0, 1);
        tier.pass(100);
        tier.read(6, 1);

        // When
        for (int round = 0; round < 30 && tier.tryRead(12, 1).pending() != null; round++) {
            tier.tryRead(0, 1);
            tier.tryRead(6, 1);
            tier.settle();
            tier.pass(500);
        }

        // Then
        assertEquals(List.of(12L), offsets(tier.read(12, 1)));
        assertEquals(3, tier.readsOf(RECORDS));
        for (long offset = 0; offset < 12; offset += 6) {
            tier.pass(1_000);
            tier.settle();
            assertEquals(List.of(offset), offsets(tier.read(offset, 1)));
        }
    }

    @Test
    void shouldLoadAnOldChunkIntoThePageCacheBeforeItIsRead() {
        // Given
        tierChunks(1);
        tier.read(0, 1);
        tier.pass(10_000);

        // When
        FetchDataInfo read = tier.tryRead(0, 1);

        // Then
        assertTrue(read.pending().isNew());
        assertEquals(List.of(0L), offsets(tier.read(0, 1)));
        assertEquals(1, tier.readsOf(RECORDS));
    }

    @Test
    void shouldCountTheTimeInThePageCacheFromTheStartOfASlowDownload() {
        // Given
        tierChunks(1);
        tier.tryRead(0, 1);
        tier.calls.remove().run();
        // The file is written, but the cache learns of it only later.
        tier.time.pass(3, TimeUnit.SECONDS);
        tier.settle();
        assertNull(tier.tryRead(0, 1).pending());
        tier.pass(7_000);

        // When
        FetchDataInfo read = tier.tryRead(0, 1);

        // Then
        assertNotNull(read.pending());
        assertEquals(List.of(0L), offsets(tier.read(0, 1)));
        assertEquals(1, tier.readsOf(RECORDS));
    }

    @Test
    void shouldServeAChunkWhoseDownloadOutlastsThePageCache() {
        // Given
        tierChunks(1);
        tier.tryRead(0, 1);
        tier.pass(20_000);

        // When
        tier.settle();

        // Then
        assertTrue(tier.tryRead(0, 1).pending().isNew());
        assertEquals(List.of(0L), offsets(tier.read(0, 1)));
        assertEquals(1, tier.readsOf(RECORDS));
    }

    @Test
    void shouldGiveWayWhenTheDiskFillsAndStillServeReaders() {
        // Given
        tierChunks(4);
        tier.consume(0, 10_000, new ArrayList<>());
        assertEquals(4080, tier.reader.cacheBytes());

        // When
        tier.usableBytes = 60 << 20;
        tier.dir.space().look();
        tier.pass(1_000);

        // Then
        assertEquals(0, tier.reader.cacheBytes());
        assertEquals(6, offsets(tier.read(0, 10_000)).size());
        assertEquals(1020, tier.reader.cacheBytes());
    }

    @Test
    void shouldReadOneChunkAtATimeIfTheVolumeHasNoSpaceAtAll() {
        // Given
        tierChunks(2);
        tier.usableBytes = 0;
        tier.dir.space().onNoSpace();

        // When / Then
        assertEquals(List.of(0L, 1L, 2L, 3L, 4L, 5L), offsets(tier.read(0, 10_000)));
        tier.pass(1_000);
        assertEquals(List.of(6L, 7L, 8L, 9L, 10L, 11L), offsets(tier.read(6, 10_000)));
        assertEquals(1020, tier.reader.cacheBytes());
    }

    @Test
    void shouldFollowAChangeOfTheQuota() {
        // Given
        tier.set("remote.log.manager.fetch.max.bytes.per.second", 10);
        tierChunks(2);
        tier.read(0, 10_000);
        tier.tryRead(6, 1);
        tier.pass(5_000);
        assertTrue(tier.calls.isEmpty());

        // When
        tier.set("remote.log.manager.fetch.max.bytes.per.second", 20_000);
        tier.pass(100);

        // Then
        assertEquals(1, tier.calls.size());
    }

    @Test
    void shouldRecoverFromADownloadThatEndsAfterItsTimeLimitAiven483() {
        // Given
        tierChunks(1);
        tier.tryRead(0, 1);

        // When
        tier.callResults.get(0).completeExceptionally(new TimeoutException());
        tier.settle();

        // Then
        assertError(Errors.UNKNOWN_SERVER_ERROR, () -> tier.tryRead(0, 1));
        assertEquals(0, tier.reader.cacheBytes());
        tier.pass(StoreReads.FAILURE_LIFETIME_MS);
        assertEquals(List.of(0L), offsets(tier.read(0, 1)));
    }

    @Test
    void shouldLeaveNoNameInTheLogDirectoryAndCloseIdleFiles() throws IOException {
        // Given
        tierChunks(1);

        // When
        FileRecords records = (FileRecords) tier.read(0, 1).records();

        // Then
        try (Stream<Path> files = Files.list(root)) {
            assertEquals(List.of(root.resolve("orders-0")), files.toList());
        }
        tier.pass(300_000);
        assertFalse(records.channel().isOpen());
    }

    /** Each is a segment that is too small to need an index. */
    private void tierChunks(int count) {
        for (int i = 0; i < count; i++) {
            tier.append(6).roll();
        }
        tier.tier();
    }
}
