package io.barnabas.console.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.console.cluster.FakeMetadata;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartitionProblemsTest {
    private static final Commands COMMANDS = new Commands("host:9092", false);

    private static List<Problem> find(FakeMetadata metadata, int minInSync) {
        return PartitionProblems.find(
                metadata.image(),
                PartitionSurvey.of(metadata.image()),
                COMMANDS,
                topic -> !topic.equals("secret"),
                topic -> minInSync);
    }

    private static List<String> titles(List<Problem> problems) {
        return problems.stream().map(Problem::title).toList();
    }

    @Test
    void shouldFindNothingInAHealthyCluster() {
        FakeMetadata metadata = new FakeMetadata(1, 1, 2)
                .with("orders", 0, 1, List.of(1, 2), List.of(2, 1))
                .with("orders", 1, 2, List.of(2, 1), List.of(2, 1));
        assertEquals(List.of(), find(metadata, 2));
    }

    @Test
    void shouldExplainAStoppedBroker() {
        FakeMetadata metadata = new FakeMetadata(1, 1, 2).with("orders", 0, 1, List.of(1, 3), List.of(1));
        List<Problem> problems = find(metadata, 1);
        assertEquals(List.of("Broker 3 is not running"), titles(problems));
        assertEquals(
                "bin/kafka-server-start.sh -daemon config/server.properties",
                problems.get(0).command());
    }

    @Test
    void shouldSayThatProducersCannotWrite() {
        FakeMetadata metadata = new FakeMetadata(1, 1).with("orders", 0, 1, List.of(1, 3), List.of(1));
        List<Problem> problems = find(metadata, 2);
        assertEquals(List.of("1 partition with too few replicas in sync", "Broker 3 is not running"), titles(problems));
        assertTrue(problems.get(0).isSevere());
    }

    @Test
    void shouldOfferAnUncleanElectionOnlyIfThereIsAReplica() {
        FakeMetadata lost = new FakeMetadata(1, 1).with("orders", 0, -1, List.of(3), List.of(3));
        assertEquals(
                "bin/kafka-topics.sh --bootstrap-server host:9092 --describe --unavailable-partitions",
                find(lost, 1).get(0).command());
        FakeMetadata replaceable = new FakeMetadata(1, 1).with("orders", 7, -1, List.of(3, 1), List.of(3));
        assertEquals(
                "bin/kafka-leader-election.sh --bootstrap-server host:9092 --election-type unclean --topic orders"
                        + " --partition 7",
                find(replaceable, 1).get(0).command());
    }

    @Test
    void shouldNotNameTopicsThatTheUserMayNotSee() {
        FakeMetadata metadata = new FakeMetadata(1, 1)
                .with("secret", 0, -1, List.of(3, 1), List.of(3))
                .with("orders", 0, -1, List.of(3), List.of(3));
        Problem problem = find(metadata, 1).get(0);
        assertEquals("2 partitions without a leader", problem.title());
        assertTrue(problem.explanation().contains("orders-0 and 1 more"), problem::explanation);
        assertTrue(!problem.toString().contains("secret"), problem::toString);
    }

    @Test
    void shouldFindReplicasThatCatchUp() {
        FakeMetadata metadata = new FakeMetadata(1, 1, 2).with("orders", 0, 1, List.of(1, 2), List.of(1));
        assertEquals(List.of("1 partition with replicas that are behind"), titles(find(metadata, 1)));
    }

    @Test
    void shouldFindUnevenWorkAndAMissingController() {
        FakeMetadata metadata = new FakeMetadata(3, 1, 2).with("orders", 0, 1, List.of(2, 1), List.of(2, 1));
        assertEquals(
                List.of("The cluster has no controller", "The brokers have uneven work"), titles(find(metadata, 1)));
    }

    @Test
    void shouldAdviseAnEmptyBrokerOnlyIfAllItsPartitionsHaveALeader() {
        FakeMetadata metadata = new FakeMetadata(1, 1).with("orders", 0, 1, List.of(1, 3), List.of(1));
        assertTrue(find(metadata, 1).get(0).explanation().contains("start a new broker with broker.id=3"));

        String advice = find(metadata.with("orders", 1, -1, List.of(3, 1), List.of(3)), 1)
                .get(1)
                .explanation();

        assertFalse(advice.contains("start a new broker"), advice);
        assertTrue(advice.contains("Do not start an empty broker"), advice);
        assertTrue(advice.contains("leader of 1 partition without a leader"), advice);
    }

    @Test
    void shouldNotCountOnAReplicaWhoseDiskHasFailed() {
        FakeMetadata metadata = new FakeMetadata(1, 1, 2)
                .with("orders", 0, -1, List.of(1), List.of(1), 1)
                .with("orders", 1, 2, List.of(2, 1), List.of(2), 1);

        List<Problem> problems = find(metadata, 1);

        assertEquals(List.of("1 partition without a leader"), titles(problems), "it does not catch up");
        assertFalse(problems.get(0).command().contains("unclean"), "it cannot be elected");
    }
}
