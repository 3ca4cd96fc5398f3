package io.barnabas.server.fetcher;

import static io.barnabas.server.fetcher.FetcherFixture.data;
import static io.barnabas.server.fetcher.FetcherFixture.diverging;
import static io.barnabas.server.fetcher.FetcherFixture.error;
import static io.barnabas.server.fetcher.FetcherFixture.orders;
import static io.barnabas.server.fetcher.FetcherFixture.response;
import static io.barnabas.server.fetcher.LeaderFetchersTest.records;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.partition.InMemoryLog;
import io.barnabas.server.fetcher.FetcherFixture.Owned;
import io.barnabas.server.link.LinkException.Cause;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a follower truncates its log when it diverges from the leader's. */
class TruncationTest {
    private FetcherFixture broker = new FetcherFixture();

    /** KIP-595. */
    @Test
    void shouldTruncateWhereTheFetchAnswerSaysThatTheLogsPart() {
        // Given: two records of epoch 0, two of epoch 2
        Owned replica = withTwoEpochs();

        // When: the leader's epoch 0 went on to offset 7, and epoch 2 is unknown to it
        broker.link().respond(response(diverging(0, 0, 7)));

        // Then
        assertEquals(2, replica.log.logEndOffset());
        assertEquals(List.of("orders-0@2"), broker.link().requested());
        assertEquals(0, lastFetchedEpoch());
    }

