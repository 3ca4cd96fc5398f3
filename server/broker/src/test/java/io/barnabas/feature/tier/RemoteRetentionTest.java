package io.barnabas.feature.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Offsets 0 and 1 are of epoch 0, and 2 to 4 of epoch 1. Only offset 4 is local. */
class RemoteRetentionTest {
    @TempDir
    Path dir;

    private TierBroker broker;
    private PlayedStore store;

    @BeforeEach
    void setUp() throws IOException {
        broker = new TierBroker(dir, Map.of());
        store = broker.store;
        broker.elect(1, 0);
        broker.append(0, 2);
        broker.elect(1, 0);
        broker.append(0, 3);
        broker.rounds(1);
        broker.deleteLocally();
        assertEquals(4, broker.log().localStartOffset());
    }

    @AfterEach
    void tearDown() {
        broker.close();
    }

    /** KAFKA-15352. */
    @Test
    void shouldMoveTheLogStartBeforeItDeletes() {
        // Given
        List<Long> starts = new ArrayList<>();
        store.deletionListener = segment -> starts.add(broker.log().logStartOffset());

        // When
        broker.setTopic("retention.bytes", "300");
        broker.rounds(2);

        // Then
        assertEquals(List.of(2L, 2L), starts);
        assertEquals(List.of(2L, 3L), store.offsets());
        assertEquals(2, broker.metric("RemoteDeleteRequestsPerSec"));
        assertEquals(200, broker.metric("RemoteLogSizeBytes"));
    }

    @Test
    void shouldMoveTheLogStartWithoutTheStoreAndDeleteWhenItIsBack() {
        // Given
        store.isDown = true;
        broker.setTopic("retention.ms", "1");
        broker.rounds(6);
        assertEquals(4, broker.log().logStartOffset());
        assertEquals(4, broker.metric("RemoteDeleteLagSegments"));
        assertEquals(400, broker.metric("RemoteDeleteLagBytes"));
        assertEquals(
                "Could not delete a remote segment: Connection refused.",
                broker.status().problem());

        // When
        store.isDown = false;
        broker.rounds(2);

        // Then
        assertEquals(List.of(), store.offsets());
        assertEquals(0, broker.metric("RemoteLogMetadataCount"));
        assertNull(broker.status().problem());
    }

    @Test
    void shouldDeleteTheSegmentsBelowTheStartOfDeleteRecords() {
        // When
        broker.log().maybeIncrementLogStartOffset(3);
        broker.rounds(2);

        // Then
        assertEquals(List.of(3L), store.offsets());
    }

