package io.barnabas.feature.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.LeaveTierRequestData;
import io.barnabas.common.message.LeaveTierResponseData;
import io.barnabas.common.message.LeaveTierResponseData.LeavingReplica;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.tier.rules.MetadataReplay;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Tiering;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Offsets 0 to 3 are copied. The leader has the offsets 1 to 4 on its disk, and the played follower has 2 to 4. */
class TierSwitchTest {
    private static final ConfigEntity TOPIC = ConfigEntity.topic(TierBroker.TOPIC);
    private static final Map<String, String> ON = Map.of(Tiering.TOPIC_SETTING, "true");
    private static final Map<String, String> PURGING = Map.of(Tiering.DELETE_ON_DISABLE, "true");

    @TempDir
    Path dir;

    private final IdentityHashMap<LeaveTierRequestData, FakeContext> served = new IdentityHashMap<>();
    private final LeavingReplica follower =
            new LeavingReplica().setIsEnabled(true).setLocalStartOffset(2).setHighWatermark(5);
    private Errors followerError = Errors.NONE;
    private Runnable pauseListener = () -> {};
    private TierBroker broker;

    @BeforeEach
    void setUp() throws IOException {
        broker = new TierBroker(dir, Map.of());
        broker.cluster.leaveTier = (id, request) -> id == 1 ? serve(request) : play(request);
        broker.elect(1, 0);
        broker.append(0, 5);
        broker.rounds(1);
        broker.setTopic("local.retention.bytes", "400");
        broker.log().deleteOldSegments();
        assertEquals(1, broker.log().localStartOffset());
    }

    @AfterEach
    void tearDown() {
        broker.close();
    }

    @Test
    void shouldNeitherCopyNorDeleteLocallyNorReportALagWhileCopiesAreDisabled() {
        // When
        broker.setTopic(Tiering.COPY_DISABLE, "true");
        broker.append(0, 2);
        broker.rounds(2);
        broker.deleteLocally();

        // Then
        assertEquals(List.of(0L, 1L, 2L, 3L), broker.store.offsets());
        assertStarts(0, 1);
        assertEquals(0, broker.status().lagSegments());
        assertNull(broker.status().problem());

        // When
        broker.setTopic(Tiering.COPY_DISABLE, "false");
        broker.rounds(2);
        broker.deleteLocally();

        // Then
        assertStarts(0, 6);
    }

    @Test
    void shouldLeaveTheThreadOfARequestBeforeItsFirstStep() {
        // Given
        LeaveTierRequestData request =
                new LeaveTierRequestData().setTopicId(broker.log().topicId().orElseThrow());
        broker.cluster.links.loop.beStrict();

        // When
        serve(request);
        CompletableFuture<Void> checked = check(PURGING, ON);
        broker.cluster.links.loop.run();

        // Then
        assertEquals(Errors.NONE.code(), ((LeaveTierResponseData) serve(request)).errorCode());
        assertFalse(checked.isCompletedExceptionally());
    }

    @Test
    void shouldEndAStallAndDiscardACopyInFlightWhenCopiesAreDisabled() {
        // Given
        broker.store.isDown = true;
        broker.append(0, 1);
        broker.rounds(2);
        broker.store.isDown = false;
        broker.store.holdsCopies = true;
        broker.rounds(3);
        assertTrue(broker.status().stalledMs() > 0);

        // When
        broker.setTopic(Tiering.COPY_DISABLE, "true");

        // Then
        assertEquals(0, broker.status().stalledMs());
        assertNull(broker.status().problem());
        broker.store.held.remove().call().run();
        broker.rounds(1);
        assertEquals(List.of(0L, 1L, 2L, 3L), broker.store.offsets());
    }

    @Test
    void shouldSwitchOffWithoutADeletionOnceRetentionHasEmptiedTheTier() {
        // Given
        assertRefused("it has 4 remote segments", check(ON, Map.of()));
        broker.setTopic(Tiering.COPY_DISABLE, "true");
        broker.setTopic("retention.bytes", "100");
        broker.rounds(2);
        assertRefused("on broker 2 has not caught up", check(ON, Map.of()));

        // When
        follower.setLogStartOffset(4).setLocalStartOffset(4);

        // Then
        assertDone(check(ON, Map.of()));
        assertDone(prepare(Map.of()));
        assertStarts(4, 4);
    }

    @Test
    void shouldSwitchOffAlthoughRetentionHasGoneFurtherOnAFollower() {
        // Given an empty tier, and a follower whose segments end elsewhere
        broker.setTopic(Tiering.COPY_DISABLE, "true");
        broker.setTopic("retention.bytes", "100");
        broker.rounds(2);
        follower.setLogStartOffset(4).setLocalStartOffset(5);
        assertRefused("no remote segment is known for offset 4", check(ON, Map.of()));

        // When
        follower.setLogStartOffset(5);

        // Then
        assertDone(prepare(Map.of()));
        assertDone(prepare(PURGING));
        assertStarts(4, 4);
    }

