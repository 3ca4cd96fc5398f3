package io.barnabas.coordination.znode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.BalancerState.Mode;
import io.barnabas.balancer.BalancerState.Orders;
import io.barnabas.balancer.BalancerState.Task;
import io.barnabas.balancer.BalancerState.ThrottledReplica;
import io.barnabas.balancer.Demotions;
import io.barnabas.balancer.Goal;
import io.barnabas.balancer.Move;
import io.barnabas.common.Json;
import io.barnabas.common.Samples;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.coordination.EncryptionRules.ClusterKeys;
import io.barnabas.coordination.EncryptionRules.KeySample;
import io.barnabas.coordination.RestartStore.StoredLease;
import io.barnabas.coordination.TierRegistry;
import io.barnabas.coordination.broker.FileRegistrationMemory;
import io.barnabas.coordination.znode.FailureDetectionZNode.Kind;
import io.barnabas.coordination.znode.FailureDetectionZNode.MarkZNode;
import io.barnabas.metadata.BrokerStart;
import io.barnabas.metadata.CleanStop;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.FinishedErasures;
import io.barnabas.metadata.RollingRestartLease;
import io.barnabas.metadata.UncleanStart;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Decodes the znodes that earlier commits have written. The writers must produce the same, so that a rollback works. */
class ZNodeSamplesTest {
    private static final Uuid ERASURE = new Uuid(1, 2);
    private static final TopicPartition FIRST = new TopicPartition("rare", 0);
    private static final TopicPartition SECOND = new TopicPartition("rare", 1);
    private static final Uuid ORDERS_ID = Uuid.fromString("ShSubWsgQ1uq8aZWcthu-w");
    private static final Uuid ERASURE_OF_BOB = Uuid.fromString("YsnG_lJ7RxC_K2DBm3dFsQ");

    private final Map<String, byte[]> znodes = new HashMap<>();

    @BeforeEach
    void readSamples() throws IOException {
        znodes.putAll(Samples.FIRST.znodes("znodes.txt"));
        znodes.putAll(Samples.FIRST.znodes("rare-znodes.txt"));
    }

    private byte[] sample(String path) {
        assertNotNull(znodes.get(path), "There is no sample of " + path);
        return znodes.get(path);
    }

    private void assertWritten(String path, byte[] written) {
        assertEquals(Json.object(sample(path), path), Json.object(written, path));
    }

    private <T> void assertCodec(String path, T value, Function<byte[], T> decoder, Function<T, byte[]> encoder) {
        assertEquals(value, decoder.apply(sample(path)));
        assertWritten(path, encoder.apply(value));
    }

    private static TreeSet<Integer> sorted(int broker) {
        return new TreeSet<>(Set.of(broker));
    }

    @Test
    void shouldHaveASampleBelowEachPathThatACodecNames() throws Exception {
        // Given
        Set<String> withoutData = Set.of("/barnabas/clock", "/barnabas/progress/restore");
        List<String> sampled = new ArrayList<>();
        for (Samples samples : Samples.all()) {
            for (String name : List.of("znodes.txt", "rare-znodes.txt")) {
                if (Files.exists(samples.path(name))) {
                    sampled.addAll(samples.znodes(name).keySet());
                }
            }
        }

        // When
        Set<String> paths = new TreeSet<>();
        for (Path source : Samples.filesBelow(Path.of("src/main/java/io/barnabas/coordination/znode"))) {
            String name = source.getFileName().toString().replace(".java", "");
            for (Field field :
                    Class.forName(getClass().getPackageName() + "." + name).getDeclaredFields()) {
                field.setAccessible(true);
                if (Modifier.isStatic(field.getModifiers())
                        && field.get(null) instanceof String path
                        && path.startsWith("/barnabas/")) {
                    paths.add(path);
                }
            }
        }

        // Then
        assertTrue(paths.contains(ErasureZNode.OPEN), paths::toString);
        paths.removeAll(withoutData);
        paths.removeIf(path -> sampled.stream().anyMatch(each -> (each + "/").startsWith(path + "/")));
        assertEquals(Set.of(), paths, "Add a sample with scripts/format-samples, and decode it in this class");
    }