    @ParameterizedTest
    @CsvSource({
        "an old log, 9, 0",
        "no reassignment, 9, 2",
        "no compaction, 9, 2",
        "no holds, 9, 2",
        "in the ISR, 9, 2",
        "all committed records, 2, 2"
    })
    void shouldEmptyOnlyACompactedLogThatAReassignmentFindsAndNoElectionNeeds(String what, long committed, long next) {
        // Given
        Owned replica = targetWithTwoRecords();
        InMemoryLog log = (InMemoryLog) replica.log;
        replica.isAdding = !what.equals("no reassignment");
        log.deletable(what.equals("no compaction"));
        broker.holdsTombstones = !what.equals("no holds");
        broker.isr = what.equals("in the ISR") ? List.of(1, 2) : List.of(2, 3);
        broker.follow(0, 2, 1);

        // When
        ThreadRules.runAsEventLoop(() -> broker.link().respond(response(data(0, committed, MemoryRecords.EMPTY))));

        // Then
        assertEquals(next, log.logEndOffset());
        assertEquals(List.of(), log.setAside());
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 3"})
    void shouldSetAnOldCompactedLogAsideWhileTooFewReplicasAreInSync(int inSync, int minimum) {
        // Given
        InMemoryLog log = (InMemoryLog) targetWithTwoRecords().log;
        log.minInSyncReplicas(minimum);
        broker.isr = List.of(2, 3).subList(0, inSync);
        broker.follow(0, 2, 1);

        // When
        broker.link().respond(response(data(0, 9, MemoryRecords.EMPTY)));

        // Then
        assertEquals(List.of(0L), log.setAside());
        assertTrue(log.isTailInDoubt(), "also the records above its high watermark");
        assertEquals(List.of("orders-0@0"), broker.link().requested());
    }

    @Test
    void shouldSetAnOldCompactedLogAsideIfTheLeaderNeverSaysWhetherItHasGaps() {
        // Given
        Owned replica = targetWithTwoRecords();
        replica.leaderIsWhole = CompletableFuture.failedFuture(Errors.UNKNOWN_SERVER_ERROR.exception());
        broker.follow(0, 2, 1);

        // When
        for (int i = 0; i <= OldLogCheck.MAX_WAITS; i++) {
            assertEquals(2, replica.log.logEndOffset());
            broker.link().respond(response(data(0, 9, MemoryRecords.EMPTY)).setSessionId(0));
            broker.loop.advance(FetcherFixture.BACKOFF_MS);
        }

        // Then
        assertEquals(List.of(0L), ((InMemoryLog) replica.log).setAside());
        assertEquals(List.of("orders-0@0"), broker.link().requested());
    }

    @Test
    void shouldFetchOtherPartitionsWhileAnOldCompactedLogIsEmptied() {
        // Given
        targetWithTwoRecords().diskThread = neverEnds -> {};
        broker.become(orders(1), 2, 1, FetcherFixture.ORDERS);
        broker.follow(0, 2, 1);

        // When
        broker.link().respond(response(data(0, 9, MemoryRecords.EMPTY), data(1, 1, records(0, 1, "a"))));

        // Then
        assertEquals(List.of("orders-1@1"), broker.link().requested());
    }

    /** A crash between the two truncations leaves an empty log with the open transactions of its old records. */
    @Test
    void shouldBeginAnEmptyCompactedLogAboveOffsetZeroAnewButOnlyOnce() {
        // Given
        Owned replica = targetWithTwoRecords();
        replica.log.truncateFullyAndStartAt(5);
        broker.follow(0, 2, 1);

        // When
        broker.link().respond(response(data(0, 9, records(5, 0, "f"))));
        assertEquals(5, replica.log.logEndOffset());
        broker.link().respond(response(data(0, 9, records(5, 0, "f"))));

        // Then
        assertEquals(6, replica.log.logEndOffset());
    }

    @ParameterizedTest
    @CsvSource({"2, false, 2, 1", "2, true, 1, 1", "2, true, 2, 0", "3, false, 2, 0"})
    void shouldGoOnWithTheCopyOfACompactedLogOnlyIfItsLeaderHasHeldTombstonesThroughout(
            int nextLeader, boolean lostSession, int nextEpoch, long next) {
        // Given
        Owned replica = targetWithTwoRecords();
        broker.follow(0, 2, 1);
        broker.link().respond(response(data(0, 9, records(2, 0, "c"))));
        assertEquals(List.of("orders-0@0"), broker.link().requested());
        broker.link().respond(response(data(0, 9, records(0, 0, "a"))));

        // When
        broker.fetchers.unfollow(orders(0));
        broker.loop.run();
        replica.partition.setFenced(lostSession);
        broker.follow(0, nextLeader, nextEpoch);
        assertEquals(List.of("orders-0@1"), broker.link().requested());
        broker.link().respond(response(data(0, 9, MemoryRecords.EMPTY)));

        // Then
        assertEquals(next, replica.log.logEndOffset());
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 3"})
    void shouldKeepAnOldCompactedLogUntilTheLeaderIsKnownToHaveNoGaps(boolean isWhole, long next) {
        // Given
        Owned replica = targetWithTwoRecords();
        replica.leaderIsWhole = new CompletableFuture<>();
        broker.follow(0, 2, 1);
        broker.link().respond(response(data(0, 9, records(2, 0, "c"))).setSessionId(0));
        assertEquals(2, replica.log.logEndOffset());

        // When: only the second query gets an answer
        replica.leaderIsWhole.completeExceptionally(Errors.REQUEST_TIMED_OUT.exception());
        replica.leaderIsWhole = CompletableFuture.completedFuture(isWhole);
        broker.loop.advance(FetcherFixture.BACKOFF_MS);
        broker.link().respond(response(data(0, 9, records(2, 0, "c"))));

        // Then
        assertEquals(next, replica.log.logEndOffset());
    }

    @ParameterizedTest
    @CsvSource({"1, 1, true, 0", "2, 3, true, 0", "2, 1, false, 0", "1, 1, true, 40"})
    void shouldContinueItsOwnCopyFromAnotherLeaderIfItMayNotDeleteIt(
            int inSync, int minimum, boolean leaderAnswers, long leaderStart) {
        // Given
        Owned replica = targetWithOwnRecordAt(leaderStart);
        InMemoryLog log = (InMemoryLog) replica.log;
        log.minInSyncReplicas(minimum);
        if (!leaderAnswers) {
            replica.leaderIsWhole = new CompletableFuture<>();
        }

        // When the leader changes twice
        for (int epoch = 2; epoch <= 3; epoch++) {
            int leader = epoch == 2 ? 3 : 2;
            broker.isr = inSync == 1 ? List.of(leader) : List.of(2, 3);
            broker.follow(0, leader, epoch);
            for (int i = 0; i <= OldLogCheck.MAX_WAITS; i++) {
                broker.link().respond(response(data(0, 99, MemoryRecords.EMPTY)).setSessionId(0));
                broker.loop.advance(FetcherFixture.BACKOFF_MS);
            }
        }
        broker.link().respond(response(data(0, 99, records(leaderStart + 1, 0, "b"))));

        // Then
        assertEquals(List.of(), log.setAside());
        assertEquals(leaderStart + 2, log.logEndOffset());
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost session", "earlier reassignment", "old log that was continued"})
    void shouldSetALogAsideThatIsNotKnownToBeTheCopyOfThisReassignment(String what) {
        // Given
        Owned replica;
        if (what.equals("old log that was continued")) {
            replica = targetWithTwoRecords();
            replica.leaderIsWhole = CompletableFuture.completedFuture(false);
            broker.follow(0, 2, 1);
            broker.link().respond(response(data(0, 9, records(2, 0, "c"))));
            replica.leaderIsWhole = CompletableFuture.completedFuture(true);
        } else {
            replica = targetWithOwnRecordAt(0);
            replica.isAdding = !what.equals("earlier reassignment");
            replica.partition.setFenced(what.equals("lost session"));
            broker.fetchers.unfollow(orders(0));
            broker.follow(0, 2, 2);
            if (!replica.isAdding) {
                broker.link().respond(response(data(0, 9, MemoryRecords.EMPTY)));
            }
            replica.partition.setFenced(false);
            replica.isAdding = true;
        }

        // When
        broker.isr = List.of(3);
        broker.follow(0, 3, 3);
        broker.link().respond(response(data(0, 9, MemoryRecords.EMPTY)));

        // Then
        assertEquals(0, ((InMemoryLog) replica.log).setAside().get(0));
        assertEquals(List.of("orders-0@0"), broker.link().requested());
    }

    /** A target that began without a log, and has copied the first record of leader 2. */
    private Owned targetWithOwnRecordAt(long leaderStart) {
        Owned replica = target();
        broker.follow(0, 2, 1);
        if (leaderStart > 0) {
            broker.link().respond(response(error(0, Errors.OFFSET_OUT_OF_RANGE)));
            broker.link().respond(offset(99));
            broker.link().respond(offset(leaderStart));
        }
        broker.link().respond(response(data(0, 99, records(leaderStart, 0, "a"))));
        assertEquals(leaderStart + 1, replica.log.logEndOffset());
        return replica;
    }

    private Owned targetWithTwoRecords() {
        Owned replica = target();
        replica.log.appendAsFollower(records(0, 0, "a", "b"), 0);
        return replica;
    }

    private Owned target() {
        InMemoryLog log = new InMemoryLog();
        log.deletable(false);
        Owned replica = new Owned(orders(0), log);
        replica.isAdding = true;
        broker.owned.put(orders(0), replica);
        broker.isr = List.of(2, 3);
        return replica;
    }

    @Test
    void shouldNotifyIdleConsumersOfATruncation() {
        // Given
        Owned replica = withTwoEpochs();
        int before = replica.fetchChanges;

        // When
        broker.link().respond(response(diverging(0, 0, 7)));

        // Then
        assertEquals(before + 1, replica.fetchChanges);
    }

    @Test
    void shouldLeaveTheEventLoopToStartAnEmptyLogAtTheLeadersFirstBatch() {
        // Given
        Owned replica = broker.owned.computeIfAbsent(FetcherFixture.orders(0), Owned::new);
        replica.log.truncateFullyAndStartAt(1);
        broker.follow(0, 2, 0);

        // When
        ThreadRules.runAsEventLoop(() -> broker.link().respond(response(data(0, 0, records(0, 0, "a", "b")))));

        // Then
        assertEquals(0, replica.log.logStartOffset());
        assertEquals(2, replica.log.logEndOffset());
    }

    @Test
    void shouldTruncateInsideAnEpochThatEndsEarlierAtTheLeader() {
        // Given
        Owned replica = withTwoEpochs();

        // When
        broker.link().respond(response(diverging(0, 2, 3)));

        // Then
        assertEquals(3, replica.log.logEndOffset());
        assertEquals(2, lastFetchedEpoch());
    }

    @Test
    void shouldStepDownEpochByEpochUntilTheLogsAgree() {
        // Given
        Owned replica = withTwoEpochs();

        // When: an epoch between the two that this log does not have
        broker.link().respond(response(diverging(0, 1, 9)));

        // Then
        assertEquals(2, replica.log.logEndOffset());
        assertEquals(0, lastFetchedEpoch());
        broker.link().respond(response(diverging(0, 0, 1)));
        assertEquals(1, replica.log.logEndOffset());
    }

    /** The log is empty or has an old format, so only committed records are certain to match the leader's. */
    @Test
    void shouldBeginAtTheWatermarkWithoutLeaderEpochs() {
        // Given
        Owned replica = new Owned(orders(0));
        broker.owned.put(orders(0), replica);
        replica.log.appendAsFollower(records(0, -1, "a"));
        replica.log.appendAsFollower(records(1, -1, "b"));
        replica.log.truncateTo(2);
        replica.log.updateHighWatermark(1);
        assertEquals(-1, replica.log.latestEpoch().orElse(-1));

        // When
        broker.follow(0, 2, 3);

        // Then
        assertEquals(List.of("orders-0@1"), broker.link().requested());
    }

    /** KIP-101 and KIP-279, inter.broker.protocol.version before 2.7. */
    @Test
    void shouldAskForTheEndOfItsEpochBeforeItFetchesFromAnOlderLeader() {
        // Given
        broker = new FetcherFixture(FetcherFixture.OLD, 1, FollowerThrottle.NONE);
        Owned replica = prepared();

        // When
        broker.follow(0, 2, 3);

        // Then
        assertEquals(2, requestedEpoch());
        assertEquals(3, broker.link().version);
        broker.link().respond(epochEnd(Errors.NONE, 1, 9));
        assertEquals(2, replica.log.logEndOffset());
        assertEquals(0, requestedEpoch());
        broker.link().respond(epochEnd(Errors.NONE, 0, 1));
        assertEquals(1, replica.log.logEndOffset());
        assertEquals(List.of("orders-0@1"), broker.link().requested());
        assertEquals(1, broker.link().fetch().replicaId());
        assertEquals(11, broker.link().version);
        assertEquals(-1, lastFetchedEpoch());
    }

    @Test
    void shouldKeepWhatIsCommittedWhenAnOlderLeaderKnowsNoEpoch() {
        // Given
        broker = new FetcherFixture(FetcherFixture.OLD, 1, FollowerThrottle.NONE);
        Owned replica = prepared();
        replica.log.updateHighWatermark(3);
        broker.follow(0, 2, 3);

        // When
        broker.link().respond(epochEnd(Errors.NONE, -1, -1));

        // Then
        assertEquals(3, replica.log.logEndOffset());
        assertEquals(List.of("orders-0@3"), broker.link().requested());
    }

    @Test
    void shouldAskAgainWhenTheQuestionFailed() {
        // Given
        broker = new FetcherFixture(FetcherFixture.OLD, 1, FollowerThrottle.NONE);
        prepared();
        broker.follow(0, 2, 3);

        // When / Then
        broker.link().respond(epochEnd(Errors.UNKNOWN_LEADER_EPOCH, -1, -1));
        assertNull(broker.link().request);
        broker.loop.advance(ReplicaFetcher.FIRST_BACKOFF_MS);
        assertEquals(2, requestedEpoch());
        broker.link().fail(Cause.DISCONNECTED);
        broker.loop.advance(ReplicaFetcher.FIRST_BACKOFF_MS);
        assertEquals(2, requestedEpoch());
        broker.link().respond(epochEnd(Errors.FENCED_LEADER_EPOCH, -1, -1));
        broker.loop.advance(60_000);
        assertNull(broker.link().request);
    }

    @Test
    void shouldTruncateToTheLeadersEndWhenItsOwnIsBehindIt() {
        // Given
        Owned replica = withTwoEpochs();

        // When
        broker.link().respond(response(error(0, Errors.OFFSET_OUT_OF_RANGE)));
        assertEquals(-1, requestedTimestamp());
        broker.link().respond(offset(3));

        // Then
        assertEquals(3, replica.log.logEndOffset());
        assertEquals(List.of("orders-0@3"), broker.link().requested());
    }

    @Test
    void shouldBeginAnewAtTheLeadersStartWhenItIsAboveItsOwnEnd() {
        // Given
        Owned replica = withTwoEpochs();

        // When
        broker.link().respond(response(error(0, Errors.OFFSET_OUT_OF_RANGE)));
        broker.link().respond(offset(100));
        assertEquals(-2, requestedTimestamp());
        broker.link().respond(offset(40));

        // Then
        assertEquals(40, replica.log.logStartOffset());
        assertEquals(40, replica.log.logEndOffset());
        assertEquals(40, replica.log.highWatermark());
        assertEquals(List.of("orders-0@40"), broker.link().requested());
    }

    @Test
    void shouldGoOnWhereItIsWhenTheOffsetHasComeIntoRange() {
        // Given
        Owned replica = withTwoEpochs();

        // When
        broker.link().respond(response(error(0, Errors.OFFSET_OUT_OF_RANGE)));
        broker.link().respond(offset(100));
        broker.link().respond(offset(2));

        // Then
        assertEquals(4, replica.log.logEndOffset());
        assertEquals(List.of("orders-0@4"), broker.link().requested());
    }

    /** A leader answers like this if the follower's log has a leader epoch above its own. */
    @Test
    void shouldPauseLongerEachTimeThatSeekingHasNotHelped() {
        // Given
        withTwoEpochs();
        broker.link().respond(response(error(0, Errors.OFFSET_OUT_OF_RANGE)));

        for (long pauseMs = ReplicaFetcher.FIRST_BACKOFF_MS; pauseMs < FetcherFixture.BACKOFF_MS; pauseMs *= 2) {
            // When
            broker.link().respond(offset(100));
            broker.link().respond(offset(0));
            broker.link().respond(response(error(0, Errors.OFFSET_OUT_OF_RANGE)));

            // Then
            broker.loop.advance(pauseMs - 1);
            assertNull(broker.link().request);
            broker.loop.advance(1);
            assertEquals(-1, requestedTimestamp());
        }
    }

    /** Apache's leader has no epochs with a message format before 0.11, and after that until its next append. */
    @Test
    void shouldFollowALeaderWithoutEpochsFromTheHighWatermark() {
        // Given
        Owned replica = refusedTwiceWithProtocol28(3);
        assertEquals(2, requestedEpoch());

        // When
        broker.link().respond(epochEnd(Errors.NONE, -1, -1));

        // Then
        assertEquals(List.of("orders-0@3"), broker.link().requested());
        assertEquals(-1, lastFetchedEpoch());

        // When: the leader has a batch that one of our brokers has written
        broker.link().respond(response(data(0, 4, records(3, 2, "d"))));

        // Then
        assertEquals(4, replica.log.logEndOffset());
        assertEquals(-1, lastFetchedEpoch());
    }

    @Test
    void shouldKeepItsTailIfTheRefusingLeaderKnowsTheEpoch() {
        refusedTwiceWithProtocol28(3);

        broker.link().respond(epochEnd(Errors.NONE, 2, 4));

        assertEquals(List.of("orders-0@4"), broker.link().requested());
        assertEquals(2, lastFetchedEpoch());
    }

    @Test
    void shouldKeepItsTailIfItsEpochIsAboveTheLeaders() {
        Owned replica = refusedTwiceWithProtocol28(1);

        assertEquals(-1, requestedTimestamp());
        assertEquals(4, replica.log.logEndOffset());
    }

    @Test
    void shouldCountAsStuckFromManyRefusalsUntilAFetchSucceeds() {
        // Given
        refusedTwiceWithProtocol28(1);

        // When
        for (int i = 1; i < ReplicaFetcher.FAILURES_UNTIL_STUCK; i++) {
            assertEquals(Map.of(), broker.fetchers.stuck());
            refuseAfterSeeking();
        }
        broker.link().respond(offset(100));
        broker.link().respond(offset(0));

        // Then
        assertEquals(Map.of(orders(0), Errors.OFFSET_OUT_OF_RANGE), broker.fetchers.stuck());

        // When
        broker.link().respond(response(data(0, 3, MemoryRecords.EMPTY)));

        // Then
        assertEquals(Map.of(), broker.fetchers.stuck());
    }

    private Owned refusedTwiceWithProtocol28(int leaderEpoch) {
        broker = new FetcherFixture(new FetcherVersions((short) 12, (short) 6, (short) 4), 1, FollowerThrottle.NONE);
        Owned replica = prepared();
        replica.log.updateHighWatermark(3);
        broker.follow(0, 2, leaderEpoch);
        broker.link().respond(response(error(0, Errors.OFFSET_OUT_OF_RANGE)));
        refuseAfterSeeking();
        return replica;
    }

    private void refuseAfterSeeking() {
        broker.link().respond(offset(100));
        broker.link().respond(offset(0));
        broker.link().respond(response(error(0, Errors.OFFSET_OUT_OF_RANGE)));
        broker.loop.advance(FetcherFixture.BACKOFF_MS);
    }

    /** DeleteRecords may leave the leader's log to start inside a batch: the follower gets the whole batch. */
    @Test
    void shouldBeginWhereTheBatchDoesThatTheLeadersLogStartsIn() {
        // Given
        Owned replica = broker.follow(0, 2, 0);
        broker.link().respond(response(error(0, Errors.OFFSET_OUT_OF_RANGE)));
        broker.link().respond(offset(100));
        broker.link().respond(offset(42));

        // When
        MemoryRecords whole = records(40, 0, "a", "b", "c", "d");
        broker.link().respond(response(data(0, 44, whole).setLogStartOffset(42)));

        // Then
        assertEquals(44, replica.log.logEndOffset());
        assertEquals(42, replica.log.logStartOffset());
    }

    private Owned prepared() {
        Owned replica = new Owned(orders(0));
        broker.owned.put(orders(0), replica);
        replica.log.appendAsFollower(records(0, 0, "a"));
        replica.log.appendAsFollower(records(1, 0, "b"));
        replica.log.appendAsFollower(records(2, 2, "c"));
        replica.log.appendAsFollower(records(3, 2, "d"));
        return replica;
    }

    private Owned withTwoEpochs() {
        Owned replica = prepared();
        broker.follow(0, 2, 3);
        assertEquals(2, lastFetchedEpoch());
        return replica;
    }

    private int lastFetchedEpoch() {
        return broker.link().fetch().topics().get(0).partitions().get(0).lastFetchedEpoch();
    }

    private int requestedEpoch() {
        return ((OffsetForLeaderEpochRequestData) broker.link().request)
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .leaderEpoch();
    }

    private long requestedTimestamp() {
        return ((ListOffsetsRequestData) broker.link().request)
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .timestamp();
    }

    private static OffsetForLeaderEpochResponseData epochEnd(Errors error, int epoch, long endOffset) {
        OffsetForLeaderTopicResult topic = new OffsetForLeaderTopicResult().setTopic("orders");
        topic.partitions()
                .add(new EpochEndOffset()
                        .setErrorCode(error.code())
                        .setLeaderEpoch(epoch)
                        .setEndOffset(endOffset));
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        response.topics().add(topic);
        return response;
    }

    private static ListOffsetsResponseData offset(long offset) {
        ListOffsetsTopicResponse topic = new ListOffsetsTopicResponse().setName("orders");
        topic.partitions().add(new ListOffsetsPartitionResponse().setOffset(offset));
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        response.topics().add(topic);
        return response;
    }
}
