package io.barnabas.coordination.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.coordination.ControllerConfig;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.UncleanStartZNode;
import io.barnabas.metadata.BrokerStart;
import io.barnabas.metadata.LogEnd;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests the marks of clean stops and unclean starts, and the elections that depend on them. */
abstract class UncleanStartsContract extends ControllerFixture {
    @Test
    void shouldAskTheCandidatesAndElectTheLongestLog() {
        // Given
        MetadataStore store = withEligibleReplica();
        brokers.logEnds.putAll(Map.of(0, new LogEnd(0, 0, 400), 1, new LogEnd(1, 0, 1_000)));
        startController(2);

        // When
        joinUnclean(0);
        joinUnclean(1);

        // Then
        awaitState(store, 1, "[1]");
    }

    @Test
    void shouldElectTheLongestLogAlthoughEveryResponseIsLate() {
        // Given
        MetadataStore store = withEligibleReplica();
        brokers.logEnds.putAll(Map.of(0, new LogEnd(0, 0, 400), 1, new LogEnd(1, 0, 1_000)));
        brokers.slow.addAll(List.of(0, 1));
        joinUnclean(0);
        joinUnclean(1);

        // When
        startController(2);

        // Then
        awaitState(store, 1, "[1]");
    }

    @Test
    void shouldElectAfterAPowerCutAlthoughABrokerNeverReturnsAndIsStillRegistered() {
        // Given: t-0 is in sync on 0, 1 and 2, which are all registered, and nothing listens at their addresses
        minIsr = 2;
        MetadataStore store = connect();
        List.of(0, 1, 2, 3).forEach(this::join);
        startController(3);
        NewTopic topic = new NewTopic("t", -1, (short) -1, Map.of(0, List.of(0, 1, 2)), Map.of());
        Await.value(
                clusters.get(3).topicAdmin().createTopics(List.of(topic), false).get("t"));
        Await.until("t is known", () -> brokers.knows(2, "t", 1));
        List.of(3, 0).forEach(id -> clusters.get(id).close());
        brokers.logEnds.putAll(Map.of(0, new LogEnd(0, 0, 400), 1, new LogEnd(1, 0, 1_000)));

        // When
        joinUnclean(0).startController(withShortWait(0), brokers);
        awaitState(store, -1, "[0,1,2]");
        clusters.get(1).close();
        joinUnclean(1);

        // Then
        awaitState(store, 1, "[1]");
    }

    private static ControllerConfig withShortWait(int brokerId) {
        return new ControllerConfig(
                brokerId,
                "PLAINTEXT",
                "3.9-IV0",
                true,
                false,
                new ControllerConfig.LeaderRebalance(true, 300, 10),
                100,
                30_000);
    }

    @Test
    void shouldAwaitALeaderThatHasRecordedItsStopAlsoIfItStopsAgainWithoutARole() {
        // Given
        MetadataStore store = withEligibleReplica();
        Await.value(join(0).recordStop(0, Set.of(T0), Set.of(T0)));
        clusters.get(0).close();
        Await.value(join(0).recordStop(0, Set.of(), Set.of()));
        clusters.get(0).close();
        join(1);
        brokers.logEnds.put(1, new LogEnd(1, 0, 1_000));

        // When
        clusters.get(2).startController(withShortWait(2), brokers);

        // Then
        awaitState(store, -1, "[0]");
        assertTrue(EligibleReplicasZNode.decode(
                        T0, Await.value(store.get(ELIGIBLE)).data())
                .awaitsLeader());
        join(0);
        awaitState(store, 0, "[0]");
        Await.value(clusters.get(0).recordStop(0, Set.of(), Set.of(T0)));
        clusters.get(0).close();
        awaitState(store, 1, "[1]");
    }

    @Test
    void shouldReportTheLogsThatAnUncleanStartHasNotFound() {
        // Given
        MetadataStore store = connect();
        var offline = new BrokerStart.LogDir("/b", false, -1, Set.of(), null);
        var empty = new BrokerStart.LogDir("/a", true, -1, Set.of(), Set.of());

        // When
        joinUnclean(0);
        join(1, new BrokerStart(2, List.of(empty), List.of()));
        join(2, new BrokerStart(2, List.of(empty, offline), List.of()));

        // Then
        assertEquals(List.of(false, true, false), lackT0(store));
    }

    @Test
    void shouldCountTheLogsOfABrokerThatHasTooManyToListUnlessADiskIsEmpty() {
        // Given
        MetadataStore store = connect();
        Set<TopicPartition> logs = new HashSet<>(Set.of(T0));
        for (int i = 0; i < 1_200; i++) {
            logs.add(new TopicPartition("t".repeat(240) + i, 0));
        }
        var large = new BrokerStart.LogDir("/a", true, -1, Set.of(), logs);
        var empty = new BrokerStart.LogDir("/b", true, -1, Set.of(), Set.of());

        // When
        join(0, new BrokerStart(2, List.of(large), List.of()));
        join(1, new BrokerStart(2, List.of(large, empty), List.of()));

        // Then
        assertEquals(List.of(false, true), lackT0(store));
    }

