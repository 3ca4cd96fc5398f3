import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.balancer.*;
import io.barnabas.clients.producer.Producer;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.RestartStore.StoredLease;
import io.barnabas.coordination.znode.*;
import io.barnabas.coordination.znode.FailureDetectionZNode.Kind;
import io.barnabas.coordination.znode.FailureDetectionZNode.MarkZNode;
import io.barnabas.metadata.*;
import io.barnabas.server.security.KafkaPrincipal;
import io.barnabas.storage.log.ErasureMark;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.manager.ReplacedLog;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.*;
import org.apache.zookeeper.ZooKeeper;

/**
 * The steps of scripts/format-samples for which there is no command. It runs on the class path of the sampled commit, so
 * that commit's own classes write what only a rare fault leaves, or what exists only for a moment.
 */
class FormatSamples {
    private static final Uuid ERASURE = new Uuid(1, 2);
    private static final Uuid TOPIC_ID = new Uuid(3, 4);
    private static final TopicPartition FIRST = new TopicPartition("rare", 0);
    private static final TopicPartition SECOND = new TopicPartition("rare", 1);

    public static void main(String[] args) throws Exception {
        org.apache.log4j.LogManager.getLoggerRepository().setThreshold("OFF");
        switch (args[0]) {
            case "abort", "commit-soon", "leave-open" -> transaction(args[0], args[1], args[2]);
            case "znodes" -> znodes(args[1], List.of(args).subList(2, args.length));
            case "rare-znodes" -> rareZnodes();
            case "rare-files" -> rareFiles(Path.of(args[1]));
            default -> throw new IllegalArgumentException("Unknown step " + args[0]);
        }
    }