    @Test
    void shouldExpireNothingAsADeposedLeaderThatDoesNotKnowIt() {
        // Given
        broker.announce(2, 0);
        broker.stored.replaceAll(
                (partition, old) -> broker.cluster.cache.image().partition(partition));
        broker.announce(1, 0);

        // When
        broker.setTopic("retention.ms", "1");
        broker.rounds(3);

        // Then
        assertEquals(0, broker.log().logStartOffset());
        assertEquals(4, store.objects.size());
        assertNull(broker.status().problem());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldLearnTheLogStartFromTheDeletionsOfTheLastLeader(int leader) {
        // Given
        broker.write(store.attempts.get(0), State.DELETE_STARTED, State.DELETE_FINISHED);
        broker.write(store.attempts.get(1), State.DELETE_STARTED);

        // When
        broker.elect(leader, 0);
        broker.rounds(2);

        // Then
        assertEquals(2, broker.log().logStartOffset());
        assertNull(broker.status().problem());
    }

    @Test
    void shouldRestoreLostEpochsAndDeleteNothing() throws IOException {
        // Given
        Path epochs = broker.log().directory().resolve("leader-epoch-checkpoint");
        broker.close();
        Files.delete(epochs);
        Files.delete(epochs.resolveSibling("tier-epoch-checkpoint"));
        broker.start();
        assertEquals(-1, broker.log().epochForOffset(0));

        // When
        broker.elect(1, 0);
        broker.rounds(3);

        // Then
        assertEquals(
                List.of(new EpochEntry(0, 0), new EpochEntry(1, 2), new EpochEntry(2, 5)),
                broker.log().tier().epochs());
        assertEquals(0, broker.log().logStartOffset());
        assertEquals(4, store.objects.size());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void shouldKeepTheTierIfAPowerCutTakesTheEpochsAndTheNewestMetadata(int survivors) throws IOException {
        // Given
        Path epochs = broker.log().directory().resolve("leader-epoch-checkpoint");
        broker.close();
        Files.writeString(epochs, "");
        broker.cluster.create(1);
        store.attempts.subList(0, survivors).forEach(this::rebuild);

        // When
        broker.start();
        broker.elect(1, 0);
        broker.rounds(3);

        // Then
        assertEquals(0, broker.log().logStartOffset());
        assertEquals(List.of(0L, 1L, 2L, 3L), store.offsets());
        store.attempts.subList(survivors, 4).forEach(this::rebuild);
        broker.rounds(3);
        assertEquals(4, broker.status().remoteSegments());
        assertNull(broker.status().problem());
    }

    @Test
    void shouldKeepTheStartIfARestoredZooKeeperHasNeitherTheSettingNorTheMetadata() throws IOException {
        // Given
        broker.setTopic("remote.storage.enable", "false");
        broker.close();
        broker.cluster.create(1);

        // When
        broker.start();
        broker.elect(1, 0);
        broker.rounds(3);

        // Then
        assertEquals(0, broker.log().logStartOffset());
        assertTrue(broker.status().problem().startsWith("No remote segment is known for offsets 0 to 3,"));
    }

    private void rebuild(RemoteSegment segment) {
        broker.write(segment, State.COPY_STARTED, State.COPY_FINISHED);
    }

    @Test
    void shouldKeepTheStartAndCopyOnIfTheMetadataIsLost() {
        // Given
        broker.cluster.create(1);
        broker.append(0, 1);

        // When
        broker.setTopic("retention.bytes", "1");
        broker.rounds(3);

        // Then
        assertEquals(0, broker.log().logStartOffset());
        assertEquals(List.of(0L, 1L, 2L, 3L, 4L), store.offsets());
        assertTrue(broker.status().problem().startsWith("No remote segment is known for offsets 0 to 3,"));
    }

    @Test
    void shouldLeaveTheAdviceToGiveUpRecordsToTheLeader() {
        broker.elect(2, 0);
        broker.cluster.create(1);

        broker.rounds(3);

        assertNull(broker.status().problem());
    }

    @Test
    void shouldReportATieredLogWithoutATopicIdUntilItHasOne() {
        // Given
        broker.topicId = Uuid.ZERO_UUID;
        broker.elect(1, 1);
        broker.rounds(2);
        List<String> problems = broker.feature().status().problems();
        assertTrue(problems.toString().contains("orders-1 has no topic id"), problems::toString);

        // When
        broker.topicId = TierBroker.TOPIC_ID;
        broker.elect(1, 1);
        broker.rounds(2);

        // Then
        assertEquals(List.of(), broker.feature().status().problems());
    }

    /** The leader's first local segment may begin below this replica's. */
    @ParameterizedTest
    @CsvSource({"1, 4", "2, 4", "1, 3"})
    void shouldKeepWhatALeaderHasTakenForGoneWhenTieringIsSwitchedOnAgain(int leader, long start) throws IOException {
        // Given
        broker.elect(leader, 0);
        broker.setTopic("remote.storage.enable", "false");
        broker.log().maybeIncrementLogStartOffset(start);
        broker.rounds(3);

        // When
        broker.setTopic("remote.storage.enable", "true");
        broker.close();
        broker.start();
        broker.elect(1, 0);
        broker.rounds(3);

        // Then
        assertEquals(List.of(0L, 1L, 2L, 3L), store.offsets());
        assertEquals(start, broker.status().foreignSegments());
        broker.setTopic("retention.ms", "1");
        broker.rounds(3);
        assertEquals(List.of(), store.offsets());
    }

    @Test
    void shouldGiveUpWhatALeaderHasTakenForGoneWithALaterSegment() {
        // Given
        broker.setTopic("remote.storage.enable", "false");
        broker.log().maybeIncrementLogStartOffset(3);
        broker.rounds(3);
        assertTrue(String.valueOf(broker.status().problem()).contains("below its log start"));
        broker.setTopic("remote.storage.enable", "true");

        // When
        broker.log().maybeIncrementLogStartOffset(4);
        broker.rounds(4);

        // Then
        assertEquals(List.of(), store.offsets());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldIgnoreAJumpOfTheClockForADay(boolean isCorrected) {
        // Given
        broker.setTopic("retention.ms", "" + TimeUnit.DAYS.toMillis(7));

        // When
        broker.clockStepMs = TimeUnit.DAYS.toMillis(365);
        broker.rounds(3);

        // Then
        assertEquals(0, broker.log().logStartOffset());
        assertTrue(broker.feature().status().problems().toString().contains("clock has jumped"));
        broker.clockStepMs = isCorrected ? 0 : broker.clockStepMs;
        broker.cluster.time.pass(1, TimeUnit.DAYS);
        broker.rounds(3);
        assertEquals(isCorrected ? 4 : 0, store.objects.size());
        assertEquals(List.of(), broker.feature().status().problems());
    }

    @Test
    void shouldKeepTheTierAfterAStartWithAClockThatIsAhead() throws IOException {
        // Given
        broker.setTopic("retention.ms", "" + TimeUnit.DAYS.toMillis(365));
        broker.close();
        broker.clockStepMs = TimeUnit.DAYS.toMillis(400);
        broker.isStepNoticed = true;

        // When
        broker.start();
        broker.elect(1, 0);
        broker.rounds(5);

        // Then
        assertEquals(List.of(0L, 1L, 2L, 3L), store.offsets());
        broker.isStepNoticed = false;
        broker.rounds(3);
        assertEquals(List.of(), store.offsets());
    }

    @ParameterizedTest
    @ValueSource(strings = {"retention.ms", "retention.bytes"})
    void shouldKeepTheTierAfterAStartOnAnOldCopyOfZooKeeper(String limit) {
        // Given
        broker.isZooKeeperOld = true;

        // When
        broker.setTopic(limit, "0");
        broker.rounds(5);

        // Then
        assertEquals(0, broker.log().logStartOffset());
        assertEquals(List.of(0L, 1L, 2L, 3L), store.offsets());
        broker.isZooKeeperOld = false;
        broker.rounds(3);
        assertEquals(List.of(), store.offsets());
    }

    @Test
    void shouldKeepAndReportTheTierOfATopicWhoseSettingIsOff() {
        // When
        broker.setTopic("remote.storage.enable", "false");
        broker.append(0, 2);
        broker.rounds(3);

        // Then
        assertEquals(0, broker.log().logStartOffset());
        assertEquals(List.of(0L, 1L, 2L, 3L), store.offsets());
        assertTrue(broker.status().problem().contains("remote.storage.enable=true"));
    }

    @Test
    void shouldShowAnEmptiedTierWithoutWaitingForTheNextRound() {
        // When
        broker.log().maybeIncrementLogStartOffset(4);
        broker.rounds(1);

        // Then
        assertEquals(0, broker.status().copiedEnd());
        assertEquals(0, broker.metric("RemoteLogMetadataCount"));
        assertEquals(0, broker.metric("RemoteLogSizeComputationTime"));
    }

    @Test
    void shouldCopyOnWithoutAnErrorWhenLostEpochsAreRestored() throws IOException {
        broker.append(0, 1);
        restartWithoutEpochs();

        broker.rounds(2);

        assertEquals(List.of(new EpochEntry(1, 4)), store.attempts.get(4).epochs());
        assertEquals(0, broker.metric("RemoteCopyErrorsPerSec"));
    }

    private void restartWithoutEpochs() throws IOException {
        Path epochs = broker.log().directory().resolve("leader-epoch-checkpoint");
        broker.close();
        Files.delete(epochs);
        Files.delete(epochs.resolveSibling("tier-epoch-checkpoint"));
        broker.start();
        broker.elect(1, 0);
    }

    @Test
    void shouldWakeReadersAndShowTheTierAsSoonAsLostEpochsAreRestored() throws IOException {
        // Given
        restartWithoutEpochs();
        List<Integer> epochsAtWakeUps = new ArrayList<>();
        broker.log().setReadListener(() -> epochsAtWakeUps.add(broker.log().epochForOffset(0)));

        // When
        broker.cluster.run(TierBroker.ROUND_MS / 2);

        // Then
        assertEquals(List.of(0), epochsAtWakeUps);
        assertEquals(4, broker.status().remoteSegments());
    }

    @Test
    void shouldReportMissingMetadataOnlyForALogWithRemoteRecords() throws IOException {
        // Given
        broker.close();
        broker.cluster.elect(-1);
        broker.start();

        // When
        broker.elect(2, 0, 1);
        broker.rounds(12);

        // Then
        assertEquals(
                List.of(0),
                broker.feature().status().partitions().stream()
                        .filter(each -> String.valueOf(each.problem()).startsWith("Could not update the log start"))
                        .map(each -> each.partition().partition())
                        .toList());
    }

    @Test
    void shouldExpireNothingIfTheRetentionIsRaisedWhileItReadsTheMetadata() {
        // Given
        broker.cluster.lag = 1;
        broker.setTopic("retention.ms", "1");
        broker.rounds(12);
        assertTrue(broker.status().problem().startsWith("Could not update the log start offset"));

        // When
        broker.setTopic("retention.ms", "-1");
        broker.cluster.lag = 0;
        broker.rounds(1);

        // Then
        assertEquals(0, broker.log().logStartOffset());
        assertEquals(4, store.objects.size());
        assertNull(broker.status().problem());
    }

    @Test
    void shouldForgetAFailedExpiryThatIsNoLongerDue() {
        // Given
        broker.cluster.lag = 1;
        broker.setTopic("retention.ms", "1");
        broker.rounds(2);

        // When
        broker.setTopic("retention.ms", "-1");
        broker.rounds(12);

        // Then
        assertNull(broker.status().problem());
    }

    @Test
    void shouldForgetAFailedDeletionThatAnotherBrokerHasFinished() {
        // Given
        store.isDown = true;
        broker.log().maybeIncrementLogStartOffset(1);
        broker.rounds(1);
        assertTrue(broker.status().problem().startsWith("Could not delete a remote segment"));

        // When
        broker.write(store.attempts.get(0), State.DELETE_FINISHED);
        broker.rounds(2);

        // Then
        assertNull(broker.status().problem());
    }

    @Test
    void shouldNotTakeAForeignSegmentAtTheLogStartForASignThatTheStartWasRaised() {
        // Given
        var foreign = new RemoteSegment(
                TierBroker.TOPIC_ID,
                broker.log().topicPartition(),
                new Uuid(2, 2),
                0,
                0,
                0,
                2,
                0,
                List.of(new EpochEntry(7, 0)),
                100,
                null,
                State.COPY_STARTED,
                true);
        rebuild(foreign);

        // When
        broker.setTopic("remote.storage.enable", "false");
        broker.rounds(2);

        // Then
        assertEquals(1, broker.status().foreignSegments());
        assertTrue(broker.status().problem().contains("so nothing is copied"));
    }

    @Test
    void shouldSendNoRequestForAnIdleFollower() {
        // Given
        broker.elect(2, 0);
        broker.rounds(2);
        int requests = broker.cluster.requests;

        // When
        broker.rounds(3);

        // Then
        assertEquals(requests, broker.cluster.requests);
    }

    @Test
    void shouldReportAFailedDeletionWhileItsRetryWaitsForTheMetadata() {
        // Given
        store.isDown = true;
        broker.log().maybeIncrementLogStartOffset(1);
        broker.rounds(1);

        // When
        broker.cluster.lag = 1;
        broker.rounds(2);

        // Then
        assertEquals(
                "Could not delete a remote segment: Connection refused.",
                broker.status().problem());
    }

    @Test
    void shouldMarkWhatALeaderHasTakenForGoneWithOneRecordAndNoError() {
        // Given
        int records = broker.cluster.log.size();
        broker.setTopic("remote.storage.enable", "false");

        // When
        broker.log().maybeIncrementLogStartOffset(3);
        broker.rounds(1);

        // Then
        assertEquals(records + 1, broker.cluster.log.size());
        assertFalse(broker.status().problem().contains("Could not"), broker.status()::problem);
    }

    @Test
    void shouldExpireNothingIfTheMetadataIsReplacedWhileItWaitsForZooKeeper() {
        // Given
        broker.zooKeeperDelay = new CompletableFuture<>();
        broker.setTopic("retention.ms", "1");
        broker.rounds(1);

        // When
        broker.cluster.create(1);
        broker.cluster.lag = 1;
        broker.rounds(1);
        broker.zooKeeperDelay.complete(null);
        broker.rounds(1);

        // Then
        assertEquals(0, broker.log().logStartOffset());
        assertEquals(4, store.objects.size());
        assertNull(broker.status().problem());
    }
}