    @Test
    void shouldNotTrustADiskThatWasStoppedBeforeBrokerEpochsBeganAgain() {
        // Given
        MetadataStore store = connect();
        join(0).close();

        // When
        join(0, new BrokerStart(2, List.of(clean("/a", Long.MAX_VALUE), clean("/b", Long.MAX_VALUE)), List.of()));

        // Then
        assertEquals(List.of(false), lackT0(store));
    }

    private static List<Boolean> lackT0(MetadataStore store) {
        return Await.value(store.children(UncleanStartZNode.PARENT)).stream()
                .sorted()
                .map(name -> Await.value(store.get(UncleanStartZNode.path(name))))
                .map(node -> UncleanStartZNode.decode("", 0, 0, node.data()).lacksLog(T0))
                .toList();
    }

    @Test
    void shouldKeepOneMarkOfAnUncleanStartPerBroker() {
        MetadataStore store = connect();
        Supplier<List<String>> marks = () -> Await.value(store.children(UncleanStartZNode.PARENT)).stream()
                .map(name -> text(store, UncleanStartZNode.path(name)))
                .toList();
        join(0).close();
        assertEquals(List.of(), marks.get());

        join(0, new BrokerStart(2, List.of(clean("/a", -1)), List.of())).close();
        assertEquals(List.of(mark("/b", 1, "\"t\":[0]", "")), marks.get());

        join(0, new BrokerStart(1, List.of(clean("/a", -1), unclean("/c")), List.of()));
        assertEquals(List.of(mark("/c", 2, "", "\"t\":[0]")), marks.get());
    }

    private static String mark(String dir, int lastMinIsr, String intact, String found) {
        return "{\"version\":1,\"log_dirs\":[\"" + dir + "\"],\"last_min_insync_replicas\":" + lastMinIsr
                + ",\"intact\":{" + intact + "},\"found\":{" + found + "},\"all_found\":false}";
    }

    @Test
    void shouldNotTrustADirectoryThatWasShutDownBeforeTheLastRegistration() {
        // Given
        MetadataStore store = connect();
        ClusterCoordination first = join(0, new BrokerStart(1, List.of(clean("/a", -1)), List.of()));
        BrokerStart asItWasLeft = new BrokerStart(1, List.of(clean("/a", first.brokerEpoch())), List.of());
        first.close();
        join(0, asItWasLeft).close();
        assertEquals(List.of(), Await.value(store.children(UncleanStartZNode.PARENT)));

        // When
        join(0, asItWasLeft);

        // Then
        String name = Await.value(store.children(UncleanStartZNode.PARENT)).get(0);
        assertEquals(mark("/a", 1, "", ""), text(store, UncleanStartZNode.path(name)));
    }

    @Test
    void shouldElectAKilledReplicaAloneAlsoUnderTheNextController() {
        // Given
        MetadataStore store = withEligibleReplica();
        join(1, new BrokerStart(2, List.of(running("/a", "first"), running("/b", "other")), List.of()))
                .close();
        join(1, new BrokerStart(2, List.of(killed("/a", "first"), killed("/b", "other")), List.of()));
        startController(2);
        Await.until("the mark is deleted", () -> Await.value(store.children(UncleanStartZNode.PARENT))
                .isEmpty());
        clusters.get(2).close();
        brokers.logEnds.put(1, new LogEnd(1, 0, 1_000, true));

        // When
        clusters.get(1).startController(withShortWait(1), brokers);

        // Then
        awaitState(store, 1, "[1]");
    }

    @Test
    void shouldReportAKillOnlyIfItHasEndedTheLastRegisteredRunInAllDirectories() {
        assertTrue(reportsKill(0, running("/a", "last"), killed("/a", "last"), clean("/b", -1)));
        assertFalse(reportsKill(1, running("/a", "last"), killed("/a", "older"), clean("/b", -1)));
        assertFalse(reportsKill(2, running("/a", "last"), killed("/a", "last"), unclean("/b")));
        var offline = new BrokerStart.LogDir("/b", false, -1, Set.of(), null);
        assertFalse(reportsKill(3, running("/a", "last"), killed("/a", "last"), offline));
    }

    @Test
    void shouldNotLetAKillReplaceTheMarkOfAPowerCut() {
        var afterPowerCut = new BrokerStart.LogDir("/a", true, -1, Set.of(), Set.of(T0), "last", null);

        assertFalse(reportsKill(0, afterPowerCut, killed("/a", "last")));
    }

    private boolean reportsKill(int id, BrokerStart.LogDir before, BrokerStart.LogDir... now) {
        MetadataStore store = connect();
        join(id, new BrokerStart(2, List.of(before), List.of())).close();
        join(id, new BrokerStart(2, List.of(now), List.of()));
        return Await.value(store.children(UncleanStartZNode.PARENT)).stream()
                .filter(name -> name.startsWith(id + "-"))
                .map(name -> Await.value(store.get(UncleanStartZNode.path(name))))
                .anyMatch(
                        node -> UncleanStartZNode.decode("", id, 0, node.data()).killed());
    }

    private static BrokerStart.LogDir running(String path, String run) {
        return new BrokerStart.LogDir(path, false, -1, Set.of(), Set.of(), run, null);
    }

    private static BrokerStart.LogDir killed(String path, String killedRun) {
        return new BrokerStart.LogDir(path, true, -1, Set.of(), Set.of(T0), "next", killedRun);
    }
}
