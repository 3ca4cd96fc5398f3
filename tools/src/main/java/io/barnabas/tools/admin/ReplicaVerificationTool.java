package io.barnabas.tools.admin;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.OffsetInfo;
import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.clients.partition.ReplicaReader;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.RecordLimits;
import io.barnabas.common.security.ClientSecurity;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.Times;
import io.barnabas.tools.TopicFilter;
import io.barnabas.tools.compacted.CompactedVerifier;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code kafka-replica-verification.sh}: compares the replicas of partitions until it is stopped, or those of compacted topics once. */
@UsesCluster
@Command(
        name = "kafka-replica-verification.sh",
        description =
                "Compares the records of all replicas until they diverge or you press Ctrl-C, which is deprecated. With --compacted, it compares the keys and values of compacted topics once.",
        footer = {
            "# Compare the new records of all topics",
            "kafka-replica-verification.sh --broker-list localhost:9092",
            "# Compare one topic from its start, and print the lag every five seconds",
            "kafka-replica-verification.sh --broker-list localhost:9092 --topics-include orders --time -2 --report-interval-ms 5000",
            "# Check that all replicas of the compacted topics give a reader the same keys and values",
            "kafka-replica-verification.sh --broker-list localhost:9092 --compacted"
        })
public final class ReplicaVerificationTool extends AdminTool {
    private static final String LOGGER = "org.apache.kafka.tools.ReplicaVerificationTool";

    @Heading("Connection")
    @Option(
            names = {"--broker-list", "--bootstrap-server"},
            paramLabel = "HOST:PORT",
            required = true,
            description = SharedHelp.BOOTSTRAP_SERVER)
    String brokerList;

    @Heading("What to compare")
    @Option(
            names = "--topics-include",
            paramLabel = "REGEX",
            description = "Topics whose whole name matches. Default: all.")
    String topicsInclude;

    @Option(
            names = "--time",
            paramLabel = "TIME",
            converter = StartTime.class,
            description =
                    "Where to start: ms since 1970, a time such as 2027-01-04T09:00:00Z, -1 for the end of each partition, or -2 for its start. Default: ${DEFAULT-VALUE}.")
    long time = -1;

    @Option(
            names = "--compacted",
            description =
                    "Compare what each replica of a compacted topic gives a read_committed reader from the start. Exits with 1 if replicas differ or cannot be compared.")
    boolean compacted;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    @Heading("Pace")
    @Option(
            names = "--report-interval-ms",
            paramLabel = "MS",
            description = "The time between two lines about the largest lag. Default: ${DEFAULT-VALUE}.")
    long reportIntervalMs = 30_000;

    @Option(
            names = "--fetch-size",
            paramLabel = "BYTES",
            description = "The most to read from one partition in one request. Default: ${DEFAULT-VALUE}.")
    int fetchBytes = 1024 * 1024;

    @Option(
            names = "--max-wait-ms",
            paramLabel = "MS",
            description =
                    "How long a broker may hold a request while it has no new records. Default: ${DEFAULT-VALUE}.")
    int maxWaitMs = 1_000;

    @Heading("For old scripts")
    @Option(names = "--topic-white-list", paramLabel = "REGEX", description = "The old name of --topics-include.")
    String topicWhiteList = ".*";

    ReplicaVerificationTool(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
    }

    public static void main(String[] args) {
        // A record that decompresses to more than the heap must fail only its partition.
        RecordLimits.protectHeap();
        exit(new ReplicaVerificationTool(System.out, System.err), args);
    }

    @Override
    public Integer call() throws ExecutionException, InterruptedException, IOException {
        checkAddresses(brokerList);
        TopicFilter filter = PartitionFilter.topics(topicsInclude == null ? topicWhiteList : topicsInclude);
        ClientLogger log = new ClientLogger("");
        if (compacted) {
            given().exclude("compacted", "time", "report-interval-ms", "max-wait-ms");
        } else {
            log.warn(LOGGER, "This tool is deprecated and may be removed in a future major release.");
        }
        ReplicaVerifier verifier;
        Map<String, String> settings = clientSettings(brokerList, commandConfig, "ReplicaVerification");
        try (Admin admin = Admin.create(settings)) {
            List<TopicDescription> topics = topics(admin, filter);
            if (topics.isEmpty()) {
                log.error(LOGGER, "No topics found. Compare --topics-include with kafka-topics.sh --list.");
                return FAILURE;
            }
            if (compacted) {
                return new CompactedVerifier(ClientConfigs.security(settings), fetchBytes, out).run(admin, topics)
                        ? SUCCESS
                        : FAILURE;
            }
            verifier = verifier(topics, initialOffsets(admin, topics), ClientConfigs.security(settings));
        }
        return verifier.run() ? SUCCESS : FAILURE;
    }

    private static List<TopicDescription> topics(Admin admin, TopicFilter filter)
            throws ExecutionException, InterruptedException {
        List<String> names = admin.listTopics(true).get().keySet().stream()
                .filter(filter::matches)
                .toList();
        List<TopicDescription> topics = new ArrayList<>();
        for (CompletableFuture<TopicDescription> topic :
                admin.describeTopics(names).values()) {
            topics.add(topic.get());
        }
        return topics;
    }

    private Map<TopicPartition, Long> initialOffsets(Admin admin, List<TopicDescription> topics)
            throws ExecutionException, InterruptedException {
        OffsetSpec spec = new OffsetSpec(time);
        Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                specs.put(new TopicPartition(topic.name(), partition.partition()), spec);
            }
        }
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (Map.Entry<TopicPartition, CompletableFuture<OffsetInfo>> each :
                admin.listOffsets(specs).entrySet()) {
            long offset = each.getValue().get().offset();
            offsets.put(each.getKey(), offset);
            if (offset < 0) {
                // No record is as new as the given time.
                ends.put(each.getKey(), OffsetSpec.latest());
            }
        }
        for (Map.Entry<TopicPartition, CompletableFuture<OffsetInfo>> each :
                admin.listOffsets(ends).entrySet()) {
            offsets.put(each.getKey(), each.getValue().get().offset());
        }
        return offsets;
    }

    private ReplicaVerifier verifier(
            List<TopicDescription> topics, Map<TopicPartition, Long> offsets, ClientSecurity security) {
        Map<Node, List<TopicPartition>> partitions = new TreeMap<>(Comparator.comparingInt(Node::id));
        Map<String, Uuid> ids = new HashMap<>();
        for (TopicDescription topic : topics) {
            ids.put(topic.name(), topic.topicId());
            for (TopicPartitionInfo partition : topic.partitions()) {
                for (Node replica : partition.replicas()) {
                    partitions
                            .computeIfAbsent(replica, broker -> new ArrayList<>())
                            .add(new TopicPartition(topic.name(), partition.partition()));
                }
            }
        }
        Map<ReplicaReader, List<TopicPartition>> readers = new LinkedHashMap<>();
        partitions.forEach((broker, own) -> readers.put(new ReplicaReader(broker, security, ids, maxWaitMs), own));
        return new ReplicaVerifier(readers, offsets, fetchBytes, reportIntervalMs, out, err);
    }

    static final class StartTime implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return Times.numberOrTime(text)
                    .orElseThrow(() -> new TypeConversionException("'" + text + "' is neither a number nor a time"));
        }
    }
}
