package io.barnabas.tools.balance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.AlterBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerBlockedPartition;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerBroker;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerFactor;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerHandover;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerLoad;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerLogDir;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.common.message.DescribeClusterResponseData;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.ScriptedBroker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(30)
class BalanceCommandTest {
    private static final long MB = 1_000_000;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final List<ApiMessage> changes = new CopyOnWriteArrayList<>();

    /** The answers to requests without a plan. After them, the balancer is idle. */
    private final Queue<DescribeBalancerResponseData> states = new ConcurrentLinkedQueue<>();

    private final DescribeBalancerResponseData plan = idle();
    private final ListPartitionReassignmentsResponseData reassignments = new ListPartitionReassignmentsResponseData();
    /** The replication factor of each topic. All have one partition. */
    private final Map<String, Integer> factors =
            new ConcurrentSkipListMap<>(Map.of("orders", 3, "orders-old", 3, "__consumer_offsets", 3));

    private ScriptedBroker broker;
    private boolean terminal;
    private volatile int minIsr = 1;

    @BeforeEach
    void start() throws IOException {
        broker = new ScriptedBroker(Map.of(
                ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                reassignments,
                ApiKeys.DESCRIBE_CLUSTER,
                new DescribeClusterResponseData()));
        broker.serve(ApiKeys.METADATA, request -> new MetadataResponseData()
                .setControllerId(1)
                .setTopics(topics((MetadataRequestData) request))
                .setBrokers(List.of(new MetadataResponseBroker()
                        .setNodeId(1)
                        .setHost("localhost")
                        .setPort(broker.port()))));
        broker.serve(ApiKeys.DESCRIBE_CONFIGS, request -> new DescribeConfigsResponseData()
                .setResults(((DescribeConfigsRequestData) request)
                        .resources().stream()
                                .map(topic -> new DescribeConfigsResult()
                                        .setResourceType(topic.resourceType())
                                        .setResourceName(topic.resourceName())
                                        .setConfigs(List.of(new DescribeConfigsResourceResult()
                                                .setName("min.insync.replicas")
                                                .setValue(String.valueOf(minIsr))
                                                .setConfigSource((byte) 1))))
                                .toList()));
        broker.serve(ApiKeys.ALTER_BALANCER, request -> {
            changes.add(request);
            return new AlterBalancerResponseData()
                    .setBalancerId(1)
                    .setSupportsReplicationFactor(plan.supportsReplicationFactor());
        });
        broker.serve(
                ApiKeys.DESCRIBE_BALANCER,
                request -> ((DescribeBalancerRequestData) request).plan()
                        ? plan
                        : Objects.requireNonNullElse(states.poll(), idle()));
    }

    private List<MetadataResponseTopic> topics(MetadataRequestData request) {
        Stream<String> names = request.topics() == null
                ? factors.keySet().stream()
                : request.topics().stream().map(topic -> topic.name());
        return names.map(name -> new MetadataResponseTopic()
                        .setName(name)
                        .setIsInternal(name.startsWith("__"))
                        .setErrorCode(factors.containsKey(name) ? 0 : Errors.UNKNOWN_TOPIC_OR_PARTITION.code())
                        .setPartitions(List.of(new MetadataResponsePartition()
                                .setLeaderId(1)
                                .setReplicaNodes(IntStream.rangeClosed(1, factors.getOrDefault(name, 0))
                                        .boxed()
                                        .toList()))))
                .toList();
    }

    @AfterEach
    void stop() throws IOException {
        broker.close();
    }

    private int run(String words) {
        PrintStream output = new PrintStream(out, true, UTF_8);
        return new BalanceCommand(output, new PrintStream(err, true, UTF_8), stream -> terminal, 0)
                .run(("--bootstrap-server " + broker.address() + " " + words).split(" "));
    }

    private String out() {
        return out.toString(UTF_8);
    }

    private String firstError() {
        return err.toString(UTF_8).lines().findFirst().orElse("");
    }

    @Test
    void shouldNameTheMissingPermission() {
        broker.serve(ApiKeys.ALTER_BALANCER, request -> new AlterBalancerResponseData()
                .setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code())
                .setBalancerId(-1));

