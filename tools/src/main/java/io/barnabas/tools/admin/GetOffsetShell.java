package io.barnabas.tools.admin;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.OffsetInfo;
import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Hints;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.Times;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-get-offsets.sh}: offsets of partitions, by position or time. */
@UsesCluster
@Command(
        name = "kafka-get-offsets.sh",
        description = "Prints the offset of partitions at their end, their start or a time, as TOPIC:PARTITION:OFFSET.",
        footer = {
            "# Show where each partition of a topic ends",
            "kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic orders",
            "# Show where the partitions 0 and 1 start",
            "kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic-partitions orders:0-2 --time earliest",
            "# Find the first records since 1 January 2024, 00:00 UTC",
            "kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic orders --time 1704067200000"
        })
public final class GetOffsetShell extends AdminTool {
    private static final String ERROR = "Error occurred: ";
    private static final String CLIENT_ID = "GetOffsetShell";
    private static final String HANDLER = "org.apache.kafka.clients.admin.internals.ListOffsetsHandler";
    /** The names of offsets that are not times, in the order of their numbers from -1 down. */
    private static final List<String> NAMES =
            List.of("latest", "earliest", "max-timestamp", "earliest-local", "latest-tiered");

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    @Heading("Which partitions")
    @Option(names = "--topic", paramLabel = "REGEX", description = "Topics whose whole name matches. Default: all.")
    String topic;

    @Option(
            names = "--partitions",
            paramLabel = "NUMBERS",
            description = "Numbers of partitions, separated by commas. Default: all.")
    String partitionNumbers;

    @Option(
            names = "--topic-partitions",
            paramLabel = "RULES",
            description =
                    "Instead of --topic and --partitions: rules separated by commas. A rule is REGEX, REGEX:NUMBER or REGEX:FROM-TO, where TO is excluded. A part that is left out matches all, as in :0 or orders:2-.")
    String topicPartitions;

    @Option(names = "--exclude-internal-topics", description = "Leave out internal topics such as __consumer_offsets.")
    boolean excludeInternal;

    @Heading("Which offset")
    @Option(
            names = "--time",
            paramLabel = "TIME",
            description =
                    "latest (-1): the end. earliest (-2): the start. max-timestamp (-3): the record with the highest timestamp. earliest-local (-4): the start on the broker's disk. latest-tiered (-5): the end in remote storage. Or ms since 1970, or a time such as 2027-01-04T09:00:00Z: the first record of that time or later. A partition without such an offset is left out, or has null in JSON. Default: ${DEFAULT-VALUE}.")
    String time = "latest";

    @Mixin
    final JsonOption json = new JsonOption();

    @Heading("For old scripts")
    @Option(names = "--broker-list", paramLabel = "HOST:PORT", description = "The old name of --bootstrap-server.")
    String brokerList;

    private Set<String> known = Set.of();

    GetOffsetShell(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
    }

    public static void main(String[] args) {
        exit(new GetOffsetShell(System.out, System.err), args);
    }

    @Override
    public Integer call() throws ExecutionException, InterruptedException, IOException {
        String servers = bootstrapServer == null ? brokerList : bootstrapServer;
        if (servers == null) {
            throw new UsageException("Missing required option(s) [bootstrap-server]");
        }
        checkAddresses(servers);
        if (topicPartitions != null && (topic != null || partitionNumbers != null)) {
            throw new UsageException("--topic-partitions cannot be used with --topic or --partitions");
        }
        OffsetSpec spec = spec();
        PartitionFilter filter = topicPartitions != null
                ? PartitionFilter.ofPatterns(topicPartitions)
                : PartitionFilter.of(topic, partitionNumbers);
        try (Admin admin = connect(servers, commandConfig, CLIENT_ID)) {
            List<TopicPartition> partitions = partitions(admin, filter);
            if (partitions.isEmpty()) {
                throw new TerseException(
                        "Could not match any topic-partitions with the specified filters", hintOfNoMatch(admin));
            }
            return print(admin, partitions, spec);
        }
    }

    @Override
    protected int failed(Exception failure) {
        if (failure instanceof TerseException) {
            err.println(ERROR + failure.getMessage());
            hint(failure);
            return FAILURE;
        }
        return failed(err, ERROR, failure);
    }

    private String hintOfNoMatch(Admin admin) throws InterruptedException {
        if (topic == null || known.contains(topic)) {
            return null;
        }
        // Brokers leave forbidden topics out of their list, so only a request by name tells of a missing permission.
        try {
            admin.describeTopics(List.of(topic)).get(topic).get();
        } catch (ExecutionException e) {
            if (Errors.forException(e) == Errors.TOPIC_AUTHORIZATION_FAILED) {
                return "this client is not authorized to describe a topic '" + topic + "'.";
            }
        }
        return Hints.ofMissingTopic(topic, known);
    }

    private OffsetSpec spec() {
        int name = NAMES.indexOf(time);
        if (name >= 0) {
            return new OffsetSpec(-1 - name);
        }
        return new OffsetSpec(Times.numberOrTime(time)
                .orElseThrow(() -> new UsageException(
                        "Malformed time argument " + time,
                        "give ms since 1970, a time such as 2027-01-04T09:00:00Z, or one of " + String.join(", ", NAMES)
                                + ".")));
    }

    private List<TopicPartition> partitions(Admin admin, PartitionFilter filter)
            throws ExecutionException, InterruptedException {
        known = admin.listTopics(!excludeInternal).get().keySet();
        List<String> topics = known.stream().filter(filter::isTopicAllowed).toList();
        List<TopicPartition> partitions = new ArrayList<>();
        for (CompletableFuture<TopicDescription> each :
                admin.describeTopics(topics).values()) {
            TopicDescription description = each.get();
            for (TopicPartitionInfo info : description.partitions()) {
                TopicPartition partition = new TopicPartition(description.name(), info.partition());
                if (filter.isAllowed(partition)) {
                    partitions.add(partition);
                }
            }
        }
        partitions.sort(Comparator.comparing(TopicPartition::toString));
        return partitions;
    }

    private int print(Admin admin, List<TopicPartition> partitions, OffsetSpec spec)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> asked = new LinkedHashMap<>();
        partitions.forEach(partition -> asked.put(partition, spec));
        Map<TopicPartition, CompletableFuture<OffsetInfo>> futures = admin.listOffsets(asked);
        List<PartitionOffsets.Row> rows = new ArrayList<>();
        int exitCode = SUCCESS;
        for (TopicPartition partition : partitions) {
            try {
                OffsetInfo found = futures.get(partition).get();
                rows.add(new PartitionOffsets.Row(partition, found.offset(), found.timestamp(), null));
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof ApiException api)) {
                    throw e;
                }
                new ClientLogger("[AdminClient clientId=" + CLIENT_ID + "] ")
                        .error(
                                HANDLER,
                                "ListOffsets request for topic partition " + partition
                                        + " failed due to an unexpected error " + api.error());
                err.println("Skip getting offsets for topic-partition " + partition + " due to error: "
                        + kafkaText(e.getCause()));
                rows.add(new PartitionOffsets.Row(partition, -1, -1, api.error()));
                exitCode = FAILURE;
            }
        }
        json.print(new PartitionOffsets(rows), out);
        return exitCode;
    }
}