    private static void transaction(String end, String broker, String topic) throws InterruptedException {
        var settings = Map.of("bootstrap.servers", broker, "transactional.id", "samples");
        io.barnabas.clients.serialization.Serializer<String> text = (name, value) -> value.getBytes(UTF_8);
        try (var producer = new Producer<>(settings, text, text)) {
            producer.initTransactions();
            // A backup that runs meanwhile has its cut in the middle of one of these transactions.
            for (int i = 0; end.equals("commit-soon") && i < 20; i++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(topic, "t" + i, "committed")).join();
                Thread.sleep(500);
                producer.commitTransaction();
            }
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "p4", "aborted")).join();
            if (end.equals("leave-open")) {
                Runtime.getRuntime().halt(0);
            }
            producer.abortTransaction();
        }
    }

    private static void znodes(String address, List<String> roots) throws Exception {
        try (var zooKeeper = new ZooKeeper(address, 30_000, event -> {})) {
            for (var paths = new TreeSet<>(roots); !paths.isEmpty(); ) {
                String path = paths.pollFirst();
                print(path, zooKeeper.getData(path, false, null));
                zooKeeper.getChildren(path, false).forEach(child -> paths.add(path + "/" + child));
            }
        }
    }

    /** The values differ from each other and from the defaults, so that a reader cannot mix up or skip a field unseen. */
    private static void rareZnodes() throws Exception {
        var eligible = record(
                EligibleReplicas.class,
                Map.of(
                        "leader",
                        1,
                        "minIsr",
                        2,
                        "configVersion",
                        3,
                        "eligible",
                        List.of(4),
                        "unverified",
                        List.of(5, 6, 7),
                        "uncounted",
                        List.of(5, 6),
                        "empty",
                        List.of(6),
                        "killed",
                        List.of(7),
                        "awaitsLeader",
                        true));
        print(EligibleReplicasZNode.path(FIRST), EligibleReplicasZNode.encode(eligible));
        print(
                UncleanStartZNode.createPath(2) + "0000000007",
                UncleanStartZNode.encode(List.of("/data"), 3, Set.of(FIRST), Set.of(SECOND), true, true));
        print(CleanStopZNode.path(2), CleanStopZNode.encode(41, Set.of(FIRST)));
        print(StandbyZNode.PATHS.get(1), StandbyZNode.encode(2));
        print(ExportCheckZNode.path(2), ControllerEpochZNode.encode(7));
        var mark = MarkZNode.refused(2, 41, 3, 42);
        print(mark.path(), FailureDetectionZNode.encode(mark, "localhost:9092", 1000));
        for (Kind kind : List.of(Kind.ALIVE, Kind.SPARED)) {
            mark = MarkZNode.own(kind, 2, 41);
            print(mark.path(), FailureDetectionZNode.encode(mark, "localhost:9092", 1000));
        }

        var lease = new RollingRestartLease(
                "holder", true, List.of(1), List.of(2, 3), RollingRestartLease.Step.RESTARTING, 41, true);
        print(RollingRestartLeaseZNode.PATH, RollingRestartLeaseZNode.encode(new StoredLease(lease, "User:ops", 1000)));

        var topic = new Erasure.Topic("rare", TOPIC_ID, List.of(10L, 20L), true);
        var erasure = new Erasure(ERASURE, "User:ops", "TICKET-18", 1, List.of(topic), Erasure.State.OPEN, 1000, -1);
        var receipts = new TreeMap<>(Map.of(FIRST, new Erasure.Receipt(2000, 5, 600, "The disk is full")));
        var keys = KeyHashes.of("a secret that is only for tests.".getBytes(UTF_8), List.of("bob".getBytes(UTF_8)));
        print(ErasureZNode.path(ERASURE), ErasureZNode.encode(erasure));
        print(ErasureZNode.reportPath(ERASURE, 2), ErasureZNode.encode(new Erasure.Report(receipts, 8, 7)));
        print(ErasureZNode.keysPath(ERASURE), ErasureZNode.encode(keys));

        var demotions = new Demotions(sorted(2), sorted(3), new TreeMap<>(Map.of(FIRST, 2)));
        var state = new BalancerState(
                new BalancerState.Orders(BalancerState.Mode.ON, true, BalancerState.Task.DRAIN, 5000, sorted(4)),
                List.of(new Move(
                        FIRST, List.of(4), List.of(1), new TreeMap<>(Map.of(1, "/data")), 600, 70, Goal.DRAIN, "why")),
                new TreeMap<>(Map.of(4, Set.of("5000"))),
                new TreeSet<>(Set.of(
                        new BalancerState.ThrottledReplica(FIRST, 4, true),
                        new BalancerState.ThrottledReplica(FIRST, 1, false))),
                demotions);
        Method withFactors = method(BalancerState.Orders.class.getName(), "withFactors");
        if (withFactors != null) {
            Object factor = record(
                    Class.forName(BalancerState.class.getName() + "$Factor"),
                    Map.of("topicId", TOPIC_ID, "replicas", 3));
            state = state.withOrders(
                    (BalancerState.Orders) withFactors.invoke(state.orders(), new TreeMap<>(Map.of("rare", factor))));
        }
        print(BalancerZNode.LEADER, BalancerZNode.encodeLeader(2));
        print(BalancerZNode.STATE, BalancerZNode.encode(state));
        print(BalancerZNode.DEMOTIONS, BalancerZNode.encodeDemotions(demotions));

        String grants = "io.barnabas.feature.share.deadletter.DeadLetterGrant";
        if (method(grants, "encode") != null) {
            Object grant = record(
                    Class.forName(grants),
                    Map.of(
                            "securityProtocol",
                            SecurityProtocol.SASL_SSL,
                            "listenerName",
                            "CLIENTS",
                            "clientAddress",
                            InetAddress.getByName("192.0.2.7"),
                            "topics",
                            List.of("jobs", "orders"),
                            "principal",
                            KafkaPrincipal.parse("User:alice")));
            var settings = Map.of("barnabas.deadletterqueue.grant", (String)
                    method(grants, "encode").invoke(grant));
            print(ConfigZNode.path(ConfigEntity.group("workers")), ConfigZNode.encode(settings));
        }
    }

    private static void rareFiles(Path logDir) throws Exception {
        Path log = logDir.resolve("damaged-0");
        for (String suffix : List.of(LogFileNames.LOG, LogFileNames.INDEX, LogFileNames.TIME_INDEX)) {
            Files.delete(LogFileNames.file(log, 1, suffix));
        }
        // These marks are empty files, whose names say everything.
        Files.createFile(LogFileNames.file(log, 0, LogFileNames.INDEXING));
        Files.createFile(LogFileNames.file(log, 1, LogFileNames.MISSING));
        Files.createFile(LogFileNames.file(log, 2, LogFileNames.UNFLUSHED));
        Files.createFile(LogFileNames.file(log, 9, LogFileNames.INCOMPLETE));
        Method markSkippable = method("io.barnabas.storage.log.LogGaps", "markAtStart");
        if (markSkippable != null) {
            markSkippable.invoke(null, log, 1L);
        }

        Path stray = Files.createDirectory(logDir.resolve(LogFileNames.strayDirectoryName(FIRST, "0".repeat(32))));
        new ReplacedLog(10, 20, 3).write(stray, TOPIC_ID);
        method(ErasureMark.class.getName(), "write").invoke(new ErasureMark(2, Set.of(ERASURE)), stray);
    }

    /** Creates a record from values by name, because other commits have other components. */
    private static <T> T record(Class<T> type, Map<String, Object> values) throws Exception {
        var components = List.of(type.getRecordComponents());
        var constructor = type.getDeclaredConstructor(
                components.stream().map(each -> each.getType()).toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return constructor.newInstance(
                components.stream().map(each -> values.get(each.getName())).toArray());
    }

    /** Returns a method, even a private one, or null if the sampled commit does not have it yet. */
    private static Method method(String className, String name) {
        try {
            Method[] all = Class.forName(className).getDeclaredMethods();
            Method.setAccessible(all, true);
            return Arrays.stream(all)
                    .filter(each -> each.getName().equals(name))
                    .findAny()
                    .orElse(null);
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    private static SortedSet<Integer> sorted(int broker) {
        return new TreeSet<>(Set.of(broker));
    }

    private static void print(String path, byte[] data) {
        System.out.println(data == null || data.length == 0 ? path : path + " " + new String(data, UTF_8));
    }
}