    @Test
    void shouldKeepTheEligibleReplicas() throws IOException {
        // Given
        String path = EligibleReplicasZNode.path(FIRST);
        Function<List<Integer>, EligibleReplicas> withEmpty = empty ->
                new EligibleReplicas(1, 2, 3, List.of(4), List.of(5, 6, 7), List.of(5, 6), empty, List.of(7), true);

        // When / Then
        assertEquals(withEmpty.apply(List.of()), EligibleReplicasZNode.decode(FIRST, sample(path)));
        znodes.putAll(Samples.SECOND.znodes("rare-znodes.txt"));
        assertCodec(
                path,
                withEmpty.apply(List.of(6)),
                data -> EligibleReplicasZNode.decode(FIRST, data),
                EligibleReplicasZNode::encode);
    }

    @Test
    void shouldKeepUncleanStartsAndCleanStops() {
        // Given
        String start = UncleanStartZNode.createPath(2) + "0000000007";
        String stop = CleanStopZNode.path(2);

        // When / Then
        assertEquals(
                new UncleanStart("2-0000000007", 2, 41, 3, Set.of(FIRST), Set.of(SECOND), true),
                UncleanStartZNode.decode("2-0000000007", 2, 41, sample(start)));
        assertWritten(start, UncleanStartZNode.encode(List.of("/data"), 3, Set.of(FIRST), Set.of(SECOND), true, true));
        assertEquals(new CleanStop(41, true, Set.of(FIRST)), CleanStopZNode.decode(2, 41, sample(stop)));
        assertWritten(stop, CleanStopZNode.encode(41, Set.of(FIRST)));
    }

    @Test
    void shouldKeepAnOpenErasure() {
        // Given
        var topic = new Erasure.Topic("rare", new Uuid(3, 4), List.of(10L, 20L), true);
        var receipt = new Erasure.Receipt(2000, 5, 600, "The disk is full");
        String report = ErasureZNode.reportPath(ERASURE, 2);

        // When / Then
        assertCodec(
                ErasureZNode.path(ERASURE),
                new Erasure(ERASURE, "User:ops", "TICKET-18", 1, List.of(topic), Erasure.State.OPEN, 1000, -1),
                data -> ErasureZNode.decode(ERASURE, data),
                ErasureZNode::encode);
        assertCodec(
                report,
                new Erasure.Report(new TreeMap<>(Map.of(FIRST, receipt)), 8, 7),
                data -> ErasureZNode.decodeReport(ERASURE, 2, data),
                ErasureZNode::encode);
        assertTrue(ErasureZNode.hasMarks(ERASURE, 2, sample(report)));
    }

    @Test
    void shouldRecognizeTheKeyOfAnOpenErasure() {
        // Given
        String path = ErasureZNode.keysPath(ERASURE);
        KeyHashes keys = ErasureZNode.decodeKeys(ERASURE, sample(path));
        KeyHashes.Matcher matcher = keys.newMatcher();

        // When
        matcher.accept(ByteBuffer.wrap("bob".getBytes(UTF_8)));

        // Then
        assertEquals(0, matcher.match());
        assertWritten(path, ErasureZNode.encode(KeyHashes.of(keys.secret(), List.of("bob".getBytes(UTF_8)))));
    }

    @Test
    void shouldKeepAFinishedErasure() {
        // Given
        var topic = new Erasure.Topic("orders", ORDERS_ID, List.of(4L), false);

        // When / Then
        assertCodec(
                ErasureZNode.path(ERASURE_OF_BOB),
                new Erasure(
                        ERASURE_OF_BOB,
                        "User:ANONYMOUS",
                        "TICKET-17",
                        1,
                        List.of(topic),
                        Erasure.State.DONE,
                        1799433361234L,
                        1799433361972L),
                data -> ErasureZNode.decode(ERASURE_OF_BOB, data),
                ErasureZNode::encode);
        assertCodec(
                ErasureZNode.topicPath("orders"),
                new FinishedErasures(ORDERS_ID, 1, List.of(new FinishedErasures.Entry(ERASURE_OF_BOB, 1))),
                data -> ErasureZNode.decodeFinished("orders", data),
                ErasureZNode::encode);
    }

