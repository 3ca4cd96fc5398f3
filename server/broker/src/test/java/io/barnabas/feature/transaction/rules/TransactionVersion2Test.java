package io.barnabas.feature.transaction.rules;

import static io.barnabas.feature.transaction.rules.TransactionWorld.producer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.TransactionVersion;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the coordinator's rules of transaction version 2, and the changes from one version to the other. */
class TransactionVersion2Test {
    private static final ProducerIdAndEpoch FIRST = producer(100, 0);
    private static final ProducerIdAndEpoch SECOND = producer(100, 1);
    private static final ProducerIdAndEpoch LAST = producer(100, Short.MAX_VALUE - 1);
    private static final ProducerIdAndEpoch AFTER_OVERFLOW = producer(101, 0);

    private final TransactionWorld world = new TransactionWorld();
    private final AtomicInteger retries = new AtomicInteger();

    @BeforeEach
    void beginTransaction() {
        assertEquals("100/0", world.init("a"));
        assertEquals("NONE", world.join("a", FIRST, "t-0"));
    }

    private void commitFirst() {
        assertEquals("100/1", world.endAndRaise("a", FIRST, true));
        world.writeAll();
    }

    private void beginLastTransaction() {
        commitFirst();
        for (int epoch = 1; epoch < LAST.epoch(); epoch++) {
            world.endAndRaise("a", producer(100, epoch), false);
            world.waitMs(1);
        }
        assertEquals("NONE", world.join("a", LAST, "t-0"));
    }

    private void timeOut() {
        world.waitMs(60_001);
        world.abortTimedOut();
        world.writeAll();
    }