        assertEquals(1, run("--demote 1"));
        assertTrue(firstError().contains("Alter on the cluster"), firstError());
    }

    private static DescribeBalancerResponseData idle() {
        return new DescribeBalancerResponseData()
                .setBalancerId(1)
                .setMode("suggest")
                .setTask("none")
                .setSupportsReplicationFactor(true)
                .setThrottle(20 * MB);
    }

    private static DescribeBalancerResponseData busy(int moves) {
        return idle().setTask("balance")
                .setRemainingMoves(moves)
                .setRemainingBytes(moves * 40L * MB)
                .setRemainingMs(moves * 2000L);
    }

    private static BalancerMove move(int partition) {
        return new BalancerMove()
                .setTopic("orders")
                .setPartition(partition)
                .setFrom(List.of(1, 3))
                .setTo(List.of(1, 2))
                .setLogDirs(List.of("", "/data"))
                .setBytes(40 * MB)
                .setExpectedMs(2000)
                .setReason("broker 3 is drained");
    }

    private static BalancerBroker broker(int id, int replicas, int replicasAfter) {
        return new BalancerBroker()
                .setBrokerId(id)
                .setState("up")
                .setNow(new BalancerLoad().setReplicas(replicas).setBytes(replicas * 40L * MB))
                .setAfter(new BalancerLoad().setReplicas(replicasAfter).setBytes(replicasAfter * 40L * MB));
    }

    @Test
    void shouldPrintTheStatus() {
        states.add(busy(3).setDrained(List.of(3))
                .setRunning(List.of(move(0).setCopiedBytes(10 * MB), move(1).setStalledMs(120_000)))
                .setWaiting(List.of("Broker 2 is down."))
                .setNotes(List.of("A volume stays full.")));

        assertEquals(2, run("--status"));

        assertEquals(
                """
                Mode:      suggest (it moves only for --execute and --drain)
                Paused:    no
                Runs on:   broker 1
                Throttle:  20 MB/s per broker
                Drained:   3
                Demoted:   none
                Task:      balance
                Remaining: 3 moves, 120 MB to copy, about 6 s

                PARTITION  REPLICAS    SIZE   COPIED                 REASON
                orders-0   1,3 -> 1,2  40 MB  25%                    broker 3 is drained
                orders-1   1,3 -> 1,2  40 MB  0%, stalled for 2 min  broker 3 is drained

                Waiting:
                  Broker 2 is down.

                Notes:
                  A volume stays full.
                """,
                out());
    }

    static Stream<Arguments> statuses() {
        return Stream.of(
                Arguments.of(busy(1).setRunning(List.of(move(0))).setNotes(List.of("A volume stays full.")), 0),
                Arguments.of(idle().setPaused(true).setWaiting(List.of("It is paused.")), 0),
                Arguments.of(idle().setPaused(true).setWaiting(List.of("It is paused.", "Broker 2 is down.")), 2),
                Arguments.of(busy(1).setRunning(List.of(move(0).setStalledMs(120_000))), 2),
                Arguments.of(demoted(new BalancerHandover().setPending(1)), 0),
                Arguments.of(demoted(new BalancerHandover().setBlocked(1)), 2));
    }

    @ParameterizedTest
    @MethodSource("statuses")
    void shouldExitWithTwoOnlyIfTheStatusShowsAnObstacle(DescribeBalancerResponseData state, int exitCode) {
        states.add(state);

        assertEquals(exitCode, run("--status"));
    }

    @Test
    void shouldExitWithTwoIfTheBalancerStopsWithMovesLeft() {
        plan.setPlannedMoves(2);

        assertEquals(2, run("--execute"));

        assertTrue(out().endsWith("A new plan has 2 moves: see --plan.\n"), out());
    }

    @Test
    void shouldPrintThePlan() {
        BalancerLogDir dir = new BalancerLogDir()
                .setPath("/data")
                .setTotalBytes(1000 * MB)
                .setUsableBytes(900 * MB)
                .setBytesAfter(40 * MB);
        plan.setDrained(List.of(3))
                .setBrokers(List.of(broker(2, 0, 1).setRack("b").setLogDirs(List.of(dir)), broker(3, 1, 0)))
                .setPlanned(List.of(
                        move(0),
                        move(1).setFrom(List.of(1, 2)).setReason("a volume is full"),
                        move(2).setFrom(List.of(2, 1))
                                .setLogDirs(List.of("", ""))
                                .setBytes(0)
                                .setReason("broker 2 leads more")))
                .setPlannedMoves(3)
                .setPlannedBytes(80 * MB)
                .setPlannedMs(4000);

        assertEquals(0, run("--plan"));

        assertEquals(
                """
                The load now -> after the plan:

                BROKER  RACK  STATE        SIZE          REPLICAS  LEADERS  WRITES
                2       b     up           0 B -> 40 MB  0 -> 1    0        0 B/s
                3       -     up, drained  40 MB -> 0 B  1 -> 0    0        0 B/s

                BROKER  LOG-DIR  SIZE          VOLUME
                2       /data    0 B -> 40 MB  10% of 1 GB used

                PARTITION  REPLICAS    SIZE   TIME  REASON
                orders-0   1,3 -> 1,2  40 MB  2 s   broker 3 is drained
                orders-1   1,2         40 MB  2 s   a volume is full (to /data on broker 2)
                orders-2   2,1 -> 1,2  -      -     broker 2 leads more

                Total: 3 moves, 80 MB to copy, about 4 s at 20 MB/s per broker.
                """,
                out());
        assertEquals(List.of(), changes);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            --status | Throttle:  20 MB/s per broker, except for the overrides below
            --plan | about 1 s at 2 GB/s on the broker that takes longest.
            --throttle 5000 | The throttle is 5 kB/s per broker, except for the overrides below.
            --execute --no-wait | Balancing the cluster.
            """)
    void shouldNameTheRatesThatReplaceTheThrottle(String words, String expected) {
        // Given
        List<String> overrides = List.of("Another rate is set.");
        states.add(idle().setOverrides(overrides));
        plan.setOverrides(overrides).setPlannedMoves(1).setPlannedBytes(MB).setPlannedRate(2_000 * MB);
        broker.serve(ApiKeys.ALTER_BALANCER, request -> new AlterBalancerResponseData().setOverrides(overrides));

        // When
        assertEquals(0, run(words));

        // Then
        assertTrue(out().contains(expected), out());
        assertTrue(out().contains("Overrides (kafka-configs.sh removes them):\n  Another rate is set.\n"), out());
    }

    @Test
    void shouldWriteMoreMovesThanItPrintsAndSayWhatIsMissing(@TempDir Path folder) throws IOException {
        // Given
        Path file = folder.resolve("plan.json");
        List<BalancerMove> moves =
                IntStream.range(0, 70).mapToObj(BalanceCommandTest::move).toList();
        broker.serve(ApiKeys.DESCRIBE_BALANCER, request -> plan.setPlannedMoves(70)
                .setPlanned(moves.subList(0, Math.min(60, ((DescribeBalancerRequestData) request).maxMoves()))));

        // When
        assertEquals(0, run("--plan --reassignment-json-file " + file));

        // Then
        assertTrue(out().contains("drained\n... and 20 more\n"), out());
        assertTrue(out().contains("Wrote 60 moves to " + file + ".\nThe other 10 do not fit"), out());
        String json = Files.readString(file);
        assertTrue(json.endsWith("\"partition\":59,\"replicas\":[1,2],\"log_dirs\":[\"any\",\"/data\"]}]}\n"), json);
    }

    @Test
    void shouldPrintFewLinesWithoutATerminal() {
        states.addAll(Collections.nCopies(15, busy(4)));
        states.addAll(List.of(busy(3), busy(2)));
        states.addAll(Collections.nCopies(25, busy(1).setWaiting(List.of("Broker 2 is down.", "It is paused."))));

        assertEquals(0, run("--execute"));

        assertEquals(
                """
                Balancing the cluster. Ctrl-C ends only this display, not the moves.
                0%, left: 4 moves, 160 MB to copy, about 8 s
                25%, left: 3 moves, 120 MB to copy, about 6 s
                75%, left: 1 move, 40 MB to copy, about 2 s
                Waiting: Broker 2 is down.
                Waiting: It is paused.
                The cluster is balanced.
                """,
                out());
    }

    @Test
    void shouldNotCallAClusterBalancedWhileItLeavesABrokerAlone() {
        plan.setBrokers(List.of(new BalancerBroker().setState("restarting")));

        assertEquals(0, run("--execute"));

        assertTrue(out().endsWith("Run --execute again when --plan shows no broker as restarting.\n"), out());
    }

    @Test
    void shouldRedrawOneLineOnATerminal() {
        terminal = true;
        states.addAll(List.of(busy(0), busy(4), busy(2)));

        assertEquals(0, run("--execute"));

        assertEquals(
                List.of(
                        "Measuring the cluster...",
                        "[....................] 0%, left: 4 moves, 160 MB to copy, about 8 s",
                        "[##########..........] 50%, left: 2 moves, 80 MB to copy, about 4 s",
                        " ".repeat(67),
                        "The cluster is balanced.\n"),
                List.of(out().split("\r")).subList(1, 6));
    }

    @Test
    void shouldGoOnWhileTheOnlyBarnabasBrokerRestarts() {
        states.add(idle().setErrorCode(Errors.UNSUPPORTED_VERSION.code()));

        assertEquals(0, run("--execute"));

        assertTrue(out().contains("Waiting: No balancer answers."), out());
    }

    @Test
    void shouldGiveUpIfNoBalancerComesBack() {
        states.addAll(Collections.nCopies(300, idle().setErrorCode(Errors.UNSUPPORTED_VERSION.code())));

        assertEquals(1, run("--execute"));

        assertEquals("No balancer has answered for a long time.", firstError());
    }

    @Test
    void shouldNotCallAClusterBalancedIfGoalsWereMissed() {
        states.add(idle().setNotes(List.of("A volume stays full.")));

        assertEquals(0, run("--execute"));

        assertTrue(out().contains("  A volume stays full.\n"), out());
        assertFalse(out().contains("is balanced"), out());
    }

    @Test
    void shouldFailIfTheBalancerIsSwitchedOffMeanwhile() {
        states.add(busy(1).setMode("off"));
        plan.setMode("off");

        assertEquals(1, run("--drain 3"));

        assertTrue(out().contains("switched off, and cancels its moves"), out());
        assertEquals("The balancer is switched off, so it plans and moves nothing.", firstError());
    }

    @Test
    void shouldSayThatAnEmptyBrokerCanBeStopped() {
        plan.setDrained(List.of(3)).setBrokers(List.of(broker(2, 5, 5), broker(3, 0, 0)));

        assertEquals(0, run("--drain 3"));

        assertTrue(out().endsWith("Broker 3 has no replicas left. It can be stopped now.\n"), out());
    }

    @Test
    void shouldFailADrainThatLeavesReplicas() {
        plan.setDrained(List.of(3)).setBrokers(List.of(broker(3, 2, 0)));

        assertEquals(1, run("--drain 3"));

        assertEquals("Broker 3 still has 2 replicas. Do not remove it yet.", firstError());
    }

    @Test
    void shouldFailADrainWhileAnOperatorsMoveStillNeedsTheBroker() {
        plan.setDrained(List.of(3)).setBrokers(List.of(broker(3, 0, 0)));
        reassignments
                .topics()
                .add(new OngoingTopicReassignment()
                        .setName("orders")
                        .setPartitions(List.of(new OngoingPartitionReassignment().setRemovingReplicas(List.of(3)))));

        assertEquals(1, run("--drain 3"));

        assertEquals("Broker 3 still has 1 replica. Do not remove it yet.", firstError());
    }

    private static DescribeBalancerResponseData demoted(BalancerHandover handover) {
        return idle().setDemoted(List.of(3)).setHandovers(List.of(handover.setBrokerId(3)));
    }

    @Test
    void shouldWaitForTheLeadersThatCanLeaveAndListTheOthers() {
        // Given
        states.add(idle());
        states.add(demoted(new BalancerHandover().setPending(4)));
        states.add(demoted(new BalancerHandover()
                .setBlocked(3)
                .setFirstBlocked(List.of(
                        new BalancerBlockedPartition().setTopic("single").setReason("it has no other replica")))));

        // When
        assertEquals(2, run("--demote 3"));

        // Then
        assertEquals(3, ((AlterBalancerRequestData) changes.get(0)).demote());
        assertEquals(
                """
                Broker 3 is demoted until --undemote 3.
                Waiting for the leadership of 4 partitions to move.
                Broker 3 still leads 3 partitions, for as long as these reasons hold:

                PARTITION  REASON
                single-0   it has no other replica
                ... and 2 more
                """,
                out());
    }

    @Test
    void shouldFailADemotionThatWasUndoneOrMakesNoProgress() {
        assertEquals(1, run("--demote 3"));
        assertEquals("Broker 3 was undemoted in the meantime.", firstError());

        err.reset();
        states.addAll(Collections.nCopies(400, demoted(new BalancerHandover().setPending(1))));
        assertEquals(1, run("--demote 3"));
        assertEquals("No leadership has moved for a long time. The cluster keeps trying.", firstError());
    }

    @Test
    void shouldFailADrainThatWasUndone() {
        assertEquals(1, run("--drain 3"));

        assertEquals("Broker 3 was undrained in the meantime.", firstError());
    }

    @Test
    void shouldSendEachChangeAndNotWait() {
        states.add(busy(1));

        for (String words : List.of(
                "--pause",
                "--resume",
                "--undrain 0",
                "--throttle 5000",
                "--mode on --throttle 6000",
                "--drain 0 --no-wait",
                "--execute --no-wait")) {
            assertEquals(0, run(words), words);
        }

        assertEquals(
                List.of(
                                new AlterBalancerRequestData().setPause(true),
                                new AlterBalancerRequestData().setResume(true),
                                new AlterBalancerRequestData().setUndrain(0),
                                new AlterBalancerRequestData().setThrottle(5000),
                                new AlterBalancerRequestData().setMode("on").setThrottle(6000),
                                new AlterBalancerRequestData().setDrain(0),
                                new AlterBalancerRequestData().setExecute(true))
                        .toString(),
                changes.toString());
        assertEquals(1, states.size());
    }

    private static DescribeBalancerResponseData changing(String topic) {
        return busy(1).setTask("replication-factor")
                .setFactors(List.of(new BalancerFactor().setTopic(topic).setReplicationFactor(3)));
    }

    @Test
    void shouldOnlyPlanAReplicationFactorWithoutExecute() {
        List<ApiMessage> requests = new CopyOnWriteArrayList<>();
        broker.serve(ApiKeys.DESCRIBE_BALANCER, request -> {
            requests.add(request);
            return plan.setPlannedMoves(1).setPlanned(List.of(move(0)));
        });

        assertEquals(0, run("--replication-factor 3 --topic orders-old --include orders|__.*"));

        DescribeBalancerRequestData request = (DescribeBalancerRequestData) requests.get(0);
        assertEquals(List.of("__consumer_offsets", "orders", "orders-old"), request.topics());
        assertTrue(request.dryRun() && request.replicationFactor() == 3);
        assertTrue(out().endsWith("Nothing has changed. Add --execute to make these moves.\n"), out());
        assertEquals(List.of(), changes);
    }

    @Test
    void shouldWarnOfAFactorThatNeedsAllReplicas() {
        minIsr = 2;

        for (int factor = 3; factor > 0; factor--) {
            assertEquals(0, run("--replication-factor " + factor + " --topic orders"));
        }

        assertEquals(
                List.of(
                        "Warning: min.insync.replicas of orders is 2 too, so writes with acks=all will fail whenever one of their brokers is stopped.",
                        "Warning: with one replica, a stopped broker takes partitions offline, and a lost disk loses their records."),
                err.toString(UTF_8).lines().toList());
    }

    @Test
    void shouldChangeAReplicationFactorWithoutABalanceAndWaitOnlyForItsTopics() {
        states.addAll(List.of(changing("orders"), changing("other"), changing("other")));

        assertEquals(0, run("--replication-factor 3 --topic orders --execute"));

        assertEquals(
                List.of(new AlterBalancerRequestData()
                                .setTopics(List.of("orders"))
                                .setReplicationFactor(3))
                        .toString(),
                changes.toString());
        assertEquals(
                """
                Changing the replication factor of orders to 3. Ctrl-C ends only this display, not the moves.
                0%, left: 1 move, 40 MB to copy, about 2 s
                The replication factor of orders is 3.
                """,
                out());
        assertEquals(1, states.size());
    }

    @Test
    void shouldNotCountAReplicaThatIsStillBeingCopied() {
        reassignments
                .topics()
                .add(new OngoingTopicReassignment()
                        .setName("orders")
                        .setPartitions(List.of(new OngoingPartitionReassignment()
                                .setReplicas(List.of(1, 2, 3))
                                .setAddingReplicas(List.of(3)))));

        assertEquals(1, run("--replication-factor 3 --topic orders --execute"));

        assertEquals("The balancer has stopped, and the replication factor is not 3 for orders-0.", firstError());
    }

    @Test
    void shouldLeaveOutATopicThatWasDeletedMeanwhile() {
        broker.serve(ApiKeys.DESCRIBE_BALANCER, request -> {
            factors.remove("orders-old");
            return idle();
        });

        assertEquals(0, run("--replication-factor 3 --include orders.* --execute"));

        assertTrue(out().endsWith("The replication factor of orders is 3.\n"), out());
    }

    @ParameterizedTest
    @CsvSource({"--plan", "--execute --no-wait"})
    void shouldNoticeABalancerThatIgnoresTheReplicationFactor(String words) {
        plan.setSupportsReplicationFactor(false);

        assertEquals(1, run("--replication-factor 3 --topic orders " + words));

        assertEquals("The balancer runs on broker 1, whose release cannot change a replication factor.", firstError());
        assertEquals("", out());
    }

    @Test
    void shouldListTheTopicsThatChangeTheirFactor() {
        states.add(changing("orders"));

        assertEquals(0, run("--status"));

        assertTrue(
                out().contains("Task:      replication-factor\nChanging:  orders to the replication factor 3\n"),
                out());
    }

    @Test
    void shouldPrintTheStatusAsJson() {
        states.add(changing("orders")
                .setRunning(List.of(move(0).setCopiedBytes(MB)))
                .setWaiting(List.of("Broker 2 is down."))
                .setHandovers(List.of(new BalancerHandover().setBrokerId(3).setPending(2))));

        assertEquals(2, run("--status --json"));

        assertEquals(
                """
                {"mode":"SUGGEST","paused":false,"brokerId":1,"throttleBytesPerSecond":20000000,"drained":[],"demoted":[],\
                "task":"REPLICATION_FACTOR","replicationFactors":[{"topic":"orders","replicationFactor":3}],\
                "remaining":{"moveCount":1,"sizeBytes":40000000,"durationMs":2000},\
                "running":[{"topic":"orders","partition":0,"replicas":[1,3],"targetReplicas":[1,2],"copies":[{"brokerId":2,"logDir":"/data"}],\
                "sizeBytes":40000000,"durationMs":2000,"reason":"broker 3 is drained","copiedBytes":1000000,"stalledMs":0}],\
                "handovers":[{"pendingCount":2,"blockedCount":0,"blocked":[],"brokerId":3}],\
                "heldUp":true,"overrides":[],"waiting":["Broker 2 is down."],"notes":[]}
                """,
                out());
    }

    @Test
    void shouldPrintThePlanAsJson(@TempDir Path folder) {
        BalancerLogDir dir = new BalancerLogDir()
                .setPath("/data")
                .setTotalBytes(-1)
                .setUsableBytes(-1)
                .setBytesAfter(40 * MB);
        plan.setBrokers(List.of(broker(2, 0, 1).setLogDirs(List.of(dir))))
                .setPlanned(List.of(move(0)))
                .setPlannedMoves(1)
                .setPlannedBytes(40 * MB)
                .setPlannedMs(2000);

        assertEquals(0, run("--plan --json --reassignment-json-file " + folder.resolve("plan.json")));

        assertEquals(
                """
                {"brokers":[{"brokerId":2,"rack":null,"state":"UP","drained":false,"demoted":false,\
                "now":{"sizeBytes":0,"replicaCount":0,"leaderCount":0,"writeBytesPerSecond":0},\
                "after":{"sizeBytes":40000000,"replicaCount":1,"leaderCount":0,"writeBytesPerSecond":0},\
                "logDirs":[{"logDir":"/data","sizeBytes":0,"sizeAfterBytes":40000000,"totalBytes":null,"usableBytes":null}]}],\
                "moves":[{"topic":"orders","partition":0,"replicas":[1,3],"targetReplicas":[1,2],"copies":[{"brokerId":2,"logDir":"/data"}],\
                "sizeBytes":40000000,"durationMs":2000,"reason":"broker 3 is drained"}],\
                "total":{"moveCount":1,"sizeBytes":40000000,"durationMs":2000},"runningMoveCount":0,"throttleBytesPerSecond":20000000,\
                "overrides":[],"waiting":[],"notes":[]}
                """,
                out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            --execute --throttle 5000 | 0 | {"action":"BALANCE","remainingMoveCount":0,"state":"DONE","notes":["A note."]}
            --drain 3 --no-wait | 0 | {"action":"DRAIN","brokerId":3,"remainingReplicaCount":null,"state":"STARTED","notes":[]}
            --drain 3 | 1 | {"action":"DRAIN","brokerId":3,"remainingReplicaCount":2,"state":"INCOMPLETE","notes":["A note."]}
            --demote 3 | 2 | {"action":"DEMOTE","brokerId":3,"handover":{"pendingCount":0,"blockedCount":1,\
            "blocked":[{"topic":"a","partition":0,"reason":"why"}]},"state":"INCOMPLETE","notes":[]}
            --replication-factor 3 --topic orders --execute | 0 | {"action":"REPLICATION_FACTOR","replicationFactor":3,"topics":["orders"],\
            "unchanged":[],"state":"DONE","notes":["A note."]}
            --replication-factor 2 --topic orders --execute | 1 | {"action":"REPLICATION_FACTOR","replicationFactor":2,"topics":["orders"],\
            "unchanged":[{"topic":"orders","partition":0}],"state":"INCOMPLETE","notes":["A note."]}
            """)
    void shouldPrintOnlyTheOutcomeAsJson(String words, int exitCode, String expected) {
        // Given
        var blocked = new BalancerBlockedPartition().setTopic("a").setReason("why");
        states.add(changing("orders").setTask("balance"));
        states.add(demoted(new BalancerHandover().setBlocked(1).setFirstBlocked(List.of(blocked)))
                .setNotes(List.of("A note.")));
        plan.setDrained(List.of(3)).setBrokers(List.of(broker(3, 2, 0)));

        // When
        assertEquals(exitCode, run(words + " --json"));

        // Then
        assertEquals(expected + "\n", out());
    }

    @Test
    void shouldPrintARefusalInOneLine() {
        broker.serve(ApiKeys.ALTER_BALANCER, request -> new AlterBalancerResponseData()
                .setErrorCode(Errors.INVALID_REQUEST.code())
                .setErrorMessage("Too few brokers would be left."));

        assertEquals(1, run("--drain 3"));

        assertEquals("Too few brokers would be left.\n", err.toString(UTF_8));
        assertEquals("", out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            --no-wait | One of --status,
            --pause --resume | Option "[pause]" can't be used with option "[resume]"
            --plan --throttle 5000 | Option "[throttle]" can't be used with option "[plan]"
            --execute --reassignment-json-file a | --reassignment-json-file needs --plan
            --status --no-wait | --no-wait needs --execute, --drain, --demote or --undemote
            --demote -1 | --demote must not be negative
            --drain -1 | --drain must not be negative
            --undrain -1 | --undrain must not be negative
            --throttle -1 | --throttle must not be negative
            --replication-factor 0 --topic orders | --replication-factor must be 1 or more
            --replication-factor 3 --execute | --replication-factor needs --topic or --include
            --execute --topic orders | --topic and --include need --replication-factor
            --replication-factor 3 --topic orders --drain 1 | Option "[replication-factor]" can't be used with option "[drain]"
            --replication-factor 3 --topic orders --plan --execute | Option "[plan]" can't be used with option "[execute]"
            --replication-factor 3 --topic orders --throttle 5000 | --throttle needs --execute
            --replication-factor 3 --topic order --execute | There is no topic order.
            --replication-factor 3 --include order --execute | No topic matches order.
            --pause --json | This action has no result for --json
            """)
    void shouldRefuseMistakesInTheCommandLine(String words, String message) {
        assertEquals(1, run(words));

        assertTrue(firstError().startsWith(message), firstError());
        assertEquals(List.of(), changes);
    }
}