    @Test
    void shouldKeepTheStateOfTheBalancer() throws IOException {
        // Given
        var move =
                new Move(FIRST, List.of(4), List.of(1), new TreeMap<>(Map.of(1, "/data")), 600, 70, Goal.DRAIN, "why");
        var state = new BalancerState(
                new Orders(Mode.ON, true, Task.DRAIN, 5000, sorted(4)),
                List.of(move),
                new TreeMap<>(Map.of(4, Set.of("5000"))),
                new TreeSet<>(Set.of(new ThrottledReplica(FIRST, 4, true), new ThrottledReplica(FIRST, 1, false))),
                Demotions.NONE);
        var demotions = new Demotions(sorted(2), sorted(3), new TreeMap<>(Map.of(FIRST, 2)));

        // When / Then
        assertCodec(BalancerZNode.LEADER, 2, BalancerZNode::decodeLeader, BalancerZNode::encodeLeader);
        assertCodec(BalancerZNode.STATE, state, BalancerZNode::decode, BalancerZNode::encode);
        assertCodec(BalancerZNode.DEMOTIONS, demotions, BalancerZNode::decodeDemotions, BalancerZNode::encodeDemotions);
        znodes.putAll(Samples.FIFTH.znodes("rare-znodes.txt"));
        var factors = new TreeMap<>(Map.of("rare", new BalancerState.Factor(new Uuid(3, 4), 3)));
        state = state.withOrders(state.orders().withFactors(factors));
        assertCodec(BalancerZNode.STATE, state, BalancerZNode::decode, BalancerZNode::encode);
    }

    @Test
    void shouldKeepARollingRestart() {
        // Given
        var lease = new RollingRestartLease(
                "holder", true, List.of(1), List.of(2, 3), RollingRestartLease.Step.RESTARTING, 41, true);

        // When / Then
        assertCodec(
                RollingRestartLeaseZNode.PATH,
                new StoredLease(lease, "User:ops", 1000),
                RollingRestartLeaseZNode::decode,
                RollingRestartLeaseZNode::encode);
    }