    @Test
    void shouldMoveTheLogStartToTheHighestLocalStartAndThenDeleteAllSegments() {
        // Given
        assertDone(check(ON, PURGING));
        assertStarts(0, 1);
        pauseListener = () -> follower.setLocalStartOffset(3);

        // When
        assertDone(prepare(PURGING));
        broker.deleteLocally();

        // Then
        assertStarts(3, 3);
        assertEquals(3, follower.logStartOffset());
        assertFalse(broker.log().tier().wasTiered());

        // When the follower does not know the setting yet
        switchOff();

        // Then
        assertEquals(4, broker.store.objects.size());
        assertNull(broker.status().problem());
        assertEquals(0, broker.status().foreignSegments());
        assertRefused("still have to delete 4 remote segments", check(PURGING, ON));
        assertRefused("still have to delete 4 remote segments", check(PURGING, Map.of()));

        // When
        follower.setIsEnabled(false);
        broker.rounds(3);

        // Then
        assertEquals(List.of(), broker.store.offsets());
        assertEquals(List.of(), broker.feature().status().partitions());
        assertStarts(3, 3);
        assertDone(check(PURGING, ON));
    }

    @Test
    void shouldNotCountPurgedCopiesBeforeTheFirstRoundAfterSwitchingOnAgain() {
        // Given
        followWhileTheLeaderPurges();
        broker.rounds(2);

        // When
        broker.setTopic(Tiering.TOPIC_SETTING, "true");
        broker.deleteLocally();

        // Then
        assertStarts(2, 2);
    }

    @Test
    void shouldCountCopiesAfterSwitchingOnAgainOnlyWhenTheMetadataHasCaughtUp() {
        // Given a broker that has not read the deletions
        followWhileTheLeaderPurges();
        broker.cluster.lag = 2 * broker.store.objects.size();

        // When
        broker.setTopic(Tiering.TOPIC_SETTING, "true");
        broker.rounds(2);
        broker.deleteLocally();

        // Then
        assertStarts(2, 2);

        // When the leader has copied offset 2 again
        broker.cluster.lag = 0;
        RemoteSegment old = List.copyOf(broker.store.objects.values()).get(2);
        var again = new RemoteSegment(
                old.topicId(),
                old.partition(),
                new Uuid(8, 8),
                2,
                2,
                old.maxTimestampMs(),
                2,
                0,
                old.epochs(),
                old.sizeBytes(),
                null,
                State.COPY_STARTED,
                null);
        broker.write(again, State.COPY_STARTED, State.COPY_FINISHED);
        broker.rounds(3);
        broker.deleteLocally();

        // Then
        assertStarts(2, 3);
    }

    @Test
    void shouldNotCountPurgedCopiesAsNewLeaderBeforeTheMetadataHasCaughtUp() {
        // Given a broker that has not read the deletions
        followWhileTheLeaderPurges();
        broker.cluster.lag = 2 * broker.store.objects.size();
        broker.setTopic(Tiering.TOPIC_SETTING, "true");

        // When
        broker.elect(1, 0);
        broker.rounds(2);
        broker.deleteLocally();

        // Then
        assertStarts(2, 2);
    }

    @Test
    void shouldNotTakePurgedCopiesForExpiredRecordsWhenLaterMetadataIsLost() {
        // Given offsets 2 and 3, which were purged, copied again, and deleted locally
        assertDone(prepare(PURGING));
        follower.setIsEnabled(false);
        switchOff();
        broker.cluster.run(LeaveTierHandler.PAUSE_MS);
        assertEquals(List.of(), broker.store.offsets());
        int purgedEnd = broker.cluster.log.size();
        broker.setTopic(Tiering.TOPIC_SETTING, "true");
        broker.rounds(3);
        broker.deleteLocally();
        assertStarts(2, 4);

        // When
        broker.cluster.log.subList(purgedEnd, broker.cluster.log.size()).clear();
        broker.cluster.elect(1);
        broker.rounds(5);

        // Then the start stays, because a rebuild leaves out what is below it
        assertStarts(2, 4);
        assertTrue(broker.status().problem().contains("No remote segment is known for offsets 2 to 3"));
    }

    @Test
    void shouldKeepTheLogStartThroughARestart() throws IOException {
        // Given
        follower.setLocalStartOffset(1);
        assertDone(prepare(PURGING));
        switchOff();

        // When
        broker.close();
        broker.start();

        // Then
        assertStarts(1, 1);
    }

