package io.barnabas.console.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.cluster.FakeMetadata;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Problem;
import io.barnabas.diagnosis.LeaderProbe.Failure;
import io.barnabas.diagnosis.LeaderlessPartition.Stored;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PartitionProblemsTest {
    private static final Commands COMMANDS = new Commands("host:9092", false);

    private final FakeCluster cluster = new FakeCluster(1, 2);
    private final List<TopicPartition> requested = new ArrayList<>();
    private final List<Failure> unserved = new ArrayList<>();
    private CompletableFuture<Optional<Stored>> stored =
            CompletableFuture.completedFuture(Optional.of(new Stored(null, Set.of(1, 2, 3))));

    PartitionProblemsTest() {
        cluster.sendResponse(OffsetForLeaderEpochRequestData.class, request -> {
            var response = new OffsetForLeaderEpochResponseData();
            request.topics().forEach(topic -> response.topics()
                    .add(new OffsetForLeaderTopicResult()
                            .setTopic(topic.topic())
                            .setPartitions(List.of(new EpochEndOffset()
                                    .setPartition(topic.partitions().get(0).partition())
                                    .setEndOffset(400)))));
            return response;
        });
    }

    private List<Problem> find(FakeMetadata metadata, int minInSync) {
        return find(metadata.image(), topic -> minInSync);
    }

    private List<Problem> find(MetadataImage metadata, ToIntFunction<String> minInSync) {
        cluster.sendResponse(DescribeConfigsRequestData.class, request -> new DescribeConfigsResponseData()
                .setResults(request.resources().stream()
                        .map(topic -> new DescribeConfigsResult()
                                .setResourceName(topic.resourceName())
                                .setConfigs(List.of(new DescribeConfigsResourceResult()
                                        .setValue(Integer.toString(minInSync.applyAsInt(topic.resourceName()))))))
                        .toList()));
        return PartitionProblems.find(
                metadata,
                PartitionSurvey.of(metadata),
                COMMANDS,
                topic -> !topic.equals("secret"),
                new TopicSettings(cluster.brokers, 2)::minIsrs,
                new LeaderlessProblems(cluster.brokers, partition -> {
                    requested.add(partition.name());
                    return stored;
                }),
                unserved);
    }

    /** The effects of the only problem, which is that broker 3 has stopped. */
    private List<Problem> effects(FakeMetadata metadata, int minInSync) {
        List<Problem> problems = find(metadata, minInSync);
        assertEquals(List.of("Broker 3 is not running"), titles(problems));
        assertTrue(problems.get(0).isSevere());
        return problems.get(0).effects();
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
    void shouldBelieveTheLeaderAndNotTheMetadata() {
        FakeMetadata metadata = new FakeMetadata(1, 1).with("orders", 0, 1, List.of(1), List.of(1));
        unserved.add(new Failure(
                1,
                Errors.KAFKA_STORAGE_ERROR,
                List.of(new TopicPartition("secret", 0), new TopicPartition("orders", 0))));

        Problem problem = find(metadata, 1).get(0);

        assertEquals("Broker 1 does not serve 2 partitions that it leads", problem.title());
        assertTrue(problem.isSevere() && problem.explanation().contains("write orders-0 and 1 more"));
    }

    @Test
    void shouldNotClaimThatClientsFailAtALeaderThatThisBrokerCannotReach() {
        FakeMetadata metadata = new FakeMetadata(1, 1).with("orders", 0, 1, List.of(1), List.of(1));
        unserved.add(new Failure(1, Errors.REQUEST_TIMED_OUT, List.of(new TopicPartition("orders", 0))));

        assertEquals(List.of("Broker 1 does not answer this broker"), titles(find(metadata, 1)));
    }

    @Test
    void shouldMentionAnInternalTopicWithOneReplicaOnlyInALargerCluster() {
        FakeMetadata alone = new FakeMetadata(1, 1).with("__consumer_offsets", 0, 1, List.of(1), List.of(1));
        FakeMetadata grown = new FakeMetadata(1, 1, 2).with("__consumer_offsets", 0, 1, List.of(1), List.of(1));

        assertEquals(List.of(), find(alone, 1));
        assertEquals(List.of("Only one replica of __consumer_offsets"), titles(find(grown, 1)));
        assertEquals(
                "--replication-factor 2 --topic __consumer_offsets",
                find(grown, 1).get(0).command().replaceFirst("bin/kafka-balance.sh --bootstrap-server \\S+ ", ""));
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
        List<Problem> problems = effects(metadata, 2);
        assertEquals(List.of("1 partition with too few replicas in sync"), titles(problems));
        assertTrue(problems.get(0).isSevere());
    }

    @Test
    void shouldOfferAnUncleanElectionOnlyIfThereIsAReplica() {
        FakeMetadata lost = new FakeMetadata(1, 1).with("orders", 0, -1, List.of(3), List.of(3));
        assertEquals(
                "bin/kafka-topics.sh --bootstrap-server host:9092 --describe --unavailable-partitions",
                effects(lost, 1).get(0).command());
        assertEquals(
                "bin/kafka-topics.sh --bootstrap-server host:9092 --describe --topic orders",
                effects(lost, 1).get(1).command());
        FakeMetadata replaceable = new FakeMetadata(1, 1).with("orders", 7, -1, List.of(3, 1), List.of(3));
        assertEquals(
                "bin/kafka-leader-election.sh --bootstrap-server host:9092 --election-type unclean --topic orders"
                        + " --partition 7",
                effects(replaceable, 1).get(1).command());
    }

    @Test
    void shouldAskZooKeeperAndTheReplicasAboutTheFirstPartitions() {
        FakeMetadata metadata = new FakeMetadata(1, 1);
        IntStream.range(0, 10).forEach(index -> metadata.with("orders", index, -1, List.of(3, 1, 2), List.of(3)));
        var eligible = new EligibleReplicas(3, 2, 0, List.of(2), List.of());
        stored = CompletableFuture.completedFuture(Optional.of(new Stored(eligible, Set.of(1, 2, 3))));

        List<Problem> problems = find(metadata, 2);

        assertEquals(3, requested.size());
        assertEquals(
                List.of(
                        "Broker 2 is not running",
                        "Broker 3 is not running",
                        "10 partitions without a leader",
                        "orders-0 waits for broker 2 or 3"),
                titles(problems).subList(0, 4));
        assertTrue(problems.stream().allMatch(Problem::isSevere), "the page sorts by severity");
        assertTrue(problems.get(2).explanation().contains("only the first"));
        assertTrue(problems.get(3).explanation().contains("from offset 400 on"), problems::toString);
    }

    @Test
    @Tag("slow")
    void shouldSayWhatItKnowsIfZooKeeperAndAReplicaDoNotAnswer() {
        stored = new CompletableFuture<>();
        cluster.silent.add(1);

        Problem problem = effects(new FakeMetadata(1, 1).with("orders", 0, -1, List.of(3, 1), List.of(3)), 2)
                .get(1);

        assertEquals("orders-0 has no leader", problem.title());
        assertTrue(problem.explanation().contains("has not said where its log ends"), problem::explanation);
    }

    @Test
    void shouldNotNameTopicsThatTheUserMayNotSee() {
        FakeMetadata metadata = new FakeMetadata(1, 1)
                .with("secret", 0, -1, List.of(3, 1), List.of(3))
                .with("orders", 0, -1, List.of(3), List.of(3));
        Problem problem = effects(metadata, 1).get(0);
        assertEquals("2 partitions without a leader", problem.title());
        assertTrue(problem.explanation().contains("orders-0 and 1 more"), problem::explanation);
        assertFalse(find(metadata, 1).toString().contains("secret"));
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
        assertTrue(find(metadata, 1).get(1).explanation().startsWith("1 of 1 partition is not led by its "));
    }

    @Test
    void shouldAdviseAnEmptyBrokerOnlyIfAllItsPartitionsHaveALeader() {
        FakeMetadata metadata = new FakeMetadata(1, 1).with("orders", 0, 1, List.of(1, 3), List.of(1));
        assertTrue(find(metadata, 1).get(0).explanation().contains("start a new broker with broker.id=3"));

        String advice = find(metadata.with("orders", 1, -1, List.of(3, 1), List.of(3)), 1)
                .get(0)
                .explanation();

        assertFalse(advice.contains("start a new broker"), advice);
        assertTrue(advice.contains("Do not start an empty broker"), advice);
        assertTrue(advice.contains("holds 1 partition without a leader"), advice);
    }

    @Test
    void shouldNotCountOnAReplicaWhoseDiskHasFailed() {
        FakeMetadata metadata = new FakeMetadata(1, 1, 2)
                .with("orders", 0, -1, List.of(1), List.of(1), 1)
                .with("orders", 1, 2, List.of(2, 1), List.of(2), 1);

        List<Problem> problems = find(metadata, 1);

        assertEquals(
                List.of("1 partition without a leader", "orders-0 waits for broker 1"),
                titles(problems),
                "it does not catch up");
        assertFalse(problems.get(1).command().contains("unclean"), "it cannot be elected");
    }

    @Test
    void shouldNotBlameAStoppedBrokerForAFailedDisk() {
        FakeMetadata metadata = new FakeMetadata(1, 1).with("orders", 0, -1, List.of(1, 3), List.of(1), 1, 3);

        assertTrue(titles(find(metadata, 1)).contains("1 partition without a leader"));
    }

    @Test
    void shouldCheckEachOfTwoThousandTopicsForRefusedWrites() {
        FakeMetadata metadata = new FakeMetadata(1, 1);
        IntStream.range(0, 2_000).forEach(id -> metadata.with("t" + id, 0, 1, List.of(1, 3), List.of(1)));

        assertEquals(List.of("2,000 partitions with too few replicas in sync"), titles(effects(metadata, 2)));
        Problem one = find(metadata.image(), topic -> topic.equals("t1999") ? 2 : 1)
                .get(0)
                .effects()
                .get(0);
        assertTrue(one.explanation().contains("cannot write to t1999-0, because"), one::explanation);
    }

    @Test
    void shouldNameEachTopicBeforeASecondPartition() {
        FakeMetadata metadata = new FakeMetadata(1, 1).with("payments", 0, 1, List.of(1, 3), List.of(1, 3));
        IntStream.range(0, 50).forEach(index -> metadata.with("a", index, 1, List.of(1, 3), List.of(1)));

        String explanation = effects(metadata, 2).get(0).explanation();

        assertTrue(explanation.contains("a-0, payments-0, a-1, a-2, a-3 and 46 more"), explanation);
    }

    @Test
    void shouldNotAssumeThatWritesWorkIfTheSettingsCannotBeRead() {
        cluster.silent.add(2);

        Problem problem = find(new FakeMetadata(1, 1).with("orders", 0, 1, List.of(1, 3), List.of(1)), 1)
                .get(1);

        assertEquals("1 partition may refuse writes", problem.title());
        assertTrue(problem.isSevere());
    }

    @Test
    void shouldReportOnlyTheRackLossesThatAnotherPlacementAvoids() {
        // Given: brokers 1 and 2 share a rack.
        FakeMetadata metadata = new FakeMetadata(1, 1, 2, 3, 4)
                .inRacks(id -> id <= 2 ? "a" : "rack-" + id)
                .with("spread", 0, 1, List.of(1, 3, 4), List.of(1, 3, 4))
                .with("single", 0, 1, List.of(1), List.of(1))
                .with("orders", 0, 1, List.of(1, 2, 3), List.of(1, 2, 3))
                .with("secret", 0, 1, List.of(1, 2, 3), List.of(1, 2, 3));

        // Then
        assertEquals(List.of(), find(metadata, 1));
        List<Problem> problems = find(metadata, 2);
        assertEquals(
                List.of(
                        "Losing rack a would stop writes with acks=all, because the replicas are not spread over the racks"),
                titles(problems));
        assertTrue(problems.get(0).explanation().contains("of orders and 1 more."), problems::toString);
    }
}