    /** The codecs store these constants by their names, and a sample has only one of each type. */
    @Test
    void shouldKeepTheNamesOfConstants() {
        assertEquals(
                "OFF SUGGEST ON NONE DRAIN BALANCE DRAIN RACKS VOLUMES TOPICS BYTES LEADERS REPLICAS"
                        + " OPEN DONE ABANDONED WAITING RESTARTING STARTING",
                Stream.<Enum<?>[]>of(
                                Mode.values(),
                                Task.values(),
                                Goal.values(),
                                Erasure.State.values(),
                                RollingRestartLease.Step.values())
                        .flatMap(Stream::of)
                        .map(Enum::name)
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void shouldKeepTheReportsOfFailureDetectors() {
        for (MarkZNode mark : List.of(
                MarkZNode.refused(2, 41, 3, 42), MarkZNode.own(Kind.ALIVE, 2, 41), MarkZNode.own(Kind.SPARED, 2, 41))) {
            // When
            String name = mark.path().substring(FailureDetectionZNode.PARENT.length() + 1);

            // Then
            assertEquals(Optional.of(mark), FailureDetectionZNode.parse(name));
            assertWritten(mark.path(), FailureDetectionZNode.encode(mark, "localhost:9092", 1000));
        }
        assertNotNull(sample(MarkZNode.own(Kind.DETECTOR, 1, 185).path()));
    }

    @Test
    void shouldKeepStandbysAndExportChecks() {
        assertWritten(StandbyZNode.PATHS.get(1), StandbyZNode.encode(2));
        assertEquals(7, ControllerEpochZNode.decode(sample(ExportCheckZNode.path(2))));
        assertArrayEquals(sample("/barnabas/controller_epoch"), ControllerEpochZNode.encode(2));
    }

    @Test
    void shouldKeepTheProfileOfABroker() {
        // Given
        String path = BrokerProfileZNode.path(1);
        String logDir = "/tmp/barnabas-samples/sample/log-dir";
        String run = "Z_Ko5N17TfeUcKUYAVDzdQ";
        List<String> features = List.of(
                "group.version", "share.version", "transaction.version", "demotion", "tier-store", "encryption");
        var dir = new BrokerStart.LogDir(logDir, false, -1, Set.of(), null, run, null);

        // When / Then
        assertEquals(1, BrokerProfileZNode.minIsr(1, sample(path)));
        assertEquals(features, BrokerProfileZNode.features(1, sample(path)));
        assertEquals(List.of(logDir), BrokerProfileZNode.logDirs(1, sample(path)));
        assertEquals(List.of(run), BrokerProfileZNode.runs(1, sample(path)));
        assertWritten(path, BrokerProfileZNode.encode(new BrokerStart(1, List.of(dir), features)));
    }

    @Test
    void shouldKeepTheProgressOfABrokerAndItsCopyOnTheDisk(@TempDir Path dir) throws IOException {
        // Given
        long count = 3421178650960486386L;
        Path logDir = Samples.FIRST.path("log-dir");

        // When
        new FileRegistrationMemory(dir).remember(185);
        new FileRegistrationMemory(dir).rememberProgress(count);

        // Then
        assertCodec(ProgressZNode.path(1), count, data -> ProgressZNode.decode(1, data), ProgressZNode::encode);
        assertEquals(count, new FileRegistrationMemory(logDir).progress());
        assertEquals(185, new FileRegistrationMemory(logDir).lastBrokerEpoch().orElseThrow());
        for (String name : List.of(".broker_epoch", ".broker_progress")) {
            assertEquals(Files.readString(logDir.resolve(name)), Files.readString(dir.resolve(name)));
        }
    }

    @Test
    void shouldKeepSettings() {
        // Given
        ConfigEntity group = ConfigEntity.group("billing");
        ConfigEntity features = ConfigEntity.features();

        // When / Then
        assertCodec(
                ConfigZNode.path(group),
                Map.of("consumer.session.timeout.ms", "50000"),
                data -> ConfigZNode.decode(group, data),
                ConfigZNode::encode);
        assertCodec(
                ConfigChangeZNode.createPath(group) + "0000000001",
                group,
                data -> ConfigChangeZNode.decode("sample", data),
                ConfigChangeZNode::encode);
        assertEquals(
                "2",
                ConfigZNode.decode(features, sample(ConfigZNode.path(features))).get("transaction.version"));
        assertCodec(
                ExtraTopicConfigZNode.path("orders"),
                Map.of("barnabas.encryption", "true"),
                data -> ExtraTopicConfigZNode.decode("orders", ORDERS_ID, data),
                settings -> ExtraTopicConfigZNode.encode(ORDERS_ID, settings));
        assertCodec(
                UnconfirmedZNode.path("__transaction_state"),
                Map.of("unclean.leader.election.enable", "false"),
                data -> UnconfirmedZNode.decode("__transaction_state", data),
                UnconfirmedZNode::encode);
    }

    @Test
    void shouldKeepTheMasterKeysAndTheRemoteStore() {
        // Given
        var proof = new KeySample(
                "file:30d37045", "HHAIQywYDzKiImwcX6OxIVLYMcS9K7TlBbafcYg4z9YvNMP5yhaL/GdPRbrdLRBm/3MdS5X60MySQajs");
        var store = new TierRegistry.Entry(
                "tdHi9SJ0TviGIVDRgjZ8zg", List.of("file:///tmp/barnabas-samples/sample/tier-store"), List.of(1), 76L);

        // When / Then
        assertCodec(
                MasterKeyZNode.PATH,
                new ClusterKeys(proof, List.of("file:c1895a1c")),
                MasterKeyZNode::decode,
                MasterKeyZNode::encode);
        assertCodec(TierStoreZNode.PATH, store, TierStoreZNode::decode, TierStoreZNode::encode);
    }
}
