package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * The base of tests on a log of five segments with one record each. Offset N is from producer N in leader epoch N, and N seconds after the
 * first. The broker has tiered storage, and the topic does not use it yet.
 */
abstract class FiveSegments {
    static final int SEGMENT_BYTES = LogFixture.idempotent(0, 0, 1, 0).sizeInBytes();
    static final FetchDataInfo FROM_TIER = FetchDataInfo.notReady(7, true);

    final Map<String, String> settings = new HashMap<>(Map.of("segment.bytes", "100"));
    final CompletableFuture<TimestampAndOffset> search = new CompletableFuture<>();
    boolean tierHasSegments = true;
    LogFixture fixture;
    UnifiedLog log;
    long firstMs;

    @BeforeEach
    void createLog(@TempDir Path root) throws IOException {
        fixture = new LogFixture(root);
        fixture.tier = new Tier();
        Files.createDirectories(fixture.directory());
        load(0);
        firstMs = fixture.now;
        for (int offset = 0; offset < 5; offset++) {
            log.appendAsLeader(LogFixture.idempotent(offset, 0, 1, fixture.now), offset);
            fixture.now += 1_000;
        }
        log.updateHighWatermark(5);
    }

    @AfterEach
    void closeLog() {
        log.lifecycle().closeHandlers();
        // The lock is reentrant, so a test with one thread would not notice otherwise.
        assertFalse(log.lock.isLocked(), "the log is still locked");
    }

    void deleteLocallyBelow(long offset) {
        set("local.retention.ms", "1");
        log.tier().setCopiedEnd(offset, log.truncations());
        log.deleteOldSegments();
        fixture.scheduler.runAll();
    }

    void set(String key, String value) {
        settings.put(key, value);
        log.updateConfig(config());
    }

    LogConfig config() {
        return LogConfig.of(Map.of("remote.log.storage.system.enable", "true")).withOverrides(settings);
    }

    void restart(long checkpointedStart) throws IOException {
        log.lifecycle().closeHandlers();
        load(checkpointedStart);
    }

    private void load(long checkpointedStart) throws IOException {
        LogLoader.Checkpoint checkpoint = new LogLoader.Checkpoint(0, checkpointedStart, 0, false);
        log = new LogLoader(fixture.context(), fixture.directory(), config(), checkpoint).load();
    }

    Path file(long offset, String suffix) {
        return LogFileNames.file(fixture.directory(), offset, suffix);
    }

    /** Removes a rolled segment as another program would, and lets the log notice it. */
    void loseSegment(long baseOffset) throws IOException {
        log.local.segments().floor(baseOffset).closeUntilUse();
        Files.delete(file(baseOffset, LogFileNames.LOG));
        log.repair().check();
    }

    /** Overwrites the header of a segment's batch. */
    void damageSegment(long baseOffset) throws IOException {
        Files.write(file(baseOffset, LogFileNames.LOG), new byte[SEGMENT_BYTES]);
    }

    /** Puts a directory in the place of a file, so that it cannot be written, replaced or deleted. */
    static void block(Path file) throws IOException {
        Files.deleteIfExists(file);
        Files.createDirectories(file.resolve("blocked"));
    }

    List<Long> baseOffsets() {
        return log.logSegments().stream().map(LogSegment::baseOffset).toList();
    }

    /** The offsets in the names of the log's files with this suffix. */
    List<Long> filesOf(String suffix) throws IOException {
        return fixture.files().stream()
                .filter(name -> name.endsWith(suffix))
                .map(name -> Long.parseLong(name.substring(0, name.indexOf('.'))))
                .toList();
    }

    static void assertError(Errors expected, Executable call) {
        assertEquals(expected, assertThrows(ApiException.class, call).error());
    }

    private final class Tier implements RemoteTier {
        @Override
        public CompletableFuture<Optional<String>> findRemains(Uuid topicId) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean mayHaveSegments(Uuid topicId, int partition) {
            return tierHasSegments;
        }

        @Override
        public FetchDataInfo tryRead(
                TieredLog of,
                long offset,
                int maxBytes,
                FetchIsolation isolation,
                boolean minOneMessage,
                int prepareBytes) {
            return FROM_TIER;
        }

        @Override
        public CompletableFuture<TimestampAndOffset> search(TieredLog of, long timestamp, long endOffset) {
            return search;
        }

        @Override
        public CompletableFuture<TimestampAndOffset> searchMax(TieredLog of, long minTimestamp, long endOffset) {
            return search.thenApply(found -> found.timestamp() < minTimestamp ? TimestampAndOffset.NOT_FOUND : found);
        }

        @Override
        public CompletableFuture<TierStart> findStart(TieredLog of, int leaderId, int leaderEpoch) {
            throw new UnsupportedOperationException();
        }
    }
}