    private boolean waitIfBusy() {
        return world.shard().waitIfBusy(world.nowMs, "a", retries::incrementAndGet);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRaiseTheEpochOnceHoweverOftenTheEndIsRepeated(boolean commit) {
        // When
        assertEquals("100/1", world.endAndRaise("a", FIRST, commit));
        world.failOver(true);

        // Then
        assertEquals(
                new TransactionMarker("a", SECOND, commit, 1, TransactionVersion.V2),
                world.sent.get(0).marker());
        assertEquals("CONCURRENT_TRANSACTIONS", world.endAndRaise("a", FIRST, commit));
        assertEquals("CONCURRENT_TRANSACTIONS", world.join("a", SECOND, "t-0"));
        world.writeAll();
        world.failOver(true);
        assertEquals("100/1", world.endAndRaise("a", FIRST, commit));
        assertEquals(commit ? "INVALID_TXN_STATE" : "PRODUCER_FENCED", world.endAndRaise("a", FIRST, !commit));
    }

    @Test
    void shouldKeepDelayedRequestsAwayFromTheNextTransaction() {
        // Given
        commitFirst();
        assertEquals("PRODUCER_FENCED", world.join("a", FIRST, "t-0"));
        assertEquals("NONE", world.join("a", SECOND, "t-1"));

        // When / Then
        assertEquals("PRODUCER_FENCED", world.endAndRaise("a", FIRST, true));
        assertEquals("PRODUCER_FENCED", world.init("a", 100, 0));
        assertEquals("Ongoing 100/1 t[1]", world.describe("a"));
    }

    @Test
    void shouldNotTakeADelayedInitProducerIdForARetryOnceItsEpochIsInUse() {
        // Given
        commitFirst();
        assertEquals("100/2", world.init("a", 100, 1));
        world.join("a", producer(100, 2), "t-0");

        // When / Then
        assertEquals("PRODUCER_FENCED", world.init("a", 100, 1));
        assertEquals("Ongoing 100/2 t[0]", world.describe("a"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldRepeatTheAnswerToInitProducerIdAfterAFailover(int knownEpoch) {
        // Given
        commitFirst();
        String next = "100/" + (knownEpoch + 1);
        assertEquals(next, world.init("a", 100, knownEpoch));

        // When / Then
        for (int i = 0; i < 2; i++) {
            world.failOver(true);
            assertEquals("PRODUCER_FENCED", world.init("a", 100, knownEpoch + 2));
            assertEquals(next, world.init("a", 100, knownEpoch));
        }
        assertEquals("NONE", world.join("a", producer(100, knownEpoch + 1), "t-0"));
        world.failOver(true);
        assertEquals("PRODUCER_FENCED", world.init("a", 100, knownEpoch));
    }

    @Test
    void shouldRepeatTheNewIdAfterAFailover() {
        // Given
        beginLastTransaction();
        timeOut();
        assertEquals("101/0", world.init("a", LAST.producerId(), LAST.epoch()));

        // When
        world.failOver(true);

        // Then
        assertEquals("PRODUCER_FENCED", world.init("a", LAST.producerId(), LAST.epoch() - 1));
        assertEquals("101/0", world.init("a", LAST.producerId(), LAST.epoch()));
    }

    @Test
    void shouldNotGiveAZombieTheEpochOfItsSuccessorAfterAFailover() {
        // Given
        commitFirst();
        assertEquals("100/2", world.init("a", 100, 1));
        var successor = new InitProducerIdRequest(world.nowMs, "a", 60_000, ProducerIdAndEpoch.NONE, 200);
        assertEquals("100/3", world.init(successor.withVersion2()).get());

        // When
        world.failOver(true);

        // Then
        assertEquals("PRODUCER_FENCED", world.init("a", 100, 1));
        assertEquals("PRODUCER_FENCED", world.init("a", 100, 2));
    }

    @Test
    void shouldAbortButNotCommitAnEmptyTransaction() {
        // Given
        commitFirst();
        world.waitMs(5);

        // When / Then
        assertEquals("INVALID_TXN_STATE", world.endAndRaise("a", SECOND, true));
        assertEquals("100/2", world.endAndRaise("a", SECOND, false));
        // Apache 3.9 cannot complete a transaction without a start time.
        assertEquals(world.nowMs, world.lastRecord().startMs());
        world.waitMs(1);
        assertEquals("CompleteAbort 100/2", world.describe("a"));
    }

    @Test
    void shouldLetAProducerContinueAfterATimeOut() {
        // When
        timeOut();

        // Then
        assertEquals("PRODUCER_FENCED", world.join("a", FIRST, "t-1"));
        assertEquals("PRODUCER_FENCED", world.endAndRaise("a", FIRST, true));
        assertEquals("100/1", world.endAndRaise("a", FIRST, false));
        assertEquals("NONE", world.join("a", SECOND, "t-1"));
    }

    @Test
    void shouldNotGiveAZombieTheEpochOfAProducerOfVersion1() {
        // Given
        commitFirst();
        assertEquals("100/2", world.init("a"));
        world.add("a", producer(100, 2), "t-0");
        world.end("a", producer(100, 2), false);
        world.writeAll();

        // When / Then
        assertEquals("PRODUCER_FENCED", world.endAndRaise("a", SECOND, false));
        assertEquals("PRODUCER_FENCED", world.init("a", 100, 1));
    }

    @Test
    void shouldNotFenceAProducerWhoseEpochComesFromANewerCoordinator() {
        assertEquals("NOT_COORDINATOR", world.join("a", SECOND, "t-0"));
        assertEquals("NOT_COORDINATOR", world.endAndRaise("a", SECOND, true));
    }

    @Test
    void shouldGiveAnotherIdWhenTheEpochOverflows() {
        // Given
        beginLastTransaction();

        // When
        assertEquals("101/0", world.endAndRaise("a", LAST, true));
        world.failOver(true);

        // Then
        assertEquals(producer(100, Short.MAX_VALUE), world.sent.get(0).marker().producer());
        assertEquals("CONCURRENT_TRANSACTIONS", world.join("a", AFTER_OVERFLOW, "t-0"));
        assertEquals("CONCURRENT_TRANSACTIONS", world.end("a", AFTER_OVERFLOW, false));
        world.writeAll();
        world.failOver(true);
        assertEquals("101/0", world.endAndRaise("a", LAST, true));
        assertEquals("101/0", world.init("a", LAST.producerId(), LAST.epoch()));
        assertEquals("NONE", world.join("a", AFTER_OVERFLOW, "t-0"));
        assertEquals("INVALID_PRODUCER_ID_MAPPING", world.endAndRaise("a", LAST, true));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldGiveNoProducerTheEpochOfATimeOutThatHasTakenTheLastOne(boolean aborts) {
        // Given
        beginLastTransaction();
        timeOut();
        assertEquals("PRODUCER_FENCED", world.join("a", producer(100, Short.MAX_VALUE), "t-0"));
        assertEquals("PRODUCER_FENCED", world.endAndRaise("a", producer(100, Short.MAX_VALUE), false));

        // When
        String next = aborts ? world.endAndRaise("a", LAST, false) : world.init("a", LAST.producerId(), LAST.epoch());
        world.waitMs(1);

        // Then
        assertEquals("101/0", next);
        assertEquals("NONE", world.join("a", AFTER_OVERFLOW, "t-0"));
    }

    @Test
    void shouldReplaceAProducerIdOfWhichAPartitionKnowsLaterEpochs() {
        // Given
        assertEquals("100/1", world.endAndRaise("a", FIRST, false));

        // When
        world.shard().onMarkerOutdated(world.sent.get(0).marker());
        world.writeAll();
        world.failOver(true);

        // Then
        assertEquals("PRODUCER_FENCED", world.join("a", SECOND, "t-0"));
        assertEquals("101/0", world.init("a"));
        assertEquals("NONE", world.join("a", AFTER_OVERFLOW, "t-0"));
    }

    @Test
    void shouldAddWhatAProducerWritesWhileItLeavesVersion2() {
        // Given
        commitFirst();

        // When / Then
        assertEquals("[PRODUCER_FENCED]", world.verify("a", FIRST, "t-1"));
        assertEquals("[NONE]", world.verify("a", SECOND, "t-1"));
        assertEquals("Ongoing 100/1 t[1]", world.describe("a"));
        assertEquals("NONE", world.end("a", SECOND, true));
        world.writeAll();
        assertEquals("[TRANSACTION_ABORTABLE]", world.verify("a", SECOND, "t-1"));
    }

    @Test
    void shouldWriteTheRecordsOfKafka3AgainOnceAProducerHasLeftVersion2() {
        // Given
        commitFirst();
        assertEquals(1, ByteBuffer.wrap(world.lastValue()).getShort());

        // When
        assertEquals("NONE", world.end("a", SECOND, false));
        world.waitMs(1);

        // Then
        assertEquals("CompleteAbort 100/1", world.describe("a"));
        assertEquals(0, ByteBuffer.wrap(world.lastValue()).getShort());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLetAnEndOfVersion1WaitForAPreparedEndOfVersion2(boolean commit) {
        // Given
        assertEquals("100/1", world.endAndRaise("a", FIRST, commit));

        // When / Then
        assertEquals("CONCURRENT_TRANSACTIONS", world.end("a", SECOND, false));
        assertEquals("CONCURRENT_TRANSACTIONS", world.end("a", SECOND, true));
        world.writeAll();
        assertEquals("NONE", world.end("a", SECOND, false));
    }

    @Test
    void shouldWaitUntilThePreviousTransactionIsComplete() {
        // Given
        assertFalse(waitIfBusy());
        world.alone = false;
        world.endAndRaise("a", FIRST, true);

        // When
        assertTrue(waitIfBusy());
        world.commit();
        world.writeAll();
        assertEquals(0, retries.get());
        world.commit();

        // Then
        assertEquals(1, retries.get());
        world.waitMs(1_000);
        assertEquals(1, retries.get());
    }

    @Test
    void shouldWaitOnlyOnceForMarkersThatAreStuck() {
        // Given
        world.endAndRaise("a", FIRST, true);
        assertTrue(waitIfBusy());

        // When
        world.waitMs(TransactionShard.MAX_WAIT_MS);

        // Then
        assertEquals(1, retries.get());
        assertFalse(waitIfBusy());
    }

    @Test
    void shouldEndTheWaitWhenTheCoordinatorResigns() {
        // Given
        world.endAndRaise("a", FIRST, true);
        assertTrue(waitIfBusy());

        // When
        world.resign();

        // Then
        assertEquals(1, retries.get());
    }

    @Test
    void shouldNotTakeADelayedInitProducerIdForARetryAfterAnEmptyAbort() {
        // Given
        commitFirst();
        assertEquals("100/2", world.init("a", 100, 1));

        // When
        assertEquals("100/3", world.endAndRaise("a", producer(100, 2), false));
        world.waitMs(1);

        // Then
        assertEquals("PRODUCER_FENCED", world.init("a", 100, 1));
    }

    @Test
    void shouldNotFenceTheFormerEpochWhileItsTransactionIsEnding() {
        world.endAndRaise("a", FIRST, true);

        assertEquals("CONCURRENT_TRANSACTIONS", world.join("a", FIRST, "t-1"));
    }

    @Test
    void shouldEndTheWaitOfEachTransactionWhoseMarkersAreStuck() {
        // Given
        assertEquals("101/0", world.init("b"));
        world.join("b", producer(101, 0), "t-0");
        world.endAndRaise("b", producer(101, 0), true);
        world.endAndRaise("a", FIRST, true);
        assertTrue(waitIfBusy());
        assertTrue(world.shard().waitIfBusy(world.nowMs, "b", retries::incrementAndGet));

        // When
        world.waitMs(TransactionShard.MAX_WAIT_MS);

        // Then
        assertEquals(2, retries.get());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLetTheProducerRetryIfTheCoordinatorCannotProveThatItLeads(boolean resigns) {
        // Given a coordinator that has missed the beginning of the second transaction
        commitFirst();
        world.alone = false;
        var answer = world.endAndRaiseLater("a", SECOND, true);

        // When
        if (resigns) {
            world.resign();
        }
        world.waitMs(TransactionWorld.COMMIT_TIMEOUT_MS);

        // Then
        assertEquals(resigns ? "NOT_COORDINATOR" : "COORDINATOR_NOT_AVAILABLE", answer.get());
    }

    @Test
    void shouldNeedTheProofOnlyForTheFatalErrorsOfVersion2() {
        // Given
        assertEquals("101/0", world.init("old"));
        world.appendFailure = Errors.NOT_ENOUGH_REPLICAS;

        // When / Then
        assertEquals("COORDINATOR_NOT_AVAILABLE", world.endAndRaise("unknown", FIRST, true));
        assertEquals("COORDINATOR_NOT_AVAILABLE", world.endAndRaise("a", AFTER_OVERFLOW, true));
        assertEquals("COORDINATOR_NOT_AVAILABLE", world.join("unknown", FIRST, "t-0"));
        assertEquals("COORDINATOR_NOT_AVAILABLE", world.init("a", 100, 5));
        assertEquals("NOT_COORDINATOR", world.join("a", SECOND, "t-0"));
        assertEquals("INVALID_PRODUCER_ID_MAPPING", world.add("unknown", FIRST, "t-0"));
        assertEquals("PRODUCER_FENCED", world.init("old", 101, 5));
    }

    @Test
    void shouldNotDisturbTheSuccessorWhileAZombieWaitsForTheProof() {
        // Given
        commitFirst();
        world.join("a", SECOND, "t-0");
        world.waitMs(60_000);
        world.alone = false;

        // When
        var answer = world.endAndRaiseLater("a", FIRST, true);

        // Then
        assertEquals(TransactionWorld.WAITING, answer.get());
        assertEquals("NONE", world.join("a", SECOND, "t-0"));
        world.commit();
        assertEquals("PRODUCER_FENCED", answer.get());
        world.failOver(true);
        assertEquals(1, world.shard().size());
        assertEquals(List.of("a"), world.shard().timedOut(world.nowMs + 1));
    }
}
