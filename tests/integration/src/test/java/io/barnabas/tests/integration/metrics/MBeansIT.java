package io.barnabas.tests.integration.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.remote.JMXConnector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the MBeans of our broker with those of Apache's after the same load. */
@Tag("thorough")
class MBeansIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /**
     * Known differences. Tell users about them in docs/migrate/differences.md.
     *
     * @param parts each of them is in the line of at least one difference
     */
    private record Omission(String reason, List<String> parts) {
        Omission(String reason, String... parts) {
            this(reason, List.of(parts));
        }
    }

    private static final List<Omission> OMISSIONS = List.of(
            new Omission(
                    "Apache's brokers use its client library between each other.",
                    "type=AddPartitionsManager-channel-metrics",
                    "type=alter-partition-metrics",
                    "type=controller-channel-metrics",
                    "type=forwarding-metrics",
                    "type=txn-marker-channel-metrics"),
            new Omission(
                    "The controller sends no requests to its own broker.",
                    "type=ControllerChannelManager,name=QueueSize,broker-id=0",
                    "type=ControllerChannelManager,name=RequestRateAndQueueTimeMs,broker-id=0",
                    "name=LeaderAndIsrResponseReceivedRateAndTimeMs",
                    "request=LeaderAndIsr",
                    "request=StopReplica",
                    "request=UpdateMetadata",
                    "request=AllocateProducerIds"),
            new Omission(
                    "The controller has no such events.",
                    "name=ControllerShutdownRateAndTimeMs",
                    "name=ListPartitionReassignmentRateAndTimeMs",
                    "name=UpdateFeaturesRateAndTimeMs"),
            new Omission(
                    "TopicUncleanLeaderElectionEnableRateAndTimeMs counts changes of the default, too.",
                    "name=UncleanLeaderElectionEnableRateAndTimeMs"),
            new Omission(
                    "Nothing waits there.",
                    "delayedOperation=AlterAcls",
                    "delayedOperation=ElectLeader",
                    "delayedOperation=Heartbeat",
                    "delayedOperation=RemoteFetch"),
            new Omission("There is no such queue.", "name=LogAppendRetryQueueSize"),
            new Omission(
                    "A move between log directories reads the log itself, and is over when it fails.",
                    "type=ReplicaAlterLogDirsManager,name=MinFetchRate",
                    "type=ReplicaAlterLogDirsManager,name=FailedPartitionsCount"),
            new Omission(
                    "Offsets are not counted by the reason for which they are deleted.",
                    "type=group-coordinator-metrics offset-deletion-count",
                    "type=group-coordinator-metrics offset-deletion-rate",
                    "type=group-coordinator-metrics offset-expiration-count",
                    "type=group-coordinator-metrics offset-expiration-rate"),
            new Omission("kafka-configs.sh changes log levels.", "kafka:type=kafka.Log4jController"),
            new Omission(
                    "The conversion of old messages is a part of LocalTimeMs.",
                    "name=MessageConversionsTimeMs,request=Fetch",
                    "name=MessageConversionsTimeMs,request=Produce",
                    "name=TemporaryMemoryBytes,request=Fetch",
                    "name=TemporaryMemoryBytes,request=Produce"),
            new Omission(
                    "Only clients with a quota have values. Apache has values of all clients as soon as one has a quota.",
                    "type=ControllerMutation,client-id=",
                    "type=Produce,client-id=producer-",
                    "type=Request,client-id="),
            new Omission(
                    "Asked for a classic group, Apache refuses the API of KIP-848, and we find no such consumer group.",
                    "request=ConsumerGroupDescribe,error=UNSUPPORTED_VERSION is missing",
                    "request=ConsumerGroupDescribe,error=GROUP_ID_NOT_FOUND is additional"),
            new Omission(
                    "Apache has these from the first time-out on.",
                    "type=DelayedDeleteRecordsMetrics,name=ExpiresPerSec is additional",
                    "type=DelayedProduceMetrics,name=ExpiresPerSec is additional"),
            new Omission(
                    "These are from Apache Kafka 4.",
                    "type=group-coordinator-metrics,protocol=",
                    "type=group-coordinator-metrics,state=",
                    "type=group-coordinator-metrics consumer-group-rebalance-",
                    "type=group-coordinator-metrics share-group-rebalance-"),
            new Omission("Apache has no share coordinator with ZooKeeper.", "type=share-coordinator-metrics"),
            new Omission("Apache keeps no reserve of file descriptors.", "type=FileDescriptors,name=RefusalsPerSec"),
            new Omission("Apache does not measure the age of its ACLs and settings.", "type=StoredState,name=AgeMs"),
            new Omission("Apache has no budget for producer ids.", "name=RefusedProducerIdsPerSec"),
            new Omission("Apache has no budget for its coordinators.", "name=RefusedCoordinatorStatePerSec"),
            new Omission("Apache does not detect disks that hang.", "name=HangingLogDirectoryCount"),
            new Omission("Apache does not count stray logs.", "name=StrayLogCount"),
            new Omission("Apache has no restore whose settings need a confirmation.", "name=UnconfirmedLogCount"),
            new Omission("Apache holds no tombstones for a replica.", "name=held-bytes"),
            new Omission("Apache does not compare its clock with ZooKeeper's.", "name=RetentionWaitsForClock"),
            new Omission("Apache has no balancer.", "type=Balancer,"),
            new Omission("Apache neither encrypts nor erases.", "type=Encryption,", "type=Erasure,"),
            new Omission("The memory for requests is always limited.", "name=MemoryPoolAvailable Value"),
            new Omission("The number of metrics.", "type=kafka-metrics-count count"),
            new Omission(
                    "Another cluster, and another commit.",
                    "name=ClusterId Value",
                    "type=app-info commit-id",
                    "type=app-info,id=0 CommitId"));

    /** Differences that come and go. Clients repeat some requests until the broker is ready. */
    private static final Pattern UNSTABLE = Pattern.compile(
            "error=(COORDINATOR_NOT_AVAILABLE|COORDINATOR_LOAD_IN_PROGRESS|CONCURRENT_TRANSACTIONS|UNKNOWN_TOPIC.*"
                    + "|NOT_COORDINATOR|NOT_LEADER_OR_FOLLOWER|LEADER_NOT_AVAILABLE|(FENCED|UNKNOWN)_LEADER_EPOCH)[ ,]"
                    + "|request=(AddPartitionsToTxn|ApiVersions|DescribeCluster|Fetch\\w*|FindCoordinator|InitProducerId"
                    + "|Metadata|OffsetCommit|Heartbeat|JoinGroup|SyncGroup)[ ,].*Count is"
                    + "|type=socket-server-metrics,.* connection(s|-count) is"
                    + "|name=(EventQueueTimeMs|ZooKeeperRequestLatencyMs|RequestHandlerAvgIdlePercent) Count is"
                    + "|name=(time-since-last-run-ms|linux-disk-.*-bytes|yammer-metrics-count) Value is"
                    + "|name=.*,delayedOperation=(Fetch|Rebalance) Value is"
                    + "|name=(IdlePercent|NetworkProcessorAvgIdlePercent)");

    @TempDir
    private static Path work;

    private static final Map<Product, JmxPort> PORTS =
            Map.of(Product.APACHE, JmxPort.free(), Product.BARNABAS, JmxPort.free());
    private static final List<BrokerOfProduct> BROKERS = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void startAndLoadBrokers() {
        CompletableFuture<?>[] both = Stream.of(Product.values())
                .map(product -> CompletableFuture.runAsync(() -> startAndLoad(product)))
                .toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(both).join();
    }

    private static void startAndLoad(Product product) {
        Map<String, String> environment = new HashMap<>(PORTS.get(product).environment(product));
        // Both get one network thread. Ours would have more on a larger machine.
        environment.put("JAVA_TOOL_OPTIONS", "-XX:ActiveProcessorCount=2");
        BrokerOfProduct broker =
                BrokerOfProduct.start(product, directory(product), environment, "num.network.threads=1");
        BROKERS.add(broker);
        Load.run(broker.bootstrap());
    }

    private static Path directory(Product product) {
        try {
            return Files.createDirectory(work.resolve(product.name()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterAll
    static void stopBrokers() {
        BROKERS.forEach(BrokerOfProduct::close);
    }

    @Test
    void shouldHaveTheMBeansOfApacheKafka() throws Exception {
        try (JMXConnector apache = PORTS.get(Product.APACHE).connect();
                JMXConnector ours = PORTS.get(Product.BARNABAS).connect()) {
            List<String> unexpected = new ArrayList<>();
            // Some names and rates appear some seconds after the requests.
            Await.until(
                    "our MBeans are like Apache's",
                    LIMIT,
                    () -> {
                        List<String> differences = Comparison.differences(
                                MBeans.read(apache.getMBeanServerConnection()),
                                MBeans.read(ours.getMBeanServerConnection()));
                        unexpected.clear();
                        unexpected.addAll(unexpected(differences));
                        return unexpected.isEmpty();
                    },
                    () -> String.join("\n", unexpected));
        }
    }

    /** Differences without an omission, and omissions without a difference. */
    private static List<String> unexpected(List<String> differences) {
        List<String> known = OMISSIONS.stream()
                .flatMap(omission -> omission.parts().stream())
                .toList();
        Stream<String> unknown = differences.stream()
                .filter(difference -> known.stream().noneMatch(difference::contains))
                .filter(difference -> !UNSTABLE.matcher(difference).find());
        Stream<String> unused = known.stream()
                .filter(part -> differences.stream().noneMatch(difference -> difference.contains(part)))
                .map(part -> "OMISSIONS has an entry that is not needed any more: " + part);
        return Stream.concat(unknown, unused).toList();
    }

    @Test
    void shouldPrintValuesWithTheJmxTool() throws IOException {
        try (JMXConnector ours = PORTS.get(Product.BARNABAS).connect()) {
            Load.awaitCounted(ours.getMBeanServerConnection());
        }

        RunningProcess tool = Installation.run(
                work,
                "kafka-jmx.sh",
                "--jmx-url",
                PORTS.get(Product.BARNABAS).url(),
                "--object-name",
                "kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec,topic=" + Load.TOPIC,
                "--attributes",
                "Count",
                "--one-time",
                "--report-format",
                "properties");

        assertEquals(0, tool.awaitExit(LIMIT), tool.transcript());
        assertEquals(
                "kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec,topic=orders:Count=" + Load.RECORDS,
                tool.out().get(tool.out().size() - 1),
                tool.transcript());
    }
}
