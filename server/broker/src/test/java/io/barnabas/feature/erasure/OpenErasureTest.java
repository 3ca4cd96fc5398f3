package io.barnabas.feature.erasure;

import static io.barnabas.storage.log.RewrittenLogs.TP;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.ManualTime;
import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.coordination.ErasureStore.Progress;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.Erasure.Receipt;
import io.barnabas.storage.log.RemoteTier;
import io.barnabas.storage.log.RewrittenLogs;
import io.barnabas.storage.log.cleaner.LogRewrites;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker may stop as soon as it has confirmed, and the erasure then ends without it. So its receipt must hold by itself. */
class OpenErasureTest {
    private static final int BROKER = 1;
    private static final long END = 3;

    private final ManualLoop thread = new ManualLoop();
    private RewrittenLogs logs;
    private OpenErasure erasure;
    private boolean clusterHasTier;
    private boolean wasTiered;
    private Time time = Time.SYSTEM;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        logs = new RewrittenLogs(root).start();
        logs.append((int) END, "alice");
        erasure = open(END);
    }

    private OpenErasure open(long end) {
        return new OpenErasure(
                BROKER,
                progress(end, BROKER),
                KeyHashes.of(new byte[KeyHashes.SECRET_BYTES], List.of("alice".getBytes(ISO_8859_1))),
                new LogRewrites(logs.manager, logs.rewriter, thread, time),
                new LogAges(logs.manager),
                () -> clusterHasTier);
    }

    private Progress progress(long end, int replica) {
        Erasure.Topic topic = new Erasure.Topic(TP.topic(), Uuid.ZERO_UUID, List.of(end), wasTiered);
        return new Progress(
                new Erasure(new Uuid(1, 1), "User:a", "", 1, List.of(topic), Erasure.State.OPEN, 0, -1),
                new TreeMap<>(),
                new TreeMap<>(Map.of(TP, List.of(replica))),
                Map.of(BROKER, true),
                Map.of());
    }

    @AfterEach
    void close() {
        logs.close();
    }

    private Receipt round() {
        erasure.work(() -> {});
        thread.runAll();
        return erasure.receipts().getOrDefault(TP, Receipt.NONE);
    }

    private void eraseAtStart() {
        erasure.onLoaded(TP);
        round();
        assertFalse(erasure.withholds(TP));
    }

    @Test
    void shouldWithholdALoadedLogUntilItIsRewrittenEvenWithoutAnEndOffset() throws IOException {
        erasure.update(progress(Erasure.UNFIXED, BROKER));
        erasure.onLoaded(TP);

        erasure.work(() -> {});
        assertTrue(erasure.withholds(TP));
        thread.runAll();

        assertFalse(erasure.withholds(TP));
        assertFalse(logs.isOnDisk("alice"));
    }

    @Test
    void shouldWithholdALogWhoseErasureFailsUntilThatIsAbandoned() throws IOException {
        // Given
        Files.createDirectories(logs.log().directory().resolve("00000000000000000000.log.cleaned/obstacle"));
        erasure.onLoaded(TP);

        // When / Then
        assertFalse(round().problem().isEmpty());
        assertTrue(erasure.withholds(TP));
        erasure.end();
        assertFalse(erasure.withholds(TP));
    }

    @Test
    void shouldClearLeftoverDirectoriesBeforeItConfirms() throws IOException {
        Path segment = logs.log().logSegments().get(0).logFile();
        Path copy = Files.createDirectory(logs.root.resolve("orders-0.abc-future"));
        Files.copy(segment, copy.resolve(segment.getFileName()));

        assertTrue(round().isConfirmed());
        assertFalse(logs.isOnDisk("alice"));
    }

    @Test
    void shouldNeitherRewriteNorConfirmATieredLog() throws IOException {
        logs.tier(true, false);

        eraseAtStart();
        Receipt receipt = round();

        assertTrue(receipt.problem().startsWith("The topic is tiered"), receipt.problem());
        assertTrue(logs.isOnDisk("alice"));
        assertFalse(erasure.work(() -> {}));
    }

    @Test
    void shouldNotConfirmWhileTheTierMayHaveSegmentsWhateverTheSetting() {
        clusterHasTier = true;
        logs.tier(false, true);
        assertTrue(round().problem().contains("remote store has records"));

        logs.tier(false, false);
        assertTrue(round().isConfirmed());

        logs.tier(true, false);
        assertFalse(round().isConfirmed());
    }

    @Test
    void shouldConfirmForATopicThatWasTieredOnlyAfterAnEmptyListing() {
        // Given
        ManualTime clock = new ManualTime();
        List<CompletableFuture<Optional<String>>> listings = new ArrayList<>();
        time = clock;
        wasTiered = true;
        erasure = open(END);
        assertTrue(round().problem().contains("no remote store that it could list"));
        logs.tier(false, false);
        logs.manager.useTier((RemoteTier) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RemoteTier.class}, (proxy, method, args) -> {
                    if (method.getName().equals("mayHaveSegments")) {
                        return false;
                    }
                    listings.add(0, new CompletableFuture<>());
                    return listings.get(0);
                }));

        // When the first listing finds objects
        assertEquals(new Receipt(-1, END, 0, ""), round());
        listings.get(0).complete(Optional.of("Objects are left."));
        assertEquals("Objects are left.", round().problem());
        assertEquals(1, listings.size());

        // And the second one finds none
        clock.pass(10, TimeUnit.SECONDS);
        assertEquals("Objects are left.", round().problem());
        listings.get(0).complete(Optional.empty());
        clock.pass(10, TimeUnit.SECONDS);

        // Then
        assertTrue(round().isConfirmed());
        assertEquals(2, listings.size());
    }

    @Test
    void shouldNotConfirmOnABrokerThatCannotSeeTheTierOfItsCluster() {
        clusterHasTier = true;

        assertTrue(round().problem().contains("this broker has no remote store"));
    }

    @Test
    void shouldNotConfirmForRecordsOfADeposedLeaderUntilTheirFilesAreGone() throws IOException {
        // They are older than the request, but lie above the end of the new leader's log.
        logs.append(30, "alice");
        logs.log().updateHighWatermark(END);
        assertFalse(round().isConfirmed());

        logs.log().truncateTo(END);

        assertTrue(round().isConfirmed());
        assertFalse(logs.isOnDisk("alice"));
    }

    @Test
    void shouldNotConfirmBeforeTheLogHasItsMark() throws IOException {
        Files.createDirectories(logs.log().directory().resolve("erasure.mark.tmp/obstacle"));

        Receipt receipt = round();

        assertFalse(receipt.isConfirmed());
        assertTrue(receipt.problem().contains("mark cannot be written"), receipt.problem());
    }

    @Test
    void shouldMarkALogThatWasErasedAtTheStartOnlyWhenItCannotCopyTheKeysAnyMore() throws IOException {
        erasure.update(progress(Erasure.UNFIXED, BROKER));
        eraseAtStart();
        assertTrue(logs.log().repair().erasureMark().further().isEmpty());

        erasure.update(progress(END, BROKER));

        assertTrue(round().isConfirmed());
        assertFalse(logs.log().repair().erasureMark().further().isEmpty());
    }

    @Test
    void shouldConfirmWhenLaterRecordsAreCommitted() {
        logs.append(1, "alice");
        logs.log().updateHighWatermark(END);
        round();

        logs.append(2, "alice");
        logs.log().updateHighWatermark(END + 1);

        assertTrue(round().isConfirmed());
    }

    @Test
    void shouldEraseWhatALogGotBetweenTheStartAndAMoveAway() throws IOException {
        // Given a log that was erased at the start, and has grown since
        erasure.update(progress(Erasure.UNFIXED, BROKER));
        eraseAtStart();
        logs.append(2, "alice");

        // When the end offset is pinned after the partition has moved to another broker
        erasure.update(progress(END + 5, BROKER + 1));
        round();

        // Then
        assertFalse(logs.isOnDisk("alice"));
        assertTrue(erasure.work(() -> {}));
    }

    private void overwrite(int position, int value) throws IOException {
        try (FileChannel file = FileChannel.open(logs.log().logSegments().get(0).logFile(), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {(byte) value}), position);
        }
    }

    @Test
    void shouldEraseAroundADamagedBatchAndConfirmWhenItIsDeleted() throws IOException {
        // Given a flipped bit in the value of the fourth batch
        logs.append(1, "bob");
        overwrite((int) logs.log().size() - 2, '!');
        logs.append(30, "alice");
        erasure.update(progress(34, BROKER));

        // When
        eraseAtStart();
        Receipt receipt = round();

        // Then
        assertFalse(logs.isOnDisk("alice"));
        assertTrue(logs.isOnDisk("MARK bob"));
        assertFalse(receipt.isConfirmed());
        assertTrue(receipt.problem().contains("at offset 3 "), receipt.problem());
        assertFalse(erasure.work(() -> {}));

        logs.log().maybeIncrementLogStartOffset(20);
        logs.log().deleteOldSegments();
        assertTrue(round().isConfirmed());
    }

    /** The positions in a header are those of base offset, length, magic, last offset and largest time. */
    @ParameterizedTest
    @ValueSource(ints = {0, 9, 16, 23, 35})
    void shouldEraseOtherSegmentsThanOneWithADamagedHeader(int field) throws IOException {
        // Given
        int fourthBatch = (int) logs.log().size();
        logs.append(30, "alice");
        overwrite(fourthBatch + field, 0x40);
        Path damaged = logs.log().logSegments().get(0).logFile();
        byte[] before = Files.readAllBytes(damaged);
        erasure.update(progress(33, BROKER));

        // When
        eraseAtStart();
        Receipt receipt = round();

        // Then
        assertFalse(receipt.isConfirmed());
        assertTrue(receipt.problem().contains("at offset 3 "), receipt.problem());
        assertArrayEquals(before, Files.readAllBytes(damaged));
        Files.write(damaged, new byte[0]);
        assertFalse(logs.isOnDisk("alice"));
    }

    @Test
    void shouldEraseASegmentWhoseTransactionIndexWasDamaged() throws IOException {
        logs.append(30, "alice");
        logs.close();
        Path first = logs.root.resolve("orders-0/00000000000000000000.log");
        byte[] entries = new byte[68];
        Arrays.fill(entries, (byte) 0xff);
        Files.write(first.resolveSibling("00000000000000000000.txnindex"), entries);
        logs.start();
        erasure = open(33);

        eraseAtStart();

        assertTrue(round().isConfirmed());
        assertFalse(logs.isOnDisk("alice"));
    }

    @Test
    void shouldNotConfirmWhileALeftoverDirectoryCannotBeCleared() throws IOException {
        Path stray = Files.createDirectory(logs.root.resolve("orders-0.abc-stray"));
        Files.writeString(stray.resolve("encryption.key"), "damaged");

        Receipt receipt = round();

        assertFalse(receipt.isConfirmed());
        assertTrue(receipt.problem().contains("orders-0.abc-stray"), receipt.problem());
    }
}
