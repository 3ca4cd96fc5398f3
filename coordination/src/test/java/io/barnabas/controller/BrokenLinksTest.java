package io.barnabas.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.BrokenLinks;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.LeadershipOffer;
import io.barnabas.metadata.ReportedLinks;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests elections while links are broken. The only partition has the replicas 1, 2 and 3, which are in sync. */
class BrokenLinksTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final List<Integer> ROTATED = List.of(2, 3, 1);

    private final Transcript transcript = new Transcript();

    private void start(int leader, String reports) {
        transcript.on(new ControllerEvent.Startup(Transcript.state(
                Transcript.brokers(1, 2, 3),
                List.of(Transcript.topic("t", ALL)),
                Map.of(T0, new LeaderAndIsr(leader, ALL)))));
        report(reports);
    }

    private void report(String reports) {
        transcript.controller().replay(new ControllerRecord.LinksObserved(ReportedLinks.of(ALL, reports)));
    }

    private LeaderAndIsr after(ControllerEvent event) {
        transcript.on(event);
        return transcript.leaderAndIsr(T0);
    }

    private LeaderAndIsr offerTo(Integer... successors) {
        var request = Transcript.alterRequest(T0, 1, 0, 0, ROTATED);
        request.topics()
                .get(0)
                .partitions()
                .get(0)
                .unknownTaggedFields()
                .add(LeadershipOffer.encode(List.of(successors)));
        return after(new ControllerEvent.AlterPartitionReceived(request, (short) 3));
    }

    @Test
    void shouldElectOnlyANamedSuccessorWithThoseThatReachIt() {
        start(1, "2>1 3>1 1?3");

        assertEquals(new LeaderAndIsr(3, 1, List.of(2, 3), LeaderAndIsr.RECOVERED, 1), offerTo(3));
    }

    @Test
    void shouldNotGiveWayForAReportAboutABrokerThatHasLeft() {
        Map<Integer, Set<Integer>> cuts = Map.of(1, Set.of(3), 2, Set.of(3));

        assertFalse(new BrokenLinks(cuts, cuts).hasBetterController(1));
    }

    @Test
    void shouldNotRebalanceToAReplicaThatCannotFetch() {
        start(2, "1>2 3>2");

        assertEquals(
                2,
                after(new ControllerEvent.AutoPreferredReplicaLeaderElection(0)).leader());
    }

    @Test
    void shouldNotElectADamagedSuccessor() {
        start(1, "2>1 3>1");
        transcript.on(new ControllerEvent.DamageReported(3, Set.of(T0)));

        assertEquals(1, offerTo(3).leader());
    }

    @Test
    void shouldWithdrawAllCopiesOfAnOfferThatItDeclines() {
        start(1, "2>1 3?1");
        var withdrawn = new LeaderAndIsr(1, 0, ROTATED, LeaderAndIsr.RECOVERED, 1);
        assertEquals(withdrawn, offerTo(2, 3));

        report("2>1 3>1");

        assertEquals(withdrawn, offerTo(2, 3));
    }

    @Test
    void shouldReturnToThePreferredLeaderOnlyAfterTheRepair() {
        start(2, "2>1 3>1");
        var rebalance = new ControllerEvent.AutoPreferredReplicaLeaderElection(0);
        assertEquals(2, after(rebalance).leader());

        report("");

        assertEquals(1, after(rebalance).leader());
    }

    @Test
    void shouldElectACutOffReplicaLast() {
        start(2, "2>1 3>1");

        assertEquals(
                3,
                after(new ControllerEvent.BrokerChange(Transcript.brokers(1, 3)))
                        .leader());
        assertEquals(
                1,
                after(new ControllerEvent.BrokerChange(Transcript.brokers(1))).leader());
    }

    @ParameterizedTest
    @CsvSource({
        "1>2 1>3 2>1 3>1, true",
        "1>2 1?3, false",
        "2>1 3>1, false",
        "1>2 1>3 2?1 2?3 3?1 3?2, false",
        "1>2 1>3 2>1 3>1 2?3, false"
    })
    void shouldGiveWayOnlyForItsOwnCutsAndToABrokerThatReachesMost(String reports, boolean expected) {
        assertEquals(expected, ReportedLinks.of(ALL, reports).hasBetterController(1));
    }
}