    @Test
    void shouldResumeTieringIfTheSettingIsNeverStored() {
        assertDone(prepare(PURGING));

        broker.cluster.run(LeaveTierHandler.PAUSE_MS);
        broker.deleteLocally();

        assertStarts(2, 4);
    }

    @Test
    void shouldDeleteNothingWhileAReplicaIsDownOrBehind() {
        followerError = Errors.REPLICA_NOT_AVAILABLE;
        assertRefused("broker 2 has not reported its replicas", prepare(PURGING));

        followerError = Errors.NONE;
        follower.setLocalStartOffset(0).setHighWatermark(0);
        assertRefused("on broker 2 has not caught up", prepare(PURGING));
        assertStarts(0, 1);

        follower.setHighWatermark(1);
        assertDone(prepare(PURGING));
    }

    @Test
    void shouldNotTakeLostMetadataForAnEmptyTier() {
        broker.cluster.create(1);
        broker.setTopic(Tiering.COPY_DISABLE, "true");
        broker.rounds(1);

        assertRefused("no remote segment is known for offset 0", check(ON, Map.of()));
        assertRefused("no remote segment is known for offset 0", prepare(PURGING));
        assertStarts(0, 1);
    }

    @Test
    void shouldRefuseWhileTheMetadataHasAnUnreadableRecord() {
        broker.cluster.append(new byte[] {1});

        assertRefused("may be incomplete", check(ON, PURGING));
    }

    @Test
    void shouldDeleteNothingIfARestoredSettingMeetsRecordsThatAreOnlyInTheTier() {
        // When the leader has such records
        follower.setIsEnabled(false);
        switchOff();

        // Then
        assertStarts(0, 1);
        assertEquals(4, broker.store.objects.size());

        // When only the follower has them
        broker.log().maybeIncrementLogStartOffset(1);
        broker.rounds(2);

        // Then
        assertEquals(4, broker.store.objects.size());
        assertTrue(broker.status().problem().contains("on broker 2 has records only in the tier"));
        assertDone(check(PURGING, ON));
    }

    @Test
    void shouldSwitchOnForAPartitionThatNeedsTheTierOnlyWhenTheOthersArePurged() {
        // Given
        broker.elect(1, 0, 1);
        broker.append(1, 3);
        broker.rounds(1);
        switchOff();
        assertRefused("still have to delete 2 remote segments", check(PURGING, ON));

        // When
        follower.setIsEnabled(false);
        broker.rounds(2);

        // Then
        assertEquals(List.of(0L, 1L, 2L, 3L), broker.store.offsets());
        assertDone(check(PURGING, ON));
    }

    @Test
    void shouldNeedOurBrokersOnlyToBeginSwitchingOff() {
        broker.onlyOurs = CompletableFuture.failedFuture(Errors.INVALID_CONFIG.exception("Apache"));
        Map<String, String> stopped = Map.of(Tiering.TOPIC_SETTING, "true", Tiering.COPY_DISABLE, "true");

        assertRefused("Apache", check(ON, stopped));
        assertRefused("Apache", check(ON, Map.of()));
        assertRefused("Apache", check(Map.of(), PURGING));
        assertDone(check(stopped, stopped));
        assertDone(check(stopped, ON));
    }

    @Test
    void shouldServeOnlyBrokers() {
        FakeContext client = new FakeContext(ApiKeys.LEAVE_TIER, 0).denied(AclOperation.CLUSTER_ACTION);

        ApiException refusal =
                assertThrows(ApiException.class, () -> handler().handle(client, new LeaveTierRequestData()));

        assertEquals(Errors.CLUSTER_AUTHORIZATION_FAILED, refusal.error());
    }

    @Test
    void shouldCheckEveryChangeOfATopic() {
        assertTrue(broker.feature().configChecks().get(0).appliesTo(TOPIC, Set.of("retention.ms")));
    }

    @Test
    void shouldRefuseIfAReplicaNeedsTheTierAgainAfterThePlan() {
        pauseListener = () -> follower.setLocalStartOffset(follower.localStartOffset() + 1);

        assertRefused("on broker 2 has changed meanwhile", prepare(PURGING));
    }

    @Test
    void shouldSwitchOffIfAReplicaStartsWhereTheCopiesEnd() {
        follower.setLocalStartOffset(4);

        assertDone(prepare(PURGING));

        assertStarts(4, 4);
    }

    @Test
    void shouldRefuseWhileNoReplicaLeads() {
        broker.elect(2, 0);
        follower.setCopiedEndOffset(-1);

        assertRefused("orders-0 has no leader", check(ON, PURGING));
    }

