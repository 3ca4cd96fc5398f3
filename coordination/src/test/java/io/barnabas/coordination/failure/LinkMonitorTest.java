package io.barnabas.coordination.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.coordination.BrokerProbe.Finding;
import io.barnabas.metadata.BrokenLinks;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the proof of a cut from broker 1 to broker 2. */
class LinkMonitorTest {
    private static final long PROVED_MS = 7_000;

    private final WatchedCluster cluster = new WatchedCluster();

    LinkMonitorTest() {
        List.of(1, 2, 3).forEach(cluster::start);
        cluster.pass(1_000);
    }

    private BrokenLinks linksAfter(long ms) {
        cluster.pass(ms);
        return cluster.broker(3).links;
    }

    @Test
    void shouldReportALinkAsSilentThenAsCutAndLeaveNothingAfterTheRepair() {
        cluster.cut(1, 2);

        assertTrue(linksAfter(1_000).isSilent(1, 2));
        assertFalse(linksAfter(3_000).isCut(1, 2));
        assertTrue(linksAfter(2_500).isCut(1, 2));
        assertTrue(linksAfter(0).works(2, 1));
        assertEquals("inside:2", cluster.broker(1).detector.silentLinks().get(0).address());

        cluster.heal(1, 2);

        assertEquals(BrokenLinks.NONE, linksAfter(PROVED_MS));
        assertEquals(Set.of(), cluster.marks("links"));
        assertEquals(List.of(), cluster.broker(1).detector.silentLinks());
        assertFalse(cluster.broker(1).relay.isNeeded(2));
    }

    @Test
    void shouldRelayToANewBrokerOnlyIfAnotherOneReachesIt() {
        List.of(1, 2, 3).forEach(id -> cluster.from(id, 4, Finding.UNREACHABLE));
        cluster.start(4);
        cluster.broker(4).hasMetadata = false;
        assertFalse(linksAfter(60_000).isCut(1, 4));
        assertFalse(cluster.broker(1).relay.isNeeded(4));

        cluster.heal(2, 4);
        cluster.pass(2 * PROVED_MS);

        assertTrue(cluster.broker(1).relay.isNeeded(4));
    }

    @Test
    void shouldTakeALaterBrokerForAWitnessOnlyAfterItsTimeToReport() {
        List.of(1, 2, 3, 5).forEach(id -> cluster.from(id, 4, Finding.UNREACHABLE));
        cluster.start(4);
        cluster.broker(4).hasMetadata = false;
        cluster.pass(60_000);

        cluster.start(5);
        assertFalse(linksAfter(60_000).isCut(1, 4));

        cluster.start(6);
        assertTrue(linksAfter(60_000).isCut(1, 4));
    }

    @Test
    void shouldNotUseTheStoreWhileNothingChanges() {
        cluster.cut(1, 2);
        cluster.pass(PROVED_MS);
        long requests = cluster.storeRequests();

        cluster.pass(60_000);

        assertEquals(requests, cluster.storeRequests());
    }

    @Test
    void shouldNotTakeAPauseWithAFullAcceptQueueForACut() {
        // Given
        cluster.closeHeld(2);
        cluster.from(1, 2, Finding.UNREACHABLE);
        cluster.broker(2).loop.pause(true);
        assertTrue(linksAfter(17_000).isSilent(1, 2));

        // When
        cluster.broker(2).loop.pause(false);
        cluster.heal(1, 2);

        // Then
        for (int i = 0; i < 10; i++) {
            assertFalse(cluster.broker(1).relay.isNeeded(2));
            assertFalse(linksAfter(1_000).isCut(1, 2));
        }
    }

    @Test
    void shouldConfirmOnlyWhenTheFetchesHaveStopped() {
        cluster.broker(2).fetching.add(1);
        cluster.cut(1, 2);
        assertFalse(linksAfter(60_000).isCut(1, 2));

        cluster.broker(2).fetching.clear();

        assertTrue(linksAfter(PROVED_MS).isCut(1, 2));
    }

    @Test
    void shouldNotConfirmWhileItShutsDown() {
        cluster.broker(2).detector.leave();

        cluster.cut(1, 2);

        assertFalse(linksAfter(60_000).isCut(1, 2));
    }

    @Test
    void shouldOnlyNameLinksBesideABrokerWithoutADetector() {
        cluster.startApaches(4);

        cluster.cut(1, 2);
        cluster.cut(1, 4);

        assertEquals(BrokenLinks.NONE, linksAfter(PROVED_MS));
        assertFalse(cluster.broker(1).relay.isNeeded(2));
        assertEquals(2, cluster.broker(1).detector.silentLinks().size());
    }

    @Test
    void shouldReportAlthoughWritesAreLost() {
        cluster.broker(1).store.loseReplies(2);
        cluster.broker(2).store.loseRequests(2);

        cluster.cut(1, 2);

        assertTrue(linksAfter(2 * PROVED_MS).isCut(1, 2));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldNeedANewProofForANewRegistration(int broker) {
        cluster.cut(1, 2);
        cluster.pass(PROVED_MS);

        cluster.reregister(broker);

        assertFalse(linksAfter(1_500).isCut(1, 2));
        assertTrue(linksAfter(2 * PROVED_MS).isCut(1, 2));
    }
}