    @Test
    void shouldRecordAsPurgedExactlyTheCopiesWhoseRecordsStayInTheLog() {
        // Given
        assertDone(prepare(PURGING));
        assertStarts(2, 2);
        follower.setIsEnabled(false);

        // When
        switchOff();
        broker.rounds(3);

        // Then the offsets 0 and 1 count as expired
        List<Integer> deleters = new ArrayList<>();
        for (var records : broker.cluster.log) {
            var value = records.firstBatch().iterator().next().value();
            if (MetadataRecords.decode(value) instanceof MetadataRecord.Update update
                    && update.state() == State.DELETE_STARTED) {
                deleters.add(update.brokerId());
            }
        }
        assertEquals(List.of(1, 1, MetadataReplay.PURGED, MetadataReplay.PURGED), deleters);
    }

    @Test
    void shouldPurgeAnUnfinishedCopyOnlyWhenItCanNoLongerBeRunning() {
        // Given
        broker.store.holdsCopies = true;
        broker.append(0, 1);
        broker.rounds(1);
        assertDone(prepare(PURGING));
        follower.setIsEnabled(false);

        // When
        switchOff();
        broker.rounds(3);

        // Then
        assertRefused("still have to delete 1 remote segment.", check(PURGING, ON));

        // When
        broker.cluster.time.pass(1, TimeUnit.DAYS);
        broker.rounds(3);

        // Then
        assertDone(check(PURGING, ON));
    }

    @Test
    void shouldStopThePurgeWhenTheTopicNoLongerAsksForIt() {
        // Given
        assertDone(prepare(PURGING));
        follower.setIsEnabled(false);
        broker.store.deletionListener = segment -> {
            if (segment.startOffset() == 2) {
                broker.setTopic(Tiering.DELETE_ON_DISABLE, "false");
            }
        };

        // When
        switchOff();
        broker.rounds(3);

        // Then
        assertEquals(List.of(3L), broker.store.offsets());
    }

    /** Leaves the offsets 2 to 4 on the disk. The broker has not yet read that the copies of 2 and 3 are deleted. */
    private void followWhileTheLeaderPurges() {
        assertDone(prepare(PURGING));
        broker.elect(2, 0);
        switchOff();
        broker.cluster.run(LeaveTierHandler.PAUSE_MS);
        broker.store.objects.values().forEach(each -> broker.write(each, State.DELETE_STARTED, State.DELETE_FINISHED));
    }

    private void switchOff() {
        broker.setTopic(Tiering.DELETE_ON_DISABLE, "true");
        broker.setTopic(Tiering.TOPIC_SETTING, "false");
        broker.rounds(2);
    }

    private CompletableFuture<Void> check(Map<String, String> before, Map<String, String> after) {
        return broker.feature().configChecks().get(0).check(TOPIC, before, after);
    }

    private CompletableFuture<Void> prepare(Map<String, String> after) {
        return broker.feature().configChecks().get(0).prepare(TOPIC, ON, after);
    }

    private void assertDone(CompletableFuture<Void> step) {
        broker.rounds(1);
        assertTrue(step.isDone());
        step.join();
    }

    private void assertRefused(String reason, CompletableFuture<Void> step) {
        Throwable refusal =
                assertThrows(CompletionException.class, () -> assertDone(step)).getCause();
        assertEquals(Errors.INVALID_CONFIG, Errors.forException(refusal));
        assertTrue(refusal.getMessage().contains(reason), refusal.getMessage());
    }

    private void assertStarts(long start, long localStart) {
        assertEquals(
                List.of(start, localStart),
                List.of(broker.log().logStartOffset(), broker.log().localStartOffset()));
    }

    @SuppressWarnings("unchecked")
    private RequestHandler<LeaveTierRequestData> handler() {
        return (RequestHandler<LeaveTierRequestData>)
                broker.feature().handlers(null).get(1);
    }

    private ApiMessage serve(LeaveTierRequestData request) {
        return served.computeIfAbsent(request, first -> {
                    FakeContext context = new FakeContext(ApiKeys.LEAVE_TIER, 0);
                    handler().handle(context, request);
                    return context;
                })
                .response;
    }

    private ApiMessage play(LeaveTierRequestData request) {
        if (request.pause()) {
            pauseListener.run();
        }
        long start =
                Math.max(follower.logStartOffset(), request.partitions().get(0).logStartOffset());
        follower.setLogStartOffset(start).setLocalStartOffset(Math.max(start, follower.localStartOffset()));
        List<LeavingReplica> replicas = request.partitions().stream()
                .map(wanted -> wanted.partition() == 0
                        ? follower
                        : new LeavingReplica().setPartition(wanted.partition()).setIsEnabled(follower.isEnabled()))
                .toList();
        return new LeaveTierResponseData().setErrorCode(followerError.code()).setReplicas(replicas);
    }
}
